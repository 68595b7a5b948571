package judge

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
)

func TestAnErrorIsIntermittentOnlyIfAnotherAttemptHasWorked(t *testing.T) {
	const read, setup = "list-users.v1", "create-user.v1"
	failure := func(route string) baseline.Answer {
		return baseline.Answer{Route: route, Outcome: compare.Refused, Status: http.StatusInternalServerError}
	}

	works := baseline.Attempt{Answer: baseline.Answer{Route: read, Outcome: compare.Accepted, Status: http.StatusOK}}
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
			s := standardOf("2.5")
			c := s.ByCheck["auth.sweep."+read][0]
			failed := []FailedRequest{{Case: c, RouteID: test.route, Kind: "status 500"}}

			res := NewResults(&Oracle{Standard: s}, baseline.New())
			for _, whole := range test.attempts {
				res.Attempts[c] = append(res.Attempts[c], AttemptResult{Whole: whole})
			}

			if test.isIntermittent {
				NewWithT(t).Expect(res.Errors(nil, failed)).To(ConsistOf(HaveField("IsIntermittent", true)))
			} else {
				NewWithT(t).Expect(res.Errors(nil, failed)).To(BeEmpty())
			}
		})
	}
}

func TestAChangedReadLosesNoWrite(t *testing.T) {
	showing := func(body string) baseline.Attempt {
		read := baseline.Answer{Route: "get-instance.v1", Outcome: compare.Accepted, Body: []byte(body)}
		return baseline.Attempt{Answer: baseline.Answer{Outcome: compare.Accepted}, Reads: []baseline.Answer{read}}
	}

	s := standardOf("2.5")
	c := s.ByCheck["naming.sweep.update.v2"][0]
	for old, isLost := range map[string]bool{`{"enabled":true,"weight":1}`: false, `{"enabled":true,"weight":2}`: true} {
		oracle := &Oracle{Standard: s, Baseline: baseline.New()}
		oracle.checksums.Store(c, "")
		oracle.Baseline.Add(c.ID(), baseline.Case{Attempts: []baseline.Attempt{showing(old)}})

		res := NewResults(oracle, baseline.New())
		res.Attempts[c] = []AttemptResult{
			{Whole: showing(`{"weight":1}`), Differs: true, ShowsNoEffect: true}, {Whole: showing(`{"weight":2}`), Differs: true},
		}
		NewWithT(t).Expect(res.hasLostWrite(c)).To(Equal(isLost), old)
	}
}
