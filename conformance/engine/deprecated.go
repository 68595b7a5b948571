package engine

import "github.com/nacos-tck/nacos-tck/reports"

// Trust is the former name of LatenessPolicy.
//
// Deprecated: use LatenessPolicy.
type Trust = LatenessPolicy

// Silent is the former name of Unanswered.
//
// Deprecated: use Unanswered.
const Silent = Unanswered

// Timeline is the former name of Scenario. About, Lasts, Needs and Record are now Description, Duration, Features and Run.
//
// Deprecated: use Scenario.
type Timeline[E any] = Scenario[E]

// Judge is the former name of Evaluate.
//
// Deprecated: use Evaluate.
func Judge(checks []Check, log *reports.Log, trust Trust) []reports.Result {
	return Evaluate(checks, log, trust)
}

// Rejudge is the former name of EvaluateLog.
//
// Deprecated: use EvaluateLog.
func Rejudge(checks []Check, log *reports.Log, trust Trust) *reports.Log {
	return EvaluateLog(checks, log, trust)
}

// Cite is the former name of AddEvidence.
//
// Deprecated: use AddEvidence.
func (h History) Cite(events ...reports.Event) { h.AddEvidence(events...) }

// Cited is the former name of Evidence.
//
// Deprecated: use Evidence.
func (h History) Cited() []reports.EventRef { return h.Evidence() }

// NotSlow is the former name of SkippedAsSlow.
//
// Deprecated: use SkippedAsSlow.
const NotSlow = SkippedAsSlow

// NotDestructive is the former name of SkippedAsDestructive.
//
// Deprecated: use SkippedAsDestructive.
const NotDestructive = SkippedAsDestructive
