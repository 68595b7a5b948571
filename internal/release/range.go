package release

import (
	"fmt"
	"slices"
	"strings"
)

// Range is a series of consecutive releases. It is written as a release ("2.5.1"), a line ("2.5"), or with a first and a last one
// ("2.2.0..2.3.2", "2.0..3.0"), of which one may be left out ("2.4.0..", "..2.0.3").
type Range struct {
	first, last int // in the table
	// endsWithRelease is false if the range also holds for releases of its last line that the table does not know.
	endsWithRelease bool
}

// ParseRange reads a range. Its releases must be in the table.
func ParseRange(text string) (Range, error) {
	from, to, isPair := strings.Cut(text, "..")
	if !isPair {
		to = from
	}
	first, _ := span(from)
	_, last := span(to)
	if first < 0 || last < first || from+to == "" {
		return Range{}, fmt.Errorf("expected a line (%s), a known release such as 2.5.1, or a range such as 2.2.0..2.3.2, found %q",
			strings.Join(Lines(), ", "), text)
	}
	return Range{first: first, last: last, endsWithRelease: table[last].Version == to}, nil
}

// MustRange is ParseRange for constants. It panics on an error.
func MustRange(text string) Range {
	r, err := ParseRange(text)
	if err != nil {
		panic(err)
	}
	return r
}

// span returns the positions of the first and the last release of a name, -1 if it has none. The empty name has all.
func span(name string) (first, last int) {
	first = -1
	last = -1
	for i, r := range table {
		if name == "" || r.Version == name || r.Line == name {
			if first < 0 {
				first = i
			}
			last = i
		}
	}
	return first, last
}

// Contains reports whether the release is in the range.
func (r Range) Contains(release Release) bool {
	at := release.position()
	return r.first <= at && at <= r.last
}

// ContainsLine reports whether the range contains the release that stands for a line, and all later ones of that line. One that
// ends with a release of the line does not, because the next one may differ.
func (r Range) ContainsLine(line string) bool {
	release, found := Find(line)
	return found && r.Contains(release) && !(r.endsWithRelease && r.Last().Line == line)
}

// First returns the oldest release of the range.
func (r Range) First() Release { return table[r.first] }

// Last returns the newest known release of the range.
func (r Range) Last() Release { return table[r.last] }

// String writes the range for readers: "2.2.0–2.3.2", "2.4.0 and later", "2.0.0–2.5.2 and presumably up to 2.5.5".
func (r Range) String() string {
	recorded := r
	recorded.last = slices.Index(table, r.Last().LastRecorded())
	switch {
	case r.last == len(table)-1 && !r.endsWithRelease:
		return r.First().Version + " and later"
	case recorded.last < r.first:
		return "presumably " + r.ends()
	case recorded.last < r.last:
		return recorded.ends() + " and presumably up to " + r.Last().Version
	}
	return r.ends()
}

func (r Range) ends() string {
	if r.first == r.last {
		return r.First().Version
	}
	return r.First().Version + "–" + r.Last().Version
}
