// Package upgrading has the three ways in which the servers of an upgrade run get their new version: nacos-tck replaces them, a
// command of the user does, or the user does by hand.
package upgrading

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"golang.org/x/term"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Rehearsal returns the target that starts with one version and is upgraded to another. Both are named as for target.Spec.With.
func Rehearsal(s target.Spec, from, to string) (target.Spec, error) {
	old, next := toStart(s, from), toStart(s, to)
	switch {
	case old.Process != "":
		old.Upgrade = next.Process
	case old.Dist != "":
		old.Upgrade = next.Dist
	case old.Image != "":
		old.Upgrade = next.Image
	case next.IsReference():
		old.Upgrade = next.Line
		return old, checkLines(old.Line, next.Line)
	}
	switch {
	case old.IsReference() && next.Process != "":
		s.Process, s.Upgrade = serveCommand(old.Line), next.Process
		return s, nil
	case old.Process != "" && next.IsReference():
		old.Upgrade = serveCommand(next.Line)
	case old.Upgrade == "":
		return s, exit.Usage("--from and --to: expected two distributions, two images or two commands, found %q and %q", s.Hide(from), s.Hide(to))
	}
	return old, nil
}

// toStart is Spec.With where no running server can be meant.
func toStart(s target.Spec, server string) target.Spec {
	named := s.With(server)
	_, missing := os.Stat(server)
	_, noJar := os.Stat(filepath.Join(server, "target", "nacos-server.jar"))
	switch {
	case missing != nil && strings.Contains(server, " "):
		s.Process = server
	case named.URL == "":
		return named
	case noJar == nil:
		s.Dist = server
	case strings.Trim(server, "0123456789.") == "":
		s.Line = cmp.Or(fixtures.LineOf(server), server)
	default:
		s.Image = server
	}
	return s
}

// serveCommand runs the reference server where the other version is a command.
func serveCommand(line string) string {
	self, _ := os.Executable()
	return plaintext.ShellWord(cmp.Or(self, "nacos-tck")) + " serve --line " + line + " --port {port} --members {members} --data {data} --console-port=-1"
}

func checkLines(from, to string) error {
	if err := fixtures.CheckLine(from); err != nil {
		return exit.Usage("--from: %w", err)
	}
	if err := fixtures.CheckLine(to); err != nil {
		return exit.Usage("--to: %w", err)
	}
	if (from == "1.4") != (to == "1.4") {
		return exit.Usage("reference servers of line 1.4 share no data with other lines: rehearse this upgrade with distributions or images")
	}
	return nil
}

// ByCommand runs the command of the user. It gets the files of this process, not pipes, because servers that it starts outlive both.
func ByCommand(ctx context.Context, stdin io.Reader, output *os.File, words []string) error {
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Stdout, command.Stderr = output, output
	if in, isFile := stdin.(*os.File); isFile {
		command.Stdin = in
	}
	command.Cancel, command.WaitDelay = func() error { return command.Process.Signal(syscall.SIGTERM) }, 30*time.Second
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
