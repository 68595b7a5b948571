package requirements

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Defect is what some releases of Nacos do wrong.
type Defect struct {
	ID string
	// Versions are release lines ("2.5") or single releases ("2.5.1").
	Versions []string
	// Effect is a sentence about what users notice.
	Effect string
	// Sources are the documents, code and measurements that show the defect.
	Sources []string
	// Checks are the ids of the checks that fail on these versions. There are none if the requirement accepts the defect.
	Checks []string
}

var release = regexp.MustCompile(`^\d+\.\d+\.\d+$`)

// defect converts the entry of a requirement.
func (e defectEntry) defect(r Requirement, variants []string, p *problems) Defect {
	d := Defect{ID: e.ID, Versions: e.Versions, Effect: e.Effect, Sources: r.Sources}
	if e.ID == "" || e.Effect == "" || len(e.Versions) == 0 {
		p.add("defects: expected id, versions and effect, found %+v", e)
	}
	for _, version := range e.Versions {
		if !slices.Contains(lines, version) && !release.MatchString(version) {
			p.add("defect %s: versions: expected some of %s, or releases such as 2.5.1, found %q", e.ID, strings.Join(lines, ", "), version)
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

// FailsOn reports whether a check of the requirement fails on a whole release line, and so on its reference server too.
func (r Requirement) FailsOn(line, check string) bool {
	return slices.ContainsFunc(r.Defects, func(d Defect) bool {
		return slices.Contains(d.Versions, line) && slices.Contains(d.Checks, check)
	})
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

// checkDefectIDs reports ids that two defects have.
func checkDefectIDs(areas []Area) error {
	var problems []error
	seen := map[string]bool{}
	for _, d := range Defects(areas) {
		if seen[d.ID] {
			problems = append(problems, fmt.Errorf("defect %s: id: expected a new one, found it twice", d.ID))
		}
		seen[d.ID] = true
	}
	return errors.Join(problems...)
}
