//go:build unix

package shell

import (
	"context"
	"os/exec"
	"syscall"
)

// newCommand returns a command without a terminal, so that Ctrl-C does not interrupt one that undoes a fault.
func newCommand(ctx context.Context, command string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "/bin/sh", "-c", command)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}

// Args returns the program and arguments that run a command.
func Args(command string) ([]string, error) { return []string{"/bin/sh", "-c", command}, nil }
