package engine

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Mismatch is the reason code of a failure whose message names none.
const Mismatch = "mismatch"

// decide runs a check on its history. The first failed assertion ends the check. A panic, an asynchronous assertion and a check
// without assertions are defects of the check.
func decide(c Check, h History) (result reports.Result) {
	g := &recordingGomega{cited: h.cited}
	g.Gomega = gomega.NewGomega(g.fail)
	defer func() {
		if value := recover(); value != nil {
			result = resultOfPanic(value)
		}
		result.Evidence = slices.Clone(h.cited.refs)
		result.Allowed = h.cited.allowed
		result.Symptoms = h.cited.symptoms
		result.Baseline = h.cited.comparison
	}()
	c.Verify(g, h)
	if len(g.assertions) == 0 {
		return defect("asserted-nothing", fmt.Sprintf("check %s asserted nothing on this recording", c.ID))
	}
	return reports.Result{Verdict: reports.Pass, Reason: h.cited.measured, Deviation: h.cited.tolerated}
}

// resultOfPanic tells a check that has ended with its verdict from one that has crashed.
func resultOfPanic(value any) reports.Result {
	if verdict, isVerdict := value.(decided); isVerdict {
		return reports.Result(verdict)
	}
	return defect("panic", panicked(value).Error())
}

// Decide ends a check that finds its verdict without assertions.
func (h History) Decide(verdict reports.Verdict, code, reason string) {
	h.DecideAs(reports.Result{Verdict: verdict, Code: code, Reason: reason})
}

// DecideAs is Decide for a result with an obstacle or a measured time. The history supplies the evidence and the symptoms.
func (h History) DecideAs(result reports.Result) { panic(decided(result)) }

// decided is the panic value with which an assertion ends its check.
type decided reports.Result

func defect(code, reason string) reports.Result {
	return reports.Result{Verdict: reports.HarnessError, Code: code, Reason: reason}
}

// recordingGomega is the Gomega of one check. It keeps the assertions and their evidence.
type recordingGomega struct {
	gomega.Gomega
	assertions []Asserted
	// description is that of the running assertion.
	description string
	cited       *citedEvents
}

// reasonCodePattern matches the reason code at the start of a failure message: "too-late: unhealthy after 21.3 s".
var reasonCodePattern = regexp.MustCompile(`^([a-z]+(?:-[a-z]+)*): `)

func cutReasonCode(message string) (code, rest string) {
	if found := reasonCodePattern.FindStringSubmatch(message); found != nil {
		return found[1], message[len(found[0]):]
	}
	return Mismatch, message
}

func (g *recordingGomega) fail(message string, _ ...int) {
	code, message := cutReasonCode(message)
	panic(decided{Verdict: reports.Fail, Code: code, Reason: g.description + strings.TrimSpace(message)})
}

func (g *recordingGomega) Ω(actual any, extra ...any) types.Assertion {
	return g.Expect(actual, extra...)
}

func (g *recordingGomega) Expect(actual any, extra ...any) types.Assertion {
	return &assertion{g.Gomega.Expect(actual, extra...), g, actual}
}

func (g *recordingGomega) ExpectWithOffset(_ int, actual any, extra ...any) types.Assertion {
	return g.Expect(actual, extra...)
}

func (g *recordingGomega) Eventually(any, ...any) types.AsyncAssertion { return g.rejectAsync() }
func (g *recordingGomega) EventuallyWithOffset(int, any, ...any) types.AsyncAssertion {
	return g.rejectAsync()
}
func (g *recordingGomega) Consistently(any, ...any) types.AsyncAssertion { return g.rejectAsync() }
func (g *recordingGomega) ConsistentlyWithOffset(int, any, ...any) types.AsyncAssertion {
	return g.rejectAsync()
}

func (g *recordingGomega) rejectAsync() types.AsyncAssertion {
	panic(decided(defect("not-pure", "the check used Eventually or Consistently: a recording does not change")))
}

// assertion is noted when it is made. It keeps its description out of the failure message, which must begin with a code.
type assertion struct {
	types.Assertion
	check  *recordingGomega
	actual any
}

func (a *assertion) To(m types.GomegaMatcher, description ...any) bool {
	return a.run(m, description, func() bool { return a.Assertion.To(m) })
}

func (a *assertion) NotTo(m types.GomegaMatcher, description ...any) bool {
	return a.run(m, description, func() bool { return a.Assertion.NotTo(m) })
}

func (a *assertion) ToNot(m types.GomegaMatcher, description ...any) bool {
	return a.NotTo(m, description...)
}

func (a *assertion) Should(m types.GomegaMatcher, description ...any) bool {
	return a.To(m, description...)
}

func (a *assertion) ShouldNot(m types.GomegaMatcher, description ...any) bool {
	return a.NotTo(m, description...)
}

func (a *assertion) WithOffset(int) types.Assertion { return a }

func (a *assertion) Error() types.Assertion {
	return &assertion{a.Assertion.Error(), a.check, a.actual}
}

// run notes an assertion and runs it.
func (a *assertion) run(m types.GomegaMatcher, description []any, assert func() bool) bool {
	a.check.assertions = append(a.check.assertions, Asserted{Actual: a.actual, Matcher: m})
	a.check.description = prefixFor(description)
	held := assert()
	// A failed assertion has ended the check by now. So this one has held, and its events are no evidence for a later failure.
	a.check.cited.refs = a.check.cited.refs[:0]
	a.check.cited.allowed = nil
	return held
}

// prefixFor returns the text that goes before a failure message. As in Gomega, a description is a function, or a format with its
// arguments.
func prefixFor(description []any) string {
	if len(description) == 0 {
		return ""
	}
	if describe, isFunction := description[0].(func() string); isFunction {
		return describe() + ": "
	}
	if format, isText := description[0].(string); isText && format != "" {
		return fmt.Sprintf(format, description[1:]...) + ": "
	}
	return ""
}
