package timeline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

var words = map[history.Symptom]string{
	history.Changed: "changed", history.Missing: "missing", history.NotHealthy: "unhealthy", history.Closed: "refused",
	history.NotRemoved: "not removed", history.Stale: "outdated", history.Unavailable: "failing",
}

// order has the most harmful symptoms first.
var order = []history.Symptom{history.Changed, history.Missing, history.NotHealthy, history.Closed, history.NotRemoved, history.Stale, history.Unavailable}

// finding joins the anomalies of a subject with the same symptom that began in the same phase, or lasted to the end.
type finding struct {
	cause
	from    string
	longest time.Duration
	nodes   map[int]bool
	clients map[string]bool
}

type cause struct {
	subject, phase string
	symptom        history.Symptom
	lasting        bool
}

func findings(h *history.History) reports.Table {
	var all []finding
	for _, a := range h.Anomalies {
		if !affectsClients(a) {
			continue
		}
		o := a.First()
		c := cause{o.Name, h.Phase(o.End), a.Symptom, a.Lasting}
		if a.Lasting {
			c.phase = ""
		}
		if o.Outcome != history.OK {
			c.subject = map[reports.Kind]string{reports.KindSample: "reads", reports.KindRequest: "writes"}[o.Event.Kind]
		}
		at := slices.IndexFunc(all, func(f finding) bool { return f.cause == c })
		if at < 0 {
			at, all = len(all), append(all, finding{cause: c, from: reports.Duration(o.Start) + ", " + h.Phase(o.End), nodes: map[int]bool{}, clients: map[string]bool{}})
		}
		if all[at].longest = max(all[at].longest, a.Length()); o.Client == "" {
			all[at].nodes[o.Node] = true
		} else {
			all[at].clients[o.Client] = true
		}
	}
	slices.SortStableFunc(all, func(a, b finding) int {
		return cmp.Compare(slices.Index(order, a.symptom), slices.Index(order, b.symptom))
	})
	t := reports.Table{Title: "What was wrong, also within the limits", Columns: []string{"what", "how", "where", "how long", "from"}}
	for _, f := range all {
		length := reports.Duration(f.longest)
		if f.lasting {
			length = "to the end"
		}
		t.Rows = append(t.Rows, []string{f.subject, words[f.symptom], f.places(), length, f.from})
	}
	return t
}

// places names the nodes, or else the clients, which follow their nodes.
func (f finding) places() string {
	if len(f.nodes) > 0 {
		return "node " + strings.ReplaceAll(strings.Trim(fmt.Sprint(slices.Sorted(maps.Keys(f.nodes))), "[]"), " ", ", ")
	}
	if len(f.clients) == 1 {
		return "1 client"
	}
	return fmt.Sprint(len(f.clients), " clients")
}

func closedAPIs(h *history.History) []string {
	closed := map[string]bool{}
	for _, a := range h.Anomalies {
		if a.First().Kind == history.APIs && a.Lasting && a.Symptom == history.Missing {
			closed[a.Key] = true
		}
	}
	if len(closed) == 0 {
		return nil
	}
	return []string{"APIs that have closed: " + strings.Join(slices.Sorted(maps.Keys(closed)), ", ") + "."}
}

func remainingCopies(h *history.History, limits invariant.Limits) []string {
	for _, a := range h.Anomalies {
		if _, exceeded := limits.Exceeded(h, a); a.Lasting && !exceeded && a.Symptom == history.NotRemoved && a.Length() > limits.Recovery {
			return []string{"Dead instances were still listed at the end. After a fault, Nacos may keep them for " + reports.Duration(limits.CopyExpiry) + ", which is longer than this scenario watched."}
		}
	}
	return nil
}
