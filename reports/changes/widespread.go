package changes

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// This file is about a header or a property that changes on many routes, as after an upgrade of a framework.

// ManyRoutes is the number of routes that make a change widespread. Fewer routes can be the versions of one operation.
const ManyRoutes = 5

// ContentType is the name that this header has among the properties of an answer.
const ContentType = "header Content-Type"

// Absent is the value of a replacement for a property that an answer lacks.
const Absent = "absent"

// Replacement is a header or a property with its value in the baseline and its value now. The values are JSON.
// If one of them is Absent, the other is only a type, such as {a text}.
type Replacement struct {
	Property string `json:"property"`
	From     string `json:"from"`
	To       string `json:"to"`
}

// ReplacementsToAccept returns the replacements for an expectations file. They have the new name of a property, so that they do not
// accept its loss.
func ReplacementsToAccept(d Difference) []Replacement {
	all := slices.Clone(d.Replacements)
	for i := range all {
		if d.RenamedTo != "" {
			all[i].To = "renamed to " + d.RenamedTo
		}
	}
	return all
}

// Widespread has the headers and properties that have the same replacement on ManyRoutes.
type Widespread map[string]bool

// FindWidespread looks at the differences of a whole run.
func FindWidespread(all []Difference) Widespread {
	found := Widespread{}
	routes := map[Replacement][]string{}

	for _, d := range all {
		route := d.answer().Route
		for _, r := range d.Replacements {
			if !found[r.Property] && !slices.Contains(routes[r], route) {
				routes[r] = append(routes[r], route)
				found[r.Property] = len(routes[r]) >= ManyRoutes
			}
		}
	}
	return found
}

// Has reports whether a difference has nothing but widespread changes.
func (w Widespread) Has(d Difference) bool {
	return len(d.Replacements) > 0 && !slices.ContainsFunc(d.Replacements, func(r Replacement) bool { return !w[r.Property] })
}

// explainWording adds the error answers to the entry of a widespread header or property.
//
// In an error answer, a changed header counts only as a new wording, which does not fail the run. Entries are separated by their
// outcome, so those answers would otherwise make a second entry with the same title.
func explainWording(all []*Member) {
	widespread := lists.Filter(all, func(d *Member) bool {
		isOnlyHeader := len(d.Replacements) == 1 && d.answer().Property == ContentType // a narrow selection has too few routes
		return d.leader == nil && (d.isWidespread || isOnlyHeader)
	})

	for _, alike := range lists.GroupBy(widespread, func(d *Member) string { return d.answer().Property }) {
		at := slices.IndexFunc(alike, func(d *Member) bool { return d.Kind == ChangedBehaviour })
		for _, d := range alike {
			if at >= 0 && d.Kind == NewWording && !d.Fails {
				d.leader = alike[at]
			}
		}
	}
}

// phraseWithValues describes a widespread change with its old and its new value. A route with other values than the rest then gets a
// sentence of its own, and so a confirmation of its own.
func (a AnswerChange) phraseWithValues() phrase {
	const longest = 60
	quoted := func(value string) string { return "`" + plaintext.Cut(value, longest) + "`" }
	return phrase{verb: "returns " + a.Property + " as " + quoted(a.After.Value) + " instead of " + quoted(a.Before.Value)}
}
