package match

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Succeeding requires a response that says that a write has succeeded. It tolerates another text of success if the check of another
// requirement fails for that text; see operation.answerCheck.
func (a *ResponseMatcher) Succeeding() *ResponseMatcher {
	a.WithStatus(http.StatusOK)
	a.tests = append(a.tests, func(h engine.History, x Answer) verdict {
		if x.API.Accepts(x.Answer) || (x.API == api.GRPC && x.Acknowledged()) {
			return ok()
		}
		if isLeftToAnotherCheck(h, x) && meansSuccess(h, x) {
			h.Tolerate(wrongSuccess(x, successOf(x)))
			return ok()
		}
		code := WrongBody
		if x.API.Result(x.Answer).Code != x.API.Success.Code {
			code = WrongCode
		}
		return wrong(code, "%q got %s, expected the success of %s", a.step, x.summary(), x.API.Name).expecting(acknowledgement)
	})
	return a
}

// SucceedingExactly is Succeeding with the message and the data of Nacos. It is for requirements about the response itself, so that
// another text does not fail every check that writes.
func (a *ResponseMatcher) SucceedingExactly() *ResponseMatcher {
	return a.Succeeding().require(func(x Answer) verdict {
		if want := x.API.Success; x.API.Result(x.Answer) != want {
			return wrong(WrongBody, "%q got %s, expected the message %q and the data %q", a.step, x.summary(), want.Message, want.Text).
				expecting(acknowledgement)
		}
		return ok()
	})
}

func isLeftToAnotherCheck(h engine.History, x Answer) bool {
	owner := x.request.operation().answerCheck
	return owner != "" && h.Requirement() != "" && h.Requirement() != owner
}

// meansSuccess reports whether the server says with this body that it has applied a write. An unknown text can be an error with
// status 200. It counts only if a write with that answer had its effect, and if the server has no better answer on the same route.
func meansSuccess(h engine.History, x Answer) bool {
	if x.Acknowledged() {
		return true
	}
	route := x.request.route()
	hadEffect := false
	for _, e := range h.Kind(reports.KindRequest).Events() {
		write := read(h, e)
		if write.Acknowledged() && write.request.route() == route {
			return false
		}
		hadEffect = hadEffect || write.Status == x.Status && write.Body == x.Body && changedList(h, write)
	}
	return hadEffect
}

// changedList reports whether the instance of a registration has appeared afterwards, or that of a deregistration has disappeared.
func changedList(h engine.History, write Answer) bool {
	operation := write.request.operation().name
	if operation != registrations && operation != deregistrations {
		return false
	}
	address := write.request.address()
	var before, after []api.State
	for _, e := range h.Events() {
		answer := read(h, e)
		if _, isList := answer.Hosts(); !isList {
			continue
		}
		if e.Seq < write.Event.Seq {
			before = append(before, answer.State(address))
		} else {
			after = append(after, answer.State(address))
		}
	}
	wasListed := slices.ContainsFunc(before, api.State.IsPresent)
	if operation == registrations {
		return !wasListed && slices.ContainsFunc(after, api.State.IsPresent)
	}
	return wasListed && slices.Contains(after, api.Absent)
}

// wrongSuccess describes a success that does not have the wanted text or payload type.
func wrongSuccess(x Answer, want string) reports.Deviation {
	got := x.Body
	switch result := x.API.Result(x.Answer); {
	case x.Type != "":
		got = x.Type
	case x.API.HasCodes && result.Code != 0 && x.JSON() != nil:
		got = fmt.Sprint("code ", result.Code)
		want = "code 0"
	case x.API.HasCodes && x.JSON()["code"] == 0.0 && result.Text != x.API.Success.Text:
		got = property(x.JSON()["data"])
	case x.API.HasCodes && x.JSON()["code"] == 0.0:
		got = property(x.JSON()["message"])
		want = x.API.Success.Message
	}
	return deviation(reports.WrongSuccess, x, x.request.operation().name, "answer "+quote(got)+" in place of "+quote(want))
}

// successOf returns the text with which Nacos acknowledges the write.
func successOf(x Answer) string {
	if strings.Contains(x.request.route(), "/ns/") {
		return x.API.Success.Text
	}
	return "true"
}
