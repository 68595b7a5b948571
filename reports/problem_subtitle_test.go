package reports

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheSubtitleNamesEndpointsThatTheTitleOnlyCounts(t *testing.T) {
	var p Problem
	for _, route := range []string{"GET /a", "GET /b", "GET /c", "GET /d", "GET /d"} {
		p.Checks = append(p.Checks, CheckResult{Verdict: Fail, Deviation: &Deviation{Kind: MissingRoute, Route: route}})
	}

	g := NewWithT(t)
	g.Expect(p.title()).To(Equal("The server lacks 4 endpoints"))
	g.Expect(p.subtitle()).To(Equal("GET /d, GET /a and 2 other endpoints"))
}

func TestTheSubtitleOfAChaosFindingNamesItsScenario(t *testing.T) {
	p := Problem{Checks: []CheckResult{{Area: "kill", Verdict: Fail, Reason: "node 1 lacks a role"}}, Sightings: []Sighting{{Scenario: "kill"}}}

	NewWithT(t).Expect(p.subtitle()).To(Equal("in kill: node 1 lacks a role"))
}
