package baseline

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
)

// place is an object in an answer, with a value that the object has lost or gained under some name.
type place struct {
	answer        int
	object, value string
}

// NewName returns the name under which each object that has lost the property of a change now has its value, or "".
// all has the changes of the whole attempt. No other lost property, and no other new name, may fit.
func NewName(c Change, all []Change) string {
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
	return newNames[0]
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
