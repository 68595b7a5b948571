package requirements

import (
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Nothing in the catalogue is marked as unconfirmed by hand. A release that was not recorded is compared with the last one that was:
// what both have in common is confirmed, and what differs is not. So recording a release confirms its values and fixes at once.

// markUnconfirmed marks the values that no recorded release has.
func markUnconfirmed(values map[string]Value) {
	for _, r := range releases {
		if r.Recorded {
			continue
		}

		value, exists := values[r.Version]
		if exists && !reflect.DeepEqual(value, values[r.LastRecorded().Version]) {
			value.Unconfirmed = true
			values[r.Version] = value
		}
	}
}

// Qualified returns a text about the value, and says after it if no run has confirmed the value.
func (v Value) Qualified(text string) string {
	if !v.Unconfirmed || text == "" {
		return text
	}
	return text + " (announced; no run has confirmed it)"
}

// MayRemainIn reports whether a line or a version is not listed with the defect, although no run has shown that it is gone.
func (d Defect) MayRemainIn(version string) bool {
	found, isKnown := release.Find(version)
	_, hadIt := d.lastAffected(found)
	return isKnown && hadIt && !d.Affects(version) && (d.FixUnknown || d.Affects(found.LastRecorded().Version))
}

// lastAffected returns the last release up to the given one that has the defect.
func (d Defect) lastAffected(upTo release.Release) (r release.Release, found bool) {
	ranges := d.ranges()
	for _, earlier := range slices.Backward(releases[:slices.Index(releases, upTo)+1]) {
		if ranges.Contain(earlier.Version) {
			return earlier, true
		}
	}
	return r, false
}

// checkFixSource reports a fix without a run that lacks its source, and the source of a fix that has a run.
func (d Defect) checkFixSource(p *problems) {
	isAnnounced := !d.FixUnknown && slices.ContainsFunc(d.ranges(), func(r release.Range) bool {
		return d.MayRemainIn(d.FixedIn(r.Last().Version))
	})
	switch {
	case isAnnounced && d.FixSource == "":
		p.add("defect %s: expected fixSource or fixUnknown, because no run has confirmed the fix, found neither", d.ID)
	case !isAnnounced && d.FixSource != "":
		p.add("defect %s: expected fixSource only for a fix in a release that was not recorded, found %q", d.ID, d.FixSource)
	}
}

// presumedFixed returns the defects of earlier releases that a version may still have; see Defect.MayRemainIn.
func presumedFixed(version string) (fixes []KnownDefect) {
	areas, _ := Load() // KnownDefects returns the error
	found, _ := release.Find(version)
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, d := range r.Defects {
				if last, _ := d.lastAffected(found); d.MayRemainIn(version) {
					fix := r.known(d, last.Version)
					fix.PresumedFixed = true
					fixes = append(fixes, fix)
				}
			}
		}
	}
	return fixes
}

// unrecordedReleases is a sentence for generated pages.
func unrecordedReleases() string {
	var names []string
	for _, r := range releases {
		if !r.Recorded {
			names = append(names, r.Version)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "No run has examined " + strings.Join(names, ", ") + ".\n" +
		"Each is presumed to behave as the release before it, unless a change was announced.\n\n"
}
