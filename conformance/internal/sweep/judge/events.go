package judge

import (
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// SQLErrorsEvent has the texts of the errors of SQL that count.
const SQLErrorsEvent = "errors of SQL"

// FirstWritesEvent has the step that a further server has not accepted, or an empty text.
const FirstWritesEvent = "first writes"

// PlannedEvent has the number of cases that a scenario is to send, by check.
const PlannedEvent = "planned"

// SubjectEvent has the Subject of the run, for a later evaluation. Logs before release 0.6.0 lack it.
const SubjectEvent = "subject"

// AttemptEvent is an attempt in the log. The event has the name of the check.
type AttemptEvent struct {
	Case     string           `json:"case"`
	Observed view.Observation `json:"observed"`
	IsSlow   bool             `json:"slow,omitempty"`
	// IsLost is true if no read has shown an acknowledged write.
	IsLost   bool `json:"lost,omitempty"`
	Requests int  `json:"requests"`
	// HasBaseline is true if a baseline decides about the case, IsCompared if that has answers for it, and HasChanged if those differ.
	HasBaseline bool `json:"baseline,omitempty"`
	IsCompared  bool `json:"compared,omitempty"`
	HasChanged  bool `json:"changed,omitempty"`
	// IsLacking is the result of Oracle.Lacks.
	IsLacking bool `json:"lacking,omitempty"`
}

// ExchangesEvent returns the name of the events with the requests of a case.
func ExchangesEvent(c *testcase.Case) string {
	if c.Expects == testcase.SameWording {
		return c.ID() + ", for its wording"
	}
	return c.ID()
}

// ComparedEvent returns the name of the event with the reports.BaselineComparison of a check.
func ComparedEvent(check string) string { return check + ", compared with the baseline" }

// ErrorsEvent has the errors of a scenario that the whole answers of its cases do not show.
const ErrorsEvent = "errors"

// Decode returns the zero value for a damaged event, which then counts for no case.
func Decode[T any](e reports.Event) T {
	var data T
	_ = json.Unmarshal(e.Data, &data)
	return data
}

// decodeOnce is decode for an event that several checks read.
func decodeOnce[T any](h engine.History, e reports.Event) T {
	return h.Once(e, func(e reports.Event) any { return Decode[T](e) }).(T)
}

// ManyConfigsEvent counts the configurations that the server has acknowledged, and those that it does not serve after the restart.
type ManyConfigsEvent struct {
	Stored int `json:"stored"`
	Wrong  int `json:"wrong"`
	// Example is the first wrong one.
	Example string `json:"example,omitempty"`
}

// AgedEvent is a copy of an item in the log. The event has the name of the check.
type AgedEvent struct {
	Doubt string `json:"doubt,omitempty"`
}

// StoredEvent is an item before and after the restarts. The event has the name of the check.
type StoredEvent struct {
	Written string           `json:"written"`
	Before  view.Observation `json:"before"`
	After   view.Observation `json:"after"`
}
