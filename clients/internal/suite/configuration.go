package suite

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The configurations of the scenario config.changes, named after what happens to them. Each has a listener of the same name.
const (
	isCreated       = "is-created"
	isChanged       = "is-changed"
	isDeleted       = "is-deleted"
	changesQuickly  = "changes-quickly"
	changesBack     = "changes-back"
	staysMissing    = "stays-missing"
	hasTwoListeners = "has-two-listeners"
)

// awkwardContents are those that a client can damage when it decodes, trims or escapes them.
var awkwardContents = map[string]string{
	"unicode":    "名称: é 🙂" + strings.Repeat("配置", 100),
	"line-ends":  "a=1\r\nb=2\r\n",
	"spaces":     "  indented\t \n\n",
	"characters": `a+b=c&d%20e "f" \n <g>`,
}

// Steps and listeners of the scenarios in this file.
const (
	secondListener   = "second"
	changeBack       = "change back"
	quietBegins      = "no more changes"
	readOfUnwatched  = "read of a configuration that has changed"
	readOfMissing    = "read of a missing configuration"
	refusedRead      = "read without permission"
	readsFail        = "reads fail"
	changeInListen   = "change during a listen request"
	lostNotification = "change whose notification was lost"
)

const (
	// quietTime is how long a scenario watches a client whose configurations do not change.
	quietTime = 8 * time.Second
	// resyncTime is the limit for a change whose notification was lost.
	resyncTime = 330 * time.Second
)

func configScenarios() []Scenario {
	awkward := slices.Sorted(maps.Keys(awkwardContents))
	var awkwardReads []string
	for _, name := range awkward {
		awkwardReads = append(awkwardReads, "read of "+name)
	}
	isNotified := needs{adapter.CanListen, adapter.Notifications}
	hearsChange := isTold(firstChange, isChanged)
	return []Scenario{
		{
			ID: "config.changes", Description: "Configurations with listeners are created, changed and deleted, some with awkward contents.",
			Duration: 37 * time.Second, Needs: needs{adapter.Config}, Run: changeConfigurations,
			Checks: []Check{
				{ID: "config.content-intact.read", Needs: gets, Verify: returnsAtOnce(awkwardReads...)},
				{ID: "config.content-intact.listener", Needs: listens, Verify: provided(hearsChange, isTold(firstChange, awkward...))},
				{ID: "config.content-intact.published", Needs: needs{adapter.CanPublish}, Verify: publishesIntact},
				{ID: "config.reads-server.changed", Needs: gets, Verify: returnsInTime(readOfUnwatched, "the change")},
				{ID: "config.reads-server.missing", Needs: gets, Verify: findsNothing},
				{ID: "config.reads-after-notification.wire", Needs: isNotified, Verify: readsAfterNotification},
				{ID: "config.checksum.wire", Needs: isNotified, Verify: listensWithChecksum},
				{ID: "config.quiet.idle", Needs: isNotified, Verify: isQuiet},
				{ID: "config.changes.created", Needs: listens, Verify: isTold(firstChange, isCreated)},
				{ID: "config.changes.changed", Needs: listens, Verify: isTold(firstChange, isChanged)},
				{ID: "config.changes.deleted", Needs: listens, Verify: isTold(firstChange, isDeleted)},
				{ID: "config.changes.quickly", Needs: listens, Verify: endsWithLastChange},
				{ID: "config.changes.back", Needs: listens, Verify: provided(isTold(firstChange, changesBack), isTold(changeBack, changesBack))},
				{ID: "config.every-listener.two", Needs: listens, Verify: provided(hearsChange, isTold(firstChange, hasTwoListeners, secondListener))},
			},
		},
		{
			ID: "config.read-errors", Description: "A read is refused for lack of permission. Then reads fail for 10 s after a notification.",
			Duration: 18 * time.Second, Needs: needs{adapter.Config}, Run: failReads,
			Checks: []Check{
				{ID: "auth.refusal-visible.config", Needs: gets, Verify: showsRefusal},
				{ID: "config.failed-read-repeated.wire", Needs: listens, Verify: repeatsFailedRead},
				{ID: "config.failed-read-pauses.wire", Needs: listens, Verify: pausesBetweenReads},
				{ID: "config.failed-read-not-delivered.listener", Needs: listens, Verify: deliversNoFailure},
			},
		},
		{
			ID:          "config.change-during-listen",
			Description: "A configuration changes while the client waits for the answer to the request for another listener.",
			Duration:    6 * time.Second, Needs: needs{adapter.CanListen, adapter.GRPC}, Run: changeDuringListen,
			Checks: []Check{{ID: "config.notification-during-listen.grpc", Verify: allOf(overlapsListen, isTold(changeInListen, watchedName))}},
		},
		{
			ID: "config.lost-notification", Description: "A configuration changes, and its notification is lost.",
			Duration: 190 * time.Second, IsSlow: true, Needs: needs{adapter.CanListen, adapter.GRPC}, Run: loseNotification,
			Checks: []Check{{ID: "config.lost-notification.grpc", Verify: isTold(lostNotification, watchedName)}},
		},
	}
}

// separateChanges lets a client finish with one notification before the next comes. A client that loses such a notification then fails
// config.notification-during-listen, and no other check by chance.
func separateChanges(e *harness.Env) { e.Sleep(time.Second) }

func changeConfigurations(e *harness.Env) {
	const unwatched, quickChanges = "unwatched", 10
	s := configSubject(e)
	awkward := slices.Sorted(maps.Keys(awkwardContents))
	existing := []string{isChanged, isDeleted, changesQuickly, changesBack, hasTwoListeners}
	s.store(1, append(existing, unwatched)...)
	s.client.Must(s.read(unwatched))
	for _, name := range awkward {
		s.putContent(name, awkwardContents[name])
		readOnce(e, s.client, "read of "+name, shownContent(awkwardContents[name]), s.read(name))
	}
	s.client.Call(readOfMissing, s.read(staysMissing))
	s.listenTo(slices.Concat(existing, awkward, []string{isCreated, staysMissing})...)
	s.listen(hasTwoListeners, secondListener)

	s.store(2, unwatched)
	for _, name := range []string{isCreated, isChanged, changesBack, hasTwoListeners} {
		s.change(firstChange, 2, name)
	}
	separateChanges(e)
	expectCallback(e, isDeleted, firstChange, noData)
	e.Check(s.server.RemoveConfig(s.configKey(isDeleted)))
	for _, name := range awkward {
		separateChanges(e)
		doubled := strings.Repeat(awkwardContents[name], 2)
		expectCallback(e, name, firstChange, shownContent(doubled))
		s.putContent(name, doubled)
	}
	separateChanges(e)
	expectCallback(e, changesQuickly, firstChange, s.valueAt(quickChanges))
	for version := 2; version <= quickChanges; version++ {
		s.store(version, changesQuickly)
		e.Sleep(time.Duration(version) * time.Millisecond) // some changes come while the client reads an earlier one
	}
	s.awaitCallbacks(firstChange, slices.Concat(existing, awkward, []string{isCreated, secondListener})...)

	s.change(changeBack, 1, changesBack)
	s.awaitCallbacks(changeBack, changesBack)
	keepReading(e, reading(e, s.client, readOfUnwatched, s.valueAt(2), s.read(unwatched)))
	s.publishAwkward()

	e.Sleep(time.Second)
	e.Mark(quietBegins)
	e.Sleep(quietTime)
}

// publication is the call that publishes all awkward contents. The mark of the same name has what the server has stored.
const publication = "publication"

func (s *subject) publishAwkward() {
	content := strings.Join(slices.Sorted(maps.Values(awkwardContents)), "")
	s.client.Call(publication, adapter.Command{Op: adapter.OpPublish, DataID: publication, Content: content})
	stored := noData
	for _, c := range s.server.Configs() {
		if c.DataID == publication {
			stored = shownContent(c.Content)
		}
	}
	s.Mark(publication, stored)
}

func publishesIntact(t *trace.Trace) trace.Result {
	call := t.Call(publication)
	stored := t.Mark(publication)
	switch {
	case call == nil || stored == nil:
		return notReached(publication)
	case !call.Succeeded():
		return callFailed(call)
	case stored.Value != shownContent(call.Command.Content):
		return trace.Fail(trace.Wrong, "the server has stored %.120s in place of %.120s", stored.Value, shownContent(call.Command.Content)).
			With(call, stored)
	}
	return trace.Pass("the server has stored the content unchanged")
}

// findsNothing accepts an error too, which is how some libraries say "not found".
func findsNothing(t *trace.Trace) trace.Result {
	call := t.Call(readOfMissing)
	switch {
	case call == nil:
		return notReached(readOfMissing)
	case !call.Returned():
		return callFailed(call)
	case call.Answer.Content != "":
		return trace.Fail(trace.Wrong, "the %s %s", readOfMissing, outcomeOf(call)).With(call)
	case len(t.Requests(0, trace.Read, itemOfCommand(call.Command, ""))) == 0:
		return trace.Fail(trace.Wrong, "the %s sent no request", readOfMissing).With(call)
	}
	return trace.Pass("the %s %s", readOfMissing, outcomeOf(call))
}

func endsWithLastChange(t *trace.Trace) trace.Result {
	result := callbackFor(t, changesQuickly, firstChange)
	if !result.Passed() {
		return result
	}
	expected := t.Mark(listenerStep(changesQuickly, firstChange))
	if last := trace.Last(t.Heard(changesQuickly, 0)); shown(last.Message) != expected.Value {
		return trace.Fail(trace.Wrong, "the listener got %s after the newer %s", shown(last.Message), expected.Value).With(expected, last)
	}
	return result
}

func isConfigRead(r refserver.Request) bool {
	return r.Operation == "ConfigQueryRequest" || strings.HasPrefix(r.Operation, http.MethodGet) && strings.Contains(r.Operation, "/cs/config")
}

func failReads(e *harness.Env) {
	const secret, repeatTime = "secret", 30 * time.Second
	s := configSubject(e)
	s.store(1, secret, watchedName)
	s.client.Must(s.read(secret))
	s.listenTo(watchedName)

	e.Mark(refusedRead)
	forbidden := refserver.Failure{Status: http.StatusForbidden, Code: http.StatusForbidden, Message: "authorization failed!", Typed: true}
	s.server.FailNext(refserver.Always, isConfigRead, forbidden)
	s.client.Call(refusedRead, s.read(secret))
	s.server.ClearFaults()
	if !s.canListen() {
		return
	}

	e.Mark(readsFail)
	s.server.FailNext(refserver.Always, isConfigRead, refserver.Failure{Message: "the database does not answer", Typed: true})
	s.store(2, watchedName)
	e.Await(deliveryTime, func(t *trace.Trace) bool { return len(failedReads(t)) > 0 })
	e.Sleep(readRateTime)
	s.server.ClearFaults()
	e.AwaitPass(repeatTime, repeatsFailedRead)
	e.Sleep(time.Second)
}

func showsRefusal(t *trace.Trace) trace.Result {
	call := t.Call(refusedRead)
	if call == nil {
		return notReached(refusedRead)
	}
	refusal := trace.First(t.Requests(call.At, trace.Read, itemOfCommand(call.Command, "")), isForbidden)
	switch {
	case refusal == nil:
		return trace.NotApplicable("the client did not ask the server")
	case !call.Returned():
		return callFailed(call)
	case call.Succeeded():
		return trace.Fail(trace.Unexpected, "the server answered 403, but the call %s, without an error", outcomeOf(call)).With(refusal, call)
	}
	return trace.Pass("the server answered 403, and the call failed")
}

func deliversNoFailure(t *trace.Trace) trace.Result {
	begin := t.Mark(readsFail)
	failed := failedReads(t)
	if begin == nil || len(failed) == 0 {
		return trace.NotApplicable("the client did not read the configuration while reads failed")
	}
	var contents subject
	for _, callback := range t.Heard(watchedName, begin.At) {
		if callback.Content != contents.contentAt(1) && callback.Content != contents.contentAt(2) {
			return trace.Fail(trace.Unexpected, "after a read had failed, the listener got %s", shown(callback.Message)).With(failed[0], callback)
		}
	}
	return trace.Pass("the listener got no other content than that of the server")
}

func isListenRequest(operation string) bool { return operation == "ConfigBatchListenRequest" }

// changeDuringListen holds back the answer to a listen request. That was made before the change, so it does not name it.
func changeDuringListen(e *harness.Env) {
	const holdTime = 2 * time.Second // clients wait 3 s for an answer
	s := configSubject(e)
	s.store(1, watchedName)
	s.listenTo(watchedName)

	s.server.ChangeNext(1, func(r refserver.Request) bool { return isListenRequest(r.Operation) }, func(answer string) string {
		select {
		case <-time.After(holdTime):
		case <-e.Context().Done():
		}
		return answer
	})
	s.listen(staysMissing, staysMissing)
	s.requireInterest(staysMissing)
	e.Sleep(holdTime / 10) // until the server has made its answer
	expectCallback(e, watchedName, changeInListen, s.valueAt(2))
	s.store(2, watchedName)
	e.AwaitPass(deliveryTime, overlapsListen, isTold(changeInListen, watchedName))
}

// overlapsListen keeps a check undecided if the notification has not come while a listen request was open.
func overlapsListen(t *trace.Trace) trace.Result {
	push := trace.First(t.Wire, func(e *trace.Event) bool { return e.IsPush(configPush) })
	isOpen := func(e *trace.Event) bool {
		return isListenRequest(e.Operation) && e.At <= push.At && push.At < e.At+e.Took
	}
	if push == nil || trace.First(t.Wire, isOpen) == nil {
		return trace.NotExercised("no notification came while the client waited for the answer to a listen request")
	}
	return trace.Pass("the notification came during a listen request")
}

func loseNotification(e *harness.Env) {
	s := configSubject(e)
	s.store(1, watchedName)
	s.listenTo(watchedName)
	e.Sleep(quietTime) // until the client has stopped to compare checksums after its start
	s.server.DropPushes(1, nil)
	expectCallback(e, watchedName, lostNotification, s.valueAt(2))
	s.store(2, watchedName)
	e.AwaitPass(resyncTime, isTold(lostNotification, watchedName))
}
