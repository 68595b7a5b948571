// Package libraries knows the defects of client libraries and frameworks by their versions. The defects of Nacos servers are in
// the catalogue of requirements.
package libraries

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Major returns the major version, 0 if the text is no version.
func Major(version string) int {
	numbers := release.Numbers(version)
	if len(numbers) == 0 || numbers[0] > 9 {
		return 0
	}
	return numbers[0]
}

// IsAtLeast compares a version of a client library, which can have four numbers, with some numbers.
func IsAtLeast(version string, least ...int) bool {
	return slices.Compare(release.Numbers(version), least) >= 0
}

// IsBetween reports whether a version is first, last, or one between them.
func IsBetween(version, first, last string) bool {
	return IsAtLeast(version, release.Numbers(first)...) && IsAtLeast(last, release.Numbers(version)...)
}

// IsAmong reports whether a version is in one of some ranges, which are written as in Defect.Versions. A single number, such as
// the 1 of any client over HTTP, is only in a range that is just this number.
func IsAmong(version, ranges string) bool {
	numbers := release.Numbers(version)
	if len(numbers) < 2 {
		return slices.Contains(strings.Fields(ranges), version)
	}

	for text := range strings.FieldsSeq(ranges) {
		first, last, isRange := strings.Cut(text, "..")
		if !isRange {
			last = first
		}

		end := release.Numbers(last)
		start := numbers[:min(len(numbers), len(end))]
		if IsAtLeast(version, release.Numbers(first)...) && slices.Compare(start, end) <= 0 {
			return true
		}
	}
	return false
}
