package reports

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/page"
)

// checkView prepares the checks of a run for its page.
type checkView struct {
	run       *Run
	timelines map[string]TimelineResult
	// inFinding has the number of the finding that shows the evidence of a check, so that the page has it only once.
	inFinding map[string]int
	// counts has the outcomes of the checks in the sections.
	counts page.Counts
}

func newCheckView(r *Run) *checkView {
	v := &checkView{run: r, timelines: map[string]TimelineResult{}, inFinding: map[string]int{}, counts: page.Counts{}}
	for _, t := range r.Timelines {
		v.timelines[t.ID] = t
	}
	return v
}

// pageOutcome reduces the verdict to what people must tell apart. A blocked check fails the run, so it has failed.
func (c CheckResult) pageOutcome() page.Outcome {
	switch {
	case c.Verdict == Pass:
		return page.Passed
	case failed(c.Verdict) && c.Expectation.Status == Expected:
		return page.Known
	case failed(c.Verdict):
		return page.Failed
	case c.Verdict == Inconclusive, c.Verdict == HarnessError:
		return page.Inconclusive
	}
	return page.Skipped
}

// shownCheck is a check as the page shows it.
type shownCheck struct {
	CheckResult
	// Name is the part of the id after the id of the requirement.
	Name    string
	Outcome page.Outcome
	IsFlaky bool

	Found, Again string
	Charts       []chart
	Exchanges    []shownExchange
	// InFinding is the number of the finding that has the charts and exchanges instead, or 0.
	InFinding int
}

func briefly(c CheckResult) shownCheck {
	return shownCheck{CheckResult: c, Name: strings.TrimPrefix(c.ID, c.Requirement+"."), Outcome: c.pageOutcome()}
}

func (v *checkView) withEvidence(c CheckResult) shownCheck {
	shown := briefly(c)
	shown.Again = runAgain(v.run, c)
	shown.Charts = chartsOf(c, v.timelines)
	shown.Exchanges = exchangesOf(c)

	shown.Found = actualText(c)
	if proof := c.proof(); proof != c.found() {
		shown.Found = proof + "\nThen: " + shown.Found
	}

	isFlaky := func(s Suspect) bool { return s.Check == c.ID && s.Decision == DecisionFlaky }
	shown.IsFlaky = c.Expectation.Excuse == ExcuseCleared && slices.ContainsFunc(v.run.Suspects, isFlaky)
	return shown
}

// section has the requirements of an area.
type section struct {
	Name         string
	Counts       page.Counts
	Requirements []*requirement
}

// requirement has the results of all checks of a requirement.
type requirement struct {
	Requirement
	Level              Level
	Sentence, Expected string
	Counts             page.Counts
	// IsAnchor is true in the first area that has the requirement. Links to its id lead there.
	IsAnchor bool
	// Others are the checks without evidence.
	Details, Others []shownCheck
}

// sections groups the checks by area and requirement. It leaves out what the user has not selected, and scenarios with faults
// that have not run.
func (v *checkView) sections() (sections []section) {
	r := v.run
	known := map[string]Requirement{}
	for _, k := range r.Requirements {
		known[k.ID] = k
	}
	tested := map[string]bool{}
	for _, area := range r.tallies() {
		tested[area.Name] = true
	}

	// All scenarios of a chaos run have the same requirements.
	type place struct{ area, requirement string }
	areas := map[string]int{}
	requirements := map[place]*requirement{}
	isAnchored := map[string]bool{}

	for _, c := range r.Checks {
		if c.isUnselected() || !r.Kind.info().showsUntestedAreas && !tested[c.Area] {
			continue
		}

		at, found := areas[c.Area]
		if !found {
			at = len(sections)
			areas[c.Area] = at
			sections = append(sections, section{Name: c.Area, Counts: page.Counts{}})
		}

		q := requirements[place{c.Area, c.Requirement}]
		if q == nil {
			q = &requirement{Requirement: known[c.Requirement], Level: c.Level, Sentence: c.Sentence, Expected: c.Expected, Counts: page.Counts{}}
			q.ID = c.Requirement
			q.IsAnchor = !isAnchored[q.ID]
			isAnchored[q.ID] = true
			requirements[place{c.Area, c.Requirement}] = q
			sections[at].Requirements = append(sections[at].Requirements, q)
		}

		v.add(q, c)
		for _, counts := range []page.Counts{q.Counts, sections[at].Counts, v.counts} {
			counts[c.pageOutcome()]++
		}
	}
	return sections
}

func (v *checkView) add(q *requirement, c CheckResult) {
	if c.Expectation.Status == Expected && !failed(c.Verdict) {
		q.Others = append(q.Others, briefly(c))
		return
	}

	shown := v.withEvidence(c)
	if number := v.inFinding[c.ID]; number > 0 {
		shown.InFinding = number
		shown.Charts = nil
		shown.Exchanges = nil
	}
	q.Details = append(q.Details, shown)
}
