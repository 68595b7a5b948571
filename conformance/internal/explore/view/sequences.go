// Package view has what clients depend on in the answers to a sequence, and names the differences between two servers by property.
package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// View is what clients depend on in one answer.
type View compare.Facts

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
	Accepted  = string(compare.Accepted)
	Rejected  = "rejected"
	Forbidden = string(compare.Forbidden)
	notFound  = "not found"
	// NotSent is for a request that needs the id of a configuration which the server does not show.
	NotSent    = "not sent for lack of an id"
	Unanswered = string(compare.Unanswered)
)

// Properties returns the names of all that can differ.
func Properties() []string {
	return slices.Concat([]string{Outcome, Entries, Status, Text}, compare.InSequences)
}

// Has reports whether the request had this outcome.
func (v View) Has(outcome string) bool { return v[Outcome] == outcome }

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
		for _, d := range differing(found[step], expected[step]) {
			d.Step = step
			differences = append(differences, d)
			if d.Property == Outcome && isWrite(step) {
				return differences, step + 1
			}
		}
	}
	return differences, len(found)
}

// Agree reports whether two answers have the same outcome, the same entries, and the same values of a property.
func Agree(a, b View, property string) bool {
	matters := func(d Difference) bool { return slices.Contains([]string{Outcome, Entries, property}, d.Property) }
	return !slices.ContainsFunc(slices.Concat(differing(a, b), differing(b, a)), matters)
}

// differing returns a difference for each property. Another outcome or other entries explain all further differences.
func differing(found, expected View) (all []Difference) {
	onlyFound, onlyExpected := map[string][]string{}, map[string][]string{}
	for _, d := range compare.Differences(compare.Facts(found), compare.Facts(expected)) {
		property, foundText, expectedText := describe(d)
		if property != "" {
			onlyFound[property] = append(onlyFound[property], foundText)
			onlyExpected[property] = append(onlyExpected[property], expectedText)
		}
	}

	for _, property := range Properties() {
		if onlyFound[property] == nil {
			continue
		}

		d := Difference{Property: property, Found: join(onlyFound[property]), Expected: join(onlyExpected[property])}
		if property == Outcome || property == Entries {
			return []Difference{d}
		}
		all = append(all, d)
	}
	return all
}

// describe returns the property of a difference, and what each server has alone. The property is empty if clients would not notice.
func describe(d compare.Difference) (property, found, expected string) {
	name := compare.PropertyOf(d.Path)
	isList := d.Found == "" && d.Expected == ""

	switch {
	case d.Kind == compare.OtherEntries:
		return Entries, copiesOf(d.Path, d.Found), copiesOf(d.Path, d.Expected)
	case isList && d.Kind == compare.Added: // clients tell an empty list from a missing one
		return Entries, "the list " + name, ""
	case isList:
		return Entries, "", "the list " + name
	case d.Kind == compare.Added: // clients ignore a property that they do not know
		return "", "", ""
	}

	found, expected = labelled(d.Path, d.Found), labelled(d.Path, d.Expected)
	if found == expected {
		return "", "", ""
	}
	return name, found, expected
}

func copiesOf(entry, copies string) string {
	switch copies {
	case "0":
		return ""
	case "1":
		return entry
	}
	return copies + " times " + entry
}

// labelled puts the entry that a value is part of before the value. It returns "" for a value that clients take for absent.
func labelled(path, value string) string {
	if value == "" || value == empty {
		return ""
	}
	if end := strings.LastIndex(path, "]"); end >= 0 {
		return path[:end+1] + ": " + value
	}
	return value
}

func join(values []string) string {
	values = slices.DeleteFunc(values, func(value string) bool { return value == "" })
	return cmp.Or(strings.Join(values, "; "), Nothing)
}

// HasData reports whether the answer shows something of what an attempt has written, or grants a lock.
func (v View) HasData() bool {
	for path, value := range v {
		isOwn := compare.IsEntry(path) && (strings.Contains(path, OwnName) || strings.Contains(path, OwnIP))
		name := compare.PropertyOf(path)
		if isOwn || (name == "content" && value != empty) || (name == "result" && value == "true") {
			return true
		}
	}
	return false
}
