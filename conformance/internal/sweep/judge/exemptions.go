package judge

import (
	"maps"
	"regexp"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// exemption names cases in which a correct server may differ from the recording. It never covers the cases of other callers.
type exemption struct {
	rule    requirements.SweepExemption
	pattern *regexp.Regexp
	// defect is the id of the cause, empty for a tolerance.
	defect string
	// holdsFor reports whether the exemption holds for a version with the databases that were recorded.
	holdsFor func(version string) bool
}

// exemptions returns the exemptions of the catalogue.
var exemptions = sync.OnceValue(func() (all []exemption) {
	add := func(rules []requirements.SweepExemption, defect string, holdsFor func(string) bool) {
		for _, rule := range rules {
			all = append(all, exemption{rule: rule, pattern: regexp.MustCompile("^(" + rule.Cases + ")"), defect: defect, holdsFor: holdsFor})
		}
	}

	areas, _ := requirements.Load() // the plan reports the error
	for _, d := range requirements.Defects(areas) {
		isOnRecordedDatabase := !slices.Contains(d.Only, requirements.OtherDatabase)
		add(d.Exemptions.Sweep, d.ID, func(version string) bool { return isOnRecordedDatabase && d.Affects(version) })
	}

	tolerances, _ := requirements.LoadTolerances()
	for _, t := range tolerances {
		add(t.Exemptions.Sweep, "", t.HoldsFor)
	}
	return all
})

// exemptionRules are the exemptions that hold for one subject.
type exemptionRules []exemption

// exemptionsFor returns the exemptions for the answers of a recorded release, and for the release and the defects of a server.
func exemptionsFor(recorded, tested release.Release, defects []string) exemptionRules {
	return slices.DeleteFunc(slices.Clone(exemptions()), func(e exemption) bool {
		isOfServer := slices.Contains(defects, e.defect) || (e.defect == "" && e.holdsFor(tested.Version))
		return !isOfServer && !e.holdsFor(recorded.Version)
	})
}

func (e exemption) covers(c *testcase.Case) bool {
	return c.Class != testcase.ByCaller && e.pattern.MatchString(c.ID())
}

// apply removes from a recording what is not expected of a case. It returns false if the case must not be sent.
func (rules exemptionRules) apply(c *testcase.Case, recorded Recording) (maySend bool) {
	for _, e := range rules {
		if !e.covers(c) {
			continue
		}
		if e.rule.Unsent {
			return false
		}

		if !e.rule.Wording && len(e.rule.Properties) == 0 {
			c.Expects = testcase.AnyAnswer
		}
		for i := range recorded[c.ID()] {
			e.removeFrom(&recorded[c.ID()][i])
		}
	}
	return true
}

func (e exemption) removeFrom(o *view.Observation) {
	if e.rule.Wording {
		o.Wording = view.Wording{}
	}
	for _, v := range append([]view.Answer{o.Answer}, o.Reads...) {
		maps.DeleteFunc(v.Facts, func(path, _ string) bool { return slices.Contains(e.rule.Properties, compare.PropertyOf(path)) })
	}
}
