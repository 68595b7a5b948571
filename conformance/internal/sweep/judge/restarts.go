package judge

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// VerifyManyConfigs decides whether the server serves all configurations after a restart.
func VerifyManyConfigs(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(testcase.ManyConfigsCheck).First()
	g.Expect(exists).To(gomega.BeTrue())

	many := Decode[ManyConfigsEvent](event)
	h.AddEvidence(event)
	switch {
	case many.Wrong > 0:
		h.ReportSymptoms([]reports.Symptom{{Code: "not-stored", Count: many.Wrong, Total: many.Stored}})
		h.Decide(reports.Fail, "not-stored", fmt.Sprintf("after a restart, %d of %d configurations are missing or outdated: %s",
			many.Wrong, many.Stored, many.Example))
	case many.Stored < testcase.ManyConfigs-testcase.UpdatedConfigs/2:
		h.Decide(reports.Untestable, "prerequisite", fmt.Sprintf("a server that stores %d configurations is needed", testcase.ManyConfigs))
	}
}

// ChangeIn returns nil if the restarts have kept the item. Its health is left out, because that shows when a health check has last run.
// The requirement naming.health.restart-keeps-health tests the health with the checks turned off.
func ChangeIn(item testcase.StoredItem, stored StoredEvent) *Difference {
	expected := stored.Before
	expected.Reads = nil
	for _, read := range stored.Before.Reads {
		read.Facts = maps.Clone(read.Facts)
		maps.DeleteFunc(read.Facts, func(path, _ string) bool { return compare.PropertyOf(path) == "healthy" })
		expected.Reads = append(expected.Reads, read)
	}
	return wrongEffect(item.Case, stored.After, expected)
}

// symptomsIn returns a symptom for each copy of the item that has changed.
func symptomsIn(item testcase.StoredItem, events []reports.Event) (all []reports.Symptom) {
	for _, event := range events {
		stored := Decode[StoredEvent](event)
		if stored.Before.Blocked != "" || !slices.ContainsFunc(stored.Before.Reads, view.Answer.HasData) {
			break
		}

		if d := ChangeIn(item, stored); d != nil {
			all = append(all, reports.Symptom{Code: "not-stored", Case: stored.Written + ": " + d.cause.Text})
		}
	}
	return all
}

func verifyCopy(item testcase.StoredItem, h engine.History, event reports.Event) {
	stored := Decode[StoredEvent](event)
	if stored.Before.Blocked != "" || !slices.ContainsFunc(stored.Before.Reads, view.Answer.HasData) {
		h.Decide(reports.Untestable, "prerequisite", "a server that stores and shows each kind of item is needed")
	}

	if d := ChangeIn(item, stored); d != nil {
		proof := strings.Replace(d.Proof, "on Nacos", "before the restarts", 1)
		h.AddEvidence(event)
		h.Decide(reports.Fail, "not-stored", fmt.Sprintf("%s, written %s: %s", item.Case.Name, stored.Written, proof))
	}
}

// VerifyStored decides whether all copies of an item have outlasted the restarts.
func VerifyStored(g gomega.Gomega, h engine.History, item testcase.StoredItem) {
	events := h.Named(item.Check).Events()
	g.Expect(events).NotTo(gomega.BeEmpty())

	h.ReportSymptoms(symptomsIn(item, events))
	for _, event := range events {
		verifyCopy(item, h, event)
	}
}
