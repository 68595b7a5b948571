//go:build unix

package supervisor

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"sync"
	"syscall"
)

// Supervisor controls the process of a supervisor. Its methods are safe for concurrent use.
type Supervisor struct {
	// Device reads the Ethernet frames that Config.Address sends, and writes those that it receives. The caller closes it.
	Device *os.File

	cmd  *exec.Cmd
	mu   sync.Mutex // for one call at a time
	conn *net.UnixConn
}

// Pid returns the id of the process, of which all processes of its jobs are descendants.
func (s *Supervisor) Pid() int { return s.cmd.Process.Pid }

// Start starts a supervisor.
func Start(c Config) (s *Supervisor, err error) {
	program, choices, err := waysToStart(c)
	for _, attributes := range choices {
		if s, err = start(c, program, attributes); err == nil {
			break
		}
	}
	return s, err
}

func start(c Config, program string, attributes *syscall.SysProcAttr) (*Supervisor, error) {
	conn, theirs, err := socketPair()
	if err != nil {
		return nil, err
	}
	s := &Supervisor{conn: conn, cmd: &exec.Cmd{Path: program, Args: []string{programName}, ExtraFiles: []*os.File{theirs}, SysProcAttr: attributes}}
	if c.Output != nil {
		s.cmd.Stdout = c.Output
		s.cmd.Stderr = c.Output
	}
	if c.Stdin != nil {
		s.cmd.Stdin = c.Stdin
	}
	if c.Stdout != nil {
		s.cmd.Stdout = c.Stdout
	}
	err = s.cmd.Start()
	theirs.Close()
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	if s.Device, err = s.call(request{Op: opSetUp, Config: c}); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Supervisor) call(r request) (*os.File, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := json.NewEncoder(s.conn).Encode(r); err != nil {
		return nil, fmt.Errorf("the supervisor has ended: %w", err)
	}
	return readResponse(s.conn)
}

func (s *Supervisor) do(r request) error {
	_, err := s.call(r)
	return err
}

// Run starts a command. The job before it must be done.
func (s *Supervisor) Run(c Command) (*Job, error) {
	pipe, err := s.call(request{Op: opRun, Command: c})
	if err != nil {
		return nil, err
	}
	j := &Job{Done: make(chan struct{})}
	if _, err := fmt.Fscanln(pipe, &j.Pid); err != nil {
		return nil, errors.Join(err, pipe.Close())
	}
	go func() {
		defer close(j.Done)
		defer pipe.Close()
		status, _ := io.ReadAll(pipe)
		j.status = cmp.Or(string(status), "its supervisor has ended")
	}()
	return j, nil
}

// Signal sends a signal to all processes of the job.
func (s *Supervisor) Signal(signal syscall.Signal) error {
	return s.do(request{Op: opSignal, Signal: signal})
}

// Pause stops all processes of the job until Resume.
func (s *Supervisor) Pause() error { return s.Signal(syscall.SIGSTOP) }

// Resume undoes Pause.
func (s *Supervisor) Resume() error { return s.Signal(syscall.SIGCONT) }

// SetAddress replaces Config.Address.
func (s *Supervisor) SetAddress(address netip.Prefix) error {
	return s.do(request{Op: opSetAddress, Config: Config{Address: address}})
}

// Erase removes the content of a directory, which may be one of Config.Disks.
func (s *Supervisor) Erase(dir string) error { return s.do(request{Op: opErase, Dir: dir}) }

// Remove removes the files below a directory that match a pattern of fs.Glob. The directory may be one of Config.Disks.
func (s *Supervisor) Remove(dir, pattern string) error {
	return s.do(request{Op: opRemove, Dir: dir, Pattern: pattern})
}

// Fill writes to one of Config.Disks until that fails for lack of space.
func (s *Supervisor) Fill(disk string) error { return s.do(request{Op: opFill, Dir: disk}) }

// Free undoes Fill.
func (s *Supervisor) Free(disk string) error { return s.do(request{Op: opFree, Dir: disk}) }

// Close ends the job and waits for its end.
func (s *Supervisor) Close() error {
	if err := errors.Join(s.conn.Close(), s.cmd.Wait()); err != nil {
		return fmt.Errorf("end the supervisor: %w", err)
	}
	return nil
}
