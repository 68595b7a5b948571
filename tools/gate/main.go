// Command gate compares each distribution of a folder with itself, and writes a table of the results. "make gate" starts it.
//
//	gate -tck bin/nacos-tck -dists FOLDER -out DIR -commit COMMIT [-runs N] [-- flags of nacos-tck conformance]
//
// An unchanged build must pass, so the command exits with 1 if any comparison does not.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

type options struct {
	tck, dists, out, commit string
	runs                    int
	further                 []string
}

func main() { host.Main(run) }

func run(ctx context.Context, args []string, out io.Writer) int {
	var o options
	flags := flag.NewFlagSet("gate", flag.ContinueOnError)
	flags.StringVar(&o.tck, "tck", "bin/nacos-tck", "the program")
	flags.StringVar(&o.dists, "dists", "", "the folder with distributions, packed or unpacked")
	flags.StringVar(&o.out, "out", "results/gate", "a new folder for the reports and the table")
	flags.StringVar(&o.commit, "commit", "unknown", "the commit of the program")
	flags.IntVar(&o.runs, "runs", 1, "the number of comparisons for each distribution")
	if err := flags.Parse(args); err != nil {
		return 64
	}
	o.further = flags.Args()

	if err := gateAll(ctx, o, out); err != nil {
		fmt.Fprintln(out, "gate:", err)
		return 1
	}
	return 0
}

// gateAll writes the table after each distribution, so that an interruption loses little.
func gateAll(ctx context.Context, o options, out io.Writer) error {
	names, err := distributionsIn(o.dists)
	if err != nil {
		return err
	}
	if o.runs < 1 {
		return fmt.Errorf("expected at least one run, found %d", o.runs)
	}
	if err := createNew(o.out); err != nil {
		return err
	}

	table := tableHeader
	var failures error
	for _, name := range names {
		results := gateOne(ctx, o, name, out)
		if ctx.Err() != nil {
			return ctx.Err()
		}

		table += rowOf(name, results, o)
		if err := os.WriteFile(filepath.Join(o.out, "table.md"), []byte(table), 0o644); err != nil {
			return err
		}
		if passesIn(results) < len(results) {
			failures = errors.Join(failures, fmt.Errorf("expected %s to pass against itself: see %s", name, filepath.Join(o.out, name)))
		}
	}

	fmt.Fprint(out, "\n", table)
	return failures
}

func distributionsIn(folder string) (names []string, err error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("expected a folder of distributions, as in \"make gate DISTS=folder\": %w", err)
	}

	for _, e := range entries {
		info, err := os.Stat(filepath.Join(folder, e.Name())) // follows a link
		if err != nil {
			return nil, err
		}

		name := strings.ToLower(e.Name())
		isArchive := slices.Contains([]string{".zip", ".gz", ".tgz"}, filepath.Ext(name))
		isUnpacked := info.IsDir() && (strings.HasPrefix(name, "nacos") || hasServer(filepath.Join(folder, e.Name())))
		if isArchive || isUnpacked {
			names = append(names, e.Name())
		}
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("expected nacos-server-2.5.1.zip or the like in %s, found none", folder)
	}
	return names, nil
}

func hasServer(folder string) bool {
	return slices.ContainsFunc([]string{"target", "nacos/target"}, func(dir string) bool {
		_, err := os.Stat(filepath.Join(folder, dir, "nacos-server.jar"))
		return err == nil
	})
}

// createNew refuses a folder with files, because an earlier report must not count as a result of this commit.
func createNew(folder string) error {
	if entries, _ := os.ReadDir(folder); len(entries) > 0 {
		return fmt.Errorf("expected no earlier results in %s: move them away", folder)
	}
	return os.MkdirAll(folder, 0o755)
}

// gateOne makes the comparisons of one distribution. The first of them makes the baseline for all.
func gateOne(ctx context.Context, o options, name string, out io.Writer) (results []result) {
	dist := filepath.Join(o.dists, name)
	for number := 1; number <= o.runs && ctx.Err() == nil; number++ {
		dir := filepath.Join(o.out, name, strconv.Itoa(number))
		args := []string{"conformance", "--dist", dist, "--base", dist, "--user", "nacos", "--password", "nacos", "--out", dir}
		if number > 1 {
			args = append(args, "--baseline", filepath.Join(o.out, name, "1", "base"))
		}

		command := exec.CommandContext(ctx, o.tck, slices.Concat(args, o.further)...)
		command.Cancel = func() error { return command.Process.Signal(os.Interrupt) } // the program must stop its servers
		command.Stdout = out
		command.Stderr = out

		runErr := command.Run()
		results = append(results, readResult(dir, runErr))
	}
	return results
}
