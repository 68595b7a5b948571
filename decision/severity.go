package decision

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Severity says how bad a finding is. All except Ordinary are severe: no repetition of the same build clears them.
type Severity int

const (
	Ordinary   Severity = iota
	Loss                // acknowledged data was lost or wrong, or a client has crashed
	OpenAccess          // access was given without permission
)

// These reason codes are those of package match and of the sweep.
const (
	codeNever     = "never"
	codeTooEarly  = "too-early"
	codeTooLate   = "too-late"
	codeLostWrite = "lost-write"
)

// severeSymptoms is the one table of what is severe. An empty list matches any value.
//
// A single read that shows old data proves no loss, because the write may only be late. So a scenario of a server has lost data
// only if it has read until its deadline, and the sweep only if the same write has worked in another attempt.
var severeSymptoms = []struct {
	severity Severity
	// prefix begins the id of the check.
	prefix string
	codes  []string
	kinds  []reports.DeviationKind
}{
	{severity: OpenAccess, codes: []string{reports.CauseLetIn}},
	{severity: OpenAccess, prefix: "auth.sweep.callers.", codes: []string{"wrong-content", "no-effect", "refused-with-effect"}},
	{severity: OpenAccess, prefix: "auth.refused-without-effect.", kinds: []reports.DeviationKind{"", reports.WrongContent, reports.MissingEntry}},
	{severity: OpenAccess, prefix: "auth.", kinds: []reports.DeviationKind{reports.Accepted}},
	{severity: OpenAccess, codes: []string{reports.NoLongerApplies}, kinds: []reports.DeviationKind{caseOpenAPI}},

	{severity: Loss, prefix: "client.", codes: []string{"missing", "wrong", reports.ClientCrashed}},
	{severity: Loss, prefix: "upgrade.", codes: []string{"lost", "changed"}},
	{
		severity: Loss, prefix: "chaos.",
		codes: []string{
			"lost", "changed", "not-kept", "resurrected", "present-although-refused", "rollback", "not-linearizable",
			"two-holders", "two-leaders", "no-majority",
		},
	},
	// A consumer that gets no address cannot call, however short the gap is. The invariant forbids only gaps outside the limits.
	{severity: Loss, prefix: "chaos.live-instances.", codes: []string{"missing", "unhealthy"}},
	{severity: Loss, codes: []string{codeLostWrite, "not-stored"}},
	{severity: Loss, codes: []string{codeNever}, kinds: []reports.DeviationKind{reports.MissingEntry}},
}

// SeverityOf returns the severity of the worst of some symptoms of a check.
func SeverityOf(check string, symptoms ...reports.Symptom) (worst Severity) {
	for _, s := range symptoms {
		if slices.ContainsFunc(s.Violations(), hasForeignValue) {
			worst = max(worst, Loss)
		}

		for _, row := range severeSymptoms {
			hasCode := hasOrAny(row.codes, s.Code) || hasOrAny(row.codes, s.NarrowestCode())
			if strings.HasPrefix(check, row.prefix) && hasCode && hasOrAny(row.kinds, reports.DeviationKind(s.Case)) {
				worst = max(worst, row.severity)
			}
		}
	}
	return worst
}

// hasForeignValue is for the read-back, whose reason codes do not say how an answer is wrong.
func hasForeignValue(v reports.Violation) bool { return v.Signature.Wrong.Has(reports.WrongForeign) }

func hasOrAny[T comparable](values []T, value T) bool {
	return len(values) == 0 || slices.Contains(values, value)
}

// IsMistimed reports whether a change has come, but outside its window.
func IsMistimed(s reports.Symptom) bool {
	return s.Code == codeTooEarly || s.NarrowestCode() == codeTooLate
}

// IsLostWrite reports whether a write of the sweep has had no effect, although it has worked in another attempt.
func IsLostWrite(s reports.Symptom) bool { return s.Code == codeLostWrite }
