// Package lists has the operations on slices that package slices lacks. No function changes its argument.
package lists

import (
	"cmp"
	"maps"
	"slices"
)

// Filter returns the wanted items.
func Filter[T any](all []T, isWanted func(T) bool) []T {
	wanted := all[:0:0] // an empty list stays a list in JSON
	for _, item := range all {
		if isWanted(item) {
			wanted = append(wanted, item)
		}
	}
	return wanted
}

// GroupBy keeps the order in which the keys and the items come.
func GroupBy[T any, K comparable](all []T, keyOf func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, item := range all {
		key := keyOf(item)
		if _, isKnown := index[key]; !isKnown {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], item)
	}
	return groups
}

// Distinct returns the different values of a part of the items, in the order in which they come.
func Distinct[T any](all []T, part func(T) string) (values []string) {
	for _, alike := range GroupBy(all, part) {
		values = append(values, part(alike[0]))
	}
	return values
}

// ByFrequency returns the different values of a part of the items, the most frequent first, without the empty value.
func ByFrequency[T any](all []T, part func(T) string) []string {
	counts := map[string]int{}
	for _, item := range all {
		counts[part(item)]++
	}
	delete(counts, "")

	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
}

// FalseFirst compares two conditions for a sort.
func FalseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// Unique returns each value once, in the order of its first occurrence.
func Unique[T comparable](all []T) (values []T) {
	for _, group := range GroupBy(all, func(value T) T { return value }) {
		values = append(values, group[0])
	}
	return values
}
