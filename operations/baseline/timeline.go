package baseline

import (
	"slices"
	"time"
)

// Timeline has the answers to one read while its data ages.
type Timeline struct {
	Spans []Span `json:"spans"`
	// Tolerance is how much earlier or later another run of the same build can show a change.
	Tolerance time.Duration `json:"tolerance"`
}

// Span is an answer with the ages between which all reads have got it. From is rounded up and Until down, so a short span ends before
// it begins.
type Span struct {
	Answer Answer        `json:"answer"`
	From   time.Duration `json:"from"`
	Until  time.Duration `json:"until"`
}

// TimedChange is a change with an age at which it shows.
type TimedChange struct {
	Change Change
	Age    time.Duration
}

// shortestChange is how long two runs must differ beyond the tolerance. So no single answer is a change.
const shortestChange = 8 * time.Second

// Extend adds the span of one read to a timeline.
func (f *File) Extend(t *Timeline, read Span) {
	last := len(t.Spans) - 1
	if last >= 0 && len(f.betweenSpans(t.Spans[last], read)) == 0 {
		t.Spans[last].Until = read.Until
		return
	}
	t.Spans = append(t.Spans, read)
}

// End returns the last answer of a timeline, which must have a span.
func (t Timeline) End() Attempt { return Attempt{Answer: t.Spans[len(t.Spans)-1].Answer} }

// Reaches reports whether a timeline has an answer at an age or later.
func (t Timeline) Reaches(age time.Duration) bool {
	return len(t.Spans) > 0 && t.Spans[len(t.Spans)-1].Until >= age
}

// EndsAlike reports whether a timeline ends as the baseline does, or one of them ends with an earlier answer of the other.
// Those two answers may differ in the tolerated changes, which it returns.
func (f *File) EndsAlike(old Case, now Timeline, isTolerated func(Change) bool) (tolerated []TimedChange, isAlike bool) {
	isOther := func(c Change) bool { return !isTolerated(c) }
	return f.endsWith(old, now, func(changes []Change) bool { return !slices.ContainsFunc(changes, isOther) })
}

// HasSameData reports whether a timeline and its changes differ from the baseline at most in the form of the answers, such as a header.
func (f *File) HasSameData(old Case, now Timeline, changes []TimedChange) bool {
	areOfForm := func(all []Change) bool { return len(all) == 0 || len(Replacements(all)) > 0 }
	isOfData := func(timed TimedChange) bool { return !areOfForm([]Change{timed.Change}) }
	if slices.ContainsFunc(changes, isOfData) {
		return false
	}

	_, hasSameEnd := f.endsWith(old, now, areOfForm)
	return hasSameEnd
}

// endsWith compares the end of each run with all answers of the other run. It returns the fewest changes that are allowed.
func (f *File) endsWith(old Case, now Timeline, areAllowed func([]Change) bool) (fewest []TimedChange, exists bool) {
	if len(now.Spans) == 0 {
		return nil, false
	}

	consider := func(changes []Change, s Span) {
		if areAllowed(changes) && (!exists || len(changes) < len(fewest)) {
			fewest = atAge(changes, s.From)
			exists = true
		}
	}

	for _, s := range now.Spans {
		consider(withoutChance(f.Changes(old, []Attempt{{Answer: s.Answer}})), s)
	}

	end := now.Spans[len(now.Spans)-1]
	for _, t := range old.Timelines {
		for _, s := range t.Spans {
			consider(f.betweenSpans(s, end), end)
		}
	}
	return fewest, exists
}

func atAge(changes []Change, age time.Duration) (all []TimedChange) {
	for _, c := range changes {
		all = append(all, TimedChange{c, age})
	}
	return all
}

// ChangesOverTime returns what a timeline answers differently than all timelines of the baseline.
func (f *File) ChangesOverTime(old Case, now Timeline) (all []TimedChange) {
	for i, timeline := range old.Timelines {
		found := f.betweenTimelines(timeline, now)
		if i == 0 {
			all = found
		}
		all = slices.DeleteFunc(all, func(c TimedChange) bool { return !slices.ContainsFunc(found, c.hasValuesOf) })
	}
	return all
}

func (c TimedChange) hasValuesOf(other TimedChange) bool {
	return c.Change.isAt(other.Change) && c.Change.Old == other.Change.Old && c.Change.New == other.Change.New
}

// betweenTimelines compares the answers at each age around which one of the two runs has not changed for the tolerance.
func (f *File) betweenTimelines(old, now Timeline) (all []TimedChange) {
	tolerance := max(old.Tolerance, now.Tolerance)
	for _, before := range old.Spans {
		for _, after := range now.Spans {
			age, overlaps := before.overlap(after, tolerance)
			if !overlaps {
				age, overlaps = after.overlap(before, tolerance)
			}
			if !overlaps {
				continue
			}

			all = append(all, atAge(f.betweenSpans(before, after), age)...)
		}
	}
	return all
}

// overlap returns the first age that the span, without a margin at both ends, shares with another span for long enough.
func (s Span) overlap(other Span, margin time.Duration) (age time.Duration, overlaps bool) {
	from := max(s.From+margin, other.From)
	until := min(s.Until-margin, other.Until)
	return from, until-from >= shortestChange
}

func (f *File) betweenSpans(old, now Span) []Change {
	return withoutChance(f.between(Attempt{Answer: old.Answer}, Attempt{Answer: now.Answer}))
}

// withoutChance removes the changes of orders and of the relations of times. Only many attempts can tell such changes from chance.
func withoutChance(changes []Change) []Change {
	return slices.DeleteFunc(changes, func(c Change) bool { return c.Kind == OfOrder || (isRelation(c.Old) && isRelation(c.New)) })
}
