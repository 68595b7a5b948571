package compare

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Kind is the way in which a fact differs.
type Kind int

const (
	OtherEntries Kind = iota // a list has more or fewer copies of an entry
	Missing                  // only the expected answer has the property
	OtherValue
	Added // only the found answer has the property or the list
)

// Difference is a fact in which two answers differ.
type Difference struct {
	Path string
	Kind Kind
	// Found and Expected are the values. For an entry they are the numbers of its copies.
	Found, Expected string
}

// Differences returns the facts that differ, in the order of their paths, but entries first. It leaves out the content of an entry that
// differs, and of a list that only the found answer has.
func Differences(found, expected Facts) (all []Difference) {
	if maps.Equal(found, expected) {
		return nil
	}

	paths := slices.Concat(slices.Collect(maps.Keys(expected)), slices.Collect(maps.Keys(found)))
	slices.Sort(paths)

	var entries, properties []Difference
	var inOneAnswer []string
	for _, path := range slices.Compact(paths) {
		d, differs := differenceAt(path, found, expected)
		isContent := slices.ContainsFunc(inOneAnswer, func(outer string) bool {
			return strings.HasPrefix(path, outer+".") || (strings.HasPrefix(path, outer+"[") && expected[path] == "")
		})
		if !differs || isContent {
			continue
		}

		if d.Kind != OtherValue {
			inOneAnswer = append(inOneAnswer, path)
		}
		if d.Kind == OtherEntries {
			entries = append(entries, d)
		} else {
			properties = append(properties, d)
		}
	}
	return append(entries, properties...)
}

func differenceAt(path string, found, expected Facts) (_ Difference, differs bool) {
	value, isFound := found[path]
	wanted, isExpected := expected[path]
	d := Difference{Path: path, Found: value, Expected: wanted}

	switch {
	case isFound == isExpected && value == wanted:
		return d, false
	case IsEntry(path):
		d.Kind = OtherEntries
		d.Found = cmp.Or(value, "0")
		d.Expected = cmp.Or(wanted, "0")
	case !isFound:
		d.Kind = Missing
	case !isExpected:
		d.Kind = Added
	default:
		d.Kind = OtherValue
	}
	return d, true
}
