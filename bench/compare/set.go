package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/decision"
)

const (
	// DefaultSetMax is DefaultMax for a set, which has little time for each scenario.
	DefaultSetMax = 0.1
	// setNoiseFactor is the least by which two processes of one program differ in some scenario of a set.
	setNoiseFactor = 1.05
	setAdvice      = "too uncertain: give a longer --duration, or use a quieter machine"
)

// Set joins the comparisons of several scenarios on one pair of servers into one verdict.
type Set struct {
	// Scenarios is the number of scenarios, each of which is one more chance of a false alarm.
	Scenarios int
	// Max is the allowed regression as a fraction, by default DefaultSetMax.
	Max float64
	// Accepted are the intended regressions. Their figures begin with the name of a scenario, which Of provides.
	Accepted []decision.Regression

	scenario string
	joined   Comparison
	// uncertain has the scenarios that only lack time. They share one doubt.
	uncertain []string
}

// Of returns the rules of the set for Compare and IsClear in one scenario.
func (s *Set) Of(scenario string) *Set {
	return &Set{Scenarios: s.Scenarios, Max: s.Max, Accepted: s.Accepted, scenario: scenario}
}

// Compare compares the turns of one scenario, with the correction for the whole set.
func (s *Set) Compare(first, second []*result.Run) Comparison {
	most := cmp.Or(s.Max, DefaultSetMax)
	return trial{minChange: most, maxRegression: most, scenarios: s.Scenarios, scenario: s.scenario, accepted: s.Accepted}.inTurns(first, second)
}

// IsClear reports whether a scenario needs no more turns. It needs more while one operation may be slower, because the other operations
// hide that in the figures of all requests, and while the work per request may have grown.
func (s *Set) IsClear(first, second []*result.Run) bool {
	c := s.Compare(first, second)
	maybeSlower := func(f Figure) bool {
		return (f.kind == median && f.Verdict == Unresolved && f.Low > 0) || (f.kind == work && f.stillGrowing)
	}

	return c.Outcome() == Worse || (c.Outcome() != Unresolved && !slices.ContainsFunc(c.Figures, maybeSlower))
}

// Add adds the result of Compare for a scenario.
func (s *Set) Add(name string, c Comparison) {
	s.joined = s.joined.WithNotes(c.notes...)
	all := &s.joined
	all.maxRegression = c.maxRegression
	all.latencyResolutionMs = c.latencyResolutionMs
	all.scenarios++
	for _, doubt := range c.Doubts {
		switch {
		case !slices.Contains(c.lacksTime, doubt):
			s.Doubt(name, doubt)
		case !slices.Contains(s.uncertain, name):
			s.uncertain = append(s.uncertain, name)
		}
	}

	figures := slices.SortedFunc(slices.Values(c.Figures), func(a, b Figure) int { return cmp.Compare(a.position, b.position) })
	leading := slices.IndexFunc(figures, func(f Figure) bool { return f.main })
	for i, f := range figures {
		f.Name = name + ": " + f.Name
		f.position = len(all.Figures)
		f.scenario = name
		f.inSet = true
		f.leadsScenario = i == leading
		all.Figures = append(all.Figures, f)
	}
}

// Doubt keeps the second server from passing.
func (s *Set) Doubt(name, reason string) { s.joined.Doubts = append(s.joined.Doubts, name+": "+reason) }

// LeaveOut notes what was not compared, and why.
func (s *Set) LeaveOut(name, reason string) {
	s.joined = s.joined.WithNotes(fmt.Sprintf("not compared: %s: %s", name, reason))
}

// Comparison returns the verdict of all scenarios. Doubts about one scenario do not excuse a figure that is worse in another.
func (s *Set) Comparison() Comparison {
	c := s.joined
	c.Figures = slices.Clone(c.Figures)
	c.Doubts = slices.Clone(c.Doubts)
	sortDecidingFirst(c.Figures)
	if len(s.uncertain) > 0 {
		c.Doubts = append(c.Doubts, strings.Join(s.uncertain, ", ")+": "+setAdvice)
	}

	switch {
	case len(c.Figures) == 0:
		c.Doubts = append(c.Doubts, "no scenario ran on both servers")
	case c.Figures[0].Verdict == Worse:
		c = c.withDoubtsAsNotes()
	}
	return c
}

func (c Comparison) describeSetPass() []string {
	decides := string(cpu)
	if slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.leadsScenario && f.kind != cpu }) {
		decides = fmt.Sprintf("%s (only above %g ms)", median, c.latencyResolutionMs)
	}

	lines := []string{fmt.Sprintf("a regression above %.4g %% is ruled out in each of %d scenarios, for: %s", 100*c.maxRegression, c.scenarios, decides)}
	lines[0] += c.exceptAccepted()
	lines = append(lines, c.describeComparedWork()...)
	for _, f := range c.leastCertainFigures() {
		if f.kind == median || f.kind == work {
			lines = append(lines, fmt.Sprintf("could have gone unseen: %s: %s%s", f.Name, describeUpperBound(f), c.describeHigherWork(f.work)))
		}
	}
	return lines
}

// describeHigherWork names the scenarios in which a kind of work has grown by more than is allowed, but not clearly beyond its noise.
func (c Comparison) describeHigherWork(k result.WorkKind) string {
	var scenarios []string
	for _, f := range c.Figures {
		if f.kind == work && f.work == k && f.Low > minClearChange && f.Change() > c.maxRegression {
			scenarios = append(scenarios, f.scenario+" "+formatChange(f.Change()))
		}
	}

	if len(scenarios) == 0 {
		return ""
	}
	return "; higher, within its noise: " + strings.Join(scenarios, ", ")
}
