package watch

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Application is an application that has started.
type Application struct {
	// Done is closed when all its processes have ended.
	Done <-chan struct{}
	// Exit says how it has ended. Call it after Done.
	Exit func() Exit
	// ProcessorTime returns how much its running processes have used, 0 on systems that do not tell.
	ProcessorTime func() time.Duration
	// Ports returns the TCP ports on which it listens, and false on systems that do not tell. It may be nil.
	Ports func() ([]int, bool)
	// Stop asks it to end, kills it after shutdownTime, and waits for Done. It can be called several times.
	Stop func()
	// StopKills says that Stop cannot ask, because the system has no SIGTERM.
	StopKills bool
}

// Exit is how an application has ended.
type Exit struct {
	// Status is such as "exit status 1" or "signal: killed".
	Status string
	// Output has its last lines.
	Output string
}

// Starter starts an application that uses some servers. The network is nil unless they are in memory.
type Starter func(Servers, *memnet.Network) (*Application, error)

const (
	// shutdownTime is how long an application may take to end after SIGTERM.
	shutdownTime = 6 * time.Second
	// orphanTime is that time if nacos-tck itself was killed.
	orphanTime = time.Second
)

// ShellCommand returns the words of a command as a shell takes them.
func ShellCommand(command []string) string {
	words := make([]string, len(command))
	for i, word := range command {
		words[i] = plaintext.ShellWord(word)
	}
	return strings.Join(words, " ")
}

// Command returns a starter for a program and its arguments. Its processes end however this process ends. Screen and log get its output
// line by line, without secrets.
func Command(command []string, screen, log io.Writer) Starter {
	return func(servers Servers, _ *memnet.Network) (*Application, error) {
		// The input stays open, because many programs run until it ends.
		stdin, keepOpen, inputErr := os.Pipe()
		output, stdout, outputErr := os.Pipe()
		closePipes := func() {
			for _, file := range []*os.File{stdin, keepOpen, output, stdout} {
				file.Close()
			}
		}
		if err := errors.Join(inputErr, outputErr); err != nil {
			closePipes()
			return nil, err
		}
		parent, err := supervisor.Start(supervisor.Config{Stdin: stdin, Output: stdout, Grace: orphanTime})
		if err != nil {
			closePipes()
			return nil, fmt.Errorf("start a supervisor: %w", err)
		}
		job, err := parent.Run(supervisor.Command{Args: servers.Expand(command), Env: servers.Variables()})
		if err != nil {
			closePipes()
			return nil, errors.Join(err, parent.Close())
		}

		var last adapter.Tail
		copied := make(chan struct{})
		go func() {
			defer close(copied)
			_ = redact.InProcess(command...).Copy(io.MultiWriter(&last, lenient{log}, lenient{screen}), output)
		}()

		kill := make(chan struct{}, 1)
		done := make(chan struct{})
		go func() {
			defer close(done)
			select {
			case <-job.Done:
			case <-kill:
			}
			_ = parent.Close() // the status of the job says what has happened
			<-job.Done
			stdout.Close()
			select {
			case <-copied:
			case <-time.After(time.Second): // a process outside the job has the pipe
			}
			closePipes()
			<-copied
		}()

		stop := func() {
			if parent.Signal(syscall.SIGTERM) == nil {
				select {
				case <-done:
				case <-time.After(shutdownTime):
				}
			}
			select {
			case kill <- struct{}{}:
			default:
			}
			<-done
		}
		exit := func() Exit { return Exit{Status: job.Status(), Output: last.String()} }
		used := func() time.Duration { return processorTime(parent.Pid()) }
		ports := func() ([]int, bool) { return listeningPorts(parent.Pid()) }
		return &Application{Done: done, Exit: exit, ProcessorTime: used, Ports: ports, Stop: stop, StopKills: runtime.GOOS == "windows"}, nil
	}
}

// processorTime returns that of all processes below one.
func processorTime(parent int) (used time.Duration) {
	for _, p := range process.Descendants(parent) {
		used += time.Duration(p.CPUTime() * float64(time.Second))
	}
	return used
}

// lenient ignores the errors of a writer, which may be nil. An application would block if its output were no longer read.
type lenient struct{ to io.Writer }

func (l lenient) Write(p []byte) (int, error) {
	if l.to != nil {
		_, _ = l.to.Write(p)
	}
	return len(p), nil
}
