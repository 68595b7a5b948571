package history

import (
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// LongestShortGap is how long a node of Nacos can take to get back its copy of an ephemeral instance. The nodes compare their copies
// every 5 s.
const LongestShortGap = 10 * time.Second

// markCutOffGaps finds the gaps of ephemeral instances that were open at the end, and that the nodes may have been about to repair.
//
// A short gap can begin at any time, so the end of a scenario can cut it off. It must then count as the same symptom as in other
// runs, and not as a loss. That holds only if the node has listed the instance shortly before the end, and another node still does.
//
// An upgrade has no such gaps, because the known defects of the old release would then excuse a loss of the new build.
func (h *History) markCutOffGaps() {
	if h.IsUpgrade {
		return
	}

	lastReads := lists.Filter(h.Reads, func(r Entry) bool { return r.Client == "" && r.End >= h.End-LongestShortGap })

	for i, a := range h.Anomalies {
		first := a.First()
		isGap := a.Symptom == Missing || a.Symptom == NotHealthy
		if !a.Lasting || !isGap || first.Client != "" || !slices.Contains(EphemeralKinds, first.Kind) {
			continue
		}

		var wasListed bool
		listsAtEnd := map[int]bool{}
		for _, r := range lastReads {
			if r.Subject != first.Subject {
				continue
			}

			value := r.Items[a.Key]
			listsAtEnd[r.Node] = r.Outcome == OK && value != Absent && value != Unhealthy
			wasListed = wasListed || (r.Node == first.Node && listsAtEnd[r.Node])
		}
		h.Anomalies[i].IsCutOff = wasListed && slices.Contains(slices.Collect(maps.Values(listsAtEnd)), true)
	}
}
