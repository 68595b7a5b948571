//go:build unix && !linux

package supervisor

import (
	"errors"
	"os"
	"syscall"
	"time"
)

var errNotLinux = errors.New("only Linux has namespaces")

func waysToStart(c Config) (string, []*syscall.SysProcAttr, error) {
	if c.Namespaces {
		return "", nil, errNotLinux
	}
	program, err := os.Executable()
	if err != nil {
		return "", nil, err
	}
	return program, []*syscall.SysProcAttr{{Setsid: true}}, nil
}

func handleForSystem(r request) (*os.File, error) {
	if r.Op == opSetUp {
		return nil, nil
	}
	return nil, errNotLinux
}

// signalJob reaches only the process group. Errors mean that it has ended.
func signalJob(group int, signal syscall.Signal) error {
	_ = syscall.Kill(-group, signal)
	return nil
}

func awaitOrphans(group int) {
	for syscall.Kill(-group, 0) == nil {
		time.Sleep(10 * pollInterval)
	}
}

// Control needs a network namespace.
func (s *Supervisor) Control(string, string, syscall.RawConn) error { return errNotLinux }
