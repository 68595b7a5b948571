package baseline

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var parts = map[Kind]reports.AnswerPart{
	OfStatus: reports.PartStatus, OfWording: reports.PartWording, NewProperty: reports.PartProperty,
	OfValue: reports.PartProperty, OfEntries: reports.PartEntries, OfOrder: reports.PartOrder,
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
			MayVary: c.mayVary(),
		},
	}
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
