package reports

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// Named is a run with a name for its server. Runs of one name and release line are compared over time.
type Named struct {
	// Name is that of the server, such as "Nacos 2.5.1". By default it is what the report calls it.
	Name string
	*Run
}

// ReadRun reads the outcome of an earlier run: its report.json, or else its event log, in a directory or by name.
// assemble makes the outcome of an event log; see decision.Assemble.
func ReadRun(path string, assemble func(*Log) *Run) (*Run, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		directory := path
		path = filepath.Join(directory, JSONFile)
		if _, err := os.Stat(path); errors.Is(err, os.ErrNotExist) {
			path = filepath.Join(directory, LogFile)
		}
	}
	if filepath.Ext(path) == filepath.Ext(LogFile) {
		return readLogAsRun(path, assemble)
	}
	text, err := inputfile.ReadText(path, maxReportSize)
	if err != nil {
		return nil, fmt.Errorf("expected the directory or the %s of a run: %w", JSONFile, err)
	}
	var run Run
	if err := inputfile.DecodeJSON(text, &run); err != nil {
		return nil, fmt.Errorf("%s: expected a %s, found something else: %w", path, JSONFile, err)
	}
	if run.Schema != ReportSchema || run.Tool.Name == "" {
		return nil, fmt.Errorf("%s: expected a report of schema %d, found schema %d of %q: use the version of nacos-tck that wrote it", path, ReportSchema, run.Schema, run.Tool.Name)
	}
	if err := run.Kind.Check(); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	run.addLaterFields()
	run.Summary = summarize(run.Checks, time.Duration(run.Summary.Seconds*float64(time.Second)))
	return &run, nil
}

// readLogAsRun returns the outcome that a log contains, without evaluating it again.
func readLogAsRun(path string, assemble func(*Log) *Run) (*Run, error) {
	recording, err := OpenRecording(path)
	if err != nil && !errors.Is(err, ErrTruncated) {
		return nil, err
	}
	defer recording.Close()
	return assemble(recording.Log), nil
}

// Comparison is what several runs say about several servers.
type Comparison struct{ Servers []Server }

// Server is a server with its newest run.
type Server struct {
	Named
	// Before is the run before, nil if there is none.
	Before *Run
	// Changes are the checks that have another verdict than before, or are new and failed.
	Changes []Change
}

// Change is a check with another verdict than before. Before is empty for a new check.
type Change struct {
	Check         string
	Before, After Verdict
}

// Compare joins runs. Servers are in the order in which they are first named.
func Compare(runs []Named) *Comparison {
	type key struct{ name, line string }
	byServer := map[key][]Named{}
	var order []key
	for _, run := range runs {
		run.Name = cmp.Or(run.Name, run.Target.title())
		k := key{run.Name, run.Line}
		if byServer[k] == nil {
			order = append(order, k)
		}
		byServer[k] = append(byServer[k], run)
	}
	c := &Comparison{}
	for _, k := range order {
		all := byServer[k]
		slices.SortStableFunc(all, func(a, b Named) int { return b.Start.Compare(a.Start) })
		s := Server{Named: all[0]}
		if len(all) > 1 {
			s.Before = all[1].Run
			s.Changes = changedChecks(s.Before, s.Run)
		}
		c.Servers = append(c.Servers, s)
	}
	return c
}

// changedChecks compares the checks that ran. A check that did not run says nothing about the server.
func changedChecks(before, after *Run) []Change {
	earlier := map[string]Verdict{}
	for _, c := range before.Checks {
		earlier[c.ID] = c.Verdict
	}
	var all []Change
	for _, c := range after.Checks {
		was, known := earlier[c.ID]
		switch {
		case !ran(c.Verdict), known && !ran(was), was == c.Verdict, !known && c.Verdict == Pass:
		default:
			all = append(all, Change{c.ID, was, c.Verdict})
		}
	}
	return all
}

// ran reports whether a verdict says something about the server.
func ran(v Verdict) bool { return failed(v) || v == Pass || v == Inconclusive }
