// Package generic has the two functions that the packages of snapshots miss in the standard library.
package generic

import (
	"slices"
)

// Deref returns *p, or the fallback if p is nil.
func Deref[T any](p *T, fallback T) T {
	if p == nil {
		return fallback
	}
	return *p
}

// SortedSet sorts names in place, and removes the duplicates.
func SortedSet(names []string) []string {
	slices.Sort(names)
	return slices.Compact(names)
}
