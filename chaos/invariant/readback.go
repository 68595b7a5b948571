package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/internal/description/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ReadBack is the name of the invariant about the described writes and reads.
const ReadBack = "read-back"

// checkReadBack is checkRecorded for the described writes and reads, which have a recording of their own.
func (e examination) checkReadBack() Result {
	if e.ReadBack == nil {
		return Result{Verdict: reports.Inapplicable, Code: noData, Reason: "the scenario has no described writes and reads"}
	}

	result := e.ReadBack.Evaluate(e.conditions())
	if len(result.Findings) > 0 {
		return e.describeFindings(result.Findings)
	}

	if withoutEffect := e.faultWithoutEffect(); withoutEffect != nil {
		return *withoutEffect
	}
	if result.Unanswered != nil {
		return *unreadResult(history.Entry{Operation: &history.Operation{Node: result.UnansweredAt}, Answer: result.Unanswered})
	}
	if !result.HasComparedWrites {
		return Result{Verdict: reports.Inconclusive, Code: reports.NotExercised, Reason: "no answers of the nodes could be compared"}
	}
	return Result{Verdict: reports.Pass}
}

// conditions returns the limits in the times of the event log.
func (e examination) conditions() readback.Conditions {
	c := readback.Conditions{Replication: e.Replication}

	// The clients of the read-back have connections of their own, which no fault breaks.
	faults := slices.DeleteFunc(slices.Clone(e.Faults), func(f history.Fault) bool { return f.Kind.OfClients() })
	c.IsUndisturbed = func(from, to time.Duration) bool {
		return !slices.ContainsFunc(faults, func(f history.Fault) bool {
			return f.Start <= to-e.Offset && from-e.Offset <= f.End+Backoff(f.Kind, f.Undone)+e.Recovery
		})
	}

	for _, f := range faults {
		if f.Kind.EndsNodes() {
			down := e.Offset + f.Start
			c.Restarts = append(c.Restarts, readback.Restart{Nodes: f.Nodes, Down: down, Started: down + f.Undone, Ready: e.Offset + f.End})
		}
	}
	return c
}

// describeFindings describes one finding of each kind. A finding with a known cause comes last, so that it hides no other.
func (e examination) describeFindings(findings []readback.Finding) Result {
	const mostLines = 6

	isProven := func(f readback.Finding) bool { return e.overloadBefore(Result{Evidence: f.Evidence}) == "" }
	rank := func(f readback.Finding) (rank int) {
		if !isProven(f) {
			rank += 2
		}
		if e.causeOfFinding(f) != "" {
			rank++
		}
		return rank
	}
	slices.SortStableFunc(findings, func(a, b readback.Finding) int { return cmp.Compare(rank(a), rank(b)) })

	words := readback.Words{Node: history.NodeName, Time: func(t time.Duration) string {
		return fmt.Sprintf("%s (%s)", reports.Duration(t-e.Offset), e.Phase(t-e.Offset))
	}}

	first := findings[0]
	result := Result{Verdict: reports.Fail, Code: cmp.Or(e.causeOfFinding(first), first.Code), Evidence: first.Evidence}

	for _, f := range findings {
		symptom := reports.Symptom{Code: f.Code, Cause: e.causeOfFinding(f), Case: caseOfFinding(f), Property: readback.OperationOf(f.Read)}
		if isProven(f) && !slices.Contains(result.Symptoms, symptom) {
			result.Symptoms = append(result.Symptoms, symptom)
		}
	}

	// One defect can show in many items, and must not push the other defects out of the reason.
	items := map[int]bool{}
	kinds := map[string]bool{}
	var lines []string
	for _, f := range findings {
		kind := cmp.Or(e.causeOfFinding(f), readback.OperationOf(f.Write))
		if !items[f.Item.Number] && !kinds[kind] && len(lines) < mostLines {
			lines = append(lines, f.Describe(words))
			kinds[kind] = true
		}
		items[f.Item.Number] = true
	}

	result.Reason = strings.Join(lines, "\n")
	if more := len(items) - len(lines); more > 0 {
		result.Reason += fmt.Sprintf("\nFurther items that are affected: %d", more)
	}
	return e.withCircumstances(result)
}

// caseOfFinding names the kind of data, and not the write, because the seed decides about that.
func caseOfFinding(f readback.Finding) string {
	if f.Item.IsEphemeral {
		return "ephemeral data of the area " + f.Item.Area
	}
	return "durable data of the area " + f.Item.Area
}
