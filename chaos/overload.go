package chaos

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file decides what becomes of the violations that an overloaded test machine may have caused.
//
// The run itself can cause an overload, as when one cluster starts while another has a fault. So a spoiled scenario runs once more,
// while no other scenario runs.

// mostRepeated is the number of scenarios that run once more. A machine that spoils more of them is too busy for any run.
const mostRepeated = 4

// judgement is the result of an invariant in a scenario.
type judgement struct {
	invariant.Result
	// mayBeSevere is true if an overload has left a severe violation undecided. A second run could miss that violation.
	mayBeSevere bool
}

// judge evaluates an invariant. A violation that is a known failure stays one on an overloaded machine: the run passes whether the
// server or the machine has caused it.
func judge(i invariant.Invariant, scenario string, h *history.History, line string, known []reports.Expectation) judgement {
	limits := limitsOf(scenario, line)
	result := i.Check(h, limits)
	if result.Obstacle != reports.ObstacleOverload || h.NotPrepared != "" {
		return judgement{Result: result}
	}

	onQuietMachine := *h
	onQuietMachine.Lateness = history.Lateness{}
	failure := i.Check(&onQuietMachine, limits)

	c := reports.CheckResult{Requirement: "chaos." + i.Name, Verdict: failure.Verdict, Code: failure.Code, Symptoms: failure.Observed()}
	c.ID = c.Requirement + "." + scenario
	unknown := decision.Unexcused(c, known)
	if failure.Verdict == reports.Fail && len(unknown) == 0 {
		return judgement{Result: failure}
	}

	unknown = slices.DeleteFunc(unknown, func(s reports.Symptom) bool { return isTemporaryGap(i, s) })
	return judgement{Result: result, mayBeSevere: isLoss(c) || (len(unknown) > 0 && !decision.IsRepeatable(c.ID, unknown))}
}

// isTemporaryGap reports whether a live instance was missing or unhealthy for a while. That is severe on a quiet machine, but it is also
// the first effect of an overload, which delays the heartbeats of the clients.
func isTemporaryGap(i invariant.Invariant, s reports.Symptom) bool {
	isGap := s.Code == string(history.Missing) || s.Code == string(history.NotHealthy)
	return i.Name == "live-instances" && isGap && !s.IsLasting
}

// reasonToRepeat describes the violations that an overload has made inconclusive. It returns "" if a second run must not replace this one.
func reasonToRepeat(checks []reports.CheckResult, mayBeSevere bool) string {
	var reasons []string
	for _, c := range checks {
		if c.Verdict == reports.Fail && c.Expectation.Status == reports.Unexpected {
			return ""
		}
		if invariant.IsDueToOverload(c) {
			reasons = append(reasons, c.Reason)
		}
	}

	if mayBeSevere {
		return ""
	}
	return strings.Join(reasons, "\n")
}

// reasonsOfEvent returns a line with the scenario and the reason for each event of a name, such as history.EventReplaced.
func reasonsOfEvent(name, scenario string, events []reports.Event) (reasons []string) {
	for _, e := range events {
		if e.Kind != reports.KindFact || e.Name != name {
			continue
		}

		var reason string
		_ = json.Unmarshal(e.Data, &reason) // the name of the scenario is enough for a damaged event
		reasons = append(reasons, scenario+": "+strings.ReplaceAll(reason, "\n", "; "))
	}
	return reasons
}

// overloadStatements name the scenarios that have run once more, and the remedy if a busy machine has left checks undecided.
func overloadStatements(run *reports.Run, repeated []string) (all []reports.Statement) {
	if len(repeated) > 0 {
		text := reports.Number(len(repeated), "scenario") + " ran once more, alone, because the test machine was overloaded at first."
		all = append(all, reports.Statement{Topic: "repeated-alone", Kind: reports.StatementSummary, Text: text, ShortText: text, Details: repeated})
	}

	if slices.ContainsFunc(run.Checks, invariant.IsDueToOverload) {
		all = append(all, reports.Statement{
			Topic: "overload", Kind: reports.StatementWarning,
			Text: "The test machine was overloaded, so some failures prove nothing. Repeat the run on a quieter machine, or with --parallel 1.",
		})
	}
	return all
}
