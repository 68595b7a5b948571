package lifecycle

import (
	"encoding/json"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// requestForms fails for the differences that all other scenarios avoid. It sends nothing, because package ways has sent each refused
// request twice.
func requestForms() scenario {
	return scenario{
		ID:          "lifecycle.request-forms",
		Description: "The requests are recorded that the server has taken only in another form.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			isKnown := s.RecordDifferences()
			s.Assume(isKnown, "no request over HTTP has worked at the start of the run")
		},
		Checks: []suites.Check{check("request-forms.all", verifyForms).NamedByViolation().ReadingLastRecording()},
	}
}

// verifyForms gives each adjustment of each route a symptom, so that a known difference does not excuse a new one.
func verifyForms(g gomega.Gomega, h engine.History) {
	var differences []reports.RequestDifference
	fact, _ := h.Named(reports.EventRefusedForms).First()
	g.Expect(json.Unmarshal(fact.Data, &differences)).To(gomega.Succeed())
	if len(differences) == 0 {
		return
	}

	var symptoms []reports.Symptom
	for _, d := range differences {
		for _, adjustment := range d.Adjustments {
			symptoms = append(symptoms, reports.Symptom{Code: codeOf(d), Case: d.Route, Property: adjustment})
		}
	}
	h.ReportSymptoms(symptoms)
	h.AddEvidence(h.Named(client.RefusedRequest, client.AcceptedRequest).Events()...)

	first := differences[0]
	h.Decide(reports.Fail, codeOf(first), first.Route+": "+first.Title)
}

// codeOf gives a request that is acknowledged and lost a code of its own, so that a known refusal does not excuse it.
func codeOf(d reports.RequestDifference) string {
	var difference api.Difference
	_ = json.Unmarshal(d.Refused, &difference.Refused) // the run has encoded it

	if difference.IsIgnored() {
		return match.Missing
	}
	return match.WrongStatus
}
