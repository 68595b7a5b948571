package judge

import (
	"net/http"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWhichWritesFail(t *testing.T) {
	wrote := func(result compare.Outcome, weight string) view.Observation {
		return view.Observation{Answer: view.Answer{Outcome: result}, Reads: []view.Answer{{Outcome: compare.Accepted, Facts: map[string]string{"weight": weight}}}}
	}
	changed, ignored, kept := wrote(compare.Accepted, "3"), wrote(compare.Accepted, "2"), wrote(compare.Refused, "2")
	l := testcase.NewLine("2.5")

	withStatus := func(status int) view.Observation {
		o := kept
		o.Wording.Status = status
		return o
	}
	refusedButDone := wrote(compare.Refused, "3")
	refusedButDone.Before = kept.Reads

	for name, test := range map[string]struct {
		class        testcase.Class
		found, nacos view.Observation
		fails        bool
	}{
		"a valid value is refused":            {testcase.Valid, kept, changed, true},
		"a valid value is ignored":            {testcase.Valid, ignored, changed, true},
		"Nacos refuses a valid value":         {testcase.Valid, changed, kept, false},
		"an unusual value is refused":         {testcase.Unusual, kept, changed, false},
		"an unusual value is ignored":         {testcase.Unusual, ignored, changed, true},
		"an invalid value is stored":          {testcase.Invalid, changed, kept, true},
		"an invalid value is ignored":         {testcase.Invalid, ignored, kept, false},
		"Nacos stores an invalid value":       {testcase.Invalid, kept, changed, false},
		"a malformed value is accepted":       {testcase.Malformed, changed, kept, false},
		"a malformed value gets no answer":    {testcase.Malformed, wrote(compare.Unanswered, "2"), kept, true},
		"a write of nothing is acknowledged":  {testcase.Missing, ignored, kept, false},
		"a write of nothing has an effect":    {testcase.Missing, changed, kept, true},
		"a client error is a server error":    {testcase.Malformed, withStatus(500), withStatus(400), true},
		"a client error is another one":       {testcase.Malformed, withStatus(404), withStatus(400), false},
		"Nacos has a server error too":        {testcase.Malformed, withStatus(503), withStatus(500), false},
		"a refused invalid value is stored":   {testcase.Invalid, refusedButDone, kept, true},
		"a refused unusual value is stored":   {testcase.Unusual, refusedButDone, changed, true},
		"Nacos stores what it refuses too":    {testcase.Invalid, refusedButDone, wrote(compare.Refused, "3"), false},
		"a conflicting write is acknowledged": {testcase.Exact, ignored, kept, true},
	} {
		c := l.Cases(l.Steps["update"])[0]
		c.Class = test.class
		if d := differenceFrom(c, test.found, test.nacos); (d != nil) != test.fails {
			t.Errorf("%s: expected a failure: %t, found %+v", name, test.fails, d)
		}
	}
}

func TestWhichAnswersDiffer(t *testing.T) {
	r := testcase.NewLine("2.5").Steps["list-instances"]
	viewOf := func(body string) view.Answer {
		return view.Reader{Route: r, Names: strings.NewReplacer()}.Read(api.Answer{Status: http.StatusOK, Body: body})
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
	l := testcase.NewLine("2.5")
	read, write := l.Cases(l.Steps["get-service"])[0], l.Cases(l.Steps["create-service"])[0]
	shown := view.Answer{Outcome: compare.Accepted, Facts: map[string]string{"protectThreshold": "0.25"}}
	after := func(v view.Answer) view.Observation {
		return view.Observation{Answer: view.Answer{Outcome: compare.Accepted}, Reads: []view.Answer{v}}
	}

	ofRead := differenceFrom(read, view.Observation{Answer: view.Answer{Outcome: compare.Refused}}, view.Observation{Answer: shown})
	ofWrite := differenceFrom(write, after(view.Answer{Outcome: compare.Refused}), after(shown))
	if ofRead.cause.Text != ofWrite.cause.Text {
		t.Errorf("expected one cause, found %q and %q", ofRead.cause.Text, ofWrite.cause.Text)
	}

	write.Name = "in a race"
	write.Class = testcase.Racing
	if cause := differenceFrom(write, after(view.Answer{Outcome: compare.NoRoute}), after(shown)).cause; !cause.Blocks {
		t.Errorf("expected that a missing read blocks a race, found %+v", cause)
	}
}

func TestARaceIsNotBlamedForWhatItsOrderDoesNotDecide(t *testing.T) {
	shows := func(weight, kind string) view.Observation {
		return view.Observation{Reads: []view.Answer{{Outcome: compare.Accepted, Facts: compare.Facts{"weight": weight, "type": kind}}}}
	}
	route := StandardFor(Subject{Release: "2.5.1"}).Ordinary[0].Route
	race := &testcase.Case{Route: route, Class: testcase.Racing, Reads: []testcase.Step{{Route: route}}}
	recorded := []view.Observation{shows("1", "none"), shows("2", "none")}

	for name, test := range map[string]struct {
		found                view.Observation
		isAsInOrder, differs bool
	}{
		"the server always has another type": {shows("2", "other"), true, false},
		"only the race gives another type":   {shows("2", "other"), false, true},
		"neither write has its effect":       {shows("3", "none"), true, true},
	} {
		test.found.IsAsInOrder = test.isAsInOrder
		if d := Compare(race, test.found, recorded); (d != nil) != test.differs {
			t.Errorf("%s: expected a difference: %t, found %v", name, test.differs, d)
		}
	}
}
