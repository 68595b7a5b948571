package reports

import "testing"

func TestKnownFailuresCoverAServerThatCannotReachUs(t *testing.T) {
	for name, c := range map[string]struct {
		known []Expectation
		code  string
		exit  int
	}{
		"listed as untestable": {[]Expectation{{Check: "a", Verdict: Untestable}}, CodeUnreachable, ExitExpected},
		"listed as failing":    {[]Expectation{{Check: "a", Verdict: Fail}}, CodeUnreachable, ExitExpected},
		"not listed":           {nil, CodeUnreachable, ExitInconclusive},
		"a known defect":       {[]Expectation{{Check: "a", Verdict: Fail, MayPass: true}}, CodeUnreachable, ExitInconclusive},
		"a slow machine":       {[]Expectation{{Check: "a", Verdict: Fail}}, "too-late", ExitInconclusive},
	} {
		run := &Run{Checks: []CheckResult{{ID: "a", Verdict: Inconclusive, Code: c.code}}}
		run.Summary.Verdicts = map[Verdict]int{Pass: 1, Inconclusive: 1}
		Apply(c.known, run.Checks)
		if exit := run.exit(); exit != c.exit {
			t.Errorf("%s: expected exit code %d, found %d", name, c.exit, exit)
		}
	}
}
