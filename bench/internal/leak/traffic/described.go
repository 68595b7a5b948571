package traffic

import (
	"context"
	"crypto/rand"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file sends the steps of a life cycle.

// Knows reports whether the release of the server has all described operations of a kind.
func (c *Client) Knows(k Kind) bool {
	if k.row.described == nil {
		return true
	}
	return !slices.ContainsFunc(k.row.described.steps(), func(s describedStep) bool { return c.routeOf(s) == nil })
}

// routeOf returns nil if the release of the server lacks the operation over the transport of the step.
func (c *Client) routeOf(s describedStep) *operations.Route {
	r := c.line.Steps[s.name]
	if r == nil || (r.API == operations.GRPC) != (s.over == overGRPC) {
		return nil
	}

	// Health checks must reach no other program, also if the route has a fixed port.
	for _, name := range r.FixedFieldsWith(r.Area.Parameters["port"].OrdinaryValue()) {
		r = r.WithField(name, "{port}")
	}
	return r
}

// variablesOf returns the names of an item. Its data is in the default namespace and group, because others leave rows for their quotas.
func (l *lifeCycle) variablesOf(i item) operations.Variables {
	address := i.address()
	names := operations.Variables{
		"id": i.name(), "space": i.withIndex(0).name(), "group": api.DefaultGroup, "service": i.name(), "dataId": i.name(),
		"address": address.IP, "port": strconv.Itoa(address.Port), "metadata": i.metadata(), "content": i.content(), "secret": rand.Text(),
	}

	first := l.creation[0]
	if first.Area.DefaultNamespace != nil {
		names["namespace"] = *first.Area.DefaultNamespace
	}
	return names.And(first.with)
}

// actions surrounds the steps with the state that all items of a round share, such as the user for their roles.
func (l *lifeCycle) actions() (create, remove []action) {
	first := l.creation[0]
	shared := parseSteps(first.Area.States[first.Needs])

	for _, s := range shared {
		create = append(create, forFirstItem(s.send))
	}
	for _, s := range slices.Concat(l.creation, l.change) {
		create = append(create, s.send)
	}

	for _, s := range l.deletion {
		remove = append(remove, s.send)
	}
	for _, s := range slices.Backward(shared) {
		for _, deletion := range parseSteps(s.Undo) {
			deletion.with = s.with.And(deletion.with)
			remove = append(remove, forFirstItem(deletion.send))
		}
	}
	return create, remove
}

func forFirstItem(act action) action {
	return func(ctx context.Context, c *connection, i item) error {
		if i.index > 0 {
			return nil
		}
		return act(ctx, c, i)
	}
}

func (s describedStep) send(ctx context.Context, c *connection, i item) error {
	hasNoEffect := s.NoEffectIn != "" && release.MustRange(s.NoEffectIn).Contains(i.client.line.Release)
	if hasNoEffect && len(s.with) == 0 { // a step with its own variables is the form that works in such a release
		return nil
	}

	route := i.client.routeOf(s)
	variables := i.variables.And(s.with)
	request := i.client.inForm(route.Request(variables))

	return retry(ctx, func() (api.Answer, bool) {
		answer := c.exchangeDescribed(ctx, request)
		testcase.CountRemains(c.journal, route, variables, answer)

		isAccepted := view.OutcomeOf(route, answer) == compare.Accepted
		return answer, isAccepted && route.TakeYields(answer.Body, i.variables)
	})
}

func (c *Client) inForm(r operations.Request) operations.Request {
	r.Form = c.target.Ways.Form
	return r
}

func (c *connection) exchangeDescribed(ctx context.Context, r operations.Request) api.Answer {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	if r.Route.API == operations.GRPC {
		return api.GRPCAnswer(c.grpc.Call(ctx, r.Path, r.Payload(), r.FieldsIn(operations.Header)))
	}
	return api.HTTPAnswer(c.http.Do(ctx, r.HTTP()))
}

// undoOf returns the changes that delete an item of a harmless life cycle. Only its creation makes data that outlasts its client.
func (l *lifeCycle) undoOf(i item) []undo.Change {
	c := i.client
	route := c.routeOf(l.creation[0])

	// A subscription ends with its connection, but leaves the service that it has created.
	if route.Undo == nil {
		route = operations.Find("create-service")[0]
	}
	return c.line.Deletions(route, i.variables, c.inForm, true)
}
