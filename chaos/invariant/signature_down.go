package invariant

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file finds the anomalies that a node causes by not coming back. They are one finding.

// followsFromNodeThatStaysDown reports whether the absence of some nodes explains an anomaly.
func (e examination) followsFromNodeThatStaysDown(a history.Anomaly) bool {
	read := a.First()
	if !a.Lasting {
		return false
	}

	var down []int
	for node := range e.Nodes {
		if e.staysDownSince(node, read.End) {
			down = append(down, node)
		}
	}

	switch way := wayOf(a); {
	case len(down) == 0:
		return false
	case way == reports.WrongFailure:
		return slices.Contains(down, read.Node) || !isMajority(e.Nodes-len(down), e.Nodes)
	case way == reports.WrongMissing && read.Kind == history.Members:
		return len(e.membersMissingAtEnd()) <= len(down)
	case way == reports.WrongMissing && slices.Contains(ephemeral, read.Kind):
		return e.isStillTriedAt(down, read.Subject, a.Key)
	}
	return false
}

// staysDownSince reports whether a fault that began before some time has ended a node, and no read has succeeded there since.
func (e examination) staysDownSince(node int, at time.Duration) bool {
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		succeedsLater := func(r history.Entry) bool {
			return r.Node == node && isOfNode(r) && r.Outcome == history.OK && r.Start > f.Start+f.Injected
		}
		return restarts(f, node) && f.Start <= at && !slices.ContainsFunc(e.Reads, succeedsLater)
	})
}

// membersMissingAtEnd returns the addresses that some node does not list as UP at the end.
func (e examination) membersMissingAtEnd() []string {
	missing := lists.Filter(e.Anomalies, func(a history.Anomaly) bool {
		return a.Lasting && a.First().Kind == history.Members && wayOf(a) == reports.WrongMissing
	})
	return lists.Distinct(missing, func(a history.Anomaly) string { return a.Key })
}

// isStillTriedAt reports whether the last write of an item has failed at one of some nodes. The instance of such a client rightly
// expires, but not that of a client which has gone to another node.
func (e examination) isStillTriedAt(nodes []int, s history.Subject, key string) bool {
	for _, w := range slices.Backward(e.Writes) {
		if w.Subject == s && w.Key == key {
			return w.Outcome != history.OK && slices.Contains(nodes, w.Node)
		}
	}
	return false
}
