package supervisor

import (
	"cmp"
	"errors"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"sync/atomic"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// Supervisor needs no process on Windows: the system ends the processes of a job object when the program that has it ends.
type Supervisor struct {
	// Device is nil, because there are no namespaces.
	Device *os.File

	config Config
	object windows.Handle
	job    atomic.Pointer[Job]
}

// Start makes the job object.
func Start(c Config) (*Supervisor, error) {
	if c.Namespaces {
		return nil, errNotLinux
	}
	object, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return nil, err
	}
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	var pinner runtime.Pinner // the function takes the address as a number
	pinner.Pin(&limits)
	defer pinner.Unpin()
	address, size := uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits))
	if _, err := windows.SetInformationJobObject(object, windows.JobObjectExtendedLimitInformation, address, size); err != nil {
		return nil, errors.Join(err, windows.CloseHandle(object))
	}
	return &Supervisor{config: c, object: object}, nil
}

var errNotLinux = errors.New("only Linux has namespaces")

// Pid returns the id of this process, whose children the jobs are.
func (s *Supervisor) Pid() int { return os.Getpid() }

// Run starts a command. The job before it must be done.
func (s *Supervisor) Run(c Command) (*Job, error) {
	cmd := exec.Command(c.Args[0], c.Args[1:]...)
	cmd.Dir = c.Dir
	cmd.Env = append(os.Environ(), c.Env...)
	cmd.Stdout = cmp.Or(s.config.Stdout, s.config.Output)
	cmd.Stderr = s.config.Output
	if s.config.Stdin != nil {
		cmd.Stdin = s.config.Stdin
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP} // Ctrl-C is for this program alone
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	var assignErr error
	err := cmd.Process.WithHandle(func(h uintptr) { assignErr = windows.AssignProcessToJobObject(s.object, windows.Handle(h)) })
	if err := errors.Join(err, assignErr); err != nil {
		return nil, errors.Join(err, cmd.Process.Kill(), cmd.Wait())
	}
	j := &Job{Pid: cmd.Process.Pid, Done: make(chan struct{})}
	s.job.Store(j)
	go func() {
		defer close(j.Done)
		_ = cmd.Wait() // the state has the error
		j.status = cmd.ProcessState.String()
	}()
	return j, nil
}

// Signal kills the processes of the job, whatever the signal.
func (s *Supervisor) Signal(syscall.Signal) error { return windows.TerminateJobObject(s.object, 1) }

// Pause needs signals.
func (s *Supervisor) Pause() error { return errors.ErrUnsupported }

// Resume needs signals.
func (s *Supervisor) Resume() error { return errors.ErrUnsupported }

// SetAddress needs a network namespace.
func (s *Supervisor) SetAddress(netip.Prefix) error { return errNotLinux }

// Erase removes the content of a directory.
func (s *Supervisor) Erase(dir string) error { return erase(dir) }

// Remove removes the files below a directory that match a pattern of fs.Glob.
func (s *Supervisor) Remove(dir, pattern string) error { return remove(dir, pattern) }

// Fill needs a mount namespace.
func (s *Supervisor) Fill(string) error { return errNotLinux }

// Free needs a mount namespace.
func (s *Supervisor) Free(string) error { return errNotLinux }

// Control needs a network namespace.
func (s *Supervisor) Control(string, string, syscall.RawConn) error { return errNotLinux }

// Close kills the job and waits for its end.
func (s *Supervisor) Close() error {
	err := s.Signal(syscall.SIGKILL)
	if j := s.job.Load(); j != nil && err == nil {
		<-j.Done
	}
	return errors.Join(err, windows.CloseHandle(s.object))
}
