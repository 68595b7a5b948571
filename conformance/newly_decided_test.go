package conformance

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestOnlyChecksThatWereNotDecidedGetAWarning(t *testing.T) {
	var (
		same     = earlierSetUps{}
		replaced = earlierSetUps{areReplaced: true}
		refused  = earlierSetUps{areRefused: true}
	)

	for _, c := range []struct {
		setUps     earlierSetUps
		area       string
		code, name string
		// These are the exit codes if the check passes, and if it has wrong data in the case of the entry or in another case.
		passes, sameCase, otherCase int
	}{
		{same, "", "missing", "refused", 3, 1, 1},
		{replaced, "", "missing", "refused", 0, 0, 0},
		{replaced, "", "missing", "missing-entry", 3, 1, 1},
		{replaced, "", "wrong-body", "wrong-error", 3, 1, 1},
		{refused, "", "wrong-body", "wrong-error", 0, 0, 0},
		{refused, "", "unexpected", "wrong-content", 3, 1, 1},
		{same, sweep.Area, "blocked", "with a name", 0, 0, 1},
		{same, sweep.Area, "blocked", testcase.Ordinary, 0, 0, 0},
		{replaced, sweep.Area, "refused", "with a name", 0, 0, 0},
		{refused, sweep.Area, "refused", "with a name", 0, 0, 1},
	} {
		exit := func(isEarlier bool, verdict reports.Verdict, name string) int {
			known := reports.Expectation{Check: "a", Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: c.code, Case: c.name}, IsEarlier: isEarlier}
			o := Options{Expectations: []reports.Expectation{known}, ways: &runWays{earlier: c.setUps}}
			plan := reports.Plan{Checks: []reports.PlannedCheck{{ID: "a", Area: c.area, Applies: true}}}

			return decision.Assemble(&reports.Log{
				Plan: plan, Expectations: append(o.Expectations, newlyDecided(o, plan)...), End: &reports.End{},
				Results: []reports.Result{{Check: "a", Verdict: verdict, Symptoms: []reports.Symptom{{Code: "wrong-content", Case: name}}}},
			}).Exit
		}
		exits := func(isEarlier bool) []int {
			return []int{exit(isEarlier, reports.Pass, ""), exit(isEarlier, reports.Fail, c.name), exit(isEarlier, reports.Fail, "other")}
		}

		g := NewWithT(t)
		g.Expect(exits(true)).To(Equal([]int{c.passes, c.sameCase, c.otherCase}), "%+v", c)
		g.Expect(exits(false)).To(Equal([]int{3, 1, 1}), "%+v in a file of today", c)
	}
}

func TestAKnownRefusalDoesNotExcuseALostWrite(t *testing.T) {
	for kind, exit := range map[reports.DeviationKind]int{reports.MissingRoute: reports.ExitExpected, reports.MissingEntry: reports.ExitFailed} {
		known := reports.Expectation{Check: "a", Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: "missing", Case: "refused"}, IsEarlier: true}
		o := Options{Expectations: []reports.Expectation{known}, ways: &runWays{}}
		plan := reports.Plan{Checks: []reports.PlannedCheck{{ID: "a", Applies: true}}}

		run := decision.Assemble(&reports.Log{
			Plan: plan, Expectations: append(o.Expectations, newlyDecided(o, plan)...), End: &reports.End{},
			Results: []reports.Result{{Check: "a", Verdict: reports.Fail, Symptoms: []reports.Symptom{{Code: "missing", Case: string(kind)}}}},
		})
		NewWithT(t).Expect(run.Exit).To(Equal(exit), string(kind))
	}
}

func TestACheckIsNotNewIfAnOlderCheckHasPassedItsAssertion(t *testing.T) {
	const successor, predecessor = "naming.compat.group-parameter.v1", "naming.lifecycle.grouped-name.v1"

	for name, c := range map[string]struct {
		planned, known []string
		isNew          bool
	}{
		"the older check has passed":  {[]string{successor, predecessor}, []string{"other"}, false},
		"the older check has failed":  {[]string{successor, predecessor}, []string{"naming.lifecycle.*"}, true},
		"the older check has not run": {[]string{successor}, []string{"other"}, true},
	} {
		var plan reports.Plan
		for _, id := range c.planned {
			plan.Checks = append(plan.Checks, reports.PlannedCheck{ID: id, Applies: true})
		}

		o := Options{Catalogue: 3157, Expectations: []reports.Expectation{{Check: c.known[0], Verdict: reports.Fail}}}
		NewWithT(t).Expect(len(newChecks(o, plan)) > 0).To(Equal(c.isNew), name)
	}
}

func TestPredecessorsExist(t *testing.T) {
	for successor, older := range predecessors {
		ids := []string{successor + ".v1"}
		for _, requirement := range older {
			ids = append(ids, requirement+".v1")
		}
		NewWithT(t).Expect(checkid.ExcuseNewer(3157, ids)).To(ConsistOf(HaveField("Check", ids[0])))
	}
}

func TestAFileFromBeforeTheSearchGetsWarningsOnlyIfTheServerNeedsAdjustments(t *testing.T) {
	needing := []api.Difference{{Route: "POST /v1/ns/instance"}}

	for name, c := range map[string]struct {
		catalogue   int
		differences []api.Difference
		knownCase   reports.DeviationKind
		// These are the exit codes if the check passes, and if it has another symptom.
		passes, differs int
	}{
		"a refusal in a file of 0.9.0": {lastCatalogueWithFixedForms, needing, reports.Refused, 0, 0},
		"another failure in that file": {lastCatalogueWithFixedForms, needing, reports.MissingEntry, 3, 1},
		"a server without differences": {lastCatalogueWithFixedForms, nil, reports.Refused, 3, 1},
		"a later file":                 {lastCatalogueWithFixedForms + 1, needing, reports.Refused, 3, 1},
	} {
		known := reports.Expectation{Check: "a", Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: "missing", Case: string(c.knownCase)}}
		o := Options{Catalogue: c.catalogue, Expectations: []reports.Expectation{known}, ways: &runWays{}}
		o.ways.forms.ways.Differences = c.differences
		o.ways.earlier = tryEarlierSetUps(t.Context(), environment{}, o)

		exit := func(verdict reports.Verdict) int {
			plan := reports.Plan{Checks: []reports.PlannedCheck{{ID: "a", Applies: true}}}
			return decision.Assemble(&reports.Log{
				Plan: plan, Expectations: append(o.Expectations, newlyDecided(o, plan)...), End: &reports.End{},
				Results: []reports.Result{{Check: "a", Verdict: verdict, Symptoms: []reports.Symptom{{Code: "wrong-body", Case: "wrong-content"}}}},
			}).Exit
		}
		NewWithT(t).Expect([]int{exit(reports.Pass), exit(reports.Fail)}).To(Equal([]int{c.passes, c.differs}), name)
	}
}

func TestAFileFromBeforeTheSearchExcusesRefusedFormsOnlyIfItHasARefusal(t *testing.T) {
	plan := reports.Plan{Checks: []reports.PlannedCheck{{ID: requestForms, Applies: true}}}

	for kind, isExcused := range map[reports.DeviationKind]bool{reports.Refused: true, reports.WrongContent: false} {
		known := reports.Expectation{Check: "a", Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: "missing", Case: string(kind)}}
		o := Options{Catalogue: lastCatalogueWithFixedForms, Expectations: []reports.Expectation{known}}
		NewWithT(t).Expect(len(newChecks(o, plan)) > 0).To(Equal(isExcused), string(kind))
	}
}

func TestAnUnreadablePropertyStaysKnownFromRelease090(t *testing.T) {
	const cell = "naming.compat.official-clients.rust-discover"
	missing := reports.Symptom{Code: "missing", Case: string(reports.MissingProperty)}
	unusable := reports.Symptom{Code: "wrong-body", Case: string(reports.WrongSuccess)}
	lost := reports.Symptom{Code: "missing", Case: string(reports.MissingEntry)}

	for _, c := range []struct {
		check        string
		catalogue    int
		known, found reports.Symptom
		exit         int
	}{
		{cell, lastCatalogueWithFixedForms, missing, unusable, 0},
		{cell, lastCatalogueWithFixedForms, unusable, missing, 0},
		{cell, lastCatalogueWithFixedForms, missing, lost, 1},
		{cell, lastCatalogueWithFixedForms, lost, unusable, 1},
		{cell, lastCatalogueWithFixedForms + 1, missing, unusable, 1},
		{"a", lastCatalogueWithFixedForms, missing, unusable, 1},
	} {
		known := reports.Expectation{Check: c.check, Verdict: reports.Fail, Symptom: decision.Known(c.known)}
		o := Options{Expectations: []reports.Expectation{known}, Catalogue: c.catalogue, ways: &runWays{}}
		plan := reports.Plan{Checks: []reports.PlannedCheck{{ID: c.check, Applies: true}}}

		run := decision.Assemble(&reports.Log{
			Plan: plan, Expectations: append(o.Expectations, newlyDecided(o, plan)...), End: &reports.End{},
			Results: []reports.Result{{Check: c.check, Verdict: reports.Fail, Symptoms: []reports.Symptom{c.found}}},
		})
		NewWithT(t).Expect(run.Exit).To(Equal(c.exit), "%+v", c)
	}
}
