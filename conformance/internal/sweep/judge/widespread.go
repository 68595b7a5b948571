package judge

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/description/testcase"
	"github.com/nacos-tck/nacos-tck/internal/gate"
	"github.com/nacos-tck/nacos-tck/internal/gate/baseline"
)

// widespread finds the changes that many routes share, while the run is under way.
//
// A case that differs gets further attempts with long waits, because its reads may have come too early. A header or a property that many
// routes have changed in the same way is no late write. Waiting for it in each case would make the run several times as long.
// Such a change is still a suspect of each case that shows it.
type widespread struct {
	mu     sync.Mutex
	routes map[gate.Replacement][]string
}

// note counts the routes of the changes of an attempt. The reads of an effect do not count, because they can be early.
func (w *widespread) note(changes []baseline.Change) {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.routes == nil {
		w.routes = map[gate.Replacement][]string{}
	}
	for _, c := range changes {
		r, exists := replacementOf(c)
		if exists && c.Answer == 0 && !slices.Contains(w.routes[r], c.After.Route) {
			w.routes[r] = append(w.routes[r], c.After.Route)
		}
	}
}

func (w *widespread) has(c baseline.Change) bool {
	r, exists := replacementOf(c)

	w.mu.Lock()
	defer w.mu.Unlock()
	return exists && len(w.routes[r]) >= gate.ManyRoutes
}

// replacementOf takes all values of Content-Type for one change, because each kind of body has its own.
func replacementOf(c baseline.Change) (_ gate.Replacement, exists bool) {
	if c.Path == gate.ContentType {
		return gate.Replacement{Property: c.Path}, true
	}
	return c.Replacement()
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
	if !isCompared || len(old.Attempts) > 1 || o.Baseline.HasAcceptedChange(c.ID()) {
		return false
	}

	changes := o.Baseline.Changes(old, []baseline.Attempt{whole})
	return !slices.ContainsFunc(changes, func(change baseline.Change) bool { return !o.widespread.has(change) })
}
