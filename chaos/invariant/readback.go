package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ReadBack is the name of the invariant about the described writes and reads.
const ReadBack = "read-back"

// checkReadBack is checkRecorded for the described writes and reads, which have a recording of their own.
func (e examination) checkReadBack() Result {
	if e.ReadBack == nil {
		return Result{Verdict: reports.Inapplicable, Code: noData, Reason: "the scenario has no described writes and reads"}
	}

	return e.judgeReadBack(e.ReadBack.Evaluate(e.conditions()))
}

// judgeReadBack gives a finding with a known cause the last place. Such a finding is usually excused, so the check would otherwise
// pass although something else was not seen.
func (e examination) judgeReadBack(result readback.Result) Result {
	e.findings = result.Findings
	unknown := slices.DeleteFunc(slices.Clone(e.findings), func(f readback.Finding) bool { return e.causeOfFinding(f) != "" })
	unseen := e.unseenInReadBack(result)

	switch {
	case slices.ContainsFunc(unknown, e.isProven):
		return withUnseen(e.describeFindings(result.Findings), unseen)
	case len(unknown) > 0:
		return e.describeFindings(unknown)
	case unseen != nil:
		return *unseen
	case len(result.Findings) > 0:
		return e.describeFindings(result.Findings)
	}
	return Result{Verdict: reports.Pass}
}

// withUnseen adds what was not seen to a failure. The check would otherwise pass if a known failure or the old build has its findings.
func withUnseen(failure Result, unseen *Result) Result {
	if unseen != nil && failure.Verdict == reports.Fail {
		failure.Symptoms = append(failure.Symptoms, reports.Symptom{Code: unseen.Code})
		failure.Reason += "\nAlso, " + unseen.Reason
	}
	return failure
}

// unseenInReadBack returns why the read-back cannot pass even without a finding, or nil.
func (e examination) unseenInReadBack(result readback.Result) *Result {
	if withoutEffect := cmp.Or(e.faultWithoutEffect(), e.snapshotWithoutEffect()); withoutEffect != nil {
		return withoutEffect
	}
	if result.Unanswered != nil {
		return unreadResult(history.Entry{Operation: &history.Operation{Node: result.UnansweredAt}, Answer: result.Unanswered})
	}
	if result.HasNoItems {
		return notExercised("the cluster cannot get the item under copies: its release lacks that case, or the run may not send it")
	}
	if !result.HasComparedWrites {
		return notExercised("no answers of the nodes could be compared")
	}
	return nil
}

// snapshotWithoutEffect is for a server that has the API for snapshots, and writes none. Snapshots inside a fault do not count: whether
// a node then catches up by a snapshot depends on the speed of an election.
func (e examination) snapshotWithoutEffect() *Result {
	for _, s := range e.Snapshots {
		isBeforeFaults := !slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.Start < s.End })
		if s.HasFailed && len(s.Groups) == 0 && isBeforeFaults {
			return notExercised(fmt.Sprintf("%s has written no Raft snapshot: %s", history.NodeName(s.Node), s.Problem))
		}
	}

	for _, r := range e.Recoveries() {
		if r.IsKnown && !r.IsFromLeader && len(r.Loaded) == 0 {
			return notExercised(history.NodeName(r.Node) + " has acknowledged a Raft snapshot, but has not started from it")
		}
	}
	return nil
}

func notExercised(reason string) *Result {
	return &Result{Verdict: reports.Inconclusive, Code: reports.NotExercised, Reason: reason}
}

// conditions returns the limits in the times of the event log.
func (e examination) conditions() readback.Conditions {
	c := readback.Conditions{Replication: e.Replication}

	faults := e.faultsOfReadBack()
	c.IsUndisturbed = func(from, to time.Duration) bool {
		return !slices.ContainsFunc(faults, func(f history.Fault) bool {
			return f.Start <= to-e.Offset && from-e.Offset <= e.recoveredAt(f)
		})
	}

	for _, f := range faults {
		if !f.Kind.EndsNodes() {
			continue
		}

		down := e.Offset + f.Start
		restart := readback.Restart{Nodes: f.Nodes, Down: down, Started: down + f.Undone, Ready: e.Offset + f.End}
		if f.HasRepeatedStart() { // the end of the fault then says nothing about when the other nodes have loaded their data
			restart.Ready = restart.Started
		}
		c.Restarts = append(c.Restarts, restart)
	}
	return c
}

// describeFindings describes one finding of each kind. A finding with a known cause comes last, so that it hides no other.
func (e examination) describeFindings(findings []readback.Finding) Result {
	const mostLines = 6

	rank := func(f readback.Finding) (rank int) {
		if !e.isProven(f) {
			rank += 2
		}
		if e.causeOfFinding(f) != "" {
			rank++
		}
		return rank
	}

	ranked := make([][]readback.Finding, 4)
	for _, f := range findings {
		at := rank(f)
		ranked[at] = append(ranked[at], f)
	}
	findings = slices.Concat(ranked...)

	first := findings[0]
	result := Result{Verdict: reports.Fail, Code: cmp.Or(e.causeOfFinding(first), first.Code), Evidence: first.Evidence}
	result.Symptoms = e.symptomsOf(findings)

	// One defect can show in many items, and must not push the other defects out of the reason.
	items := map[int]bool{}
	kinds := map[string]bool{}
	var lines []string
	more := 0
	for _, f := range findings {
		kind := cmp.Or(e.causeOfFinding(f), readback.OperationOf(f.Write))

		switch {
		case items[f.Item.Number]:
		case !kinds[kind] && len(lines) < mostLines:
			lines = append(lines, e.describeFinding(f))
			kinds[kind] = true
		case rank(f) == rank(first): // the items of known defects would make a new defect look larger
			more++
		}
		items[f.Item.Number] = true
	}

	result.Reason = strings.Join(lines, "\n")
	if more > 0 {
		result.Reason += fmt.Sprintf("\nFurther items that are affected: %d", more)
	}
	return e.withCircumstances(result)
}

func (e examination) describeFinding(f readback.Finding) string {
	describeTime := func(t time.Duration) string {
		return fmt.Sprintf("%s (%s)", reports.Duration(t-e.Offset), e.Phase(t-e.Offset))
	}
	return f.Describe(readback.Words{Node: history.NodeName, Time: describeTime})
}

func (e examination) isProven(f readback.Finding) bool {
	return e.overloadBefore(Result{Evidence: f.Evidence}) == ""
}

// symptomsOf returns each symptom of the proven findings once, with its first finding as the example.
func (e examination) symptomsOf(findings []readback.Finding) (all []reports.Symptom) {
	proven := lists.Filter(findings, e.isProven)
	for _, alike := range lists.GroupBy(proven, e.symptomOf) {
		symptom := e.symptomOf(alike[0])
		symptom.Example = e.describeFinding(alike[0])
		symptom.IsLasting = slices.ContainsFunc(alike, func(f readback.Finding) bool { return f.IsLasting })

		symptom.Details = &reports.SymptomDetails{}
		for _, f := range alike {
			addViolation(symptom.Details, e.violationOf(f))
		}
		all = append(all, symptom)
	}
	return all
}

func (e examination) violationOf(f readback.Finding) reports.Violation {
	s := e.explainFinding(f).signature
	v := reports.Violation{Signature: s, Example: e.describeFinding(f), Items: []int{f.Item.Number}, Recipe: f.Item.Recipe, ServerError: e.serverError(s)}
	if len(f.Evidence) > 0 {
		v.Seq = f.Evidence[len(f.Evidence)-1].Seq
	}
	if v.Recipe.State != "" {
		v.Recipe.Read, _, _ = strings.Cut(f.Read, " ")
	}
	return v
}

// causeOfFinding returns the reason code of the first known defect that explains a finding, or "".
func (e examination) causeOfFinding(f readback.Finding) string { return e.explainFinding(f).cause() }

// symptomOf returns what an excuse for a finding must name.
//
// Many writes have the same read, so a known failure of one write would cover all others if the symptom had only that read. The write
// is left out if the finding has a known cause, or if the seed has chosen the write: a later run would then show another symptom.
func (e examination) symptomOf(f readback.Finding) reports.Symptom {
	s := e.explainFinding(f).addTo(reports.Symptom{Code: f.Code, Property: readback.OperationOf(f.Read)})

	s.Case = "durable data of the area " + f.Item.Area
	if f.Item.IsEphemeral {
		s.Case = "ephemeral data of the area " + f.Item.Area
	}

	if s.Cause == "" && f.IsInDescribedState {
		s.Property += " after " + readback.OperationOf(f.Write)
	}
	return s
}
