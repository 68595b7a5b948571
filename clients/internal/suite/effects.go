package suite

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/reports"
)

// effect is a call with what it must achieve. No argument of the call has its default, so the effect shows each one.
type effect struct {
	// variant names the check, and the service or configuration of the call.
	variant string
	needs   needs
	try     func(*trial)
	// with names the argument that the check is about, if it is about a single one.
	with string
	// isOptional says that a library may lack that argument. mayFail says that the call may report that it has done nothing.
	isOptional, mayFail bool
}

var namingEffects = []effect{
	{variant: "register", needs: registers, try: registering(detailed(1))},
	{variant: "register-persistent", needs: needs{adapter.CanRegister, adapter.Persistent}, try: registering(persistent(1))},
	{variant: "register-disabled", needs: registers, try: registerDisabled, with: "enabled = false", isOptional: true},
	{variant: "register-unhealthy", needs: registers, try: registerUnhealthy, with: "healthy = false", isOptional: true},
	{variant: "batch-register", needs: needs{adapter.Batch}, try: registerBatch},
	{variant: "deregister", needs: needs{adapter.CanRegister, adapter.CanDeregister}, try: deregistering(detailed(1))},
	{
		variant: "deregister-persistent", needs: needs{adapter.CanRegister, adapter.CanDeregister, adapter.Persistent},
		try: deregistering(persistent(1)),
	},
	{variant: "instances", needs: needs{adapter.CanList}, try: readingWith(adapter.OpInstances)},
	{variant: "select", needs: needs{adapter.Selection}, try: readingWith(adapter.OpSelect)},
	{variant: "pick", needs: needs{adapter.Picking}, try: readingWith(adapter.OpPick)},
	{variant: "subscribe", needs: subscribes, try: addListener},
	{variant: "unsubscribe", needs: needs{adapter.CanSubscribe, adapter.CanUnsubscribe}, try: removeListener},
	{variant: "fuzzy-watch-naming", needs: needs{adapter.FuzzyWatching}, try: watchPattern},
}

var configEffects = []effect{
	{variant: "get", needs: gets, try: readingWith(adapter.OpGet)},
	{variant: "publish", needs: needs{adapter.CanPublish}, try: publishContent},
	{variant: "publish-type", needs: needs{adapter.CanPublish}, try: publishType, with: "the type yaml", isOptional: true},
	{variant: "publish-cas", needs: needs{adapter.CanPublish, adapter.CompareAndSwap}, try: swapping(2), with: "the present casMd5"},
	{
		variant: "publish-outdated-cas", needs: needs{adapter.CanPublish, adapter.CompareAndSwap}, try: swapping(1),
		with: "an outdated casMd5", mayFail: true,
	},
	{variant: "remove", needs: needs{adapter.CanRemove}, try: removeContent},
	{variant: "listen", needs: listens, try: addListener},
	{variant: "unlisten", needs: needs{adapter.CanListen, adapter.CanUnlisten}, try: removeListener},
	{variant: "fuzzy-watch-config", needs: needs{adapter.FuzzyWatching}, try: watchPattern},
}

func effectScenarios() []Scenario {
	return []Scenario{effectScenario(adapter.Naming, namingEffects), effectScenario(adapter.Config, configEffects)}
}

func effectScenario(kind adapter.Capability, effects []effect) Scenario {
	scenario := Scenario{
		ID:          "connection.effects-" + string(kind),
		Description: fmt.Sprintf("A %s client makes each of its calls, with arguments that are not the defaults.", kind),
		Duration:    20 * time.Second, Needs: needs{kind},
		Run: func(e *harness.Env) { tryEffects(e, kind, effects) },
	}

	for _, each := range effects {
		requirement := "connection.call-effect."
		if each.isOptional {
			requirement = "connection.optional-arguments."
		}
		scenario.Checks = append(scenario.Checks, Check{ID: requirement + each.variant, Needs: each.needs, Verify: each.verify})
	}
	return scenario
}

func tryEffects(e *harness.Env, kind adapter.Capability, effects []effect) {
	for _, each := range effects {
		for _, c := range each.needs {
			if e.Has(c) && !lineHas(e.Line, c) {
				e.Line = firstLines[c]
			}
		}
	}

	s := newSubject(e, e.Server(), adapter.Command{Kind: kind, Namespace: ownNamespace})
	s.group = otherGroup
	for _, each := range effects {
		if each.needs.areMetBy(e.Library) {
			each.try(&trial{subject: s, name: each.variant, isOptional: each.isOptional})
		}
	}
}

// The marks of a trial. Its name follows each.
const (
	expectedOf = "expected effect of "
	foundOf    = "found effect of "
	// unprepared says which earlier step has failed.
	unprepared = "no trial of "
)

func (e effect) verify(t *trace.Trace) trace.Result {
	if obstacle := t.Mark(unprepared + e.variant); obstacle != nil {
		return trace.NotApplicable("the check builds on something that has not happened: %s", obstacle.Value)
	}

	calls := callsOf(t, e.variant)
	expected := t.Mark(expectedOf + e.variant)
	found := t.Mark(foundOf + e.variant)
	last := trace.Last(calls)
	switch {
	case last == nil:
		return notReached(e.variant)
	case last.Answer.Unsupported:
		return trace.Result{Verdict: reports.Unsupported, Code: "declared", Reason: "the library has no call with " + e.with}
	case !last.Returned(), !last.Succeeded() && !e.mayFail:
		return callFailed(last)
	case expected == nil || found == nil:
		return notReached(e.variant)
	}

	call := "the call " + string(last.Command.Op)
	if e.with != "" {
		call += " with " + e.with
	}
	if found.Value == expected.Value {
		return trace.Pass("%s had its effect: %s", call, found.Value)
	}

	result := trace.Fail(trace.Missing, "expected %s after %s, found %s", expected.Value, call, found.Value).With(last, found)
	cause, request := misunderstanding(t.Between(calls[0].At, found.At), calls[0].Command, ownNamespace)
	if cause != "" {
		result.Reason += "; " + cause
	}
	if request != nil && cause != "" {
		result.Code = trace.Wrong
	}
	return result.With(request)
}

// verbsOf has the actions with which a client can do an operation.
var verbsOf = map[adapter.Op][]trace.Verb{
	adapter.OpRegister: {trace.Add}, adapter.OpBatchRegister: {trace.Add}, adapter.OpDeregister: {trace.Withdraw},
	adapter.OpPublish: {trace.Publish}, adapter.OpRemove: {trace.Remove}, adapter.OpGet: {trace.Read}, adapter.OpListen: {trace.Add, trace.Read},
	adapter.OpSubscribe: {trace.Add, trace.Read}, adapter.OpInstances: {trace.Add, trace.Read},
	adapter.OpSelect: {trace.Add, trace.Read}, adapter.OpPick: {trace.Add, trace.Read},
}

// misunderstanding says how the first request for a command differs from the command, as the server has understood it. It returns ""
// if they agree, and for operations that need no request.
func misunderstanding(events []*trace.Event, command adapter.Command, namespace string) (string, *trace.Event) {
	verbs := verbsOf[command.Op]
	if verbs == nil {
		return "", nil
	}

	item := itemOfCommand(command, namespace)
	if item.Kind == trace.Subscription {
		item.Detail = strings.Join(command.Clusters, ",")
	}

	for _, e := range events {
		for _, a := range e.Actions {
			if a.Item.Kind == item.Kind && a.Item.Name == item.Name && slices.Contains(verbs, a.Verb) {
				return mistakeIn(a, item, command), e
			}
		}
	}
	return fmt.Sprintf("the server got no request of the call %s for %s", command.Op, item.Name), nil
}

func mistakeIn(a trace.Action, item trace.Item, command adapter.Command) string {
	understood := fmt.Sprintf("of the call %s, the server understood ", command.Op)
	if other := a.Item.InPlaceOf(item); other != "" {
		return understood + other
	}

	if instance := firstInstance(command); instance != nil && a.Instance != nil {
		for _, d := range trace.Differences(*instance, *a.Instance) {
			if a.Verb == trace.Add || d.Property == trace.Cluster || d.Property == trace.Ephemeral { // these two find the instance
				return understood + d.String()
			}
		}
	}
	return a.Reason
}
