package send

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// SlowAnswer is the time after which an answer shows that the server is overloaded.
	SlowAnswer = 3 * time.Second
	// QuickAnswer is the time within which a server that is not overloaded answers an ordinary read.
	QuickAnswer = time.Second
	// fewestControls is how many such reads show that. Fewer can have followed a pause of the whole server.
	fewestControls = 3
	// largeValueTimeout is for a value at the limit of its size. A busy Nacos takes more than 10 s to store a skill of 50 MB.
	largeValueTimeout = time.Minute
)

// exchange is a request with its response, as evidence.
type exchange struct {
	sent, received time.Time
	data           any
}

// Response is an answer with its HTTP headers.
type Response struct {
	api.Answer
	header map[string]string
	// hasFullQueue is true if the server was too busy for the request.
	hasFullQueue bool
}

// isRefusalByFullQueue reports whether Nacos has refused a request because four searches for configurations were already waiting. Most
// requests of the AI registry make such a search. A search that has failed gets the same text, but only after 8 s.
// Source: nacos 3.2.2 config/server/service/ConfigDetailService.java, findConfigInfoPage
func isRefusalByFullQueue(answer api.Answer, took time.Duration) bool {
	return took < SlowAnswer && strings.Contains(answer.Body, "server limit match")
}

// Failed returns the response to a request that has got no answer.
func Failed(err error) Response { return Response{Answer: api.Answer{Err: err.Error()}} }

// Send sends a request with the variables of the attempt and some further variables.
func (a *Attempt) Send(ctx context.Context, r *operations.Route, with operations.Variables) Response {
	return a.sendBroken(ctx, r, with, nil)
}

// sendBroken is send with further variables that make the request malformed.
func (a *Attempt) sendBroken(ctx context.Context, r *operations.Route, with, broken operations.Variables) Response {
	send := a.Prepare(ctx, r, with, broken)
	defer a.run.turnsFor(ctx, r).Take()()

	// The last try counts, so a route that never works is no overload.
	const mostTries, afterFullQueue = 4, 200 * time.Millisecond
	for try := 1; ; try++ {
		began := time.Now()
		answer := send()

		// The time alone decides that, so a quick answer that lacks data still counts.
		mayLackData := r.GivesUpAfter > 0 && time.Since(began) >= r.GivesUpAfter && answer.Status == http.StatusOK

		switch {
		case answer.hasFullQueue && r.IsWrite(): // a part of the write may have been made, so it cannot be sent again
			a.discard(fullQueue)
			return answer
		case try == mostTries, !mayLackData && !answer.hasFullQueue:
			return answer
		case answer.hasFullQueue:
			poll.Sleep(ctx, afterFullQueue)
		}
	}
}

// Prepare opens the connection for a request and records how to undo it. It returns the function that sends the request.
func (a *Attempt) Prepare(ctx context.Context, r *operations.Route, with, broken operations.Variables) func() Response {
	v := a.Variables.And(with)
	sent := v.And(broken)
	request := a.run.InForm(r.Request(sent))
	a.sent = append(a.sent, request)

	conn, err := a.connect(ctx, request, v["connection"])
	if err != nil {
		return func() Response { return Failed(err) }
	}
	changes := a.recordUndo(r, v, broken)

	transmit := func(sent operations.Request) Response { return a.transmit(ctx, conn, sent) }
	if a.run.Intercept != nil {
		transmit = a.run.Intercept(transmit)
	}

	return func() Response {
		began := time.Now()
		answer := transmit(request)
		answer.hasFullQueue = isRefusalByFullQueue(answer.Answer, time.Since(began))
		if ctx.Err() == nil {
			a.noteError(r, conn, answer.Answer, time.Since(began))
		}

		a.noteAnswer(r, changes, answer.Answer)
		a.recordBlankUser(r, sent, answer.Answer)
		if answer.Status >= http.StatusInternalServerError {
			a.serverErrors.Add(1)
		}
		testcase.CountRemains(a.run.Target.Undo, r, sent, answer.Answer)
		return answer
	}
}

// connect returns the gRPC connection with a name and the labels of a request, and nil for a route of HTTP.
func (a *Attempt) connect(ctx context.Context, r operations.Request, name string) (*session.Conn, error) {
	if ctx.Err() != nil || r.Route.API != operations.GRPC {
		return nil, ctx.Err()
	}

	key := name
	if labels := r.FieldsIn(operations.Label); len(labels) > 0 {
		key += fmt.Sprint(labels)
	}
	if conn := a.Connections[key]; conn != nil {
		return conn, nil
	}

	o := a.run.Target.GRPCOptions()
	o.Credentials = a.credentials
	o.ConfigMetrics = EchoKeys
	o.Received = a.onPush
	o.ClientIP = a.Variables["address"]
	if name != "" { // lists show clients with one address as one
		o.ClientIP = fmt.Sprintf("127.1.1.%d", name[0])
	}

	endTurn := a.run.TakeTurn()
	began := time.Now()
	conn, err := session.Open(ctx, o, SetupFor(r, a.origin), client.RequestTimeout)
	endTurn()
	if err != nil {
		// Scenarios test the set-up, but only with the usual settings. A quick refusal can be the effect of a limit.
		isRefusal := a.run.hasOtherSettings && time.Since(began) < SlowAnswer
		if !isRefusal {
			a.discard(failedConnection)
		}
		return nil, err
	}

	conn.AwaitModules(ctx)
	a.Connections[key] = conn
	return conn, nil
}

// SetupFor returns the set-up of a connection with the labels of a request.
func SetupFor(r operations.Request, origin testcase.Origin) wire.ConnectionSetupRequest {
	setup := session.Setup("nacos-tck", r.Route.Area.Name)

	// The recorded cases keep the usual labels. In extra cases, a label that is an input is absent unless the case sets it.
	for _, key := range r.Route.Parameters {
		label, isLabel := strings.CutPrefix(r.Route.NameOf(key), operations.Label)
		if isLabel && origin == testcase.Extra {
			delete(setup.Labels, label)
		}
	}

	for label, value := range r.FieldsIn(operations.Label) {
		setup.Labels[label] = wire.Text(value)
	}
	return setup
}

// EchoKeys answers with the names of the configurations that the server has asked for, so that a case can compare them.
func EchoKeys(keys []wire.MetricsKey) map[string]any {
	metrics := map[string]any{}
	for _, key := range keys {
		metrics[string(key.Type)] = key.Key
	}
	return metrics
}

// transmit sends a request. One that has begun outlasts the run by a moment, so that its undo does not overtake it.
func (a *Attempt) transmit(ctx context.Context, conn *session.Conn, r operations.Request) Response {
	if ctx.Err() != nil {
		return Failed(ctx.Err())
	}
	timeout := client.RequestTimeout
	if a.hasLargeValue {
		timeout = largeValueTimeout
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, cancel) })()

	othersAreAnswered := a.startControl(ctx, r.Route)
	var answer Response
	var x exchange
	if conn != nil {
		answer, x = a.call(limited, conn, r)
	} else {
		answer, x = a.sendHTTP(limited, r)
	}

	// A request that hangs, or a read that is always late, is the fault of the server, unless the server is slow for all.
	isHanging := othersAreAnswered() && (answer.IsMissing() || !r.Route.IsWrite())
	a.mu.Lock()
	defer a.mu.Unlock()
	a.exchanges = append(a.exchanges, x)
	if x.received.Sub(x.sent) > SlowAnswer && !isHanging && (!a.hasLargeValue || answer.IsMissing()) {
		a.discard(lateAnswer)
	}
	return answer
}

// startControl sends an ordinary read each second while a request is slow. The returned function ends that, and reports whether there
// were enough such reads, and all have got quick answers.
func (a *Attempt) startControl(ctx context.Context, r *operations.Route) (end func() bool) {
	control := a.run.Line.Steps["list-instances"]
	if r.Area.InDatabase {
		control = a.run.Line.Steps["get-config"]
	}

	ctx, cancel := context.WithCancel(ctx)
	allWereQuick := make(chan bool, 1)
	timer := time.AfterFunc(SlowAnswer, func() {
		request := control.Request(operations.Variables{"id": newID(), "space": a.run.space}).HTTP()
		isQuick := true
		reads := 0
		for isQuick && ctx.Err() == nil {
			x := a.run.Target.HTTPOptions().Send(context.WithoutCancel(ctx), request, QuickAnswer)
			isQuick = x.Status != 0
			reads++
			poll.Sleep(ctx, time.Second)
		}
		allWereQuick <- isQuick && reads >= fewestControls
	})

	return func() bool {
		cancel()
		return !timer.Stop() && <-allWereQuick
	}
}

func (a *Attempt) call(ctx context.Context, conn *session.Conn, r operations.Request) (Response, exchange) {
	x := conn.Call(ctx, r.Path, r.Payload(), r.FieldsIn(operations.Header))
	answer := Response{Answer: api.GRPCAnswer(x)}

	x.RequestBody = a.printable(x.RequestBody)
	x.Body = a.printable(x.Body)
	return answer, exchange{x.Sent, x.Received, x}
}

func (a *Attempt) sendHTTP(ctx context.Context, r operations.Request) (Response, exchange) {
	credentials := a.credentials
	if r.Route.Name == "login" {
		credentials = nil // with a token, Nacos does not look at the password
	}
	x := a.run.httpClient(r.Route.API == operations.Console, credentials).Do(ctx, r.HTTP())
	answer := Response{Answer: api.HTTPAnswer(x), header: x.ResponseHeader}

	x.RequestBody = a.printable(x.RequestBody)
	x.Body = a.printable(x.Body)
	x.ResponseHeader = nil // a login repeats its token there
	if x.Status == http.StatusOK && (r.Route.ShowsOthers || r.Route.Shows != nil) {
		x.Body = "(left out, because it is also about other users)"
	}
	return answer, exchange{x.Sent, x.Received, x}
}

var tokenProperty = regexp.MustCompile(`("accessToken":\s*")[^"]*`)

// printable returns the beginning of a body, without secrets.
func (a *Attempt) printable(body string) string {
	const longest = 4000
	if strings.Contains(body, "accessToken") {
		body = tokenProperty.ReplaceAllString(body, "$1***")
	}
	body = strings.ReplaceAll(body, a.run.secret, "***")
	body = strings.ReplaceAll(body, strings.ToUpper(a.run.secret), "***")
	return plaintext.Cut(body, longest)
}

// Transport carries a request to the server.
type Transport = func(operations.Request) Response
