package benchdiff

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/bench/report"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// HistoryOptions are the flags of bench history that evaluate it.
type HistoryOptions struct {
	JSON bool
	// Page is the file for an HTML page, empty for none.
	Page string
	// Fail lets the outcome decide the exit code. Changes up to the commit Accept do not count for that.
	Fail   bool
	Accept string
}

// historySchema is the version of the JSON. It grows when a program that reads it must change.
const historySchema = 1

// AddToHistory adds a saved result to a history, and prints the path of the new file. The default commit is that of the current directory.
func AddToHistory(ctx context.Context, w io.Writer, directory, added, commit string) error {
	add, err := readToAdd(added)
	if err != nil {
		return err
	}
	if commit == "" {
		head, err := exec.CommandContext(ctx, "git", "rev-parse", "--short=12", "HEAD").Output()
		if err != nil {
			return exit.Usage("--commit: expected the commit of the server that was tested, because git names none here")
		}
		commit = strings.TrimSpace(string(head))
	}
	path, err := add(directory, commit)
	if err != nil {
		return exit.Usage("expected a directory that can be written: %w", err)
	}
	_, err = fmt.Fprintln(w, path)
	return exit.Defect(err)
}

// readToAdd reads the result of a load test or of a pair, and returns the function that adds it to a history.
func readToAdd(path string) (add func(directory, commit string) (string, error), err error) {
	const largestPair = 64 * inputfile.MiB

	file := filepath.Join(path, report.FiguresFile)
	if filepath.Base(path) == report.FiguresFile {
		file = path
	}

	info, errPair := os.Stat(file)
	_, errSingle := os.Stat(filepath.Join(path, bench.ResultFile))
	if errPair != nil || errSingle == nil {
		run, err := Read(path)
		return func(directory, commit string) (string, error) { return history.Add(directory, run, commit) }, err
	}

	content, err := inputfile.ReadText(file, largestPair)
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	pair, err := history.ParsePair(file, content)
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}

	if pair.Start.IsZero() { // releases up to 0.8.0 wrote no time
		pair.Start = info.ModTime()
	}
	return func(directory, commit string) (string, error) { return history.AddPair(directory, pair, commit) }, nil
}

// readHistory needs at least one result or pair.
func readHistory(directory string) ([]*benchresult.Run, []*history.Pair, error) {
	pairs, err := history.ReadPairs(directory)
	if err != nil {
		return nil, nil, err
	}

	runs, err := history.Read(directory)
	if len(pairs) > 0 && errors.Is(err, history.ErrNoResults) {
		err = nil
	}
	return runs, pairs, err
}

// History prints what the history in a directory says.
func History(w io.Writer, directory string, o HistoryOptions) error {
	runs, pairs, err := readHistory(directory)
	if err != nil {
		return exit.Usage("expected the directory of a result history; bench history --add creates it: %w", err)
	}
	acceptedUntil, err := timeOf(o.Accept, runs, pairs)
	if err != nil {
		return err
	}
	all := history.Group(runs)
	summaries := []history.Summary{}
	var current []history.Summary
	for _, s := range all {
		summary := s.Summary(acceptedUntil)
		summaries = append(summaries, summary)
		if s.IsCurrent(all) {
			current = append(current, summary)
		}
	}

	ofPairs := history.SummarizePairs(pairs, acceptedUntil)
	summaries = append(summaries, ofPairs...)
	current = append(current, ofPairs...)

	if o.Page != "" {
		if err := atomicfile.Write(o.Page, 0o644, func(w io.Writer) error { return report.WriteHistory(w, summaries) }); err != nil {
			return exit.Usage("--html: expected a file that can be written: %w: name another", err)
		}
	}
	if o.JSON {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		err = encoder.Encode(map[string]any{"schema": historySchema, "series": summaries})
	} else {
		err = history.WriteSummaries(w, summaries)
	}
	if err != nil || !o.Fail {
		return exit.Defect(err)
	}
	return judgeHistory(current)
}

// timeOf returns when the last result of a commit began, and the zero time for no commit. Either hash may be abbreviated.
func timeOf(commit string, runs []*benchresult.Run, pairs []*history.Pair) (start time.Time, err error) {
	const shortestHash = 7
	abbreviates := func(short, long string) bool {
		return short == long || len(short) >= shortestHash && strings.HasPrefix(long, short)
	}
	if commit == "" {
		return start, nil
	}

	consider := func(tested string, at time.Time) {
		if (abbreviates(commit, tested) || abbreviates(tested, commit)) && at.After(start) {
			start = at
		}
	}
	for _, r := range runs {
		consider(r.Commit, r.Start)
	}
	for _, p := range pairs {
		consider(p.Commit, p.Start)
	}

	if start.IsZero() {
		return start, exit.Usage("--accept: expected a commit that is in the result history, found %q: name the one in the verdict", commit)
	}
	return start, nil
}

func judgeHistory(current []history.Summary) (err error) {
	if len(current) == 0 {
		return exit.With(reports.ExitInconclusive, errors.New("no result is valid"))
	}
	for _, s := range current {
		switch s.Outcome {
		case compare.Worse:
			return exit.With(reports.ExitFailed, fmt.Errorf("%s has become worse: fix that, or name its commit with --accept", s.Scenario))
		case compare.Unresolved:
			err = exit.With(reports.ExitInconclusive, fmt.Errorf("%s: %s", s.Scenario, s.Doubt))
		}
	}
	return err
}
