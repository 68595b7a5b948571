package baseline

import (
	"regexp"
	"slices"
	"strings"
)

// entryNames matches the names of the entries in a path.
var entryNames = regexp.MustCompile(`\[[^[]*\]`)

// general returns a path without the names of its entries.
func general(path string) string { return entryNames.ReplaceAllString(path, "[]") }

// set has properties or lists, each with the route that shows it.
type set map[string]bool

func (s set) add(a Answer, path string)      { s[a.Route+" "+general(path)] = true }
func (s set) has(a Answer, path string) bool { return s[a.Route+" "+general(path)] }

func (s set) hasRoute(a Answer) bool {
	for key := range s {
		if strings.HasPrefix(key, a.Route+" ") {
			return true
		}
	}
	return false
}

// OrderSamples is how many further sets of random names show whether a list has a fixed order. With six, a list in the order of a
// hash map seems to change its order in fewer than one of 10,000 comparisons.
const OrderSamples = 6

// NoteOrders remembers the lists that the attempts at one case show with the same entries in different orders, and the lists for which
// there are enough attempts to tell.
func (f *File) NoteOrders(attempts []Attempt) {
	if len(attempts) < 2 {
		return
	}

	first := attempts[0].answers()
	if len(attempts) > OrderSamples {
		f.noteSampled(first)
	}

	for _, other := range attempts[1:] {
		for i, answer := range other.answers() {
			if i < len(first) && answer.Route == first[i].Route && !answer.isSame(first[i]) {
				f.noteOrders(first[i], answer)
			}
		}
	}
}

// UnsampledLists returns a name for each list of an answer that has several entries, and of which it is not known whether it has an order.
func (f *File) UnsampledLists(a Answer) (names []string) {
	_, orders := f.facts(a, false)
	for list, entries := range orders {
		if len(entries) > 1 && !f.isUnordered(a, list) && !f.isSampled(a, list) {
			names = append(names, a.Route+" "+general(list))
		}
	}
	return names
}

func (f *File) isSampled(a Answer, list string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.Sampled.has(a, list)
}

func (f *File) noteSampled(answers []Answer) {
	f.mu.Lock()
	defer f.mu.Unlock()

	for _, a := range answers {
		_, orders := f.facts(a, false)
		for list, names := range orders {
			if len(names) > 1 {
				f.Sampled.add(a, list)
			}
		}
	}
}

func (f *File) noteOrders(a, b Answer) {
	if a.HasTagFilter { // its order says nothing about the other requests of the route
		return
	}

	_, ordersOfA := f.facts(a, false)
	_, ordersOfB := f.facts(b, false)

	f.mu.Lock()
	defer f.mu.Unlock()
	for list, names := range ordersOfA {
		if !slices.Equal(names, ordersOfB[list]) && haveSameEntries(names, ordersOfB[list]) {
			f.Unordered.add(a, list)
		}
	}
}

// isUnordered reports whether a list of a route has no fixed order. The empty path stands for any list.
func (f *File) isUnordered(a Answer, list string) bool {
	rows := f.Rules.masksFor(a)
	if slices.ContainsFunc(rows, func(m *mask) bool { return m.isUnordered != nil && m.isUnordered(f.Rules, a) }) {
		return true
	}
	if !rows.has(learnedOrder) {
		return false
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if list == "" {
		return f.Unordered.hasRoute(a)
	}
	return f.Unordered.has(a, list)
}
