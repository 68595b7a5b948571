// Command checkapi fails if an importable package has changed so that programs written for an earlier commit may not compile.
//
// Each argument is COMMIT or COMMIT=FILE. The file lists the accepted differences as the command prints them, one per line; lines
// that start with # are comments. The current directory must be the root of the module and of its git repository.
//
// A type may move to another package of the module if an alias remains. It is then compared like a type that has stayed.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

func main() { host.Main(run) }

func run(ctx context.Context, args []string, out io.Writer) int {
	if len(args) == 0 {
		fmt.Fprintln(out, "checkapi: expected arguments of the form COMMIT or COMMIT=FILE, found none")
		return 64
	}
	current := sync.OnceValues(func() (*api, error) { return load(ctx, ".") })
	code := 0
	for _, arg := range args {
		commit, file, _ := strings.Cut(arg, "=")
		switch err := check(ctx, commit, file, current); {
		case err == nil:
			fmt.Fprintf(out, "Go API against %s: ok\n", commit)
		case errors.Is(err, errNoHistory) && os.Getenv("CI") != "true":
			fmt.Fprintf(out, "Go API against %s: NOT CHECKED, which is a failure with CI=true: %v\n", commit, err)
		default:
			fmt.Fprintf(out, "Go API against %s: %v\n", commit, err)
			code = 1
		}
	}
	return code
}

// check returns an error unless the incompatible changes since a commit are exactly those in the file.
func check(ctx context.Context, commit, file string, current func() (*api, error)) error {
	accepted, err := readAccepted(file)
	if err != nil {
		return err
	}
	dir, err := checkout(ctx, commit)
	if err != nil {
		return err
	}
	before, err := load(ctx, dir)
	if err != nil {
		return err
	}
	after, err := current()
	if err != nil {
		return err
	}
	found := incompatibleChanges(before, after)
	var problems []error
	if lines := without(found, accepted); lines != "" {
		problems = append(problems, fmt.Errorf("expected only compatible changes, found these; keep old names as deprecated:\n%s", lines))
	}
	if lines := without(accepted, found); lines != "" {
		problems = append(problems, fmt.Errorf("%s accepts differences that do not exist; remove these lines:\n%s", file, lines))
	}
	return errors.Join(problems...)
}

func readAccepted(file string) ([]string, error) {
	if file == "" {
		return nil, nil
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the accepted differences: %w", err)
	}
	var accepted []string
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			accepted = append(accepted, line)
		}
	}
	return accepted, nil
}

// without joins the lines that are not among the others.
func without(lines, others []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) }), "\n")
}
