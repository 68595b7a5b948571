package baseline

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWhichErrorsAreNew(t *testing.T) {
	at := func(places string, e Error) []Error {
		all := []Error{}
		for _, place := range places {
			e.Place = string(place)
			all = append(all, e)
		}
		return all
	}
	plain := Error{Kind: "status 500"}
	none := []Error{}

	for name, test := range map[string]struct {
		before, now []Error
		differences int
	}{
		"two errors":                    {none, at("ab", plain), 0},
		"three errors":                  {none, at("abc", plain), 1},
		"three attempts at one case":    {none, at("aaa", plain), 1},
		"three errors of two routes":    {none, append(at("ab", plain), Error{Route: "other"}), 0},
		"known errors":                  {at("abc", plain), at("aabbcc", plain), 0},
		"new errors beside known ones":  {at("abc", plain), at("abcdef", plain), 1},
		"slow errors":                   {none, at("abc", Error{IsTimeout: true}), 0},
		"errors that were slow":         {at("abc", Error{IsTimeout: true}), at("abc", Error{}), 0},
		"slow errors that are gone":     {at("abc", Error{IsTimeout: true}), at("def", Error{}), 1},
		"expired data":                  {none, at("abc", Error{IsAfterExpiry: true}), 0},
		"as flaky as on expired data":   {at("ab", Error{IsAfterExpiry: true}), at("cde", plain), 0},
		"flakier than on expired data":  {at("a", Error{IsAfterExpiry: true, IsIntermittent: true}), at("aaaaaa", plain), 1},
		"another kind":                  {at("a", plain), at("aaa", Error{Kind: LostWrite}), 1},
		"as flaky as before":            {at("ab", plain), at("cdefg", plain), 0},
		"one open access":               {none, at("a", Error{Kind: OpenAccess}), 1},
		"as open as before":             {at("b", Error{Kind: OpenAccess}), at("aa", Error{Kind: OpenAccess}), 0},
		"a rare error becomes frequent": {at("a", Error{IsIntermittent: true}), at("aaaaaa", Error{IsIntermittent: true}), 1},
		"a narrower selection":          {at("ab", Error{Check: "unselected"}), at("cde", plain), 1},
		"much flakier":                  {at("ab", plain), at("cdefghijk", plain), 1},
		"cases that the baseline lacks": {none, at("abc", Error{IsNewPlace: true}), 0},
		"a check without a verdict":     {none, at("abc", Error{Check: "new"}), 0},
		"release 0.6.0":                 {nil, at("abc", plain), 0},
		"release 0.6.0, with answers":   {nil, at("abc", Error{IsIntermittent: true}), 1},
	} {
		f := &File{Errors: test.before, Verdicts: map[string]reports.Verdict{"": reports.Pass}}
		if found := f.NewErrors(test.now, test.before, reports.Tool{}, map[string]bool{"unselected": true}); len(found) != test.differences {
			t.Errorf("%s: expected %d differences, found %v", name, test.differences, found)
		}
	}
}

func TestWhichAnswersAreServerErrors(t *testing.T) {
	for _, test := range []struct {
		status     int
		body, kind string
	}{
		{503, "busy", "status 503"},
		{200, `{"code":500}`, "code 500"},
		{0, `{"resultCode":500,"errorCode":500}`, "code 500"},
		{0, `{"resultCode":500,"errorCode":300}`, ""},
		{500, "caused: service DEFAULT_GROUP@@s is not found!;", ""},
		{500, "caused: Service s is not empty, can't be delete.", ""},
		{500, "caused: User u not found;", ""},
		{400, "no", ""},
	} {
		if kind := ServerError(api.Answer{Status: test.status, Body: test.body}); kind != test.kind {
			t.Errorf("expected %+v, found %q", test, kind)
		}
	}
}

func TestWhatAnAttemptSaysAboutErrors(t *testing.T) {
	for name, row := range map[string]struct {
		attempt                         Attempt
		hasError, hasStatus, isComplete bool
	}{
		"a refusal":          {attemptOfAnswers(refusal, success), false, false, true},
		"an error of a read": {attemptOfAnswers(success, serverError), true, true, true},
		"no answer":          {attemptOfAnswers(success, unanswered), true, false, false},
		"a refused set-up":   {Attempt{IsBlocked: true, Answer: refusal}, false, false, false},
	} {
		g := NewWithT(t)

		g.Expect(row.attempt.HasError()).To(Equal(row.hasError), name)
		g.Expect(row.attempt.Shows("get.v1", "status 500")).To(Equal(row.hasStatus), name)
		g.Expect(row.attempt.Shows("put.v1", "status 500")).To(BeFalse(), name)
		g.Expect(row.attempt.IsComplete()).To(Equal(row.isComplete), name)
	}
}

func TestAnErrorCanBeATimeoutAfterThreeSeconds(t *testing.T) {
	g := NewWithT(t)

	g.Expect(MayBeTimeout(3*time.Second+1, "")).To(BeTrue())
	g.Expect(MayBeTimeout(3*time.Second, "")).To(BeFalse())
}

func TestWhichErrorsAreLossesOrOpenAccess(t *testing.T) {
	for kind, expected := range map[string][2]bool{LostWrite: {true, false}, WrongData: {true, false}, OpenAccess: {false, true}, NoAnswer: {}} {
		d := differenceOf([]Error{{Kind: kind}})
		NewWithT(t).Expect([2]bool{d.IsLoss, d.IsOpenAccess}).To(Equal(expected), kind)
	}
}

func TestOnlyAnIntermittentErrorOfTheRouteIsDueToChance(t *testing.T) {
	f := New()
	f.Errors = []Error{{Route: "sometimes", IsIntermittent: true}, {Route: "always"}}

	for route, expected := range map[string]bool{"sometimes": true, "always": false, "never": false} {
		NewWithT(t).Expect(f.HasByChance(Error{Route: route})).To(Equal(expected), route)
	}
}
