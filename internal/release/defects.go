package release

import (
	_ "embed"
	"slices"
	"strings"
)

// defectsText is generated from the catalogue of requirements, which the packages below conformance cannot import.
// Each line has the id of a defect and its ranges.
//
//go:embed defects.txt
var defectsText string

// Ranges are several series of releases.
type Ranges []Range

// WithDefect returns the releases that have a defect of the catalogue. It panics for an unknown id, because all ids are constants.
func WithDefect(id string) Ranges {
	for line := range strings.Lines(defectsText) {
		texts, isDefect := strings.CutPrefix(line, id+" ")
		if !isDefect {
			continue
		}

		var ranges Ranges
		for text := range strings.FieldsSeq(texts) {
			ranges = append(ranges, MustRange(text))
		}
		return ranges
	}
	panic("the catalogue has no defect " + id + ": correct the id, or run make generate")
}

// Contain reports whether a line or a version is in a range. A version that is not known counts as the nearest known release.
func (ranges Ranges) Contain(version string) bool {
	found, _ := Find(version)
	return slices.ContainsFunc(ranges, func(r Range) bool { return r.Contains(found) })
}

// String writes the ranges for readers: "1.4.1–2.0.3, 2.5.1".
func (ranges Ranges) String() string {
	var texts []string
	for _, r := range ranges {
		texts = append(texts, r.String())
	}
	return strings.Join(texts, ", ")
}
