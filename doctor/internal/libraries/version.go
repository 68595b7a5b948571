// Package libraries knows the defects of client libraries and frameworks by their versions. The defects of Nacos servers are in
// the catalogue of requirements.
package libraries

import (
	"slices"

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
