package explore

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	// prefix begins the ids of all checks.
	prefix = "explore."
	// Scenario is the id of the only scenario.
	Scenario = prefix + "sequences"
	// coverageCheck keeps a run from passing that has compared nothing useful.
	coverageCheck = prefix + "sequences.compared"
)

func checkID(s sequence.Step) string { return prefix + s.ID() }

// CheckIDs returns the ids of all differences that a run can find.
func CheckIDs() (ids []string) {
	for _, op := range sequence.Operations() {
		for _, v := range op.APIs {
			for _, property := range view.Properties() {
				ids = append(ids, checkID(sequence.Step{Do: op.Name, API: v.Name})+"."+property)
			}
		}
	}
	return ids
}

// Run explores as the one scenario of a session, whose plan it sets. The checks depend on what the scenario has found, so the sink
// gets the log at the end.
func Run(ctx context.Context, session engine.Session[*fixtures.Target], o Options) (*reports.Log, error) {
	var statements []reports.Statement
	var confirmation *reports.Confirmation
	scenario := engine.Scenario[*fixtures.Target]{
		ID: Scenario, Description: "Both servers get the same sequences of requests.", Class: engine.Shared,
		Duration: o.Budget, Waiting: 2 * examinationTime,
		Run: func(ctx context.Context, _ *fixtures.Target, rec *engine.Recorder) error {
			e, err := explore(ctx, o)
			if err != nil {
				return engine.Untestable("%w", err)
			}
			statements = e.statements()
			confirmation = e.confirmation()
			return e.record(rec)
		},
	}
	suite := engine.Suite[*fixtures.Target]{Area: "explore", Scenarios: []engine.Scenario[*fixtures.Target]{scenario}, Checks: checksOf(nil)}
	selection := engine.Options{Seed: o.Seed}
	plan, err := engine.NewPlan([]engine.Suite[*fixtures.Target]{suite}, selection)
	if err != nil {
		return nil, err
	}
	sink := session.Sink
	session.Plan = plan
	session.Sink = nil
	log, err := engine.Run(ctx, session)
	if err != nil {
		return nil, err
	}
	log.Header.Selection = session.Header.Selection
	log.Statements = statements
	log.End.Confirmation = confirmation
	log.Expectations = expectationsOf(resultsIn(log.Events), o.Expectations)
	log = Evaluate(log)
	if sink == nil {
		return log, nil
	}
	for _, record := range log.Records() {
		if err := sink.Write(record); err != nil {
			return nil, err
		}
	}
	return log, nil
}

// result is a fact in the log: the outcome of the comparisons for one check.
type result struct {
	ID       string            `json:"id"`
	Area     string            `json:"area"`
	Verdict  reports.Verdict   `json:"verdict"`
	Code     string            `json:"code,omitempty"`
	Reason   string            `json:"reason"`
	Obstacle reports.Obstacle  `json:"obstacle,omitempty"`
	Symptoms []reports.Symptom `json:"symptoms,omitempty"`
	// Sentence is what the check is about.
	Sentence string `json:"sentence"`
	// Cause is the same for the differences of one finding, and Headline describes it.
	Cause    string `json:"cause,omitempty"`
	Headline string `json:"headline,omitempty"`
	// Again is the argument of the command that repeats a finding.
	Again string `json:"again,omitempty"`
	// Evidence is the number of events before this one that show the difference.
	Evidence int `json:"evidence,omitempty"`

	events []reports.Event
}

const resultFact = "result"

func resultsIn(events []reports.Event) (results []result) {
	for i, e := range events {
		var r result
		if e.Kind == reports.KindFact && e.Name == resultFact && json.Unmarshal(e.Data, &r) == nil {
			r.events = events[i-min(max(r.Evidence, 0), i) : i]
			results = append(results, r)
		}
	}
	return results
}

// checksOf returns a check for each result. Without results, it returns the one that says why the scenario has none.
func checksOf(results []result) (checks []engine.Check) {
	if len(results) == 0 {
		results = []result{{ID: coverageCheck, Verdict: reports.NotRun, Sentence: coverageSentence, Cause: Scenario}}
	}
	for _, r := range results {
		checks = append(checks, engine.Check{
			ID: r.ID, Requirement: r.Cause, Scenarios: []string{Scenario},
			WithFaults: true, // the repetitions have allowed for slow answers
			Rule:       engine.Rule{Description: r.Sentence, Violation: r.Headline, Level: reports.Must, Applies: true},
			Verify: func(_ gomega.Gomega, h engine.History) {
				h.AddEvidence(r.events...)
				h.ReportSymptoms(r.Symptoms)
				h.DecideAs(reports.Result{Verdict: r.Verdict, Code: r.Code, Reason: r.Reason, Obstacle: r.Obstacle})
			},
		})
	}
	return checks
}

// Evaluate returns a log with the checks and results that its events have.
func Evaluate(log *reports.Log) *reports.Log {
	results := resultsIn(log.Events)
	evaluated := engine.EvaluateLog(checksOf(results), log, engine.LatenessPolicy{})
	for i := range evaluated.Plan.Checks {
		planned := &evaluated.Plan.Checks[i]
		planned.Again = fmt.Sprintf("--seed %d", log.Header.Seed)
		if i < len(results) {
			planned.Area = results[i].Area
			planned.Again = cmp.Or(results[i].Again, planned.Again)
		}
	}
	return evaluated
}

// expectationsOf returns an expectation for each result that the file of the user allows. A sample of sequences cannot show that
// a difference is gone, so no expectation becomes stale.
func expectationsOf(results []result, known []reports.Expectation) (expectations []reports.Expectation) {
	for _, r := range results {
		c := reports.CheckResult{ID: r.ID, Verdict: r.Verdict, Code: r.Code, Symptoms: r.Symptoms}
		if r.ID == coverageCheck || (r.Verdict != reports.Fail && r.Verdict != reports.Undeclared) || !decision.IsKnown(c, known) {
			continue
		}

		first := known[slices.IndexFunc(known, func(x reports.Expectation) bool { return x.Covers(r.ID) })]
		expectations = append(expectations, reports.Expectation{Check: r.ID, Reason: first.Reason, Link: first.Link})
	}
	return expectations
}

// record writes the results, each after its evidence.
func (e *explorer) record(rec *engine.Recorder) error {
	for _, r := range e.operationResults() {
		rec.Fact(resultFact, r)
	}
	causes := map[string]result{}
	for _, f := range e.findings {
		file, err := e.save(f)
		if err != nil {
			return err
		}
		if _, isKnown := causes[f.cause()]; !isKnown {
			causes[f.cause()] = result{Cause: f.ids[0], Headline: headline(f.attempt, f.ids[0])}
		}
		for _, id := range f.ids {
			r := e.differenceResult(f, id, file)
			r.Cause = causes[f.cause()].Cause
			r.Headline = causes[f.cause()].Headline
			r.Evidence = e.recordEvidence(rec, f.attempt, f.differences[id].Step)
			rec.Fact(resultFact, r)
		}
	}
	return nil
}

// recordEvidence writes the exchanges of the sequence with the target, and both answers to the step that differs. It returns their number.
func (e *explorer) recordEvidence(rec *engine.Recorder, a *attempt, differing int) (count int) {
	write := func(server string, r *recording, step int) {
		event := r.events[step]
		at := func(d time.Duration) time.Time { return r.start.Add(d) }
		var data any
		if event.Data != nil {
			data = event.Data
		}
		name := strings.TrimSpace(server + " " + a.steps[step].Do + " " + a.steps[step].With[sequence.Caller])
		rec.Record(event.Kind, name, at(event.Sent), at(event.Received), data)
		count++
	}
	for step := range min(differing, len(a.sequence)) {
		write("", a.target, step)
	}
	write("other server:", a.other, differing)
	write("target:", a.target, differing)
	return count
}
