package invariant

import (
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
	var grant *history.Entry
	held := e.Ready // the last time at which a client may have got the lock
	for _, r := range e.Reads {
		switch {
		case !e.concerns(r):
		case r.Value == history.Present:
			if grant != nil && max(r.End, grant.End)-grant.Start < history.LockExpiry-clockTolerance {
				return violation("two-holders", []*reports.Event{grant.Event, r.Event}, "%s got the lock at %s (%s), while %s had it",
					r.Client, reports.Duration(r.Start), e.Phase(r.End), grant.Client)
			}
			grant = &r
			held = max(held, r.End)
		case r.Outcome != history.OK:
			held = max(held, r.End)
		case r.Start > max(held, e.stableSince(e.History, r))+history.LockExpiry+e.Replication:
			return violation("not-expired", []*reports.Event{r.Event}, "%s did not get the lock at %s, although no client had acquired it since %s",
				r.Client, reports.Duration(r.Start), reports.Duration(held))
		}
	}
	if grant == nil {
		return &Result{Verdict: reports.Inconclusive, Code: "not-exercised", Reason: "no client has got the lock"}
	}
	return nil
}
