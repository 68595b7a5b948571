package invariant

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Result says whether an invariant holds in a history.
type Result struct {
	Verdict      reports.Verdict
	Code, Reason string
	// Evidence ends with the event that violates the invariant.
	Evidence []*reports.Event
}

// examination is what an invariant looks at.
type examination struct {
	*history.History
	Limits
	kinds []history.Kind
}

func (e examination) concerns(o history.Entry) bool { return slices.Contains(e.kinds, o.Kind) }

// Check evaluates the invariant. It passes only if all faults had an effect, and the data could be read after them.
func (i Invariant) Check(h *history.History, l Limits) Result {
	e := examination{h, l, i.Kinds}
	if !slices.ContainsFunc(h.Reads, e.concerns) {
		return Result{Verdict: reports.Inapplicable, Code: "no-data", Reason: "the scenario has no such data on this server"}
	}
	// A violation counts even if a fault did not work, or if some data could not be read.
	if result := i.find(e); result != nil {
		return *result
	}
	if result := e.faultWithoutEffect(); result != nil {
		return *result
	}
	if result := e.unread(); result != nil {
		return *result
	}
	return Result{Verdict: reports.Pass}
}

func violation(code string, evidence []*reports.Event, format string, args ...any) *Result {
	return &Result{Verdict: reports.Fail, Code: code, Reason: fmt.Sprintf(format, args...), Evidence: evidence}
}

func (e examination) faultWithoutEffect() *Result {
	for _, f := range e.Faults {
		if e.Evidence(f) != "" {
			continue
		}
		reason := fmt.Sprintf("nothing shows that the %s had an effect", f)
		if f.Err != "" {
			reason = fmt.Sprintf("the %s did not work: %s", f, f.Err)
		}
		return &Result{Verdict: reports.Inconclusive, Code: "not-exercised", Reason: reason}
	}
	return nil
}

// unread finds data that a node has not shown since it should have recovered.
func (e examination) unread() *Result {
	for _, a := range e.Anomalies {
		first := a.First()
		nodeFailsToTheEnd := isOfNode(first.Entry) && failing(e, a) && a.Lasting
		if !nodeFailsToTheEnd || !e.concerns(first.Entry) {
			continue
		}
		late, exceeded := e.Exceeded(e.History, a)
		if !exceeded {
			continue
		}
		reason := first.Actor() + " gives no answer at the end, so it is not known what it has"
		if first.Outcome == history.Refused {
			reason = first.Actor() + " refuses to show the data at the end: its API is closed, or needs a login (--user)"
		}
		return &Result{Verdict: reports.Inconclusive, Code: "unread", Reason: reason, Evidence: []*reports.Event{late.Answer}}
	}
	return nil
}
