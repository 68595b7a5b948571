package watch

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

// stoppedAgain names the nodes that have answered after the upgrade and then stopped, as in a crash loop.
func (r *Record) stoppedAgain() (names []string) {
	var end time.Duration
	for _, f := range r.History.Faults {
		end = max(end, f.End)
	}
	readsAt := map[int][]history.Entry{}
	for _, read := range r.History.Reads {
		hasAnswered := read.Outcome == history.OK || len(readsAt[read.Node]) > 0
		if read.Start >= end && read.Client == "" && hasAnswered {
			readsAt[read.Node] = append(readsAt[read.Node], read)
		}
	}
	for node, reads := range readsAt {
		if showAStop(reads) {
			names = append(names, history.NodeName(node))
		}
	}
	slices.Sort(names)
	return names
}

// proxyReloadTime is ample for a proxy that drops its connections because it reloads its settings.
const proxyReloadTime = 3 * time.Second

// showAStop tells a process that has ended from one that is slow, by the reads at one node.
func showAStop(reads []history.Entry) bool {
	refusals := 0
	droppedSince := history.Never
	for _, read := range reads {
		if read.Outcome == history.OK {
			droppedSince = history.Never
			continue
		}
		var x failedExchange
		_ = json.Unmarshal(read.Answer.Data, &x) // the history has been decoded from it
		switch {
		case x.Method == "": // only HTTP counts, because a node opens its gRPC port later
		case strings.Contains(x.Err, "refused"):
			refusals++
		case x.wasDropped():
			droppedSince = min(droppedSince, read.Start)
			if read.Start-droppedSince > proxyReloadTime {
				return true
			}
		}
	}
	return refusals > 1
}

type failedExchange struct {
	Method, Err string
	Status      int
}

// wasDropped recognizes what a proxy or a tunnel makes of a refused connection.
func (x failedExchange) wasDropped() bool {
	signs := []string{"EOF", "connection reset", "broken pipe", "closed idle connection", "forcibly closed"}
	return x.Status == http.StatusBadGateway || slices.ContainsFunc(signs, func(sign string) bool { return strings.Contains(x.Err, sign) })
}
