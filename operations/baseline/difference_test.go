package baseline

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// answerWith returns an answer of the route get.v1, with a JSON body.
func answerWith(outcome compare.Outcome, status int, body string) Answer {
	return Answer{Route: "get.v1", Outcome: outcome, Status: status, Body: []byte(body)}
}

var (
	success     = answerWith(compare.Accepted, 200, `{"message":"success"}`)
	forbidden   = answerWith(compare.Forbidden, 403, `{"error":"Forbidden"}`)
	noRoute     = answerWith(compare.NoRoute, 410, `{}`)
	notFound    = answerWith(compare.Refused, 404, `{"message":"service a not found"}`)
	refusal     = answerWith(compare.Refused, 400, `{"message":"parameter error","data":"too long"}`)
	serverError = answerWith(compare.Refused, 500, `"it has failed"`)
	lockTimeout = answerWith(compare.Refused, 500, `"A lock could not be obtained within the time requested"`)
	unanswered  = answerWith(compare.Unanswered, 0, "")
)

func statusOf(before, after Answer) Change {
	return Change{Kind: OfStatus, Before: before, After: after}
}

func TestTheClassAndTheTextsOfAnAnswer(t *testing.T) {
	for _, row := range []struct {
		answer        Answer
		class         reports.AnswerClass
		message, text string
	}{
		{success, reports.AnswerSuccess, "", `200 {"message":"success"}`},
		{forbidden, reports.AnswerForbidden, "Forbidden", `403 {"error":"Forbidden"}`},
		{noRoute, reports.AnswerNoRoute, "", `410 {}`},
		{notFound, reports.AnswerNotFound, "service a not found", `404 {"message":"service a not found"}`},
		{refusal, reports.AnswerRefusal, "too long", `400 {"message":"parameter error","data":"too long"}`},
		{serverError, reports.AnswerServerError, "it has failed", "500 it has failed"},
		{unanswered, reports.AnswerServerError, "", "no answer"},
		{answerWith(compare.Accepted, 200, "null"), reports.AnswerSuccess, "", "200 null"},
	} {
		g := NewWithT(t)
		d := statusOf(success, row.answer).Difference()

		g.Expect(d.Answer.After).To(Equal(reports.AnswerSide{Class: row.class, Status: row.answer.Status, Message: row.message}))
		g.Expect(d.After).To(Equal(row.text))
		g.Expect(d.Answer.Path).To(BeEmpty())
	}
}

func TestOnlyTheOwnRequestOfACaseOpensAccess(t *testing.T) {
	for name, row := range map[string]struct {
		change Change
		opens  bool
	}{
		"a success":      {statusOf(forbidden, success), true},
		"missing data":   {statusOf(forbidden, notFound), true},
		"a server error": {statusOf(forbidden, serverError), false},
		"a lost refusal": {statusOf(refusal, success), false},
		"a later read":   {Change{Answer: 1, Before: forbidden, After: success}, false},
		"the set-up":     {Change{isBlocked: true, Before: forbidden, After: success}, false},
	} {
		NewWithT(t).Expect(row.change.OpensAccess()).To(Equal(row.opens), name)
	}
}

func TestWhichChangesAreOfStoredData(t *testing.T) {
	of := func(kind Kind, path, value string) Change {
		return Change{Kind: kind, Path: path, New: value, Before: success, After: success}
	}

	write := success
	write.IsWrite = true

	page := success
	page.IsPage = true

	for name, row := range map[string]struct {
		change   Change
		isStored bool
	}{
		"a lost item":               {statusOf(success, notFound), true},
		"an item that is back":      {statusOf(notFound, success), true},
		"another code of a success": {statusOf(success, success), false},
		"a new error":               {statusOf(success, serverError), false},
		"a lost error":              {statusOf(refusal, success), false},
		"the answer to a write":     {statusOf(notFound, write), false},
		"the set-up":                {Change{isBlocked: true, Before: success, After: notFound}, false},
		"a weight":                  {of(OfValue, "hosts[a].weight", "2"), true},
		"the health":                {of(OfValue, "hosts[a].healthy", "false"), false},
		"a value of the server":     {of(OfValue, "cacheMillis", "2"), false},
		"any lost property":         {of(OfValue, "cacheMillis", ""), true},
		"other entries":             {of(OfEntries, "hosts[a]", "0"), true},
		"other entries of a page":   {Change{Kind: OfEntries, Before: page, After: page}, false},
		"an order":                  {of(OfOrder, "hosts", "b, a"), false},
	} {
		NewWithT(t).Expect(row.change.IsOfStoredData()).To(Equal(row.isStored), name)
	}
}

func TestWhichChangesAreNewErrors(t *testing.T) {
	for name, row := range map[string]struct {
		change    Change
		isToError bool
		kind      string
	}{
		"a server error":     {statusOf(success, serverError), true, "status 500"},
		"no answer any more": {statusOf(serverError, unanswered), true, NoAnswer},
		"a timeout":          {statusOf(success, lockTimeout), true, ""},
		"the same error":     {statusOf(lockTimeout, serverError), false, ""},
		"a lost error":       {statusOf(serverError, refusal), false, ""},
		"no other status":    {Change{Kind: OfValue, Before: success, After: serverError}, false, ""},
	} {
		g := NewWithT(t)

		g.Expect(row.change.IsToError()).To(Equal(row.isToError), name)
		g.Expect(row.change.NewError()).To(Equal(row.kind), name)
	}
}
