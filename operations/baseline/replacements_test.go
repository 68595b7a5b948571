package baseline

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

func changesOfBody(before, after string) []Change {
	attempt := func(body string) []Attempt {
		return []Attempt{{Answer: Answer{Route: "get.v2", Status: 200, Outcome: compare.Accepted, Body: []byte(body)}}}
	}
	return New().Changes(Case{Attempts: attempt(before)}, attempt(after))
}

func TestOnlyTheFormOfAnAnswerCanBeAcceptedEverywhere(t *testing.T) {
	for _, row := range [][3]string{
		{`{"message":"success"}`, `{"message":"ok"}`, `[{message "success" "ok"}]`},
		{`{"message":"success"}`, `{}`, `[{message {a text} absent}]`},
		{`{}`, `{"trace":"f00"}`, `[{trace absent {a text}}]`},
		{`{"desc":null}`, `{}`, `[{desc null absent}]`},
		{`{"code":0}`, `{"code":403}`, `[]`},
		{`{"code":0}`, `{}`, `[]`},
		{`{"weight":2}`, `{"weight":1}`, `[]`},
		{`{"owner":"a"}`, `{}`, `[]`},
		{`{"owner":"a"}`, `{"owner":""}`, `[]`},
		{`{"downloads":3}`, `{"downloads":0}`, `[]`},
		{`{"online":true}`, `{"online":false}`, `[]`},
		{`{"list":["a"]}`, `{"list":[]}`, `[]`},
		{`{"list":[]}`, `{"list":null}`, `[]`},
		{`{"at":"{time, unchanged}"}`, `{"at":"{time}"}`, `[]`},
	} {
		g := NewWithT(t)
		changes := changesOfBody(row[0], row[1])
		g.Expect(changes).NotTo(BeEmpty())
		g.Expect(fmt.Sprint(Replacements(changes))).To(Equal(row[2]), "%s to %s", row[0], row[1])
	}
}

func TestAListThatBecameNullWasNotAbsent(t *testing.T) {
	NewWithT(t).Expect(changesOfBody(`{"list":[]}`, `{"list":null}`)[0].Detail()).To(Equal("list was a list, and is null"))
}

func TestNoStatusEntryOrListCanBeAcceptedEverywhere(t *testing.T) {
	for name, c := range map[string]Change{
		"a status":              {Kind: OfStatus, Old: "400", New: "409"},
		"entries":               {Kind: OfEntries, Path: "list[a]", Old: "1", New: "2"},
		"an order":              {Kind: OfOrder, Path: "list", Old: "a, b", New: "b, a"},
		"a list that is a text": {Kind: OfValue, Path: "list", Old: changes.AnyList, New: `"a"`},
	} {
		NewWithT(t).Expect(Replacements([]Change{c})).To(BeEmpty(), name)
	}
}
