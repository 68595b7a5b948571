// Package benchdiff reads saved results of load tests and prints their differences.
package benchdiff

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/report"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Compare prints the differences of two saved results. If they cannot be compared, the error has reports.ExitInconclusive.
func Compare(w Printer, before, after string, most float64) error {
	x, err := Read(before)
	if err != nil {
		return err
	}
	y, err := Read(after)
	if err != nil {
		return err
	}
	var doubts []string
	if scaling := compare.Clusters(x, y); scaling != nil {
		doubts = scaling.Doubts
		err = writeScaling(w, scaling, x, y)
	} else {
		comparison := compare.AcrossSettings(x, y, most)
		doubts = comparison.Doubts
		err = w.comparison(comparison)
	}
	if err == nil && len(doubts) > 0 {
		return exit.With(reports.ExitInconclusive, nil)
	}
	return exit.Defect(err)
}

func writeScaling(w io.Writer, s *compare.Scaling, runs ...*benchresult.Run) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "nodes\trequests/s\tverdict")
	for _, r := range runs {
		fmt.Fprintf(table, "%d\t%.0f\t%s\n", max(1, r.Load.Nodes), r.Total.Rate, r.Verdict.Value)
	}
	verdict := fmt.Sprintf("Efficiency: a node of the second cluster answers %.0f %% of what one of the first does.", 100*s.Efficiency)
	if len(s.Doubts) > 0 {
		verdict = "The results cannot be compared:\n  " + strings.Join(s.Doubts, "\n  ")
	}
	fmt.Fprintf(table, "\n%s\n", plaintext.Escape(verdict))
	return table.Flush()
}

// Read reads a result from its directory or its file.
func Read(path string) (*benchresult.Run, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, bench.ResultFile)
	}
	run, err := benchresult.Read(path)
	if err != nil {
		return nil, exit.Usage("expected the result of a load test (bench --out DIRECTORY): %w", err)
	}
	record.AddPercentiles(run, filepath.Join(filepath.Dir(path), bench.HistogramsFile))
	return run, nil
}

// ParseMax reads the value of --max, and returns 0.05 for 5%.
func ParseMax(text string) (float64, error) {
	most, err := strconv.ParseFloat(strings.TrimSuffix(text, "%"), 64)
	if err != nil || !(most >= 0) || math.IsInf(most, 0) {
		return 0, exit.Usage("--max: expected a percentage such as 5%%, found %q", text)
	}
	return max(most/100, 1e-9), nil // 0 would select the default of a pair
}

// Gate compares a saved result with a baseline, as Judge does. With a directory, it also writes the files for CI there.
func Gate(w Printer, baseline *benchresult.Run, path string, most float64, out string) error {
	run, err := Read(path)
	if err != nil {
		return err
	}
	comparison := compare.ResultsWithin(baseline, run, most)
	verdict := Judge(w, comparison, run.Thresholds...)
	results := []*report.Result{{Run: baseline, Name: "old"}, {Run: run, Name: "new"}}
	return cmp.Or(Save(out, report.Summary{Comparison: &comparison, Results: results}), verdict)
}

// Save writes the files of a report.Summary or a report.Pair to a directory, unless its name is empty.
func Save(directory string, s interface{ Save(directory string) error }) error {
	if directory == "" {
		return nil
	}
	if err := cmp.Or(os.MkdirAll(directory, 0o755), s.Save(directory)); err != nil {
		return exit.Usage("--out: expected a directory that can be written: %w: name another", err)
	}
	return nil
}

// Judge prints a comparison and thresholds. Unless the server passes, the error has the exit code.
func Judge(w Printer, c compare.Comparison, thresholds ...benchresult.Threshold) error {
	if err := w.comparison(c); err != nil {
		return exit.Defect(err)
	}
	failed := c.Outcome() == compare.Worse
	open := c.Outcome() == compare.Unresolved
	for _, t := range thresholds {
		fmt.Fprintln(w, "Threshold", plaintext.Line(t.String()))
		failed = failed || t.Failed()
		open = open || !t.Met
	}
	switch {
	case failed:
		return exit.With(reports.ExitFailed, nil)
	case open:
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

// Printer prints comparisons.
type Printer struct {
	io.Writer
	// Verbose adds the figures that have not decided the verdict.
	Verbose bool
}

func (w Printer) comparison(c compare.Comparison) error {
	reasons := plaintext.Escape(strings.Join(c.Reasons(), "\n  "))
	if len(c.Figures) == 0 {
		headline := "The results cannot be compared:"
		if c.Outcome() == compare.Worse {
			headline = "Verdict: worse."
		}

		_, err := fmt.Fprintf(w, "%s\n  %s\n", headline, reasons)
		return err
	}

	verdict := fmt.Sprintf("Verdict: %s.\n  %s\n\n", c.Outcome(), reasons)
	rows := c.Rows()
	if !w.Verbose {
		rows = worstRows(c, strings.Count(verdict, "\n"))
	}

	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, verdict)
	fmt.Fprintln(table, "figure\told\tnew\tchange (95 % confidence)\toutcome")
	for _, row := range rows {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n",
			plaintext.Line(row.Name), benchresult.Milliseconds(row.Old), benchresult.Milliseconds(row.New), row.Change, row.Outcome())
	}
	if len(rows) < len(c.Figures) {
		fmt.Fprintf(table, "--verbose shows all %d figures.\n", len(c.Figures))
	}
	return table.Flush()
}

// worstRows returns the main rows, the worst first. With the lines that are taken, they fit one screen, or two if the server does not pass.
func worstRows(c compare.Comparison, taken int) []compare.Row {
	const screen, linesOfTable, leastRows = 22, 2, 5

	rank := func(r compare.Row) int {
		return slices.Index([]compare.Outcome{compare.Better, compare.Unresolved, compare.Worse}, r.Verdict)
	}
	rows := c.MainRows()
	slices.SortStableFunc(rows, func(a, b compare.Row) int { return cmp.Compare(rank(b), rank(a)) })

	room := screen
	if c.Outcome() == compare.Worse || c.Outcome() == compare.Unresolved {
		room = 2 * screen
	}
	return rows[:min(len(rows), max(leastRows, room-taken-linesOfTable))]
}
