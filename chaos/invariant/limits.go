package invariant

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// Limits are the times that a cluster may take. They were measured on three nodes with the default settings, and rounded up.
type Limits struct {
	// Replication is the time from a write until all nodes show it.
	Replication time.Duration
	// Recovery is the time from the end of a fault until all is right again.
	Recovery time.Duration
	// Detection is the time until the others notice that a node is gone.
	Detection time.Duration
	// CopyExpiry is how long a node keeps an instance whose removal it has missed.
	CopyExpiry time.Duration
	// LoadRetry is when a starting node that has reached no other node tries again to load their ephemeral instances.
	// Source: nacos 2.5.1 DistroLoadDataTask, and nacos 2.1.2 GlobalConfig.getLoadDataRetryDelayMillis
	LoadRetry time.Duration

	// line is the release line of the cluster.
	line string
}

// LimitsOf returns the limits of a release line.
func LimitsOf(line string) Limits {
	l := Limits{Replication: 15 * time.Second, Recovery: 30 * time.Second, Detection: 25 * time.Second, CopyExpiry: 190 * time.Second}
	l.line = line
	l.LoadRetry = 30 * time.Second

	switch {
	case l.is1x():
		l.Recovery = 45 * time.Second
		l.CopyExpiry = 60 * time.Second
	case line == "2.0":
		l.LoadRetry = 60 * time.Second
	}
	return l
}

func (l Limits) is1x() bool { return l.line == "1.4" }

// Observation is how long to watch a cluster after its last fault and the Backoff, so that there are reads after the limits.
func (l Limits) Observation() time.Duration { return l.Recovery + 15*time.Second }

// Backoff is how long TCP may wait after a fault before it sends again. This delays durable data, because Raft keeps its
// connections through a partition.
func Backoff(kind cluster.Kind, length time.Duration) time.Duration {
	if kind != cluster.Partition {
		return 0
	}
	return min(length, 2*time.Minute)
}

// dueBy returns the time from which the faults no longer excuse an operation, or Never. promised returns from when on the operation
// must work in spite of a fault, counted from the start of that fault.
func (l Limits) dueBy(h *history.History, o history.Entry, recovery time.Duration, promised func(history.Fault) time.Duration) time.Duration {
	due := h.Ready + recovery
	nodesDown := 0
	for _, f := range h.Faults {
		if o.End < f.Start {
			continue // the fault came later
		}

		after := promised(f)
		isOver := f.End <= o.Start
		inPlace := f.Start + f.Injected
		switch {
		case after == 0: // the fault excuses nothing, also after its end
		case isOver && slices.Contains(ephemeral, o.Kind):
			due = max(due, f.End+recovery)
		case isOver:
			// Durable data also waits for the connections of Raft.
			due = max(due, f.End+Backoff(f.Kind, f.Undone)+recovery)
		case f.Covers(o) && after != history.Never:
			due = max(due, inPlace+after)
		case f.Covers(o) && f.StopsNodes() && !f.Has(o.Node):
			// A cluster that lacks a minority of its nodes recovers once it has noticed that.
			due = max(due, inPlace+l.Detection+recovery)
			nodesDown += len(f.Nodes)
		default:
			return history.Never // the fault is going on, and can affect the operation
		}
	}

	if !isMajority(h.Nodes-nodesDown, h.Nodes) {
		return history.Never
	}
	return due
}

// stableSince returns since when nothing has disturbed the cluster at the time of an operation, or Never.
func (l Limits) stableSince(h *history.History, o history.Entry) time.Duration {
	return l.dueBy(h, o, 0, func(history.Fault) time.Duration { return history.Never })
}

func isMajority(nodes, clusterSize int) bool { return 2*nodes > clusterSize }

// Exceeded returns the first operation of an anomaly that neither a fault nor the time for replication explains.
func (l Limits) Exceeded(h *history.History, a history.Anomaly) (history.Wrong, bool) {
	recovery := l.Recovery
	if l.leftAsCopy(h, a) {
		recovery = l.CopyExpiry
	}

	for _, o := range a.Operations {
		if o.Start <= o.Since+l.Replication || mayWaitForRowLock(h, o.Entry) {
			continue
		}

		promised := func(f history.Fault) time.Duration { return promisedAfter(h, f, a, o) }
		if o.Start > l.dueBy(h, o.Entry, recovery, promised)+o.Delay {
			return o, true
		}
	}
	return history.Wrong{}, false
}

// LongestShortGap is how long a node of Nacos can take to get back its copy of an ephemeral instance. The nodes compare their copies
// every 5 s.
const LongestShortGap = 10 * time.Second

// HasRecentViolation reports whether the reads of a history end with a violation that may still turn out to be a short one.
func (l Limits) HasRecentViolation(h *history.History) bool {
	return slices.ContainsFunc(h.Anomalies, func(a history.Anomaly) bool {
		if !a.Lasting || a.First().IsWrite() || a.First().Start+LongestShortGap < h.End {
			return false
		}

		isGap := a.Symptom == history.Missing || a.Symptom == history.NotHealthy // the strict invariants allow no gap at all
		_, isExceeded := l.Exceeded(h, a)
		return isGap || isExceeded
	})
}

// mayWaitForRowLock reports whether an operation writes to the database during a pause that has interrupted a write of the same item.
// The paused node keeps its connection to the database, and so the lock of that row. No other node can end that transaction.
func mayWaitForRowLock(h *history.History, o history.Entry) bool {
	if !o.IsWrite() || writesOf[o.Kind] != DatabaseWrites {
		return false
	}

	return slices.ContainsFunc(h.Faults, func(f history.Fault) bool {
		isInterrupted := func(w history.Entry) bool {
			isUnderWay := w.Start <= f.Start+f.Injected && f.Start+f.Injected < w.End
			return isUnderWay && f.Has(w.Node) && w.Subject == o.Subject && w.Key == o.Key
		}
		return f.Kind == cluster.Pause && f.Start <= o.End && o.Start < f.End && slices.ContainsFunc(h.Writes, isInterrupted)
	})
}

// leftAsCopy reports whether an anomaly is a dead instance that has lived through a fault, so that nodes may have a copy of it
// for which nobody is responsible.
func (l Limits) leftAsCopy(h *history.History, a history.Anomaly) bool {
	o := a.First()
	if a.Symptom != history.NotRemoved || !slices.Contains(ephemeral, o.Kind) || h.Nodes == 1 {
		return false
	}
	firstWrite := slices.IndexFunc(h.Writes, func(w history.Entry) bool { return w.Name == o.Name && w.Key == a.Key })
	registeredAt := h.Writes[firstWrite].Start
	removedEverywhereBy := o.Since + l.Detection + l.Replication // its connection may have been half-open
	return slices.ContainsFunc(h.Faults, func(f history.Fault) bool {
		overlapsItsLife := f.Start < removedEverywhereBy && registeredAt < f.End+l.Recovery
		return overlapsItsLife && !f.Kind.OfClients()
	})
}
