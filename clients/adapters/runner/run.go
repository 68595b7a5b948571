//go:build unix

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// scenarioTimeout ends a client that hangs.
const scenarioTimeout = 15 * time.Minute

// result is the outcome of one run.
type result struct {
	testRun
	completed []string
	took      time.Duration
	err       error
}

// testRun is one client against one line.
type testRun struct {
	kind
	line, auth string
	command    string // of the shell
}

func (m testRun) String() string { return m.name() + "-on-" + m.line + "-auth-" + m.auth }

// runAll installs the chosen clients and runs the scenario with each. It returns an error if nothing can run.
func runAll(ctx context.Context, o options, out io.Writer) ([]result, error) {
	runs, err := prepareAll(ctx, o, out)
	if err != nil {
		return nil, err
	}
	if o.server == "" {
		binary := filepath.Join(o.work, "nacos-tck")
		if err := command(ctx, o.root, "go", "build", "-o", binary, "./cmd/nacos-tck"); err != nil {
			return nil, fmt.Errorf("build the reference server: %w", err)
		}
		o.reference = true
		o.server = plaintext.ShellWord(binary) + " serve --line {line} --port {port} --data {data}"
	}
	results := make([]result, len(runs))
	var (
		group errgroup.Group
		mu    sync.Mutex
		done  int
	)
	group.SetLimit(o.jobs)
	for i, m := range runs {
		group.Go(func() error {
			start := time.Now()
			completed, err := m.run(ctx, o)
			results[i] = result{testRun: m, completed: completed, took: time.Since(start), err: err}
			mu.Lock()
			defer mu.Unlock()
			done++
			fmt.Fprintf(out, "completed %d of %d: %s in %.0f s\n", done, len(runs), m, results[i].took.Seconds())
			return nil
		})
	}
	return results, group.Wait()
}

func prepareAll(ctx context.Context, o options, out io.Writer) ([]testRun, error) {
	var all []testRun
	for _, k := range kinds {
		if !k.chosen(o) {
			continue
		}
		var lines []string
		for _, line := range o.lines {
			if slices.Contains(k.lines, line) {
				lines = append(lines, line)
			} else {
				fmt.Fprintf(out, "%s does not run on line %s, which lacks the protocol of the client\n", k.name(), line)
			}
		}
		auth := slices.DeleteFunc(slices.Clone(o.auth), func(auth string) bool { return !k.supportsAuth(auth) })
		if len(lines) == 0 || len(auth) == 0 {
			continue
		}
		fmt.Fprintf(out, "installing %s\n", k.name())
		command, err := k.prepare(ctx, o)
		if err != nil {
			return nil, err
		}
		for _, line := range lines {
			for _, auth := range auth {
				all = append(all, testRun{kind: k, line: line, auth: auth, command: command})
			}
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("none of the chosen clients supports one of the lines %v", o.lines)
	}
	return all, nil
}

// run starts a server and runs the scenario against it. Errors name the folder with the logs.
func (m testRun) run(ctx context.Context, o options) (completed []string, err error) {
	folder := filepath.Join(o.work, "runs", m.String())
	if err := os.RemoveAll(folder); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("%w; logs are in %s", err, folder)
		}
	}()
	server := &server{line: m.line, namespace: m.namespace(), authenticates: m.auth == on}
	if err := server.launch(ctx, m.serverCommand(o), folder); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, server.close()) }()
	ctx, cancel := context.WithTimeout(ctx, scenarioTimeout)
	defer cancel()
	s := setting{
		command: m.command, folder: folder, deadline: o.deadline, server: server,
		service: "scenario-" + m.name(), config: "scenario-" + m.name() + configSuffix,
	}
	play := s.driveAdapters
	if m.maven != nil {
		play = application{s}.run
	}
	if completed, err = play(ctx); err == nil {
		err = m.missed(completed)
	}
	return completed, err
}

// namespace returns the namespace of the scenario, empty for the public one. The reader has no permission in the public
// namespace, where the server must deny its requests.
func (m testRun) namespace() string {
	if m.auth == on || slices.Contains(m.private, m.line) {
		return scenarioNamespace
	}
	return ""
}

// serverCommand returns the shell command of the server, with the flags that the run needs on the reference server.
func (m testRun) serverCommand(o options) string {
	command := o.server
	if o.reference && strings.HasPrefix(m.line, "3.") {
		command += " --console-port {console}" // older lines have no separate console port
	}
	if o.reference && m.auth == on {
		command += " --auth on --auth-secret c2VjcmV0IG9mIHRoZSB0ZXN0IHdpdGggYWxsIGNsaWVudHM= --auth-identity scenario:scenario"
		command += " --auth-admin " + administrator.String()
	}
	return command
}

// missed returns an error for a part that the program did not complete.
func (m testRun) missed(completed []string) error {
	for _, what := range m.parts {
		if !slices.Contains(completed, what) && (what != refused || m.auth == on) {
			return fmt.Errorf("expected the client to complete %v, it completed %v: %s is missing", m.parts, completed, what)
		}
	}
	return nil
}

func printTable(out io.Writer, results []result) {
	fmt.Fprintln(out)
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "client\tline\tauth\ttook\tresult\tcompleted")
	for _, r := range results {
		outcome := "alike"
		if r.err != nil {
			outcome = "DIFFERS"
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%.1f s\t%s\t%s\n", r.name(), r.line, r.auth, r.took.Seconds(), outcome, strings.Join(r.completed, " "))
	}
	table.Flush()
	for _, r := range results {
		if r.err != nil {
			fmt.Fprintf(out, "\n%s: %v\n", r.testRun, r.err)
		}
	}
}
