package requirements

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// KnownDefect is a defect as one release has it.
type KnownDefect struct {
	Defect
	// Requirement is the id of the requirement that the defect belongs to, and Level and Tier are those of that requirement.
	Requirement, Level string
	Tier               Tier
	// Fixed is the first later release without the defect, "" if there is none.
	Fixed string
	// Removed is true if that release no longer serves the API that the defect is in.
	Removed bool
	// FixUnconfirmed is true if no run has shown that this release is without the defect.
	FixUnconfirmed bool
	// PresumedFixed is true if the release is Fixed or a later one, and has the defect only if that unconfirmed fix is missing.
	PresumedFixed bool
}

// Remedy is a sentence about the release that ends the defect.
func (d KnownDefect) Remedy() string {
	switch {
	case d.Fixed == "":
		return "No known release fixes it."
	case d.Removed:
		return "It ends with " + d.Fixed + ", which no longer serves this API."
	case d.FixUnknown:
		return "Whether " + d.Fixed + " and later releases have it is not known."
	case d.FixUnconfirmed:
		return d.FixSource + " that " + d.Fixed + " fixes it; no run has confirmed that."
	}
	return "Fixed in " + d.Fixed + "."
}

// KnownDefects returns the defects of a version as a server reports it, or of a line, the most important first. A version that is
// not known has those of the nearest known release, and a text that is no version of Nacos has none.
func KnownDefects(version string) ([]KnownDefect, error) {
	areas, err := Load()
	if err != nil {
		return nil, err
	}
	var known []KnownDefect
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, d := range r.Defects {
				if d.Affects(version) {
					known = append(known, r.known(d, version))
				}
			}
		}
	}
	slices.SortStableFunc(known, func(a, b KnownDefect) int { return cmp.Compare(rank(a.Tier, a.Level), rank(b.Tier, b.Level)) })
	return known, nil
}

// Remedy is a sentence about the release that ends a defect of the requirement for the oldest release that has it.
func (r Requirement) Remedy(d Defect) string {
	return r.known(d, d.ranges()[0].First().Version).Remedy()
}

func (r Requirement) known(d Defect, version string) KnownDefect {
	fixed := d.FixedIn(version)
	checks := d.Checks
	if len(checks) == 0 {
		checks = r.Checks
	}
	var variants []string
	for _, check := range checks {
		variants = append(variants, strings.TrimPrefix(check, r.ID+"."))
	}
	successor, isFixed := release.Find(fixed)
	last, _ := d.lastAffected(successor)
	// A defect that outlasts the APIs of the checks is in another API too.
	features := featuresOf(variants)
	removed := isFixed && missingAPI(features, successor) != "" && missingAPI(features, last) == ""
	return KnownDefect{
		Defect: d, Requirement: r.ID, Level: r.Level, Tier: r.Tier,
		Fixed: fixed, Removed: removed, FixUnconfirmed: !removed && d.MayRemainIn(fixed),
	}
}

// rank is smaller for what is more important.
func rank(tier Tier, level string) int {
	levels := []string{"MUST", "SHOULD", "MAY"}
	return slices.Index(Tiers, tier)*len(levels) + slices.Index(levels, level)
}
