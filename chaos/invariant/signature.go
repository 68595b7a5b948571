package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the parts of a signature that all invariants share: what a fault has done to the wrong node, and when the write came.

// wrongNode is a node with a wrong answer. Its times are those of the history.
type wrongNode struct {
	node int
	// read is the first wrong read.
	read history.Period
	// write is nil for data that the run has not written.
	write  *history.Period
	writer int
	// signature has all that depends on no fault.
	signature reports.Signature
	// givenWith returns the further circumstances that depend on a fault.
	givenWith func(history.Fault) []string
}

// wordsThatHold returns the words whose conditions are true, sorted.
func wordsThatHold(conditions map[string]bool) (words []string) {
	for word, holds := range conditions {
		if holds {
			words = append(words, word)
		}
	}

	slices.Sort(words)
	return words
}

// signaturesOf returns a signature for each fault that may have caused a wrong answer, the most likely first. An answer that was
// wrong before the first fault also has a signature without a fault, which then comes first.
func (e examination) signaturesOf(w wrongNode, faults []history.Fault) (all []reports.Signature) {
	w.signature.Given = reports.WordsOf(append(w.signature.Given.List(), e.givenOfRun(w)...)...)

	for _, f := range slices.Backward(faults) {
		effects := e.effectsOf(f, w)
		if len(effects) == 0 {
			continue
		}

		s := w.signature
		s.Fault = reports.WordsOf(effects...)
		s.Written = reports.WordsOf(e.timesOfWrite(f, w)...)
		s.Given = reports.WordsOf(slices.Concat(s.Given.List(), e.givenOfFault(f, w), w.givenWith(f))...)
		all = append(all, s)
	}
	slices.SortStableFunc(all, byLikelihood)

	if len(all) == 0 || !all[0].Fault.Has(reports.FaultAny) {
		all = slices.Insert(all, 0, w.signature)
	}
	return all
}

// byLikelihood puts the fault first that has done the most to the wrong node.
func byLikelihood(a, b reports.Signature) int { return cmp.Compare(a.RankOfFault(), b.RankOfFault()) }

// effectsOf returns the words of Signature.Fault. What a fault has done to a node explains no write that came after the recovery.
func (e examination) effectsOf(f history.Fault, w wrongNode) []string {
	// A node keeps the notifications for its peers in memory, and retries them up to 50 s apart.
	const retryTime = 2 * time.Minute

	hasBegun := f.Start <= w.read.To
	affects := hasBegun && (w.write == nil || w.write.From <= e.recoveredAt(f))
	endsWriter := w.write != nil && restarts(f, w.writer) && w.write.From <= f.Start+f.Injected && f.Start <= w.write.To+retryTime

	return wordsThatHold(map[string]bool{
		reports.FaultAny:            hasBegun,
		reports.FaultOfConnections:  hasBegun && f.Kind.OfClients(),
		reports.FaultOfDatabase:     hasBegun && f.Kind.OfDatabase(),
		reports.FaultSeparation:     affects && (f.Kind == cluster.Partition || f.Kind == cluster.Pause || f.Kind == cluster.Remove),
		reports.FaultRestartOfAny:   affects && f.Kind.EndsNodes(),
		reports.FaultRestart:        affects && restarts(f, w.node),
		reports.FaultErase:          affects && f.Kind == cluster.Erase && f.Has(w.node),
		reports.FaultOwnSnapshot:    affects && e.RestartsAfterSnapshot(f, w.node),
		reports.FaultLeaderSnapshot: affects && e.MissesSnapshot(f, w.node),
		"restart-of-majority":       affects && restarts(f, w.node) && isMajority(len(f.Nodes), e.Nodes) && e.Nodes > 1,
		"cut-off":                   affects && (f.Kind == cluster.Pause || f.Kind.OfNetwork()) && f.Has(w.node),
		"end-of-writer":             endsWriter,
	})
}

func (e examination) recoveredAt(f history.Fault) time.Duration {
	return f.End + Backoff(f.Kind, f.Undone) + e.Recovery
}

func restarts(f history.Fault, node int) bool { return f.Kind.EndsNodes() && f.Has(node) }

// switchTime is how long a node of 1.x answers after its start, before it changes from the old Raft of Nacos to JRaft.
const switchTime = 10 * time.Second

func isAroundDowntime(f history.Fault, at time.Duration) bool {
	return f.Start-time.Second <= at && at <= f.End+switchTime
}

// AtCopyExpiry is the word of a signature for a short gap of an instance that is at least three minutes old.
const AtCopyExpiry = "at-copy-expiry"

// isAtCopyExpiry takes the age of an instance at the start of a gap, and the length of that gap. A node drops its copy of a client three
// minutes after the last renewal, and gets it back when the nodes next compare their copies.
func isAtCopyExpiry(age, length time.Duration) bool {
	const copyLifetime = 3 * time.Minute
	return age >= copyLifetime && length <= LongestShortGap
}

// timesOfWrite returns the words of Signature.Written.
func (e examination) timesOfWrite(f history.Fault, w wrongNode) []string {
	if w.write == nil {
		return []string{"never"}
	}

	at := w.write.From
	return wordsThatHold(map[string]bool{
		"before":          at <= f.Start+f.Injected,
		"just-before":     at < f.Start && f.Start <= w.write.To+e.Replication,
		"during":          f.Start <= at && at <= f.End,
		"after":           f.End < at && at <= e.recoveredAt(f),
		"later":           e.recoveredAt(f) < at,
		"around-downtime": isAroundDowntime(f, at),
		"while-starting":  f.Start+f.Undone <= at && at <= f.End+switchTime,
		"in-snapshot":     e.getsBySnapshot(f, w.node, at),
	})
}

// getsBySnapshot reports whether a node has missed a write because of a fault, and gets it in a snapshot of the leader.
// A node that does not show which snapshots it loads is taken to have loaded one.
func (e examination) getsBySnapshot(fault history.Fault, node int, written time.Duration) bool {
	hasWrite := func(s history.Snapshot) bool {
		return len(s.Groups) > 0 && written < s.End && s.Start < fault.Start+fault.Undone
	}
	usesOnlyLog := func(r history.Recovery) bool {
		return r.Node == node && r.IsFromLeader && r.IsKnown && len(r.Loaded) == 0
	}

	isInSnapshot := fault.Start <= written && slices.ContainsFunc(e.Snapshots, hasWrite)
	return isInSnapshot && e.MissesSnapshot(fault, node) && !slices.ContainsFunc(e.Recoveries(), usesOnlyLog)
}

func (e examination) givenOfFault(f history.Fault, w wrongNode) []string {
	return wordsThatHold(map[string]bool{
		"began-in-recovery": w.read.From <= f.End+e.Recovery,
		"began-after-start": f.Kind.EndsNodes() && f.Start+f.Undone <= w.read.To,
	})
}

func (e examination) givenOfRun(w wrongNode) []string {
	_, hasFailedSnapshot := e.failedSnapshotBefore(w.read.To)

	return wordsThatHold(map[string]bool{
		"at-writer":                 w.write != nil && w.node == w.writer,
		"at-other-node":             w.write == nil || w.node != w.writer,
		"on-1.x":                    e.is1x(),
		"since-2.0":                 !e.is1x(),
		"on-line-2.0-or-2.2":        e.line == "2.0" || e.line == "2.2",
		"updates-from-snapshot":     e.HasLoaded(w.node, groupOfUpdates),
		reports.GivenFailedSnapshot: hasFailedSnapshot && !w.signature.Data.Has(ephemeralData),
	})
}

// groupOfUpdates is the Raft group with the weights and the metadata that operators have set for instances.
const groupOfUpdates = "naming_instance_metadata"

// The kinds of data that are no history.Kind.
const (
	ephemeralData = "ephemeral-instances"
	servicesData  = "services"
)

func (e examination) failedSnapshotBefore(at time.Duration) (_ history.Snapshot, exists bool) {
	for _, s := range e.Snapshots {
		if s.HasFailed && s.Start <= at {
			return s, true
		}
	}
	return history.Snapshot{}, false
}

// serverError returns what the servers themselves have said about a violation, or "".
func (e examination) serverError(s reports.Signature) string {
	if failed, _ := e.failedSnapshotBefore(history.Never); s.Given.Has(reports.GivenFailedSnapshot) {
		return fmt.Sprintf("%s has failed a Raft snapshot at %s: %s", history.NodeName(failed.Node), reports.Duration(failed.Start), failed.Problem)
	}

	at := slices.IndexFunc(e.Faults, func(f history.Fault) bool { return f.FailedStart != "" })
	if at >= 0 && s.Given.Has(reports.GivenNodeStaysDown) {
		return strings.TrimSpace(cmp.Or(e.Crashes...) + "\n" + e.Faults[at].FailedStart)
	}
	return cmp.Or(e.Crashes...)
}

func (e examination) countOfNodes(wrong int) string {
	switch {
	case wrong <= 1:
		return reports.OneNode
	case wrong < e.Nodes:
		return reports.SomeNodes
	}
	return reports.AllNodes
}

// addViolation keeps the first example of each signature.
func addViolation(details *reports.SymptomDetails, v reports.Violation) {
	at := slices.IndexFunc(details.Violations, func(other reports.Violation) bool { return other.Signature == v.Signature })
	if at < 0 {
		details.Violations = append(details.Violations, v)
		return
	}

	items := slices.Concat(details.Violations[at].Items, v.Items)
	slices.Sort(items)
	details.Violations[at].Items = slices.Compact(items)
}
