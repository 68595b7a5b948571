package agent

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
)

// run runs a command. When ctx ends, the command gets SIGTERM, so that it removes its data from the server and writes its results.
func (s Server) run(ctx context.Context, c Command, input <-chan string, send func(Event)) (exit int, err error) {
	dir, err := os.MkdirTemp(s.Dir, "run-")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	if err := writeFiles(dir, c.Files); err != nil {
		return 0, err
	}
	command := exec.Command(s.Program, c.Args...)
	command.Dir = dir
	command.Env = slices.Concat(os.Environ(), []string{"HOME=" + dir}, c.Env)
	stdin, errIn := command.StdinPipe()
	stdout, errOut := command.StdoutPipe()
	stderr, errErr := command.StderrPipe()
	if err := errors.Join(errIn, errOut, errErr); err != nil {
		return 0, err
	}
	if err := command.Start(); err != nil {
		return 0, err
	}
	go func() {
		for {
			select {
			case text := <-input:
				_, _ = io.WriteString(stdin, text) // the command may have ended
			case <-ctx.Done():
				_ = command.Process.Signal(syscall.SIGTERM) // likewise
				return
			}
		}
	}()
	var reading sync.WaitGroup
	reading.Go(func() { eachLine(stdout, func(line string) { send(Event{Stdout: line}) }) })
	reading.Go(func() { eachLine(stderr, func(line string) { send(Event{Stderr: line}) }) })
	reading.Wait()
	if err := command.Wait(); command.ProcessState == nil || !command.ProcessState.Exited() { // a signal, as for lack of memory
		return 0, err
	}
	return command.ProcessState.ExitCode(), SendFiles(os.DirFS(filepath.Join(dir, OutputDir)), func(c Chunk) { send(Event{Chunk: &c}) })
}

func writeFiles(dir string, files map[string][]byte) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	if err := root.Mkdir(OutputDir, 0o700); err != nil {
		return err
	}
	for name, content := range files {
		if err := errors.Join(root.MkdirAll(filepath.Dir(name), 0o700), root.WriteFile(name, content, 0o600)); err != nil {
			return err
		}
	}
	return nil
}

// eachLine passes on lines of any length, with their line breaks.
func eachLine(r io.Reader, use func(string)) {
	for lines := bufio.NewReader(r); ; {
		line, err := lines.ReadString('\n')
		if line != "" {
			use(line)
		}
		if err != nil {
			return
		}
	}
}
