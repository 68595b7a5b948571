package reports_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

const afterSnapshot = "any,restart,restart-of-any,start-from-snapshot"

// violating returns a symptom with one violation, which has some items of the read-back.
func violating(data, wrong, fault reports.Words, items ...int) reports.Symptom {
	v := reports.Violation{Signature: reports.Signature{Data: data, Wrong: wrong, Fault: fault, Read: "write"}, Example: string(data + " " + wrong), Items: items}
	return reports.Symptom{Code: "differs", Property: v.Example, Details: &reports.SymptomDetails{Violations: []reports.Violation{v}}}
}

func afterFailedSnapshot(s reports.Symptom) reports.Symptom {
	s.Details.Violations[0].Signature.Given = reports.GivenFailedSnapshot
	s.Details.Violations[0].ServerError = "the snapshot has failed"
	return s
}

func ofNodeThatStaysDown(s reports.Symptom) reports.Symptom {
	s.Details.Violations[0].Signature.Given = reports.GivenNodeStaysDown
	return s
}

func withCause(s reports.Symptom) reports.Symptom {
	s.Cause = "copy-expired"
	return s
}

func TestAFindingOfAChaosRunIsOneCause(t *testing.T) {
	type symptoms = []reports.Symptom
	const (
		persistent     = "persistent-instances"
		lacksInstances = "After a restart from a Raft snapshot, a node lacks persistent instances"
		lacksUpdates   = "After a restart from a Raft snapshot, a node lacks what operators have set"
		hasOtherWeight = "After a restart from a Raft snapshot, a node has persistent instances with other values: weight"
	)

	for name, c := range map[string]struct {
		scenarios []symptoms
		titles    []string
	}{
		"several reads of one item": {
			[]symptoms{{violating(persistent, "ipCount", afterSnapshot, 1), violating(persistent, "missing", afterSnapshot, 1, 2)}},
			[]string{lacksInstances},
		},
		"two items that are wrong in other ways": {
			[]symptoms{{violating(persistent, "weight", afterSnapshot, 3), violating(persistent, "missing", afterSnapshot, 1, 2)}},
			[]string{lacksInstances, hasOtherWeight},
		},
		"a read that is the worst of one of its items": {
			[]symptoms{{violating(persistent, "weight", afterSnapshot, 1, 3), violating(persistent, "missing", afterSnapshot, 1)}},
			[]string{lacksInstances, hasOtherWeight},
		},
		"lost instances with all that they carry": {
			[]symptoms{{
				violating("metadata", "missing", afterSnapshot), violating(persistent+",health", "extra", "any"),
				violating(persistent, "failure", afterSnapshot), violating(persistent, "missing", afterSnapshot),
			}},
			[]string{lacksInstances},
		},
		"lost updates in several invariants": {
			[]symptoms{{violating(persistent, "weight", afterSnapshot, 1), violating("metadata", "missing", afterSnapshot)}},
			[]string{lacksUpdates},
		},
		"lost updates also where no instance is lost": {
			[]symptoms{
				{violating("metadata", "missing", afterSnapshot), violating(persistent, "missing", afterSnapshot)},
				{violating("metadata", "missing", afterSnapshot)},
			},
			[]string{lacksInstances, lacksUpdates},
		},
		"lost instances beside a lost weight": {
			[]symptoms{{
				violating("metadata", "missing", afterSnapshot), violating(persistent, "missing", afterSnapshot, 1),
				violating(persistent, "weight", afterSnapshot, 2),
			}},
			[]string{lacksInstances, hasOtherWeight},
		},
		"a loss without a fault beside a loss that needs one": {
			[]symptoms{{violating("metadata", "missing", afterSnapshot), violating(persistent, "missing", "")}},
			[]string{"Even without a fault, a node lacks persistent instances", lacksUpdates},
		},
		"several scenarios": {
			[]symptoms{{violating(persistent, "missing", afterSnapshot)}, {violating(persistent, "missing", "any,restart")}},
			[]string{"After its restart, a node lacks persistent instances"},
		},
		"also without a fault": {
			[]symptoms{{violating("subscribers", "missing", afterSnapshot, 1)}, {violating("subscribers", "missing", "", 1)}},
			[]string{"Even without a fault, a node lacks subscribers"},
		},
		"subscribers that some nodes lack, and others have": {
			[]symptoms{{violating("subscribers", "missing", "", 1), violating("subscribers", "extra", "", 2)}},
			[]string{"Even without a fault, a node lacks subscribers"},
		},
		"a known defect covers a part of the violations of a check": {
			[]symptoms{
				{withCause(violating(persistent, "missing", afterSnapshot)), violating(persistent, "missing", afterSnapshot)},
				{withCause(violating(persistent, "missing", afterSnapshot))},
			},
			[]string{lacksInstances},
		},
		"a known defect looks like the violations of another check": {
			[]symptoms{{withCause(violating(persistent, "missing", afterSnapshot))}, {violating(persistent, "missing", afterSnapshot)}},
			[]string{lacksInstances, lacksInstances},
		},
		"a node that stays down beside a loss at the other nodes": {
			[]symptoms{{
				ofNodeThatStaysDown(violating("members", "missing", afterSnapshot)), violating(persistent, "missing", afterSnapshot),
				ofNodeThatStaysDown(violating(persistent, "failure", afterSnapshot)), ofNodeThatStaysDown(violating("configurations", "failure", afterSnapshot)),
			}},
			[]string{"After a restart from a Raft snapshot, a node does not come back", lacksInstances},
		},
		"a failed snapshot beside a defect that needs no fault": {
			[]symptoms{
				{
					afterFailedSnapshot(violating(persistent, "failure", afterSnapshot)), afterFailedSnapshot(violating(persistent, "missing", afterSnapshot)),
					afterFailedSnapshot(violating("subscribers", "missing", afterSnapshot)),
				},
				{violating("subscribers", "missing", "")},
			},
			[]string{"After a failed Raft snapshot, a node lacks persistent instances", "Even without a fault, a node lacks subscribers"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			log := chaosLog(c.scenarios...)

			var titles []string
			for _, f := range decision.Assemble(log).Findings {
				titles = append(titles, f.Title)
			}
			g.Expect(titles).To(ConsistOf(c.titles))
			g.Expect(validate(t, rendered(t, "report.json", log))).To(Succeed())
		})
	}
}

func TestTheErrorOfAServerIsTheFirstEvidence(t *testing.T) {
	run := decision.Assemble(chaosLog([]reports.Symptom{afterFailedSnapshot(violating("services", "missing", afterSnapshot))}))

	NewWithT(t).Expect(run.Problems()[0].Checks[0].Reason).To(HavePrefix("the snapshot has failed\n"))
}

func TestAFindingShowsNoKnownFailureAsItsEvidence(t *testing.T) {
	const seqOfKnown, seqOfNew = 7, 8
	known, fresh := violating("services", "extra", ""), violating("subscribers", "missing", "")
	known.Details.Violations[0].Seq = seqOfKnown
	fresh.Details.Violations[0].Seq = seqOfNew

	for _, c := range []struct {
		reason       string
		seq          int
		wantReason   string
		wantEvidence int
	}{
		{"subscribers missing\nservices extra\nnode 1 has crashed", seqOfNew, "subscribers missing\nnode 1 has crashed", 1},
		{"services extra\nnode 1 has crashed", seqOfKnown, "subscribers missing\nnode 1 has crashed", 0},
		{"services extra\nsubscribers missing", seqOfNew, "subscribers missing", 1}, // one answer has shown both
	} {
		run := reports.Run{Kind: reports.ChaosRun, Checks: []reports.CheckResult{{
			ID: "chaos.read-back.steady", Verdict: reports.Fail, Reason: c.reason, Evidence: []reports.Evidence{{Seq: c.seq}},
			Symptoms: []reports.Symptom{known, fresh}, UnexcusedSymptoms: []reports.Symptom{fresh},
		}}}
		run.Checks[0].Expectation.Status = reports.Unexpected

		shown := run.Problems()[0].Checks[0]
		NewWithT(t).Expect(shown.Reason).To(Equal(c.wantReason))
		NewWithT(t).Expect(shown.Evidence).To(HaveLen(c.wantEvidence))
	}
}

func TestTheExampleOfAFindingShowsWhatItsTitleSays(t *testing.T) {
	replaced, lost := withCause(violating("services", "extra", "", 1)), withCause(violating("services", "missing", "", 1))
	replaced.Details.Violations[0].Seq = 7

	for _, symptoms := range [][]reports.Symptom{{replaced, lost}, {replaced, lost, violating("switches", "stale", "", 2)}} {
		run := reports.Run{Kind: reports.ChaosRun, Checks: []reports.CheckResult{{
			ID: "chaos.read-back.steady", Verdict: reports.Fail, Reason: "services extra", Evidence: []reports.Evidence{{Seq: 7}},
			Symptoms: symptoms, UnexcusedSymptoms: symptoms, Expectation: reports.Standing{Status: reports.Unexpected},
		}}}

		g := NewWithT(t)
		finding := run.Problems()[0]
		g.Expect(finding.Title).To(HaveSuffix("lacks services"))
		g.Expect(finding.Checks[0].Reason).To(Equal("services missing\nservices extra"))
		g.Expect(finding.Checks[0].Evidence).To(HaveLen(1))
	}
}

func TestFindingsOfOneCheckHaveTheirOwnCounts(t *testing.T) {
	const check = "chaos.read-back.a"
	copies := map[string]reports.CopiedFinding{
		"services":    {New: reports.Frequency{Shown: 24, Of: 24}, Old: reports.Frequency{Shown: 1, Of: 24}},
		"subscribers": {New: reports.Frequency{Shown: 21, Of: 24}, Old: reports.Frequency{Of: 24}},
		"listeners":   {New: reports.Frequency{Of: 24}},
	}

	var symptoms []reports.Symptom
	confirmation := reports.Confirmation{Suspects: []reports.Suspect{
		{Check: check, Decision: reports.DecisionFailed, New: copies["subscribers"].New, Old: copies["subscribers"].Old},
	}}
	for data, c := range copies {
		c.Title, c.Scenario, c.Recipe = "Even without a fault, a node lacks "+data, "a", reports.Recipe{Write: data}
		confirmation.Copies = append(confirmation.Copies, c)

		s := violating(reports.Words(data), "missing", "", len(symptoms))
		s.Details.Violations[0].Recipe = c.Recipe
		symptoms = append(symptoms, s)
	}
	log := chaosLog(symptoms)
	log.End.Confirmation = &confirmation

	decided := map[reports.Words]string{}
	for _, p := range decision.Assemble(log).Problems() {
		decided[p.Sightings[0].Violation.Signature.Data] = p.Checks[0].Expectation.Decided
	}
	NewWithT(t).Expect(decided).To(Equal(map[reports.Words]string{
		"services": "failed: 24 of 24 times; old build 1 of 24", "subscribers": "failed: 21 of 24 times; old build 0 of 24", "listeners": "",
	}))
}

func TestAnEntryWithASignatureExcusesOnlyWhatItCovers(t *testing.T) {
	rule := reports.KnownSymptom{Code: "differs", Where: reports.Signature{Data: "services", Wrong: "extra"}}
	both := violating("services", "extra", "")
	both.Details.Violations = append(both.Details.Violations, violating("services", "missing", "").Violations()...)

	for name, c := range map[string]struct {
		symptom reports.Symptom
		exit    int
	}{
		"the same violation": {violating("services", "extra", ""), reports.ExitExpected},
		"a further one":      {both, reports.ExitFailed},
		"no signature":       {reports.Symptom{Code: "differs"}, reports.ExitFailed},
	} {
		log := chaosLog([]reports.Symptom{c.symptom})
		log.Expectations = []reports.Expectation{{Check: "chaos.read-back", MayPass: true, Symptom: rule}}

		NewWithT(t).Expect(decision.Assemble(log).Exit).To(Equal(c.exit), name)
	}
}
