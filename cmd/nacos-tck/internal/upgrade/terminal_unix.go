//go:build unix

package upgrade

import (
	"os"
	"os/exec"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"
)

// foregroundGroup returns the process group that can read from the terminal of this process, and that gets its Ctrl-C.
func foregroundGroup() (group int, hasTerminal bool) {
	terminal, err := os.Open("/dev/tty")
	if err != nil {
		return 0, false
	}
	defer terminal.Close()

	group, err = unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPGRP)
	return group, err == nil
}

func isInForeground() bool {
	group, hasTerminal := foregroundGroup()
	return hasTerminal && group == syscall.Getpgrp()
}

func isInBackground() bool {
	group, hasTerminal := foregroundGroup()
	return hasTerminal && group != syscall.Getpgrp()
}

func ownSession() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }

// outliveSession returns a command that ignores SIGHUP if this process leads the session of a terminal, as after "ssh -t host
// nacos-tck". The system sends that signal to the whole process group when such a leader dies.
func outliveSession(words []string) []string {
	session, _ := unix.Getsid(0)
	if session != os.Getpid() || !isInForeground() {
		return words
	}
	if _, err := exec.LookPath("/bin/sh"); err != nil {
		return words
	}
	return slices.Concat([]string{"/bin/sh", "-c", `trap '' HUP; exec "$@"`, "sh"}, words)
}
