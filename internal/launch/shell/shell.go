// Package shell fills in and runs the commands of users.
package shell

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// placeholder also matches a variable of the shell, ${port}, so that it can be left alone.
var placeholder = regexp.MustCompile(`\$?\{[a-z-]+\}`)

// Expand replaces placeholders such as {port}, which are the keys of values. Each value becomes one word of the shell.
func Expand(command string, values map[string]string) string {
	return placeholder.ReplaceAllStringFunc(command, func(name string) string {
		if value, known := values[name]; known {
			return plaintext.ShellWord(value)
		}
		return name
	})
}

// Uses reports whether the command has any of the placeholders.
func Uses(command string, names ...string) bool {
	return slices.ContainsFunc(placeholder.FindAllString(command, -1), func(name string) bool { return slices.Contains(names, name) })
}

// timeLimit is enough for a command that waits until a Java server has started.
const timeLimit = 10 * time.Minute

// Run runs a command to its end, in dir unless that is empty, with additional environment variables. Programs that it starts in the
// background keep running.
func Run(ctx context.Context, command, dir string, env []string) error {
	output, err := os.CreateTemp("", "nacos-tck-output-") // programs in the background would keep a pipe open
	if err != nil {
		return err
	}
	if os.Remove(output.Name()) != nil { // Windows does not remove open files
		defer os.Remove(output.Name())
	}
	defer output.Close()
	ctx, cancel := context.WithTimeoutCause(ctx, timeLimit, fmt.Errorf("no end after %v", timeLimit))
	defer cancel()
	cmd := newCommand(ctx, command)
	cmd.Dir = dir
	cmd.Stdout = output
	cmd.Stderr = output
	cmd.Env = append(cmd.Environ(), env...)
	if err = cmd.Run(); err == nil {
		return nil
	}
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}

	secrets := redact.In(command, redact.InProcess()...)
	return fmt.Errorf("the command %q failed (%w); its output ends with: %s", redact.Command(command), err, Tail(output, 0, secrets))
}

// longestTail is enough for the stacks of some thousand goroutines, which follow a fatal error.
const longestTail = 8 << 20

// Tail returns the Ending of a file from an offset on, without the secrets.
func Tail(f *os.File, from int64, secrets redact.Secrets) string {
	info, err := f.Stat()
	if err != nil {
		return err.Error()
	}
	tail := make([]byte, min(longestTail, max(0, info.Size()-from)))
	if _, err := f.ReadAt(tail, info.Size()-int64(len(tail))); err != nil {
		return err.Error()
	}
	return Ending(secrets.Hide(string(tail)))
}

var javaFrame = regexp.MustCompile(`^\t+(at|\.\.\.) `)

// LastLines returns the end of a program's output as one line, without the frames of Java stack traces.
func LastLines(output string) string {
	lines := slices.DeleteFunc(splitLines(output), javaFrame.MatchString)
	if len(lines) == 0 {
		return "(nothing)"
	}
	return joinLines(lines[max(0, len(lines)-5):])
}

// splitLines leaves out empty lines.
func splitLines(output string) []string {
	return strings.FieldsFunc(output, func(r rune) bool { return r == '\n' || r == '\r' })
}

func joinLines(lines []string) string {
	for i, line := range lines {
		lines[i] = plaintext.Line(plaintext.Cut(strings.TrimSpace(line), 300))
	}
	return strings.Join(lines, " ⏎ ")
}
