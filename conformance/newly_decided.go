package conformance

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Releases up to 0.8.0 sent bare requests, and had one way for each set-up. Their files do not say which checks were blocked by that,
// so this file infers it from the symptoms.

// earlierSetUps says how the set-ups of those releases fare on the tested server.
type earlierSetUps struct {
	// areRefused is true if the server refuses a bare request, so that any error in the file may be that refusal.
	areRefused bool
	// areReplaced is true if the run sets up or observes in another way.
	areReplaced bool
	// lackAdjustments is true if the server needs adjustments, and the file is from a release up to 0.9.0, which did not search for them.
	lackAdjustments bool
}

// tryEarlierSetUps sends bare requests only if the file of the run is about those, and the run sends others.
func tryEarlierSetUps(ctx context.Context, env environment, o Options) (s earlierSetUps) {
	used := o.ways.used
	s.lackAdjustments = o.Baseline == nil && o.Catalogue > 0 && o.Catalogue <= lastCatalogueWithFixedForms && len(o.ways.forms.current().Differences) > 0
	s.areRefused = s.lackAdjustments

	hasEarlierEntries := slices.ContainsFunc(o.Expectations, func(e reports.Expectation) bool { return e.IsEarlier })
	if !hasEarlierEntries || used.Form.Base == api.BareForm.Base {
		return s
	}

	bare := runWays{options: ways.Options{Instances: o.ways.options.Instances, Form: new(api.BareForm)}}
	tried := bare.find(ctx, env).Tried
	failsOnlyBare := func(w api.Way) bool { return w.Problem != "" && used.Works(w.Task, w.Name) }
	s.areRefused = used.Form.Base != api.ClientForm.Base || len(used.Form.Adjustments) > 0 || slices.ContainsFunc(tried, failsOnlyBare)

	usual := env.api().Name
	s.areReplaced = slices.ContainsFunc(used.Tried, func(w api.Way) bool { return w.Problem != "" && (w.Name == usual || w.Name == api.Implicit) })
	return s
}

// newlyDecided returns expectations for the checks of the plan that the release of an earlier file could not decide.
func newlyDecided(o Options, plan reports.Plan) (all []reports.Expectation) {
	earlier := slices.DeleteFunc(slices.Clone(o.Expectations), func(e reports.Expectation) bool {
		return !e.IsEarlier && !o.ways.earlier.lackAdjustments
	})

	for _, c := range plan.Checks {
		if !c.Applies || c.NotRun != "" {
			continue
		}

		excuse := excuseAsNewlyDecided(c.ID)
		parts := slices.Concat(o.ways.earlier.undecidedParts(c, earlier), renamedSymptoms(o, c.ID))

		// Another set-up changes the data of all cases of the sweep, also of those that the file does not list.
		isListed := slices.ContainsFunc(earlier, func(e reports.Expectation) bool { return e.Covers(c.ID) })
		if o.Baseline == nil && c.Area == sweep.Area && isListed && o.ways.earlier.areReplaced {
			ordinary := excuse
			ordinary.IsOnlyOrdinary = true
			all = append(all, ordinary)
		}

		switch {
		case len(parts) == 0:
		case o.Baseline == nil:
			for _, part := range parts {
				excuse.Symptom = part
				all = append(all, excuse)
			}
		case o.Baseline.file.Verdicts[c.ID] == reports.Pass: // the baseline judges each failure, but the entry is not outdated
			excuse.Verdict = reports.Pass
			all = append(all, excuse)
		}
	}
	return all
}

const (
	// lastCatalogueWithOneWay is the catalogue of release 0.8.0.
	lastCatalogueWithOneWay = 3157
	// lastCatalogueWithFixedForms is the catalogue of release 0.9.0.
	lastCatalogueWithFixedForms = 3410
)

// newlySupported returns expectations for the checks that an earlier release has left out, because their set-ups needed an API that
// the file declares as unsupported. The sweep may be nil.
func newlySupported(o Options, plan *engine.Plan[*fixtures.Target], generated *sweep.Sweep) (all []reports.Expectation) {
	if o.Baseline != nil || o.Catalogue == 0 || o.Catalogue > lastCatalogueWithOneWay {
		return nil
	}

	isDeclared := func(feature string) bool { return o.Source.Feature(feature) == fixtures.DeclaredUnsupported }
	setsUp := scenariosWithSetUp(o.Source.Target())

	for _, c := range plan.Checks() {
		var usual []string
		switch {
		case slices.ContainsFunc(c.Scenarios, func(id string) bool { return setsUp[id] }):
			usual = []string{fixtures.HTTP}
		case generated != nil:
			usual = generated.UsualFeatures(c.ID)
		}

		avoided := slices.DeleteFunc(usual, func(feature string) bool { return slices.Contains(c.Features, feature) })
		if slices.ContainsFunc(avoided, isDeclared) {
			all = append(all, excuseAsNewlyDecided(c.ID))
		}
	}
	return all
}

// scenariosWithSetUp returns the ids of the scenarios that make their data in any way that works.
func scenariosWithSetUp(target *fixtures.Target) map[string]bool {
	suites, _ := suitesFor(target) // the plan has returned the error

	ids := map[string]bool{}
	for _, suite := range suites {
		for _, s := range suite.Scenarios {
			ids[s.ID] = slices.Contains(s.Features, client.FeatureSetUp)
		}
	}
	return ids
}

func excuseAsNewlyDecided(check string) reports.Expectation {
	return reports.Expectation{Check: check, Excuse: reports.ExcuseNewlyDecided, Reason: reports.ReasonNewlyDecided, MayPass: true}
}

// undecidedParts returns the symptoms of a check that its entries say nothing about. The zero value stands for all.
func (s earlierSetUps) undecidedParts(c reports.PlannedCheck, earlier []reports.Expectation) (parts []reports.KnownSymptom) {
	for _, e := range earlier {
		if !e.Covers(c.ID) {
			continue
		}

		known := e.Symptom
		isOfCase := c.Area == sweep.Area && known.Case != "" && known.Case != testcase.Ordinary

		switch isUndecided := s.explains(e); {
		case isUndecided && isOfCase:
			parts = append(parts, reports.KnownSymptom{Case: known.Case})
		case isUndecided:
			return make([]reports.KnownSymptom, 1)
		case known.Kind() == reports.MissingRoute: // the same failure, for which that release may have blamed an unrelated route
			parts = append(parts, reports.KnownSymptom{Code: known.Code})
		case known.Kind().IsCause(): // or an earlier step, where the check itself lacks its route
			parts = append(parts, reports.KnownSymptom{Code: known.Code, Case: string(reports.MissingRoute)})
		}
	}
	return parts
}

// renamedSymptoms returns what the known symptoms of a check of the table of clients may be called today.
//
// Release 0.9.0 judged answers by rules, which called null in a required property missing, and a missing group in a list wrong. Of
// several faults in one answer it also named another. So its two symptoms for an unreadable answer stand for each other.
func renamedSymptoms(o Options, check string) (today []reports.KnownSymptom) {
	if o.Catalogue == 0 || o.Catalogue > lastCatalogueWithFixedForms || !strings.HasPrefix(check, "naming.compat.official-clients.") {
		return nil
	}

	missing := reports.KnownSymptom{Code: match.Missing, Case: string(reports.MissingProperty)}
	unusable := reports.KnownSymptom{Code: match.WrongBody, Case: string(reports.WrongSuccess)}
	others := map[reports.KnownSymptom]reports.KnownSymptom{missing: unusable, unusable: missing}

	for _, e := range o.Expectations {
		if other, isUnreadable := others[e.Symptom]; isUnreadable && e.Covers(check) {
			today = append(today, other)
		}
	}
	return today
}

// explains reports whether the set-ups of the earlier release can be the cause of a known failure.
func (s earlierSetUps) explains(e reports.Expectation) bool {
	kind := e.Symptom.Kind()
	isError := kind == reports.WrongError || e.Symptom.Code == "refused" || e.Symptom.Code == "server-error"

	switch {
	case e.Verdict == reports.Untestable, e.Verdict == reports.Undeclared, e.Symptom.Code == reports.CodeBlocked:
		return true
	case kind.IsCause(), e.Symptom.Code == "": // an entry without symptoms does not say whether its check was blocked
		return s.areRefused || s.areReplaced
	}
	return isError && s.areRefused
}
