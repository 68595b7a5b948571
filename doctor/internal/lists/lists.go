// Package lists builds the short lists in the findings of doctor.
package lists

import (
	"fmt"
	"slices"
	"strings"
)

// AppendNew appends the values that the list does not have yet.
func AppendNew[T comparable](list []T, values ...T) []T {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

// JoinNew joins two lists with commas.
func JoinNew(a, b string) string {
	split := func(list string) []string { return strings.FieldsFunc(list, func(r rune) bool { return r == ',' }) }
	return strings.Join(AppendNew(split(a), split(b)...), ",")
}

// MostNamed is the number of items that a sentence lists.
const MostNamed = 5

// Enumerate lists the first items.
func Enumerate[T any](items []T) string {
	var texts []string
	for _, item := range items[:min(len(items), MostNamed)] {
		texts = append(texts, fmt.Sprint(item))
	}
	if more := len(items) - MostNamed; more > 0 {
		texts = append(texts, fmt.Sprintf("%d more", more))
	}
	return strings.Join(texts, ", ")
}

// Filter returns a new list with the items to keep.
func Filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(item T) bool { return !keep(item) })
}
