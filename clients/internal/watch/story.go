package watch

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Statements says what an application does and what it has survived, from the events of a watch and its verdicts.
func Statements(events []reports.Event, run *reports.Run) []reports.Statement {
	t := trace.Of(engine.NewHistory(engine.Window{}, events...))
	s := statements(inventory(t))
	if len(t.Wire) == 0 {
		return s
	}

	var lost []string
	for _, l := range lossesIn(t) {
		lost = append(lost, l.failure.Reason)
	}
	s.list(reports.StatementSummary, "lost", "Before any fault, it has lost:", lost)

	var untouched, untested, prevented, pointless []string
	for _, step := range laterSteps {
		view := viewOf(t, step)
		results := resultsOf(run, step)
		skipped := t.Mark(skippedMark + step.name)
		switch {
		case !step.isFault:
		case view != nil:
			s.say(reports.StatementSummary, "fault-"+step.name, step.title+": "+outcome(view, step, results))
		case skipped != nil && skipped.Value == notRecovered:
			prevented = append(prevented, step.title)
		case skipped != nil && skipped.Value == lostBefore:
			pointless = append(pointless, step.title)
		case skipped != nil:
			untouched = append(untouched, step.title+": "+skipped.Value)
		case slices.ContainsFunc(results, func(r reports.CheckResult) bool { return r.Verdict != reports.NotRun }):
			untested = append(untested, step.title)
		}
	}
	if len(t.Faults) == 0 && len(holdings(t)) == 0 && len(untouched) > 0 && len(lost) == 0 {
		s.say(reports.StatementWarning, "no-faults", "No fault was injected, because the application keeps nothing on the servers: "+
			"no ephemeral instance, subscription or listener. If it needs longer to start, raise --budget.")
	}
	if text := shutdown(t); text != "" {
		s.say(reports.StatementSummary, "shutdown", text)
	}
	why := "the time was over (see --budget)"
	if t.Mark(endedMark) != nil {
		why = "the application had ended"
	}
	s.list(reports.StatementWarning, "faults-not-tested", "These faults were not tested, because "+why+":", untested)
	s.list(reports.StatementWarning, "faults-prevented", "These faults were not tested, because "+notRecovered+":", prevented)
	s.list(reports.StatementWarning, "faults-after-loss", "These faults were not tested, because "+lostBefore+":", pointless)
	s.list(reports.StatementNote, "faults-not-exercised", "These faults would not have affected the application:", untouched)
	return s
}

func resultsOf(run *reports.Run, s *step) []reports.CheckResult {
	return slices.DeleteFunc(slices.Clone(run.Checks), func(c reports.CheckResult) bool {
		return !slices.Contains(s.checks, strings.TrimPrefix(c.ID, requirements.ClientPrefix))
	})
}

// recovery returns how long the application took to get back all that the faults of a step have taken, and what it did not get back.
func recovery(view *trace.Trace, s *step) (took time.Duration, lost []trace.Item) {
	begin := view.Mark(stepMark + s.name).At
	for _, f := range trace.Filter(view.Faults, func(f *trace.Fault) bool { return f.At >= begin }) {
		regained := view.Regained(f)
		for _, before := range view.Lost(f, s.hits...) {
			if after := trace.First(regained, func(h *trace.Holding) bool { return h.Item == before.Item }); after != nil {
				took = max(took, after.First.At-f.Until())
			} else {
				lost = append(lost, before.Item)
			}
		}
	}
	return took, lost
}

// outcome says how the application came through a fault.
func outcome(view *trace.Trace, s *step, results []reports.CheckResult) string {
	first := func(verdict reports.Verdict, levels ...reports.Level) string {
		for _, r := range results {
			if r.Verdict == verdict && (len(levels) == 0 || slices.Contains(levels, r.Level)) {
				return r.Reason
			}
		}
		return ""
	}
	took, lost := recovery(view, s)
	ended := view.Mark(endedMark)
	switch {
	case ended != nil && lastStep(view) == s:
		return "NOT survived. The application ended (" + ended.Value + ")."
	case first(reports.Fail, reports.Must) != "":
		return "NOT survived: " + first(reports.Fail, reports.Must) + "." + consequences(view, lost)
	case first(reports.Fail) != "" && len(lost) > 0:
		return "NOT survived: " + first(reports.Fail) + "." + consequences(view, lost)
	case first(reports.Inconclusive) != "":
		return "not decided: " + first(reports.Inconclusive) + "."
	case len(lost) > 0:
		return fmt.Sprintf("not decided: %s was not back when the step ended.", lost[0])
	}
	text := "survived. All was back " + reports.Duration(took) + " later."
	now := holdings(view)
	isGone := func(h *trace.Holding) bool { return trace.Find(now, h.Item) == nil }
	if gone := trace.First(heldAtFirstFault(view), isGone); gone != nil {
		text = fmt.Sprintf("no further loss, but %s was still gone.", gone.Item)
	}
	if flaw := first(reports.Fail); flaw != "" {
		text += " But: " + flaw + "."
	}
	return text
}

func heldAtFirstFault(view *trace.Trace) []*trace.Holding {
	if len(view.Faults) == 0 {
		return nil
	}
	return view.Lost(&trace.Fault{Entry: view.Faults[0].Entry})
}

// consequences says what lost items mean for the application.
func consequences(view *trace.Trace, lost []trace.Item) string {
	if last := trace.Last(view.Faults); last != nil && last.Kind == trace.Reset && len(holdings(view)) > 0 {
		return " It keeps working, but operators cannot move it to another server."
	}
	var text string
	for _, c := range []struct {
		kind     trace.ItemKind
		sentence string
	}{
		{trace.Instance, " Other services can lose its address."},
		{trace.Subscription, " It keeps calling outdated addresses."},
		{trace.Listener, " It misses changes of its configuration."},
	} {
		if slices.ContainsFunc(lost, func(item trace.Item) bool { return item.Kind == c.kind }) {
			text += c.sentence
		}
	}
	return text
}

// shutdown says what has become of the instances of the application after SIGTERM, "" if it had none.
func shutdown(t *trace.Trace) string {
	signal := t.Mark(shutdownMark)
	if signal == nil {
		return ""
	}
	instances := holdings(upTo(t, signal.At), trace.Instance)
	left := trace.First(instances, func(h *trace.Holding) bool { return !isDeregistered(t, h) })
	switch {
	case len(instances) == 0:
		return ""
	case t.Mark(killedMark) != nil:
		return "Its shutdown was not tested: this system has no SIGTERM, so the application was killed."
	case left == nil:
		return "At its shutdown, it deregisters its instances."
	case trace.First(t.Between(signal.At, t.End), isDeregistration) != nil:
		return "At its shutdown, it deregisters, but " + left.Item.String() + " stays. " +
			"A deregistration must have the names of the registration, and come after the last heartbeat."
	case left.Last.Protocol == refserver.HTTP:
		return "At its shutdown, it does not deregister. Other services keep calling it until its instances expire, by default after 15 s."
	}
	return "At its shutdown, it does not deregister. Its instances go only when its process has ended."
}

func isDeregistration(e *trace.Event) bool {
	return len(e.Actions) > 0 && e.Actions[0].Verb == trace.Withdraw && e.Actions[0].Item.Kind == trace.Instance
}

// isDeregistered reports whether the last request that has had an effect on an instance has removed it.
func isDeregistered(t *trace.Trace, h *trace.Holding) bool {
	item := h.Item
	if h.Last.Protocol == refserver.GRPC { // a deregistration removes all that the connection has in the service
		item.Detail = ""
	}

	last := trace.Last(trace.Filter(t.Wire, func(e *trace.Event) bool {
		return e.IsAbout(item) && !e.IsRejected() && e.BeatCode() != trace.InstanceNotFound
	}))
	return last != nil && isDeregistration(last)
}
