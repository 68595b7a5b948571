package requirements

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// releases are the known releases of Nacos, oldest first.
var releases = release.All()

// windows are the named windows of an area, by name and by the line or release at which they begin.
type windows map[string]map[string]Window

// values returns the value of every release. Releases that serve none of the variants need no entry.
func (e entry) values(variants []string, named windows, p *problems) map[string]Value {
	current := lineEntry{Expected: e.Expected, Window: e.Window, Values: e.Values}
	found := !reflect.DeepEqual(current, lineEntry{})
	if found == (len(e.Lines) > 0) {
		p.add("expected either one value for all lines (expected) or values by line (lines)")
		return nil
	}
	checkLines(e.Lines, "lines", p)
	e.checkInCluster(variants, named, p)
	all := make(map[string]Value, len(releases))
	features := featuresOf(variants)
	var single Value
	unchecked := found
	reported := false
	for _, r := range releases {
		missing := missingAPI(features, r)
		if entry, given := beginningAt(e.Lines, r); given {
			if missing != "" {
				p.add("line %s: expected no value, because %s is not served by default, found one", nameOf(r), missing)
			}
			if reflect.DeepEqual(entry, current) {
				p.add("line %s: expected a value only where it differs from the line before, found the same", nameOf(r))
			}
			current = entry
			found = true
			unchecked = true
		}
		switch {
		case missing != "":
			all[r.Version] = Value{NotApplicable: missing + " is not served by default", LacksAPI: true}
			continue
		case !found && !reported:
			p.add("line %s: expected a value or the reason for having none (notApplicable, notTested), found nothing", nameOf(r))
			reported = true
		case unchecked:
			current.check(r, variants, named, p)
			unchecked = false
			single = current.on(r, e.ID, named)
		case named[current.Window] != nil: // only a named window changes between two entries
			single = current.on(r, e.ID, named)
		}
		value := single
		value.InCluster = e.valueInCluster(r, value, named)
		all[r.Version] = value
	}
	markUnconfirmed(all)
	return all
}

func (l lineEntry) check(r release.Release, variants []string, named windows, p *problems) {
	line, given := nameOf(r), 0
	for _, text := range []string{l.Expected, l.NotApplicable, l.NotTested} {
		if text != "" {
			given++
		}
	}
	if given != 1 {
		p.add("line %s: expected one of expected, notApplicable and notTested, found %d", line, given)
	}
	if l.Expected == "" && (l.Window != "" || l.Values != nil || l.ExceptChecks != nil) {
		p.add("line %s: expected window, values and exceptChecks only beside expected, found them without", line)
	}
	if strings.Contains(l.Expected, "{window}") != (l.Window != "") {
		p.add("line %s: expected {window} in the expected value exactly where there is a window, found %q", line, l.Expected)
	}
	for _, variant := range expand(l.ExceptChecks) {
		if !slices.Contains(variants, variant) {
			p.add("line %s: exceptChecks: expected some of %s, found %q", line, strings.Join(variants, ", "), variant)
		}
	}
	if byLine, isNamed := named[l.Window]; isNamed {
		if _, found := at(byLine, r); !found {
			p.add("line %s: expected a window that starts at this line or before, found %q", line, l.Window)
		}
	} else if _, valid := parseWindow(l.Window); !valid && l.Window != "" {
		p.add(`line %s: window: expected an interval such as "(15s, 20.6s]" or the name of a window, found %q`, line, l.Window)
	}
}

// on returns the value for one release, with the short names replaced.
func (l lineEntry) on(r release.Release, id string, named windows) Value {
	v := Value{Expected: l.Expected, Values: l.Values, NotApplicable: l.NotApplicable, NotTested: l.NotTested}
	for _, variant := range expand(l.ExceptChecks) {
		v.ExceptChecks = append(v.ExceptChecks, id+"."+variant)
	}
	if byLine, isNamed := named[l.Window]; isNamed {
		v.Window, _ = at(byLine, r)
	} else if l.Window != "" {
		v.Window, _ = parseWindow(l.Window)
	}
	v.Expected = strings.ReplaceAll(v.Expected, "{window}", v.Window.words())
	return v
}

// at returns the value of a release, from the last entry up to it.
func at[T any](entries map[string]T, r release.Release) (value T, found bool) {
	latest := -1
	for key, entry := range entries {
		begin, isKnown := beginnings[key]
		if isKnown && latest < begin && begin <= beginnings[r.Version] {
			latest = begin
			value = entry
		}
	}
	return value, latest >= 0
}

// beginnings has the index in releases of each version, and of the first release of each line.
var beginnings = func() map[string]int {
	all := map[string]int{}
	for i, r := range releases {
		all[r.Version] = i
		all[nameOf(r)] = i
	}
	return all
}()

// beginningAt returns the entry that begins at a release: its own, or that of the line whose first release it is.
func beginningAt[T any](entries map[string]T, r release.Release) (value T, found bool) {
	value, found = entries[r.Version]
	if !found && len(entries) > 0 {
		value, found = entries[nameOf(r)]
	}
	return value, found
}

// nameOf returns the line for the first release of a line, and the version for others.
func nameOf(r release.Release) string {
	if r.BeginsLine() {
		return r.Line
	}
	return r.Version
}

// checkLines reports keys that are neither lines nor known releases, and two keys for one release.
func checkLines[T any](entries map[string]T, what string, p *problems) {
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		i := slices.IndexFunc(releases, func(r release.Release) bool { return r.Version == key || r.Line == key })
		if i < 0 {
			p.add("%s: expected lines out of %s, or known releases, found %q", what, strings.Join(release.Lines(), ", "), key)
		} else if _, twice := entries[releases[i].Version]; twice && key != releases[i].Version {
			p.add("%s: expected either %s or its first release %s, found both", what, key, releases[i].Version)
		}
	}
}

// On returns the value for a line or a release. A version that is not known has the value of the nearest known release.
func (r Requirement) On(lineOrRelease string) Value {
	found, _ := release.Find(lineOrRelease)
	return r.Releases[found.Version]
}
