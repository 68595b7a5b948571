package suite

import (
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func failLogins(e *harness.Env) {
	const failureTime = 6 * time.Second
	failure := &refserver.Failure{Message: "the database does not answer"}
	failingIf := func(fails func() bool) *refserver.Server {
		return guardedServer(e, 0, func() *refserver.Failure {
			if fails() {
				return failure
			}
			return nil
		})
	}

	firstLogin := sync.OnceValue(time.Now)
	serversOf := map[string][]*refserver.Server{
		loginsFailAtAll: {failingIf(func() bool { return time.Since(firstLogin()) < failureTime })},
	}
	for _, isBroken := range chosenFirstOf() {
		serversOf[loginsFailAtOne] = append(serversOf[loginsFailAtOne], failingIf(func() bool { return isBroken(true) }))
	}

	var subjects []*subject
	var attempts []attempt
	for _, step := range []string{loginsFailAtOne, loginsFailAtAll} {
		settings := account
		settings.Kind = kindsFor(e, toAsk)[0]
		settings.Servers = harness.Addresses(serversOf[step]...)
		if s := tryCreate(e, "create for "+step, settings, serversOf[step]...); s != nil {
			s.rounds = 100 * len(subjects) // the clients share their cache folder
			subjects = append(subjects, s)
			attempts = append(attempts, s.writing(step, step))
		}
	}
	keepTrying(e, loginRetryTime, slices.Clone(attempts)...)

	for i, a := range attempts {
		if e.Holds(func(t *trace.Trace) bool { return a.until(t).Passed() }) {
			subjects[i].callAll(callsInFault + " after " + a.step)
		}
	}
}

func overcomesFailedLogin(step string) Verify {
	return func(t *trace.Trace) trace.Result {
		creation := t.Call("create for " + step)
		if creation == nil {
			return notReached(step)
		}
		failed := trace.First(t.Wire, func(e *trace.Event) bool {
			return isLogin(e) && e.Injected && slices.Contains(creation.Command.Servers, e.Server)
		})
		switch {
		case failed == nil:
			return trace.NotApplicable("the client did not try to log in")
		case creation.Answer.Error != "" && len(creation.Command.Servers) == 1:
			return trace.NotApplicable("the client tells its application of the failed login: the call create %s", creation.Problem())
		case !creation.Succeeded():
			return callFailed(creation).With(failed)
		}

		laterCalls := everyCallSucceeds(callsInFault+" after "+step, account.Namespace, "after a login had failed")
		return allOf(laterCalls, writesInTime(step, "the client was created"))(t).With(failed)
	}
}
