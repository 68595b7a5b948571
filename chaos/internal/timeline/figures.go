package timeline

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

// convergence measures for each node how long it took to show writes, and to recover.
func convergence(h *history.History) reports.Table {
	last := "fault"
	if h.IsUpgrade {
		last = "step"
	}

	t := reports.Table{
		Title:   "Time until a node shows a write, as exact as the period of reads",
		Columns: []string{"node", "writes", "p50", "p95", "max", "complete after the last " + last},
	}
	for node := range h.Nodes {
		times := delays(h, node)
		if len(times) == 0 {
			continue
		}
		quantile := func(percent int) string { return reports.Duration(times[(len(times)*percent+99)/100-1]) }
		t.Rows = append(t.Rows, []string{
			history.NodeName(node), fmt.Sprint(len(times)), quantile(50), quantile(95), quantile(100), recovery(h, node),
		})
	}
	return t
}

// sets counts the items that nobody overwrites.
func sets(h *history.History, limits invariant.Limits) reports.Table {
	t := reports.Table{
		Title:   "Items that test clients have added during the run, at the end",
		Columns: []string{"items", "acknowledged", "deleted", "lost", "come back", "present although refused"},
	}
	for _, s := range limits.Sets(h) {
		row := []string{s.Name, fmt.Sprint(s.Acknowledged), fmt.Sprint(s.Deleted)}
		for _, code := range []string{invariant.Lost, invariant.Resurrected, invariant.PresentButRefused} {
			row = append(row, fmt.Sprint(len(s.Wrong[code])))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// delays returns the sorted times from acknowledged writes of new values to their first reads at a node.
func delays(h *history.History, node int) (times []time.Duration) {
	type item struct{ key, value string }
	written := map[item]bool{}
	atNode := func(r history.Entry) bool { return r.Client == "" && r.Node == node }
	for _, w := range h.Writes {
		it := item{key: w.Key, value: w.Value}
		isReadLate := w.Kind == history.Health || (w.InSet && w.Kind != history.PersistentInstances)
		if isReadLate || w.Outcome != history.OK || w.Value == history.Absent || w.Start <= h.Ready || written[it] {
			continue
		}
		written[it] = true
		if r, found := h.FirstRead(w, atNode); found {
			times = append(times, max(r.Start-w.End, 0))
		}
	}
	slices.Sort(times)
	return times
}

// recovery returns how long after the last fault a node lacked something for the last time.
func recovery(h *history.History, node int) string {
	var ended, complete time.Duration
	for _, f := range h.Faults {
		ended = max(ended, f.End)
	}
	for _, a := range h.Anomalies {
		if o := a.First(); o.Client != "" || o.Node != node || !affectsClients(a) || a.Symptom == history.NotRemoved {
			continue
		}
		if a.Lasting {
			return "not by the end"
		}
		complete = max(complete, a.Until)
	}
	if ended == 0 || complete <= ended {
		return "at once"
	}
	return reports.Duration(complete - ended)
}

// subscribers estimates how many calls would fail if each subscriber spread them evenly over the healthy instances that it knows.
func subscribers(h *history.History) reports.Table {
	ended := map[string]time.Duration{}
	for _, w := range slices.Backward(h.Writes) {
		if w.Value == history.Absent {
			ended[w.Key] = w.Start
		}
	}
	failed := map[string]float64{}
	reads := map[string]float64{}
	for _, r := range h.Reads {
		isSubscriber := r.Client != "" && (r.Kind == history.HTTPInstances || r.Kind == history.GRPCInstances)
		if !isSubscriber || reads[r.Client] == 0 && len(r.Items) == 0 {
			continue
		}
		var healthy, alive float64
		for address, value := range r.Items {
			if value == history.Unhealthy {
				continue
			}
			healthy++
			if end, dies := ended[address]; !dies || r.Start <= end {
				alive++
			}
		}
		reads[r.Client]++
		failed[r.Client] += 1 - alive/max(healthy, 1)
	}
	t := reports.Table{
		Title:   "Test subscribers; the run ends half of its own providers on purpose",
		Columns: []string{"client", "calls to a dead instance or none", "pushes"},
	}
	for _, client := range slices.Sorted(maps.Keys(reads)) {
		pushes := ""
		if p, counted := h.Pushes[client]; counted {
			pushes = fmt.Sprintf("%d, of which %d without a change and %d out of order", p.Count, p.Repeated, p.OutOfOrder)
		}
		t.Rows = append(t.Rows, []string{client, fmt.Sprintf("%.1f %%", 100*failed[client]/reads[client]), pushes})
	}
	return t
}

func resources(h *history.History) reports.Table {
	t := reports.Table{
		Title:   "Resources: at the start / highest / at the end",
		Columns: []string{"node", "memory in MiB", "disk in MiB", "open files", "threads"},
	}
	measured := map[int][4][]int64{}
	for _, all := range h.Usage {
		for node, u := range all {
			columns := measured[node]
			for i, value := range []int64{u.Memory >> 20, u.Disk >> 20, u.Files, u.Threads} {
				columns[i] = append(columns[i], value)
			}
			measured[node] = columns
		}
	}
	for node := range len(measured) {
		row := []string{history.NodeName(node)}
		for _, values := range measured[node] {
			row = append(row, fmt.Sprint(values[0], " / ", slices.Max(values), " / ", values[len(values)-1]))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
