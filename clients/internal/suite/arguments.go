package suite

import (
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// Steps of the scenario in this file. The name of the arguments follows each.
const (
	firstUse  = "first use of the "
	secondUse = "second use of the "
)

func argumentScenarios() []Scenario {
	const id = "lifecycle.arguments-reused."
	return []Scenario{{
		ID: "lifecycle.arguments", Description: "An application makes calls, undoes them, and makes them again with the same objects.",
		Duration: 8 * time.Second, Needs: needs{adapter.Naming, adapter.KeptArguments}, Since: "2.5", Run: useArgumentsTwice,
		Checks: []Check{
			{ID: id + "instance", Needs: needs{adapter.CanRegister, adapter.CanDeregister}, Verify: registersTwice("instance")},
			{ID: id + "batch", Needs: needs{adapter.Batch, adapter.CanDeregister}, Verify: registersTwice("batch")},
			{ID: id + "subscription", Needs: needs{adapter.CanSubscribe, adapter.CanUnsubscribe}, Verify: subscribesTwice},
		},
	}}
}

// useArgumentsTwice uses a group and fields that are not the defaults, because libraries write such values into their arguments.
func useArgumentsTwice(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	client := w.create(adapter.Naming)
	instance := ephemeral(1)
	instance.Metadata = map[string]string{"zone": "a"}
	commands := []adapter.Command{
		{Arguments: "instance", Op: adapter.OpRegister, Service: ownService, Group: otherGroup, Instance: instance},
		{Arguments: "batch", Op: adapter.OpBatchRegister, Service: shrinkingBatch, Group: otherGroup, Instances: batchOfThree()},
		{Arguments: "subscription", Op: adapter.OpSubscribe, Service: watchedService, Listener: serviceListener},
	}
	use := func(step string) {
		for _, command := range commands {
			client.Call(step+command.Arguments, command)
		}
		w.outwaitRedoTask()

		if w.hasListeners(adapter.Naming) {
			w.change(step + "subscription")
			e.AwaitPass(deliveryTime, hears(step+"subscription", serviceListener))
		}
	}

	use(firstUse)

	client.Call("undo", adapter.Command{Op: adapter.OpDeregister, Service: ownService, Group: otherGroup, Instance: instance})
	if e.Has(adapter.Batch) {
		client.Call("undo", adapter.Command{Op: adapter.OpDeregister, Service: shrinkingBatch, Group: otherGroup, Instance: ephemeral(2)})
	}
	if w.hasListeners(adapter.Naming) {
		client.Call("undo", adapter.Command{Op: adapter.OpUnsubscribe, Service: watchedService, Listener: serviceListener})
	}
	w.outwaitRedoTask()

	use(secondUse)
}

func subscribesTwice(t *trace.Trace) trace.Result {
	return provided(hears(firstUse+"subscription", serviceListener), hears(secondUse+"subscription", serviceListener))(t)
}

func registersTwice(arguments string) Verify {
	return provided(registersAll(firstUse+arguments), registersAll(secondUse+arguments))
}

// registersAll returns a check that the server has the instances of a call soon after it.
func registersAll(step string) Verify {
	return func(t *trace.Trace) trace.Result {
		call := t.Call(step)
		if call == nil {
			return notReached(step)
		}
		if !call.Succeeded() {
			return callFailed(call)
		}

		command := call.Command
		instances := command.Instances
		if command.Instance != nil {
			instances = []adapter.Instance{*command.Instance}
		}

		all := t.Held(call.At + call.Took + time.Second)
		for _, instance := range instances {
			command.Instance = &instance
			item := itemOfCommand(command, "")
			held := trace.Find(all, item)
			if held == nil {
				return trace.Fail(trace.Missing, "after the %s, the server did not have %s", step, item).With(call)
			}
			if difference := differenceOf(&instance, held.Instance); difference != "" {
				return trace.Fail(trace.Wrong, "after the %s, %s had %s", step, item, difference).With(call)
			}
		}
		return trace.Pass("after the %s, the server had all instances", step)
	}
}
