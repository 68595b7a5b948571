package upgrade

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
)

// script is the operator's command. An upgrade that ends halfway leaves servers down, so the command depends on nothing in this
// process: no context ends it, and no pipe leads through here. It stays in our process group, so that it can ask for passwords on
// the terminal, and gets the signals that are meant for the whole job.
type script struct {
	words  []string
	stdin  io.Reader
	output *os.File
	notify func(string)
}

// run returns when the command has ended, also if ctx ends before that.
func (s script) run(ctx context.Context) error {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	defer signal.Stop(interrupts)
	if ctx.Err() != nil {
		return errors.New("the run was interrupted before the command started")
	}

	name := s.words[0]
	if err := s.execute(ctx, interrupts); err != nil {
		s.notify(fmt.Sprintf("Your command %s has failed: %v. The upgrade may be incomplete.", name, err))
		return fmt.Errorf("the command %s failed: %w", name, err)
	}
	s.notify(fmt.Sprintf("Your command %s has finished.", name))
	return nil
}

func (s script) execute(ctx context.Context, interrupts <-chan os.Signal) error {
	words := outliveSession(s.words)
	command := exec.Command(words[0], words[1:]...)
	if in, isFile := s.stdin.(*os.File); isFile {
		command.Stdin = in
	}

	output := s.output
	if !cli.IsTerminal(output) {
		r, err := startRelay(output)
		if err == nil { // a system without a shell has no relay
			defer r.close()
			output = r.input
		}
	}
	command.Stdout = output
	command.Stderr = output

	s.notify(fmt.Sprintf("Starting your command %s.", s.words[0]))
	if err := command.Start(); err != nil {
		return err
	}
	return s.await(ctx, command, interrupts)
}

// await passes on only Ctrl-C, and never kills the command, which may be going back to the old version.
func (s script) await(ctx context.Context, command *exec.Cmd, interrupts <-chan os.Signal) error {
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()

	stopped := ctx.Done()
	for {
		select {
		case err := <-ended:
			return err
		case <-interrupts:
			// A terminal has sent Ctrl-C to the command too. Another signal could end its clean-up.
			if !isInForeground() {
				_ = command.Process.Signal(syscall.SIGTERM) // it may have ended, and Windows has no such signal
			}
		case <-stopped:
			stopped = nil
			s.notify(fmt.Sprintf("The run has stopped watching. It waits for your command (process %d) to end, and then cleans up.",
				command.Process.Pid))
		}
	}
}
