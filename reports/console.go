package reports

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// screen is the number of lines of a terminal, less two for the command and for the files that it names afterwards.
const screen = 22

// ConsoleOptions are the options of WriteConsole.
type ConsoleOptions struct {
	// Color prints verdicts in ANSI colours.
	Color bool
	// Verbose prints all findings with their evidence, time lines, known failures, and the reasons why checks did not run.
	Verbose bool
}

// layout says how much of a run the console shows.
type layout struct {
	// findings get their titles. The first of them get an example too, or all their evidence.
	findings, examples, explained int
	// details is the length of the list below a statement.
	details int
}

// layouts become shorter from row to row. None leaves out a warning, one of the first ten findings, or what the run has not covered.
// So a run can exceed its screens.
var layouts = []layout{
	{findings: 20, examples: 20, explained: 3, details: 3},
	{findings: 20, examples: 20, explained: 1, details: 3},
	{findings: 20, examples: 20, details: 3},
	{findings: 20, examples: 8, details: 1},
	{findings: 20, examples: 5, details: 1},
	{findings: 20, examples: 3},
	{findings: 10, examples: 3},
	{findings: 10, examples: 1},
}

type console struct {
	ConsoleOptions
	run    *Run
	layout layout
	// A run with a baseline has changes, and any other run has problems.
	problems []Problem
	changes  []entry
	out      strings.Builder
}

// WriteConsole prints a run of any kind for people: the verdict in one line, the findings with the worst first, what the run has not
// covered, and what to do next. Without Verbose, it takes the first layout in which a passed run fits one screen, or any other run two.
// Texts of the server are escaped.
func WriteConsole(w io.Writer, run *Run, o ConsoleOptions) error {
	if run.isRealUpgrade() && run.Exit != ExitExpected { // nobody can repeat that run with --verbose
		o.Verbose = true
	}

	c := &console{ConsoleOptions: o, run: run, changes: run.changes()}
	if run.Baseline == nil {
		c.problems = run.Problems()
	}

	room := 2 * screen
	if run.Exit == ExitExpected {
		room = screen
	}

	for _, l := range layouts {
		c.layout = l
		c.out.Reset()
		c.result()
		if c.Verbose || strings.Count(c.out.String(), "\n") <= room {
			break
		}
	}

	_, err := io.WriteString(w, plaintext.WithoutCommands(c.out.String()))
	return err
}

func (c *console) result() {
	c.heading()
	c.verdict()
	c.summary()
	c.gap()

	c.listProblems()
	c.listChanges()
	c.gap()

	c.statements(c.warnings())
	c.coverage()
	if c.Verbose {
		c.background()
	} else {
		c.shortNotes()
	}
	c.gap()

	c.nextSteps()
	c.ending()
}

// isWithin reports whether the item with an index is among the first ones that the layout allows.
func (c *console) isWithin(index, most int) bool { return c.Verbose || index < most }

func (c *console) heading() {
	r := c.run
	parts := []string{r.Tool.Title(), r.Target.title(), "line " + r.Line}
	if c.Verbose {
		for _, port := range sortedKeys(r.Target.Addresses) {
			parts = append(parts, port+" "+r.Target.Addresses[port])
		}
	}

	c.line("%s", strings.Join(parts, " · "))
	c.line("")
}

// conclusionColors have the colours of verdicts.
var conclusionColors = map[int]Verdict{
	ExitExpected: Pass, ExitFailed: Fail, ExitTarget: Fail, ExitDefect: HarnessError,
	ExitInconclusive: Inconclusive, ExitStale: Inconclusive, ExitUsage: Inconclusive, ExitInterrupted: Inconclusive,
}

// verdict prints a line such as "FAILED: 2 findings; 17 of 20 checks passed, 3 failed".
func (c *console) verdict() {
	r := c.run
	var parts []string
	switch {
	case len(c.problems) > 0:
		parts = append(parts, Number(len(c.problems), "finding"))
	case r.Baseline != nil && (r.Exit == ExitExpected || slices.ContainsFunc(c.changes, entry.Fails)):
		parts = append(parts, r.countChanges()) // a run without a verdict must not say that nothing has changed
	}
	if r.Upgrade == nil || r.Summary.Ran() > 0 {
		parts = append(parts, r.counts())
	}

	word := strings.ToUpper(r.Conclusion())
	c.out.WriteString(c.paint(word, conclusionColors[r.Exit]))
	if len(parts) > 0 {
		c.out.WriteString(": ")
	}
	c.wrapped(strings.Join(parts, "; "), len(word+": "))
}

// summary prints the result in the user's terms, and what makes the whole run doubtful.
func (c *console) summary() {
	r := c.run
	c.statements(r.about(TopicUpgrade))
	if r.Upgrade != nil {
		c.wrapped(r.occasion(), 0)
	}
	if r.Upgrade != nil && r.Upgrade.Shown != "" {
		c.wrapped("Shown: "+r.Upgrade.Shown, 0)
	}

	c.paragraphs(r.doubts()...)
	c.paragraphs(r.outcomesOfScenarios())
	c.clients()
	c.statements(slices.DeleteFunc(without(r.statements(StatementSummary), TopicUpgrade), Statement.isAboutCoverage))
}

// outcomesOfScenarios names the scenarios of a chaos run by their outcome. It is empty for fewer than two.
func (r *Run) outcomesOfScenarios() string {
	scenarios := r.tallies()
	if r.Kind != ChaosRun || len(scenarios) < 2 {
		return ""
	}

	names := map[group][]string{}
	for _, t := range scenarios {
		outcome := passed
		if t.failures() > 0 {
			outcome = failing
		} else if t.inconclusive() > 0 {
			outcome = undecided
		}
		names[outcome] = append(names[outcome], plaintext.Line(t.Name))
	}

	var parts []string
	for _, outcome := range []group{failing, undecided, passed} {
		if len(names[outcome]) > 0 {
			parts = append(parts, string(outcome)+": "+strings.Join(names[outcome], ", "))
		}
	}
	return "Scenarios " + strings.Join(parts, "; ") + "."
}

// nextSteps never breaks or cuts a command, so that it can be copied.
func (c *console) nextSteps() {
	steps := c.steps()
	if len(steps) == 0 {
		return
	}

	c.line("What to do next:")
	for i, step := range steps {
		start := "  "
		if len(steps) > 1 {
			start += strconv.Itoa(i+1) + ". "
		}
		c.out.WriteString(start)
		c.wrapped(step.Text, len(start))

		if step.Command != "" {
			c.out.WriteString(strings.Repeat(" ", len(start)+2) + plaintext.Line(step.Command) + "\n")
		}
	}
	c.line("")
}

func (c *console) steps() []NextStep {
	r := c.run
	switch {
	case r.Upgrade != nil:
		return r.Upgrade.Next
	case len(c.changes) > 0 && c.changes[0].Impact != changes.NoImpact:
		return []NextStep{{Text: "Repeat change 1 on its own:", Command: c.changes[0].Again(r)}}
	case len(c.problems) > 0:
		command := cmp.Or(r.Reproduction, runAgain(r, c.problems[0].Checks[0]))
		return []NextStep{{Text: "Repeat finding 1 on its own:", Command: command}}
	}
	return nil
}

// ending has the verdict again, because a terminal shows only the end of a long text.
func (c *console) ending() {
	r := c.run
	took := Duration(time.Duration(r.Summary.Seconds * float64(time.Second)))
	text := fmt.Sprintf("%s after %s, exit code %d", capitalize(r.Conclusion()), took, r.Exit)

	if c.Verbose {
		c.wrapped(text+": "+ExitMeaning(r.Exit)+". The result is at the top of this report.", 0)
	} else {
		c.wrapped(text+". All details: --verbose, or "+HTMLFile+" in the directory of --out", 0)
	}
}
