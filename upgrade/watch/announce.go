package watch

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

// foundFailure is a failure of a check that changes the exit code.
type foundFailure struct {
	check Check
	// lines are the lines of its reason.
	lines []string
}

// alsoIn returns the failure with only the lines that an earlier comparison has found too.
func (f foundFailure) alsoIn(earlier []foundFailure) foundFailure {
	isNew := func(line string) bool {
		return !slices.ContainsFunc(earlier, func(e foundFailure) bool { return e.check.Name == f.check.Name && slices.Contains(e.lines, line) })
	}
	return foundFailure{check: f.check, lines: slices.DeleteFunc(slices.Clone(f.lines), isNew)}
}

// failuresAt evaluates the checks for one state. It leaves out the operations of the clients, which are many.
func (r *runner) failuresAt(stop Stop) (failures []foundFailure) {
	events := slices.DeleteFunc(r.rec.Events(), func(e reports.Event) bool { return e.Kind == reports.KindSample || e.Kind == reports.KindRequest })
	h, err := history.Decode(events)
	if err != nil { // the checks report that later
		return nil
	}
	record, err := Decode(h, events)
	if err != nil {
		return nil
	}

	for _, c := range Checks() {
		if c.examine == nil {
			continue
		}
		if found := c.examineStep(record, stop); r.scenario.FailsRun(c.Name, found) {
			failures = append(failures, foundFailure{check: c, lines: strings.Split(found.Reason, "\n")})
		}
	}
	return failures
}

// announcement has the lines of a failure that the user has been told about.
type announcement struct {
	lines []string
	// isFinal is true if a recorded comparison has shown the failure, and not only a preview.
	isFinal bool
}

// announce prints a failure, unless it has nothing new.
func (r *runner) announce(f foundFailure) {
	const mostLines = 3
	told := r.announced[f.check.Name]
	if told == nil {
		told = &announcement{}
	}

	fresh := slices.DeleteFunc(slices.Clone(f.lines), func(line string) bool { return slices.Contains(told.lines, line) })
	if len(fresh) == 0 {
		return
	}
	told.lines = append(told.lines, fresh...)
	r.announced[f.check.Name] = told

	r.scenario.ShowProgress("FAILED: " + f.check.Violation + ": " + fresh[0])
	for _, line := range fresh[1:min(len(fresh), mostLines)] {
		r.scenario.ShowProgress("  " + line)
	}
	if len(fresh) > mostLines {
		r.scenario.ShowProgress("  and more, which the report lists")
	}
}

// announceStop prints the failures of a recorded comparison, and takes back what only a preview has shown.
func (r *runner) announceStop(stop Stop) {
	for _, f := range r.failuresAt(stop) {
		r.announce(f)
		r.announced[f.check.Name].isFinal = true
	}

	for _, c := range Checks() {
		if told := r.announced[c.Name]; told != nil && !told.isFinal {
			r.scenario.ShowProgress(fmt.Sprintf("the check %s no longer fails: the servers have recovered late", c.Name))
			delete(r.announced, c.Name)
		}
	}
}

// hasFailed reports whether a recorded comparison has failed. Call it only after announceStop.
func (r *runner) hasFailed() bool { return len(r.announced) > 0 }

// announceInvariants prints what the clients of the run have found. Call it only when they have ended, because a write is recorded with
// its answer.
func (r *runner) announceInvariants() {
	h, err := history.Decode(r.rec.Events())
	if err != nil { // the checks report that later
		return
	}

	for _, i := range invariant.All() {
		if found := i.Check(h, r.Limits); r.scenario.FailsRun(i.Name, found) {
			reason, _, _ := strings.Cut(found.Reason, "\n")
			r.scenario.ShowProgress("FAILED: " + i.Violation + ": " + reason)
		}
	}
}
