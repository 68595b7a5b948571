package conformance

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// forEarlierFile returns expectations for the results that the release of the expectations file could not know.
func forEarlierFile(o Options, plan reports.Plan) []reports.Expectation {
	return append(newChecks(o, plan), newlyDecided(o, plan)...)
}

// newChecks returns an expectation for each check of the plan that is newer than the expectations file.
func newChecks(o Options, plan reports.Plan) []reports.Expectation {
	// A baseline knows which checks it has, and the file must not hide their changes.
	if o.Baseline != nil || !o.hasFile() {
		return nil
	}

	var ids []string
	for _, c := range plan.Checks {
		if c.Applies && c.NotRun == "" {
			ids = append(ids, c.ID)
		}
	}

	newer := checkid.ExcuseNewer(cmp.Or(o.Catalogue, checkid.Unversioned), ids)
	return slices.DeleteFunc(newer, func(e reports.Expectation) bool { return o.hasPassedBefore(e.Check, ids) })
}

// bareLife are the requirements whose checks register, list and deregister an instance.
var bareLife = []string{"naming.lifecycle.registration-answer", "naming.lifecycle.deregistration-answer", "naming.lifecycle.deregistration-visible"}

// bareUpkeep are the requirements whose checks update and renew an instance.
var bareUpkeep = []string{"naming.metadata.update-overrides-weight", "naming.heartbeat.late-beats-keep-healthy"}

// predecessors has, for each requirement about a bare request, the requirements whose checks sent that request up to release 0.8.0.
var predecessors = map[string][]string{
	"naming.compat.content-type-optional":   slices.Concat(bareLife, bareUpkeep),
	"naming.compat.client-headers-optional": slices.Concat(bareLife, bareUpkeep),
	"naming.compat.metadata-optional":       bareLife,
	"naming.compat.type-optional":           bareLife,
	"naming.compat.namespace-optional":      slices.Concat(bareLife, []string{"naming.lifecycle.default-namespace-and-group"}),
	"naming.compat.group-parameter":         {"naming.lifecycle.grouped-name"},
}

// hasPassedBefore reports whether the file says that the server took the bare request of a new check. The older checks no longer
// send that request, so an excuse for the new check would hide a regression.
func (o Options) hasPassedBefore(check string, planned []string) bool {
	// A server that has refused a usual request has a known refusal, or a known failure of a check about the forms of requests.
	if check == requestForms {
		return !slices.ContainsFunc(o.Expectations, func(e reports.Expectation) bool {
			requirement := strings.TrimSuffix(e.Check, path.Ext(e.Check))
			return e.Verdict != reports.Pass && (earlierSetUps{areRefused: true}.explains(e) || predecessors[requirement] != nil)
		})
	}

	variant := path.Ext(check)
	older := predecessors[strings.TrimSuffix(check, variant)]

	for _, requirement := range older {
		id := requirement + variant
		isKnown := slices.ContainsFunc(o.Expectations, func(e reports.Expectation) bool { return e.Verdict != reports.Pass && e.Covers(id) })
		if isKnown || !slices.Contains(planned, id) {
			return false
		}
	}
	return len(older) > 0
}
