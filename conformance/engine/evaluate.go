package engine

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Evaluate returns the results of the checks on a log. The same checks and the same log always give the same results. The log
// may be incomplete or older than the checks.
func Evaluate(checks []Check, log *reports.Log, trust LatenessPolicy) []reports.Result {
	return newEvaluation(log, trust).results(checks)
}

func (b *evaluation) results(checks []Check) []reports.Result {
	b.checks = checks
	results := make([]reports.Result, 0, len(checks))
	for _, c := range checks {
		result := b.evaluateLast(c)
		result.Check = c.ID
		results = append(results, result)
	}
	return results
}

// EvaluateLog returns a copy of the log in which these checks replace the recorded results. A check gets no verdict if the log is
// older than its steps.
func EvaluateLog(checks []Check, log *reports.Log, trust LatenessPolicy) *reports.Log {
	return withResults(checks, log, newStoredEvaluation(log, trust).results(checks), trust)
}

func withResults(checks []Check, log *reports.Log, results []reports.Result, trust LatenessPolicy) *reports.Log {
	again := *log
	again.Plan.Checks = nil
	for _, c := range checks {
		planned := plannedCheck{Check: c, area: areaOf(c)}
		i := slices.IndexFunc(log.Plan.Checks, func(p reports.PlannedCheck) bool { return p.ID == c.ID })
		if i >= 0 {
			was := log.Plan.Checks[i]
			planned.area = was.Area
			planned.labels = was.Labels
			planned.notRun = was.NotRun
			planned.why = was.Why
		}
		again.Plan.Checks = append(again.Plan.Checks, planned.record())
	}
	again.Plan.Requirements = requirementsOf(checks)
	again.Results = results
	again.Canaries = Canaries(trust)
	if log.End != nil {
		again.End = new(decision.Complete(&again, log.End.Lasted))
	}
	return &again
}

// areaOf returns the area of a check that the log does not have. Ids of scenarios start with it.
func areaOf(c Check) string {
	area, _, _ := strings.Cut(append(c.Scenarios, "")[0], ".")
	return area
}

// evaluation is a log with its indexes.
type evaluation struct {
	log     *reports.Log
	trust   LatenessPolicy
	planned map[string]reports.PlannedCheck
	ends    map[string]reports.TimelineEnd
	events  map[string][]reports.Event
	read    decodeCache
	// replacements are the results of recordingsAfterCrashes.
	replacements map[string]string
	// checks are all that are being evaluated.
	checks []Check
	// asserted has the results of neighbours.
	asserted map[string][]Asserted
	survey   *survey
	// isStored is false in a live run.
	isStored bool
}

func newEvaluation(log *reports.Log, trust LatenessPolicy) *evaluation {
	b := &evaluation{
		log: log, trust: trust,
		planned: make(map[string]reports.PlannedCheck, len(log.Plan.Checks)),
		ends:    map[string]reports.TimelineEnd{},

		replacements: recordingsAfterCrashes(log),
	}
	b.survey = &survey{events: b.unspoiled(slices.Values(log.Events))}
	for _, c := range log.Plan.Checks {
		b.planned[c.ID] = c
	}
	for _, e := range log.Ends {
		b.ends[e.Timeline] = e
	}
	return b.ofPart(log)
}

// unspoiled leaves out the events of the recordings that a crash has spoiled.
func (b *evaluation) unspoiled(events iter.Seq[reports.Event]) iter.Seq[reports.Event] {
	return func(yield func(reports.Event) bool) {
		for e := range events {
			if !isSpoiled(b.ends[e.Timeline]) && !yield(e) {
				return
			}
		}
	}
}

// ofPart returns the evaluation of a log that differs only in its events. Both evaluations share the other indexes.
func (b *evaluation) ofPart(log *reports.Log) *evaluation {
	part := *b
	part.log = log
	part.events = map[string][]reports.Event{}
	part.read = decodeCache{}
	part.asserted = map[string][]Asserted{}

	for _, e := range log.Events {
		part.events[e.Timeline] = append(part.events[e.Timeline], e)
	}
	return &part
}

func (b *evaluation) evaluate(c Check) reports.Result {
	if !c.Rule.Applies {
		code := "line"
		if c.Rule.NotExamined {
			code = reports.NotExamined
		}
		return reports.Result{Verdict: reports.Inapplicable, Code: code, Reason: c.Rule.NotApplicableReason, Obstacle: c.Rule.Obstacle}
	}
	if p := b.planned[c.ID]; p.NotRun != "" {
		return reports.Result{Verdict: reports.NotRun, Code: p.NotRun, Reason: p.Why}
	}
	for _, id := range c.Scenarios {
		if result, decided := b.incompleteResult(c, id); decided {
			return b.diagnose(c, result)
		}
		for _, missing := range b.ends[id].Missing {
			if slices.Contains(c.Features, missing.Feature) {
				return reports.Result{Verdict: verdictOf[missing.Outcome], Code: missing.Code, Reason: missing.Reason}
			}
		}
	}

	h := b.history(c)
	h.mayLackSteps = b.mayLackSteps(c)
	result := decide(c, h)
	if result.Verdict == reports.Fail {
		result = b.diagnose(c, b.doubt(c, result))
	}
	if result.Verdict == reports.Untestable && b.recordedDoubt(c) != "" {
		result = inconclusive(result, "%s", b.recordedDoubt(c))
	}
	if result.Verdict == reports.Fail && !c.WithFaults {
		result = b.mentionLostRequest(c, result)
	}
	return result
}

// verdictOf is the verdict of a check by the outcome of its scenario.
var verdictOf = map[reports.Outcome]reports.Verdict{
	reports.OutcomeUntestable:  reports.Untestable,
	reports.OutcomeUnsupported: reports.Unsupported,
	reports.OutcomeUndeclared:  reports.Undeclared,
	reports.OutcomeBroken:      reports.HarnessError,
}

// incompleteResult returns the result of checks whose scenario was not completely recorded, false if it was.
func (b *evaluation) incompleteResult(c Check, timeline string) (reports.Result, bool) {
	end, ended := b.ends[timeline]
	stop := b.log.Stop
	verdict := verdictOf[end.Outcome]
	switch {
	case isSpoiled(end):
		return reports.Result{Verdict: reports.NotRun, Code: end.Code, Reason: end.Reason}, true
	case stop != nil && (!ended || end.Outcome == reports.OutcomeStopped || end.Ended > stop.LastAlive):
		return reports.Result{Verdict: reports.NotRun, Code: string(stop.Cause), Reason: stop.Reason}, true
	case !ended:
		return reports.Result{Verdict: reports.NotRun, Code: NotRecorded,
			Reason: fmt.Sprintf("the log holds no complete recording of scenario %s", timeline)}, true
	case end.Outcome == reports.OutcomeRecorded:
		return reports.Result{}, false
	case end.Code == bySetting:
		return reports.Result{Verdict: reports.Inapplicable, Code: end.Code, Reason: end.Reason}, true
	case end.Code == string(reports.ObstacleOpenAPI):
		return reports.Result{Verdict: reports.Inapplicable, Code: bySetting, Reason: end.Reason, Obstacle: reports.ObstacleOpenAPI}, true
	case verdict == "":
		return reports.Result{Verdict: reports.HarnessError, Code: "log",
			Reason: fmt.Sprintf("scenario %s ended as %q, which is not a known outcome", timeline, end.Outcome)}, true
	}
	result := reports.Result{Verdict: verdict, Code: end.Code, Reason: end.Reason, Evidence: b.last(timeline)}
	if verdict == reports.Untestable {
		result = b.doubtUntestable(c, timeline, result)
	}
	if slow := b.slowest([]string{timeline}); end.Code == hangs && !c.WithFaults && slow.Received-slow.Sent > answersTooSlowly {
		result = slowServer(result, slow)
	}
	return result, true
}

// last returns the last event of a scenario, as evidence for how it ended.
func (b *evaluation) last(timeline string) []reports.EventRef {
	events := b.events[timeline]
	if len(events) == 0 {
		return nil
	}
	return []reports.EventRef{events[len(events)-1].Ref()}
}

// history returns what a check reads: the events of its scenarios in the order of the log.
func (b *evaluation) history(c Check) History {
	events := b.events[c.Scenarios[0]]
	if len(c.Scenarios) > 1 {
		events = nil
		for _, e := range b.log.Events {
			if slices.Contains(c.Scenarios, e.Timeline) {
				events = append(events, e)
			}
		}
	}
	h := c.History(events...)
	h.read = b.read
	return h
}
