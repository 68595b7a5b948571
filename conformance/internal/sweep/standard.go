package sweep

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/release"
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

// binding says which differences from the recording fail a case. The others are warnings.
type binding int

const (
	allDifferences     binding = iota
	seriousDifferences         // a server error, a lost effect, or a route that is no longer protected
	noDifferences              // the release is older than the only recording of the case, and may lack its fixes
)

// standard has the cases of a line, and the answers that a subject should give.
type standard struct {
	*line
	// source names the recordings: "2.2.3 and 2.5.1".
	source   string
	recorded recording
	// byCheck has the cases with recorded answers by the ids of their checks, and ordinary the first of them for each route.
	byCheck  map[string][]*testCase
	ordinary []*testCase
	// unjudged returns the other cases by check. Only a baseline can tell whether their answers are right.
	unjudged func() map[string][]*testCase
}

var standards sync.Map

// standardFor returns the cases for a subject, which the caller must not change.
func standardFor(subject Subject) *standard {
	// Most defects have no exemption, and would only make a copy of the same cases.
	tested, _ := release.Find(subject.Release)
	subject.Release = tested.Version
	subject.Defects = slices.DeleteFunc(slices.Clone(subject.Defects), func(id string) bool {
		return !slices.ContainsFunc(exemptions(), func(e exemption) bool { return e.defect == id })
	})

	load, _ := standards.LoadOrStore(fmt.Sprint(subject), sync.OnceValue(func() *standard { return newStandard(subject) }))
	return load.(func() *standard)()
}

// emptyStandard returns a standard without cases.
func emptyStandard(subject Subject) *standard {
	tested, _ := release.Find(subject.Release)
	nearest, _ := recordingsAround(tested)
	return &standard{line: newLine(tested.Line), source: nearest.Version, unjudged: func() map[string][]*testCase { return nil }}
}

func newStandard(subject Subject) *standard {
	tested, _ := release.Find(subject.Release)
	nearest, other := recordingsAround(tested)
	s := &standard{line: newLine(tested.Line), source: nearest.Version, recorded: readAnswers(nearest), byCheck: map[string][]*testCase{}}
	rules := exemptionsFor(nearest, tested, subject.Defects)
	known := maps.Clone(s.recorded)

	order := release.Compare(tested.Version, nearest.Version)
	if nearest.Preview && tested != nearest { // a preview has the numbers of its release
		order = 1
	}

	var neighbour *standard
	if other.Version != "" {
		neighbour = standardFor(Subject{Release: other.Version})
		s.source = strings.Join(slices.SortedFunc(slices.Values([]string{nearest.Version, other.Version}), release.Compare), " and ")
	}
	judged := neighbour.casesByID()

	var others []*testCase
	for _, r := range description.Load().Routes {
		if !s.serves(r) {
			continue
		}

		for _, c := range append(s.cases(r), s.callerCases(r)...) {
			c.isKnown = len(known[c.id()]) > 0
			if !rules.apply(c, s.recorded) {
				continue
			}

			switch {
			case order < 0:
				s.keepAgreed(c, judged[c.id()], neighbour)
			case order > 0 || subject.MayDiffer:
				c.binding = seriousDifferences
				s.alsoAccept(c, judged[c.id()], neighbour)
			}
			if subject.MayDiffer {
				c.binding = max(c.binding, seriousDifferences)
			}

			if !s.add(c, known) {
				others = append(others, c)
			}
		}
	}

	s.unjudged = sync.OnceValue(func() map[string][]*testCase { return s.withExtraCases(others, rules) })
	return s
}

// recordingsAround returns the recorded release of a line, or the newest one if the line has none. For another known release, it also
// returns the recorded release on the other side of it, if there is one.
func recordingsAround(tested release.Release) (nearest, other release.Release) {
	recorded := recordedReleases()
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

func (s *standard) casesByID() map[string]*testCase {
	cases := map[string]*testCase{}
	if s == nil {
		return cases
	}

	for _, ofCheck := range s.byCheck {
		for _, c := range ofCheck {
			if !c.isStrict {
				cases[c.id()] = c
			}
		}
	}
	return cases
}

// keepAgreed is for a release between two recordings. A case on which they disagree has no recorded answer there.
func (s *standard) keepAgreed(c, earlier *testCase, of *standard) {
	if earlier == nil || earlier.steps() != c.steps() {
		c.binding = noDifferences
		return
	}

	own, theirs := s.recorded[c.id()], of.recorded[c.id()]
	c.isExempt = c.isExempt || earlier.isExempt
	if len(own) == 0 || c.difference(theirs[0], own) != nil || c.difference(own[0], theirs) != nil {
		s.recorded[c.id()] = nil
		return
	}
	s.recorded[c.id()] = slices.Concat(own, theirs)
}

// alsoAccept is for a release after a recording. It may already answer as the next recorded release does.
func (s *standard) alsoAccept(c, later *testCase, of *standard) {
	if later == nil || len(s.recorded[c.id()]) == 0 {
		return
	}

	for _, o := range of.recorded[c.id()] {
		if later.steps() != c.steps() {
			if o.Answer.Outcome == accepted { // other reads have shown its effect
				continue
			}
			o.Reads = nil
		}
		s.recorded[c.id()] = append(slices.Clip(s.recorded[c.id()]), o)
	}
}

// add gives a case to its checks, and returns false if no recorded answer holds for it.
func (s *standard) add(c *testCase, known recording) bool {
	// A route that Nacos itself refuses in its ordinary form sets no standard, except for who may call it.
	ordinary := known[c.route.ID()+" "+ordinaryCase]
	isBroken := len(ordinary) == 0 || ordinary[0].Answer.Outcome != accepted
	if isBroken && c.class != byCaller {
		s.recorded[c.id()] = nil
	}

	recorded := s.recorded[c.id()]
	if len(recorded) == 0 {
		return false
	}

	if c.name == ordinaryCase {
		s.ordinary = append(s.ordinary, c)
	}
	if c.withEffect != nil && !isBroken {
		c.withEffect.written = ordinary[0]
	}

	s.byCheck[c.check()] = append(s.byCheck[c.check()], c)
	if strict := c.strictCopy(recorded); strict != nil {
		s.byCheck[strict.check()] = append(s.byCheck[strict.check()], strict)
	}
	return true
}

// withExtraCases returns some cases and the extra cases of all routes, by check.
func (s *standard) withExtraCases(cases []*testCase, rules exemptionRules) map[string][]*testCase {
	for _, r := range description.Load().Routes {
		if s.serves(r) {
			isKnown := len(s.recorded[r.ID()+" "+ordinaryCase]) > 0
			extra := slices.Concat(s.extraCases(s.cases(r)), builtInCases(r, isKnown))
			cases = append(cases, slices.DeleteFunc(extra, func(c *testCase) bool { return !rules.apply(c, nil) })...)
		}
	}

	byCheck := map[string][]*testCase{}
	for _, c := range cases {
		if c.class != racing { // either order is right, so a race has no answer to keep
			byCheck[c.check()] = append(byCheck[c.check()], c)
		}
	}
	return byCheck
}
