package suite

import (
	"context"
	"maps"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The types of the messages of a server.
const (
	detection    = "ClientDetectionRequest"
	connectReset = "ConnectResetRequest"
	servicePush  = "NotifySubscriberRequest"
	configPush   = "ConfigChangeNotifyRequest"
)

// answerTime is the limit for an acknowledgement.
const answerTime = 5 * time.Second

// firstChange is the step of a scenario with one change.
const firstChange = "change"

func pushScenarios() []Scenario {
	return []Scenario{
		{
			ID: "connection.pushes", Description: "A server asks whether the client is alive, and pushes changes.",
			Duration: 5 * time.Second,
			Needs:    holdsOverGRPC, Run: detectAndPush,
			Checks: []Check{
				{ID: "connection.detection-answered.grpc", Verify: acknowledges(detection)},
				{ID: "connection.pushes-acknowledged.naming", Needs: subscribes, Verify: acknowledges(servicePush)},
				{ID: "connection.pushes-acknowledged.config", Needs: listens, Verify: acknowledges(configPush)},
			},
		},
		{
			ID: "connection.unknown-type", Description: "A server pushes a message of an unknown type, and then changes.",
			Duration: 5 * time.Second, Needs: needs{adapter.GRPC, listensToAny}, Run: pushUnknownType,
			Checks: []Check{{ID: "connection.unknown-pushes.type", Verify: provided(hearsBoth(ordinaryChange), hearsBoth(firstChange))}},
		},
		{
			ID: "connection.unknown-fields", Description: "A server pushes changes with an unknown field and an unknown header.",
			Duration: 5 * time.Second, Needs: needs{adapter.GRPC, listensToAny}, Run: pushUnknownFields,
			Checks: []Check{{ID: "connection.unknown-pushes.fields", Verify: provided(hearsBoth(ordinaryChange), hearsBoth(firstChange))}},
		},
	}
}

// pushToAll sends a message on each connection. The trace has the answers.
func (w *workload) pushToAll(m refserver.Message) {
	harness.EachConnection(w.servers, func(server *refserver.Server, id string) {
		w.Go(func() {
			ctx, cancel := context.WithTimeout(w.Context(), answerTime)
			defer cancel()
			_, _ = server.Push(ctx, id, m)
		})
	})
}

func detectAndPush(e *harness.Env) {
	w := startWorkload(e)
	w.change(firstChange)
	w.pushToAll(refserver.Message{Operation: detection, Body: `{"headers":{},"module":"internal"}`})
	checks := []Verify{acknowledges(detection)}
	if w.hasListeners(adapter.Naming) {
		checks = append(checks, acknowledges(servicePush))
	}
	if w.hasListeners(adapter.Config) {
		checks = append(checks, acknowledges(configPush))
	}
	awaitRecovery(e, 2*answerTime, checks...)
}

// acknowledges returns a check of the answers to the pushes of a type. Those of the set-up, when a client can be slow, do not count.
func acknowledges(pushType string) Verify {
	return func(t *trace.Trace) trace.Result {
		var from time.Duration
		if done := t.Mark(harness.SetUpDone); done != nil {
			from = done.At
		}
		var results []trace.Result
		for _, push := range trace.Filter(t.Between(from, calm(t)), func(e *trace.Event) bool { return e.IsPush(pushType) }) {
			// A push just before a fault or the end has had no time for an answer.
			if push.Answered || len(results) == 0 || calm(t)-push.At >= answerTime {
				results = append(results, acknowledged(t, push, calm(t)))
			}
		}
		if len(results) == 0 {
			return trace.NotExercised("the server had no reason to send a %s", pushType)
		}
		return worst(results...)
	}
}

func acknowledged(t *trace.Trace, push *trace.Event, observed time.Duration) trace.Result {
	deadline := t.After(push.At, "the "+push.Operation)
	deadline.Observed = observed
	switch {
	case !push.Answered:
		other := trace.First(t.Between(push.At, t.End), func(e *trace.Event) bool {
			return e.Kind == refserver.EventReceived && !e.IsSetUp()
		})
		return deadline.Missed("no answer with its id had come").With(push, other)
	case push.Protocol == refserver.GRPC && !push.OK():
		return trace.Fail(trace.Wrong, "the answer to %s has the result code %d", push.Operation, push.Status).With(push)
	}
	return deadline.Met(push.At+push.Took, "the answer came").With(push)
}

// ordinaryChange shows that the listeners work before something unknown comes.
const ordinaryChange = "ordinary change"

const deliveryTime = 20 * time.Second

func pushUnknownType(e *harness.Env) {
	w := startWorkload(e)
	w.change(ordinaryChange)
	e.AwaitPass(deliveryTime, hearsBoth(ordinaryChange))
	w.pushToAll(refserver.Message{Operation: "FutureNotifyRequest", Body: `{"headers":{},"module":"future"}`})
	e.Sleep(time.Second)
	w.change(firstChange)
	e.AwaitPass(deliveryTime, hearsBoth(firstChange))
}

func pushUnknownFields(e *harness.Env) {
	w := startWorkload(e)
	w.change(ordinaryChange)
	e.AwaitPass(deliveryTime, hearsBoth(ordinaryChange))
	e.Sleep(time.Second)
	w.servers[0].ChangePushes(refserver.Always, nil, func(m refserver.Message) refserver.Message {
		const field = `"futureField":{"values":[1,"two",null]},`
		m.Body = strings.Replace(m.Body, "{", "{"+field, 1)
		m.Body = strings.ReplaceAll(m.Body, `"hosts":`, field+`"hosts":`)
		m.Body = strings.ReplaceAll(m.Body, `"ip":`, field+`"ip":`)
		headers := map[string]string{"Future-Header": "1"}
		maps.Copy(headers, m.Headers)
		m.Headers = headers
		return m
	})
	w.change(firstChange)
	e.AwaitPass(deliveryTime, hearsBoth(firstChange))
}
