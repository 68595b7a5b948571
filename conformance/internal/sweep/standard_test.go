package sweep

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// countCases returns the cases with recorded answers, by how closely those hold.
func countCases(s *standard) map[binding]int {
	counts := map[binding]int{}
	for _, c := range s.casesByID() {
		counts[c.binding]++
	}
	return counts
}

func TestWhichRecordingsHold(t *testing.T) {
	for _, test := range []struct {
		subject Subject
		source  string
		binding binding
	}{
		{Subject{Release: "2.5.1"}, "2.5.1", allDifferences},
		{Subject{Release: "2.5.1", MayDiffer: true}, "2.5.1", seriousDifferences},
		{Subject{Release: "2.3.2"}, "2.2.3 and 2.5.1", allDifferences},
		{Subject{Release: "2.1.2"}, "2.0.4 and 2.2.3", seriousDifferences},
		{Subject{Release: "2.5.5"}, "2.5.1", seriousDifferences},
		{Subject{Release: "3.3.0-SNAPSHOT"}, "3.3.0-SNAPSHOT", allDifferences},
		{Subject{Release: "3.3.0"}, "3.3.0-SNAPSHOT", seriousDifferences},
		{Subject{Release: "1.4.1"}, "1.4.8", noDifferences},
	} {
		s := standardFor(test.subject)
		tested, _ := release.Find(test.subject.Release)
		nearest, _ := recordingsAround(tested)

		found, ofNearest := countCases(s)[test.binding], len(standardOf(nearest.Version).casesByID())
		if s.source != test.source || found*10 < ofNearest*7 {
			t.Errorf("%+v: expected 70 %% of %d cases from %s, found %v from %s", test.subject, ofNearest, test.source, countCases(s), s.source)
		}
	}
}

func TestNoExemptionCoversCallers(t *testing.T) {
	for _, line := range recordedLines() {
		for id, c := range standardOf(line).casesByID() {
			if c.class == byCaller && c.isExempt {
				t.Errorf("line %s: %s is exempt", line, id)
			}
		}
	}
}
