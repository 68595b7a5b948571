// Package changes has the rules of a run with a baseline that need no server: which differences are accepted, and which of them are one
// change. The entries of the resulting list decide what a run repeats, and package reports renders them.
//
// It lies below reports, because a stored event log has only the differences, and must still give its list.
//
// explain.go and consequences.go find the differences that follow from others, group.go and errors.go group the rest, and title.go
// words them.
package changes

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// Entry is one change: all that one edit of the server has probably changed.
type Entry struct {
	// Number counts from 1, and is the same in all reports.
	Number int
	Title  string
	// Word is the outcome, or says why the entry has no effect on the verdict.
	Word   string
	Impact Impact
	// Differences begin with the best example. An entry for checks that no changed answer explains has none.
	Differences []*Member
	// Results has the ids of the checks that have an unexpected result of their own, besides their differences.
	Results []string
	// NeedsEarlierRequests is true if a fresh server does not show the example.
	NeedsEarlierRequests bool

	// claims have the differences that follow no other difference, and then the consequences of those.
	claims []claim
}

// Member is a difference in an entry.
type Member struct {
	Difference
	// leader is the difference that explains this difference, or nil.
	leader *Member
	// blamesWrite is true if the write of the case has changed, and not the read that shows the difference.
	blamesWrite bool
	// isConsequence is true if the leader is a request with another outcome, and this difference shows what that request has done.
	isConsequence bool
	isWidespread  bool
}

// List returns the changes of a run, the worst first. Each difference must name its check.
// groupRest gets the ids of the results that no changed answer explains, and groups them as a run without a baseline does.
func List(differences []Difference, results []Result, groupRest func(ids []string) []Entry) []Entry {
	entries := groupDifferences(differences)
	slices.SortStableFunc(entries, worstFirst)

	var rest []string
	for _, r := range results {
		if at := slices.IndexFunc(entries, r.failsBecauseOf); at >= 0 {
			entries[at].Results = append(entries[at].Results, r.Check)
		} else {
			rest = append(rest, r.Check)
		}
	}

	entries = append(entries, groupRest(rest)...)
	slices.SortStableFunc(entries, worstFirst)
	for i := range entries {
		entries[i].Number = i + 1
		if entries[i].NeedsEarlierRequests {
			entries[i].Title = "Earlier requests cause this: " + entries[i].Title
		}
	}
	return entries
}

// Parts divides an entry into the groups of differences that need a confirmation of their own.
//
// A title can name several properties and routes, and a confirmation of one does not prove the others. Within a part, one confirmed
// difference is enough, and the best example comes first. A difference that only follows from another difference is in no part, unless
// it is listed as a consequence. It gets a part once its leader is cleared or accepted.
func (e Entry) Parts() (all [][]Difference) {
	for _, c := range e.claims {
		for _, members := range c.parts() {
			var part []Difference
			for _, d := range members {
				part = append(part, d.Difference)
			}
			all = append(all, part)
		}
	}
	return all
}

// worstFirst orders entries by their impact. Among entries with the same impact, changed times and orders come last. The others begin
// with server errors, then changes of ordinary requests, and then the entries with the most cases.
func worstFirst(a, b Entry) int {
	x, y := a.Answer(), b.Answer()
	return cmp.Or(
		cmp.Compare(a.Impact, b.Impact),
		lists.FalseFirst(x.isTimeOrOrder(), y.isTimeOrOrder()),
		lists.FalseFirst(x.After.Class != AnswerServerError, y.After.Class != AnswerServerError),
		lists.FalseFirst(!a.isOrdinary(), !b.isOrdinary()),
		cmp.Compare(len(b.Differences)+len(b.Results), len(a.Differences)+len(a.Results)),
		cmp.Compare(a.Title, b.Title))
}

// Answer returns the zero value if the example has no answers.
func (e Entry) Answer() AnswerChange {
	if len(e.Differences) == 0 {
		return AnswerChange{}
	}
	return e.Differences[0].answer()
}

// isOrdinary reports whether the entry shows without unusual parameters.
func (e Entry) isOrdinary() bool {
	return len(e.Results) > 0 || slices.ContainsFunc(e.Differences, func(d *Member) bool { return d.answer().IsOrdinary })
}

// Fails reports whether the entry fails the run.
func (e Entry) Fails() bool { return e.Impact < NoVerdict }

// IsWidespread reports whether the entry is about a header or a property of many routes.
func (e Entry) IsWidespread() bool { return len(e.Differences) > 0 && e.Differences[0].isWidespread }

// IDs returns a name for each difference and result of an entry, the example first. Unlike the number and the title, such a name finds
// the entry in a later run too, even if that run has a few more or fewer cases.
func (e Entry) IDs() (all []string) {
	add := func(parts ...string) {
		all = append(all, fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(parts, "\n")))))
	}

	for _, d := range e.Differences {
		add(d.Case, d.Cause, d.ValueToAccept())
	}
	for _, check := range e.Results {
		add(check)
	}
	return all
}
