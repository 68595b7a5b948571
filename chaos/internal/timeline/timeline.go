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
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Overview returns the picture and the tables of a history.
func Overview(h *history.History, limits invariant.Limits) *reports.Overview {
	o := &reports.Overview{
		Summary: summary(h, limits), Start: h.Start, Seconds: seconds(h.End), Planned: h.IsUpgrade, Lanes: lanes(h, limits),
		Notes: slices.Concat(closedAPIs(h), remainingCopies(h, limits), h.Crashes, h.Notes),
	}
	if len(WithoutMajority(h)) > 0 {
		o.Summary = "The cluster lost its majority. " + o.Summary
	}

	faults := reports.Table{Title: "Faults", Columns: []string{"fault", "from", "for", "evidence"}}
	if h.IsUpgrade {
		faults = reports.Table{Title: "Steps of the upgrade", Columns: []string{"step", "from", "for", "evidence"}}
	}
	for _, f := range h.Faults {
		name := h.Describe(f)
		o.Faults = append(o.Faults, reports.Span{From: seconds(f.Start), To: seconds(f.End), Severity: reports.SpanFault, Text: name})
		evidence := cmp.Or(h.Evidence(f), f.Err, "none")
		faults.Rows = append(faults.Rows, []string{name, moment(h, f.Start), reports.Duration(f.End - f.Start), evidence})
	}

	tables := []reports.Table{findings(h), faults, snapshots(h), sets(h, limits), convergence(h), subscribers(h), resources(h)}
	o.Tables = slices.DeleteFunc(tables, func(t reports.Table) bool { return len(t.Rows) == 0 })
	return o
}

func seconds(d time.Duration) float64 { return float64(d.Milliseconds()) / 1000 }

// moment names a time of the history. For an upgrade it is the time of day, which operators compare with their monitors.
func moment(h *history.History, t time.Duration) string {
	if !h.IsUpgrade || h.Start.IsZero() {
		return reports.Duration(t)
	}
	return h.Start.Add(t).UTC().Format(time.TimeOnly) + " UTC"
}

// affectsClients is false for what servers say about themselves.
func affectsClients(a history.Anomaly) bool { return !isAboutServers(a.First().Kind) }

func isAboutServers(kind history.Kind) bool {
	return kind == history.Members || kind == history.Leaders || kind == history.APIs
}

// summary names the longest gap in the lists of the nodes, other data that was wrong beyond the limits, and the longest time without writes.
func summary(h *history.History, limits invariant.Limits) string {
	var missing, failing time.Duration
	var lost, unhealthy, wrong bool
	for _, a := range h.Anomalies {
		switch o := a.First(); {
		case !affectsClients(a):
		case o.Client == "" && (a.Symptom == history.Missing || a.Symptom == history.NotHealthy):
			missing = max(missing, a.Length())
			lost = lost || (a.Lasting && a.Symptom == history.Missing)
			unhealthy = unhealthy || (a.Lasting && a.Symptom == history.NotHealthy)
		case o.Event.Kind == reports.KindRequest:
			failing = max(failing, a.Length())
		case o.Outcome == history.OK:
			_, exceeded := limits.Exceeded(h, a)
			wrong = wrong || exceeded || a.Symptom == history.Changed
		}
	}

	data, nothing := "Data", "Nothing"
	if h.IsUpgrade { // the data of the user has a comparison of its own
		data, nothing = "Test data", "No test data"
	}

	text := nothing + " disappeared"
	switch {
	case lost || slices.ContainsFunc(limits.Sets(h), func(s invariant.Set) bool { return len(s.Wrong[invariant.Lost]) > 0 }):
		text = data + " was missing at the end"
	case unhealthy:
		text = "Instances were unhealthy at the end"
	case missing > 0:
		text = data + " was missing or unhealthy for up to " + reports.Duration(missing)
	case h.IsUpgrade && !hasTestData(h):
		text = "The run had no test data"
	}

	if wrong {
		text += "; data was outdated or wrong beyond the limits"
	}
	text += "; " + describeWrites(h, failing) + "."

	if h.IsUpgrade && slices.ContainsFunc(h.Faults, func(f history.Fault) bool { return f.Kind == cluster.Stop }) {
		text += " That includes the restarts after the upgrade."
	}
	return text
}

func hasTestData(h *history.History) bool {
	return slices.ContainsFunc(h.Writes, func(w history.Entry) bool { return !isAboutServers(w.Kind) })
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

	resolution := reports.Duration(max(worst.Resolution.Round(time.Second), time.Second))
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
		s := reports.Span{Severity: reports.SpanWrong, Text: o.Name + ": " + words[a.Symptom]}
		switch a.Symptom {
		case history.Stale, history.NotRemoved:
			s.Severity = reports.SpanOutdated
		case history.Unavailable, history.Closed:
			s.Severity = reports.SpanUnavailable
			s.Text = words[a.Symptom]
		}

		late, exceeded := limits.Exceeded(h, a)
		for _, p := range a.Seen() {
			s.From = seconds(p.From)
			s.To = seconds(p.To)
			spans[o.Actor()] = join(spans[o.Actor()], s)

			if exceeded && late.Start <= p.To {
				violation := reports.Span{From: seconds(max(late.Start, p.From)), To: s.To, Severity: reports.SpanViolation, Text: s.Text}
				spans[o.Actor()] = join(spans[o.Actor()], violation)
			}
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
