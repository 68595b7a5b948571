package chaos

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	missing    = string(history.Missing)
	stale      = string(history.Stale)
	notRemoved = string(history.NotRemoved)
	unhealthy  = string(history.NotHealthy)
)

// milderForms has the reason codes that the same defect can have in another run. For example, a later write can repair a loss,
// which then looks like a delay.
var milderForms = map[string][]string{
	invariant.Lost:        {missing, unhealthy, stale, notRemoved},
	invariant.Resurrected: {notRemoved},
	missing:               {unhealthy, stale},
	stale:                 {notRemoved},
	notRemoved:            {stale},
	"empty":               {invariant.EmptyAfterStart},
	"not-linearizable":    {invariant.LoserServed},
}

// KnownFailures returns the entries of an expectations file for the symptoms of a run that the given entries do not excuse.
//
// Races decide which scenario shows a defect. So the entries of a chaos run also cover similar scenarios, and let their checks pass.
func KnownFailures(run *reports.Run, scenarios []scenario.Scenario, before []fixtures.KnownFailure) (added []fixtures.KnownFailure) {
	known := (&fixtures.Expectations{Known: before}).Reports()
	for _, c := range run.Checks {
		// A part of the workload that is missing gets a declaration instead; see Unsupported.
		symptoms := slices.DeleteFunc(decision.Unexcused(c, known), func(s reports.Symptom) bool { return s.Code == invariant.PartLost })
		switch {
		case c.Verdict != reports.Fail || len(symptoms) == 0:
		case len(c.Symptoms) == 0:
			added = append(added, broadEntries(c, scenarios, slices.Concat(before, added))...)
		case run.Kind == reports.UpgradeRun:
			added = append(added, entryOfUpgrade(c))
		default:
			for _, s := range symptoms {
				for _, x := range excusesFor(c, s, scenarios) {
					added = x.addTo(added, c)
				}
			}
		}
	}
	return added
}

// Baseline returns expectations that excuse the failures of an earlier run as KnownFailures does, in the given scenarios.
func Baseline(earlier *reports.Run, scenarios []scenario.Scenario) []reports.Expectation {
	all := (&fixtures.Expectations{Known: KnownFailures(earlier, scenarios, nil)}).Reports()
	for i := range all {
		e := &all[i]
		e.Excuse = reports.ExcuseFailedInBaseline
		e.IsOnlyOrdinary = false // the earlier run has seen the failure, even if its release kept no symptoms
		e.Reason = "The baseline has this failure too: " + e.Reason
		if e.Symptom.Code == "" {
			e.Renewal = "To renew the baseline, test the last good build again: nacos-tck chaos run --out DIRECTORY"
		}
	}
	return all
}

// newEntry keeps the reason of a failure that was known before.
func newEntry(c reports.CheckResult, checks []string) fixtures.KnownFailure {
	k := fixtures.KnownFailure{Checks: checks, Verdict: reports.Fail, MayPass: true}
	k.Reason = "observed in " + c.Area + ": " + plaintext.Line(c.Cause())
	hadBroadEntry := c.Expectation.NewSymptoms != "" && c.Expectation.Reason != ""
	if c.Expectation.Excuse == reports.ExcuseKnownFailure || hadBroadEntry {
		k.Reason = c.Expectation.Reason
		k.Link = c.Expectation.Link
	}
	return k
}

// entryOfUpgrade must fail, because an upgrade has only one scenario.
func entryOfUpgrade(c reports.CheckResult) fixtures.KnownFailure {
	k := newEntry(c, []string{c.ID})
	k.MayPass = false

	for _, s := range c.Symptoms {
		k.Allow(decision.Known(s))
		for _, form := range otherForms(c, s) {
			k.Allow(form)
		}
	}
	return k
}

// excuse allows one symptom in some checks.
type excuse struct {
	checks  []string
	symptom reports.KnownSymptom
}

// excusesFor returns the excuses for a symptom, and for what follows from it.
func excusesFor(c reports.CheckResult, s reports.Symptom, scenarios []scenario.Scenario) (all []excuse) {
	if isUnseen(s) { // in another scenario, it would hide a node that has stopped answering
		return []excuse{{[]string{c.ID}, decision.Known(s)}}
	}

	sameFaults := withSameFaults(c, scenarios)
	similar := similarChecks(c, scenarios)

	own := excuse{similar, decision.Known(s)}
	isLostData := keepsData(c) && s.Count > 0
	if isLostData || c.Requirement == "chaos.availability" {
		own.checks = checksIn(sameFaults, c.Requirement)
	}
	if isLostData && own.symptom.Limit == 0 && len(sameFaults) > 0 { // only this scenario has lost all items
		all = append(all, excuse{[]string{c.ID}, own.symptom})
		own.symptom.Limit = s.Count
	}
	all = append(all, own)

	for _, form := range otherForms(c, s) {
		all = append(all, excuse{similar, form})
	}

	// A node that loses a change serves the older content again, and its listeners miss that change until the next change.
	if c.Requirement == "chaos.configurations" && s.Code == invariant.Lost {
		all = append(all,
			excuse{checksIn(sameFaults, "chaos.no-rollback"), reports.KnownSymptom{Code: "rollback"}},
			excuse{checksIn(sameFaults, "chaos.listeners"), reports.KnownSymptom{Code: stale, Case: invariant.CaseTemporary}},
		)
	}
	return all
}

// isUnseen reports whether a symptom of a failure only says that the run has not seen something else.
func isUnseen(s reports.Symptom) bool {
	return s.Code == invariant.Unread || s.Code == reports.NotExercised
}

// otherForms returns the symptoms that chance can make of a symptom of an invariant. None of them is a loss.
func otherForms(c reports.CheckResult, s reports.Symptom) (all []reports.KnownSymptom) {
	i, exists := invariantOf(c)
	if !exists {
		return nil
	}

	codes := milderForms[s.Code]
	name := s.Case
	switch {
	case i.KeepsData():
		codes = slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return code == unhealthy })
		name = string(i.Kinds[0])
	case i.Name == "listeners" && s.Count == 0: // a delay can reach the end of the scenario
		codes = append([]string{s.Code}, codes...)
		name = ""
	}

	for _, code := range codes {
		all = append(all, decision.Known(reports.Symptom{Code: code, Cause: s.Cause, Case: name}))
	}
	return all
}

// addTo adds the excuse to the entry with the same checks, or as a new entry.
func (x excuse) addTo(entries []fixtures.KnownFailure, c reports.CheckResult) []fixtures.KnownFailure {
	if len(x.checks) == 0 {
		return entries
	}

	at := slices.IndexFunc(entries, func(k fixtures.KnownFailure) bool { return slices.Equal(k.Checks, x.checks) })
	if at < 0 {
		at = len(entries)
		entries = append(entries, newEntry(c, x.checks))
	}

	entries[at].Allow(x.symptom)
	return entries
}

// similarChecks returns the checks in which a race can show the failure of a check. A cluster without faults does not exceed a time limit
// by chance, so a late recovery says nothing about such scenarios.
func similarChecks(c reports.CheckResult, scenarios []scenario.Scenario) []string {
	withFaults := slices.DeleteFunc(slices.Clone(scenarios), isWithoutFaults)
	hasNoFaults := slices.ContainsFunc(scenarios, func(s scenario.Scenario) bool { return s.Name == c.Area && isWithoutFaults(s) })

	if i, _ := invariantOf(c); hasNoFaults || !i.HasTimeLimits() {
		return []string{c.Requirement}
	}
	return checksIn(withFaults, c.Requirement)
}

func isWithoutFaults(s scenario.Scenario) bool { return len(scenario.Kinds(s.Steps)) == 0 }

// withSameFaults returns the scenarios that have all kinds of faults of the scenario of a check.
func withSameFaults(c reports.CheckResult, scenarios []scenario.Scenario) []scenario.Scenario {
	own := slices.IndexFunc(scenarios, func(s scenario.Scenario) bool { return s.Name == c.Area })
	if own < 0 {
		return nil // the faults of a scenario from another file are not known
	}

	kinds := scenario.Kinds(scenarios[own].Steps)
	return slices.DeleteFunc(slices.Clone(scenarios), func(s scenario.Scenario) bool {
		return slices.ContainsFunc(kinds, func(kind cluster.Kind) bool { return !scenario.Has(s.Steps, kind) })
	})
}

func checksIn(scenarios []scenario.Scenario, requirement string) (ids []string) {
	for _, s := range scenarios {
		ids = append(ids, requirement+"."+s.Name)
	}
	return ids
}

// invariantOf finds none for the checks that only an upgrade has.
func invariantOf(c reports.CheckResult) (_ invariant.Invariant, exists bool) {
	for _, i := range invariant.All() {
		if "chaos."+i.Name == c.Requirement {
			return i, true
		}
	}
	return invariant.Invariant{}, false
}

func keepsData(c reports.CheckResult) bool {
	i, _ := invariantOf(c)
	return i.KeepsData()
}
