package judge

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// claimOf returns "" for no difference, and marks a serious difference with an exclamation mark.
func claimOf(d *Difference) string {
	switch {
	case d == nil:
		return ""
	case d.isSerious:
		return d.Claim + "!"
	}
	return d.Claim
}

func TestTheRulesOfEachClassOfCases(t *testing.T) {
	written := observed(compare.Accepted, "2")
	refused := withStatus(400, observed(compare.Refused, "1"))
	failed := withStatus(500, observed(compare.Refused, "1"))
	forbidden := observed(compare.Forbidden, "1")
	noRoute := withStatus(501, observed(compare.NoRoute, "1"))

	shown := view.Observation{Answer: weighing("2")}
	empty := view.Observation{Answer: view.Answer{Outcome: compare.Accepted}}
	notFound := view.Observation{Answer: view.Answer{Outcome: compare.Refused}}

	worded := func(code int, text string) view.Observation {
		o := refused
		o.Wording = view.Wording{Status: 400, Code: code, Text: text}
		return o
	}
	avoiding := func(o view.Observation) view.Observation {
		o.Avoided = &view.Avoided{Route: "register"}
		return o
	}
	caller := func(isPermitted bool) *testcase.Case {
		c := writeCase(ofClass(testcase.ByCaller))
		c.Caller = &testcase.Caller{}
		c.WithEffect = writeCase()
		if isPermitted {
			c.Caller.Permitted = []string{c.Route.Access}
		}
		return c
	}
	varied := func(c *testcase.Case) { c.Input = testcase.Variation }
	otherName := func(c *testcase.Case) { c.ForRequestAndReads = operations.Variables{"service": "other"} }
	afterReload := func(c *testcase.Case) { c.Reads = append(c.Reads, testcase.Step{Wait: testcase.Reload}) }

	for name, row := range map[string]struct {
		testCase     *testcase.Case
		found, nacos view.Observation
		claim        string
	}{
		"a refusal":              {writeCase(), refused, written, "is refused"},
		"a new server error":     {writeCase(), failed, written, "is refused!"},
		"no answer":              {writeCase(), observed(compare.Unanswered, "1"), written, "is " + string(compare.Unanswered) + "!"},
		"no route":               {writeCase(asOrdinary), noRoute, refused, "is " + string(compare.NoRoute)},
		"no route for a mistake": {writeCase(), noRoute, refused, ""},
		"a lost write":           {writeCase(), observed(compare.Accepted, "1"), written, "has another effect!"},
		"a lost item":            {writeCase(), observed(compare.Accepted, ""), written, "has another effect!"},
		"a lost unusual item":    {writeCase(ofClass(testcase.Valid)), observed(compare.Accepted, ""), written, "has another effect"},
		"a malformed request":    {writeCase(ofClass(testcase.Malformed)), observed(compare.Accepted, "3"), written, ""},
		"a hidden effect":        {writeCase(), observed(compare.Refused, "3"), written, "is refused, but has an effect!"},
		"a reload":               {writeCase(afterReload), observed(compare.Refused, "3"), written, "is refused"},
		"an effect and reload":   {writeCase(afterReload), observed(compare.Refused, "2"), written, "is refused, but has an effect!"},

		"the same wording": {writeCase(forWording), worded(1, "a"), worded(1, "a"), ""},
		"another status":   {writeCase(forWording), withStatus(409, refused), refused, "has another status"},
		"another code":     {writeCase(forWording), worded(2, "a"), worded(1, "a"), "has another code"},
		"another text":     {writeCase(forWording), worded(1, "b"), worded(1, "a"), "has another text"},
		"no refusal":       {writeCase(forWording), written, refused, "is accepted"},

		"forbidden as on Nacos":        {caller(true), forbidden, forbidden, ""},
		"forbidden by the permissions": {caller(false), forbidden, written, ""},
		"allowed by the permissions":   {caller(true), written, forbidden, ""},
		"wrongly forbidden":            {caller(true), forbidden, written, "is forbidden"},
		"wrongly allowed":              {caller(false), written, forbidden, "is not forbidden!"},
		"forbidden with an effect":     {caller(false), observed(compare.Forbidden, "2"), forbidden, "is forbidden, but has an effect!"},
		"no route for a caller":        {caller(false), noRoute, forbidden, "could not be sent"},

		"a read of an item is refused": {writeCase(asRead), notFound, shown, "is refused!"},
		"a valid read is refused":      {writeCase(asRead, ofClass(testcase.Valid)), notFound, shown, "is refused"},
		"an empty read is refused":     {writeCase(asRead), notFound, empty, "is refused"},
		"missing data is an error":     {writeCase(asRead, ofClass(testcase.Missing)), notFound, empty, ""},
		"another item is an error":     {writeCase(asRead, ofClass(testcase.Valid), otherName), notFound, empty, ""},
		"another item is found":        {writeCase(asRead, ofClass(testcase.Valid), varied, otherName), shown, notFound, "is accepted"},
		"another item is empty":        {writeCase(asRead, ofClass(testcase.Valid), varied, otherName), empty, notFound, ""},
		"an unusual name is ignored":   {writeCase(asRead, ofClass(testcase.Unusual), varied, otherName), shown, notFound, ""},

		"another set-up, the same effect": {writeCase(asOrdinary), avoiding(written), written, ""},
		"another set-up, another effect":  {writeCase(), avoiding(observed(compare.Accepted, "3")), written, "could not be sent"},
		"another set-up, no change":       {writeCase(asOrdinary), avoiding(observed(compare.Accepted, "1")), observed(compare.Accepted, "1"), "could not be sent"},
		"another set-up, no route":        {writeCase(), avoiding(noRoute), written, "is " + string(compare.NoRoute)},
	} {
		NewWithT(t).Expect(claimOf(Compare(row.testCase, row.found, []view.Observation{row.nacos}))).To(Equal(row.claim), name)
	}
}

func TestOnlyTheOrdinaryCaseShowsThatARouteIsMissing(t *testing.T) {
	g := NewWithT(t)
	recorded := []view.Observation{observed(compare.Accepted, "2")}

	g.Expect(Compare(writeCase(asOrdinary), observed(compare.NoRoute, "1"), recorded).cause.Kind).To(Equal(reports.MissingRoute))
	g.Expect(Compare(writeCase(), observed(compare.NoRoute, "1"), recorded).cause.Kind).To(Equal(reports.WrongContent))
}

func TestWhichNewValuesAreThoseOfNacos(t *testing.T) {
	answer := func(outcome compare.Outcome, status int, body string) baseline.Answer {
		return baseline.Answer{Outcome: outcome, Status: status, Body: []byte(body)}
	}
	status := func(before, after baseline.Answer) baseline.Change {
		return baseline.Change{Kind: baseline.OfStatus, Before: before, After: after}
	}
	value := func(path, old, now string) baseline.Change {
		return baseline.Change{Kind: baseline.OfValue, Answer: 1, Path: path, Old: old, New: now}
	}

	success := answer(compare.Accepted, 200, `{"code":0}`)
	refusal := answer(compare.Refused, 400, `{"code":1}`)
	failure := answer(compare.Refused, 500, `{"code":1}`)

	accepts := view.Observation{Answer: view.Answer{Outcome: compare.Accepted}, Wording: view.Wording{Status: 200}}
	refuses := view.Observation{Answer: view.Answer{Outcome: compare.Refused}, Wording: view.Wording{Status: 400, Code: 1}}
	shows := view.Observation{Reads: []view.Answer{{Facts: compare.Facts{"weight": "2", "id": view.Present, "hosts": "", "hosts[a]": "1"}}}}

	for name, row := range map[string]struct {
		change                    baseline.Change
		nacos                     view.Observation
		hasOtherEffect, isTowards bool
	}{
		"a success as on Nacos":         {status(refusal, success), accepts, false, true},
		"a success with another effect": {status(refusal, success), accepts, true, false},
		"a success with another code":   {status(refusal, answer(compare.Accepted, 200, `{"code":200}`)), accepts, false, false},
		"a refusal as on Nacos":         {status(failure, refusal), refuses, true, true},
		"a refusal with another code":   {status(success, answer(compare.Refused, 400, `{"code":2}`)), refuses, false, false},
		"a refusal with another status": {status(success, answer(compare.Refused, 409, `{"code":1}`)), refuses, false, false},
		"a server error as on Nacos":    {status(success, failure), withStatus(500, refuses), false, false},
		"the weight of Nacos":           {value("weight", "1", "2"), shows, false, true},
		"a third weight":                {value("weight", "1", "3"), shows, false, false},
		"any id":                        {value("id", `""`, "7"), shows, false, true},
		"the entries of Nacos":          {baseline.Change{Kind: baseline.OfEntries, Answer: 1, Path: "hosts[a]", Old: "0", New: "1"}, shows, false, true},
		"the entries of another list":   {baseline.Change{Kind: baseline.OfEntries, Answer: 1, Path: "other[a]", Old: "1", New: "0"}, shows, false, false},
		"a read that Nacos lacks":       {value("weight", "1", "2"), accepts, false, false},
	} {
		c := writeCase()
		res := NewResults(&Oracle{Standard: &Standard{Recorded: Recording{c.ID(): {row.nacos}}}}, nil)

		NewWithT(t).Expect(res.isTowardsNacos(c, row.change, AttemptResult{DiffersFromNacos: row.hasOtherEffect})).To(Equal(row.isTowards), name)
	}
}

func TestWhetherAReadShowsTheSameAsBeforeTheWrite(t *testing.T) {
	other := view.Answer{Facts: compare.Facts{"weight": "1", "enabled": "false"}}

	for name, row := range map[string]struct {
		change                     baseline.Change
		after                      view.Answer
		isUnchanged, showsPrevious bool
	}{
		"the same value":      {baseline.Change{Kind: baseline.OfValue, Answer: 1, Path: "weight"}, other, true, true},
		"another value":       {baseline.Change{Kind: baseline.OfValue, Answer: 1, Path: "weight"}, weighing("3"), false, false},
		"an unknown value":    {baseline.Change{Kind: baseline.OfValue, Answer: 1, Path: "unknown"}, other, false, true},
		"the item is there":   {baseline.Change{Kind: baseline.OfStatus, Answer: 1}, weighing("1"), true, true},
		"the item is gone":    {baseline.Change{Kind: baseline.OfStatus, Answer: 1}, view.Answer{}, false, false},
		"no read before that": {baseline.Change{Kind: baseline.OfValue, Answer: 2, Path: "weight"}, weighing("3"), false, true},
	} {
		g := NewWithT(t)
		a := AttemptResult{Before: []view.Answer{weighing("1")}, After: []view.Answer{row.after}}

		g.Expect(a.isUnchangedAt(row.change)).To(Equal(row.isUnchanged), name)
		g.Expect(a.showsPreviousValue(row.change)).To(Equal(row.showsPrevious), name)
	}
}
