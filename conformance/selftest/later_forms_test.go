package selftest

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	update      = "PUT /v1/ns/instance"
	afterUpdate = "naming.metadata.update-overrides-weight.v1"
	// aroundForms selects requestForms as a wider selection does. Its own name would start a search at once.
	aroundForms = "naming.lifecycle.request-f"
)

var (
	needsNamespace     = oddServer{registration, oddities[2:3]}
	needsFormForUpdate = oddServer{update, oddities[:1]}
)

// run tests the server with the selected checks.
func (s oddServer) run(t *testing.T, o conformance.Options, selected ...string) (run *reports.Run) {
	synctest.Test(t, func(t *testing.T) {
		o.Source = fixtures.NewRemote(s.start(t, nil))
		o.Options = engine.Options{Select: selected, Tiers: usualTiers}
		o.Header.Line = line
		run = decision.Assemble(record(t, o))
	})
	return run
}

func knownDifference(route, code string) conformance.Options {
	known := reports.Expectation{Check: requestForms, Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: code, Case: route}}
	return conformance.Options{Expectations: []reports.Expectation{known}}
}

func TestANarrowRunFailsForAParameterThatItHasAdded(t *testing.T) {
	const check = "naming.lifecycle.weight-kept.v1"
	g := NewWithT(t)

	run := needsNamespace.run(t, conformance.Options{}, check)
	g.Expect(notPassed(run)).To(ConsistOf(requestForms))
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(run.Selection.Select).To(ConsistOf(check))

	g.Expect(needsNamespace.run(t, knownDifference(registration, "wrong-status"), check).Exit).To(Equal(reports.ExitExpected))
	g.Expect(oddServer{}.run(t, conformance.Options{}, check).Summary.Ran()).To(Equal(1))
}

func TestAKnownRefusalOfAFormDoesNotExcuseItsLoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := behindFilter(t, *startInMemory(t, line).Target(), func(w http.ResponseWriter, r *http.Request) bool {
			isLost := isRoute(r, registration) && !r.URL.Query().Has("namespaceId")
			if isLost {
				w.Write([]byte("ok"))
			}
			return isLost
		})

		o := knownDifference(registration, "wrong-status")
		o.Source = fixtures.NewRemote(&target)
		o.Options = engine.Options{Select: []string{requestForms}}
		NewWithT(t).Expect(decision.Assemble(record(t, o)).Exit).To(Equal(reports.ExitFailed))
	})
}

func TestARefusedUpdateStartsASearch(t *testing.T) {
	g := NewWithT(t)

	run := needsFormForUpdate.run(t, conformance.Options{}, afterUpdate, aroundForms)
	g.Expect(notPassed(run)).To(ConsistOf(requestForms))
	g.Expect(titlesOf(run)).To(ConsistOf(ContainSubstring("parameters in the query are refused")))
	g.Expect(run.Findings[0].Items).To(ContainElement("Routes: " + update))

	again := needsFormForUpdate.run(t, conformance.Options{}, requestForms)
	g.Expect(titlesOf(again)).To(Equal(titlesOf(run)))
	g.Expect(oddServer{}.run(t, conformance.Options{}, requestForms).Exit).To(Equal(reports.ExitExpected))

	// Without that check, nothing would fail for the difference, unless the file knows it.
	g.Expect(notPassed(needsFormForUpdate.run(t, conformance.Options{}, afterUpdate))).To(ConsistOf(afterUpdate))
	g.Expect(needsFormForUpdate.run(t, knownDifference(update, "wrong-status"), afterUpdate).Exit).To(Equal(reports.ExitExpected))
}

func TestAProvokedRefusalStartsNoSearch(t *testing.T) {
	ownRequestsOfWays := func(selected ...string) int32 {
		var count atomic.Int32
		synctest.Test(t, func(t *testing.T) {
			target := oddServer{}.start(t, func(r received) {
				if r.Method == http.MethodPost && strings.Contains(r.URL.RawQuery, "tck-ways-") {
					count.Add(1)
				}
			})

			run := decision.Assemble(record(t, conformance.Options{Source: fixtures.NewRemote(target), Options: engine.Options{Select: selected}}))
			NewWithT(t).Expect(notPassed(run)).To(BeEmpty())
		})
		return count.Load()
	}

	NewWithT(t).Expect(ownRequestsOfWays(aroundForms, "naming.lifecycle.missing-parameter-refused.v1")).To(Equal(ownRequestsOfWays(aroundForms)))
}

func TestANewlyRefusedFormIsAFailingChange(t *testing.T) {
	compare := func(old, tested oddServer) (run *reports.Run) {
		kept := conformance.NewBaseline()
		old.run(t, conformance.Options{Keep: kept}, afterUpdate, aroundForms)

		synctest.Test(t, func(t *testing.T) {
			run = decision.Assemble(record(t, conformance.Options{
				Source: fixtures.NewRemote(tested.start(t, nil)), Baseline: kept, Header: reports.Header{Line: line},
				Options: engine.Options{Select: []string{afterUpdate, aroundForms}, Tiers: usualTiers},
				Base:    func(context.Context) (fixtures.Source, error) { return fixtures.NewRemote(old.start(t, nil)), nil },
			}))
		})
		return run
	}

	g := NewWithT(t)
	g.Expect(compare(needsFormForUpdate, needsFormForUpdate).Exit).To(Equal(reports.ExitExpected))

	run := compare(oddServer{}, needsFormForUpdate)
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(notPassed(run)).To(ConsistOf(afterUpdate, requestForms), "both builds get the requests of the old build")
	g.Expect(run.Suspects).To(ContainElement(And(
		HaveField("Check", requestForms), HaveField("Decision", reports.DecisionFailed), HaveField("Old.Shown", BeZero()))))
}

func TestARepetitionSendsARefusedRequestAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		run := decision.Assemble(record(t, conformance.Options{
			Source: fixtures.NewRemote(needsNamespace.start(t, nil)), Options: engine.Options{Select: []string{requestForms}},
			Expectations: []reports.Expectation{{Check: requestForms, Verdict: reports.Pass}},
			Fresh: func(context.Context) (fixtures.Source, error) {
				return fixtures.NewRemote(oddServer{}.start(t, nil)), nil
			},
		}))
		NewWithT(t).Expect(run.Suspects).To(ContainElement(And(HaveField("Check", requestForms), HaveField("New.Shown", BeZero()))))
	})
}
