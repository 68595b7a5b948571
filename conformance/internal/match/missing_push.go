package match

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire"
)

// pushesOver returns the key under which surveyRoutes notes that a run has seen a push.
func pushesOver(isGRPC bool) string {
	if isGRPC {
		return "pushes over gRPC"
	}
	return "pushes over UDP"
}

// missingPushes describes that the awaited push did not come.
//
// A server pushes from several places in its code, so each kind of change is a cause of its own. That does not hold if the whole run has
// seen no push over the transport of the subscriber.
func (d diagnosis) missingPushes() string {
	subscriber, _, _ := strings.Cut(d.verdict.message, ".")
	pushes := pushesOver(slices.ContainsFunc(d.steps, func(step Answer) bool {
		return step.isExchange() && step.request.method == "" && strings.HasPrefix(step.Event.Name, subscriber+".")
	}))

	if !d.Survey(surveyRoutes).(map[string]routeUse)[pushes].served {
		return "Subscribers have got no " + pushes
	}
	if change := d.changeToPush(); change != "" {
		return "Subscribers do not get the push after " + change
	}
	return "Subscribers do not get the pushes that they should"
}

// changeToPush names the change from which the check has measured the time of a push, or returns "".
func (d diagnosis) changeToPush() string {
	allowed := d.Result.Allowed
	if allowed == nil {
		return ""
	}
	if allowed.Window.After > 0 {
		return "a timeout"
	}

	at := slices.IndexFunc(d.steps, func(step Answer) bool { return step.Event.Ref() == allowed.Since })
	if at < 0 {
		return ""
	}

	step := d.steps[at]
	if !step.isExchange() {
		step, _ = d.firstChangeFrom(step.Event)
	}

	operation := step.request.operation().name
	route := step.request.routeWithUse()
	transport := " over HTTP"
	if step.request.method == "" {
		transport = " over gRPC"
	}

	switch {
	case step.closes():
		return "a provider has closed its connection"
	case route == "":
		return ""
	case operation == deregistrations, strings.Contains(step.request.body, wire.VerbDeregister):
		return "a deregistration" + transport
	case operation == registrations, strings.Contains(step.request.body, wire.VerbRegister):
		return "a registration" + transport
	}
	return route
}
