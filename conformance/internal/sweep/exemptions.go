package sweep

import (
	_ "embed"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"sync"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

//go:embed exemptions.yaml
var exemptionsFile []byte

// exemption names cases in which a correct server may differ from the recording. It never covers the cases of other callers.
type exemption struct {
	// Cases is a regular expression for the start of their ids.
	Cases string `yaml:"cases"`
	// Defect is an id of the catalogue, which then has the releases and the reason.
	Defect string `yaml:"defect"`
	// Releases is a range, empty for all.
	Releases string `yaml:"releases"`
	// Properties are not compared. Without any, the cases only need an answer.
	Properties []string `yaml:"properties"`
	// Wording is true if only the status, the code and the text of the cases are not compared.
	Wording bool `yaml:"wording"`
	// Unsent is true for cases that may harm the release.
	Unsent bool   `yaml:"unsent"`
	Reason string `yaml:"reason"`

	pattern *regexp.Regexp
}

// exemptions panics on an error, because the file is part of the program.
var exemptions = sync.OnceValue(func() (all []exemption) {
	err := yaml.UnmarshalWithOptions(exemptionsFile, &all, yaml.DisallowUnknownField())
	if err != nil {
		panic(fmt.Sprintf("read the exemptions of the sweep: %v", err))
	}

	for i := range all {
		all[i].pattern = regexp.MustCompile("^(" + all[i].Cases + ")")
	}
	return all
})

// exemptionRules are the exemptions that hold for one subject.
type exemptionRules []exemption

// exemptionsFor returns the exemptions for the answers of a recorded release, and for the release and the defects of a server.
func exemptionsFor(recorded, tested release.Release, defects []string) exemptionRules {
	return slices.DeleteFunc(slices.Clone(exemptions()), func(e exemption) bool {
		isOfServer := slices.Contains(defects, e.Defect) || (e.Defect == "" && e.holdsFor(tested))
		return !isOfServer && !e.holdsFor(recorded)
	})
}

// holdsFor reports whether the exemption holds for a release with the databases that were recorded.
func (e exemption) holdsFor(r release.Release) bool {
	if e.Defect == "" {
		return e.Releases == "" || release.MustRange(e.Releases).Contains(r)
	}

	areas, _ := requirements.Load() // the plan reports the error
	return slices.ContainsFunc(requirements.Defects(areas), func(d requirements.Defect) bool {
		return d.ID == e.Defect && d.Affects(r.Version) && !slices.Contains(d.Only, requirements.OtherDatabase)
	})
}

func (e exemption) covers(c *testCase) bool {
	return c.class != byCaller && e.pattern.MatchString(c.id())
}

// apply removes from a recording what is not expected of a case. It returns false if the case must not be sent.
func (rules exemptionRules) apply(c *testCase, recorded recording) (maySend bool) {
	for _, e := range rules {
		if !e.covers(c) {
			continue
		}
		if e.Unsent {
			return false
		}

		c.isExempt = c.isExempt || (!e.Wording && len(e.Properties) == 0)
		for i := range recorded[c.id()] {
			e.removeFrom(&recorded[c.id()][i])
		}
	}
	return true
}

func (e exemption) removeFrom(o *observation) {
	if e.Wording {
		o.Wording = wording{}
	}
	for _, v := range append([]view{o.Answer}, o.Reads...) {
		maps.DeleteFunc(v.Facts, func(path, _ string) bool { return slices.Contains(e.Properties, compare.PropertyOf(path)) })
	}
}
