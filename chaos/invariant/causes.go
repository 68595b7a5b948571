package invariant

import (
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file gives violations the reason codes of the known defects whose rules cover them.
//
// Any server gets those codes, whatever release it reports: a fork has the defects of its origin, and its known failures name them by
// these codes. Package chaos decides which of them excuse an official release.

// The reason codes of known defects that no signature can describe, so that their invariants give them.
const (
	// LoserServed means that nodes have served the content of a compare-and-set that had failed. The other writes are linearizable.
	LoserServed = "loser-served"
	// EmptyAfterStart means that a node has served an empty list while it recovered from its start.
	EmptyAfterStart = "empty-after-start"
	// DeadlockInStart means that a thread dump has shown the known deadlock of a starting node, and that a further start has worked.
	DeadlockInStart = "deadlock-in-start"
	// LostWakeupInStart means that thread dumps have shown a starting node that waits for a leader which it already knows, and that
	// a further start has worked.
	LostWakeupInStart = "lost-wakeup-in-start"
	// NoLeaderInStart means that a starting node has ended because it knew no leader of Raft, and that a further start has worked.
	NoLeaderInStart = "no-leader-in-start"
)

// The reason codes of rules that a run treats in their own way.
const (
	NotForwarded        = "not-forwarded"
	HandoverGap         = "handover-gap"
	CopyNotRepaired     = "copy-not-repaired"
	NotNotified         = "not-notified"
	HiddenAfterSnapshot = "hidden-after-snapshot"
	HiddenAfterStart    = "hidden-after-start"
	MissingDuringChange = "missing-during-change"
)

// catalogue has the rules of all known defects.
var catalogue = sync.OnceValue(func() (all []requirements.Symptom) {
	areas, _ := requirements.Load() // a run reports the error before it begins
	for _, d := range requirements.Defects(areas) {
		all = append(all, d.Chaos...)
	}
	return all
})

// Causes returns the reason codes of all known defects.
func Causes() []string {
	return lists.Distinct(catalogue(), func(rule requirements.Symptom) string { return rule.Code })
}

// explanation is what the catalogue says about a violation.
type explanation struct {
	// codes are those of all rules that cover the violation. A release may have only one of their defects.
	codes []string
	// signature is the one that the first of those rules covers, or else the most likely one.
	signature reports.Signature
}

// explain takes the signatures that a violation may have, the most likely first.
func explain(invariant string, candidates []reports.Signature) explanation {
	x := explanation{signature: candidates[0]}
	for _, rule := range catalogue() {
		at := slices.IndexFunc(candidates, rule.Where.Covers)
		if rule.Invariant != invariant || at < 0 || slices.Contains(x.codes, rule.Code) {
			continue
		}

		if len(x.codes) == 0 {
			x.signature = candidates[at]
		}
		x.codes = append(x.codes, rule.Code)
	}
	return x
}

// cause returns the first reason code, or "".
func (x explanation) cause() string {
	if len(x.codes) == 0 {
		return ""
	}
	return x.codes[0]
}

// addTo returns a symptom with the causes.
func (x explanation) addTo(s reports.Symptom) reports.Symptom {
	if len(x.codes) > 0 {
		s.Cause = x.codes[0]
		s.OtherCauses = strings.Join(x.codes[1:], " ")
	}
	return s
}

// findWithCauses is find in which the violations of known defects come last. The result has the reason code of such a defect only if
// there is no other violation.
func (r rule) findWithCauses(e examination) *Result {
	result := r.find(e)
	if result == nil || r.forbids == nil {
		return result
	}

	cause := ""
	unexplained := *e.History
	unexplained.Anomalies = slices.DeleteFunc(slices.Clone(e.Anomalies), func(a history.Anomaly) bool {
		if !e.concerns(a.First().Entry) {
			return false
		}
		if _, isForbidden := r.forbids(e, a); !isForbidden {
			return false
		}

		own := e.explainAnomaly(a).cause()
		if cause == "" {
			cause = own
		}
		return own != ""
	})
	if cause == "" {
		return result
	}

	e.History = &unexplained
	if other := r.find(e); other != nil {
		return other
	}

	result.Code = cause
	return result
}

// withoutFailedStarts returns the rule that also forbids a start that had to be repeated. The other violations come first.
func (r rule) withoutFailedStarts() rule {
	find := r.find
	r.find = func(e examination) *Result {
		result := e.withFailedStart(find(e), DeadlockInStart, "had a deadlock", func(f history.Fault) []int { return f.Deadlocked })
		result = e.withFailedStart(result, LostWakeupInStart, "kept waiting for an election that was over",
			func(f history.Fault) []int { return f.LostWakeup })
		return e.withFailedStart(result, NoLeaderInStart, "found no leader of Raft", func(f history.Fault) []int { return f.MissedElection })
	}
	return r
}

// withFailedStart adds one kind of failed start to a result, which may be nil.
func (e examination) withFailedStart(result *Result, code, what string, nodesOf func(history.Fault) []int) *Result {
	at := slices.IndexFunc(e.Faults, func(f history.Fault) bool { return len(nodesOf(f)) > 0 })

	// If a node has not come back at all, that is the finding.
	if at < 0 || (result != nil && result.Verdict == reports.Fail && e.Faults[at].FailedStart != "") {
		return result
	}

	if result == nil {
		f := e.Faults[at]
		result = violation(code, []*reports.Event{f.Event},
			"when %s started after the %s, it %s; it answered only after a further start", history.NodeName(nodesOf(f)[0]), f, what)
		result.isTimeless = true
	}
	result.Symptoms = append(result.Symptoms, reports.Symptom{Code: code})
	return result
}
