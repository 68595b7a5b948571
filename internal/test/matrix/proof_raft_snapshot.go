package matrix

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/reports"
)

// sparesConfigs reports whether a run has left checks out to protect the cluster, and has changed no configuration.
func (o Output) sparesConfigs() bool {
	isLeftOut := func(c reports.CheckResult) bool { return c.Code == engine.NotHarmless }
	if o.Report == nil || !slices.ContainsFunc(o.Report.Checks, isLeftOut) {
		return false
	}

	isHistory := func(l reports.Leftover) bool { return l.Description == string(undo.ConfigHistory) }
	return o.Report.Cleanup == nil || !slices.ContainsFunc(o.Report.Cleanup.Expiring, isHistory)
}

// missingRaftSnapshots returns a sentence for each way in which a command that has written to a cluster with embedded storage has
// not kept its word. before has the newest Raft snapshot of each node when the command began.
func missingRaftSnapshots(ctx context.Context, d Deployment, before []string, o Output) (sentences []string) {
	says := func(text string) bool { return strings.Contains(o.notes(), text) }
	warns := says(string(undo.UncompactedChanges)) || says(harm.NotCompacted.Sentence())
	claims := says(harm.Compacted.Sentence()) || says(harm.Requested.Sentence())
	isCompactable := harm.Examine(ctx, fixtures.HTTPOptionsOf(d.Nodes())).IsCompactable()
	switch {
	case o.sparesConfigs():
		return nil
	case !isCompactable && warns:
		return nil
	case !isCompactable:
		return []string{"it does not warn of a restart"}
	case warns || !claims:
		return []string{"it warns of a restart, or does not name a Raft snapshot"}
	}

	for node, newest := range d.RaftSnapshots() {
		if newest == before[node] {
			sentences = append(sentences, fmt.Sprintf("node %d has no new Raft snapshot", node))
		}
	}
	return sentences
}
