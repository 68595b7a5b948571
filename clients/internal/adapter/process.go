package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Environment is what all adapters of one scenario get.
type Environment struct {
	// Home and Port are the values of HomeVariable and PortVariable.
	Home string
	Port int
	// Network has the servers of a run in memory. It is nil if they have sockets.
	Network *memnet.Network
}

// Process is an adapter that has started.
type Process struct {
	// Stdout and Stderr end when the adapter has ended. Stderr may be nil.
	Stdout, Stderr io.Reader
	Stdin          io.WriteCloser
	// Stop ends the adapter with all that it has started, and returns how it has ended. It is called once, after Stdin is closed.
	Stop func() (status string)
	// Secrets are masked where an error quotes its output.
	Secrets redact.Secrets
}

// statusOfSuccess is what Process.Stop returns for the exit code 0.
const statusOfSuccess = "exit status 0"

// Starter starts an adapter. Its context only bounds the start.
type Starter func(context.Context, Environment) (*Process, error)

// Shell returns a starter for a command of the shell.
func Shell(command string) Starter {
	return func(ctx context.Context, env Environment) (*Process, error) {
		args, err := shell.Args(command)
		if err != nil {
			return nil, err
		}
		return Program(args[0], args[1:]...)(ctx, env)
	}
}

// exitTime is how long an adapter may take to exit after the end of its input.
const exitTime = time.Second

// Program returns a starter for a program. The program ends however this process ends.
func Program(path string, args ...string) Starter {
	secrets := redact.InProcess(append([]string{path}, args...)...)
	return func(_ context.Context, env Environment) (*Process, error) {
		var stdin, stdout, stderr pipe
		err := errors.Join(stdin.open(), stdout.open(), stderr.open())
		closeOurs := func() { closeAll(stdin.write, stdout.read, stderr.read) }
		closeTheirs := func() { closeAll(stdin.read, stdout.write, stderr.write) }
		var job *supervisor.Job
		var parent *supervisor.Supervisor
		if err == nil {
			streams := supervisor.Config{Stdin: stdin.read, Stdout: stdout.write, Output: stderr.write}
			parent, job, err = supervise(streams, supervisor.Command{
				Args: append([]string{path}, args...),
				Env:  append(noProxy(), HomeVariable+"="+env.Home, PortVariable+"="+strconv.Itoa(env.Port)),
			})
		}
		if err != nil {
			closeOurs()
			closeTheirs()
			return nil, err
		}
		kill := make(chan struct{})
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			select {
			case <-job.Done:
			case <-kill:
			}
			// The supervisor has the pipes too, so readers see their end only now.
			_ = parent.Close() // the status of the job says what has happened
			closeTheirs()
		}()
		stop := func() string {
			defer time.AfterFunc(exitTime, func() { close(kill) }).Stop()
			<-ended
			<-job.Done
			// Readers may take what is left, but do not wait for a process that has escaped with the pipes.
			time.AfterFunc(exitTime, closeOurs)
			return job.Status()
		}
		return &Process{Stdin: stdin.write, Stdout: stdout.read, Stderr: stderr.read, Stop: stop, Secrets: secrets}, nil
	}
}

func supervise(config supervisor.Config, command supervisor.Command) (*supervisor.Supervisor, *supervisor.Job, error) {
	parent, err := supervisor.Start(config)
	if err != nil {
		return nil, nil, fmt.Errorf("start a supervisor: %w", err)
	}
	job, err := parent.Run(command)
	if err != nil {
		return nil, nil, errors.Join(err, parent.Close())
	}
	return parent, job, nil
}

type pipe struct{ read, write *os.File }

func (p *pipe) open() (err error) {
	p.read, p.write, err = os.Pipe()
	return err
}

func closeAll(files ...*os.File) {
	for _, file := range files {
		file.Close()
	}
}

// noProxy returns the variables that keep the host names of scenarios away from a proxy, which would look them up itself.
func noProxy() (variables []string) {
	for _, name := range []string{"no_proxy", "NO_PROXY"} {
		hosts := cmp.Or(os.Getenv(name), os.Getenv("no_proxy"), os.Getenv("NO_PROXY"))
		if hosts != "*" {
			variables = append(variables, name+"="+strings.TrimPrefix(hosts+",localhost,.invalid", ","))
		}
	}
	return variables
}

// InProcess returns a starter for a function, which must return when its input or its context ends.
func InProcess(serve func(ctx context.Context, env Environment, in io.Reader, out io.Writer) error) Starter {
	return func(ctx context.Context, env Environment) (*Process, error) {
		ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
		in, stdin := io.Pipe()
		stdout, out := io.Pipe()
		status := make(chan string, 1)
		go func() {
			defer in.Close()
			defer out.Close()
			if err := serve(ctx, env, in, out); err != nil {
				status <- err.Error()
			} else {
				status <- statusOfSuccess
			}
		}()
		stop := func() string {
			cancel()
			return <-status
		}
		return &Process{Stdin: stdin, Stdout: stdout, Stop: stop}, nil
	}
}
