package engine

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Recorder writes the events of one scenario. It is safe for use by the goroutines of that scenario, which must end
// before its Run returns: later events are not written.
type Recorder struct {
	timeline string
	start    time.Time // of the run; its monotonic clock is the clock of the log
	emit     func(reports.Event)
	// countCase and expectCases are nil outside a run.
	countCase   func()
	expectCases func(int)

	mu     sync.Mutex
	seq    int
	closed bool
	defect error
	// delayed is set by Delayed.
	delayed bool
	// kept has the events since KeepEvents, and is nil before.
	kept []reports.Event
}

// NewRecorder returns a recorder for a scenario. Times of events count from start. Calls of emit do not overlap.
func NewRecorder(timeline string, start time.Time, emit func(reports.Event)) *Recorder {
	return &Recorder{timeline: timeline, start: start, emit: emit}
}

// Record writes one event. Sent and received are the times at which the tool sent and received; data is written as JSON.
func (r *Recorder) Record(kind reports.Kind, name string, sent, received time.Time, data any) {
	encoded, err := encode(data)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return
	}
	if err != nil && r.defect == nil {
		r.defect = fmt.Errorf("event %s of scenario %s: its data is not JSON: %w", name, r.timeline, err)
	}
	r.seq++
	event := reports.Event{
		Timeline: r.timeline, Seq: r.seq, Kind: kind, Name: name,
		Sent: sent.Sub(r.start), Received: received.Sub(r.start), Data: encoded,
	}
	if r.kept != nil {
		r.kept = append(r.kept, event)
	}
	r.emit(event)
}

// KeepEvents makes the recorder remember all further events, for a long scenario that evaluates them before its end.
func (r *Recorder) KeepEvents() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.kept = []reports.Event{}
}

// Events returns a copy of the events since KeepEvents.
func (r *Recorder) Events() []reports.Event {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.kept)
}

// Fact writes a name or an address that the scenario chose, so that checks can read it back.
func (r *Recorder) Fact(name string, value any) {
	now := time.Now()
	r.Record(reports.KindFact, name, now, now, value)
}

// Mark writes that something happened now.
func (r *Recorder) Mark(name string) {
	now := time.Now()
	r.Record(reports.KindMark, name, now, now, nil)
}

// CountCase adds one case to the progress of the run; see Scenario.Cases.
func (r *Recorder) CountCase() {
	if r.countCase != nil {
		r.countCase()
	}
}

// ExpectCases adds cases that Scenario.Cases could not foresee, such as repetitions, to the total and to the estimate of the time.
func (r *Recorder) ExpectCases(count int) {
	if r.expectCases != nil {
		r.expectCases(count)
	}
}

// Delayed notes that the target was slow in a way that the times of requests do not show. If a check fails, a repeatable scenario
// is then recorded once more.
func (r *Recorder) Delayed() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.delayed = true
}

// close ends the recording and returns its first error.
func (r *Recorder) close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = true
	return r.defect
}

// encode returns JSON as the log file has it, compact and without HTML escapes, so that memory and file contain the same bytes.
func encode(data any) (json.RawMessage, error) {
	if data == nil {
		return nil, nil
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(data); err != nil {
		return nil, err
	}
	return bytes.TrimSpace(b.Bytes()), nil
}
