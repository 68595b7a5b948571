package sweep

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// slowAnswer is the time after which an answer shows that the server is overloaded.
	slowAnswer = 3 * time.Second
	// quickAnswer is the time within which a server that is not overloaded answers an ordinary read.
	quickAnswer = time.Second
	// fewestControls is how many such reads show that. Fewer can have followed a pause of the whole server.
	fewestControls = 3
)

// exchange is a request with its response, as evidence.
type exchange struct {
	sent, received time.Time
	data           any
}

// response is an answer with its HTTP headers.
type response struct {
	api.Answer
	header map[string]string
}

func failed(err error) response { return response{Answer: api.Answer{Err: err.Error()}} }

func (a *attempt) send(ctx context.Context, r *description.Route, with description.Variables) response {
	return a.sendBroken(ctx, r, with, nil)
}

// sendBroken is send with further variables that make the request malformed.
func (a *attempt) sendBroken(ctx context.Context, r *description.Route, with, broken description.Variables) response {
	send := a.prepare(ctx, r, with, broken)
	defer a.takeTurn()()
	return send()
}

// prepare opens the connection for a request and records how to undo it. It returns the function that sends the request.
func (a *attempt) prepare(ctx context.Context, r *description.Route, with, broken description.Variables) func() response {
	v := a.variables.And(with)
	sent := v.And(broken)
	request := r.Request(sent)
	a.sent = append(a.sent, request)

	conn, err := a.connect(ctx, request, v["connection"])
	if err != nil {
		return func() response { return failed(err) }
	}
	changes := a.recordUndo(r, v, broken)

	transmit := func(sent description.Request) response { return a.transmit(ctx, conn, sent) }
	if a.intercept != nil {
		transmit = a.intercept(transmit)
	}

	return func() response {
		began := time.Now()
		answer := transmit(request)
		if ctx.Err() == nil {
			a.noteError(r, conn, answer.Answer, time.Since(began))
		}

		a.noteAnswer(r, changes, answer.Answer)
		a.recordBlankUser(r, sent, answer.Answer)
		if answer.Status >= http.StatusInternalServerError {
			a.hasServerError.Store(true)
		}
		a.countRemains(r, sent, answer.Answer)
		return answer
	}
}

// connect returns the gRPC connection with a name and the labels of a request, and nil for a route of HTTP.
func (a *attempt) connect(ctx context.Context, r description.Request, name string) (*session.Conn, error) {
	if ctx.Err() != nil || r.Route.API != description.GRPC {
		return nil, ctx.Err()
	}

	key := name
	if labels := r.FieldsIn(description.Label); len(labels) > 0 {
		key += fmt.Sprint(labels)
	}
	if conn := a.connections[key]; conn != nil {
		return conn, nil
	}

	o := a.target.GRPCOptions()
	o.Credentials = a.credentials
	o.ConfigMetrics = echoKeys
	o.ClientIP = a.variables["address"]
	if name != "" { // lists show clients with one address as one
		o.ClientIP = fmt.Sprintf("127.1.1.%d", name[0])
	}

	endTurn := a.takeTurn()
	began := time.Now()
	conn, err := session.Open(ctx, o, a.setupFor(r), client.RequestTimeout)
	endTurn()
	if err != nil {
		// Scenarios test the set-up, but only with the usual settings. A quick refusal can be the effect of a limit.
		isRefusal := a.hasOtherSettings && time.Since(began) < slowAnswer
		a.isSlow = a.isSlow || !isRefusal
		return nil, err
	}

	conn.AwaitModules(ctx)
	a.connections[key] = conn
	return conn, nil
}

// setupFor returns the set-up of a connection with the labels of a request.
func (a *attempt) setupFor(r description.Request) wire.ConnectionSetupRequest {
	setup := session.Setup("nacos-tck", r.Route.Area.Name)

	// The recorded cases keep the usual labels. In extra cases, a label that is an input is absent unless the case sets it.
	for _, key := range r.Route.Parameters {
		label, isLabel := strings.CutPrefix(r.Route.NameOf(key), description.Label)
		if isLabel && a.isExtra {
			delete(setup.Labels, label)
		}
	}

	for label, value := range r.FieldsIn(description.Label) {
		setup.Labels[label] = wire.Text(value)
	}
	return setup
}

// echoKeys answers with the names of the configurations that the server has asked for, so that a case can compare them.
func echoKeys(keys []wire.MetricsKey) map[string]any {
	metrics := map[string]any{}
	for _, key := range keys {
		metrics[string(key.Type)] = key.Key
	}
	return metrics
}

// transmit sends a request. One that has begun outlasts the run by a moment, so that its undo does not overtake it.
func (a *attempt) transmit(ctx context.Context, conn *session.Conn, r description.Request) response {
	if ctx.Err() != nil {
		return failed(ctx.Err())
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.RequestTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, cancel) })()

	othersAreAnswered := a.startControl(ctx, r.Route)
	var answer response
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
	a.isSlow = a.isSlow || (x.received.Sub(x.sent) > slowAnswer && !isHanging)
	return answer
}

// startControl sends an ordinary read each second while a request is slow. The returned function ends that, and reports whether there
// were enough such reads, and all have got quick answers.
func (a *attempt) startControl(ctx context.Context, r *description.Route) (end func() bool) {
	control := a.line.steps["list-instances"]
	if r.Area.InDatabase {
		control = a.line.steps["get-config"]
	}

	ctx, cancel := context.WithCancel(ctx)
	allWereQuick := make(chan bool, 1)
	timer := time.AfterFunc(slowAnswer, func() {
		request := control.Request(description.Variables{"id": newID(), "space": a.space}).HTTP()
		isQuick := true
		reads := 0
		for isQuick && ctx.Err() == nil {
			x := a.target.HTTPOptions().Send(context.WithoutCancel(ctx), request, quickAnswer)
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

func (a *attempt) call(ctx context.Context, conn *session.Conn, r description.Request) (response, exchange) {
	x := conn.Call(ctx, r.Path, r.Payload(), r.FieldsIn(description.Header))
	answer := response{Answer: api.GRPCAnswer(x)}

	x.RequestBody = a.printable(x.RequestBody)
	x.Body = a.printable(x.Body)
	return answer, exchange{x.Sent, x.Received, x}
}

func (a *attempt) sendHTTP(ctx context.Context, r description.Request) (response, exchange) {
	credentials := a.credentials
	if r.Route.Name == "login" {
		credentials = nil // with a token, Nacos does not look at the password
	}
	x := a.httpClient(r.Route.API == description.Console, credentials).Do(ctx, r.HTTP())
	answer := response{Answer: api.HTTPAnswer(x), header: x.ResponseHeader}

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
func (a *attempt) printable(body string) string {
	const longest = 4000
	if strings.Contains(body, "accessToken") {
		body = tokenProperty.ReplaceAllString(body, "$1***")
	}
	body = strings.ReplaceAll(body, a.secret, "***")
	body = strings.ReplaceAll(body, strings.ToUpper(a.secret), "***")
	return plaintext.Cut(body, longest)
}
