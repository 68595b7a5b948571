package upgrade

import (
	"bufio"
	"context"
	"io"
	"os"
	"time"

	"golang.org/x/term"
)

// ByHand waits for Enter. Without a terminal it also returns when every node has been away.
func ByHand(ctx context.Context, stdin io.Reader, notify func(string), nodes int, answers func(int) bool) error {
	in, isFile := stdin.(*os.File)
	attended := isFile && term.IsTerminal(int(in.Fd()))
	notify("Upgrade the servers now, and press Enter when you are done.")
	if !attended {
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
