package selftest

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestEveryLineConforms runs all checks that apply to a line against the reference server of that line. It fails exactly
// those that the catalogue lists for the defects of the line.
func TestEveryLineConforms(t *testing.T) {
	for _, line := range fixtures.Lines() {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			passed := 0
			for _, r := range recordLine(t, line).Results {
				switch {
				case isDefect(line, r.Check):
					if r.Verdict != reports.Fail {
						t.Errorf("%s gives %s, expected it to show a defect of the line: %s", r.Check, r.Verdict, r.Reason)
					}
				case r.Verdict == reports.Pass:
					passed++
				case r.Verdict == reports.Inapplicable:
				default:
					t.Errorf("%s gives %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
				}
			}
			t.Logf("%d checks pass", passed)
			if passed == 0 {
				t.Error("no check applies to the line")
			}
		})
	}
}
