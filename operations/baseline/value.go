package baseline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// location names a fact of an attempt, as Answer and Path of a Change do.
type location struct {
	answer int
	path   string
}

func (l location) String() string {
	name := cmp.Or(l.path, "status")
	if l.answer == 0 {
		return name
	}
	return fmt.Sprintf("%s of read %d", name, l.answer)
}

// Value returns what the attempts answer at the places of some changes, as a short text that is the same in each run of a build.
// Expectations files store the text, so its form must stay.
func (f *File) Value(changes []Change, attempts []Attempt) string {
	const longest = 200
	values := map[location][]string{}
	for _, attempt := range attempts {
		for at, value := range f.newFacts(changes, attempt) {
			values[at] = append(values[at], value)
		}
	}

	inOrder := func(a, b location) int { return cmp.Or(cmp.Compare(a.answer, b.answer), cmp.Compare(a.path, b.path)) }
	var parts []string
	for _, at := range slices.SortedFunc(maps.Keys(values), inOrder) {
		if 2*len(values[at]) > len(attempts) {
			parts = append(parts, fmt.Sprintf("%s is %s", at, usualValue(values[at])))
		}
	}
	return plaintext.Line(compare.Abbreviate(cmp.Or(strings.Join(parts, "; "), varies), longest))
}

// usualValue returns the value of the last attempt, which has waited longest. It allows one other value, because an earlier attempt
// may have read too early.
func usualValue(values []string) string {
	last := values[len(values)-1]
	equal := len(lists.Filter(values, func(value string) bool { return value == last }))

	if equal < len(values)-1 || 2*equal <= len(values) {
		return varies
	}
	return cmp.Or(last, "a list")
}

// newFacts returns the facts that have changed, with the facts that a comparison leaves out because of those changes: the content of a new
// entry, the body with another status, and the effect of another outcome.
func (f *File) newFacts(changes []Change, attempt Attempt) map[location]string {
	all := map[location]string{}
	for i, answer := range f.answersOf(attempt) {
		facts, orders := f.facts(answer, f.isArbitraryPart(answer))
		addContent := func(prefix string) {
			for path, value := range facts {
				if strings.HasPrefix(path, prefix) && f.isFixed(answer, path, value) {
					all[location{i, path}] = value
				}
			}
		}

		for _, c := range changes {
			_, exists := facts[c.Path]
			switch {
			case c.Answer != i && !c.hidesReads:
			case c.Kind == OfStatus:
				all[location{i, ""}] = fmt.Sprintf("%s (%s)", answer.status(), answer.Outcome)
				addContent("")
			case c.Kind == OfOrder:
				all[location{i, c.Path}] = strings.Join(orders[c.Path], ", ")
			case c.Kind == OfDelay:
				all[location{i, c.Path}] = c.New
			case c.shifted != "":
				all[location{i, c.Path}] = describeOffset(answer.Offsets[c.shifted])
			case !exists:
				all[location{i, c.Path}] = "absent"
			default:
				all[location{i, c.Path}] = facts[c.Path]
				addContent(c.Path + ".")
				addContent(c.Path + "[")
			}
		}
	}
	return all
}

// isFixed is false for a fact that can vary between two runs, and for a wording that the tiers leave to the server.
func (f *File) isFixed(a Answer, path, value string) bool {
	if isWording(compare.Difference{Path: path, Kind: compare.OtherValue, Found: value}, a) && !slices.Contains(f.Selection.Tiers, "strict") {
		return false
	}
	return !isRelation(value) && !f.varying().has(a, path)
}
