package conformance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
)

// BaselineFile is the name of a baseline in the directory of its run.
const BaselineFile = baseline.FileName

// Baseline has the verdicts and the whole answers of a run, for the comparison with a later run; see docs/gate.md.
type Baseline struct{ file *baseline.File }

// NewBaseline returns an empty baseline for Options.Keep.
func NewBaseline() *Baseline { return &Baseline{baseline.New()} }

// ReadBaseline reads a file that Write has written, or that file in a directory. Its errors say how to get a baseline.
func ReadBaseline(path string) (*Baseline, error) {
	file, err := baseline.Read(path)
	if err != nil {
		return nil, err
	}
	if err := fixtures.CheckLine(file.Line); err != nil {
		return nil, fmt.Errorf("%s: %w: use nacos-tck %s or later", path, err, file.Tool.Version)
	}
	return &Baseline{file}, nil
}

// Write writes BaselineFile to a directory. It writes nothing for a run that is not complete or has tested nothing.
func (b *Baseline) Write(dir string) error {
	if b.file.Line == "" || len(b.file.Verdicts)+len(b.file.Cases) == 0 {
		return nil
	}
	return b.file.Write(dir)
}

// answers returns nil for a nil baseline.
func (b *Baseline) answers() *baseline.File {
	if b == nil {
		return nil
	}
	return b.file
}

// complete adds what the log of a run says besides its answers. earlier is the baseline of that run, or nil.
func (b *Baseline) complete(log *reports.Log, earlier *Baseline) {
	if log.Stop != nil {
		return
	}

	run := decision.Assemble(log)
	h := log.Header
	f := b.file
	f.Tool = h.Tool
	f.Target = reports.Target{Name: h.Target.Name, Version: h.Target.Version, Release: h.Target.Release, InCluster: h.Target.InCluster}
	f.Line = h.Line
	f.Start = h.Start
	f.Selection = h.Selection
	f.Errors = withoutChanges(run, errorsOf(log))
	f.Symptoms = map[string][]reports.Symptom{}

	for _, r := range log.FinalResults() {
		if r.Code == reports.AnswersKept || (r.Verdict != reports.NotRun && r.Verdict != reports.Inapplicable) {
			f.Verdicts[r.Check] = r.Verdict
		}
		if r.Verdict.IsFailure() {
			f.Symptoms[r.Check] = r.Observed()
		}
	}

	// An accident must not become a known failure or an expected answer.
	for _, s := range run.Suspects {
		switch {
		case s.Decision != reports.DecisionFlaky || hasDifferences(run, s):
		case earlier != nil:
			f.Restore(earlier.file, s.Check, s.Case)
		case f.Verdicts[s.Check].IsFailure():
			f.Verdicts[s.Check] = reports.Inconclusive
			delete(f.Symptoms, s.Check)
		}
	}
}

// hasDifferences reports whether the case of a suspect has changed in another way.
func hasDifferences(run *reports.Run, s reports.Suspect) bool {
	isOfCase := func(d reports.Difference) bool { return d.Case == s.Case }
	return slices.ContainsFunc(run.Checks, func(c reports.CheckResult) bool {
		return c.ID == s.Check && c.Baseline != nil && slices.ContainsFunc(c.Baseline.Differences, isOfCase)
	})
}

// CheckSelection returns an error with the remedy if the baseline was made with another selection. Only Select may be narrower.
func (b *Baseline) CheckSelection(s reports.Selection) error {
	was, is := flagsOf(b.file.Selection), flagsOf(s)
	widened := s
	widened.Select = b.file.Selection.Select
	if was == is || (was == flagsOf(widened) && b.covers(s.Select)) {
		return nil
	}

	remedy := "use the same flags, of which only --select may be narrower, or make a new baseline"
	if s.Destructive != b.file.Selection.Destructive {
		remedy += "; a server that nacos-tck starts always has --destructive"
	}
	return fmt.Errorf("expected the selection of the baseline (%s), found another one (%s): %s", was, is, remedy)
}

// Tiers returns the tiers that the run of the baseline has selected. No tiers stand for all.
func (b *Baseline) Tiers() []string { return slices.Clone(b.file.Selection.Tiers) }

// covers reports whether the ids that the baseline has selected stand for all checks that other ids stand for.
func (b *Baseline) covers(ids []string) bool {
	if len(b.file.Selection.Select) == 0 || areBelow(ids, b.file.Selection.Select) {
		return true
	}

	before, now := b.selectedBy(b.file.Selection.Select), b.selectedBy(ids)
	return len(now) > 0 && !slices.ContainsFunc(now, func(check string) bool { return !slices.Contains(before, check) })
}

// selectedBy returns no checks if an id is unknown.
func (b *Baseline) selectedBy(ids []string) (checks []string) {
	plan, err := Plan(Options{Options: engine.Options{Select: ids}, Source: fixtures.NewRemote(&fixtures.Target{Line: b.file.Line}), Sweep: true})
	if err != nil {
		return nil
	}

	for _, c := range plan.Record().Checks {
		if c.NotRun != engine.NotSelected {
			checks = append(checks, c.ID)
		}
	}
	return checks
}

// flagsOf returns the same text for all ways to write a selection.
func flagsOf(s reports.Selection) string {
	var words []string
	add := func(flag string, values ...string) {
		values = strings.FieldsFunc(strings.Join(values, ","), func(r rune) bool { return r == ',' })
		for i := range values {
			values[i] = strings.TrimSpace(values[i])
		}

		slices.Sort(values)
		if len(values) > 0 {
			words = append(words, flag, plaintext.ShellWord(strings.Join(slices.Compact(values), ",")))
		}
	}

	add("--select", s.Select...)
	add("--label", s.Labels)
	add("--tier", s.Tiers...)
	add("--budget", s.Budget)

	var levels []string
	for _, level := range s.Levels {
		levels = append(levels, strings.ToLower(string(level)))
	}
	add("--level", levels...)

	for _, flag := range []struct {
		name  string
		isSet bool
	}{{"--all", s.All}, {"--defects", s.Defects}, {"--destructive", s.Destructive}} {
		if flag.isSet {
			words = append(words, flag.name)
		}
	}
	return cmp.Or(strings.Join(words, " "), "no flags")
}

// TestAsBaseline makes a run test a server as the release that the baseline was tested as. Another version number then changes no check.
func (b *Baseline) TestAsBaseline(target *fixtures.Target) {
	if target.Line == b.file.Line && target.Release == b.file.Target.Release {
		return
	}

	for _, node := range append([]*fixtures.Target{target}, target.Nodes...) {
		node.Line = b.file.Line
		node.Release = b.file.Target.Release
		node.LineReason = "the baseline was tested as " + node.TestedAs()
	}
}

// record returns what the log of a run keeps of its baseline.
func (b *Baseline) record(o Options) *reports.Baseline {
	f := b.file
	isNarrowed := len(o.Select) > 0 && flagsOf(reports.Selection{Select: o.Select}) != flagsOf(reports.Selection{Select: f.Selection.Select})
	return &reports.Baseline{
		Run: reports.BaselineRun{
			Target: f.Target, Start: f.Start, Cases: len(f.Cases), ToolVersion: f.Tool.Version, Expectations: o.AcceptedFile, IsNarrowed: isNarrowed,
			HasFirstRules: f.HasFirstRules(o.Accepted), WritesExpectations: o.WritesExpectations,
		},
		Verdicts: f.Verdicts, Symptoms: f.Symptoms, Accepted: o.Accepted,
	}
}
