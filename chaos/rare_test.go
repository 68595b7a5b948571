package chaos

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhichLossesAReleaseHasByChance(t *testing.T) {
	g := NewWithT(t)
	defects, err := requirements.KnownDefects("2.5.1")
	g.Expect(err).To(Succeed())
	c := control{defects: []releaseDefects{{version: "2.5.1", defects: defects}}}

	for name, row := range map[string]struct {
		signature  reports.Signature
		isByChance bool
	}{
		"the same data and fault, after another write": {reports.Signature{Data: "persistent-instances", Fault: "any,restart", Wrong: "missing"}, true},
		"a configuration that is only hidden": {
			reports.Signature{Data: "configurations", Fault: "any,restart", Wrong: "missing", Given: "still-stored"}, true,
		},
		"a configuration that a database has lost": {reports.Signature{Data: "configurations", Fault: "any,restart", Wrong: "missing"}, false},
		"without a fault":                          {reports.Signature{Data: "persistent-instances", Wrong: "missing"}, false},
		"other data":                               {reports.Signature{Data: "accounts", Fault: "any,restart", Wrong: "missing"}, false},
		"another way":                              {reports.Signature{Data: "persistent-instances", Fault: "any,restart", Wrong: "extra"}, false},
		"a loss for a cache":                       {reports.Signature{Data: "persistent-instances", Fault: "any,start-from-snapshot", Wrong: "weight", Lasts: reports.ForGood}, false},
	} {
		s := reports.Symptom{Code: "not-kept", Details: &reports.SymptomDetails{Violations: []reports.Violation{{Signature: row.signature}}}}
		failure := reports.CheckResult{Requirement: readBackRequirement, UnexcusedSymptoms: []reports.Symptom{s}}
		g.Expect(c.isLikeKnownDefect(failure, s)).To(Equal(row.isByChance), name)

		s.Details.Violations[0].Items = []int{1, 2, 3, 4, 5, 6}
		g.Expect(c.isLikeKnownDefect(failure, s)).To(BeFalse(), "%s, for many items", name)
	}
}

func TestTheDatabasesAreAskedWheneverNodesEnd(t *testing.T) {
	g := NewWithT(t)
	for _, kind := range cluster.Kinds() {
		if kind.EndsNodes() {
			g.Expect(mayLoadCaches(scenario.Scenario{Steps: []scenario.Step{{Fault: kind}}})).To(BeTrue(), string(kind))
		}
	}
}
