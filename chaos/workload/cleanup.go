package workload

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
)

// removeAtEnd is called before the data is made. what is its kind: "an instance".
func (w *Workload) removeAtEnd(what string, request variants) *undo.Entry {
	change := undo.Change{Description: "delete " + what + " of the run " + w.prefix, Undo: request[0], Alternatives: request[1:]}
	entry, err := w.Nodes[0].Undo.Record(change)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changes, w.journalErr = append(w.changes, entry), cmp.Or(w.journalErr, err)
	return entry
}

// journalError returns why a killed run would leave its data on the server, or nil.
func (w *Workload) journalError() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.journalErr
}
