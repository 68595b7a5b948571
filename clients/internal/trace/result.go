package trace

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Reason codes. A failure with one of TimedCodes is inconclusive if the test machine was late.
const (
	// Missing says that something did not happen within the limit, TooLate that it happened after it.
	Missing = "missing"
	TooLate = "too-late"
	// Unexpected says that the client did what it must not do, TooOften that it did it too often.
	Unexpected = "unexpected"
	TooOften   = "too-often"
	// Wrong says that the client has sent or returned other data than it should.
	Wrong = "wrong"
	// Unexercised is the code of NotExercised.
	Unexercised = reports.NotExercised
)

// TimedCodes are the reason codes that a slow machine can cause.
var TimedCodes = []string{Missing, TooLate}

// Result is the verdict of a check.
type Result struct {
	Verdict      reports.Verdict
	Code, Reason string
	Evidence     []reports.Event
	// Took is the time that a pass has measured, or nil.
	Took *time.Duration
	// Deviation is set for a cause that all checks with it share.
	Deviation *reports.Deviation
	// parts is the evidence as the trace has it.
	parts []Evidence
}

// Pass returns a pass. The sentence says what was measured.
func Pass(format string, args ...any) Result {
	return Result{Verdict: reports.Pass, Reason: fmt.Sprintf(format, args...)}
}

// Fail returns a failure. The sentence says what was found.
func Fail(code, format string, args ...any) Result {
	return Result{Verdict: reports.Fail, Code: code, Reason: fmt.Sprintf(format, args...)}
}

// NotExercised says that the trace does not have the situation that the requirement is about, or ends too early.
func NotExercised(format string, args ...any) Result {
	return Result{Verdict: reports.Inconclusive, Code: Unexercised, Reason: fmt.Sprintf(format, args...)}
}

// NotApplicable says that the trace shows a permitted choice of the client, for which the requirement does not hold.
func NotApplicable(format string, args ...any) Result {
	return Result{Verdict: reports.Inapplicable, Code: "setting", Reason: fmt.Sprintf(format, args...)}
}

// Unsupported says that the adapter has answered "unsupported" to what the requirement is about.
func Unsupported(format string, args ...any) Result {
	return Result{Verdict: reports.Unsupported, Code: "declared", Reason: fmt.Sprintf(format, args...)}
}

// After adds the time that a pass has measured.
func (r Result) After(took time.Duration) Result {
	r.Took = &took
	return r
}

// With adds evidence, which reports show. Nil pointers and repetitions are left out.
func (r Result) With(evidence ...Evidence) Result {
	for _, e := range evidence {
		if e != nil && !reflect.ValueOf(e).IsNil() && !slices.Contains(r.parts, e) {
			r.parts = append(r.parts, e)
			r.Evidence = append(r.Evidence, e.entry().logged)
		}
	}
	return r
}

// Passed reports whether the verdict is a pass.
func (r Result) Passed() bool { return r.Verdict == reports.Pass }

// Failed reports whether the verdict is a failure.
func (r Result) Failed() bool { return r.Verdict == reports.Fail }
