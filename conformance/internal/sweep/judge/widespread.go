package judge

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// widespread finds the changes that many routes share, while the run is under way.
//
// A case that differs gets further attempts with long waits, because its reads may have come too early. A header or a property that many
// routes have changed in the same way is no late write. Waiting for it in each case would make the run several times as long.
// Such a change is still a suspect of each case that shows it.
type widespread struct {
	mu     sync.Mutex
	routes map[changes.Replacement][]string
	// known has the changes with enough routes, and those that were known before the run.
	known []changes.Replacement
}

// note counts the routes of the changes of an attempt. The reads of an effect do not count, because they can be early.
func (w *widespread) note(found []baseline.Change) {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.routes == nil {
		w.routes = map[changes.Replacement][]string{}
	}
	for _, c := range found {
		r, exists := replacementOf(c)
		if !exists || c.Answer > 0 || slices.Contains(w.known, r) || slices.Contains(w.routes[r], c.After.Route) {
			continue
		}

		w.routes[r] = append(w.routes[r], c.After.Route)
		if len(w.routes[r]) == changes.ManyRoutes {
			w.known = append(w.known, r)
		}
	}
}

func (w *widespread) has(c baseline.Change) bool {
	r, exists := replacementOf(c)

	w.mu.Lock()
	defer w.mu.Unlock()
	return exists && slices.Contains(w.known, r)
}

// anyContentType takes all values of Content-Type for one change, because each kind of body has its own.
var anyContentType = changes.Replacement{Property: changes.ContentType}

func replacementOf(c baseline.Change) (_ changes.Replacement, exists bool) {
	if c.Path == changes.ContentType {
		return anyContentType, true
	}
	return c.Replacement()
}

// AssumeWidespread adds changes that are known before the run. A narrow run has too few routes to find them again.
func (o *Oracle) AssumeWidespread(known []changes.Replacement) {
	o.widespread.mu.Lock()
	defer o.widespread.mu.Unlock()

	for _, r := range known {
		if r.Property == changes.ContentType {
			r = anyContentType
		}
		o.widespread.known = append(o.widespread.known, r)
	}
}

// Widespread returns the widespread changes so far, for AssumeWidespread in a later run.
func (o *Oracle) Widespread() []changes.Replacement {
	o.widespread.mu.Lock()
	defer o.widespread.mu.Unlock()
	return slices.Clone(o.widespread.known)
}

// IsWidespread reports whether many routes are known to share a change.
func (o *Oracle) IsWidespread(c baseline.Change) bool { return o.widespread.has(c) }

// NoteAgedChanges is NoteChanges for a stage of old data. A copy with a doubt proves no change.
func (o *Oracle) NoteAgedChanges(s AgedStage) {
	for i, read := range s.Cases {
		old := o.Baseline.Cases[read.ID]
		for _, c := range s.Copies {
			if old.Steps != s.Steps || c.Doubt != "" {
				continue
			}

			for _, timed := range o.Baseline.ChangesOverTime(old, c.Timelines[i]) {
				o.widespread.note([]baseline.Change{timed.Change})
			}
		}
	}
}

// NoteChanges must get each attempt that differs, before HasOnlyWidespreadChanges does.
func (o *Oracle) NoteChanges(c *testcase.Case, whole baseline.Attempt) {
	if old, isCompared := o.InBaseline(c); isCompared {
		o.widespread.note(o.Baseline.Changes(old, []baseline.Attempt{whole}))
	}
}

// HasOnlyWidespreadChanges reports whether an attempt equals the baseline, apart from what many routes have changed.
// It is false for a case that needs further attempts to show which values vary: for the next baseline, or for an accepted value.
func (o *Oracle) HasOnlyWidespreadChanges(c *testcase.Case, whole baseline.Attempt) bool {
	old, isCompared := o.InBaseline(c)
	mustShowVariation := len(old.Attempts) > 1 && o.Round.Times == 0 // the repetition of suspects keeps no answers
	if !isCompared || mustShowVariation || o.Baseline.HasAcceptedChange(c.ID()) {
		return false
	}

	changes := o.Baseline.Changes(old, []baseline.Attempt{whole})
	return !slices.ContainsFunc(changes, func(change baseline.Change) bool { return !o.widespread.has(change) })
}
