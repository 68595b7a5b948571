package judge

import (
	"maps"
	"regexp"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// countCases returns the cases with recorded answers, by how closely those hold.
func countCases(s *Standard) map[testcase.Binding]int {
	counts := map[testcase.Binding]int{}
	for _, c := range s.CasesByID() {
		counts[c.Binding]++
	}
	return counts
}

func TestWhichRecordingsHold(t *testing.T) {
	for _, test := range []struct {
		subject Subject
		source  string
		binding testcase.Binding
	}{
		{Subject{Release: "2.5.1"}, "2.5.1", testcase.AllDifferences},
		{Subject{Release: "2.5.1", MayDiffer: true}, "2.5.1", testcase.SeriousDifferences},
		{Subject{Release: "2.3.2"}, "2.2.3 and 2.5.1", testcase.AllDifferences},
		{Subject{Release: "2.1.2"}, "2.0.4 and 2.2.3", testcase.SeriousDifferences},
		{Subject{Release: "2.5.4"}, "2.5.1", testcase.SeriousDifferences},
		{Subject{Release: "3.3.0-SNAPSHOT"}, "3.3.0-SNAPSHOT", testcase.AllDifferences},
		{Subject{Release: "3.3.0"}, "3.3.0-SNAPSHOT", testcase.SeriousDifferences},
		{Subject{Release: "1.4.1"}, "1.4.8", testcase.NoDifferences},
	} {
		s := StandardFor(test.subject)
		tested, _ := release.Find(test.subject.Release)
		nearest, _ := recordingsAround(tested)

		found, ofNearest := countCases(s)[test.binding], len(standardOf(nearest.Version).CasesByID())
		if s.Source != test.source || found*10 < ofNearest*7 {
			t.Errorf("%+v: expected 70 %% of %d cases from %s, found %v from %s", test.subject, ofNearest, test.source, countCases(s), s.Source)
		}
	}
}

func TestNoExemptionCoversCallers(t *testing.T) {
	for _, r := range RecordedReleases() {
		for id, c := range standardOf(r.Line).CasesByID() {
			if c.Class == testcase.ByCaller && c.Expects == testcase.AnyAnswer {
				t.Errorf("line %s: %s is exempt", r.Line, id)
			}
		}
	}
}

// standardOf returns the standard of a version, or of the release that was recorded for a line.
func standardOf(name string) *Standard {
	r, _ := release.Find(name)
	return StandardFor(Subject{Release: r.LastRecorded().Version})
}

func TestTheRecordingsAroundARelease(t *testing.T) {
	for version, expected := range map[string]string{"2.5.1": "2.5.1 ", "2.3.2": "2.5.1 2.2.3", "2.1.2": "2.0.4 2.2.3", "1.4.1": "1.4.8 "} {
		tested, _ := release.Find(version)

		nearest, other := recordingsAround(tested)

		NewWithT(t).Expect(nearest.Version+" "+other.Version).To(Equal(expected), version)
	}
}

// withOtherRequests gives a case another checksum.
func withOtherRequests(c *testcase.Case) { c.Reads = append(c.Reads, c.Reads...) }

func takingAnyAnswer(c *testcase.Case) { c.Expects = testcase.AnyAnswer }

func TestBetweenTwoRecordingsOnlyTheirCommonAnswersHold(t *testing.T) {
	two, three := observed(compare.Accepted, "2"), observed(compare.Accepted, "3")

	for name, row := range map[string]struct {
		earlier     *testcase.Case
		own, theirs []view.Observation
		kept        int
		binding     testcase.Binding
	}{
		"both agree":                 {writeCase(), []view.Observation{two}, []view.Observation{two}, 2, testcase.AllDifferences},
		"they disagree":              {writeCase(), []view.Observation{two}, []view.Observation{three}, 0, testcase.AllDifferences},
		"only the later one varies":  {writeCase(), []view.Observation{three, two}, []view.Observation{two}, 0, testcase.AllDifferences},
		"the later one has none":     {writeCase(), nil, []view.Observation{two}, 0, testcase.AllDifferences},
		"the earlier one is exempt":  {writeCase(takingAnyAnswer), []view.Observation{two}, []view.Observation{three}, 2, testcase.AllDifferences},
		"the earlier one lacks it":   {nil, []view.Observation{two}, nil, 1, testcase.NoDifferences},
		"it has sent other requests": {writeCase(withOtherRequests), []view.Observation{two}, []view.Observation{two}, 1, testcase.NoDifferences},
	} {
		c := writeCase()
		s := &Standard{Recorded: Recording{c.ID(): row.own}}

		s.keepAgreed(c, row.earlier, &Standard{Recorded: Recording{c.ID(): row.theirs}})

		NewWithT(t).Expect(s.Recorded[c.ID()]).To(HaveLen(row.kept), name)
		NewWithT(t).Expect(c.Binding).To(Equal(row.binding), name)
	}
}

func TestAReleaseMayAnswerAsTheNextRecordedOne(t *testing.T) {
	own := []view.Observation{observed(compare.Accepted, "2")}
	later := []view.Observation{observed(compare.Accepted, "3"), observed(compare.Refused, "1")}

	refusalAlone := later[1]
	refusalAlone.Reads = nil

	for name, row := range map[string]struct {
		later         *testcase.Case
		own, expected []view.Observation
	}{
		"the same requests":     {writeCase(), own, slices.Concat(own, later)},
		"other requests":        {writeCase(withOtherRequests), own, []view.Observation{own[0], refusalAlone}},
		"no later case":         {nil, own, own},
		"no answer of its line": {writeCase(), nil, nil},
	} {
		c := writeCase()
		s := &Standard{Recorded: Recording{c.ID(): row.own}}

		s.alsoAccept(c, row.later, &Standard{Recorded: Recording{c.ID(): later}})

		NewWithT(t).Expect(s.Recorded[c.ID()]).To(Equal(row.expected), name)
	}
}

func TestWhichCasesGetAStandard(t *testing.T) {
	worded := func(outcome compare.Outcome, status int) view.Observation {
		return view.Observation{Answer: view.Answer{Outcome: outcome}, Wording: view.Wording{Status: status, Text: "a"}}
	}
	accepted, refused := worded(compare.Accepted, 200), worded(compare.Refused, 400)

	for name, row := range map[string]struct {
		c                  *testcase.Case
		ordinary, recorded view.Observation
		// cases is 2 if the wording is compared too.
		cases int
	}{
		"the ordinary case":          {writeCase(asOrdinary), accepted, accepted, 2},
		"an accepted variation":      {writeCase(), accepted, accepted, 1},
		"a refusal":                  {writeCase(), accepted, refused, 2},
		"a crash":                    {writeCase(), accepted, worded(compare.Refused, 500), 1},
		"an exempt refusal":          {writeCase(takingAnyAnswer), accepted, refused, 1},
		"a race":                     {writeCase(ofClass(testcase.Racing)), accepted, refused, 1},
		"a broken route":             {writeCase(), refused, refused, 0},
		"a caller of a broken route": {writeCase(ofClass(testcase.ByCaller)), refused, refused, 1},
	} {
		g := NewWithT(t)
		s := &Standard{Recorded: Recording{row.c.ID(): {row.recorded}}, ByCheck: map[string][]*testcase.Case{}}

		isAdded := s.add(row.c, Recording{writeCase(asOrdinary).ID(): {row.ordinary}})

		g.Expect(isAdded).To(Equal(row.cases > 0), name)
		g.Expect(slices.Concat(slices.Collect(maps.Values(s.ByCheck))...)).To(HaveLen(row.cases), name)
		g.Expect(s.Ordinary != nil).To(Equal(name == "the ordinary case"), name)
	}
}

func TestWhatAnExemptionLeavesOfACase(t *testing.T) {
	for name, row := range map[string]struct {
		rule                            requirements.SweepExemption
		isFree, hasWording, hasProperty bool
	}{
		"the whole answer": {requirements.SweepExemption{}, true, true, true},
		"the wording":      {requirements.SweepExemption{Wording: true}, false, false, true},
		"a property":       {requirements.SweepExemption{Properties: []string{"weight"}}, false, true, false},
	} {
		g := NewWithT(t)
		c := writeCase()
		recorded := []view.Observation{withStatus(200, observed(compare.Accepted, "2"))}
		ofOtherCases := exemption{rule: requirements.SweepExemption{Unsent: true}, pattern: regexp.MustCompile("^other")}

		maySend := exemptionRules{ofOtherCases, {rule: row.rule, pattern: regexp.MustCompile("one$")}}.apply(c, Recording{c.ID(): recorded})

		g.Expect(maySend).To(BeTrue(), name)
		g.Expect(c.Expects == testcase.AnyAnswer).To(Equal(row.isFree), name)
		g.Expect(recorded[0].Wording.Status == 200).To(Equal(row.hasWording), name)
		g.Expect(recorded[0].Reads[0].Facts["weight"] == "2").To(Equal(row.hasProperty), name)
	}
}

func TestADefectExemptsOnlyTheServersAndRecordingsThatHaveIt(t *testing.T) {
	recorded, _ := release.Find("2.5.1")

	for _, e := range exemptions() {
		if e.defect == "" {
			continue
		}
		isOfDefect := func(other exemption) bool { return other.defect == e.defect }

		NewWithT(t).Expect(slices.ContainsFunc(exemptionsFor(recorded, recorded, []string{e.defect}), isOfDefect)).To(BeTrue(), e.defect)
		NewWithT(t).Expect(slices.ContainsFunc(exemptionsFor(recorded, recorded, nil), isOfDefect)).To(Equal(e.holdsFor("2.5.1")), e.defect)
	}
}
