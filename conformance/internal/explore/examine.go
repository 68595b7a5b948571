package explore

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// finding is a sequence whose differences fail the run.
type finding struct {
	*attempt
	// ids are those of the differences, the one for which the sequence was shortened first.
	ids []string
}

// How long the differences are examined after the search. Those that are left then are inconclusive.
const (
	shorteningTime  = 2 * time.Minute
	examinationTime = 5 * time.Minute
)

// shortenedAtOnce keeps the attempts of all sequences that are being shortened within the lanes.
const shortenedAtOnce = 16

// examine repeats the suspects. One cause often shows in many reads, so it works in rounds: a finding of one round spares the next
// all differences that it has.
func (e *explorer) examine(ctx context.Context, timeToShorten time.Duration) {
	start := time.Now()
	defer func() { e.examinedFor += time.Since(start) }()

	shortenUntil := start.Add(timeToShorten)
	for ctx.Err() == nil && time.Since(start) < examinationTime && !(e.FailFast && len(e.findings) > 0) {
		most := cap(e.lanes)
		if time.Now().Before(shortenUntil) {
			most = shortenedAtOnce
		}
		if e.FailFast {
			most = 1
		}
		round := e.nextSuspects(most)
		if len(round) == 0 {
			return
		}

		repeated := make([]*repetitions, len(round))
		decisions := make([]reports.Decision, len(round))
		var all sync.WaitGroup
		for i, s := range round {
			all.Go(func() { repeated[i], decisions[i] = e.repeat(ctx, s, shortenUntil) })
		}
		all.Wait()

		for i, r := range repeated {
			e.settle(r, decisions[i])
		}
	}
}

// suspect is a difference with the attempt that has shown it first.
type suspect struct {
	id    string
	first *attempt
}

func (s suspect) severity() decision.Severity { return s.first.severityOf(s.id) }

// isShownBy is false for a milder difference with the same id. The attempt may be nil.
func (s suspect) isShownBy(a *attempt) bool {
	return a.shows(s.id) && a.severityOf(s.id) >= s.severity()
}

// inOrderOfRepetition puts severe suspects first, and then those with short sequences.
func inOrderOfRepetition(a, b suspect) int {
	p, q := a.first.sequence, b.first.sequence
	return cmp.Or(
		cmp.Compare(b.severity(), a.severity()), cmp.Compare(p.TotalDelay(), q.TotalDelay()), cmp.Compare(len(p), len(q)), cmp.Compare(a.id, b.id),
	)
}

// nextSuspects returns suspects with distinct sequences. Each has the history for its first two rounds reserved.
func (e *explorer) nextSuspects(most int) (round []suspect) {
	var all []suspect
	for _, alike := range e.suspects {
		all = append(all, alike[0])
	}
	slices.SortFunc(all, inOrderOfRepetition)

	isTaken := map[string]bool{}
	for _, s := range all {
		q := s.first.sequence
		if len(round) < most && !isTaken[q.String()] && e.reserveHistory(q, firstRound+1, 1) {
			isTaken[q.String()] = true
			round = append(round, s)
		}
	}
	return round
}

// settle applies the decision about a suspect.
func (e *explorer) settle(r *repetitions, d reports.Decision) {
	e.mu.Lock()
	defer e.mu.Unlock()

	for id, alike := range e.suspects {
		if e.suspects[id] = slices.DeleteFunc(alike, r.settles); len(e.suspects[id]) == 0 {
			delete(e.suspects, id)
		}
	}

	switch {
	case d.Fails():
		e.add(r.finding(), r.decidedAs(d))
	case d == reports.DecisionUndecided:
		e.unexamined[r.id] = true
	case len(r.showing) > 0:
		e.decided = append(e.decided, r.decidedAs(d))
	}
}

// settles reports whether a suspect needs no own repetitions, because it has the same sequence, and no attempt has shown it.
func (r *repetitions) settles(s suspect) bool {
	if s.first.sequence.String() != r.first.sequence.String() {
		return false
	}

	isAbsent := len(r.all) > 0 && !slices.ContainsFunc(r.all, s.isShownBy)
	return s.id == r.id || (isAbsent && s.severity() == decision.Ordinary)
}

// add keeps a finding with those of its differences that no earlier one has.
func (e *explorer) add(f finding, counts reports.Suspect) {
	for _, id := range f.ids {
		delete(e.suspects, id)
	}
	if f.ids = slices.DeleteFunc(f.ids, e.isFound); len(f.ids) == 0 {
		return
	}

	e.findings = append(e.findings, f)
	counts.Check = f.ids[0]
	e.decided = append(e.decided, counts)
}

func (e *explorer) isFound(id string) bool {
	return slices.ContainsFunc(e.findings, func(f finding) bool { return slices.Contains(f.ids, id) })
}

// confirmation returns the decisions for the log. A decision that clears one sequence must not clear the failure of another.
func (e *explorer) confirmation() *reports.Confirmation {
	suspects := slices.DeleteFunc(slices.Clone(e.decided), func(s reports.Suspect) bool { return s.Decision.Clears() && e.isFound(s.Check) })
	return &reports.Confirmation{Suspects: suspects, HasBase: true, Lasted: e.examinedFor}
}
