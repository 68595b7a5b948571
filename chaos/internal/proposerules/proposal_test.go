package main

import (
	"testing"

	. "github.com/onsi/gomega"
	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func findingWith(cause string, signatures ...reports.Signature) reports.Problem {
	finding := reports.Problem{Title: "After its restart, a node has services with other values: metadata"}
	for _, s := range signatures {
		finding.Sightings = append(finding.Sightings, reports.Sighting{
			Check: "chaos.read-back.kill in run", Scenario: "kill", Symptom: reports.Symptom{Cause: cause},
			Violation: reports.Violation{Signature: s, Items: []int{1}},
		})
	}
	return finding
}

func TestAProposalCoversWhatWasSeenAndNoMore(t *testing.T) {
	first := reports.Signature{
		Data: "services", Writes: "create-service,update-cluster,update-service", LastWrite: "update-service", Fault: "any,restart,restart-of-any",
		Written: "before,just-before", Given: "at-writer,since-2.0,was-right", Read: "get-service", Wrong: "metadata", Nodes: "some", Lasts: "a-while",
	}
	second := reports.Signature{
		Data: "services", Writes: "create-service,update-service", LastWrite: "update-service", Fault: "any,restart,restart-of-any",
		Written: "around-downtime,during", Given: "since-2.0,was-right", Read: "describe-service", Wrong: "selector", Nodes: "one", Lasts: "to-the-end",
	}

	var defects []struct {
		Versions []string
		Scenario string
		Chaos    []struct {
			Checks   []string
			Symptoms []fixtures.KnownSymptom
		}
	}
	g := NewWithT(t)
	g.Expect(yaml.Unmarshal([]byte(proposal(findingWith("", first, second), []string{"2.5.1", "2.5.1"})), &defects)).To(Succeed())

	g.Expect(defects).To(HaveExactElements(And(HaveField("Versions", ConsistOf("2.5.1")), HaveField("Scenario", "kill"))))
	g.Expect(defects[0].Chaos).To(HaveExactElements(HaveField("Checks", ConsistOf("chaos.read-back"))))
	g.Expect(defects[0].Chaos[0].Symptoms).To(HaveExactElements(HaveField("Where", &reports.Signature{
		Data: "services", Writes: "create-service,update-service", LastWrite: "update-service", Fault: "restart", Written: "before,during",
		Given: "since-2.0,was-right", Read: "describe-service,get-service", Wrong: "metadata,selector", Nodes: "some", Lasts: "to-the-end",
	})))
}

func TestSomeFindingsGetNoRule(t *testing.T) {
	for says, finding := range map[string]reports.Problem{
		"nobody has written":     findingWith("", reports.Signature{Wrong: "content,foreign"}),
		"the code expired-early": findingWith("expired-early", reports.Signature{Wrong: "missing"}),
		"No further rule":        findingWith(""),
	} {
		NewWithT(t).Expect(proposal(finding, nil)).To(And(ContainSubstring(says), Not(ContainSubstring("where:"))))
	}
}
