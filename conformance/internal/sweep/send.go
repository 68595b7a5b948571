package sweep

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// slowAnswer is the time after which an answer shows that the server is overloaded.
	slowAnswer = 3 * time.Second
	// undoTime is how long an attempt waits until its data is gone. The end of the run takes care of the rest.
	undoTime = 2 * time.Second
)

// exchange is a request with its response, as evidence.
type exchange struct {
	sent, received time.Time
	data           any
}

func (a *attempt) send(ctx context.Context, r *description.Route, with description.Variables) api.Answer {
	return a.sendBroken(ctx, r, with, nil)
}

// sendBroken is send with further variables that the undo does not get.
func (a *attempt) sendBroken(ctx context.Context, r *description.Route, with, broken description.Variables) api.Answer {
	send := a.prepare(ctx, r, with, broken)
	defer a.takeTurn()()
	return send()
}

// prepare opens the connection for a request and records how to undo it. It returns the function that sends the request.
func (a *attempt) prepare(ctx context.Context, r *description.Route, with, broken description.Variables) func() api.Answer {
	v := a.variables.And(with)
	conn, err := a.connect(ctx, r, v["connection"])
	if err != nil {
		return func() api.Answer { return api.Answer{Err: err.Error()} }
	}
	changes := a.recordUndo(r, v)

	transmit := func(sent description.Request) api.Answer { return a.transmit(ctx, conn, sent) }
	if a.intercept != nil {
		transmit = a.intercept(transmit)
	}

	return func() api.Answer {
		answer := transmit(r.Request(v.And(broken)))
		if answer.IsRefused() || answer.LacksRoute() {
			for _, change := range changes {
				change.Forget()
			}
		}
		a.countRemains(r, v, answer)
		return answer
	}
}

// connect returns the gRPC connection with a name, and nil for a route of HTTP.
func (a *attempt) connect(ctx context.Context, r *description.Route, name string) (*session.Conn, error) {
	if ctx.Err() != nil || r.API != description.GRPC {
		return nil, ctx.Err()
	}
	if conn := a.connections[name]; conn != nil {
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
	conn, err := session.Open(ctx, o, session.Setup("nacos-tck", r.Area.Name), client.RequestTimeout)
	endTurn()
	if err != nil {
		a.isSlow = true // scenarios test the set-up
		return nil, err
	}

	conn.AwaitModules(ctx)
	a.connections[name] = conn
	return conn, nil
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
func (a *attempt) transmit(ctx context.Context, conn *session.Conn, r description.Request) api.Answer {
	if ctx.Err() != nil {
		return api.Answer{Err: ctx.Err().Error()}
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.RequestTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, cancel) })()

	if conn != nil {
		x := conn.Call(limited, r.Path, r.Payload(), nil)
		answer := api.GRPCAnswer(x)
		x.RequestBody = a.printable(x.RequestBody)
		x.Body = a.printable(x.Body)
		a.keep(exchange{x.Sent, x.Received, x})
		return answer
	}

	credentials := a.credentials
	if r.Route.Name == "login" {
		credentials = nil // with a token, Nacos does not look at the password
	}
	x := a.httpClient(r.Route.API == description.Console, credentials).Do(limited, r.HTTP())
	answer := api.HTTPAnswer(x)

	x.RequestBody = a.printable(x.RequestBody)
	x.Body = a.printable(x.Body)
	x.ResponseHeader = nil // a login repeats its token there
	if x.Status == http.StatusOK && (r.Route.ShowsOthers || r.Route.Shows != nil) {
		x.Body = "(left out, because it is also about other users)"
	}
	a.keep(exchange{x.Sent, x.Received, x})
	return answer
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

func (a *attempt) keep(x exchange) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.exchanges = append(a.exchanges, x)
	a.isSlow = a.isSlow || x.received.Sub(x.sent) > slowAnswer
}

// recordUndo writes the deletions of all that a request may create to the journal, and returns the new entries.
func (a *attempt) recordUndo(r *description.Route, v description.Variables) (added []*undo.Entry) {
	for _, s := range a.line.parse(r.Undo) {
		deletion := api.Request{HTTPRequest: s.route.Request(v.And(s.with)).HTTP(), Item: s.route.Item}
		endsWithConnection := r.API == description.GRPC && deletion.Item == api.InstanceItem && api.IsEphemeral(deletion)
		isKnown := slices.ContainsFunc(a.changes, func(e *undo.Entry) bool {
			return e.Undo.Path == deletion.Path && e.Undo.Query.Encode() == deletion.Query.Encode()
		})
		if endsWithConnection || isKnown {
			continue
		}

		change := undo.NewChange(fmt.Sprintf("delete an item of a test (%s)", s.route.Name), deletion)
		change.Expires = deletion.Item == api.ServiceItem
		entry, _ := a.target.Undo.Record(change) // the entry also works without its file
		added = append(added, entry)
	}

	a.changes = append(a.changes, added...)
	return added
}

// countRemains tells the journal about the data of a write that no request removes.
func (a *attempt) countRemains(r *description.Route, v description.Variables, answer api.Answer) {
	switch {
	case a.target.Undo == nil || !r.IsWrite():
	case r.WritesConfig():
		config := api.Config{Namespace: r.Area.Expand("{namespace}", v), Group: r.Area.Expand("{group}", v)}
		a.target.Undo.Wrote(api.V1.PublishConfig(config, "").HTTPRequest, answer)
	case r.API != description.GRPC:
		a.target.Undo.Wrote(r.Request(v).HTTP(), answer)
	}
}

// close closes the connections of the attempt and deletes its data. After an interruption, the end of the run deletes it.
func (a *attempt) close(ctx context.Context) {
	for _, conn := range a.connections {
		conn.Close()
	}

	// A server that ends with the run may keep configurations and empty services, which disturb nothing.
	if a.target.Undo == nil {
		a.changes = slices.DeleteFunc(a.changes, func(e *undo.Entry) bool {
			return e.Item == api.ServiceItem || strings.Contains(e.Undo.Path, "/cs/")
		})
	}

	administrator := a.httpClient(false, a.target.HTTPOptions().Credentials)
	send := func(r wire.HTTPRequest) wire.HTTPExchange {
		defer a.takeTurn()()
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.RequestTimeout)
		defer cancel()
		return administrator.Do(limited, r)
	}

	for _, change := range slices.Backward(a.changes) {
		if ctx.Err() == nil {
			change.Begin(send)
		}
	}
	waiting, cancel := context.WithTimeout(ctx, undoTime)
	defer cancel()
	undo.Revert(waiting, a.changes, undo.Options{Send: send})

	if a.isSlow || ctx.Err() != nil {
		for _, change := range a.changes {
			change.LookAgain()
		}
	}
}
