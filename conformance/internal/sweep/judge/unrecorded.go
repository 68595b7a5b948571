package judge

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// These events have a reason by check: the server lacks the area of the route, or refuses its ordinary request.
const (
	AbsentEvent  = "absent areas"
	RefusedEvent = "refused routes"
)

// NoSuccess is the reason code of an unrecorded route whose ordinary request does not succeed.
const NoSuccess = "no-success"

// VerdictOfUnrecorded is Verdict for a check of an unrecorded area. Two builds that refuse a route alike do not pass its check, because
// the description may be wrong. A change of the refusal still counts.
func VerdictOfUnrecorded(h engine.History, s *Standard, check string) {
	compared := readEvidence(h, check, s).comparison
	isUnchanged := compared == nil || len(compared.Differences)+compared.Undecided == 0

	for _, name := range []string{AbsentEvent, RefusedEvent} {
		event, exists := h.Named(name).First()
		if !exists || !isUnchanged {
			continue
		}

		reason := decodeOnce[map[string]string](h, event)[check]
		if reason == "" {
			continue
		}

		if compared != nil {
			h.ReportComparison(*compared)
		}
		h.Decide(reports.Inapplicable, NoSuccess, reason)
	}

	Verdict(h, s, &testcase.Case{OwnCheck: check})
}
