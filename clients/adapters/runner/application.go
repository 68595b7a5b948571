//go:build unix

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// application is one run of a program that has its own scenario, and asks the runner to act on the server.
// fixtures/clients/README.md describes the protocol between both.
type application struct{ setting }

// arguments returns the command-line arguments of the program.
func (s application) arguments() []string {
	args := []string{
		"--server", s.server.http.Address, "--service", s.service, "--config", s.config, "--instance", instanceAddress, "--neighbour", neighbourAddress,
		"--deadline", fmt.Sprintf("%.0f", s.deadline.Seconds()), "--cache", s.folder,
	}
	if s.server.namespace != "" {
		args = append(args, "--namespace", s.server.namespace)
	}
	if s.server.authenticates {
		args = append(args, "--publisher", administrator.String(), "--subscriber", reader.String())
	}
	return args
}

// run runs the program and serves its requests. It returns the parts that the program completed.
func (s application) run(ctx context.Context) ([]string, error) {
	log, err := os.Create(filepath.Join(s.folder, "scenario.log"))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	stderr, err := os.Create(s.stderrFile())
	if err != nil {
		return nil, err
	}
	defer stderr.Close()
	cmd := exec.CommandContext(ctx, "/bin/sh", append([]string{"-c", s.command + ` "$@"`, "application"}, s.arguments()...)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.Stderr = stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	completed := s.serve(ctx, out, in, log)
	in.Close()
	if err := cmd.Wait(); err != nil {
		return completed, fmt.Errorf("%w (%w)", s.reason(), err)
	}
	return completed, nil
}

// serve handles the requests of the program until it ends, logs both, and returns the completed parts.
func (s application) serve(ctx context.Context, out io.Reader, in, log io.Writer) []string {
	var completed []string
	for lines := bufio.NewScanner(out); lines.Scan(); {
		request := lines.Text()
		word, rest, _ := strings.Cut(request, " ")
		switch word {
		case "completed":
			completed = append(completed, rest)
			fallthrough
		case "note", "":
			fmt.Fprintln(log, request)
			continue
		}
		start, answer := time.Now(), "done"
		if err := s.act(ctx, word, rest); err != nil {
			answer = "failed " + err.Error()
		}
		fmt.Fprintf(log, "%s: %s after %.1f s\n", request, answer, time.Since(start).Seconds())
		if _, err := fmt.Fprintln(in, strings.ReplaceAll(answer, "\n", " ")); err != nil {
			break // the program has ended; its standard error has the reason
		}
	}
	return completed
}

// act handles one request.
func (s application) act(ctx context.Context, word, rest string) error {
	switch word {
	case "expect-instances":
		return s.expectInstances(ctx, rest)
	case "register-neighbour":
		return s.server.registerInstance(ctx, s.service, neighbourAddress)
	case "deregister-neighbour":
		return s.server.deregisterInstance(ctx, s.service, neighbourAddress)
	case "publish":
		return s.server.publish(ctx, s.config, rest)
	case "restart":
		return s.server.restart(ctx)
	}
	return fmt.Errorf("unknown request %q: expected expect-instances, register-neighbour, deregister-neighbour, publish or restart", word)
}

// stderrFile is the path of the log with the program's standard error.
func (s application) stderrFile() string { return filepath.Join(s.folder, "client.log") }

// reason returns the last line of the program's standard error as an error.
func (s application) reason() error {
	content, err := os.ReadFile(s.stderrFile())
	if err != nil {
		return err
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return errors.New(last)
	}
	return errors.New("the program wrote no reason to its standard error")
}
