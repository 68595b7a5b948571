// Package timeline summarizes a history for people: what was wrong, where, when and for how long, also if no invariant forbids it.
package timeline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Overview returns the picture and the tables of a history.
func Overview(h *history.History, limits invariant.Limits) *reports.Overview {
	o := &reports.Overview{
		Summary: summary(h, limits), Seconds: seconds(h.End), Lanes: lanes(h, limits),
		Notes: slices.Concat(closedAPIs(h), remainingCopies(h, limits), h.Notes),
	}
	faults := reports.Table{Title: "Faults", Columns: []string{"fault", "from", "for", "evidence"}}
	for _, f := range h.Faults {
		o.Faults = append(o.Faults, reports.Span{From: seconds(f.Start), To: seconds(f.End), Severity: reports.SpanFault, Text: f.String()})
		evidence := cmp.Or(h.Evidence(f), f.Err, "none")
		faults.Rows = append(faults.Rows, []string{f.String(), reports.Duration(f.Start), reports.Duration(f.End - f.Start), evidence})
	}
	tables := []reports.Table{findings(h), faults, convergence(h), subscribers(h), resources(h)}
	o.Tables = slices.DeleteFunc(tables, func(t reports.Table) bool { return len(t.Rows) == 0 })
	return o
}

func seconds(d time.Duration) float64 { return float64(d.Milliseconds()) / 1000 }

// affectsClients is false for what servers say about themselves.
func affectsClients(a history.Anomaly) bool {
	return !slices.Contains([]history.Kind{history.Members, history.Leaders, history.APIs}, a.First().Kind)
}

// summary names the longest gap in the lists of the nodes, other data that was wrong beyond the limits, and the longest time without writes.
func summary(h *history.History, limits invariant.Limits) string {
	var missing, failing time.Duration
	var lasting, wrong bool
	for _, a := range h.Anomalies {
		switch o := a.First(); {
		case !affectsClients(a):
		case o.Client == "" && (a.Symptom == history.Missing || a.Symptom == history.NotHealthy):
			missing = max(missing, a.Length())
			lasting = lasting || a.Lasting
		case o.Event.Kind == reports.KindRequest:
			failing = max(failing, a.Length())
		case o.Outcome == history.OK:
			_, exceeded := limits.Exceeded(h, a)
			wrong = wrong || exceeded || a.Symptom == history.Changed
		}
	}
	text := "Nothing disappeared"
	if lasting {
		text = "Data was missing at the end"
	} else if missing > 0 {
		text = "Data was missing or unhealthy for up to " + reports.Duration(missing)
	}
	if wrong {
		text += "; data was outdated or wrong beyond the limits"
	}
	return text + "; " + describeWrites(h, failing) + "."
}

// describeWrites is about durable data, which clients write at each node. failing is the longest time for which one client failed.
func describeWrites(h *history.History, failing time.Duration) string {
	if !slices.ContainsFunc(h.Writes, func(w history.Entry) bool { return w.Start > h.Ready }) {
		return "no write was tried"
	}
	if failing == 0 {
		return "no write failed"
	}
	var worst history.Outage
	for _, kind := range []history.Kind{history.Configurations, history.PersistentInstances} {
		o := history.OutageOf(h.Writes, func(w history.Entry) bool { return w.Kind == kind && w.Start > h.Ready })
		worst.Longest = max(worst.Longest, o.Longest)
		worst.Resolution = max(worst.Resolution, o.Resolution)
	}
	resolution := reports.Duration(worst.Resolution.Round(time.Second))
	switch {
	case worst.Resolution == 0:
		return "writes failed for up to " + reports.Duration(failing)
	case worst.Longest > 0:
		return fmt.Sprintf("for a client that fails over, writes over HTTP failed for up to %s (±%s)", reports.Duration(worst.Longest), resolution)
	}
	return fmt.Sprintf("for a client that fails over, writes over HTTP failed for less than %s, if at all", resolution)
}

// lanes returns a lane for each node, and then for each client.
func lanes(h *history.History, limits invariant.Limits) (all []reports.Lane) {
	spans := map[string][]reports.Span{}
	for _, o := range slices.Concat(h.Reads, h.Writes) {
		if o.Start > h.Ready {
			spans[o.Actor()] = nil
		}
	}
	for _, a := range h.Anomalies {
		if !affectsClients(a) {
			continue
		}
		o := a.First()
		s := reports.Span{From: seconds(o.Start), To: seconds(a.Until), Severity: reports.SpanWrong, Text: o.Name + ": " + words[a.Symptom]}
		switch a.Symptom {
		case history.Stale, history.NotRemoved:
			s.Severity = reports.SpanOutdated
		case history.Unavailable, history.Closed:
			s.Severity = reports.SpanUnavailable
			s.Text = words[a.Symptom]
		}
		spans[o.Actor()] = join(spans[o.Actor()], s)
		if late, exceeded := limits.Exceeded(h, a); exceeded {
			s.From = seconds(late.Start)
			s.Severity = reports.SpanViolation
			spans[o.Actor()] = join(spans[o.Actor()], s)
		}
	}
	for node := range h.Nodes {
		name := history.NodeName(node)
		all = append(all, reports.Lane{Name: name, Spans: spans[name]})
		delete(spans, name)
	}
	for _, name := range slices.Sorted(maps.Keys(spans)) {
		all = append(all, reports.Lane{Name: name, Spans: spans[name]})
	}
	return all
}

// join adds a span, or widens one with the same meaning that it overlaps.
func join(spans []reports.Span, s reports.Span) []reports.Span {
	for i, other := range spans {
		if other.Text == s.Text && other.Severity == s.Severity && other.From <= s.To && s.From <= other.To {
			spans[i].From, spans[i].To = min(other.From, s.From), max(other.To, s.To)
			return spans
		}
	}
	return append(spans, s)
}
