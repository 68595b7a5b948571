package sweep

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
)

func TestAnErrorIsIntermittentOnlyIfAnotherAttemptHasWorked(t *testing.T) {
	const read, setup = "list-users.v1", "create-user.v1"
	failure := func(route string) baseline.Answer {
		return baseline.Answer{Route: route, Outcome: refused, Status: http.StatusInternalServerError}
	}

	works := baseline.Attempt{Answer: baseline.Answer{Route: read, Outcome: accepted, Status: http.StatusOK}}
	fails := baseline.Attempt{Answer: failure(read)}
	hangs := baseline.Attempt{Answer: baseline.Answer{Route: read, Outcome: compare.Unanswered}}
	setupFails := baseline.Attempt{IsBlocked: true, Answer: failure(setup)}
	setupHangs := baseline.Attempt{IsBlocked: true, Answer: baseline.Answer{Route: setup, Outcome: compare.Unanswered}}

	for name, test := range map[string]struct {
		route          string
		attempts       []baseline.Attempt
		isIntermittent bool
	}{
		"always":                    {read, []baseline.Attempt{fails, fails}, false},
		"after a failed set-up":     {read, []baseline.Attempt{setupFails, fails}, false},
		"after a set-up that hangs": {read, []baseline.Attempt{setupHangs, fails}, false},
		"after a timeout":           {read, []baseline.Attempt{hangs, fails}, false},
		"once":                      {read, []baseline.Attempt{setupHangs, fails, works}, true},
		"once in the set-up":        {setup, []baseline.Attempt{setupFails, fails}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := fullSweep("2.5")
			c := s.casesOf("auth.sweep." + read)[0]
			r := &run{Sweep: s, failedRequests: []failedRequest{{testCase: c, routeID: test.route, kind: "status 500"}}}

			col := r.newCollector(nil, nil)
			for _, whole := range test.attempts {
				col.attempts[c] = append(col.attempts[c], attemptResult{whole: whole})
			}

			if test.isIntermittent {
				NewWithT(t).Expect(col.errors(nil)).To(ConsistOf(HaveField("IsIntermittent", true)))
			} else {
				NewWithT(t).Expect(col.errors(nil)).To(BeEmpty())
			}
		})
	}
}
