package judge

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// Subject says which recordings hold for a server, and how closely.
type Subject struct {
	// Release is the release that the server is tested as, or its line.
	Release string `json:"release"`
	// MayDiffer is true if the server can differ from that release on purpose, as a SNAPSHOT can.
	MayDiffer bool `json:"mayDiffer,omitempty"`
	// Defects are the ids of the known defects of its release and its deployment.
	Defects []string `json:"defects,omitempty"`
}

// Standard has the cases of a line, and the answers that a subject should give.
type Standard struct {
	Line *testcase.Line
	// Source names the recordings: "2.2.3 and 2.5.1".
	Source   string
	Recorded Recording
	// ByCheck has the cases with recorded answers by the ids of their checks, and Ordinary the first of them for each route.
	ByCheck  map[string][]*testcase.Case
	Ordinary []*testcase.Case
	// Unjudged returns the other cases by check. Only a baseline can tell whether their answers are right.
	Unjudged func() map[string][]*testcase.Case
}

var standards sync.Map

// StandardFor returns the cases for a subject, which the caller must not change.
func StandardFor(subject Subject) *Standard {
	// Most defects have no exemption, and would only make a copy of the same cases.
	tested, _ := release.Find(subject.Release)
	subject.Release = tested.Version
	subject.Defects = slices.DeleteFunc(slices.Clone(subject.Defects), func(id string) bool {
		return !slices.ContainsFunc(exemptions(), func(e exemption) bool { return e.defect == id })
	})

	load, _ := standards.LoadOrStore(fmt.Sprint(subject), sync.OnceValue(func() *Standard { return newStandard(subject) }))
	return load.(func() *Standard)()
}

// EmptyStandard returns a standard without cases.
func EmptyStandard(subject Subject) *Standard {
	tested, _ := release.Find(subject.Release)
	nearest, _ := recordingsAround(tested)
	return &Standard{Line: testcase.NewLine(tested.Line), Source: nearest.Version, Unjudged: func() map[string][]*testcase.Case { return nil }}
}

func newStandard(subject Subject) *Standard {
	tested, _ := release.Find(subject.Release)
	nearest, other := recordingsAround(tested)
	s := &Standard{Line: testcase.NewLine(tested.Line), Source: nearest.Version, Recorded: readAnswers(nearest), ByCheck: map[string][]*testcase.Case{}}
	rules := exemptionsFor(nearest, tested, subject.Defects)
	known := maps.Clone(s.Recorded)

	order := release.Compare(tested.Version, nearest.Version)
	if nearest.Preview && tested != nearest { // a preview has the numbers of its release
		order = 1
	}

	var neighbour *Standard
	if other.Version != "" {
		neighbour = StandardFor(Subject{Release: other.Version})
		s.Source = strings.Join(slices.SortedFunc(slices.Values([]string{nearest.Version, other.Version}), release.Compare), " and ")
	}
	judged := neighbour.CasesByID()

	var others []*testcase.Case
	for _, c := range s.Line.AllCases() {
		c.Origin = known.originOf(c.ID())
		if !rules.apply(c, s.Recorded) {
			continue
		}

		switch {
		case order < 0:
			s.keepAgreed(c, judged[c.ID()], neighbour)
		case order > 0 || subject.MayDiffer:
			c.Binding = testcase.SeriousDifferences
			s.alsoAccept(c, judged[c.ID()], neighbour)
		}
		if subject.MayDiffer {
			c.Binding = max(c.Binding, testcase.SeriousDifferences)
		}

		if !s.add(c, known) {
			others = append(others, c)
		}
	}

	s.Unjudged = sync.OnceValue(func() map[string][]*testcase.Case { return s.withExtraCases(others, rules) })
	return s
}

// recordingsAround returns the recorded release of a line, or the newest one if the line has none. For another known release, it also
// returns the recorded release on the other side of it, if there is one.
func recordingsAround(tested release.Release) (nearest, other release.Release) {
	recorded := RecordedReleases()
	at := slices.IndexFunc(recorded, func(r release.Release) bool { return r.Line == tested.Line })
	if at < 0 {
		return recorded[len(recorded)-1], other
	}

	side := at + release.Compare(tested.Version, recorded[at].Version)
	if side != at && side >= 0 && side < len(recorded) && tested.Recorded {
		other = recorded[side]
	}
	return recorded[at], other
}

// CasesByID returns the cases with recorded answers, without their copies for the wording. The standard can be nil.
func (s *Standard) CasesByID() map[string]*testcase.Case {
	cases := map[string]*testcase.Case{}
	if s == nil {
		return cases
	}

	for _, ofCheck := range s.ByCheck {
		for _, c := range ofCheck {
			if c.Expects != testcase.SameWording {
				cases[c.ID()] = c
			}
		}
	}
	return cases
}

// keepAgreed is for a release between two recordings. A case on which they disagree has no recorded answer there.
func (s *Standard) keepAgreed(c, earlier *testcase.Case, of *Standard) {
	if earlier == nil || earlier.Checksum() != c.Checksum() {
		c.Binding = testcase.NoDifferences
		return
	}

	own, theirs := s.Recorded[c.ID()], of.Recorded[c.ID()]
	if earlier.Expects == testcase.AnyAnswer {
		c.Expects = testcase.AnyAnswer
	}
	if len(own) == 0 || Compare(c, theirs[0], own) != nil || Compare(c, own[0], theirs) != nil {
		s.Recorded[c.ID()] = nil
		return
	}
	s.Recorded[c.ID()] = slices.Concat(own, theirs)
}

// alsoAccept is for a release after a recording. It may already answer as the next recorded release does.
func (s *Standard) alsoAccept(c, later *testcase.Case, of *Standard) {
	if later == nil || len(s.Recorded[c.ID()]) == 0 {
		return
	}

	for _, o := range of.Recorded[c.ID()] {
		if later.Checksum() != c.Checksum() {
			if o.Answer.Outcome == compare.Accepted { // other reads have shown its effect
				continue
			}
			o.Reads = nil
		}
		s.Recorded[c.ID()] = append(slices.Clip(s.Recorded[c.ID()]), o)
	}
}

// add gives a case to its checks, and returns false if no recorded answer holds for it.
func (s *Standard) add(c *testcase.Case, known Recording) bool {
	// A route that Nacos itself refuses in its ordinary form sets no standard, except for who may call it.
	ordinary := known[c.Route.ID()+" "+testcase.Ordinary]
	isBroken := len(ordinary) == 0 || ordinary[0].Answer.Outcome != compare.Accepted
	if isBroken && c.Class != testcase.ByCaller {
		s.Recorded[c.ID()] = nil
	}

	recorded := s.Recorded[c.ID()]
	if len(recorded) == 0 {
		return false
	}

	if c.Name == testcase.Ordinary {
		s.Ordinary = append(s.Ordinary, c)
	}
	if c.WithEffect != nil && !isBroken {
		c.WithEffect.Written = ordinary[0]
	}

	s.ByCheck[c.Check()] = append(s.ByCheck[c.Check()], c)
	if strict := strictCopy(c, recorded); strict != nil {
		s.ByCheck[strict.Check()] = append(s.ByCheck[strict.Check()], strict)
	}
	return true
}

// withExtraCases returns some cases and the extra cases of all routes, by check.
func (s *Standard) withExtraCases(cases []*testcase.Case, rules exemptionRules) map[string][]*testcase.Case {
	for _, r := range operations.Load().Routes {
		if s.Line.Serves(r) {
			origin := s.Recorded.originOf(r.ID() + " " + testcase.Ordinary)
			extra := slices.Concat(s.Line.ExtraCases(s.Line.Cases(r)), testcase.BuiltInCases(r, origin))
			cases = append(cases, slices.DeleteFunc(extra, func(c *testcase.Case) bool { return !rules.apply(c, nil) })...)
		}
	}

	byCheck := map[string][]*testcase.Case{}
	for _, c := range cases {
		if c.Class != testcase.Racing { // either order is right, so a race has no answer to keep
			byCheck[c.Check()] = append(byCheck[c.Check()], c)
		}
	}
	return byCheck
}

// strictCopy returns the case that compares only the wording, or nil if the recorded answers set no standard for it.
func strictCopy(c *testcase.Case, recorded []view.Observation) *testcase.Case {
	if c.Class == testcase.Racing || c.Class == testcase.ByCaller || c.Expects == testcase.AnyAnswer || c.Route.Shows != nil {
		return nil
	}

	for _, o := range recorded {
		// The ordinary case already has the acknowledgement, and a server without authentication forbids nothing.
		isOfInterest := o.Answer.Outcome == compare.Refused || c.Name == testcase.Ordinary
		if !isOfInterest || !o.Wording.IsDeliberate() {
			return nil
		}
	}

	strict := *c
	strict.Expects = testcase.SameWording
	strict.Reads = nil
	return &strict
}
