// Command verify runs the steps of `make test` or `make check` in sequence and counts the tests. It continues after failures, so
// that one run shows all of them. Its last line is "N passed, N failed", followed by ", N skipped" if tests lacked a prerequisite.
//
// Each argument is one step, NAME=COMMAND. The output of "go test -json" is counted test by test; any other command
// counts as one. The output of a failed run is also kept in a temporary file.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

func main() { host.Main(run) }

// count is the result of a step.
type count struct{ passed, failed, skipped int }

func (c *count) add(other count) {
	c.passed += other.passed
	c.failed += other.failed
	c.skipped += other.skipped
}

func (c count) String() string {
	text := fmt.Sprintf("%d passed, %d failed", c.passed, c.failed)
	if c.skipped > 0 {
		text += fmt.Sprintf(", %d skipped", c.skipped)
	}
	return text
}

func run(ctx context.Context, args []string, out io.Writer) int {
	var log bytes.Buffer
	out = &syncWriter{to: io.MultiWriter(&log, out)}

	var total count
	for _, arg := range args {
		name, command, ok := strings.Cut(arg, "=")
		if !ok || strings.TrimSpace(command) == "" {
			fmt.Fprintf(out, "verify: expected steps of the form NAME=COMMAND, found %q\n", arg)
			return 64
		}
		fmt.Fprintf(out, "=== %s\n", name)
		start := time.Now()
		c := step(ctx, strings.Fields(command), out)
		fmt.Fprintf(out, "    %s in %.1f s\n", c, time.Since(start).Seconds())
		total.add(c)
	}

	if total.failed > 0 {
		fmt.Fprintln(out, keepLog(log.Bytes()))
	}
	fmt.Fprintln(out, total)
	if total.failed > 0 || total.passed == 0 {
		return 1
	}
	return 0
}

// step runs one command and counts its tests.
func step(ctx context.Context, command []string, out io.Writer) count {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 10 * time.Second
	if !slices.Contains(command, "-json") {
		cmd.Stdout, cmd.Stderr = out, out
		if err := cmd.Run(); err != nil {
			fmt.Fprintf(out, "FAIL %s: %v\n", strings.Join(command, " "), err)
			return count{failed: 1}
		}
		return count{passed: 1}
	}
	cmd.Stderr = out
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		fmt.Fprintf(out, "FAIL %s: %v\n", command[0], err)
		return count{failed: 1}
	}
	if err := cmd.Start(); err != nil {
		fmt.Fprintf(out, "FAIL %s: %v\n", command[0], err)
		return count{failed: 1}
	}
	c, readErr := countTests(stdout, out)
	if err := errors.Join(readErr, cmd.Wait()); err != nil && c.failed == 0 {
		fmt.Fprintf(out, "FAIL %s: %v\n", strings.Join(command, " "), err)
		c.failed++
	}
	return c
}
