package suite

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// This file has the operations that meet each fault of faults.go.

// role is what a call of an operation shows.
type role int

const (
	// A read returns the data of the server.
	roleRead role = iota
	// A write has succeeded only if a server has accepted it.
	roleWrite
	// A client may add or remove a listener without a server, and tell the server later.
	roleListener
)

// operation is an operation that needs a server.
type operation struct {
	op   adapter.Op
	role role
	// undoes is the operation whose service or configuration it has, if any.
	undoes adapter.Op
}

// operations are in an order in which one client can run them all.
var operations = []operation{
	{op: adapter.OpRegister, role: roleWrite},
	{op: adapter.OpBatchRegister, role: roleWrite},
	{op: adapter.OpPublish, role: roleWrite},
	{op: adapter.OpSubscribe, role: roleListener},
	{op: adapter.OpListen, role: roleListener},
	{op: adapter.OpFuzzyWatch, role: roleListener},
	{op: adapter.OpInstances, role: roleRead},
	{op: adapter.OpSelect, role: roleRead},
	{op: adapter.OpPick, role: roleRead},
	{op: adapter.OpGet, role: roleRead},
	{op: adapter.OpDeregister, role: roleWrite, undoes: adapter.OpRegister},
	{op: adapter.OpRemove, role: roleWrite, undoes: adapter.OpPublish},
	{op: adapter.OpUnsubscribe, role: roleListener, undoes: adapter.OpSubscribe},
	{op: adapter.OpUnlisten, role: roleListener, undoes: adapter.OpListen},
}

func roleOf(op adapter.Op) role {
	return operations[slices.IndexFunc(operations, func(o operation) bool { return o.op == op })].role
}

// operations returns the operations that the library has for this kind of client, and the release line serves.
func (s *subject) operations() []operation {
	return slices.DeleteFunc(slices.Clone(operations), func(o operation) bool {
		needed := adapter.Command{Op: o.op}.Needs(s.kind)
		isOfOtherKind := needed == s.kind
		return isOfOtherKind || !s.Has(needed) || !lineHas(s.Line, needed)
	})
}

// commandOf returns the command of an operation in a round. Each round has other names, so that no cache can answer.
func (s *subject) commandOf(o operation, round int) adapter.Command {
	name := fmt.Sprintf("%s-%d", cmp.Or(o.undoes, o.op), round)
	command := s.command(o.op, o.op, name)

	switch o.op {
	case adapter.OpRegister, adapter.OpDeregister:
		command.Instance = ephemeral(1)
	case adapter.OpBatchRegister:
		command.Instances = batchOfThree()
	case adapter.OpPublish:
		command.Content = s.contentAt(1)
	case adapter.OpPick:
		command.Count = 1
	case adapter.OpFuzzyWatch:
		command = adapter.Command{Op: o.op, Pattern: name + "-*"}
	default:
	}

	if o.role == roleListener {
		command.Listener = s.client.Name() + " " + name
	}
	return command
}

// newRounds gives the servers the data for further rounds, and returns their numbers.
func (s *subject) newRounds(count int) (rounds []int) {
	for range count {
		s.rounds++
		rounds = append(rounds, s.rounds)

		for _, o := range s.operations() {
			if command := s.commandOf(o, s.rounds); o.role != roleWrite && o.undoes == "" && command.Pattern == "" {
				s.store(1, command.Service+command.DataID)
			}
		}
	}

	s.Sleep(settlingTime) // until the servers list the instances
	return rounds
}

// problemOf says what is wrong with a call that a healthy server could have served, in words that follow "the call", or "".
func problemOf(t *trace.Trace, call *trace.Call, namespace string) string {
	data := subject{kind: adapter.Naming}
	if call.Command.DataID != "" {
		data.kind = adapter.Config
	}

	switch role := roleOf(call.Command.Op); {
	case !call.Succeeded():
		return call.Problem()
	case role == roleRead && shown(call.Answer) != data.valueAt(1):
		return fmt.Sprintf("%s in place of %s", outcomeOf(call), data.valueAt(1))
	case role == roleWrite && !isAccepted(t, call, namespace):
		return "succeeded, but no server has accepted it"
	}
	return ""
}

func isAccepted(t *trace.Trace, write *trace.Call, namespace string) bool {
	item := itemOfCommand(write.Command, namespace).Whole()
	return slices.ContainsFunc(t.Requests(write.At, verbsOf[write.Command.Op][0], item), (*trace.Event).IsServed)
}

// excused follows the name of a step in the mark for an operation that also fails without the fault.
const excused = ", which also fails at a healthy server: "

// callAll calls each operation in several rounds, while the client knows a healthy server. It ends at the first failure that the fault
// has caused, and reports whether there was none.
func (s *subject) callAll(step string) bool {
	// A client over HTTP can choose a server for each request. If that is a matter of chance, one run in 1,000 misses it.
	const roundsOverHTTP, roundsOverGRPC, longest = 10, 2, 25 * time.Second

	count := roundsOverHTTP
	if s.Has(adapter.GRPC) {
		count = roundsOverGRPC
	}

	remaining := s.operations()
	rounds := s.newRounds(count)
	end := s.Now() + longest
	for _, round := range rounds {
		for _, o := range slices.Clone(remaining) {
			if s.works(s.client, step, s.commandOf(o, round)) {
				continue
			}
			if s.worksAtHealthyServer(o) {
				return false
			}

			s.Mark(step + excused + string(o.op))
			remaining = slices.DeleteFunc(remaining, func(other operation) bool { return other == o })
		}

		if s.Now() > end {
			break
		}
		if count == roundsOverHTTP { // some clients choose by the second of the clock
			s.Sleep(time.Second)
		}
	}
	return true
}

func (s *subject) works(client *harness.Client, step string, command adapter.Command) bool {
	call := client.Call(step, command)

	var limit time.Duration
	if call.Succeeded() && roleOf(command.Op) == roleWrite { // a library may send a write after its call has returned
		limit = answerTime
	}
	return s.Await(limit, func(t *trace.Trace) bool { return problemOf(t, call, s.namespace) == "" })
}

// worksAtHealthyServer repeats an operation with a client that knows only the server which has last served a request.
func (s *subject) worksAtHealthyServer(o operation) bool {
	const step = "call at a healthy server"

	settings := s.settings
	settings.AddressServer = ""
	s.Holds(func(t *trace.Trace) bool {
		isOwn := func(e *trace.Event) bool { return slices.Contains(harness.Addresses(s.servers()...), e.Server) }
		if served := trace.Last(trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsServed() && isOwn(e) })); served != nil {
			settings.Servers = []string{served.Server}
		}
		return true
	})

	control := *s
	control.client, _ = s.Process().TryCreate("create for the "+step, settings)
	round := control.newRounds(1)[0]
	s.rounds = round

	if at := slices.IndexFunc(operations, func(other operation) bool { return other.op == o.undoes }); at >= 0 {
		control.client.Call(step, control.commandOf(operations[at], round))
	}
	return control.works(control.client, step, control.commandOf(o, round))
}

// everyCallSucceeds returns the check of callAll. During names the fault: "while a server was down".
func everyCallSucceeds(step, namespace, during string) Verify {
	return func(t *trace.Trace) trace.Result {
		calls := callsOf(t, step)
		if len(calls) == 0 {
			return trace.NotApplicable("the scenario made no further calls")
		}

		for i, call := range calls {
			problem := problemOf(t, call, namespace)
			if problem == "" || t.Mark(step+excused+string(call.Command.Op)) != nil {
				continue
			}

			code := trace.Wrong
			if call.Took > 2*time.Second { // a slow machine can cause a timeout of the library
				code = trace.Missing
			}
			return trace.Fail(code, "%s, the call %s %s; that was call %d", during, call.Command.Op, problem, i+1).With(call)
		}
		return trace.Pass("%s, all %d calls succeeded", during, len(calls))
	}
}

// firstLines has the oldest release line that serves an operation, for the operations that not all lines have.
var firstLines = map[adapter.Capability]string{adapter.Batch: "2.5", adapter.CompareAndSwap: "2.5", adapter.FuzzyWatching: "3.0"}

func lineHas(line string, c adapter.Capability) bool { return !isOlder(line, firstLines[c]) }
