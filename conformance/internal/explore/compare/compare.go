// Package compare finds the differences between the answers of two servers that clients would notice. It sends nothing, and knows no
// release of Nacos.
package compare

import (
	"cmp"
	"slices"
	"strings"
)

// View is what clients depend on in one answer: for each property that it has, the sorted values.
type View map[string][]string

// The properties that are not named after one in the JSON of answers.
const (
	// Outcome is whether the request was accepted.
	Outcome = "outcome"
	// Entries are the instances, services, configurations or accounts that an answer lists.
	Entries = "entries"
	// Status and Text are the HTTP status with the error code, and the exact text of a success or an error.
	Status = "status"
	Text   = "text"
)

// The values of Outcome.
const (
	Accepted  = "accepted"
	Rejected  = "rejected"
	Forbidden = "forbidden"
	notFound  = "not found"
	// NotSent is for a request that needs the id of a configuration which the server does not show.
	NotSent    = "not sent for lack of an id"
	Unanswered = "not answered"
)

// Properties returns the names of all that can differ.
func Properties() []string { return slices.Concat([]string{Outcome, Entries, Status, Text}, compared) }

// Has reports whether the request had this outcome.
func (v View) Has(outcome string) bool { return slices.Contains(v[Outcome], outcome) }

// Difference is a property in which the answers to one step differ.
type Difference struct {
	// Step is the index of the answers.
	Step     int
	Property string
	// Found and Expected are the values that only the first server has, and only the second.
	Found, Expected string
}

// Nothing is the value of a Difference for a server that lacks the property.
const Nothing = "nothing"

// Sequences compares the answers of two servers to the same steps. It also returns the number of steps that it has compared: after a
// write that only one server has accepted, their data differs, and further differences would only follow from that.
func Sequences(found, expected []View, isWrite func(step int) bool) (differences []Difference, steps int) {
	for step := range found {
		for _, property := range differing(found[step], expected[step]) {
			a, b := found[step][property], expected[step][property]
			differences = append(differences, Difference{Step: step, Property: property, Found: onlyIn(a, b), Expected: onlyIn(b, a)})
			if property == Outcome && isWrite(step) {
				return differences, step + 1
			}
		}
	}
	return differences, len(found)
}

// differing returns the properties that differ. Another outcome or other entries explain all further differences.
func differing(found, expected View) (properties []string) {
	for _, property := range Properties() {
		values, isExpected := expected[property]
		switch {
		case slices.Equal(found[property], values):
		case property == Outcome || property == Entries:
			return []string{property}
		case isExpected: // clients ignore a property that they do not know
			properties = append(properties, property)
		}
	}
	return properties
}

// onlyIn describes the values that a has more often than b.
func onlyIn(a, b []string) string {
	rest := slices.Clone(a)
	for _, value := range b {
		if i := slices.Index(rest, value); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return cmp.Or(strings.Join(rest, "; "), Nothing)
}

// HasData reports whether the answer shows something of what an attempt has written, or grants a lock.
func (v View) HasData() bool {
	isOwn := func(entry string) bool { return strings.Contains(entry, OwnName) || strings.Contains(entry, OwnIP) }
	return len(v["content"]) > 0 || slices.Contains(v["result"], "true") || slices.ContainsFunc(v[Entries], isOwn)
}
