package sweep

import (
	"net/http"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWhichWritesFail(t *testing.T) {
	wrote := func(result compare.Outcome, weight string) observation {
		return observation{Answer: view{Outcome: result}, Reads: []view{{accepted, map[string]string{"weight": weight}}}}
	}
	changed, ignored, kept := wrote(accepted, "3"), wrote(accepted, "2"), wrote(refused, "2")
	l := newLine("2.5")

	withStatus := func(status int) observation {
		o := kept
		o.Wording.Status = status
		return o
	}
	refusedButDone := wrote(refused, "3")
	refusedButDone.Before = kept.Reads

	for name, test := range map[string]struct {
		class        class
		found, nacos observation
		fails        bool
	}{
		"a valid value is refused":            {valid, kept, changed, true},
		"a valid value is ignored":            {valid, ignored, changed, true},
		"Nacos refuses a valid value":         {valid, changed, kept, false},
		"an unusual value is refused":         {unusual, kept, changed, false},
		"an unusual value is ignored":         {unusual, ignored, changed, true},
		"an invalid value is stored":          {invalid, changed, kept, true},
		"an invalid value is ignored":         {invalid, ignored, kept, false},
		"Nacos stores an invalid value":       {invalid, kept, changed, false},
		"a malformed value is accepted":       {malformed, changed, kept, false},
		"a malformed value gets no answer":    {malformed, wrote(unanswered, "2"), kept, true},
		"a write of nothing is acknowledged":  {missing, ignored, kept, false},
		"a write of nothing has an effect":    {missing, changed, kept, true},
		"a client error is a server error":    {malformed, withStatus(500), withStatus(400), true},
		"a client error is another one":       {malformed, withStatus(404), withStatus(400), false},
		"Nacos has a server error too":        {malformed, withStatus(503), withStatus(500), false},
		"a refused invalid value is stored":   {invalid, refusedButDone, kept, true},
		"a refused unusual value is stored":   {unusual, refusedButDone, changed, true},
		"Nacos stores what it refuses too":    {invalid, refusedButDone, wrote(refused, "3"), false},
		"a conflicting write is acknowledged": {exact, ignored, kept, true},
	} {
		c := l.cases(l.steps["update"])[0]
		c.class = test.class
		if d := c.differenceFrom(test.found, test.nacos); (d != nil) != test.fails {
			t.Errorf("%s: expected a failure: %t, found %+v", name, test.fails, d)
		}
	}
}

func TestWhichAnswersDiffer(t *testing.T) {
	r := newLine("2.5").steps["list-instances"]
	viewOf := func(body string) view {
		return viewer{route: r, names: strings.NewReplacer()}.view(api.Answer{Status: http.StatusOK, Body: body})
	}
	nacos := viewOf(`{"cacheMillis":1,"hosts":[{"port":1,"weight":1.0,"metadata":{}},{"port":2}]}`)

	for body, differs := range map[string]bool{
		`{"cacheMillis":9,"hosts":[{"port":2,"enabled":true},{"port":1,"weight":1}],"more":[1]}`: false,
		`{"hosts":[{"port":1,"weight":1},{"port":2}]}`:                                           true,
		`{"cacheMillis":1,"hosts":[{"port":1,"weight":1}]}`:                                      true,
		`{"cacheMillis":1,"hosts":[{"port":1,"weight":1},{"port":2},{"port":2}]}`:                true,
		`{"cacheMillis":1,"hosts":[{"port":1,"weight":1},{"port":2},{"port":3,"ip":"[::1]"}]}`:   true,
		`{"cacheMillis":1,"hosts":[{"port":1,"weight":1,"metadata":{"a":"1"}},{"port":2}]}`:      true,
	} {
		if d := wrongFacts(r, viewOf(body), nacos); (d != nil) != differs {
			t.Errorf("%s: expected a difference: %t, found %+v", body, differs, d)
		}
	}
}

func TestBrokenReadIsOneCauseForItselfAndItsWrites(t *testing.T) {
	l := newLine("2.5")
	read, write := l.cases(l.steps["get-service"])[0], l.cases(l.steps["create-service"])[0]
	shown := view{accepted, map[string]string{"protectThreshold": "0.25"}}
	after := func(v view) observation { return observation{Answer: view{Outcome: accepted}, Reads: []view{v}} }

	ofRead := read.differenceFrom(observation{Answer: view{Outcome: refused}}, observation{Answer: shown})
	ofWrite := write.differenceFrom(after(view{Outcome: refused}), after(shown))
	if ofRead.cause.Text != ofWrite.cause.Text {
		t.Errorf("expected one cause, found %q and %q", ofRead.cause.Text, ofWrite.cause.Text)
	}

	write.name = "in a race"
	write.class = racing
	if cause := write.differenceFrom(after(view{Outcome: noRoute}), after(shown)).cause; !cause.Blocks {
		t.Errorf("expected that a missing read blocks a race, found %+v", cause)
	}
}
