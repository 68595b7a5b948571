package baseline

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// place is an object in an answer, with a value that the object has lost or gained under some name.
type place struct {
	answer        int
	object, value string
}

// NewName returns the new name of a lost property: "load", if each object that had "weight": 2 now has "load": 2.
// It returns "" unless exactly one old name and one new name fit. all has the changes of the whole attempt.
func (f *File) NewName(c Change, all []Change) string {
	if !c.isLoss() {
		return ""
	}

	lost := placesByName(all, Change.isLoss)
	gained := placesByName(all, func(other Change) bool { return other.Kind == NewProperty })
	own := lost[compare.PropertyOf(c.Path)]

	oldNames, newNames := namesWith(own, lost), namesWith(own, gained)
	if len(oldNames) != 1 || len(newNames) != 1 {
		return ""
	}

	changesContent := func(other Change) bool {
		return other.isLoss() && compare.PropertyOf(other.Path) == oldNames[0] && !f.keepsContent(other, newNames[0])
	}
	if slices.ContainsFunc(all, changesContent) {
		return ""
	}
	return newNames[0]
}

// keepsContent reports whether a lost list or object has its content under a new name. Further properties do no harm.
func (f *File) keepsContent(lost Change, newName string) bool {
	onlyCounts := f.isArbitraryPart(lost.Before)
	before, _ := f.facts(lost.Before, onlyCounts)
	after, _ := f.facts(lost.After, onlyCounts)

	newPath := strings.TrimSuffix(lost.Path, compare.PropertyOf(lost.Path)) + newName
	differences := compare.Differences(contentOf(after, newPath), contentOf(before, lost.Path))

	return !slices.ContainsFunc(differences, func(d compare.Difference) bool {
		return d.Kind != compare.Added && f.isFixed(lost.Before, lost.Path+d.Path, d.Expected)
	})
}

// contentOf returns the facts inside a list or an object. Their paths lack the path of that list or object.
func contentOf(facts compare.Facts, outer string) compare.Facts {
	content := compare.Facts{}
	for path, value := range facts {
		if strings.HasPrefix(path, outer+".") || strings.HasPrefix(path, outer+"[") {
			content[strings.TrimPrefix(path, outer)] = value
		}
	}
	return content
}

func (c Change) isLoss() bool { return c.Kind == OfValue && c.New == "" }

func placesByName(all []Change, isWanted func(Change) bool) map[string][]place {
	places := map[string][]place{}
	for _, c := range all {
		if isWanted(c) {
			name := compare.PropertyOf(c.Path)
			places[name] = append(places[name], place{c.Answer, strings.TrimSuffix(c.Path, name), c.Old + c.New})
		}
	}
	return places
}

// namesWith returns the names that have all of the wanted places.
func namesWith(wanted []place, byName map[string][]place) (names []string) {
	for name, places := range byName {
		isMissing := func(p place) bool { return !slices.Contains(places, p) }
		if !slices.ContainsFunc(wanted, isMissing) {
			names = append(names, name)
		}
	}
	return names
}
