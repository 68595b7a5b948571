package suite

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func failLogins(e *harness.Env) {
	const failureTime = 6 * time.Second
	failure := &refserver.Failure{Message: "the database does not answer"}

	firstLogin := sync.OnceValue(time.Now)
	recovering := guardedServer(e, 0, func() *refserver.Failure {
		if time.Since(firstLogin()) < failureTime {
			return failure
		}
		return nil
	})
	// Clients begin with any server, so the one that gets the first login is the broken one.
	var broken atomic.Int32
	oneOfTwo := func(number int32) *refserver.Server {
		return guardedServer(e, 0, func() *refserver.Failure {
			if broken.CompareAndSwap(0, number); broken.Load() == number {
				return failure
			}
			return nil
		})
	}

	var attempts []attempt
	try := func(step string, servers ...*refserver.Server) {
		settings := account
		settings.Kind = kindsFor(e, toAsk)[0]
		settings.Servers = harness.Addresses(servers...)
		if client, creation := e.Process().TryCreate("create for "+step, settings); creation.Succeeded() {
			s := &subject{Env: e, kind: settings.Kind, client: client, namespace: settings.Namespace}
			for _, server := range servers {
				s.server = server
				s.ask(step) // each server needs the data for a read
			}
			attempts = append(attempts, s.writing(step, step))
		}
	}
	try(loginsFailAtOne, oneOfTwo(1), oneOfTwo(2))
	try(loginsFailAtAll, recovering)
	keepTrying(e, loginRetryTime, attempts...)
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
		return writesInTime(step, "the client was created")(t).With(failed)
	}
}
