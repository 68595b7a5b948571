package suite

import (
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The services of the scenario discovery.selection. The first three have two ordinary instances, and a third that takes no requests.
const (
	withUnhealthy  = "with-unhealthy"
	withWeightless = "with-weightless"
	withDisabled   = "with-disabled"

	wholeWeights      = "whole-weights"
	fractionalWeights = "fractional-weights"
)

// weightsOf has the weights of the instances of a service.
var weightsOf = map[string][]float64{wholeWeights: {1, 3, 6}, fractionalWeights: {0.5, 1, 2.5}}

// pickCount is how often a scenario lets the client choose an instance.
const pickCount = 4000

func selectionScenarios() []Scenario {
	selects := needs{adapter.Selection}
	picks := needs{adapter.Picking}
	return []Scenario{{
		ID: "discovery.selection", Description: "A client selects and picks among instances of different health and weight.",
		Duration: 3 * time.Second, Needs: needs{adapter.Naming}, Run: selectAndPick,
		Checks: []Check{
			{ID: "discovery.usable-only.select-unhealthy", Needs: selects, Verify: leavesOutThird(adapter.OpSelect, withUnhealthy)},
			{ID: "discovery.usable-only.select-weightless", Needs: selects, Verify: leavesOutThird(adapter.OpSelect, withWeightless)},
			{ID: "discovery.usable-only.select-disabled", Needs: selects, Verify: leavesOutThird(adapter.OpSelect, withDisabled)},
			{ID: "discovery.usable-only.pick-unhealthy", Needs: picks, Verify: leavesOutThird(adapter.OpPick, withUnhealthy)},
			{ID: "discovery.usable-only.pick-weightless", Needs: picks, Verify: leavesOutThird(adapter.OpPick, withWeightless)},
			{ID: "discovery.weights.whole", Needs: picks, Verify: picksByWeight(wholeWeights)},
			{ID: "discovery.weights.fractional", Needs: picks, Verify: picksByWeight(fractionalWeights)},
		},
	}}
}

func choiceStep(op adapter.Op, service string) string { return string(op) + " in " + service }

// flaws has the property by which the third instance of a service differs.
var flaws = map[string]map[string]any{withUnhealthy: {"healthy": false}, withWeightless: {"weight": 0}, withDisabled: {"enabled": false}}

// withFlaw changes the third instance in an answer or a push, if that has the list of a service with a flaw.
func withFlaw(body string) string {
	var message map[string]any
	decoder := json.NewDecoder(strings.NewReader(body))
	decoder.UseNumber()
	if decoder.Decode(&message) != nil {
		return body
	}
	list := message
	if inner, overGRPC := message["serviceInfo"].(map[string]any); overGRPC {
		list = inner
	}
	name, _ := list["name"].(string)
	hosts, _ := list["hosts"].([]any)
	for _, host := range hosts {
		if properties, _ := host.(map[string]any); properties["ip"] == ephemeral(3).IP {
			maps.Copy(properties, flaws[strings.TrimPrefix(name, trace.DefaultGroup+"@@")])
		}
	}
	changed, _ := json.Marshal(message) // it was JSON
	return string(changed)
}

func selectAndPick(e *harness.Env) {
	s := namingSubject(e)
	s.store(3, withUnhealthy, withWeightless, withDisabled)
	for service, weights := range weightsOf {
		instances := s.instancesAt(len(weights))
		for i, weight := range weights {
			instances[i].Weight = weight
		}
		s.putInstances(service, instances...)
	}

	// The lists are changed on their way, because only some releases list disabled instances. Datagrams cannot be changed.
	isList := func(r refserver.Request) bool { return isForData(r) && strings.Contains(r.Query+r.Body, "with-") }
	s.server.ChangeNext(refserver.Always, isList, withFlaw)
	s.server.ChangePushes(refserver.Always, nil, func(m refserver.Message) refserver.Message {
		m.Body = withFlaw(m.Body)
		return m
	})
	if !e.Has(adapter.GRPC) {
		s.server.DropPushes(refserver.Always, nil)
	}
	e.Sleep(settlingTime) // until the server lists the instances

	choose := func(op adapter.Op, services ...string) {
		for _, service := range services {
			s.client.Call(choiceStep(op, service), adapter.Command{Op: op, Service: service, Count: pickCount})
		}
	}
	if e.Has(adapter.Selection) {
		choose(adapter.OpSelect, withUnhealthy, withWeightless, withDisabled)
	}
	if e.Has(adapter.Picking) {
		choose(adapter.OpPick, withUnhealthy, withWeightless, wholeWeights, fractionalWeights)
	}
}

// leavesOutThird returns a check that a call has chosen only among the two ordinary instances of a service.
func leavesOutThird(op adapter.Op, service string) Verify {
	return func(t *trace.Trace) trace.Result {
		call := t.Call(choiceStep(op, service))
		if call == nil {
			return notReached(choiceStep(op, service))
		}
		chosen := slices.Collect(maps.Keys(call.Answer.Counts))
		for _, instance := range call.Answer.Instances {
			chosen = append(chosen, instance.Address())
		}
		flaw := strings.TrimPrefix(service, "with-")
		switch {
		case !call.Succeeded():
			return callFailed(call)
		case slices.Contains(chosen, ephemeral(3).Address()):
			return trace.Fail(trace.Unexpected, "the call %s chose the %s instance %s", op, flaw, ephemeral(3).Address()).With(call)
		case len(chosen) == 0, op == adapter.OpSelect && len(chosen) != 2:
			return trace.Fail(trace.Wrong, "expected the two usable instances, but the call %s %s", op, outcomeOf(call)).With(call)
		}
		return trace.Pass("the call %s left out the %s instance", op, flaw)
	}
}

// picksByWeight returns a check of the share of each instance of a service.
func picksByWeight(service string) Verify {
	// A right client is this many standard deviations away less than once in 100 million runs.
	const deviations = 6
	return func(t *trace.Trace) trace.Result {
		call := t.Call(choiceStep(adapter.OpPick, service))
		if call == nil {
			return notReached(choiceStep(adapter.OpPick, service))
		}
		if !call.Succeeded() {
			return callFailed(call)
		}
		var total float64
		for _, weight := range weightsOf[service] {
			total += weight
		}
		for i, weight := range weightsOf[service] {
			share := weight / total
			expected := pickCount * share
			count := call.Answer.Counts[ephemeral(i+1).Address()]
			if math.Abs(float64(count)-expected) > deviations*math.Sqrt(expected*(1-share)) {
				return trace.Fail(trace.Wrong, "of the weights %v, the instance with %g got %d of %d picks in place of about %.0f",
					weightsOf[service], weight, count, pickCount, expected).With(call)
			}
		}
		return trace.Pass("%d picks followed the weights %v", pickCount, weightsOf[service])
	}
}
