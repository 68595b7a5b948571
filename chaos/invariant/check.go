package invariant

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Result says whether an invariant holds in a history.
type Result struct {
	Verdict      reports.Verdict
	Code, Reason string
	Obstacle     reports.Obstacle
	// Evidence ends with the event that violates the invariant.
	Evidence []*reports.Event
	// Symptoms is empty if the code says everything; see Observed.
	Symptoms []reports.Symptom

	// isTimeless is true for a violation that no delay can cause, although its reason code does not say so.
	isTimeless bool
}

// examination is what an invariant looks at.
type examination struct {
	*history.History
	Limits
	// name and kinds are those of the invariant.
	name  string
	kinds []history.Kind
	// findings has all findings of the read-back, because the cause of one finding can depend on the others.
	findings []readback.Finding
}

func (e examination) concerns(o history.Entry) bool { return slices.Contains(e.kinds, o.Kind) }

// noData is the reason code of an invariant whose data the history lacks.
const noData = "no-data"

// Unread is the reason code for data that a node has not shown at the end.
const Unread = reports.CodeUnread

// Check evaluates the invariant. It passes only if all faults had an effect, the data could be read after them, and no part of the
// workload that it needs is missing without a declaration.
func (i Invariant) Check(h *history.History, l Limits) Result {
	return i.withMissingParts(h, i.checkRecorded(h, l))
}

func (i Invariant) checkRecorded(h *history.History, l Limits) Result {
	e := examination{History: h, Limits: l, name: i.Name, kinds: i.Kinds}
	if h.NotPrepared != "" {
		reason := h.NotPrepared + "; this proves nothing, because " + Overload(h)
		return Result{Verdict: reports.Inconclusive, Code: busy, Reason: reason, Obstacle: reports.ObstacleOverload}
	}
	if i.Name == ReadBack {
		return e.checkReadBack()
	}
	if !slices.ContainsFunc(h.Reads, e.concerns) {
		return Result{Verdict: reports.Inapplicable, Code: noData, Reason: "the scenario has no such data on this server"}
	}
	// A violation counts even if a fault did not work, or if some data could not be read.
	if result := i.findWithCauses(e); result != nil {
		if i.forbids != nil {
			result.Symptoms = append(i.symptoms(e), result.Symptoms...)
		}
		return e.withCircumstances(*result)
	}
	if result := e.faultWithoutEffect(); result != nil {
		return *result
	}
	if result := e.unread(); result != nil {
		return *result
	}
	if result := e.unreadSet(); result != nil && i.KeepsData() {
		return *result
	}
	if result := e.unfinished(i.late); result != nil {
		return *result
	}
	return Result{Verdict: reports.Pass}
}

// KeepsData reports whether the invariant is about keeping one kind of durable data.
func (i Invariant) KeepsData() bool { return i.keepsData }

// withCircumstances adds the crashes of nodes to a failure, or makes the failure inconclusive on an overloaded machine.
func (e examination) withCircumstances(result Result) Result {
	if result.Verdict != reports.Fail {
		return result
	}

	isTimeless := result.isTimeless || slices.Contains(timeless, result.Code)
	overload := cmp.Or(Overload(e.History), e.overloadBefore(result))
	if overload != "" && !isTimeless {
		result.Verdict = reports.Inconclusive
		result.Symptoms = []reports.Symptom{{Code: busy}}
		result.Reason += "; this proves nothing, because " + overload
		result.Obstacle = reports.ObstacleOverload
	}
	for _, crash := range e.Crashes {
		result.Reason += "\n" + crash
	}
	return result
}

// unfinished finds data that was still wrong when the scenario ended, before its limit.
func (e examination) unfinished(late filter) *Result {
	if late == nil {
		return nil
	}

	for _, a := range e.Anomalies {
		last := a.Operations[len(a.Operations)-1]
		isOverdue := a.Lasting && last.Outcome == history.OK && last.Start > last.Since+e.Replication
		if !isOverdue || !e.concerns(last.Entry) || !late(e, a) {
			continue
		}

		reason := fmt.Sprintf("the scenario ended before the limit: %s at %s", e.whatWasWrong(a, last), last.Actor())
		return &Result{Verdict: reports.Inapplicable, Code: reports.NotExercised, Reason: reason}
	}
	return nil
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
		return notExercised(reason)
	}
	return nil
}

// needsRead is false for the reads of administrators in an invariant that is about more than their data.
func (e examination) needsRead(read history.Entry) bool {
	return !slices.Contains(e.kinds, history.Requests) || !isOfAdministrators(read.Kind)
}

// unread finds data that a node has not shown since it should have recovered.
func (e examination) unread() *Result {
	for _, a := range e.Anomalies {
		first := a.First()
		nodeFailsToTheEnd := isOfNode(first.Entry) && failing(e, a) && a.Lasting
		if !nodeFailsToTheEnd || !e.concerns(first.Entry) || !e.needsRead(first.Entry) {
			continue
		}
		if late, exceeded := e.Exceeded(e.History, a); exceeded {
			return unreadResult(late.Entry)
		}
	}
	return nil
}

func unreadResult(read history.Entry) *Result {
	result := &Result{Verdict: reports.Inconclusive, Code: Unread, Evidence: []*reports.Event{read.Answer}}
	result.Reason = read.Actor() + " gives no answer at the end, so it is not known what it has"
	if read.Outcome == history.Refused {
		result.Reason = read.Actor() + " refuses to show the data at the end: its API is closed, or needs a login (--user)"
		result.Obstacle = reports.ObstacleNoAdministrator
	}
	return result
}
