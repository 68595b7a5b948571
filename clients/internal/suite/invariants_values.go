package suite

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the rule that a value stays until something changes it. It reads the right values from the recording, and so needs
// nothing of a scenario.

const (
	// reorderingTime is how long after a change a client may still work off earlier values.
	reorderingTime = 5 * time.Second
	// recordingDelay is how much later than its effect a cause can be recorded, because servers and adapters record independently.
	recordingDelay = time.Second
)

// observation is a value that the application has got: from a read, which takes time, or from a callback.
type observation struct {
	from, until time.Duration
	value       string
	evidence    trace.Evidence
}

// observer is a listener, or a read that a client repeats with the same arguments.
type observer struct {
	name         string
	item         trace.Item
	isListener   bool
	observations []observation
}

// period begins with the cause that gives an item a value. The value is "" if the client may show anything.
type period struct {
	from, until time.Duration
	isLast      bool
	value       string
	cause       trace.Evidence
}

func valuesStay(t *trace.Trace) trace.Result {
	causes := causesIn(t)

	var kept int
	for _, o := range observersIn(t) {
		for _, p := range periodsOf(t, causes[o.item]) {
			result := o.keeps(p)
			if result.Failed() {
				return result
			}
			if result.Passed() {
				kept++
			}
		}
	}

	if kept == 0 {
		return trace.NotApplicable("no listener had the present value, and no read of it was repeated")
	}
	return trace.Pass("each value stayed until it was changed, %d in all", kept)
}

// keeps judges what the observer has got in a period, from the moment at which it had the value of that period.
func (o *observer) keeps(p period) trace.Result {
	const longestValue = 250

	within := slices.DeleteFunc(slices.Clone(o.observations), func(s observation) bool { return s.from < p.from || s.until > p.until })
	at := slices.IndexFunc(within, func(s observation) bool { return s.value == p.value })
	if at < 0 {
		return trace.NotApplicable("%s did not get the value", o.name)
	}

	right := within[at]
	later := slices.DeleteFunc(within[at+1:], func(s observation) bool { return s.from < right.until })
	for i, s := range later {
		lastsUntil := s.from
		switch {
		case o.isListener && i+1 < len(later):
			lastsUntil = later[i+1].from
		case o.isListener:
			lastsUntil = p.until
		}

		isUnexplained := lastsUntil >= p.from+reorderingTime && (p.isLast || s.until < p.until-recordingDelay)
		if s.value != p.value && isUnexplained {
			return trace.Fail(trace.Wrong, "%s got %s, and %s later %s, although nothing had changed", o.name, plaintext.Cut(p.value, longestValue),
				reports.Duration(s.from-right.until), plaintext.Cut(s.value, longestValue)).With(p.cause, right.evidence, s.evidence)
		}
	}

	if len(later) == 0 && !o.isListener {
		return trace.NotApplicable("%s was not repeated", o.name)
	}
	return trace.Pass("%s kept the value", o.name)
}

// observersIn returns the observers in the order of their first calls.
func observersIn(t *trace.Trace) (all []*observer) {
	byName := map[string]*observer{}
	observerFor := func(name string, command adapter.Command) *observer {
		if byName[name] == nil {
			byName[name] = &observer{name: name, item: itemOfCommand(command, ""), isListener: command.Listener != ""}
			all = append(all, byName[name])
		}
		return byName[name]
	}
	nameOfListener := func(listener string) string { return fmt.Sprintf("the listener %q", listener) }

	for _, c := range t.Calls {
		switch op := c.Command.Op; {
		case op == adapter.OpSubscribe, op == adapter.OpListen:
			observerFor(nameOfListener(c.Command.Listener), c.Command)
		case c.Succeeded() && (op == adapter.OpGet || op == adapter.OpInstances || op == adapter.OpSelect):
			o := observerFor(nameOfRead(c.Command), c.Command)
			o.observations = append(o.observations, observation{c.At, c.At + c.Took, shown(c.Answer), c})
		case strings.HasPrefix(c.Name, repeatedStep): // the same read has just worked, and nothing disturbs it
			o := observerFor(nameOfRead(c.Command), c.Command)
			o.observations = append(o.observations, observation{c.At, c.At + c.Took, "no value (the call " + c.Problem() + ")", c})
		}
	}

	for _, c := range t.Callbacks {
		if o := byName[nameOfListener(c.Listener)]; o != nil && c.Type == adapter.TypeEvent {
			o.observations = append(o.observations, observation{c.At, c.At, shown(c.Message), c})
		}
	}
	return all
}

// nameOfRead has all arguments that the result of a read depends on.
func nameOfRead(read adapter.Command) string {
	name := fmt.Sprintf("the call %s of the client %s for %s", read.Op, read.Client, itemOfCommand(read, "").Subject())
	if len(read.Clusters) > 0 {
		name += fmt.Sprint(" in the clusters ", read.Clusters)
	}
	if read.Subscribe != nil && !*read.Subscribe {
		name += " without a subscription"
	}
	return name
}

// causesIn returns what can change the value of each item: the messages of the servers, and the failover files.
func causesIn(t *trace.Trace) map[trace.Item][]period {
	causes := map[trace.Item][]period{}
	for _, e := range t.Wire {
		d := e.Delivery()
		if d == nil {
			continue
		}

		cause := period{from: d.At, cause: e}
		if d.Data != nil {
			cause.value = shown(*d.Data)
		}
		causes[d.Item] = append(causes[d.Item], cause)
	}

	for _, c := range t.Calls {
		if c.Command.Op == adapter.OpNamingFailover || c.Command.Op == adapter.OpConfigFailover {
			item := itemOfCommand(adapter.Command{Group: c.Command.Group, Service: c.Command.Service, DataID: c.Command.DataID}, "")
			inFile := shown(adapter.Message{Instances: c.Command.Instances, Content: c.Command.Content})
			causes[item] = append(causes[item], period{from: c.At, value: inFile, cause: c})
		}
	}
	return causes
}

// periodsOf returns the values that an item has had. Other checks say what a client may show during a fault, so there is no value from
// the start of a fault until the first message of a server after it.
func periodsOf(t *trace.Trace, causes []period) (periods []period) {
	causes = slices.Clone(causes)
	for _, f := range t.Faults {
		causes = append(causes, period{from: f.At, cause: f})
	}
	slices.SortStableFunc(causes, func(a, b period) int { return cmp.Compare(a.from, b.from) })

	var onServer, inFile, present string
	var faultEnd time.Duration
	for _, p := range causes {
		switch cause := p.cause.(type) {
		case *trace.Fault:
			faultEnd = cause.Until()
			onServer = ""
		case *trace.Call:
			inFile = p.value
		case *trace.Event:
			onServer = p.value
		}

		p.value = onServer
		if inFile != "" && inFile != noData {
			p.value = inFile
		}
		if p.from < faultEnd {
			p.value = ""
		}

		if p.value != present {
			periods = append(periods, p)
			present = p.value
		}
	}

	until := t.End
	for i := range slices.Backward(periods) {
		periods[i].until = until
		periods[i].isLast = i == len(periods)-1
		until = periods[i].from
	}
	return periods
}
