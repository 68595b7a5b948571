package invariant

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// clockTolerance is by how much the clocks of the nodes may differ.
const clockTolerance = time.Second

// wrongLock finds a lock that is granted before it has expired, or refused long after that. No client releases it.
func wrongLock(e examination) *Result {
	if slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.Kind == cluster.ClockJump }) {
		return &Result{Verdict: reports.Inapplicable, Code: "no-data", Reason: "locks expire by the clocks of the nodes"}
	}
	var twoHolders, notExpired *Result
	var lastGrant *history.Entry
	mayBeTakenAt := e.Ready // the last time at which a client may have got the lock
	for _, attempt := range e.Reads {
		if !e.concerns(attempt) {
			continue
		}
		switch {
		case attempt.Value == history.Present:
			if twoHolders == nil && lastGrant != nil && grantedBeforeExpiry(*lastGrant, attempt) {
				twoHolders = violation("two-holders", []*reports.Event{lastGrant.Event, attempt.Event}, "%s got the lock at %s (%s), while %s had it",
					attempt.Client, reports.Duration(attempt.Start), e.Phase(attempt.End), lastGrant.Client)
			}
			lastGrant = &attempt
			mayBeTakenAt = max(mayBeTakenAt, attempt.End)
		case attempt.Outcome != history.OK:
			// The server may have granted the lock, although the client did not learn of it.
			mayBeTakenAt = max(mayBeTakenAt, attempt.End)
		default:
			// The server has said that the lock is taken.
			mustBeFreeBy := max(mayBeTakenAt, e.stableSince(e.History, attempt)) + history.LockExpiry + e.Replication
			if notExpired == nil && attempt.Start > mustBeFreeBy {
				notExpired = violation("not-expired", []*reports.Event{attempt.Event},
					"%s did not get the lock at %s, although no client had acquired it since %s",
					attempt.Client, reports.Duration(attempt.Start), reports.Duration(mayBeTakenAt))
			}
		}
	}

	if twoHolders != nil && notExpired != nil {
		twoHolders.Symptoms = slices.Concat(twoHolders.Observed(), notExpired.Observed())
	}
	if found := cmp.Or(twoHolders, notExpired); found != nil {
		return found
	}
	if lastGrant == nil {
		return &Result{Verdict: reports.Inconclusive, Code: "not-exercised", Reason: "no client has got the lock"}
	}
	return nil
}

// grantedBeforeExpiry reports whether two grants are too close, wherever within its request the server made each one.
func grantedBeforeExpiry(first, second history.Entry) bool {
	longestDistance := max(first.End, second.End) - first.Start
	return longestDistance < history.LockExpiry-clockTolerance
}
