package official

import (
	"cmp"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Finder returns the fault of some steps of a recording, or nil.
type Finder func(h engine.History) *match.Fault

// Check returns the check that the client can do a task. It fails with the first fault, because the client does not get beyond it.
func (c Client) Check(task string, finders ...Finder) suites.Check {
	first := func(h engine.History) *match.Fault {
		for _, find := range finders {
			if fault := find(h); fault != nil {
				return c.completed(h, task, fault)
			}
		}
		return nil
	}

	return suites.NewCheck("official-clients."+c.ID+"-"+task, func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(match.HaveNoFault(first))
	}).Of("compat")
}

// completed gives all versions of the client to a fault that does not depend on the version.
func (c Client) completed(h engine.History, task string, fault *match.Fault) *match.Fault {
	if fault.Code == undecided {
		h.Decide(reports.Untestable, "prerequisite", "it is not known whether the client tolerates this: "+cmp.Or(fault.Found, fault.Text))
	}

	if len(fault.Versions) == 0 {
		fault.Versions = c.sdk.versionsFor(task)
	}
	return fault
}

// Connects finds why one of the processes could not connect.
func (c Client) Connects(names ...string) Finder {
	return func(h engine.History) *match.Fault {
		for _, name := range names {
			if fault := c.ConnectionFault(h, name); fault != nil {
				return fault
			}
		}
		return nil
	}
}

// Accepts finds why the client does not accept the last answer to a step.
func (c Client) Accepts(step, payloadType string) Finder {
	return InLast(step, func(_ engine.History, a api.Answer) *match.Fault { return c.Accept(a, payloadType) })
}

// InLast finds a fault in the last answer to a step. A step that was not recorded has got no answer.
func InLast(step string, read func(h engine.History, a api.Answer) *match.Fault) Finder {
	return func(h engine.History) *match.Fault {
		events := h.Named(step).Events()
		if len(events) == 0 {
			return &match.Fault{Step: lastOf(h), Kind: reports.MissingMessage, Text: "The scenario has ended before the step " + step}
		}

		last := events[len(events)-1]
		return read(h, match.Read(last).Answer).At(last)
	}
}

func lastOf(h engine.History) (last reports.Event) {
	if events := h.Events(); len(events) > 0 {
		last = events[len(events)-1]
	}
	return last
}
