//go:build unix

package supervisor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// programName makes this program a supervisor. It lacks "nacos-tck", so that it survives when a user kills that by name.
const programName = "chaos-supervisor"

//nolint:gochecknoinits // a call in main would do, but a program or test that forgot it would start itself without end
func init() {
	if len(os.Args) == 1 && os.Args[0] == programName {
		serve()
		syscall.Exit(0) // os.Exit would run the hooks of test binaries
	}
}

// serve answers requests until the connection closes.
func serve() {
	const firstExtraFile = 3
	conn, err := unixConn(firstExtraFile)
	if err != nil {
		return
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP)
	defer stop()
	context.AfterFunc(ctx, func() { conn.Close() })
	var s server
	for in := json.NewDecoder(conn); ; {
		var r request
		if in.Decode(&r) != nil {
			break
		}
		if file, err := s.handle(r); writeResponse(conn, file, err) != nil {
			break
		}
	}
	if s.grace > 0 && s.signal(syscall.SIGTERM) == nil {
		poll.Until(context.Background(), s.grace, pollInterval, func() bool { return s.group.Load() == 0 })
	}
	for s.group.Load() != 0 && s.signal(syscall.SIGKILL) == nil {
		time.Sleep(pollInterval)
	}
}

const pollInterval = 5 * time.Millisecond

type server struct {
	group    atomic.Int64 // of the job's first process; 0 when the job is done
	stopping atomic.Bool
	grace    time.Duration
}

func (s *server) handle(r request) (*os.File, error) {
	switch r.Op {
	case opRun:
		return s.run(r.Command)
	case opSignal:
		return nil, s.signal(r.Signal)
	case opErase:
		return nil, erase(r.Dir)
	case opRemove:
		return nil, remove(r.Dir, r.Pattern)
	case opSetUp:
		s.grace = r.Config.Grace
	}
	return handleForSystem(r)
}

func (s *server) signal(signal syscall.Signal) error {
	group := int(s.group.Load())
	if group == 0 {
		return nil
	}
	if signal == syscall.SIGTERM {
		s.stopping.Store(true)
	}
	return signalJob(group, signal)
}

// run returns a pipe that has a line with the process id, and the status of the command when all processes have ended.
func (s *server) run(c Command) (*os.File, error) {
	if s.group.Load() != 0 {
		return nil, errors.New("the node is still running")
	}
	program, err := exec.LookPath(c.Args[0])
	if err != nil {
		return nil, err
	}
	read, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	pid, err := syscall.ForkExec(program, c.Args, &syscall.ProcAttr{
		Dir: c.Dir, Env: environment(c.Env), Files: []uintptr{0, 1, 2}, Sys: &syscall.SysProcAttr{Setpgid: true},
	})
	if err != nil {
		return nil, errors.Join(err, read.Close(), write.Close())
	}
	fmt.Fprintln(write, pid)
	s.group.Store(int64(pid))
	s.stopping.Store(false)
	go func() {
		defer write.Close()
		status := s.wait(pid)
		s.group.Store(0)
		if status.Signaled() {
			fmt.Fprintf(write, "signal: %v", status.Signal())
		} else {
			fmt.Fprintf(write, "exit status %d", status.ExitStatus())
		}
	}()
	return read, nil
}

// environment returns that of this process with more variables. They replace inherited ones: of two with one name, most programs
// would take the first.
func environment(more []string) []string {
	command := exec.Cmd{Env: append(os.Environ(), more...)}
	return command.Environ()
}

// wait returns the status of the first process when all have ended. A command that succeeds may leave a server in the background.
func (s *server) wait(first int) (result syscall.WaitStatus) {
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, 0, nil)
		if errors.Is(err, syscall.ECHILD) {
			awaitOrphans(first)
			return result
		}
		if pid == first {
			if result = status; status != 0 && !s.stopping.Load() {
				_ = s.signal(syscall.SIGKILL) // serve tries again
			}
		}
	}
}
