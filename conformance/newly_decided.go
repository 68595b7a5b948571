package conformance

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/testcase"
	"github.com/nacos-tck/nacos-tck/internal/session/ways"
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
}

// tryEarlierSetUps sends bare requests only if the file of the run is about those, and the run sends others.
func tryEarlierSetUps(ctx context.Context, env environment, o Options) (s earlierSetUps) {
	used := o.ways.used
	hasEarlierEntries := slices.ContainsFunc(o.Expectations, func(e reports.Expectation) bool { return e.IsEarlier })
	if !hasEarlierEntries || used.Form == api.BareForm {
		return s
	}

	bare := runWays{options: ways.Options{Instances: o.ways.options.Instances, Form: new(api.BareForm)}}
	s.areRefused = used.Form == api.FullForm || len(used.LostIn(bare.find(ctx, env))) > 0

	usual := env.api().Name
	s.areReplaced = slices.ContainsFunc(used.Tried, func(w api.Way) bool { return w.Problem != "" && (w.Name == usual || w.Name == api.Implicit) })
	return s
}

// newlyDecided returns expectations for the checks of the plan that the release of an earlier file could not decide.
func newlyDecided(o Options, plan reports.Plan) (all []reports.Expectation) {
	earlier := slices.DeleteFunc(slices.Clone(o.Expectations), func(e reports.Expectation) bool { return !e.IsEarlier })

	for _, c := range plan.Checks {
		if !c.Applies || c.NotRun != "" {
			continue
		}

		excuse := reports.Expectation{Check: c.ID, Excuse: reports.ExcuseNewlyDecided, Reason: reports.ReasonNewlyDecided, MayPass: true}
		parts := o.ways.earlier.undecidedParts(c, earlier)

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
