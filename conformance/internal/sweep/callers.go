package sweep

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/wire"
)

// caller is somebody other than the administrator.
type caller struct {
	name, description string
	// permitted are the values of Operation.Access that the caller has for the data of the cases.
	permitted []string
	// hasAccount is true for the users that the state callersState creates.
	hasAccount bool
}

const (
	anybody      = "anybody"
	callersState = "callers"
)

var callers = []caller{
	{name: "nobody", description: "without a token"},
	{name: "forger", description: "with an invalid token"},
	{name: "stranger", description: "from a user of another namespace", hasAccount: true},
	{name: "reader", description: "from a user who may only read", permitted: []string{"read"}, hasAccount: true},
	{name: "writer", description: "from a user who may read and write", permitted: []string{"read", "write"}, hasAccount: true},
}

// callerCases returns the ordinary request of a route from each caller. Permissions do not depend on data, so only a write that must be
// forbidden gets any.
func (l *line) callerCases(r *description.Route) (all []*testCase) {
	if r.Access == anybody || r.ChangesServer {
		return nil
	}

	for i, who := range callers {
		c := &testCase{route: r, name: who.description, class: byCaller, caller: &callers[i]}
		if r.IsWrite() && !slices.Contains(who.permitted, r.Access) {
			c.withEffect = l.inState(*c, r.Given)
			c.withEffect.reads = l.parse(r.Reads)
			c.withEffect.isKnown = true
		}
		all = append(all, c)
	}
	return all
}

// formToSend returns the case with the reads of its effect if the server may get those, and otherwise the case itself.
func (s *Sweep) formToSend(c *testCase) *testCase {
	e := c.withEffect
	if e == nil || s.obstacleTo(e) != "" || s.lacksFeatureOf(e) {
		return c
	}

	// The data of such a case leaves rows of history. One caller without a token and one with too few rights are then enough.
	isCostly := !s.MayLeaveData && e.route.Area.Name == description.ConfigArea && len(e.given) > 0
	if isCostly && c.caller.name != "nobody" && c.caller.name != "reader" {
		return c
	}
	return e
}

// wrongPermission accepts what Nacos does, and also what the permissions say: Nacos leaves some routes open, and closes others.
func (c *testCase) wrongPermission(found, nacos observation) *difference {
	isPermitted := slices.Contains(c.caller.permitted, c.route.Access)
	isForbidden := found.Answer.Outcome == forbidden
	nacosForbids := nacos.Answer.Outcome == forbidden

	switch {
	case isForbidden && c.withEffect != nil && c.withEffect.hasEffect(found, c.withEffect.written):
		return effectOfRefusal(c.route, forbidden)
	case isForbidden == nacosForbids || isForbidden != isPermitted:
		return nil
	case found.Answer.Outcome == noRoute:
		return blockedAt(c.route.String(), noRoute)
	case isForbidden:
		return wrongData(c.route, "is forbidden", "Nacos permits it")
	}
	return wrongData(c.route, "is not forbidden", "Nacos forbids it").serious()
}

// logIn gets the tokens of the users that the attempt has created.
func (a *attempt) logIn(ctx context.Context) {
	a.tokens = map[string]wire.Credentials{"forger": client.Token("forged")}
	login := a.line.steps["login"]

	for _, who := range callers {
		if !who.hasAccount || a.observed.Blocked != "" {
			continue
		}
		with := description.Variables{"username": "tck-" + who.name + "-{id}"}
		answer := a.send(ctx, login, with)
		token := answer.Grant().AccessToken
		if token == "" {
			a.block(step{route: login, with: with}, answer, refused)
		}
		a.tokens[who.name] = client.Token(token)
	}
}

// protectedAPIs returns the values of authSwitch for which the server forbids any read without a token.
func (r *run) protectedAPIs(ctx context.Context) map[string]bool {
	a := r.newAttempt(false)
	a.credentials = nil
	defer a.close(ctx)

	protected := map[string]bool{}
	for _, c := range r.ordinary {
		probe := c.route
		isRead := !probe.IsWrite() && probe.Access != anybody && probe.Shows == nil
		hasPort := probe.API != description.Console || r.target.Console != ""
		if isRead && hasPort && !protected[probe.AuthSwitch()] && r.obstacleTo(c) == "" && !r.lacksFeatureOf(c) {
			protected[probe.AuthSwitch()] = a.send(ctx, probe, nil).IsRefused()
		}
	}
	return protected
}
