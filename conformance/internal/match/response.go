package match

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ResponseMatcher matches a history in which every step of a name has the expected response.
type ResponseMatcher struct {
	matcherBase
	step  string
	tests []func(engine.History, Answer) verdict
	// wants is the outcome that the tests require, and status the HTTP status or 0.
	wants  outcome
	status int
	// isGuard is true after Guarding.
	isGuard bool
}

// outcome is what a matcher requires of a request.
type outcome int

const (
	anyOutcome outcome = iota
	success
	failure
)

var _ types.GomegaMatcher = (*ResponseMatcher)(nil)

// HaveResponse matches if the step has a response. Its methods add requirements.
func HaveResponse(step string) *ResponseMatcher {
	a := &ResponseMatcher{step: step}
	a.matcherBase = matcherBase{what: fmt.Sprintf("%q has the expected response", step), decide: a.decide}
	return a
}

func (a *ResponseMatcher) decide(h engine.History) verdict {
	events := h.Named(a.step).Events()
	if len(events) == 0 {
		return wrong(Missing, "the scenario has no step %q", a.step).lacking(a.step).awaiting(a.step)
	}
	for _, e := range events {
		answer := read(h, e)
		if answer.IsMissing() {
			if h.Tolerance() > 0 && answersSlowly(h, e) {
				return ok() // the answer may come after the time limit
			}
			h.AddEvidence(e)
			return wrong(NoAnswer, "%q got %s", a.step, answer.summary())
		}
		for _, test := range a.tests {
			if v := test(h, answer); v.code != "" {
				h.AddEvidence(e)
				return v
			}
		}
	}
	return ok()
}

// NotSucceed matches if the gRPC request got an error, or none was possible because its connection had ended.
func NotSucceed(step string) types.GomegaMatcher {
	return &matcherBase{what: fmt.Sprintf("%q does not succeed", step), decide: func(h engine.History) verdict {
		e, found := h.Named(step).First()
		if !found {
			return wrong(Missing, "the scenario has no step %q", step).lacking(step)
		}
		answer := read(h, e)
		if !answer.IsMissing() && answer.Type != errorResponse {
			h.AddEvidence(e)
			return wrong(Unexpected, "%q got %s, expected an error", step, answer.summary())
		}
		return ok()
	}}
}

// answersSlowly reports whether the server has answered another request of the recording, and took longer than the grace.
func answersSlowly(h engine.History, unanswered reports.Event) bool {
	return slices.ContainsFunc(h.Events(), func(e reports.Event) bool {
		return e.Seq != unanswered.Seq && e.Received-e.Sent > Grace && !read(h, e).IsMissing()
	})
}

func (a *ResponseMatcher) require(test func(Answer) verdict) *ResponseMatcher {
	a.tests = append(a.tests, func(_ engine.History, x Answer) verdict { return test(x) })
	return a
}

func (a *ResponseMatcher) wanting(o outcome) *ResponseMatcher {
	a.wants = o
	return a
}

// Guarding says that the requirements so far keep a caller out. If one fails at an answer that is no error, that caller was let in.
func (a *ResponseMatcher) Guarding() *ResponseMatcher {
	a.isGuard = true
	for i, test := range a.tests {
		a.tests[i] = func(h engine.History, x Answer) verdict {
			v := test(h, x)
			if v.code != "" && !x.isError() {
				v.cause = reports.CauseLetIn
			}
			return v
		}
	}
	return a
}

// Cause returns the narrower reason code of a failure, or "".
func (a *ResponseMatcher) Cause(actual any) string {
	if !a.isGuard {
		return ""
	}
	return a.matcherBase.decide(actual.(engine.History)).cause
}

// WithStatus requires the HTTP status.
func (a *ResponseMatcher) WithStatus(status int) *ResponseMatcher {
	a.status = status
	a.wants = failure
	if status == http.StatusOK {
		a.wants = success
	}
	return a.require(func(x Answer) verdict {
		isOtherWay := status == http.StatusOK && x.API == api.GRPC && x.Acknowledged() // of a set-up
		if x.Status == status || isOtherWay {
			return ok()
		}
		return wrong(WrongStatus, "%q got %s, expected status %d", a.step, x.summary(), status)
	})
}

// WithText requires the body to be the text, ignoring white space around it.
func (a *ResponseMatcher) WithText(text string) *ResponseMatcher {
	return a.require(func(x Answer) verdict {
		if strings.TrimSpace(x.Body) == strings.TrimSpace(text) {
			return ok()
		}
		return wrong(WrongBody, "%q got %s, expected the body %q", a.step, x.summary(), text)
	})
}

// Containing requires a value in the answer to contain the text.
func (a *ResponseMatcher) Containing(text string) *ResponseMatcher {
	return a.require(func(x Answer) verdict {
		if x.Mentions(text) || x.Mentions(strings.ReplaceAll(text, "'", "&#39;")) { // some releases escape errors for HTML
			return ok()
		}
		return wrong(WrongBody, "%q got %s, expected one that contains %q", a.step, x.summary(), text)
	})
}

// WithType requires the payload type of a gRPC answer.
func (a *ResponseMatcher) WithType(payloadType string) *ResponseMatcher {
	if payloadType == errorResponse {
		a.wants = failure
	}
	return a.require(func(x Answer) verdict {
		if x.Type == payloadType {
			return ok()
		}
		return wrong(WrongType, "%q got %s, expected the type %s", a.step, x.summary(), payloadType).expecting(payloadType)
	})
}

// WithProperty requires a property of the JSON body, or of the data of its envelope when the name starts with "data.".
// Numbers compare by value; a nil value requires the property to be absent or null.
func (a *ResponseMatcher) WithProperty(name string, value any) *ResponseMatcher {
	switch {
	case name == "resultCode" && value == wire.CodeSuccess:
		a.wants = success
	case name == "resultCode", name == "errorCode" && value != 0:
		a.wants = failure
	}
	return a.require(func(x Answer) verdict {
		object := x.JSON()
		key, inner := strings.CutPrefix(name, "data.")
		if inner {
			object, _ = object["data"].(map[string]any)
		}
		if found := object[key]; !sameJSON(found, value) {
			code := WrongBody
			if strings.HasSuffix(strings.ToLower(key), "code") {
				code = WrongCode
			}
			return a.wrongProperty(code, x, name, value, found)
		}
		return ok()
	})
}

func (a *ResponseMatcher) wrongProperty(code string, x Answer, name string, want, found any) verdict {
	v := wrong(code, "%q got %s, expected the property %s = %s, found %s", a.step, x.summary(), name, property(want), property(found))
	if found == nil {
		return v.about(strings.TrimPrefix(name, "data."))
	}

	v.differing = strings.TrimPrefix(name, "data.")
	v.value = found
	return v
}

// property returns a value from JSON for messages.
func property(value any) string {
	if value == nil {
		return "none"
	}
	if text, isText := value.(string); isText && text != "" {
		return text
	}
	text, _ := json.Marshal(value) // it was read from JSON, or is compared with JSON
	return string(text)
}

// sameJSON compares a value read from JSON with one from Go.
func sameJSON(found, want any) bool {
	b, err := json.Marshal(want)
	if err != nil {
		return false
	}
	var normal any
	return json.Unmarshal(b, &normal) == nil && reflect.DeepEqual(found, normal)
}

// WithCode requires the code, if the API has codes.
func (a *ResponseMatcher) WithCode(code int) *ResponseMatcher {
	return a.require(func(x Answer) verdict {
		if found := x.API.Result(x.Answer).Code; x.API.HasCodes && found != code {
			return wrong(WrongCode, "%q got %s, expected code = %d, found %d", a.step, x.summary(), code, found)
		}
		return ok()
	})
}

// WithContent requires a property of the naming data, which is at different places in the versions of the API.
func (a *ResponseMatcher) WithContent(name string, value any) *ResponseMatcher {
	return a.require(func(x Answer) verdict {
		if found := x.Content()[name]; !sameJSON(found, value) {
			return a.wrongProperty(WrongBody, x, name, value, found)
		}
		return ok()
	})
}

// Rejecting requires an error, whatever its status and text are.
func (a *ResponseMatcher) Rejecting() *ResponseMatcher {
	return a.wanting(failure).require(func(x Answer) verdict {
		hidden := x.API.HasCodes && x.Body == "" // with authentication, v3 replaces some errors by an empty success
		if hidden || x.API.Result(x.Answer).Code != 0 {
			return ok()
		}
		return wrong(WrongStatus, "%q got %s, expected an error", a.step, x.summary())
	})
}

// ForKnownInstance requires the response to a beat for an instance that the server knows.
func (a *ResponseMatcher) ForKnownInstance() *ResponseMatcher {
	return a.beatCode(func(v *api.Version) int { return v.BeatAccepted })
}

// ForUnknownInstance requires the response to a beat for an instance that the server does not know.
func (a *ResponseMatcher) ForUnknownInstance() *ResponseMatcher {
	return a.beatCode(func(v *api.Version) int { return v.BeatUnknown })
}

func (a *ResponseMatcher) beatCode(of func(*api.Version) int) *ResponseMatcher {
	return a.WithStatus(http.StatusOK).require(func(x Answer) verdict {
		if want, found := of(x.API), x.JSON()["code"]; !sameJSON(found, want) {
			return a.wrongProperty(WrongCode, x, "code", want, found)
		}
		return ok()
	})
}

// Refusal is the error for a rejected request.
type Refusal struct {
	// Code is the code of the error if the API has codes. It is 0 if the error is always plain text.
	Code int
	Text string
	// PlainText replaces Text if the API has no codes.
	PlainText string
}

// RefusedAs requires an error with the code and the text.
func (a *ResponseMatcher) RefusedAs(r Refusal) *ResponseMatcher {
	return a.wanting(failure).require(func(x Answer) verdict {
		found := x.API.Result(x.Answer)
		if !x.API.HasCodes || r.Code == 0 {
			text := cmp.Or(r.PlainText, r.Text)
			if strings.TrimSpace(html.UnescapeString(x.Body)) != strings.TrimSpace(text) { // some releases escape it
				return wrong(WrongBody, "%q got %s, expected the body %q", a.step, x.summary(), text)
			}
			return ok()
		}
		if found.Code != r.Code {
			return wrong(WrongCode, "%q got %s, expected code = %d, found %d", a.step, x.summary(), r.Code, found.Code)
		}
		if found.Text != r.Text {
			return wrong(WrongBody, "%q got %s, expected the text %q", a.step, x.summary(), r.Text)
		}
		return ok()
	})
}

// ShowingAs requires the response to show this state of the instance or service that the scenario recorded under the name.
func (a *ResponseMatcher) ShowingAs(h engine.History, name string, state api.State) *ResponseMatcher {
	who := Fact(h, name)
	return a.require(func(x Answer) verdict {
		if found := x.State(who); found != state {
			return wrong(WrongBody, "%q got %s, expected %s to be %s, found %s", a.step, x.summary(), who, state, found).
				expecting(string(state)).showing(found)
		}
		return ok()
	})
}

// Showing requires a list with the instance, which must pass the test. The text describes what is expected.
func (a *ResponseMatcher) Showing(h engine.History, fact, text string, test func(Host) bool) *ResponseMatcher {
	address := Fact(h, fact)
	return a.require(func(x Answer) verdict {
		host, found := x.Host(address)
		switch {
		case !found:
			return wrong(Missing, "%q got %s, expected %s in it", a.step, x.summary(), address).showing(api.Absent)
		case !test(host):
			shown, _ := json.Marshal(host.Raw) // a value from JSON can be encoded again
			return wrong(WrongBody, "%q shows %s, expected %s", a.step, shown, text).expecting(text)
		}
		return ok()
	})
}

// ShowingOnly requires a list of exactly these instances, or an empty list if there are none.
func (a *ResponseMatcher) ShowingOnly(h engine.History, facts ...string) *ResponseMatcher {
	want := map[string]int{}
	addresses := []string{}
	for _, f := range facts {
		want[Fact(h, f)]++
		addresses = append(addresses, Fact(h, f))
	}
	return a.require(func(x Answer) verdict {
		hosts, isView := x.Hosts()
		if !isView {
			return wrong(WrongBody, "%q got %s, expected a view with hosts", a.step, x.summary())
		}
		got := map[string]int{}
		for _, host := range hosts {
			got[host.Address]++
		}
		if !reflect.DeepEqual(got, want) {
			code, state := Unexpected, api.Listed
			if len(hosts) < len(facts) {
				code, state = Missing, api.Absent
			}
			return wrong(code, "%q shows %s, expected %s", a.step, instances(x.Addresses()), instances(addresses)).showing(state)
		}
		return ok()
	})
}

// instances returns addresses for messages.
func instances(addresses []string) string {
	return cmp.Or(strings.Join(addresses, ", "), "no instance")
}

// Naming requires a list of service names with the service that the scenario recorded under the name.
func (a *ResponseMatcher) Naming(h engine.History, fact string) *ResponseMatcher {
	return a.names(Fact(h, fact), true)
}

// NotNaming requires a list of service names without the service that the scenario recorded under the name.
func (a *ResponseMatcher) NotNaming(h engine.History, fact string) *ResponseMatcher {
	return a.names(Fact(h, fact), false)
}

func (a *ResponseMatcher) names(service string, want bool) *ResponseMatcher {
	return a.require(func(x Answer) verdict {
		names, isList := x.ServiceNames()
		named := slices.Contains(names, service)
		switch {
		case !isList:
			return wrong(WrongBody, "%q got %s, expected a list of service names", a.step, x.summary())
		case named && !want:
			return wrong(Unexpected, "%q got %s, expected %s not to be in it", a.step, x.summary(), service).showing(api.Listed)
		case !named && want:
			return wrong(Missing, "%q got %s, expected %s in it", a.step, x.summary(), service).showing(api.Absent)
		}
		return ok()
	})
}

// Satisfying requires the response to pass the test. The text describes what is expected. If that is an error, the text must
// say so, for Diagnose.
func (a *ResponseMatcher) Satisfying(text string, test func(Answer) bool) *ResponseMatcher {
	if describesError.MatchString(text) {
		a.wants = failure
	}
	return a.require(func(x Answer) verdict {
		if test(x) {
			return ok()
		}
		return wrong(WrongBody, "%q got %s, expected %s", a.step, x.summary(), text).expecting(text)
	})
}

var describesError = regexp.MustCompile(`(?i)\berror|\brefusal|\bstatus [45]`)

// List joins names for a message. It returns "none" for no names.
func List(names []string) string { return cmp.Or(strings.Join(names, ", "), "none") }
