package explore

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

const coverageSentence = "Most sequences must be compared, and both servers must show what was written."

// operationResults returns all results but those of findings.
func (e *explorer) operationResults() []result {
	results := []result{e.coverageResult()}
	undecided := maps.Clone(e.unexamined)
	for id := range e.suspects {
		undecided[id] = true
	}
	for _, op := range sequence.Operations() {
		for _, v := range op.APIs {
			step := sequence.Step{Do: op.Name, API: v.Name}
			differences, hasDiffered := e.otherDifferences(step, undecided)
			results = append(results, differences...)
			// The files of a replay say what is to be tested.
			if r := e.operationResult(step); !hasDiffered && (len(e.Replay) == 0 || r.Verdict == reports.Pass) {
				results = append(results, r)
			}
		}
	}
	return results
}

func (e *explorer) newResult(id string, s sequence.Step) result {
	return result{
		ID: id, Area: string(s.Operation().Area), Cause: id,
		Sentence: fmt.Sprintf("The server must answer %s over %s as %s does.", s.Do, s.API, e.OtherName),
	}
}

func (r result) with(verdict reports.Verdict, code, format string, args ...any) result {
	r.Verdict = verdict
	r.Code = code
	r.Reason = fmt.Sprintf(format, args...)
	return r
}

func (e *explorer) coverageResult() result {
	r := result{ID: coverageCheck, Area: "explore", Cause: Scenario, Sentence: coverageSentence}
	hasFindings := len(e.findings) > 0
	switch {
	case e.sequences == 0 || e.undecided > e.sequences/10 && !hasFindings:
		return r.with(reports.Inconclusive, "undecided", "%d of %d sequences were compared: the servers have no operation in common, "+
			"a server was too slow or refused connections, or the budget is too short", e.sequences, e.sequences+e.undecided)
	case e.useful == 0 && !hasFindings && len(e.Replay) == 0:
		return r.with(reports.Inconclusive, "nothing-shown", "in %d sequences, the servers have shown no write", e.sequences)
	case e.suspicious > e.sequences/2 && !hasFindings && len(e.Replay) == 0:
		return r.with(reports.Inconclusive, "unsteady", "%d of %d sequences had differences that did not repeat, and that may hide others",
			e.suspicious, e.sequences)
	}
	return r.with(reports.Pass, "", "%d sequences were compared", e.sequences)
}

// operationResult returns the result for an operation without differences.
func (e *explorer) operationResult(s sequence.Step) result {
	r := e.newResult(checkID(s), s)
	if o := e.obstacleTo(s); o.verdict != "" {
		return r.with(o.verdict, o.code, "%s", o.reason)
	}
	if e.useful == 0 && len(e.Replay) == 0 {
		return r.with(reports.NotRun, "nothing-shown", "equal answers prove nothing, because the servers have shown no data")
	}
	if e.steps[r.ID] == 0 {
		return r.with(reports.NotRun, engine.NotInBudget, "no sequence within the budget had it")
	}
	var after []string
	for _, write := range sequence.Operations() {
		if e.pairs[[2]string{write.Name, s.Do}] {
			after = append(after, write.Name)
		}
	}
	return r.with(reports.Pass, "", "compared %d times; over any API after: %s", e.steps[r.ID], strings.Join(after, ", "))
}

// otherDifferences returns the results for the differences at an operation that are expected or undecided. It also reports whether the
// operation has differed at all.
func (e *explorer) otherDifferences(s sequence.Step, undecided map[string]bool) (results []result, hasDiffered bool) {
	for _, property := range view.Properties() {
		r := e.newResult(checkID(s)+"."+property, s)
		switch {
		case e.isFound(r.ID):
			hasDiffered = true
		case undecided[r.ID] && e.FailFast && len(e.findings) > 0:
			hasDiffered = true
			results = append(results, r.with(reports.NotRun, "fail-fast", "a difference was not examined, because of --fail-fast"))
		case undecided[r.ID]:
			hasDiffered = true
			results = append(results, r.with(reports.Inconclusive, "not-repeated", "a difference could not be repeated within the limits"))
		case e.expected[r.ID]:
			hasDiffered = true
			results = append(results, r.with(reports.Fail, differs, "the answers differ in %s; a known failure is not repeated", property))
		case slices.ContainsFunc(e.Expectations, func(x reports.Expectation) bool { return x.Check == r.ID }):
			// With this result, the expectation stays in a file that is written again.
			results = append(results, r.with(reports.NotRun, engine.NotInBudget, "no sequence has shown this known failure"))
		}
	}
	return results, hasDiffered
}

// differs is the reason code of all differences.
const differs = "differs"

func (e *explorer) differenceResult(f finding, id, file string) result {
	const longest = 300
	d := f.differences[id]
	r := e.newResult(id, f.steps[d.Step]).with(reports.Fail, differs, "%s has %s: %s, but %s has: %s",
		f.upTo(d.Step), d.Property, plaintext.Cut(d.Found, longest), e.OtherName, plaintext.Cut(d.Expected, longest))
	r.Symptoms = symptomsOf(d)
	r.Again = plaintext.ShellWord(file)
	if e.Doubt != "" {
		r.Obstacle = e.Obstacle
		return r.with(reports.Inconclusive, differs, "%s; this proves nothing, because %s", r.Reason, e.Doubt)
	}
	return r
}

// upTo returns the steps of the sequence before one that differs, and that one.
func (a *attempt) upTo(step int) sequence.Sequence {
	return append(slices.Clone(a.sequence[:min(step, len(a.sequence))]), a.steps[step])
}

// writes returns the names of the operations that lead to the first difference of a finding.
func (f finding) writes() (names []string) {
	for _, s := range f.upTo(f.differences[f.ids[0]].Step) {
		if s.Operation().IsWrite {
			names = append(names, s.Do)
		}
	}
	return names
}

// cause is the same for findings whose writes differ only in their arguments and APIs, and that differ in the same property.
func (f finding) cause() string { return fmt.Sprint(f.writes(), f.differences[f.ids[0]].Property) }

func headline(a *attempt, id string) string {
	d := a.differences[id]
	steps := a.upTo(d.Step)
	last := steps[len(steps)-1]
	text := fmt.Sprintf("%s differs in %s", last.ID(), d.Property)
	if d.Property == view.Outcome {
		text = fmt.Sprintf("%s is %s instead of %s", last, d.Found, d.Expected)
	}
	if len(steps) == 1 {
		return text
	}
	return fmt.Sprintf("After %s: %s", steps[:len(steps)-1], text)
}

// statements say what was exercised, and which differences were no findings.
func (e *explorer) statements() []reports.Statement {
	all := []reports.Statement{{Topic: "explored", Kind: reports.StatementSummary, Text: e.summary()}}
	if len(e.excused) > 0 {
		all = append(all, reports.Statement{Topic: "known-differences", Kind: reports.StatementNote,
			Text: "These differences do not fail the run:", Details: slices.Sorted(maps.Keys(e.excused))})
	}
	if e.suspicious > 0 && len(e.findings) == 0 || e.undecided > 0 {
		all = append(all, reports.Statement{Topic: "not-repeated", Kind: reports.StatementNote, Text: fmt.Sprintf(
			"Sequences with a difference at the first attempt: %d. Sequences that could not be compared: %d.", e.suspicious, e.undecided)})
	}
	if len(e.findings) > 0 {
		all = append(all, reports.Statement{Topic: "sequences", Kind: reports.StatementNote,
			Text: "The sequences of the findings, and scripts for those that need only HTTP, are in " + e.Dir})
	}
	return all
}

func (e *explorer) summary() string {
	text := fmt.Sprintf("Compared with %s in %d sequences", e.OtherName, e.sequences)
	if len(e.Replay) > 0 {
		return text + " from files."
	}
	var possible []*sequence.Operation
	exercised := 0
	for _, op := range sequence.Operations() {
		isPermitted, isCompared := false, false
		for _, v := range op.APIs {
			step := sequence.Step{Do: op.Name, API: v.Name}
			isPermitted = isPermitted || e.permits(step)
			isCompared = isCompared || e.steps[checkID(step)] > 0
		}
		if isPermitted {
			possible = append(possible, op)
		}
		if isCompared {
			exercised++
		}
	}
	pairs := 0
	for _, first := range possible {
		for _, second := range possible {
			if first.IsWrite && first.Area == second.Area {
				pairs++
			}
		}
	}
	return fmt.Sprintf("%s of the seed %d: %d of %d operations, and %d of %d pairs of a write and a later operation.",
		text, e.Seed, exercised, len(possible), len(e.pairs), pairs)
}
