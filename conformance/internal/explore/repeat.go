package explore

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file repeats one suspect, and counts the attempts for package decision. The other server is the control.

// The attempts of a round run side by side. Most suspects only had a late server, and end with the first round. The second round is one
// attempt with the shortened sequence. Only a suspect whose attempts disagree gets the last round.
const (
	firstRound = 2
	lastRound  = 14
)

// repetitions are the attempts at a suspect, with long waits after each write.
type repetitions struct {
	suspect
	evidence decision.Evidence
	// showing has the attempts that have shown the suspect, and all has those with any result.
	showing, all []*attempt
}

// repeat makes attempts until package decision has decided. It shortens the sequence once the suspect has shown again.
func (e *explorer) repeat(ctx context.Context, s suspect, shortenUntil time.Time) (*repetitions, reports.Decision) {
	r := &repetitions{suspect: s, evidence: decision.Evidence{Severity: s.severity()}}
	r.count(e.tryCopies(ctx, s.first.sequence, firstRound)...)

	if len(r.showing) > 0 {
		r.count(e.tryShortened(ctx, s, shortenUntil))
	}

	mayCount := len(r.showing) > 0 || s.severity() != decision.Ordinary
	if q := r.example().sequence; mayCount && decision.Decide(r.evidence) == decision.Open && e.reserveHistory(q, lastRound, 1) {
		r.count(e.tryCopies(ctx, q, lastRound)...)
	}

	r.evidence.IsLast = true
	return r, decision.Decide(r.evidence)
}

func (e *explorer) tryCopies(ctx context.Context, q sequence.Sequence, copies int) []*attempt {
	attempts := make([]*attempt, copies)

	var all sync.WaitGroup
	for i := range attempts {
		all.Go(func() { attempts[i] = e.try(ctx, q, calm) })
	}
	all.Wait()
	return attempts
}

// tryShortened makes one attempt with the shortest sequence that shows the suspect.
func (e *explorer) tryShortened(ctx context.Context, s suspect, until time.Time) *attempt {
	whole := s.first.sequence
	short := sequence.Shorten(whole, func(q sequence.Sequence) bool {
		return time.Now().Before(until) && e.reserveHistory(q, 1, shorteningShare) && s.isShownBy(e.try(ctx, q, e.brisk))
	})

	a := e.try(ctx, short, calm)
	if s.isShownBy(a) || short.String() == whole.String() {
		return a
	}

	// A late server or chance has misled the shortening, so this attempt says nothing about the suspect.
	if !e.reserveHistory(whole, 1, 1) {
		return nil
	}
	return e.try(ctx, whole, calm)
}

// example returns the last attempt that has shown the suspect.
func (r *repetitions) example() *attempt {
	if len(r.showing) == 0 {
		return r.first
	}
	return r.showing[len(r.showing)-1]
}

// count leaves out the attempts without a result. One that does not show the suspect must have the sequence of the example.
func (r *repetitions) count(attempts ...*attempt) {
	for _, a := range attempts {
		if a == nil {
			continue
		}

		r.all = append(r.all, a)
		r.evidence.New.Of++
		r.evidence.Control.Of++

		example := r.example()
		d := example.differences[r.id]
		switch {
		case r.isShownBy(a):
			r.showing = append(r.showing, a)
			r.evidence.New.Shown++
		case view.Agree(a.other.views[d.Step], example.target.views[d.Step], d.Property):
			r.evidence.Control.Shown++
			r.evidence.IsHarmKnown = true
		}
	}
}

// finding returns the example with the further differences that each repetition has shown beside the suspect.
func (r *repetitions) finding() finding {
	f := finding{attempt: r.example(), ids: []string{r.id}}

	for _, id := range slices.Sorted(maps.Keys(f.differences)) {
		lacksIt := func(a *attempt) bool { return !a.shows(id) }
		if id != r.id && len(r.showing) > 1 && !slices.ContainsFunc(r.showing, lacksIt) {
			f.ids = append(f.ids, id)
		}
	}
	return f
}

// decidedAs returns the counts as reports have them.
func (r *repetitions) decidedAs(d reports.Decision) reports.Suspect {
	return reports.Suspect{
		Check: r.id, Detail: headline(r.example(), r.id), Decision: d,
		New: r.evidence.New, Old: r.evidence.Control, Control: "other server",
	}
}
