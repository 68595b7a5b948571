package send

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
)

// sharedByCallers returns the state with the account of the caller of a case, and its steps.
func (r *Run) sharedByCallers(c *testcase.Case) (sharedState, []testcase.Step) {
	area := operations.Load().Operations["login"].Area
	state := sharedState{area: area, name: testcase.CallersState, hasOwnSpace: true}

	switch {
	case c.IsAnonymous():
		return sharedState{area: area, hasOwnSpace: true}, nil
	case c.Caller.Rights == nil:
		return state, r.Line.Parse(area.States[testcase.CallersState])
	}

	state.rights = fmt.Sprint(c.Caller.Rights)
	return state, r.Line.StepsToGrant(c.Caller.Rights)
}

// logIn gets the tokens of the users that the attempt has created for a caller.
func (a *Attempt) logIn(ctx context.Context, caller *testcase.Caller) {
	created := testcase.Callers
	if caller.Rights != nil {
		created = []testcase.Caller{*caller}
	}

	a.tokens = map[string]wire.Credentials{"forger": client.Token("forged")}
	login := a.run.Line.Steps["login"]

	for _, who := range created {
		if !who.HasAccount || a.Observed.Blocked != "" {
			continue
		}
		with := operations.Variables{"username": "tck-" + who.Name + "-{id}"}
		answer := a.Send(ctx, login, with)
		token := answer.Grant().AccessToken
		if token == "" {
			a.block(testcase.Step{Route: login, With: with}, answer, compare.Refused)
		}
		a.tokens[who.Name] = client.Token(token)
	}
}

// protectedAPIs returns the values of authSwitch for which the server forbids any read without a token.
func (r *Run) protectedAPIs(ctx context.Context, ordinary []*testcase.Case) map[string]bool {
	a := r.NewAttempt(BriefWaits)
	a.credentials = nil
	defer a.close(ctx)

	protected := map[string]bool{}
	for _, c := range ordinary {
		probe := c.Route
		isRead := !probe.IsWrite() && probe.Access != testcase.Anybody && probe.Shows == nil
		hasPort := probe.API != operations.Console || r.Target.Console != ""
		if isRead && hasPort && !protected[probe.AuthSwitch()] && r.Deployment.CanGet(c) {
			protected[probe.AuthSwitch()] = a.Send(ctx, probe, nil).IsRefused()
		}
	}
	return protected
}
