package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// watcher is a process of "nacos-tck upgrade" whose command is a shell script. Script and test talk through files in dir.
type watcher struct {
	*WithT
	t       *testing.T
	dir     string
	server  *refserver.Server
	process *exec.Cmd
	// reader is our end of the pipe or terminal of the process, and output has what came from there.
	reader *os.File
	output *gbytes.Buffer
	exited chan struct{}
}

// awaitFile is a shell function that also ends when the test has removed its directory.
const awaitFile = `await() { until [ -e "$1" ]; do [ -d "$PWD" ] || exit 1; sleep 0.2; done; }; `

func newWatcher(t *testing.T, script string, flags ...string) *watcher {
	w := &watcher{WithT: NewWithT(t), t: t, dir: t.TempDir(), server: refserver.RunT(t)}
	w.SetDefaultEventuallyTimeout(3 * time.Minute)
	w.SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	w.prepare(script, flags...)
	return w
}

// prepare can be called again for a further run on the same server.
func (w *watcher) prepare(script string, flags ...string) {
	self, err := os.Executable()
	w.Expect(err).To(Succeed())
	args := slices.Concat([]string{"upgrade", "--target", w.server.Addr(), "--to=2.5.1"}, flags, []string{"--", "sh", "-ec", awaitFile + script})
	w.process = exec.Command(self, args...)
	w.process.Dir = w.dir
	w.process.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // without the terminal of the developer
}

func (w *watcher) startOnPipe() {
	read, write, err := os.Pipe()
	w.Expect(err).To(Succeed())
	w.follow(read)
	w.start(write)
}

// startOnTerminal makes the process the leader of a session, as "ssh -t" does.
func (w *watcher) startOnTerminal() {
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		testenv.Missing(w.t, "pseudo-terminals")
	}
	w.Expect(unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0)).To(Succeed())
	number, err := unix.IoctlGetUint32(int(keyboard.Fd()), unix.TIOCGPTN)
	w.Expect(err).To(Succeed())
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	w.Expect(err).To(Succeed())

	w.process.Stdin = terminal
	w.process.SysProcAttr.Setctty = true
	w.follow(keyboard)
	w.start(terminal)
}

func (w *watcher) follow(reader *os.File) {
	output := gbytes.NewBuffer()
	w.reader = reader
	w.output = output
	go io.Copy(output, reader)
	w.t.Cleanup(func() { reader.Close() })
}

func (w *watcher) start(output *os.File) {
	defer output.Close()
	process := w.process
	process.Stdout = output
	process.Stderr = output
	w.Expect(process.Start()).To(Succeed())

	exited := make(chan struct{})
	w.exited = exited
	go func() {
		process.Wait()
		close(exited)
	}()
	w.t.Cleanup(func() {
		process.Process.Kill()
		<-exited
	})
}

func (w *watcher) enter(keys string) { w.Expect(w.reader.WriteString(keys)).To(Equal(len(keys))) }

func (w *watcher) signal(s os.Signal) { w.Expect(w.process.Process.Signal(s)).To(Succeed()) }

func (w *watcher) says(pattern string) {
	w.t.Helper()
	w.Eventually(w.output).Should(gbytes.Say(pattern))
}

func (w *watcher) exitCode() int {
	w.t.Helper()
	w.Eventually(w.exited).Should(BeClosed())
	return w.process.ProcessState.ExitCode()
}

func (w *watcher) path(name string) string { return filepath.Join(w.dir, name) }

func (w *watcher) create(name string) { w.Expect(os.WriteFile(w.path(name), nil, 0o644)).To(Succeed()) }

func (w *watcher) await(name string) {
	w.t.Helper()
	w.Eventually(w.path(name)).Should(BeAnExistingFile())
}

// runAtOnce is for cases that do little but wait. With t.Parallel, each of them would keep another test from running.
func runAtOnce(t *testing.T, cases map[string]func(*testing.T)) {
	var running sync.WaitGroup
	for name, test := range cases {
		running.Go(func() { t.Run(name, test) })
	}
	running.Wait()
}
