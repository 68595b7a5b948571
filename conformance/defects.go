package conformance

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// defectsOf returns the known defects of the official release that a server reports, none for other servers.
func defectsOf(target *fixtures.Target) ([]requirements.KnownDefect, error) {
	if version, _ := release.Parse(target.Version); !target.IsRelease || !version.IsOfficial() {
		return nil, nil
	}
	return requirements.KnownDefects(target.Version)
}

// knownDefects returns expectations for the checks that fail on the official release which the server reports. A server is not
// excused if the user has named its line, or asked for defects or for the check.
func knownDefects(o Options) ([]reports.Expectation, error) {
	target := o.Source.Target()
	defects, err := defectsOf(target)
	if err != nil || o.Defects {
		return nil, err
	}
	var known []reports.Expectation
	for _, d := range defects {
		reason := fmt.Sprintf("Nacos %s has the known defect %s, which fails only with --defects: %s", target.Version, d.ID, d.Effect)
		for _, check := range slices.Concat(d.Checks, d.AlsoFails) {
			if !o.NamedDefects || !o.Names(check) {
				known = append(known, reports.Expectation{Check: check, Verdict: reports.Fail, Reason: reason, MayPass: true})
			}
		}
	}
	return known, nil
}

// defectStatements names the known defects of an official release.
func defectStatements(target *fixtures.Target) []reports.Statement {
	defects, _ := defectsOf(target) // knownDefects has returned the error
	if len(defects) == 0 {
		return nil
	}
	count := fmt.Sprintf("%d known defects", len(defects))
	if len(defects) == 1 {
		count = "1 known defect"
	}
	tested, _ := release.Find(target.Version)
	s := reports.Statement{Topic: reports.TopicKnownDefects, Kind: reports.StatementWarning}
	s.Text = fmt.Sprintf("Nacos %s has %s. They fail a run only with --defects.", tested.Version, count)
	if !tested.Is(target.Version) {
		s.Text = fmt.Sprintf("Nacos %s, the nearest known release to %s, has %s. They fail a run only with --defects.",
			tested.Version, target.Version, count)
	}
	for _, d := range defects {
		s.Details = append(s.Details, d.Effect+" "+d.Remedy())
	}
	return []reports.Statement{s}
}
