package reports

import (
	"slices"
	"strconv"
)

// group is the category of a check that has run. Tables have a column for each, so that their numbers add up.
type group string

const (
	passed        group = "passed"
	failing       group = "failed"
	blocked       group = "blocked"
	notExamined   group = "not examined"
	knownFailure  group = "known failures"
	newerThanFile group = "newer than the expectations"
	undecided     group = "inconclusive"
	internalError group = "not evaluated"
)

// looks say how bars show the groups.
var looks = map[group]struct {
	sign  string
	color Verdict
}{
	passed:        {sign: "=", color: Pass},
	failing:       {sign: "X", color: Fail},
	blocked:       {sign: "b", color: Fail},
	notExamined:   {sign: "-", color: NotRun},
	knownFailure:  {sign: "x", color: NotRun},
	newerThanFile: {sign: "n", color: NotRun},
	undecided:     {sign: "?", color: Inconclusive},
	internalError: {sign: "!", color: HarnessError},
}

// groupOf returns "" for a check that has not run.
func groupOf(c CheckResult) group {
	switch {
	case c.Verdict == Pass:
		return passed
	case failed(c.Verdict) && c.isExcusedAsNew():
		return newerThanFile
	case failed(c.Verdict) && c.Expectation.Status == Expected:
		return knownFailure
	case c.Blocked:
		return blocked
	case c.Verdict == Fail:
		return failing
	case failed(c.Verdict):
		return notExamined
	case c.Verdict == Inconclusive:
		return undecided
	case c.Verdict == HarnessError:
		return internalError
	}
	return ""
}

// tally counts the checks that have run, in an area or in all.
type tally struct {
	Name   string
	Checks int
	Counts map[group]int
}

func newTally(name string) tally { return tally{Name: name, Counts: map[group]int{}} }

func (t *tally) add(c CheckResult) {
	if g := groupOf(c); g != "" {
		t.Checks++
		t.Counts[g]++
	}
}

// groups returns those that have a check.
func (t tally) groups() []group {
	all := []group{passed, failing, blocked, notExamined, knownFailure, newerThanFile, undecided, internalError}
	return slices.DeleteFunc(all, func(g group) bool { return t.Counts[g] == 0 })
}

// failures counts the checks that fail the run, whatever has kept the server from meeting their requirements.
func (t tally) failures() int { return t.Counts[failing] + t.Counts[blocked] + t.Counts[notExamined] }

func (t tally) inconclusive() int { return t.Counts[undecided] + t.Counts[internalError] }

func (t tally) outcomes() Outcomes {
	return Outcomes{
		Passed: t.Counts[passed], Failed: t.Counts[failing], Blocked: t.Counts[blocked], NotExamined: t.Counts[notExamined],
		FailedAsExpected: t.Counts[knownFailure] + t.Counts[newerThanFile], Inconclusive: t.Counts[undecided], NotEvaluated: t.Counts[internalError],
	}
}

// shown returns the number of a group for tables, in which zeros would hide the other numbers.
func (t tally) shown(g group) string {
	if t.Counts[g] == 0 {
		return ""
	}
	return strconv.Itoa(t.Counts[g])
}

// tallies returns the areas in which a check has run, in the order of the checks.
func (r *Run) tallies() []tally {
	index := map[string]int{}
	var areas []tally
	for _, c := range r.Checks {
		if _, known := index[c.Area]; !known {
			index[c.Area] = len(areas)
			areas = append(areas, newTally(c.Area))
		}
		areas[index[c.Area]].add(c)
	}
	return slices.DeleteFunc(areas, func(t tally) bool { return t.Checks == 0 })
}

func (r *Run) total() tally {
	total := newTally("total")
	for _, c := range r.Checks {
		total.add(c)
	}
	return total
}

// occurring returns the verdicts that at least one check has.
func (r *Run) occurring() []Verdict {
	return slices.DeleteFunc(Verdicts(), func(v Verdict) bool { return r.Summary.Verdicts[v] == 0 })
}
