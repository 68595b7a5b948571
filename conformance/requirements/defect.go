package requirements

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Defect is what some releases of Nacos do wrong.
type Defect struct {
	ID string
	// Versions are lines ("2.5"), releases ("2.5.1") or ranges of them ("2.2.0..2.3.2", "2.4.0..").
	Versions []string
	// FixUnknown is true if the releases after the last one were not examined for the defect.
	FixUnknown bool
	// FixSource says where a fix that no run has confirmed is known from: "The manual says".
	FixSource string
	// Only are the conditions that a deployment with the defect meets, none if any deployment has it.
	Only []Condition
	// SimulatedIn are the lines whose reference server has the defect.
	SimulatedIn []string
	// Effect is a sentence about what users notice.
	Effect string
	// Sources are the documents, code and measurements that show the defect.
	Sources []string
	// Checks are the ids of the checks that fail on these versions. There are none if the requirement accepts the defect.
	Checks []string
	// AlsoFails are the checks of other requirements that fail with them.
	AlsoFails []string
	// Severe is true if those checks can fail with open access, or with data that a read lacks.
	Severe bool
	// Chaos says how the defect shows in chaos runs.
	Chaos []Symptom
	// Scenario names a scenario of chaos runs that can show the defect. Without Chaos, a cluster does not recover from that scenario,
	// which then runs only on request.
	Scenario string
	// Exemptions say how it shows in the sweep and in explore.
	Exemptions Exemptions
	// Workaround says what an operator can do without another release. It can be empty.
	Workaround string
}

// defect converts the entry of a requirement.
func (e defectEntry) defect(r Requirement, variants []string, p *problems) Defect {
	d := Defect{ID: e.ID, Versions: e.Versions, Effect: e.Effect, Sources: r.Sources, AlsoFails: e.AlsoFails}
	d.FixUnknown = e.FixUnknown
	d.Severe = e.Severe
	d.Workaround = e.Workaround
	d.Exemptions = e.Exemptions
	e.Exemptions.check("defect "+e.ID, p)
	d.Chaos = e.symptoms(p)
	d.Scenario = e.Scenario
	d.FixSource = e.FixSource
	d.checkFixSource(p)
	d.Only = e.Only
	checkConditions(e.Only, "defect "+e.ID+": only", p)
	d.SimulatedIn = e.SimulatedIn
	if d.SimulatedIn == nil {
		d.SimulatedIn = slices.DeleteFunc(release.Lines(), func(line string) bool {
			return !slices.ContainsFunc(d.ranges(), func(r release.Range) bool { return r.ContainsLine(line) })
		})
	}
	if e.ID == "" || e.Effect == "" || len(e.Versions) == 0 {
		p.add("defects: expected id, versions and effect, found %+v", e)
	}
	for _, version := range e.Versions {
		if _, err := release.ParseRange(version); err != nil {
			p.add("defect %s: versions: %v", e.ID, err)
		}
	}
	for _, variant := range expand(e.Checks) {
		if !slices.Contains(variants, variant) {
			p.add("defect %s: checks: expected some of %s, found %q", e.ID, strings.Join(variants, ", "), variant)
		}
		d.Checks = append(d.Checks, r.ID+"."+variant)
	}
	if len(e.Sources) > 0 {
		d.Sources = expandSources(e.Sources, p)
	}
	return d
}

// FailsOn reports whether a check of the requirement fails on a line or a release, and on the reference server of that line too.
func (r Requirement) FailsOn(lineOrRelease, check string) bool {
	return slices.ContainsFunc(r.Defects, func(d Defect) bool {
		found, _ := release.Find(lineOrRelease)
		return slices.Contains(d.Checks, check) && slices.Contains(d.SimulatedIn, found.Line) && d.Affects(found.Version)
	})
}

func (d Defect) ranges() (all release.Ranges) {
	for _, text := range d.Versions {
		if r, err := release.ParseRange(text); err == nil {
			all = append(all, r)
		}
	}
	return all
}

// Releases returns the affected releases for readers: "1.4.1–2.0.3, 2.5.1".
func (d Defect) Releases() string { return d.ranges().String() }

// Affects reports whether a line or a version has the defect. A version that is not known counts as the nearest known release.
func (d Defect) Affects(version string) bool { return d.ranges().Contain(version) }

// FixedIn returns the first release after a version that does not have the defect, "" if all known ones have it.
func (d Defect) FixedIn(version string) string {
	found, _ := release.Find(version)
	for _, later := range releases[slices.Index(releases, found)+1:] {
		if !d.Affects(later.Version) {
			return later.Version
		}
	}
	return ""
}

// Defects returns the defects of all requirements.
func Defects(areas []Area) []Defect {
	var all []Defect
	for _, area := range areas {
		for _, r := range area.Requirements {
			all = append(all, r.Defects...)
		}
	}
	return all
}

// checkDefectIDs reports ids that two defects have, and ids of checks that do not exist.
func checkDefectIDs(areas []Area) error {
	var problems []error
	seen := map[string]bool{}
	checks := map[string]bool{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, check := range r.Checks {
				checks[check] = true
			}
		}
	}
	for _, d := range Defects(areas) {
		if seen[d.ID] {
			problems = append(problems, fmt.Errorf("defect %s: id: expected a new one, found it twice", d.ID))
		}
		seen[d.ID] = true
		for _, check := range d.AlsoFails {
			if !checks[check] {
				problems = append(problems, fmt.Errorf("defect %s: alsoFails: expected the id of a check, found %q", d.ID, check))
			}
		}
	}
	return errors.Join(problems...)
}
