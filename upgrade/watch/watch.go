package watch

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// The checks use the comparison at the end of the observation. An operator who has to go back should not wait for that, and a rehearsal
// should not wait before its restarts when all is well. So the run previews that comparison while it watches.

// phase says what has come before a comparison, and what follows it.
type phase int

const (
	afterStep      phase = iota // the nodes have been replaced, and will not be restarted
	beforeRestarts              // the nodes have been replaced, and will be restarted
	afterRestarts
)

// These are times since the return of the nodes. A failure of the first preview counts only if a preview after recoveryTime confirms it.
const (
	firstPreview = 15 * time.Second
	recoveryTime = 30 * time.Second
)

// preview is the state of the early comparisons of one observation.
type preview struct {
	// due is the time of the next comparison.
	due time.Time
	// failures are what the last comparison has found. isClean is true if nothing was in doubt there.
	failures []foundFailure
	isClean  bool
}

func (r *runner) beginPreview() {
	r.preview = preview{due: r.scenario.RecoveringSince().Add(firstPreview)}
}

// postpone gives the cluster time after a comparison or a change.
func (p *preview) postpone() {
	p.due = time.Now().Add(secondReading)
	p.isClean = false
}

// watch lets the clients run until the cluster must have recovered. Before restarts, it returns as soon as the cluster has recovered,
// because another observation follows them.
func (r *runner) watch(ctx context.Context, when phase) {
	observation := r.scenario.ObservationTime()
	end := time.Now().Add(observation)
	if when == beforeRestarts {
		r.scenario.ShowProgress("watching for up to " + reports.Duration(observation))
	} else {
		r.scenario.ShowProgress("watching for " + reports.Duration(observation))
	}

	// One comparison shows that all is well, and two confirm a failure.
	for range 2 {
		endsInTime := r.preview.due.Add(r.observer.readingTime).Before(end) // a preview of much data would delay the result
		if r.preview.isClean || !endsInTime {
			break
		}
		workload.Sleep(ctx, time.Until(r.preview.due))
		r.previewIfDue(ctx)
	}

	const pause = 5 * time.Second
	for time.Now().Before(end) && ctx.Err() == nil {
		if when == beforeRestarts && r.preview.isClean && r.areClientsServed() {
			return
		}
		workload.Sleep(ctx, min(pause, time.Until(end)))
	}
}

// previewIfDue compares the data, and announces the failures that the comparison before has found too.
func (r *runner) previewIfDue(ctx context.Context) {
	if time.Now().Before(r.preview.due) || ctx.Err() != nil {
		return
	}

	began := time.Now()
	stop := r.observer.compare(ctx)
	stop.Nodes = r.observer.Nodes(ctx)
	stop.ClientAPIs = append(stop.ClientAPIs, r.tryWritesOnce(ctx)...)
	if ctx.Err() != nil {
		return
	}

	isInDoubt := stop.isInDoubt()
	stop.Data = stop.Data.Of(isDurable)
	failures := slices.DeleteFunc(r.failuresAt(stop), func(f foundFailure) bool { return f.check.needsRecovery })
	for _, f := range failures {
		r.announce(f.alsoIn(r.preview.failures))
	}

	recovered := r.scenario.RecoveringSince().Add(recoveryTime)
	due := later(began.Add(secondReading), recovered)
	r.preview = preview{due: due, failures: failures, isClean: !isInDoubt && len(failures) == 0}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// isDurable is false for the data that clients bring back, which can take them until the end of the observation.
func isDurable(kind snapshot.Kind) bool {
	return kind != snapshot.Ephemeral && kind != snapshot.EphemeralSettings
}

// areClientsServed reports whether the last operation of each client was right.
func (r *runner) areClientsServed() bool {
	h, err := history.Decode(r.rec.Events())
	// An API for administrators that a release has closed stays closed, so waiting shows nothing more.
	isGoingOn := func(a history.Anomaly) bool { return a.Lasting && a.First().Kind != history.APIs }
	return err == nil && !slices.ContainsFunc(h.Anomalies, isGoingOn)
}
