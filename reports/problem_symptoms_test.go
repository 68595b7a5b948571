package reports_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chaosLog has one failed check of the same invariant for each list of symptoms. The scenarios are a, b, c and so on.
func chaosLog(scenarios ...[]reports.Symptom) *reports.Log {
	log := &reports.Log{Header: reports.Header{Kind: reports.ChaosRun}, End: &reports.End{}}
	for i, symptoms := range scenarios {
		name := string(rune('a' + i))

		result := reports.Result{Check: "chaos.read-back." + name, Verdict: reports.Fail, Code: symptoms[0].Code, Reason: "wrong"}
		result.Symptoms = symptoms
		add(log, name, reports.Must, result)
		log.Plan.Checks[i].Requirement = "chaos.read-back"
	}
	return log
}

var (
	lostBatch     = reports.Symptom{Code: "differs", Cause: "batch", Case: "instances", Property: "get", Example: "no instance"}
	unlistedBatch = reports.Symptom{Code: "differs", Cause: "batch", Case: "instances", Property: "list", Example: "empty list"}
	lostSwitch    = reports.Symptom{Code: "not-kept", Case: "ops", Property: "switches", Example: "old switch"}
	lostQuota     = reports.Symptom{Code: "not-kept", Case: "ops", Property: "quotas", Example: "old quota"}
	knownTag      = reports.Symptom{Code: "not-kept", Cause: "tag", Case: "configs", Property: "tags", Example: "old tag"}
)

func TestAFindingListsEachUnexcusedSymptomOnce(t *testing.T) {
	fewLost := reports.Symptom{Code: "lost", Case: "added items", Count: 1, Total: 9}
	manyLost := reports.Symptom{Code: "lost", Case: "added items", Count: 7, Total: 9}

	for name, c := range map[string]struct {
		scenarios [][]reports.Symptom
		items     []string
	}{
		"one cause in several reads": {[][]reports.Symptom{{lostBatch}, {lostBatch, unlistedBatch}, {unlistedBatch}}, nil},
		"an excused symptom":         {[][]reports.Symptom{{lostBatch}, {knownTag, lostBatch}}, nil},
		"other counts":               {[][]reports.Symptom{{fewLost}, {manyLost}}, nil},
		"two symptoms in one scenario": {
			[][]reports.Symptom{{lostBatch, fewLost}},
			[]string{"in a: batch: no instance", "in a: lost (added items), 1 of 9"},
		},
		"a rare symptom beside a common one": {
			[][]reports.Symptom{{lostBatch}, {lostBatch, lostSwitch}, {lostBatch}},
			[]string{"in a: batch: no instance", "in b: not-kept: old switch"},
		},
		"two reads without a known cause": {
			[][]reports.Symptom{{lostQuota}, {lostQuota, lostSwitch}},
			[]string{"in a: not-kept: old quota", "in b: not-kept: old switch"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			log := chaosLog(c.scenarios...)
			log.Expectations = []reports.Expectation{{Check: "chaos.read-back", Verdict: reports.Fail, MayPass: true, Symptom: decision.Known(knownTag)}}
			run := decision.Assemble(log)

			g := NewWithT(t)
			g.Expect(run.Findings).To(HaveExactElements(HaveField("Items", Equal(c.items))))
			g.Expect(run.Exit).To(Equal(reports.ExitFailed))
		})
	}
}

func TestReportsShowTheWholeExampleOfARareSymptom(t *testing.T) {
	g := NewWithT(t)
	rare := lostSwitch
	rare.Example = strings.Repeat("long ", 50) + "ending"
	log := chaosLog([]reports.Symptom{lostBatch}, []reports.Symptom{lostBatch, rare})

	var console strings.Builder
	g.Expect(reports.WriteConsole(&console, decision.Assemble(log), reports.ConsoleOptions{})).To(Succeed())

	for _, text := range []string{console.String(), rendered(t, "summary.md", log), rendered(t, "report.html", log)} {
		g.Expect(text).To(ContainSubstring("2 checks with 2 symptoms"))
		g.Expect(text).To(ContainSubstring("ending"))
	}
	g.Expect(validate(t, rendered(t, "report.json", log))).To(Succeed())
}
