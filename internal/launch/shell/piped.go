package shell

import (
	"context"
	"io"
	"os/exec"
	"time"
)

// Piped is a running command whose input and output belong to the caller.
type Piped struct {
	io.Reader
	io.WriteCloser
	cmd *exec.Cmd
}

// StartPiped starts a command that ends with its input. Ctrl-C does not reach it.
func StartPiped(command string, stderr io.Writer) (p *Piped, err error) {
	p = &Piped{cmd: newCommand(context.Background(), command)}
	p.cmd.Stderr = stderr
	p.cmd.WaitDelay = time.Second // a program in the background may keep stderr open

	if p.WriteCloser, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if p.Reader, err = p.cmd.StdoutPipe(); err != nil {
		return nil, err
	}
	return p, p.cmd.Start()
}

// Close ends the input, and waits for the command.
func (p *Piped) Close() error {
	p.WriteCloser.Close()
	return p.cmd.Wait()
}
