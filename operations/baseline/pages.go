package baseline

import (
	"encoding/json"
	"strconv"
)

// pageItems is the property with the entries of a page of rows.
const pageItems = "pageItems"

// isArbitraryPart reports whether chance chooses the entries of an answer: it is a part of a list without a fixed order.
func (f *File) isArbitraryPart(a Answer) bool {
	if !a.IsPage || !f.isUnordered(a, "") {
		return false
	}

	page, entries := pageIn(decodeJSON(string(a.Body)))
	isPartial := page["totalCount"] != json.Number(strconv.Itoa(len(entries)))
	rows := f.Rules.masksFor(a)
	return rows.has(allPages) || (isPartial && rows.has(partialPages))
}

// answersOf returns the answers of an attempt. The first page of a list without a fixed order gets the entries of all pages, because
// together those pages must show each entry once.
func (f *File) answersOf(attempt Attempt) []Answer {
	answers := attempt.answers()
	if len(attempt.Reads) == 0 || !f.isArbitraryPart(attempt.Answer) || f.Rules.masksFor(attempt.Answer).has(allPages) {
		return answers
	}

	body := decodeJSON(string(attempt.Answer.Body))
	first, entries := pageIn(body)
	if entries == nil {
		return answers
	}

	for _, next := range attempt.Reads {
		_, more := pageIn(decodeJSON(string(next.Body)))
		entries = append(entries, more...)
	}

	first[pageItems] = entries
	answers[0].Body = encode(body)
	return answers
}

// pageIn returns the page within the envelope of a body, and its entries. Both can be nil.
func pageIn(body any) (page map[string]any, entries []any) {
	page, _ = body.(map[string]any)
	if inner, isEnvelope := page["data"].(map[string]any); isEnvelope {
		page = inner
	}

	entries, _ = page[pageItems].([]any)
	return page, entries
}
