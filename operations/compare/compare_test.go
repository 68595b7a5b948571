package compare

import (
	"archive/zip"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

var allFacts = Rules{
	Entry:         func(_ string, _ int, entry any) (string, Detail) { return Identify(entry), Whole },
	Value:         func(_, _ string, value any) (string, bool) { return TextOf(value), true },
	CountsObjects: true,
}

func factsOf(body string) Facts { return Flatten(Decode(body), allFacts) }

func TestOutcomes(t *testing.T) {
	for _, test := range []struct {
		answer          api.Answer
		ofRead, ofWrite Outcome
	}{
		{api.Answer{}, Unanswered, Unanswered},
		{api.Answer{Status: 200, Body: "ok"}, Accepted, Accepted},
		{api.Answer{Status: 200}, Accepted, Refused},
		{api.Answer{Status: 200, Body: "false"}, Accepted, Refused},
		{api.Answer{Status: 200, Body: `{"code":0,"data":false}`}, Accepted, Refused},
		{api.Answer{Status: 200, Body: "caused: no leader"}, Accepted, Refused},
		{api.Answer{Status: 200, Body: `{"code":20404}`}, Accepted, Accepted},
		{api.Answer{Status: 200, Body: `{"code":20004}`}, Refused, Refused},
		{api.Answer{Status: 500, Body: "ok"}, Refused, Refused},
		{api.Answer{Status: 403, Body: "user not found"}, Forbidden, Forbidden},
		{api.Answer{Type: "InstanceResponse", Body: `{"resultCode":200}`}, Accepted, Accepted},
		{api.Answer{Type: "ErrorResponse", Body: `{"resultCode":500,"errorCode":400}`}, Refused, Refused},
		{api.Answer{Type: "ErrorResponse", Body: `{"resultCode":500,"errorCode":302}`}, NoRoute, NoRoute},
	} {
		body := Decode(test.answer.Body)
		found := []Outcome{OutcomeOf(test.answer, body, false), OutcomeOf(test.answer, body, true)}
		NewWithT(t).Expect(found).To(HaveExactElements(test.ofRead, test.ofWrite), "%+v", test.answer)
	}
}

func TestTheFactsOfABody(t *testing.T) {
	for body, expected := range map[string]Facts{
		`plain`:                           {"data": "plain"},
		"b%01a%01\n":                      {"data": "a%01b"},
		`["a","a"]`:                       {"data": "", "data[a]": "2"},
		`["a[0]"]`:                        {"data": "", "data[a(0]]": "1"},
		`{"a":{"b":1.0}}`:                 {"a": "an object", "a.b": "1"},
		`{"metadata":{"b":"1","a":"2"}}`:  {"metadata": `{"a":"2","b":"1"}`},
		`{"files":{"x":"text"}}`:          {"files": "", "files[x]": "1", "files[x].value": "text"},
		`{"l":[{"w":2},{"w":1},{"w":2}]}`: {"l": "", "l[]": "3", "l[].w": "1; 2"},
	} {
		NewWithT(t).Expect(factsOf(body)).To(Equal(expected), body)
	}
}

func TestRulesChooseTheFacts(t *testing.T) {
	facts := Flatten(Decode(`{"list":[{"w":1},{"w":2},{"w":3}],"closed":{"w":4},"empty":{}}`), Rules{
		Enters: func(name string) bool { return name != "closed" },
		Entry: func(_ string, i int, _ any) (string, Detail) {
			return fmt.Sprint(i), []Detail{Whole, OnlyCount, Ignored}[i]
		},
		Value: func(_, name string, value any) (string, bool) { return TextOf(value), name == "w" },
	})
	NewWithT(t).Expect(facts).To(Equal(Facts{"list": "", "list[0]": "1", "list[0].w": "1", "list[1]": "1"}))
}

func TestTheNamesOfEntries(t *testing.T) {
	for entry, name := range map[string]string{
		`{"ip":"a","port":1,"serviceName":"s","groupName":"g"}`: "a 1",
		`{"dataId":"d","group":"g","tenant":"n"}`:               "d g n",
		`{"dataId":"d","groupName":"g","namespaceId":"n"}`:      "d g n",
		`{"role":"r","resource":"x","action":"w"}`:              "r x w",
		`{"name":"s","groupName":"g","namespace":"n"}`:          "s g",
		`{"namespace":"n"}`:                                     "n",
		`{"weight":1}`:                                          "",
	} {
		NewWithT(t).Expect(Identify(Decode(entry))).To(Equal(name))
	}
}

func TestDifferencesNameOnlyTheOutermostChange(t *testing.T) {
	for _, test := range []struct {
		found, expected string
		differences     []Difference
	}{
		{`["a","b"]`, `["b","a"]`, nil},
		{`{"a":1}`, `{"a":2}`, []Difference{{"a", OtherValue, "1", "2"}}},
		{`{"ab":1}`, `{"a":{"b":1},"ab":2}`, []Difference{{"a", Missing, "", "an object"}, {"ab", OtherValue, "1", "2"}}},
		{`{"l":[{"name":"x"}]}`, `{}`, []Difference{{"l", Added, "", ""}}},
		{`{}`, `{"l":[{"name":"x"}]}`, []Difference{{"l[x]", OtherEntries, "0", "1"}, {"l", Missing, "", ""}}},
		{`{"a":1,"l":["x","x"]}`, `{"l":["x"]}`, []Difference{{"l[x]", OtherEntries, "2", "1"}, {"a", Added, "1", ""}}},
	} {
		NewWithT(t).Expect(Differences(factsOf(test.found), factsOf(test.expected))).To(Equal(test.differences), test.found)
	}
}

func randomBody(random *rand.Rand, depth int) string {
	keys := []string{"name", "files", "metadata", "a", "a.b[", "]"}
	switch random.IntN(3) * min(depth, 1) {
	case 1:
		return fmt.Sprintf(`[%s,%s]`, randomBody(random, depth-1), randomBody(random, depth-1))
	case 2:
		return fmt.Sprintf(`{%q:%s,"z":%s}`, keys[random.IntN(len(keys))], randomBody(random, depth-1), randomBody(random, depth-1))
	}
	return []string{`1`, `null`, `"x"`, `"[x]"`, `[]`, `{}`}[random.IntN(6)]
}

func TestAnyOtherFactsDifferButNoOtherOrderDoes(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		a, b := randomBody(random, 3), randomBody(random, 3)
		g.Expect(len(Differences(factsOf(a), factsOf(b))) == 0).To(Equal(maps.Equal(factsOf(a), factsOf(b))), "%s %s", a, b)

		a, b = `{"name":"a","v":`+a+`}`, `{"name":"b","v":`+b+`}`
		g.Expect(factsOf("[" + a + "," + b + "]")).To(Equal(factsOf("[" + b + "," + a + "]")))
	}
}

func TestOnlyAWholeArchiveIsUnzipped(t *testing.T) {
	g := NewWithT(t)
	var body strings.Builder
	archive := zip.NewWriter(&body)
	file, _ := archive.Create("group/name")
	file.Write([]byte("content"))
	archive.Close()

	files, _ := Unzip(body.String())
	g.Expect(files).To(Equal(map[string]string{"group/name": "content"}))

	for length := range body.Len() {
		_, isArchive := Unzip(body.String()[:length])
		g.Expect(isArchive).To(BeFalse())
	}
}

func TestAnAbbreviationStillShowsAnotherEnd(t *testing.T) {
	g := NewWithT(t)
	text := strings.Repeat("a", 100)
	g.Expect(Abbreviate(text, 100)).To(Equal(text))
	g.Expect(Abbreviate(text+"b", 100)).To(And(ContainSubstring("101 bytes"), Not(Equal(Abbreviate(text+"c", 100)))))
}
