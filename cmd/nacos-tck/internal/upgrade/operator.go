package upgrade

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/term"
)

// ByCommand runs the command of the user. It gets the files of this process, not pipes, because servers that it starts outlive both.
func ByCommand(ctx context.Context, stdin io.Reader, output *os.File, words []string) error {
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Stdout = output
	command.Stderr = output
	if in, isFile := stdin.(*os.File); isFile {
		command.Stdin = in
	}
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	command.WaitDelay = 30 * time.Second
	if err := command.Run(); err != nil {
		return fmt.Errorf("the command %s failed: %w", words[0], err)
	}
	return nil
}

// ByHand waits for Enter. Without a terminal it also returns when every node has been away.
func ByHand(ctx context.Context, stdin io.Reader, notify func(string), nodes int, answers func(int) bool) error {
	in, isFile := stdin.(*os.File)
	attended := isFile && term.IsTerminal(int(in.Fd()))
	if notify("Upgrade the servers now, and press Enter when you are done."); !attended {
		notify("The input is no terminal, so the run also goes on when every node has restarted.")
	}
	entered := make(chan struct{})
	go func() {
		if _, err := bufio.NewReader(stdin).ReadString('\n'); err == nil || attended {
			close(entered)
		}
	}()
	for away := map[int]bool{}; len(away) < nodes; {
		select {
		case <-entered:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
		for node := range nodes {
			if !attended && !away[node] && !answers(node) {
				away[node] = true
			}
		}
	}
	return nil
}
