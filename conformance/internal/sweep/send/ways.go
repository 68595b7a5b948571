package send

import (
	"cmp"
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file creates the state of a case on a server that lacks the usual way to do so.

// tasks has the operations for which a run has found ways.
var tasks = map[string]api.Task{
	"register": api.Register, "publish": api.Publish, "create-service": api.CreateService, "create-namespace": api.CreateNamespace,
}

// InForm returns a request in the form of the run. The routes of a user's file stay as they are described.
func (r *Run) InForm(request operations.Request) operations.Request {
	if request.Route.Area.Name != operations.CustomArea {
		request.Form = r.Target.Ways.Form
	}
	return request
}

// chooseNamespace puts the instances of an attempt into the default namespace, if the server refuses a namespace that nobody has created.
// The names of their groups and services still keep the attempts apart.
func (a *Attempt) chooseNamespace(area *operations.Area) {
	isRefused := a.run.Target.Ways.Problem(api.CreateNamespace, api.Implicit) != ""
	if !isRefused || area.Name != operations.NamingArea || a.Variables["namespace"] != "" {
		return
	}

	a.Variables["namespace"] = api.DefaultNamespace
	a.avoided = &view.Avoided{Route: a.run.Line.Steps["create-namespace"].String(), KeepsInstances: true}
}

// inWorkingWays returns the steps of a state as this server takes them, and notes the first route that it replaces.
func (a *Attempt) inWorkingWays(steps []testcase.Step) (working []testcase.Step) {
	for _, s := range steps {
		replacement, isReplaced := a.run.replacementOf(s, a.Variables)
		if !isReplaced && !a.goesWithout(s.Route) {
			working = append(working, s)
			continue
		}

		a.avoid(s)
		working = append(working, replacement...)
	}
	return working
}

// goesWithout reports whether the server lacks the API of a route, and the case of the attempt does not need it. The route may be nil.
func (a *Attempt) goesWithout(r *operations.Route) bool {
	d := a.run.Deployment
	if r == nil || r.Feature() == "" || a.errorsOf == nil || !d.MayAvoidHTTP(a.errorsOf) {
		return false
	}
	return d.Feature(r.Feature()) != fixtures.Answered
}

// readOverGRPC is readOne for a server that lacks the API of the read.
func (a *Attempt) readOverGRPC(ctx context.Context, c *testcase.Case, s testcase.Step, before baseline.Marks) (view.Answer, baseline.Answer, baseline.Marks) {
	s.Route = testcase.OverGRPC(s.Route)
	if s.Route == nil {
		return view.Answer{Outcome: compare.NoRoute, IsOfOtherAPI: true}, baseline.Answer{}, nil
	}

	shown, whole, marks := a.readOne(ctx, c, s, before)
	shown.IsOfOtherAPI = true
	return shown, whole, marks
}

// replacementOf leaves a step alone that names its API, because such a state is about that API.
func (r *Run) replacementOf(s testcase.Step, v operations.Variables) (_ []testcase.Step, isReplaced bool) {
	if s.Route == nil || s.Route != r.Line.Steps[s.Route.Name] || r.Deployment.IsCluster {
		return nil, false
	}

	name := s.Route.Name
	way := r.Target.Ways.Choose(tasks[name], s.Route.API)
	other := cmp.Or(r.Line.Steps[name+"."+way+"-client"], r.Line.Steps[name+"."+way])

	switch {
	case way == s.Route.API:
		return nil, false
	case way == api.Implicit && name == "create-service":
		return r.createByRegistration(s, v), true
	case way == api.Implicit: // data creates its namespace
		return nil, true
	case other == nil:
		return nil, false
	case way == operations.GRPC && name == "register":
		return registerOverGRPC(other, s)
	}
	return []testcase.Step{{Route: other, With: s.With}}, true
}

// createByRegistration returns the steps that leave an empty service with the settings of a creation.
func (r *Run) createByRegistration(creation testcase.Step, v operations.Variables) []testcase.Step {
	isEphemeral := "false" // v1 has no parameter for the type
	if creation.Route.API != api.V1.Name {
		isEphemeral = creation.Route.Area.Expand("{serviceType}", v.And(creation.With))
	}

	instance := operations.Variables{"port": "9", "ephemeral": isEphemeral, "service": creation.With["service"]}
	if instance["service"] == "" {
		delete(instance, "service")
	}

	return []testcase.Step{
		{Route: r.Line.Steps["register"], With: instance},
		{Wait: testcase.Pause},
		{Route: r.Line.Steps["update-service"], With: creation.With},
		{Route: r.Line.Steps["deregister"], With: instance},
	}
}

// registerOverGRPC gives each instance a connection, because a connection has only one instance in a service.
func registerOverGRPC(route *operations.Route, s testcase.Step) (_ []testcase.Step, isReplaced bool) {
	if s.With["ephemeral"] == "false" {
		return nil, false
	}
	return []testcase.Step{{Route: route, With: s.With.And(operations.Variables{"connection": "port " + s.With["port"]})}}, true
}

// canOmit reports whether a state is of use without a step that has failed. An earlier baseline has no ways, and was made without this.
func (a *Attempt) canOmit(s testcase.Step, result compare.Outcome) bool {
	ways := a.run.Target.Ways
	lacksSettings := s.Route.Name == "update-service" && result == compare.NoRoute && len(ways.Tried) > 0
	lacksNamespace := s.With["namespace"] != "" && result == compare.Refused && ways.Problem(api.CreateNamespace, api.Implicit) != ""
	return lacksSettings || (lacksNamespace && s.Route.Name == "register")
}

// serviceOperations are the steps that change no instance.
var serviceOperations = []string{"create-service", "update-service"}

// avoid notes that the state was made without a step. An instance in another namespace is in no list of the state.
func (a *Attempt) avoid(s testcase.Step) {
	r := s.Route
	if a.avoided == nil {
		a.avoided = &view.Avoided{Route: r.String(), KeepsInstances: true}
	}
	a.avoided.KeepsInstances = a.avoided.KeepsInstances && (slices.Contains(serviceOperations, r.Name) || s.With["namespace"] != "")
}
