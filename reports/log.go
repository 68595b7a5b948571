// Package reports has the results of a run, its event log, and the reports for people, programs and CI that are made from the log.
// It does not depend on Nacos.
//
// What a run says besides verdicts is a Statement. Checks with the same Deviation have one finding.
// The package decides nothing: whether a failure counts is up to package decision.
package reports

import (
	"encoding/json"
	"time"
)

// Verdict is the outcome of one check; see Meaning.
type Verdict string

const (
	Pass         Verdict = "pass"
	Fail         Verdict = "fail"
	Undeclared   Verdict = "undeclared"
	Untestable   Verdict = "untestable"
	Unsupported  Verdict = "unsupported"
	Inapplicable Verdict = "inapplicable"
	Inconclusive Verdict = "inconclusive"
	HarnessError Verdict = "harness-error"
	NotRun       Verdict = "not-run"
)

// NotExamined is the reason code of inapplicable checks whose requirement has not been examined on the release line. It may hold
// there.
const NotExamined = "not-examined"

// NotExercised is the reason code of checks whose situation has not come about, such as the redo of an application that registers
// nothing.
const NotExercised = "not-exercised"

// Verdicts lists all verdicts in the order in which reports show them.
func Verdicts() []Verdict {
	return []Verdict{Pass, Fail, Undeclared, Untestable, Unsupported, Inapplicable, Inconclusive, HarnessError, NotRun}
}

// Level is the weight of a requirement.
type Level string

const (
	Must   Level = "MUST"
	Should Level = "SHOULD"
	May    Level = "MAY"
)

// Kind says what an event is.
type Kind string

const (
	KindFact    Kind = "fact"    // a name or an address that the scenario chose
	KindRequest Kind = "request" // a request and its answer
	KindSample  Kind = "sample"  // one read of many that watch a state
	KindPush    Kind = "push"    // a message that the server sent without a request
	KindSend    Kind = "send"    // a message without a response
	KindMark    Kind = "mark"    // a moment: a connection closed, a wait ended
)

// Event is something that a scenario sent, received or noted. Times are monotonic and count from the start of the run.
type Event struct {
	Timeline string        `json:"timeline"`
	Seq      int           `json:"seq"`
	Kind     Kind          `json:"kind"`
	Name     string        `json:"name"`
	Sent     time.Duration `json:"sent"`
	Received time.Duration `json:"received"`
	// Data is the request with its response, the message or the fact.
	Data json.RawMessage `json:"data,omitempty"`
}

// Ref is the address of the event in its log.
func (e Event) Ref() EventRef { return EventRef{Timeline: e.Timeline, Seq: e.Seq} }

// EventRef addresses one event of a log: Seq counts from 1 within the timeline.
type EventRef struct {
	Timeline string `json:"timeline"`
	Seq      int    `json:"seq"`
}

// Window is an interval of time after a stimulus: open at After, closed at Until.
type Window struct {
	After time.Duration `json:"after"`
	Until time.Duration `json:"until"`
}

// IsZero reports whether the window bounds nothing.
func (w Window) IsZero() bool { return w == Window{} }
