package baseline

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var parts = map[Kind]reports.AnswerPart{
	OfStatus: reports.PartStatus, OfWording: reports.PartWording, NewProperty: reports.PartProperty,
	OfValue: reports.PartProperty, OfEntries: reports.PartEntries, OfOrder: reports.PartOrder,
	OfDelay: changes.PartDelay,
}

// Difference returns what the two answers say about a change. The caller adds the case, the kind and the requests.
func (c Change) Difference() reports.Difference {
	path := c.Path
	if path == outcomePath {
		path = "outcome"
	}

	return reports.Difference{
		Cause: c.Cause, Detail: c.Detail(), Before: c.Before.String(), After: c.After.String(),
		Answer: &reports.AnswerChange{
			Operation: c.After.operation(), Part: parts[c.Kind], Path: path, Property: cmp.Or(c.shifted, compare.PropertyOf(general(c.Path))),
			Before: c.Before.side(c.Old), After: c.After.side(c.New), IsWrite: c.After.IsWrite, IsBlocked: c.isBlocked,
			MayVary: c.mayVary(), Step: c.Answer, IsTime: c.isOfTime(),
		},
	}
}

// OpensAccess reports whether the server has let a request in that it should forbid. An ordinary error about the data shows that too.
func (c Change) OpensAccess() bool {
	class := c.After.class()
	return !c.isBlocked && c.Answer == 0 && c.Before.Outcome == compare.Forbidden && (class == reports.AnswerSuccess || class == reports.AnswerNotFound)
}

// IsOfStoredData reports whether a read shows other items, or other values that requests write. A server sets the health by itself.
func (c Change) IsOfStoredData() bool {
	isAboutItem := func(a Answer) bool { return a.class() == reports.AnswerSuccess || a.class() == reports.AnswerNotFound }
	name := compare.PropertyOf(general(c.Path))

	switch {
	case c.isBlocked || c.After.IsWrite || !isAboutItem(c.Before) || !isAboutItem(c.After):
		return false
	case c.Kind == OfStatus:
		return c.Before.class() != c.After.class()
	case c.Kind == OfValue:
		return name != "healthy" && (slices.Contains(compare.Stored, name) || c.New == "")
	}
	return c.Kind == OfEntries && !c.After.IsPage
}

// IsToError reports whether a server error, or a missing answer, has replaced another answer.
func (c Change) IsToError() bool {
	return c.Kind == OfStatus && c.After.errorKind() != "" && c.After.errorKind() != c.Before.errorKind()
}

// NewError returns the kind of such an error, and "" for all other changes and for timeouts.
func (c Change) NewError() string {
	if !c.IsToError() || MayBeTimeout(0, string(c.After.Body)) {
		return ""
	}
	return c.After.errorKind()
}

func (a Answer) side(value string) reports.AnswerSide {
	const longestValue, longestMessage = 4000, 400
	return reports.AnswerSide{
		Value: plaintext.Cut(value, longestValue), Class: a.class(), Status: a.Status, Message: plaintext.Cut(a.message(), longestMessage),
	}
}

func (a Answer) class() reports.AnswerClass {
	switch {
	case a.Outcome == compare.Accepted:
		return reports.AnswerSuccess
	case a.Outcome == compare.Forbidden:
		return reports.AnswerForbidden
	case a.Outcome == compare.NoRoute:
		return reports.AnswerNoRoute
	case a.errorKind() != "":
		return reports.AnswerServerError
	case api.Answer{Status: a.Status, Type: a.Type, Body: string(a.Body)}.IsNotFound():
		return reports.AnswerNotFound
	}
	return reports.AnswerRefusal
}

// message returns the most exact text of an error. Over v2 and v3 that is in data, and message only names the code.
func (a Answer) message() string {
	if a.Outcome == compare.Accepted {
		return ""
	}

	body := compare.Decode(string(a.Body))
	for _, name := range []string{compare.WholeBody, "message", "error"} {
		if text, _ := body[name].(string); text != "" {
			return text
		}
	}
	return ""
}
