//go:build linux

package operator

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// Shell is an interactive shell. Unlike a script, it goes on after a failure, and expands aliases and its history.
type Shell struct {
	process *os.Process
	input   io.WriteCloser
	lines   chan string
	ended   chan struct{}
}

// Result is what a block has printed, and its exit code.
type Result struct {
	Output string
	Exit   int
}

// The shell prints exitMark and the exit code after each block.
const (
	exitMark  = "exit code of the block: "
	printExit = `echo "` + exitMark + `$?"`
)

// startShell starts dash or bash. log receives all that the shell prints.
func startShell(program string, environment []string, log func(string)) (*Shell, error) {
	args := []string{"-i"}
	if filepath.Base(program) == "bash" {
		args = []string{"--norc", "--noediting", "-i"}
	}
	command := exec.Command(program, args...)
	command.Env = slices.Concat(environment, []string{"PS1=", "PS2=", "ENV=", "HISTFILE=/dev/null"})
	command.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // without the terminal of the developer

	input, err := command.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, writer, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer writer.Close()
	command.Stdout = writer
	command.Stderr = writer
	if err := command.Start(); err != nil {
		return nil, errors.Join(err, output.Close())
	}

	const unreadLines = 10_000 // the watching run prints while nobody reads
	s := &Shell{process: command.Process, input: input, lines: make(chan string, unreadLines), ended: make(chan struct{})}
	go s.read(output, log)
	go func() {
		_ = command.Wait() // any end before Close is a failure
		close(s.ended)
	}()
	return s, nil
}

func (s *Shell) read(output io.ReadCloser, log func(string)) {
	defer output.Close()
	lines := bufio.NewScanner(output)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		log(lines.Text())
		s.lines <- lines.Text()
	}
}

// Paste enters some lines, and waits until they have run. The error is for a shell that has ended or hangs.
func (s *Shell) Paste(ctx context.Context, text string) (Result, error) {
	if err := s.enter(text + "\n" + printExit); err != nil {
		return Result{}, err
	}
	return s.await(ctx, exitMark)
}

func (s *Shell) enter(text string) error {
	_, err := io.WriteString(s.input, text+"\n")
	return err
}

// await reads up to the line that has a text, or to the end of the block.
func (s *Shell) await(ctx context.Context, text string) (r Result, err error) {
	for {
		select {
		case line := <-s.lines:
			if before, code, isLast := strings.Cut(line, exitMark); isLast {
				r.Output += before
				r.Exit, err = strconv.Atoi(code)
				return r, err
			}
			r.Output += line + "\n"
			if strings.Contains(line, text) {
				return r, nil
			}
		case <-s.ended:
			return r, fmt.Errorf("the shell has ended after: %s", r.Output)
		case <-ctx.Done():
			return r, fmt.Errorf("%w after: %s", ctx.Err(), r.Output)
		}
	}
}

// Close ends the shell and what runs in it. Nodes have sessions of their own, and go on.
func (s *Shell) Close() {
	select {
	case <-s.ended:
	default:
		_ = syscall.Kill(-s.process.Pid, syscall.SIGKILL) // it may have ended just now
		<-s.ended
	}
}
