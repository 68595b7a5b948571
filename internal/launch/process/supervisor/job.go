package supervisor

import (
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"time"
)

// Command is a program to run.
type Command struct {
	// Args are the program and its arguments.
	Args []string
	// Dir is the working directory, by default that of this program.
	Dir string `json:",omitzero"`
	// Env has additional environment variables.
	Env []string `json:",omitzero"`
}

// Config is the environment of a supervisor. Address and Disks need Namespaces.
type Config struct {
	// Output, if set, receives the output of commands.
	Output *os.File `json:"-"`
	// Stdin, if set, is the standard input of commands. Stdout, if set, receives their standard output in place of Output.
	Stdin, Stdout *os.File `json:"-"`
	// Grace is how long the job may take to shut down when the supervisor ends. Without it, the job is killed at once.
	Grace time.Duration
	// Namespaces gives it its own process ids and mounts.
	Namespaces bool
	// Address, if set, gives it its own network; see Supervisor.Device.
	Address netip.Prefix
	// Disks are directories that become empty file systems in memory.
	Disks []string
}

// Job is a command with all processes that it starts.
type Job struct {
	// Pid is the id of the first process.
	Pid int
	// Done is closed when the last process has ended.
	Done   chan struct{}
	status string
}

// Status returns how the command has ended, or "" while the job runs.
func (j *Job) Status() string {
	select {
	case <-j.Done:
		return j.status
	default:
		return ""
	}
}

// Succeeded reports whether the command has ended with the exit code 0.
func (j *Job) Succeeded() bool { return j.Status() == "exit status 0" }

func erase(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
	}
	return err
}

func remove(dir, pattern string) error {
	matches, err := fs.Glob(os.DirFS(dir), pattern)
	for _, match := range matches {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, match)))
	}
	return err
}
