package suspect

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAllRepetitionsMustAgreeOnANewName(t *testing.T) {
	for names, expected := range map[string]string{"a": "a", "a,a": "a", ",a": "", "a,,a": "", "a,b": ""} {
		d := reports.Difference{Case: "case", Cause: "cause", Answer: &reports.AnswerChange{}, Attempts: &reports.Attempts{}}
		s := ofDifference(d)

		for name := range strings.SplitSeq(names, ",") {
			d.RenamedTo = name
			s.learn(reports.CheckResult{Baseline: &reports.BaselineComparison{Differences: []reports.Difference{d}}})
		}

		if s.RenamedTo != expected {
			t.Errorf("repetitions with the names %q: expected %q, found %q", names, expected, s.RenamedTo)
		}
	}
}
