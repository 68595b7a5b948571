package suite

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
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
var weightsOf = map[string][]float64{withWeightless: {1, 1, 0}, wholeWeights: {1, 3, 6}, fractionalWeights: {0.5, 1, 2.5}}

// pickCount is how often a scenario lets the client choose an instance.
const pickCount = 4000

// fewPicks are enough to show whether a client chooses an instance at all.
const fewPicks = 400

func selectionScenarios() []Scenario {
	selects := needs{adapter.Selection}
	picks := needs{adapter.Picking}
	return []Scenario{{
		ID: "discovery.selection", Description: "A client selects and picks among instances of different health and weight.",
		Duration: 4 * time.Second, Needs: needs{adapter.Naming}, Run: selectAndPick,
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

// selectAndPick changes no answer, so a client may leave the filtering to the server.
func selectAndPick(e *harness.Env) {
	// The check of disabled instances is about this defect of Nacos 2.0. The first push would correct the list.
	b := e.Behaviour(behaviour.Line(e.Line))
	b.Requests.SubscribingListsDisabled = true
	s := newSubject(e, e.Server(refserver.WithBehaviour(b)), adapter.Command{Kind: adapter.Naming})
	s.server.DropPushes(refserver.Always, func(m refserver.Message) bool { return strings.Contains(m.Body, withDisabled) })

	// This service comes first, because a heartbeat for another one can make the same address healthy.
	third := *ephemeral(3)
	s.store(3, withUnhealthy)
	s.makeUnhealthy(withUnhealthy, third)
	e.Sleep(settlingTime) // until the server lists the instances
	s.choose(adapter.OpSelect, 0, withUnhealthy)
	s.choose(adapter.OpPick, fewPicks, withUnhealthy)

	s.store(2, withDisabled)
	e.Check(s.server.Register(withDisabled, third.IP, third.Port, func(_ *seed.Service, i *seed.Instance) { i.Enabled = new(false) }))
	for _, service := range slices.Sorted(maps.Keys(weightsOf)) {
		weights := weightsOf[service]
		instances := s.instancesAt(len(weights))
		for i, weight := range weights {
			instances[i].Weight = weight
		}
		s.putInstances(service, instances...)
	}

	e.Sleep(settlingTime)
	s.choose(adapter.OpSelect, 0, withWeightless, withDisabled)
	s.choose(adapter.OpPick, fewPicks, withWeightless)
	s.choose(adapter.OpPick, pickCount, wholeWeights, fractionalWeights)
}

func (s *subject) choose(op adapter.Op, count int, services ...string) {
	// Some libraries ask the server for each pick.
	const timePerPick = 20 * time.Millisecond
	limit := harness.CallTime + time.Duration(count)*timePerPick

	for _, service := range services {
		s.client.CallWithin(limit, choiceStep(op, service), adapter.Command{Op: op, Service: service, Count: count})
	}
}

// leavesOutThird returns a check that a call has chosen only among the two ordinary instances of a service.
func leavesOutThird(op adapter.Op, service string) Verify {
	return func(t *trace.Trace) trace.Result {
		call := t.Call(choiceStep(op, service))
		if call == nil {
			return notReached(choiceStep(op, service))
		}
		chosen := slices.Sorted(maps.Keys(call.Answer.Counts))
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
