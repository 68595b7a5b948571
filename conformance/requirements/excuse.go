package requirements

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// DefectsOf returns the known defects that can concern a deployment of an official release, and none for other servers. Those that
// the release is only presumed to fix come last.
func DefectsOf(target *fixtures.Target, d Deployment) ([]KnownDefect, error) {
	if version, _ := release.Parse(target.Version); !target.IsRelease || !version.IsOfficial() {
		return nil, nil
	}
	known, err := KnownDefects(target.Version)
	known = append(known, presumedFixed(target.Version)...)
	known = append(known, notFixedYet(target.Version)...)
	return slices.DeleteFunc(known, func(defect KnownDefect) bool { return !d.MayMeet(defect.Only) }), err
}

// notFixedYet returns the defects that the release of a SNAPSHOT fixes. The SNAPSHOT can be older than the fix.
func notFixedYet(version string) (defects []KnownDefect) {
	before, isPreview := release.Before(version)
	if !isPreview {
		return nil
	}

	known, _ := KnownDefects(before.Version) // DefectsOf returns the error
	for _, d := range known {
		if !d.Affects(version) && !d.MayRemainIn(version) {
			d.PresumedFixed = true
			defects = append(defects, d)
		}
	}
	return defects
}

// Excuse returns the expectation that a check may fail for this defect on the server that reports the version.
func (d KnownDefect) Excuse(version, check string) reports.Expectation {
	reason := fmt.Sprintf("Nacos %s has the known defect %s, which fails only with --defects: %s", version, d.ID, d.Effect)
	if d.PresumedFixed {
		reason = fmt.Sprintf("Nacos %s seems to still have the defect %s: %s %s", version, d.ID, d.Effect, d.Remedy())
	}
	return reports.Expectation{Check: check, Verdict: reports.Fail, Reason: reason, MayPass: true, Defect: d.ID, Unconfirmed: d.PresumedFixed}
}

// DefectStatements returns the statement that names the defects of the server that reports the version, none without defects.
func DefectStatements(version string, defects []KnownDefect) []reports.Statement {
	// A defect that is presumed fixed is named only if it shows.
	defects = slices.DeleteFunc(slices.Clone(defects), func(d KnownDefect) bool { return d.PresumedFixed })
	if len(defects) == 0 {
		return nil
	}
	known := fmt.Sprintf("%d known defects in the tested areas. They fail a run only with --defects.", len(defects))
	if len(defects) == 1 {
		known = "1 known defect in the tested areas. It fails a run only with --defects."
	}
	tested, _ := release.Find(version)
	subject := "Nacos " + tested.Version
	if !tested.Is(version) {
		subject += ", the nearest known release to " + version + ","
	}
	if !tested.Recorded {
		subject += " was examined by no run, and presumably"
	}
	s := reports.Statement{Topic: reports.TopicKnownDefects, Kind: reports.StatementWarning}
	s.Text = subject + " has " + known
	for _, d := range defects {
		s.Details = append(s.Details, d.Effect+" "+d.Remedy())
	}
	return []reports.Statement{s}
}
