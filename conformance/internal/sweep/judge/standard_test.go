package judge

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/description/testcase"
	"github.com/nacos-tck/nacos-tck/internal/release"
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
		{Subject{Release: "2.5.5"}, "2.5.1", testcase.SeriousDifferences},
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
