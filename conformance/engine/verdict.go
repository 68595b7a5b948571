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
	j := &recordingGomega{cited: h.cited}
	j.Gomega = gomega.NewGomega(j.fail)
	defer func() {
		switch p := recover().(type) {
		case nil:
		case decided:
			result = reports.Result(p)
		default:
			result = defect("panic", panicked(p).Error())
		}
		result.Evidence = slices.Clone(h.cited.refs)
		result.Allowed = h.cited.allowed
	}()
	c.Verify(j, h)
	if j.assertions == 0 {
		return defect("asserted-nothing", fmt.Sprintf("check %s asserted nothing on this history", c.ID))
	}
	return reports.Result{Verdict: reports.Pass, Reason: h.cited.measured}
}

// Decide ends a check that finds its verdict without assertions.
func (h History) Decide(verdict reports.Verdict, code, reason string) {
	panic(decided{Verdict: verdict, Code: code, Reason: reason})
}

// decided is the panic value with which an assertion ends its check.
type decided reports.Result

func defect(code, reason string) reports.Result {
	return reports.Result{Verdict: reports.HarnessError, Code: code, Reason: reason}
}

// recordingGomega is the Gomega of one check. It counts assertions and keeps their evidence.
type recordingGomega struct {
	gomega.Gomega
	assertions  int
	description string
	cited       *citedEvents
}

// reasonCodePattern matches the reason code at the start of a failure message: "too-late: unhealthy after 21.3 s".
var reasonCodePattern = regexp.MustCompile(`^([a-z]+(?:-[a-z]+)*): `)

func (j *recordingGomega) fail(message string, _ ...int) {
	code := Mismatch
	if found := reasonCodePattern.FindStringSubmatch(message); found != nil {
		code = found[1]
		message = message[len(found[0]):]
	}
	panic(decided{Verdict: reports.Fail, Code: code, Reason: j.description + strings.TrimSpace(message)})
}

func (j *recordingGomega) Ω(actual any, extra ...any) types.Assertion {
	return j.Expect(actual, extra...)
}

func (j *recordingGomega) Expect(actual any, extra ...any) types.Assertion {
	return &assertion{j.Gomega.Expect(actual, extra...), j}
}

func (j *recordingGomega) ExpectWithOffset(_ int, actual any, extra ...any) types.Assertion {
	return j.Expect(actual, extra...)
}

func (j *recordingGomega) Eventually(any, ...any) types.AsyncAssertion { return j.live() }
func (j *recordingGomega) EventuallyWithOffset(int, any, ...any) types.AsyncAssertion {
	return j.live()
}
func (j *recordingGomega) Consistently(any, ...any) types.AsyncAssertion { return j.live() }
func (j *recordingGomega) ConsistentlyWithOffset(int, any, ...any) types.AsyncAssertion {
	return j.live()
}

func (j *recordingGomega) live() types.AsyncAssertion {
	panic(decided(defect("not-pure", "the check used Eventually or Consistently: a recorded history does not change")))
}

// assertion is counted when it is made. It keeps its description out of the failure message, which must begin with a code.
type assertion struct {
	types.Assertion
	j *recordingGomega
}

func (a *assertion) To(m types.GomegaMatcher, description ...any) bool {
	return a.made(description, func() bool { return a.Assertion.To(m) })
}

func (a *assertion) NotTo(m types.GomegaMatcher, description ...any) bool {
	return a.made(description, func() bool { return a.Assertion.NotTo(m) })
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

func (a *assertion) Error() types.Assertion { return &assertion{a.Assertion.Error(), a.j} }

// made runs an assertion. If it succeeds, its evidence is dropped.
func (a *assertion) made(description []any, holds func() bool) bool {
	a.j.assertions++
	a.j.description = ""
	switch first := append(description, "")[0].(type) {
	case func() string:
		a.j.description = first() + ": "
	case string:
		if first != "" {
			a.j.description = fmt.Sprintf(first, description[1:]...) + ": "
		}
	}
	held := holds()
	a.j.cited.refs = a.j.cited.refs[:0]
	a.j.cited.allowed = nil
	return held
}
