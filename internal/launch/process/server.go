package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// StopTime is the time after which a server that does not shut down is killed. Nacos may never end when it is cut off from its peers.
const StopTime = 15 * time.Second

// Options describe a server.
type Options struct {
	Place   Place
	Program *Program
	// Log is the file for its output.
	Log string
	// Env has additional environment variables.
	Env []string
	// Dial reaches the ports of the server. It may be nil.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// Config is that of the supervisor, without Output.
	Config supervisor.Config
}

// Server is a place at which programs run one after the other. Its supervisor, and with it the network and the data, outlasts each.
type Server struct {
	Place      Place
	Supervisor *supervisor.Supervisor

	env     []string
	dial    func(ctx context.Context, address string) (net.Conn, error)
	secrets redact.Secrets
	// output is log, or a private file if the output can have secrets.
	output, log *os.File

	program atomic.Pointer[Program]
	// moved is Place with the addresses that the nodes have now, or nil.
	moved atomic.Pointer[Place]
	job   atomic.Pointer[supervisor.Job]
	// watch is nil unless an Attempt is running.
	watch atomic.Pointer[watch]
	// searched is the length of the output that Crashes has seen.
	searched atomic.Int64
	// startOfOutput is the length of the output at the last start.
	startOfOutput atomic.Int64
}

// New prepares a server, but does not start it.
func New(o Options) (*Server, error) {
	s := &Server{Place: o.Place, env: o.Env, dial: o.Dial, secrets: o.Program.Secrets}
	s.program.Store(o.Program)
	err := os.MkdirAll(o.Place.Data(), 0o700)
	if err != nil {
		return nil, fmt.Errorf("make a data directory: %w", err)
	}
	const flags = os.O_CREATE | os.O_TRUNC | os.O_RDWR | os.O_APPEND
	if s.log, err = os.OpenFile(o.Log, flags, 0o644); err != nil {
		return nil, fmt.Errorf("keep the output of the server: %w", err)
	}
	s.output = s.log
	if len(s.secrets) > 0 {
		if s.output, err = os.OpenFile(filepath.Join(o.Place.Home, "output"), flags, 0o600); err != nil {
			return nil, errors.Join(err, s.log.Close())
		}
	}
	o.Config.Output = s.output
	if s.Supervisor, err = supervisor.Start(o.Config); err != nil {
		return nil, errors.Join(fmt.Errorf("start a supervisor: %w", err), s.closeLog())
	}
	return s, nil
}

// Replace sets the program of the next start. Its secrets must be among those of the first one.
func (s *Server) Replace(p *Program) { s.program.Store(p) }

// Move sets the address and the members of the next start.
func (s *Server) Move(address netip.AddrPort, members []string) {
	p := s.Place
	p.Address = address
	p.Members = members
	s.moved.Store(&p)
}

// Present returns Place as it is after the last Move.
func (s *Server) Present() Place { return *cmp.Or(s.moved.Load(), &s.Place) }

// Start runs the program, and does not wait until it answers.
func (s *Server) Start() error {
	s.endWatch()

	p := s.program.Load()
	if p.Attempt != nil && s.dial != nil {
		return s.attempt(p)
	}
	return s.startOrdinarily(p)
}

func (s *Server) startOrdinarily(p *Program) error {
	command, err := p.Command(s.Present())
	if err != nil {
		return err
	}
	return s.run(command)
}

func (s *Server) run(command supervisor.Command) error {
	if info, err := s.output.Stat(); err == nil {
		s.startOfOutput.Store(info.Size())
	}

	command.Env = append(command.Env, s.env...)
	job, err := s.Supervisor.Run(command)
	if err != nil {
		return fmt.Errorf("start %s: %w", command.Args[0], err)
	}
	s.job.Store(job)
	return nil
}

// PID returns the id of the first process of the program, which leads a process group. With namespaces it has no meaning outside.
func (s *Server) PID() int { return s.job.Load().Pid }

// Done is closed when the present program has ended.
func (s *Server) Done() <-chan struct{} { return s.job.Load().Done }

// Status returns how the program has ended or why it has failed, or "" while it runs.
func (s *Server) Status() string {
	if w := s.watch.Load(); w != nil && w.canFallBack {
		return ""
	}
	return s.status()
}

func (s *Server) status() string {
	status := s.job.Load().Status() // first, because the log of a program that has ended is complete
	return cmp.Or(s.failure(), status)
}

func (s *Server) failure() string {
	if failure := s.program.Load().Failure; failure != nil {
		return s.secrets.Hide(failure(s.Place))
	}
	return ""
}

// Tail returns the end of the output since the last start, as one line.
func (s *Server) Tail() string { return shell.Tail(s.output, s.startOfOutput.Load(), s.secrets) }

// Kill ends the program at once.
func (s *Server) Kill() error {
	s.endWatch()
	return s.kill()
}

func (s *Server) kill() error {
	if err := s.Supervisor.Signal(syscall.SIGKILL); err != nil {
		return err
	}
	<-s.Done()
	return nil
}

// Stop asks the program to shut down, and kills it if that takes too long.
func (s *Server) Stop(ctx context.Context) (inTime bool, err error) {
	s.endWatch()
	if err := s.Supervisor.Signal(syscall.SIGTERM); err != nil {
		return false, err
	}
	select {
	case <-s.Done():
		return true, nil
	case <-ctx.Done():
	case <-time.After(StopTime):
	}
	return false, s.Kill()
}

// Restart stops the program and starts it again with its data.
func (s *Server) Restart(ctx context.Context) error {
	if _, err := s.Stop(ctx); err != nil {
		return err
	}
	return s.Start()
}

// Close ends the program and completes the log. The caller removes Place.Home.
func (s *Server) Close() error {
	s.endWatch()
	return errors.Join(s.Supervisor.Close(), s.closeLog())
}

func (s *Server) closeLog() (err error) {
	if s.output != s.log {
		err = errors.Join(s.secrets.Copy(s.log, io.NewSectionReader(s.output, 0, math.MaxInt64)), s.output.Close())
	}
	return errors.Join(err, s.log.Close())
}
