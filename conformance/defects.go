package conformance

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// knownDefects returns expectations for the checks that fail on the official release which the server reports. A server is not
// excused if the user has named its line, asked for defects, or selected the requirement.
func knownDefects(o Options) ([]reports.Expectation, error) {
	target := o.Source.Target()
	if version, _ := release.Parse(target.Version); o.Defects || !target.IsRelease || !version.IsOfficial() {
		return nil, nil
	}
	areas, err := requirements.Load()
	if err != nil {
		return nil, err
	}
	var known []reports.Expectation
	for _, area := range areas {
		for _, r := range area.Requirements {
			name := strings.TrimPrefix(r.ID, "naming.")
			if !slices.ContainsFunc(o.Select, func(id string) bool { return strings.Contains(id, name) }) {
				known = append(known, expectDefects(r, target.Version)...)
			}
		}
	}
	return known, nil
}

func expectDefects(r requirements.Requirement, version string) (known []reports.Expectation) {
	for _, d := range r.Defects {
		if !d.Affects(version) {
			continue
		}
		reason := fmt.Sprintf("Nacos %s has the known defect %s, which fails only with --defects: %s", version, d.ID, d.Effect)
		for _, check := range d.Checks {
			known = append(known, reports.Expectation{Check: check, Verdict: reports.Fail, Reason: reason, MayPass: true})
		}
	}
	return known
}
