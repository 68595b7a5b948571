package readback

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// This file tells an outdated cache from a lost update.
//
// Nacos answers all reads of instances from a cache, which it computes again only when their service changes. A node that loads a Raft
// snapshot can fill that cache before it has the updates of operators. A node that has lost those updates gives the same answers.
// So the run ends with a further instance in each such service, and then reads once more.
// Source: nacos 2.5.1 naming/core/v2/index/ServiceStorage.java

// updatesOfInstances are the operations whose values Nacos keeps apart from the registration.
var updatesOfInstances = []string{"update", "update-partly", "update-metadata", "delete-metadata"}

// updatedProperties are those values. A refresh says nothing about other differences: it adds an instance, and so changes counts itself.
var updatedProperties = []string{"weight", "enabled", "metadata"}

func (r *Run) refreshServices(ctx context.Context) {
	var refreshing sync.WaitGroup
	for _, c := range r.clients {
		if c.mayLackUpdate() {
			refreshing.Go(func() { c.refreshService(ctx) })
		}
	}
	refreshing.Wait()
}

func (c *client) mayLackUpdate() bool {
	isUpdated := slices.ContainsFunc(c.item.operations(), func(name string) bool { return slices.Contains(updatesOfInstances, name) })
	if !isUpdated || c.item.needsHeartbeats() {
		return false
	}

	for _, rd := range c.reads {
		if rd.isLive() && (rd.differs() || rd.differsFromKept()) {
			return true
		}
	}
	return false
}

func (c *client) refreshService(ctx context.Context) {
	registration := "register port=19 ephemeral=false healthy=false"
	if c.item.needsConnection() {
		registration = "register.grpc port=19 connection=refresh"
	}

	w := write{Step: c.parent.line.Parse([]string{registration})[0], isRefresh: true}
	isAccepted := false
	for _, n := range c.parent.nodes {
		isAccepted = c.write(ctx, c.nodeFor(w.Step, n), w, nil) == compare.Accepted
		if isAccepted {
			break
		}
	}
	if isAccepted {
		c.awaitRefresh(ctx)
	}
}

// awaitRefresh reads the item until each node has changed an answer and all nodes agree, or until the time for replication has passed.
func (c *client) awaitRefresh(ctx context.Context) {
	deadline := time.Now().Add(c.parent.options.Replication)
	hasChanged := make([]bool, len(c.parent.nodes))

	for isOver := false; !isOver && poll.Sleep(ctx, confirmTime); {
		isLast := !time.Now().Before(deadline)

		// A node may have got the instance between two reads of a round, so only the next round counts.
		isSettled := !slices.Contains(hasChanged, false)
		for _, rd := range c.reads {
			for _, n := range c.parent.nodes {
				digest, _, isNew := rd.at(ctx, n)
				hasChanged[n.index] = hasChanged[n.index] || (isNew && digest != "")
			}
			isSettled = isSettled && !rd.differs()
		}
		isOver = isLast || isSettled
	}
}

// setAsideRefresh takes the refresh and all that follows it out of the writes and reads, because the further instance changes the answers.
func (it *itemRecording) setAsideRefresh() {
	at := slices.IndexFunc(it.writes, func(w entry) bool { return w.IsRefresh })
	if at < 0 {
		return
	}

	first := it.writes[at]
	last := it.writes[len(it.writes)-1]
	it.writes = it.writes[:at]
	it.refreshed = map[string][]entry{}

	for key, reads := range it.reads {
		for _, r := range reads {
			if last.IsAcknowledged && r.event.Sent > last.event.Received && r.Digest != "" {
				it.refreshed[key] = append(it.refreshed[key], r)
			}
		}
		it.reads[key] = slices.DeleteFunc(reads, func(r entry) bool { return r.event.Received > first.event.Sent })
	}
}

// outlastsRefresh reports whether all suspects of a finding were seen to keep their values when the service was refreshed.
func (p period) outlastsRefresh(f Finding) bool {
	updated := lists.Filter(f.Differences, func(d compare.Difference) bool {
		return d.Kind != compare.OtherEntries && slices.Contains(updatedProperties, compare.PropertyOf(d.Path))
	})

	keeps := func(node int, valueOf func(compare.Difference) string) bool {
		for _, r := range slices.Backward(p.item.refreshed[p.key]) {
			if r.Node == node {
				return slices.ContainsFunc(updated, func(d compare.Difference) bool { return r.Facts[d.Path] != valueOf(d) })
			}
		}
		return false
	}

	// Each suspect is compared with the answer of the other side.
	nodeKeeps := keeps(f.Node, func(d compare.Difference) string { return d.Expected })
	otherKeeps := len(f.Suspects) < 2 || keeps(f.comparedWith, func(d compare.Difference) string { return d.Found })
	return f.IsLasting && nodeKeeps && otherKeeps
}
