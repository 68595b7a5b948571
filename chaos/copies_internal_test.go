package chaos

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/reports"
)

// lacking returns a symptom of the read-back in which one node lacks some items for a while, after its restart.
func lacking(write string, items int) reports.Symptom {
	v := reports.Violation{
		Signature: reports.Signature{Data: "services", Fault: "any,restart", Wrong: reports.WrongMissing, Nodes: reports.OneNode, Lasts: reports.AWhile},
		Recipe:    reports.Recipe{Write: write, When: "before"},
	}
	for item := range items {
		v.Items = append(v.Items, item)
	}
	return reports.Symptom{Code: "differs", Property: write, Details: &reports.SymptomDetails{Violations: []reports.Violation{v}}}
}

func toTheEnd(s reports.Symptom) reports.Symptom {
	s.IsLasting = true
	s.Details.Violations[0].Signature.Lasts = reports.ToTheEnd
	return s
}

func atAllNodes(s reports.Symptom) reports.Symptom {
	s.Details.Violations[0].Signature.Nodes = reports.AllNodes
	return s
}

func readBackWith(area string, symptoms ...reports.Symptom) reports.CheckResult {
	return reports.CheckResult{ID: readBackRequirement + "." + area, Area: area, Verdict: reports.Fail, Symptoms: symptoms}
}

// copiesWith returns a run of 24 copies.
func copiesWith(symptoms ...reports.Symptom) *reports.Run {
	return &reports.Run{
		Checks:    []reports.CheckResult{readBackWith("copies", symptoms...)},
		Timelines: []reports.TimelineResult{{Area: "copies", Copies: 24}},
	}
}

// repeating returns the control and the copies for a finding whose first symptom is copied.
func repeating(checks ...reports.CheckResult) (control, copied) {
	outcome := &reports.Confirmation{}
	one := copied{scenario: scenario.Scenario{Name: "copies"}}
	for _, c := range checks {
		outcome.Suspects = append(outcome.Suspects, reports.Suspect{Check: c.ID})
		one.finding.Sightings = append(one.finding.Sightings, reports.SightingsOf(c, c.Symptoms)...)
	}
	one.original = one.finding.Sightings[0]

	return control{log: &reports.Log{End: &reports.End{Confirmation: outcome}}, outcome: outcome, confirmed: map[string]bool{}}, one
}

func TestTheCopiesOfTheOldBuildClearOnlyWhatTheyRecreate(t *testing.T) {
	for name, row := range map[string]struct {
		further   reports.CheckResult
		isCleared bool
	}{
		"the same item and faults": {readBackWith("restart", lacking("create", 1)), true},
		"other writes":             {readBackWith("restart", lacking("update", 1)), false},
		"other faults":             {readBackWith("kill", lacking("create", 1)), false},
		"more nodes":               {readBackWith("restart", atAllNodes(lacking("create", 1))), false},
		"for longer":               {readBackWith("restart", toTheEnd(lacking("create", 1))), false},
	} {
		row.further.Symptoms[0].Property = "another read"
		original := readBackWith("restart", lacking("create", 1))
		c, one := repeating(original, row.further)

		c.countCopies(one, copiesWith(lacking("create", 24)), copiesWith(lacking("create", 24)), 1)

		g := NewWithT(t)
		g.Expect(unmatched(original, c.log)).To(BeEmpty(), name)
		g.Expect(len(unmatched(row.further, c.log)) == 0).To(Equal(row.isCleared), name)
	}
}

func TestACopyThatIsLostConfirmsADelay(t *testing.T) {
	for name, row := range map[string]struct {
		inCopies reports.Symptom
		fails    bool
	}{
		"two delays": {lacking("create", 2), false},
		"two losses": {toTheEnd(lacking("create", 2)), true},
	} {
		c, one := repeating(readBackWith("restart", lacking("create", 1)))
		onNew := copiesWith(row.inCopies)

		one.isSevere = c.hasNewLoss(one, onNew)
		c.countCopies(one, onNew, nil, 1)

		NewWithT(t).Expect(c.confirmed[one.original.Check]).To(Equal(row.fails), name)
	}
}

func TestTheSimplestItemIsCopied(t *testing.T) {
	of := func(item reports.Recipe, items ...int) reports.Sighting {
		return reports.Sighting{Violation: reports.Violation{Recipe: item, Items: items}}
	}
	bestFirst := []reports.Sighting{
		of(reports.Recipe{Write: "update", When: "before"}, 1, 2),
		of(reports.Recipe{Write: "create", When: "before"}, 3),
		of(reports.Recipe{Write: "create", Then: "update", When: "before"}, 4, 5, 6),
		of(reports.Recipe{Write: "create", When: "during"}, 7, 8, 9, 10),
		of(reports.Recipe{Write: "create", Then: "delete", When: "after"}, 11, 12, 13, 14, 15),
		of(reports.Recipe{}),
	}

	for i, best := range bestFirst {
		worstFirst := slices.Clone(bestFirst[i:])
		slices.Reverse(worstFirst)
		NewWithT(t).Expect(bestSighting(worstFirst)).To(Equal(best))
	}
}
