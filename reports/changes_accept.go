package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Accept returns the command that writes the entry to an expectations file, and no other entry.
// The checks of the entry are quickest to run. If they do not show exactly this entry, the command repeats the run, and names the entry.
func (e entry) Accept(r *Run) string {
	choice := "--select " + strings.Join(e.checkIDs(), ",")
	if e.sharesChecks || e.needsWholeRun() || e.IsWidespread() {
		choice = r.selectFlag()
	}
	if choice == r.selectFlag() && r.acceptsByID() {
		choice += " --accept " + e.IDs()[0]
	}
	return plaintext.Line(r.Command + " " + strings.TrimSpace(choice+" "+r.acceptFlag()))
}

// selectFlag returns the --select of the run, or "".
func (r *Run) selectFlag() string {
	if len(r.Selection.Select) == 0 {
		return ""
	}
	return "--select " + plaintext.ShellWord(strings.Join(r.Selection.Select, ","))
}

// AlsoAccepted returns a warning about the known failures that the command of Accept writes, or "".
func (e entry) AlsoAccepted() string {
	count := len(e.explainedChecks())
	if count == 0 {
		return ""
	}
	return "The command writes " + Number(count, "known failure") + " too: read why each of those checks fails."
}

func (r *Run) acceptFlag() string {
	return "--write-expectations " + plaintext.ShellWord(cmp.Or(r.Baseline.Expectations, "known.yaml"))
}

// afterAccepting follows a command with acceptFlag.
const afterAccepting = "In that file, keep only the changes that you intend. Then give it to each run with --expectations."

// WithOnlyChanges returns a copy of the run for an expectations file that accepts only some entries of the list of changes.
// The ids are those of --accept. In the copy, the other differences do not fail, and the other failed checks have not run.
func (r *Run) WithOnlyChanges(ids []string) (*Run, error) {
	failing := lists.Filter(r.changes(), entry.Fails)
	isChosen := map[findingKey]bool{}

	for _, id := range ids {
		at := slices.IndexFunc(failing, func(e entry) bool { return slices.Contains(e.IDs(), id) })
		if at < 0 {
			return nil, fmt.Errorf("expected the id of a change that fails this run, found %q: copy it from the list of changes", id)
		}

		for _, d := range failing[at].Differences {
			isChosen[findingKey{d.Check, d.Case, d.Cause, d.Value}] = true
		}
		for _, check := range failing[at].Results {
			isChosen[findingKey{check: check}] = true
		}
	}

	narrowed := *r
	narrowed.Checks = slices.Clone(r.Checks)
	for i := range narrowed.Checks {
		narrowed.Checks[i].keepFindings(isChosen)
	}
	return &narrowed, nil
}

// findingKey identifies a difference. With only the check, it stands for the result of that check.
type findingKey struct{ check, testCase, cause, value string }

func (c *CheckResult) keepFindings(isChosen map[findingKey]bool) {
	if c.Expectation.Status != Expected && !isChosen[findingKey{check: c.ID}] {
		c.Verdict = NotRun
	}
	if c.Baseline == nil {
		return
	}

	c.Baseline = new(*c.Baseline) // the original belongs to the whole run
	c.Baseline.Differences = slices.Clone(c.Baseline.Differences)
	for i, d := range c.Baseline.Differences {
		c.Baseline.Differences[i].Fails = d.Fails && isChosen[findingKey{c.ID, d.Case, d.Cause, d.Value}]
	}
}
