package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Summary holds the outcome of a series. Its JSON is an interface for other programs.
type Summary struct {
	Scenario    string             `json:"scenario"`
	Load        result.Load        `json:"load"`
	Target      result.Target      `json:"target"`
	Environment result.Environment `json:"environment"`
	// OfPairs is true for the results of pairs, which have no Load.
	OfPairs bool `json:"ofPairs,omitempty"`
	// Outcome is worse while a regression is neither undone nor accepted, unresolved with a doubt, and otherwise same.
	Outcome compare.Outcome `json:"outcome"`
	Doubt   string          `json:"doubt,omitempty"`
	// Results are the valid ones, the oldest one first. LeftOut is the number of the others.
	Results  []Point   `json:"results"`
	LeftOut  int       `json:"leftOut"`
	Figures  []Figure  `json:"figures"`
	Findings []Finding `json:"changes"`
}

// Test says how the server was tested.
func (s Summary) Test() string {
	if s.OfPairs {
		return "pairs of an old and a new server"
	}
	return s.Load.String()
}

// Point names a result.
type Point struct {
	Commit  string    `json:"commit,omitempty"`
	Version string    `json:"version"`
	Start   time.Time `json:"start"`
}

func pointOf(r *result.Run) Point {
	return Point{Commit: r.Commit, Version: r.Target.Version, Start: r.Start}
}

// String names the commit, or the version of the server, and the day.
func (p Point) String() string {
	return fmt.Sprintf("%s (%s)", cmp.Or(p.Commit, "Nacos "+p.Version), p.Start.Format(time.DateOnly))
}

// Figure has a value for each result. Smaller is better, except for a capacity.
type Figure struct {
	Name string `json:"name"`
	// Control is true for a figure of the load generator.
	Control bool `json:"control,omitempty"`
	// First and Now are the medians before the first change and after the last one.
	First  float64   `json:"first"`
	Now    float64   `json:"now"`
	Values []float64 `json:"values"`
	// Missing has the indexes of the results that lack the figure, such as results of earlier releases. Their values are 0.
	Missing []int `json:"missing,omitempty"`
}

// Known returns the values of the results that have the figure.
func (f Figure) Known() []float64 { return without(f.Values, f.Missing) }

// Difference describes the change from First to Now.
func (f Figure) Difference() string { return difference(f.First, f.Now) }

// Changed is the outcome of a change that is neither clearly better nor clearly worse.
const Changed compare.Outcome = "changed"

// Finding is a change point of a figure, or the point since which the server fails the test.
type Finding struct {
	Outcome compare.Outcome `json:"outcome"`
	// Figure is empty if no result is valid any more. Reason then says why. It also says what a server of a pair has lost.
	Figure string `json:"figure,omitempty"`
	Reason string `json:"reason,omitempty"`
	// Before is the last result before the change, Since the first one after it, and Index the place of that among the results.
	Before Point `json:"before"`
	Since  Point `json:"since"`
	Index  int   `json:"index"`
	// Old and New are the medians before and after the change.
	Old float64 `json:"old"`
	New float64 `json:"new"`
	// Undone is true for a regression after which the figure has recovered, Accepted for one that the user knows of.
	Undone   bool     `json:"undone,omitempty"`
	Accepted bool     `json:"accepted,omitempty"`
	Doubts   []string `json:"doubts,omitempty"`
}

// Word returns the outcome for people.
func (f Finding) Word() string {
	if f.Outcome == compare.Unresolved {
		return "unknown"
	}
	return string(f.Outcome)
}

// Difference describes the change from Old to New.
func (f Finding) Difference() string { return difference(f.Old, f.New) }

func (f Finding) String() string {
	if f.Figure == "" {
		return fmt.Sprintf("since %s: no result is valid any more: %s", f.Since, f.Reason)
	}
	text := fmt.Sprintf("since %s: %s: %s", f.Since, f.Figure, cmp.Or(f.Reason, f.Difference()))
	switch {
	case f.Undone:
		text += ", undone later"
	case f.Accepted:
		text += ", accepted"
	}
	return text
}

// Causes returns sentences about what may have caused the change.
func (f Finding) Causes() (lines []string) {
	if f.Before.Commit != "" && f.Since.Commit != "" && f.Before.Commit != f.Since.Commit {
		lines = append(lines, fmt.Sprintf("The cause is probably one of these commits: git log %s..%s", f.Before.Commit, f.Since.Commit))
	}
	for _, doubt := range f.Doubts {
		lines = append(lines, "Doubt: "+doubt)
	}
	return lines
}

// Summary evaluates the series. Changes of figures that began until a time are accepted.
func (s *Series) Summary(acceptedUntil time.Time) Summary {
	last := s.Runs[len(s.Runs)-1]
	sum := Summary{
		Scenario: last.Scenario.Name, Load: last.Load, Target: last.Target, Environment: last.Environment, LeftOut: s.Doubtful,
		Figures: []Figure{}, Findings: []Finding{},
	}
	for _, r := range s.Runs {
		sum.Results = append(sum.Results, pointOf(r))
	}
	for _, t := range s.Trends() {
		figure := Figure{Name: t.Name, Control: t.Control, Values: t.Values, Missing: t.Missing}
		figure.First = median(figure.Known())
		figure.Now = figure.First
		if n := len(t.Changes); n > 0 {
			figure.First = t.Changes[0].Old
			figure.Now = t.Changes[n-1].New
		}
		sum.Figures = append(sum.Figures, figure)
		for _, c := range t.Changes {
			sum.Findings = append(sum.Findings, s.findingOf(c, figure, acceptedUntil))
		}
	}
	if len(s.failing) > 0 {
		sum.Findings = append(sum.Findings, s.failure())
	}
	sum.judge()
	if sum.Doubt != "" && s.otherFleet != "" {
		sum.Doubt += "; earlier results do not count: " + s.otherFleet
	}
	return sum
}

func (s *Series) findingOf(c Change, figure Figure, acceptedUntil time.Time) Finding {
	f := Finding{
		Outcome: c.Outcome, Figure: figure.Name, Before: pointOf(c.Before), Since: pointOf(c.After), Index: slices.Index(s.Runs, c.After),
		Old: c.Old, New: c.New, Doubts: c.Doubts,
	}
	if c.Outcome == compare.Worse {
		f.Undone = figure.Now <= c.Old*(1+compare.DefaultChange)
		if c.After.Capacity != nil {
			f.Undone = figure.Now >= c.Old*(1-compare.DefaultChange)
		}
		f.Accepted = !acceptedUntil.IsZero() && !c.After.Start.After(acceptedUntil)
	} else if c.Outcome != compare.Better {
		// The values have shifted, but not beyond the noise, or the figure is only shown.
		f.Outcome = Changed
	}
	return f
}

// failure describes the results since the last valid one.
func (s *Series) failure() Finding {
	first := s.failing[0]
	f := Finding{
		Outcome: compare.Unresolved, Reason: strings.Join(first.Verdict.Reasons, "; "),
		Before: pointOf(s.Runs[len(s.Runs)-1]), Since: pointOf(first), Index: len(s.Runs),
	}
	latestValid := s.Runs[max(0, len(s.Runs)-maxEarlierValues):]
	if compare.Series(latestValid, s.failing).Outcome() == compare.Worse {
		f.Outcome = compare.Worse
	}
	return f
}

// judge sets the outcome. A regression counts even if there are doubts.
func (s *Summary) judge() {
	if slices.ContainsFunc(s.Findings, Finding.isOpenRegression) {
		s.Outcome = compare.Worse
		return
	}
	s.Doubt = s.findDoubt()
	if s.Doubt != "" {
		s.Outcome = compare.Unresolved
		return
	}
	s.Outcome = compare.Same
}

func (f Finding) isOpenRegression() bool {
	return f.Outcome == compare.Worse && !f.Undone && !f.Accepted
}

// findDoubt returns why a series without a regression does not show that the server is as fast as before, or "".
func (s *Summary) findDoubt() string {
	endsWithFailures := slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Outcome == compare.Unresolved })
	hasFiguresOfServer := slices.ContainsFunc(s.Figures, func(f Figure) bool { return !f.Control })
	switch {
	case endsWithFailures:
		return "the latest results are not valid"
	case !hasFiguresOfServer:
		return "the results have no figures of the server"
	case len(s.Results) < Enough:
		return fmt.Sprintf("%d results are needed to tell a change from chance", Enough)
	default:
		return ""
	}
}

// IsCurrent reports whether none of the other series has a newer result of the same scenario and load, as after a change of machines.
func (s *Series) IsCurrent(all []*Series) bool {
	return !slices.ContainsFunc(all, func(other *Series) bool {
		sameTest := other.last.Scenario.Name == s.last.Scenario.Name && keyOf(other.last).load == keyOf(s.last).load
		return sameTest && other.last.Start.After(s.last.Start)
	})
}
