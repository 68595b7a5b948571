package workload

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
)

// lifetime says what happens to data that the workload does not remove.
type lifetime bool

const stays, expires lifetime = true, false

// removeAtEnd is called before the data is made. what is its kind: "an instance".
func (w *Workload) removeAtEnd(what string, request variants, life lifetime) *undo.Entry {
	var complete variants
	for _, r := range request {
		complete = append(complete, w.nodes[0].Complete(r))
	}

	change := undo.NewChange("delete "+what+" of the run "+w.prefix, complete[0], complete[1:]...)
	change.Expires = life == expires
	entry, err := w.Nodes[0].Undo.Record(change)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changes = append(w.changes, entry)
	w.journalErr = cmp.Or(w.journalErr, err)
	return entry
}

func (w *Workload) removeData() {
	if w.ReadOnly || (w.EndsCluster != nil && w.EndsCluster()) {
		return
	}

	changes := slices.DeleteFunc(slices.Clone(w.changes), func(e *undo.Entry) bool { return w.LeavesExpiring && e.Expires })
	fixtures.Revert(changes, w.Nodes...)
}

// journalError returns why a killed run would leave its data on the server, or nil.
func (w *Workload) journalError() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.journalErr
}
