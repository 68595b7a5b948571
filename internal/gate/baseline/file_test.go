package baseline

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestABaselineNeedsItsFormatItsLineAndAResult(t *testing.T) {
	const verdict, oneCase = `"verdicts":{"a":"pass"}`, `"cases":{"a":{"attempts":[{}]}}`

	for content, isValid := range map[string]bool{
		`"format":1,"line":"2.5",` + verdict + "," + oneCase:        true,
		`"format":1,"line":"2.5",` + verdict:                        true,
		`"format":1,"line":"2.5"`:                                   false,
		`"format":1,` + verdict:                                     false,
		`"format":0,"line":"2.5",` + verdict:                        false,
		`"format":1,"line":"2.5","rules":{"edition":-1},` + verdict: false,
	} {
		err := decode(strings.NewReader("{"+content+"}"), New())
		NewWithT(t).Expect(err == nil).To(Equal(isValid), "%s: %v", content, err)
	}
}

func TestACaseIsLackingUntilItsCheckIsCompleted(t *testing.T) {
	g := NewWithT(t)
	f := New()
	f.Add("known", Case{})

	g.Expect(f.Lacks("check", "known")).To(BeFalse())
	g.Expect(f.Lacks("check", "other")).To(BeTrue())
	g.Expect(f.Completed(New(), []string{"check"}).Lacks("check", "other")).To(BeFalse())
}

func TestOnlyARestoredFailureHasSymptoms(t *testing.T) {
	earlier := New()
	earlier.Verdicts = map[string]reports.Verdict{"passed": reports.Pass, "failed": reports.Fail}
	earlier.Symptoms = map[string][]reports.Symptom{"failed": {{Code: "lost"}}}

	f := New()
	f.Symptoms = map[string][]reports.Symptom{"passed": {{Code: "late"}}}
	f.Restore(earlier, "passed", "")
	f.Restore(earlier, "failed", "")

	NewWithT(t).Expect(f.Symptoms).To(Equal(earlier.Symptoms))
}

func TestTheEditionChoosesTheSetUpsAndTheRules(t *testing.T) {
	for e := edition1; e <= currentEdition; e++ {
		g := NewWithT(t)
		f := New().withRules(Rules{Edition: e})

		g.Expect(f.Rules.HasEarlierSetUps()).To(Equal(e < edition4), "edition %d", e)
		g.Expect(f.HasFirstRules(nil)).To(Equal(e == edition1), "edition %d", e)
	}
}
