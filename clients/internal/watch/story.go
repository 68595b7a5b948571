package watch

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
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
	s.list(reports.StatementSummary, "uncallable", "No consumer can call:", uncallable(t))
	s.list(reports.StatementWarning, "ports", "It does not listen on the port that it registers. Consumers cannot connect, unless a proxy or a container has that port:",
		closedPorts(t))

	var untouched, untested, prevented, pointless []string
	for _, step := range laterSteps {
		view := viewOf(t, step)
		results := resultsOf(run, step)
		skipped := t.Mark(skippedMark + step.name)
		switch {
		case !step.isFault:
		case view != nil:
			s.say(reports.StatementSummary, "fault-"+step.name, step.title+": "+outcome(t, step, results))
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
	why := "the run ended early"
	if t.Mark(endedMark) != nil {
		why = "the application had ended"
	} else if t.Mark(budgetMark) != nil {
		why = "the time was over (see --budget)"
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
func outcome(t *trace.Trace, s *step, results []reports.CheckResult) string {
	view := viewOf(t, s)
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
	change := changeIn(t, s)
	switch {
	case ended != nil && lastStep(view) == s:
		return "NOT survived. The application ended (" + ended.Value + ")."
	case first(reports.Fail, reports.Must) != "":
		return "NOT survived: " + first(reports.Fail, reports.Must) + "." + consequences(view, lost)
	case first(reports.Fail) != "" && len(lost) > 0:
		return "NOT survived: " + first(reports.Fail) + "." + consequences(view, lost)
	case change.Code == trace.Wrong, change.Failed() && len(lost) == 0:
		return "NOT survived: " + change.Reason + "."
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
	} else if earlier := changeBetween(t, atStart, afterStep(s)); earlier.Code == trace.Wrong && hasChangedBefore(t, s) {
		text = "no further loss, but after an earlier fault " + earlier.Reason + "."
	}
	if flaw := first(reports.Fail); flaw != "" {
		text += " But: " + flaw + "."
	}
	return text
}

// hasChangedBefore reports whether an earlier fault has changed an instance.
func hasChangedBefore(t *trace.Trace, s *step) bool {
	earlier := laterSteps[:slices.Index(laterSteps, s)]
	return slices.ContainsFunc(earlier, func(other *step) bool { return changeIn(t, other).Code == trace.Wrong })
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
		return " The servers still hold its items, but operators cannot move it to another server."
	}
	var text string
	for _, c := range []struct {
		kind     trace.ItemKind
		sentence string
	}{
		{trace.Instance, " Other services can lose its address."},
		{trace.Subscription, " It does not learn of new addresses."},
		{trace.Listener, " It misses changes of its configuration."},
	} {
		if slices.ContainsFunc(lost, func(item trace.Item) bool { return item.Kind == c.kind }) {
			text += c.sentence
		}
	}
	return text
}
