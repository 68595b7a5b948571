// Package benchdiff reads saved results of load tests and prints their differences.
package benchdiff

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Compare prints the differences of two saved results. If they cannot be compared, the error has reports.ExitInconclusive.
func Compare(w io.Writer, before, after string) error {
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
		doubts, err = scaling.Doubts, writeScaling(w, scaling, x, y)
	} else {
		comparison := compare.Results(x, y)
		doubts, err = comparison.Doubts, Write(w, comparison, compare.DefaultChange)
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
	return run, nil
}

// Write prints the figures. The first one decides.
func Write(w io.Writer, c compare.Comparison, most float64) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "old\tnew\tchange\t")
	for _, f := range c.Figures {
		outcome := string(f.Outcome(most))
		if f.Control {
			outcome = "(control)"
		}
		fmt.Fprintf(table, "%s\t%s\t%+.1f %%\t%s\t%s\n",
			withRange(f.Old, f.OldRange), withRange(f.New, f.NewRange), 100*f.Change(), outcome, f.Name)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	verdict := "The results cannot be compared:\n  " + strings.Join(c.Doubts, "\n  ")
	if len(c.Doubts) == 0 {
		verdict = fmt.Sprintf("Verdict: %s. The first figure decides; changes up to %g %% do not count.", c.Figures[0].Outcome(most), 100*most)
	}
	_, err := fmt.Fprintf(w, "\n%s\n", plaintext.Escape(verdict))
	return err
}

func withRange(value float64, confidence string) string {
	if confidence == "" {
		return fmt.Sprintf("%.4g", value)
	}
	return fmt.Sprintf("%.4g ± %s", value, confidence)
}
