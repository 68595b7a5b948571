package explore

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// explorer is a run between its preparation and its report.
type explorer struct {
	Options
	target, other *side
	// lanes has a token for each attempt that runs.
	lanes chan struct{}

	mu sync.Mutex
	tally
	// historyRows is the most that the attempts so far can have left.
	historyRows int
	// suspects has the shortest sequences that have shown each difference, until it is examined.
	suspects map[string][]suspect
	// unexamined has the differences whose repetitions have decided nothing.
	unexamined map[string]bool
	findings   []finding
	// decided has the counts of the suspects that have failed or shown again.
	decided     []reports.Suspect
	examinedFor time.Duration
}

// attempt is a sequence with the answers of both servers.
type attempt struct {
	sequence sequence.Sequence
	// steps are those of the sequence, and the reads after it.
	steps         sequence.Sequence
	target, other *recording
	// compared is the number of steps that were compared.
	compared int
	// differences has the first difference with each id, without the known ones.
	differences map[string]view.Difference
}

func (a *attempt) shows(id string) bool {
	if a == nil {
		return false
	}
	_, shows := a.differences[id]
	return shows
}

func (a *attempt) severityOf(id string) decision.Severity {
	return decision.SeverityOf(id, symptomsOf(a.differences[id])...)
}

// try sends a sequence to both servers. It returns nil if their answers prove nothing.
func (e *explorer) try(ctx context.Context, q sequence.Sequence, wait pace) *attempt {
	select {
	case e.lanes <- struct{}{}:
		defer func() { <-e.lanes }()
	case <-ctx.Done():
		return nil
	}
	a := &attempt{sequence: q, steps: q.WithReads(e.permits), differences: map[string]view.Difference{}}
	var both sync.WaitGroup
	both.Go(func() { a.target = e.target.play(a.steps, wait, e.IsStrict) })
	both.Go(func() { a.other = e.other.play(a.steps, wait, e.IsStrict) })
	both.Wait()
	if a.target == nil || a.other == nil {
		return nil
	}
	var differences []view.Difference
	differences, a.compared = view.Sequences(a.target.views, a.other.views, func(i int) bool { return a.steps[i].Operation().IsWrite })
	for _, d := range slices.Backward(differences) {
		if id := checkID(a.steps[d.Step]) + "." + d.Property; !e.isKnown(id, a.steps, d) {
			a.differences[id] = d
		}
	}
	return a
}

// The shares of Options.HistoryRows up to which the parts of a run may go. The rest is kept for the later parts.
const (
	searchShare     = 0.7
	shorteningShare = 0.9
)

// reserveHistory reports whether attempts with the sequence keep the rows of history within a share of the limit, and counts them.
func (e *explorer) reserveHistory(q sequence.Sequence, attempts int, share float64) bool {
	rows := attempts * max(e.target.historyRows(q), e.other.historyRows(q))
	if rows == 0 {
		return true
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if float64(e.historyRows+rows) > share*float64(e.HistoryRows) {
		return false
	}
	e.historyRows += rows
	return true
}
