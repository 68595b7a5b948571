package changes

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Result has the facts about the unexpected result of a check that show whether a changed answer has caused it.
type Result struct {
	Check, Reason string
	Impact        Impact
	// Fault is what has gone wrong, and AfterWrite the route of the write whose effect the check was reading then.
	Fault      Fault
	AfterWrite string
	// IsAboutAccess is true for a check of permissions, and ShowsForbiddenEffect if it has found data that a forbidden write has stored.
	IsAboutAccess, ShowsForbiddenEffect bool
	Evidence                            []Exchange
}

// Fault is the way in which a check has failed.
type Fault int

const (
	OtherFault Fault = iota
	WrongContent
	MissingEntry
	MissingMessage
	WronglyAccepted
)

// Exchange is an answer in the evidence of a check.
type Exchange struct {
	// IsFor reports whether the request has a route.
	IsFor  func(route string) bool
	Status int
	Body   string
}

// failsBecauseOf reports whether a failed check has met one of the new answers of an entry. The check is then listed below that entry.
//
// The list has a heading for each impact. So an entry never takes a check with a worse impact than its own: lost data would otherwise
// stand under "Other changes".
func (r Result) failsBecauseOf(e Entry) bool {
	if r.Impact >= NoVerdict || e.Impact > r.Impact {
		return false
	}

	return slices.ContainsFunc(e.Differences, func(d *Member) bool {
		hasMet := func(x Exchange) bool { return r.hasMet(d.Difference, x) }
		return r.followsWrite(d) || r.isEffectOf(d.Difference) || slices.ContainsFunc(r.Evidence, hasMet)
	})
}

// followsWrite reports whether a check has failed at the data of a write whose ordinary effect has changed.
func (r Result) followsWrite(d *Member) bool {
	if !d.blamesWrite || !d.Answer.IsOrdinary || r.AfterWrite != d.request() {
		return false
	}

	switch d.Answer.form() {
	case otherValue:
		return r.Fault == WrongContent && plaintext.Mentions(r.Reason, d.Answer.Property)
	case fewerItems:
		return r.Fault == WrongContent || r.Fault == MissingMessage || r.Fault == MissingEntry
	default:
		return r.Fault == WrongContent || r.Fault == MissingMessage
	}
}

// isEffectOf reports whether the check has found the effect of a write that the server now allows, over the same transport.
func (r Result) isEffectOf(d Difference) bool {
	a := d.answer()
	isOverGRPC := a.After.Status == 0
	return r.ShowsForbiddenEffect && d.impact() == AccessAllowed && a.IsWrite && isOverGRPC == strings.HasSuffix(r.Check, "grpc")
}

// hasMet reports whether an exchange of the check shows a difference. The same route and status are not enough, because most checks
// share a few reads. So each kind of change needs a further sign.
func (r Result) hasMet(d Difference, x Exchange) bool {
	a := d.answer()
	if x.Status != a.After.Status || !x.IsFor(a.Route) {
		return false
	}

	// Checks send ordinary requests, so they do not meet a change of data that needs an unusual parameter or a certain write.
	isDirect := !d.IsEffect && (a.IsOrdinary || a.IsOfCaller)

	switch {
	// One property has changed, so the check must complain about that property.
	case a.isAboutData() && a.Part == PartProperty && !a.isOfWholeBody():
		return (isDirect || a.AgedItem != "") && plaintext.Mentions(r.Reason, a.Property)

	// Whole items have changed. Their order explains nothing, because the checks accept lists in any order.
	case a.isAboutData():
		return isDirect && a.Part != PartOrder

	// The server now accepts a request, so the check must have expected a refusal.
	case a.After.Class == AnswerSuccess && a.IsOfCaller:
		return r.showsOnlyForbiddenRequest()
	case a.After.Class == AnswerSuccess:
		return r.Fault == WronglyAccepted || (d.impact() == AccessAllowed && r.showsOnlyForbiddenRequest())
	}

	// The server has a new error, so the check must have got the same text.
	return a.Part == PartStatus && hasWordsOf(x.Body, a.After.gist())
}

// showsOnlyForbiddenRequest reports whether all the evidence is one request that the server should have forbidden. Longer evidence also
// has the set-up, in which the administrator uses the same routes with success.
func (r Result) showsOnlyForbiddenRequest() bool {
	wasRefused := r.Impact == NewError || r.Impact == AccessRefused
	return r.IsAboutAccess && len(r.Evidence) == 1 && !wasRefused
}

func hasWordsOf(text, words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool { return !strings.Contains(text, word) })
}
