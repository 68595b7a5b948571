package baseline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Kind is the way in which an answer has changed.
type Kind int

const (
	OfStatus  Kind = iota // the status, the payload type, the code or the outcome
	OfWording             // the text of an error or of an acknowledgement
	NewProperty
	OfValue // another value, or a property that is gone
	OfEntries
	OfOrder
	OfDelay // the very next read no longer shows a write
)

// Change is one thing that a server answers differently than the baseline.
type Change struct {
	Kind Kind
	// Answer is 0 for the answer to the request of the case, and then counts the reads.
	Answer int
	// Path is the path of the fact, and empty for the status. Old and New are its values, as JSON if it is a property.
	Path, Old, New string
	// Cause is the same for all changes that one edit of the server has probably made: "The status 400 became 500".
	Cause string
	// Before and After are the whole answers.
	Before, After Answer

	// hidesReads is true if the reads were not compared, because of this change.
	hidesReads bool
	// isBlocked is true if one of the servers has not created the data of the case.
	isBlocked bool
	// shifted is the name of a time that has moved against the clock of the server.
	shifted string
}

// Detail returns the change with its values.
func (c Change) Detail() string {
	const longest = 200
	subject := cmp.Or(c.Path, "the status")
	if c.Kind == OfOrder {
		subject = "the order of " + c.Path
	}

	values := [2]string{plaintext.Cut(cmp.Or(c.Old, "absent"), longest), plaintext.Cut(cmp.Or(c.New, "absent"), longest)}
	if c.Kind == OfEntries && compare.IsEntry(c.Path) {
		subject = "the number of entries " + c.Path
	}
	return fmt.Sprintf("%s was %s, and is %s", subject, values[0], values[1])
}

func (c Change) isAt(other Change) bool { return c.Answer == other.Answer && c.Path == other.Path }

// IsSame reports whether two changes of a case have the same new value at the same place.
func (c Change) IsSame(other Change) bool { return c.isAt(other) && c.New == other.New }

// explains reports whether a property that varies is the reason for a change. Two statuses explain no third status, and no content.
func (c Change) explains(other Change) bool {
	if c.Kind == OfStatus {
		return c.IsSame(other)
	}
	return c.Answer == other.Answer && general(c.Path) == general(other.Path)
}

// Changes returns what all attempts answer differently than the baseline. It leaves out what the attempts of the baseline disagree on.
func (f *File) Changes(old Case, attempts []Attempt) []Change {
	first := f.nearest(old, attempts[len(attempts)-1])
	all := f.between(first, attempts[len(attempts)-1])
	if len(all) == 0 {
		return nil
	}

	varying := f.between(old.Attempts[0], old.Attempts[len(old.Attempts)-1])
	all = slices.DeleteFunc(all, func(c Change) bool {
		isNoise := isRelation(c.Old) && isRelation(c.New) && f.varying().has(c.After, c.Path)
		return isNoise || slices.ContainsFunc(varying, func(v Change) bool { return v.explains(c) })
	})

	for _, attempt := range attempts[:len(attempts)-1] {
		earlier := f.between(first, attempt)
		all = slices.DeleteFunc(all, func(c Change) bool {
			at := slices.IndexFunc(earlier, c.isAt)
			return at < 0 || (earlier[at].New != c.New && f.mayAgreeByChance(c))
		})
	}
	return f.withoutFalseOrders(all, first, attempts[len(attempts)-1])
}

// nearest returns the attempt of the baseline with the statuses of a new attempt, or else the first attempt.
func (f *File) nearest(old Case, now Attempt) Attempt {
	hasOtherStatus := func(a Attempt) bool {
		return slices.ContainsFunc(f.between(a, now), func(c Change) bool { return c.Kind == OfStatus })
	}
	if len(old.Attempts) > 1 && hasOtherStatus(old.Attempts[0]) && !hasOtherStatus(old.Attempts[1]) {
		return old.Attempts[1]
	}
	return old.Attempts[0]
}

// MayVary reports whether the old build may show a change too, although the attempts at its case agree. route has the method and the path.
func (f *File) MayVary(c Change, route string) bool {
	hasWrongData := slices.ContainsFunc(f.Errors, func(e Error) bool { return e.Route == route && e.Kind == WrongData })
	return hasWrongData || f.mayAgreeByChance(c)
}

// mayAgreeByChance reports whether the baseline may show only by chance no variation in the subject of a change. That is so for a value
// that varies in other cases of its route, and for the order of a list that only two attempts have shown.
func (f *File) mayAgreeByChance(c Change) bool {
	if c.Kind == OfOrder {
		return !f.Sampled.has(c.After, c.Path)
	}
	return f.varying().has(c.After, c.Path)
}

// Agree reports whether two attempts have the same answers, apart from the order of lists that have none.
func (f *File) Agree(a, b Attempt) bool { return len(f.between(a, b)) == 0 }

// between returns all changes from one attempt to another.
func (f *File) between(old, now Attempt) (all []Change) {
	if old.IsBlocked != now.IsBlocked || old.Answer.Route != now.Answer.Route {
		return []Change{blocked(old, now)}
	}

	before, after := f.answersOf(old), f.answersOf(now)
	for i := range min(len(before), len(after)) {
		// Another effect would only follow from another outcome.
		hidesReads := i == 0 && (before[0].Outcome == compare.Accepted) != (after[0].Outcome == compare.Accepted)

		for _, c := range f.betweenAnswers(before[i], after[i]) {
			c.hidesReads = hidesReads
			c.Answer = i
			c.Before = before[i]
			c.After = after[i]
			all = append(all, c)
		}

		if hidesReads {
			break
		}
	}
	return all
}

// blocked returns the change of a case whose data only one of two servers has created.
func blocked(old, now Attempt) Change {
	c := Change{Kind: OfStatus, Before: old.Answer, After: now.Answer, Old: old.Answer.status(), New: now.Answer.status(), hidesReads: true}
	c.isBlocked = true
	if now.IsBlocked {
		c.Cause = fmt.Sprintf("%s is now %s, so other cases get no data", now.Answer.operation(), now.Answer.Outcome)
	} else {
		c.Cause = fmt.Sprintf("%s is no longer %s, so other cases get their data", old.Answer.operation(), old.Answer.Outcome)
	}
	return c
}

func (f *File) betweenAnswers(old, now Answer) (all []Change) {
	if old.Stale != nil && now.Stale != nil {
		return staleReads(old, now)
	}
	if old.isSame(now) {
		return nil
	}

	// A changed header is in thousands of answers, and decoding their bodies would take most of the time.
	if string(old.Body) == string(now.Body) && maps.Equal(old.Offsets, now.Offsets) {
		old.Body = nil
		now.Body = nil
	}

	onlyCounts := f.isArbitraryPart(old)
	oldFacts, oldOrders := f.facts(old, onlyCounts)
	facts, orders := f.facts(now, onlyCounts)

	// Another status explains all other differences of an answer.
	if c, differs := statusChange(old, now, oldFacts, facts); differs {
		return []Change{c}
	}

	for _, d := range compare.Differences(facts, oldFacts) {
		if !isSameTimeOfError(d, now) {
			all = append(all, changeOf(d, now))
		}
	}
	all = append(all, f.shifts(old, now)...)

	for _, list := range slices.Sorted(maps.Keys(oldOrders)) {
		was, is := oldOrders[list], orders[list]
		if !slices.Equal(was, is) && haveSameEntries(was, is) && !f.isUnordered(old, list) {
			all = append(all, Change{
				Kind: OfOrder, Path: list, Old: strings.Join(was, ", "), New: strings.Join(is, ", "),
				Cause: now.operation() + " lists its entries in another order",
			})
		}
	}
	return all
}

// codeProperties have the code of a success or an error, and textProperties its wording.
var (
	codeProperties = []string{"code", "errorCode", "resultCode"}
	textProperties = []string{"message", "error", "data", headerPrefix + "Content-Type"}
)

// outcomePath is the path of a change that neither the status nor a code shows.
const outcomePath = "the outcome"

func statusChange(old, now Answer, oldFacts, facts compare.Facts) (_ Change, differs bool) {
	c := Change{Kind: OfStatus, Old: old.status(), New: now.status()}
	subject := "status"
	code := slices.IndexFunc(codeProperties, func(name string) bool {
		return oldFacts[name] != "" && facts[name] != "" && oldFacts[name] != facts[name]
	})

	switch {
	case c.Old != c.New:
	case code >= 0:
		subject = "code"
		c.Path = codeProperties[code]
		c.Old = oldFacts[c.Path]
		c.New = facts[c.Path]
	case old.Outcome != now.Outcome && old.Status < 400: // with an error status, the outcome follows from the wording
		subject = "outcome"
		c.Path = outcomePath
		c.Old = string(old.Outcome)
		c.New = string(now.Outcome)
	default:
		return c, false
	}

	// One edit often changes the errors of many routes, but seldom which requests many routes accept.
	c.Cause = fmt.Sprintf("The %s %s became %s", subject, c.Old, c.New)
	if old.Outcome == compare.Accepted || now.Outcome == compare.Accepted {
		c.Cause += " for " + now.operation()
	}
	return c, true
}

func changeOf(d compare.Difference, now Answer) Change {
	c := Change{Path: d.Path, Old: d.Expected, New: d.Found}
	name := compare.PropertyOf(d.Path)

	// The fact of a list is empty, and reports would take that for an absent property.
	if d.Kind == compare.OtherValue && name != compare.EntryValue {
		c.Old = cmp.Or(c.Old, changes.AnyList)
		c.New = cmp.Or(c.New, changes.AnyList)
	}

	switch {
	case isWording(d, now):
		c.Kind = OfWording
		c.Cause = "The wording of " + now.operation() + " has changed"
	case d.Kind == compare.OtherEntries:
		c.Kind = OfEntries
		c.Cause = now.operation() + " lists other entries"
	case d.Kind == compare.Added:
		c.Kind = NewProperty
		c.New = cmp.Or(c.New, changes.AnyList)
		c.Cause = "The property " + name + " is new"
	case d.Kind == compare.Missing:
		c.Kind = OfValue
		c.Old = cmp.Or(c.Old, changes.AnyList)
		c.Cause = "The property " + name + " is gone"
	case name == compare.WholeBody || name == compare.EntryValue:
		c.Kind = OfValue
		c.Cause = now.operation() + " shows other data"
	default:
		c.Kind = OfValue
		c.Cause = "The property " + name + " has another value"
	}
	return c
}

// isWording reports whether a difference is in a text for people. What a successful read returns is data.
func isWording(d compare.Difference, now Answer) bool {
	isText := func(value string) bool { return value == "" || value == "null" || strings.HasPrefix(value, `"`) }
	if !slices.Contains(textProperties, d.Path) || !isText(d.Found) || !isText(d.Expected) {
		return false
	}

	isAcknowledgement := now.IsWrite && d.Path == compare.WholeBody && d.Kind == compare.OtherValue
	isMessage := d.Path == "message" && d.Kind == compare.OtherValue
	return now.Outcome != compare.Accepted || isAcknowledgement || isMessage
}
