package lifecycle

import (
	"encoding/json"
	"fmt"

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
		Description: "The requests are recorded that the server has taken only in another form at the start of the run.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			isKnown := s.RecordDifferences()
			s.Assume(isKnown, "no request over HTTP has worked at the start of the run")
		},
		Checks: []suites.Check{check("request-forms.all", verifyForms).NamedByViolation()},
	}
}

// verifyForms gives each adjustment of each route a symptom, so that a known difference does not excuse a new one.
func verifyForms(g gomega.Gomega, h engine.History) {
	var differences []api.Difference
	fact, _ := h.Named(client.Differences).First()
	g.Expect(json.Unmarshal(fact.Data, &differences)).To(gomega.Succeed())
	if len(differences) == 0 {
		return
	}

	var symptoms []reports.Symptom
	for _, d := range differences {
		for _, a := range d.Adjustments {
			symptoms = append(symptoms, reports.Symptom{Code: match.WrongStatus, Case: d.Route, Property: string(a)})
		}
	}
	h.ReportSymptoms(symptoms)
	h.AddEvidence(h.Named(client.RefusedRequest, client.AcceptedRequest).Events()...)

	refused, accepted := differences[0].Describe()
	h.Decide(reports.Fail, match.WrongStatus, fmt.Sprintf("%s does not take requests %s, but %s", differences[0].Route, refused, accepted))
}
