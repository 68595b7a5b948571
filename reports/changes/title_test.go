package changes

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheTitleOfOneDifference(t *testing.T) {
	value := changed("Get", "Get", "a", "1", "2")
	lost := changed("Put", "List", "[e]", "1", "0")
	added := changed("Put", "List", "[e]", "0", "1")
	oneUse := func(d *Difference) { d.Answer.Request = "Get (type=one)" }
	longest := strings.Repeat("x", 50)

	for title, d := range map[string]Difference{
		"After Put, the data is now gone, as on Nacos":   edited(lost, asNacos),
		"After Put, the data is now there, as on Nacos":  edited(added, asNacos),
		"After Put, the new data is missing":             edited(lost, unchanged),
		"After Put, the data is still there":             edited(added, unchanged),
		"After Put, reads still show the old value of a": edited(changed("Put", "Get", "a", "1", "2"), unchanged),
		"After Put, reads still show the old data":       edited(changed("Put", "Get", "data", "1", "2"), unchanged),
		"After Put, reads show other data":               changed("Put", "Get", "data", "1", "2"),
		"After Put, some data is missing":                edited(status("Put", 200, 404), ofRead, ofEffect),
		"After Put, there is additional data":            edited(status("Put", 404, 200), ofRead, ofEffect),

		"Get no longer returns a after Put":              changed("Put", "Get", "a", "1", ""),
		"Get no longer returns a":                        changed("Get", "Get", "a", AnyList, "null"),
		"Get returns another value of a":                 changed("Get", "Get", "a", "1", "null"),
		"Get returns other data":                         changed("Get", "Get", "data", "1", "2"),
		"Get (type=one) returns another value of a":      edited(value, oneUse),
		"Get answers 2 in the set-up of other requests":  edited(value, oneUse, blocked, func(d *Difference) { d.Answer.After.Class = AnswerRefusal }),
		"Put now gets the data of its set-up":            edited(status("Put", 404, 200), blocked),
		"Put answers 400 instead of 200":                 edited(status("Put", 200, 400), withTexts("", "invalid")),
		"Put answers 400 instead of 200 (`not a draft`)": status("Put", 200, 400),
		"Put answers with another text":                  edited(status("Put", 400, 400), ofWording),
		"Put answers 500 instead of 200":                 edited(status("Put", 200, 500), ofCaller),

		"Get returns another value of a over time (edited)":    aged(edited(value)),
		`Get returns another value of a in the case "expired"`: edited(value, unusual, inCase("Get (expired)")),
		"Get returns another value of a for a reader":          edited(value, unusual, ofCaller, inCase("Get from a reader")),
		"Get returns another value of a from a peer":           edited(value, unusual, inCase("Get from a peer")),
		"Get returns another value of a for some callers":      edited(value, unusual, ofCaller, inCase("Get")),
		"Get returns another value of a " + longest:            edited(value, unusual, inCase("Get "+longest)),
		"Get returns another value of a in some cases":         edited(value, unusual, inCase("Get x"+longest)),

		"A whole API no longer asks for a login, for example at Get": {IsInapplicable: true, IsOpenAccess: true, Route: "Get"},
		"It no longer applies: no console":                           {IsInapplicable: true, Cause: "It no longer applies", Detail: "no console"},
		"A lost route: Get":                                          {Cause: "A lost route", Route: "Get"},
		"Get lets callers in":                                        {Cause: "Get lets callers in", Route: "Get", Count: 1, IsOpenAccess: true},
	} {
		NewWithT(t).Expect(sentencesOf(d)).To(ConsistOf(title))
	}
}

func TestATitleNamesAtMostTwoParameters(t *testing.T) {
	for inputs, condition := range map[string]string{"x": "with x", "xy": "for some values of x or y", "xyz": "in some cases"} {
		var all []Difference
		for input := range strings.SplitSeq(inputs, "") {
			all = append(all, with(input, changed("Get", "Get", "a", "1", "2")))
		}

		NewWithT(t).Expect(sentencesOf(all...)).To(ConsistOf("Get returns another value of a " + condition))
	}
}

func TestEachRouteInATitleIsConfirmedByItself(t *testing.T) {
	const header = " returns another value of header Content-Type"

	for routes, row := range map[string]struct {
		title string
		parts int
	}{
		"A":     {"A" + header, 1},
		"AB":    {"A" + header + "; also B", 2},
		"ABCD":  {"A" + header + "; also B and other endpoints", 3},
		"ABCDE": {"On many endpoints, the server returns header Content-Type as `new` instead of `old`", 1},
	} {
		g := NewWithT(t)
		e := listOf(newHeader("new", routes))[0]

		g.Expect(e.Title).To(Equal(row.title))
		g.Expect(e.Parts()).To(HaveLen(row.parts), routes)
		g.Expect(e.IsWidespread()).To(Equal(len(routes) == ManyRoutes), routes)
	}
}
