package baseline

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

var stateReader = Reader{Route: "get-state.v1"}

func TestAMarkedPropertyKeepsItsTypeAndItsPresence(t *testing.T) {
	withTime := fmt.Sprintf(`{"a":%d}`, time.Now().UnixMilli())
	for _, test := range []struct {
		property, old, now  string
		isHidden, isOffered bool
	}{
		{"a", `{"a":"x"}`, `{"a":"y"}`, true, true},
		{"a", `{"data":[{"a":true}]}`, `{"data":[{"a":false}]}`, true, true},
		{"a", withTime, `{"a":0}`, true, true},
		{"a", `{"a":["x"]}`, `{"a":["y"]}`, true, false},
		{"nodes.name", `{"nodes":[{"name":"x"}]}`, `{"nodes":[{"name":"y"}]}`, true, false},
		{"metadata.a.b", `{"metadata":{"a.b":"x"}}`, `{"metadata":{"a.b":"y"}}`, true, false},
		{"content", `{"content":"x"}`, `{"content":"y"}`, true, false},

		{"a", `{"a":"1"}`, `{"a":1}`, false, false},
		{"a", withTime, `{"a":"x"}`, false, false},
		{"a", `{"a":"x"}`, `{"a":null}`, false, false},
		{"a", `{"a":"x"}`, `{"a":["x"]}`, false, false},
		{"a", `{"a":"x"}`, `{}`, false, false},
		{"a", `{}`, `{"a":"x"}`, false, false},
		{"a", `{"a":["x"]}`, `{"a":[]}`, false, false},
		{"a", `{"a":{"b":1}}`, `{"a":{"b":2}}`, false, true},
		{"a", `{"ba":1}`, `{"ba":2}`, false, true},
		{"b.a", `{"c":{"a":1}}`, `{"c":{"a":2}}`, false, true},
		{"code", `{"code":1}`, `{"code":2}`, false, false},
	} {
		g := NewWithT(t)
		changesWith := func(operations ...string) []Change {
			marked := []Varying{{Property: test.property, Operations: operations}}
			return New().ForRun(Rules{}, marked).changesOf(stateReader, test.old, test.now)
		}

		for _, operations := range [][]string{nil, {"get-state"}, {"login", "get-state.v1"}} {
			g.Expect(len(changesWith(operations...)) == 0).To(Equal(test.isHidden), "%+v", test)
		}
		g.Expect(changesWith("get", "get-state.v3")[0].Difference().Answer.MayVary).To(Equal(test.isOffered), "%+v", test)
	}
}

func TestAMarkedPropertyIsNoPartOfAnAcceptedValue(t *testing.T) {
	const now = `{"node":{"host":"a","up":true}}`
	f := New().ForRun(Rules{}, []Varying{{Property: "host"}})

	value := f.Value(f.changesOf(stateReader, `{}`, now), []Attempt{f.attempt(stateReader, now, nil)})
	NewWithT(t).Expect(value).To(Equal(`node is an object; node.host is "{a text}"; node.up is true`))
}

func TestAMarkedTimeMayBeShifted(t *testing.T) {
	f := New().ForRun(Rules{}, []Varying{{Property: "createTime"}})
	old, header := withClock("0 0")
	now, _ := withClock("0 8")
	NewWithT(t).Expect(f.Agree(f.attempt(stateReader, old, header), f.attempt(stateReader, now, header))).To(BeTrue())
}

func TestUnusedAndBroadEntriesAreReported(t *testing.T) {
	f := New()
	f.Add("a", Case{Attempts: []Attempt{f.attempt(stateReader, `{"node":{"host":"a"},"content":"b"}`, nil)}})

	says := func(text string) any { return HaveField("Text", ContainSubstring(text)) }
	for property, expected := range map[string][]any{
		"host":    {says("any value of the same type for host")},
		"hots":    {says("Unused under varying: hots")},
		"node":    {says("name the property within it")},
		"content": {says("any value"), says("wrong data now passes")},
	} {
		NewWithT(t).Expect(f.Statements([]Varying{{Property: property}})).To(HaveExactElements(expected...))
	}
}
