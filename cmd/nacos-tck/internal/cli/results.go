package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ResultFlags say what to expect of a run, and where its results go.
type ResultFlags struct {
	expectations      string
	writeExpectations string
	Out               string
}

// Register adds the flags.
func (f *ResultFlags) Register(flags *pflag.FlagSet) {
	flags.StringVar(&f.Out, "out", "", "write "+reports.HTMLFile+", files for CI and all requests and responses to a `directory`")
	flags.StringVar(&f.expectations, "expectations", "", "expectations `file`, which lists the known failures")
	flags.StringVar(&f.writeExpectations, "write-expectations", "", "write an expectations `file` from the failures of this run")
}

// WritesExpectations reports whether the run ends with writing an expectations file.
func (f *ResultFlags) WritesExpectations() bool { return f.writeExpectations != "" }

// ReadExpectations fails if an expectation matches none of the checks.
func (f *ResultFlags) ReadExpectations(checks []engine.Check) (*fixtures.Expectations, error) {
	if f.expectations == "" {
		return &fixtures.Expectations{}, nil
	}
	if IsOfEarlierRun(f.expectations) {
		return nil, exit.Usage("--expectations: expected a file of known failures, found the results of a run in %s: "+
			"write such a file with --write-expectations, or give the results to conformance --baseline", f.expectations)
	}

	known, err := fixtures.LoadExpectations(f.expectations)
	if err != nil {
		return nil, exit.With(reports.ExitUsage, err)
	}
	var ids []string
	for _, check := range checks {
		ids = append(ids, check.ID)
	}
	if err := known.Unmatched(ids); err != nil {
		return nil, exit.With(reports.ExitStale, err)
	}
	return known, nil
}

// IsOfEarlierRun reports whether a path names a directory of --out, or a baseline.
func IsOfEarlierRun(path string) bool {
	_, err := os.Stat(filepath.Join(path, reports.LogFile))
	return err == nil || filepath.Base(path) == "baseline.json.gz"
}

// WarnAbout prints what is doubtful in an expectations file.
func WarnAbout(c *cobra.Command, known *fixtures.Expectations) {
	for _, line := range known.Warnings() {
		Notifier(c)("Warning: " + line)
	}
}

// CheckFiles returns an error if the results could not be written at the end of the run.
func (f *ResultFlags) CheckFiles() error {
	if f.Out != "" {
		log := filepath.Join(f.Out, reports.LogFile)
		if _, err := os.Stat(log); err == nil {
			return exit.Usage("--out: expected a directory without an earlier run, found %s: name another directory or remove that run", log)
		}
		if err := cmp.Or(os.MkdirAll(f.Out, 0o755), atomicfile.Check(log)); err != nil {
			return exit.Usage("--out: expected a directory that can be written: %w: name another", err)
		}
	}
	file := f.writeExpectations
	if file == "" {
		return nil
	}
	if _, err := os.Stat(file); err == nil && !atomicfile.IsSame(file, f.expectations) {
		return exit.Usage("--write-expectations: expected a file that does not exist, found %s: name another, or give it as --expectations too to renew it", file)
	}
	if err := atomicfile.Check(file); err != nil {
		return exit.Usage("--write-expectations: expected a file that can be written: %w: name another", err)
	}
	return nil
}

// Save writes the result files.
func (f *ResultFlags) Save(run *reports.Run, known *fixtures.Expectations) error {
	return errors.Join(f.SaveReports(run), f.SaveExpectations(run, known))
}

// SaveReports writes the files of --out.
func (f *ResultFlags) SaveReports(run *reports.Run) error {
	if f.Out == "" {
		return nil
	}
	return reports.Save(f.Out, run)
}

// SaveExpectations writes nothing after an incomplete run, because failures would be missing.
func (f *ResultFlags) SaveExpectations(run *reports.Run, known *fixtures.Expectations) error {
	if f.writeExpectations == "" || run.Stop != nil {
		return nil
	}
	return fixtures.ExpectationsFrom(run, known).Write(f.writeExpectations)
}

// WrittenFiles returns a sentence for each file or directory that the flags have asked for.
func (f *ResultFlags) WrittenFiles(run *reports.Run) []string {
	var steps []string
	if f.Out != "" {
		steps = append(steps, fmt.Sprintf("Written to %s: open %s in a browser; the files for CI are beside it.", f.Out, filepath.Join(f.Out, reports.HTMLFile)))
	}
	switch file := f.writeExpectations; {
	case file != "" && run.Stop != nil && run.Stop.Cause == reports.CauseTargetLost:
		steps = append(steps, fmt.Sprintf("Not written: %s, because the run has lost a server.", file))
	case file != "" && run.Stop != nil:
		steps = append(steps, fmt.Sprintf("Not written: %s, because the run is not complete.", file))
	case file != "":
		steps = append(steps, fmt.Sprintf("Written: %s. Replace each reason that begins with \"observed\" by the cause, then use the file with --expectations %s", file, plaintext.ShellWord(file)))
		steps = append(steps, inconclusiveInFile(run)...)
	}
	return steps
}

// inconclusiveInFile warns that a written file does not know how some checks end.
func inconclusiveInFile(run *reports.Run) []string {
	checks := run.Summary.Verdicts[reports.Inconclusive]
	if checks == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Warning: the run has left checks inconclusive (%d), and the file has no new failure of them. "+
		"If a later run shows one, renew the file.", checks)}
}

// NextSteps returns lines about the written files and their use.
func (f *ResultFlags) NextSteps(run *reports.Run) []string {
	steps := f.WrittenFiles(run)
	switch {
	case f.writeExpectations != "":
	case run.Upgrade != nil: // its report has the next steps
	case slices.ContainsFunc(run.Checks, isSevere): // lost data and open access need a repair, and no excuse
	case run.Cleanup.Failed() && len(run.Problems()) == 0: // expectations cannot accept that
	case run.Exit == reports.ExitFailed && run.Baseline != nil: // the list of changes has the advice
	case run.Exit == reports.ExitFailed && f.expectations == "":
		steps = append(steps, "To fail only for new findings, add --write-expectations known.yaml once, and then --expectations known.yaml.")
	case run.Exit == reports.ExitFailed || run.Exit == reports.ExitStale:
		steps = append(steps, fmt.Sprintf("To bring the expectations up to date: add --write-expectations %s", plaintext.ShellWord(f.expectations)))
	}
	return steps
}

func isSevere(c reports.CheckResult) bool {
	return c.IsNewFailure() && decision.SeverityOf(c.ID, c.Observed()...) != decision.Ordinary
}
