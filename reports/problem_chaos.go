package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// This file groups the violations of a chaos run by their cause, across invariants, reads and scenarios.

// Sighting is a violation in one check.
type Sighting struct {
	Check, Scenario string
	Symptom         Symptom
	Violation       Violation
}

// SightingsOf returns the violations behind some symptoms of a check.
func SightingsOf(c CheckResult, symptoms []Symptom) (all []Sighting) {
	for _, s := range symptoms {
		for _, v := range s.Violations() {
			all = append(all, Sighting{Check: c.ID, Scenario: c.Area, Symptom: s, Violation: v})
		}
	}
	return all
}

// Kind is equal for the sightings of one known defect, and otherwise for those that have the same data wrong in the same way.
func (s Sighting) Kind() string { return cmp.Or(s.Symptom.Cause, s.Violation.Signature.statement("")) }

// NeedsNoFault reports whether the violation has begun before the first fault of its scenario.
func (s Sighting) NeedsNoFault() bool { return !s.Violation.Signature.Fault.Has(FaultAny) }

// chaosProblems returns a problem for each cause, and the checks that also have symptoms without a signature.
func (r *Run) chaosProblems(checks []CheckResult) (problems []Problem, others []CheckResult) {
	var sightings []Sighting
	for _, c := range checks {
		lacksSignature := func(s Symptom) bool { return len(s.Violations()) == 0 }
		own := SightingsOf(c, c.UnexcusedSymptoms)
		sightings = append(sightings, own...)

		if len(own) == 0 || slices.ContainsFunc(c.UnexcusedSymptoms, lacksSignature) {
			c.UnexcusedSymptoms = lists.Filter(c.UnexcusedSymptoms, lacksSignature)
			others = append(others, c)
		}
	}

	// The first sighting of a problem gives its title and its evidence. If a node stays down, its failed requests explain the rest.
	isOther := func(s Sighting) bool {
		return !s.Violation.Signature.isOfNodeThatStaysDown() || !s.Violation.Signature.Wrong.Has(WrongFailure)
	}
	slices.SortStableFunc(sightings, func(a, b Sighting) int {
		return cmp.Or(
			lists.FalseFirst(isOther(a), isOther(b)),
			cmp.Compare(a.Violation.Signature.rankOfWrong(), b.Violation.Signature.rankOfWrong()),
			lists.FalseFirst(!a.NeedsNoFault(), !b.NeedsNoFault()),
			cmp.Compare(b.Symptom.Count, a.Symptom.Count))
	})

	groups := joinConsequences(lists.GroupBy(sightings, causeAmong(sightings)))
	for _, group := range groups {
		problems = append(problems, Problem{Title: titleOf(group), Checks: r.checksOf(group, checks, sightings), Sightings: group})
	}

	// A node that stays down shows none of its data.
	others = slices.DeleteFunc(others, func(c CheckResult) bool {
		isCause := func(s Sighting) bool { return s.Scenario == c.Area && s.Violation.Signature.isOfNodeThatStaysDown() }
		at := slices.IndexFunc(problems, func(p Problem) bool { return slices.ContainsFunc(p.Sightings, isCause) })
		if at < 0 || c.Verdict != Inconclusive || c.Code != CodeUnread || c.Obstacle != "" {
			return false
		}

		c.Blocked = true
		problems[at].Checks = append(problems[at].Checks, c)
		return true
	})
	return problems, others
}

func (s Signature) isOfNodeThatStaysDown() bool { return s.Given.Has(GivenNodeStaysDown) }

// causeAmong returns the function that names the cause of a sighting. The sightings must begin with the worst.
//
// One lost item shows in many reads: a list lacks it, and a summary has another count. So all reads of an item have the cause of its
// worst read. A failed snapshot can stop a Raft group, and then explains all that follows, unless that also shows without a fault.
func causeAmong(sightings []Sighting) func(Sighting) string {
	wider := kindsOfPartlyKnown(sightings)
	kindOfItem := func(s Sighting) string {
		if s.Symptom.Cause != "" || len(s.Violation.Items) == 0 {
			return cmp.Or(wider[s.Symptom.Cause], s.Kind())
		}

		// A violation can have several items, and the worse read of one must not hide what is wrong with the others.
		mildest := 0
		for _, item := range s.Violation.Items {
			mildest = max(mildest, slices.IndexFunc(sightings, func(other Sighting) bool {
				isOfItem := other.Check == s.Check && slices.Contains(other.Violation.Items, item)
				return isOfItem && other.Violation.Signature.Data == s.Violation.Signature.Data
			}))
		}
		return sightings[mildest].Kind()
	}

	needsNoFault := map[string]bool{}
	for _, s := range sightings {
		if s.NeedsNoFault() && !s.followsFailedSnapshot() {
			needsNoFault[kindOfItem(s)] = true
		}
	}

	return func(s Sighting) string {
		kind := kindOfItem(s)
		if s.followsFailedSnapshot() && !needsNoFault[kind] {
			return GivenFailedSnapshot
		}
		return kind
	}
}

// kindsOfPartlyKnown finds the known defects whose rules cover only some violations of a kind in one check, such as the short gaps but
// not the last one. It returns that kind by the reason code of the defect, so that the covered violations join the others.
func kindsOfPartlyKnown(sightings []Sighting) map[string]string {
	kinds := map[string]string{}
	for _, known := range lists.Filter(sightings, func(s Sighting) bool { return s.Symptom.Cause != "" }) {
		kind := known.Violation.Signature.statement("")
		if slices.ContainsFunc(sightings, func(other Sighting) bool { return other.Check == known.Check && other.Kind() == kind }) {
			kinds[known.Symptom.Cause] = kind
		}
	}
	return kinds
}

// consequences has the other data that a node gets wrong if it lacks some kind of data. Instances carry what operators have set and
// the results of health checks. What operators have set shows as settings of services and instances. A namespace counts its configurations.
//
// If the node that has taken a write lacks a subscriber or a listener, its answer is still the expected one. The node that has that
// client then seems to have one too many.
var consequences = map[string][]Signature{
	"persistent-instances": {{Data: "metadata", Wrong: "missing,stale"}, {Data: "health", Wrong: "extra,unhealthy"}},
	"metadata":             {{Data: "services", Wrong: "missing,values"}, {Data: "persistent-instances,ephemeral-instances", Wrong: AnyValues}},
	"configurations":       {{Data: "namespaces", Wrong: AnyValues}},
	"subscribers":          {{Data: "subscribers", Wrong: WrongExtra}},
	"listeners":            {{Data: "listeners", Wrong: WrongExtra}},
}

// joinConsequences appends each group to the group of the missing data that explains it. A consequence explains nothing in its turn.
func joinConsequences(groups [][]Sighting) (joined [][]Sighting) {
	isConsequence := func(group []Sighting) bool {
		return slices.ContainsFunc(groups, func(cause []Sighting) bool { return explains(cause, group) })
	}
	causeOf := func(group []Sighting) int {
		return slices.IndexFunc(groups, func(cause []Sighting) bool { return explains(cause, group) && !isConsequence(cause) })
	}

	for i, cause := range groups {
		if causeOf(cause) < 0 {
			own := lists.Filter(groups, func(group []Sighting) bool { return causeOf(group) == i })
			joined = append(joined, slices.Concat(cause, slices.Concat(own...)))
		}
	}
	return joined
}

// explains reports whether a group of sightings follows from another group, whose data is missing. Missing data also looks outdated or
// unhealthy at times, and its requests can fail. A group that also shows without that loss has a cause of its own.
func explains(cause, group []Sighting) bool {
	lost := cause[0].Violation.Signature
	hasOwnCause := group[0].followsFailedSnapshot() || group[0].Violation.Signature.isOfNodeThatStaysDown()
	if !lost.Wrong.Has(WrongMissing) || cause[0].Symptom.Cause != "" || hasOwnCause {
		return false
	}

	data := cmp.Or(lost.Data.List()...)
	milder := Signature{Data: Words(data), Wrong: WordsOf(WrongStale, WrongHealth, WrongFailure)}
	canFollow := slices.ContainsFunc(slices.Concat(consequences[data], []Signature{milder}), func(rule Signature) bool {
		rule.Nodes = AllNodes
		rule.Lasts = ForGood
		return rule.Covers(group[0].Violation.Signature)
	})

	showsAlone := slices.ContainsFunc(group, func(s Sighting) bool {
		return !slices.ContainsFunc(cause, func(other Sighting) bool { return other.Scenario == s.Scenario })
	})
	needsSameFaults := slices.ContainsFunc(cause, Sighting.NeedsNoFault) == slices.ContainsFunc(group, Sighting.NeedsNoFault)

	return canFollow && !showsAlone && needsSameFaults
}

func (s Sighting) followsFailedSnapshot() bool {
	return s.Violation.Signature.Given.Has(GivenFailedSnapshot)
}

// titleOf returns a sentence such as "After a restart from a Raft snapshot, a node lacks persistent instances".
func titleOf(sightings []Sighting) string {
	// The consequences of a loss can show at other nodes, to which the fault has done less.
	group := lists.Filter(sightings, func(s Sighting) bool { return s.Kind() == sightings[0].Kind() })

	first := group[0].Violation.Signature
	all := func(holds func(Sighting) bool) bool { return len(lists.Filter(group, holds)) == len(group) }

	var properties []string
	for _, s := range group {
		properties = append(properties, s.Violation.Signature.Wrong.List()...)
	}
	statement := first.statement(listOr(lists.Unique(properties), "properties"))

	switch {
	case all(Sighting.followsFailedSnapshot):
		return "After a failed Raft snapshot, " + statement
	case slices.ContainsFunc(group, Sighting.NeedsNoFault):
		return "Even without a fault, " + statement
	}

	common := slices.IndexFunc(faultPhrases, func(f faultPhrase) bool {
		return all(func(s Sighting) bool { return s.Violation.Signature.Fault.Has(f.word) })
	})
	return faultPhrases[common].text + ", " + statement
}

// faultPhrase begins the title of a problem in which all violations have a word of Signature.Fault.
type faultPhrase struct{ word, text string }

// faultPhrases begin with the fault that does the most to a node.
var faultPhrases = []faultPhrase{
	{FaultErase, "After a start without its data"},
	{FaultOwnSnapshot, "After a restart from a Raft snapshot"},
	{FaultLeaderSnapshot, "After catching up by a Raft snapshot"},
	{FaultRestart, "After its restart"},
	{FaultRestartOfAny, "After a restart in the cluster"},
	{FaultSeparation, "After nodes have lost each other"},
	{FaultOfDatabase, "After a fault of the database"},
	{FaultOfConnections, "After connections of gRPC clients have broken"},
	{FaultAny, "After faults"},
}

// RankOfFault is smaller for a fault that does more to the wrong node.
func (s Signature) RankOfFault() int {
	at := slices.IndexFunc(faultPhrases, func(f faultPhrase) bool { return s.Fault.Has(f.word) })
	if at < 0 {
		return len(faultPhrases)
	}
	return at
}

// rankOfWrong is the index of the worst word in WrongWords. Other values of properties come last.
func (s Signature) rankOfWrong() int {
	at := slices.IndexFunc(WrongWords, s.Wrong.Has)
	if at < 0 {
		return len(WrongWords)
	}
	return at
}

// nounsOfData has the kinds of data whose word is no plain English.
var nounsOfData = map[string]string{
	"metadata": "what operators have set", "history": "rows of configuration history", "accounts": "users, roles or permissions",
	"compare-and-set": "contended configurations", "requests": "its state", "server-state": "its state", "apis": "open APIs",
}

// statement says what is wrong. It names the properties if no word of WrongWords applies.
func (s Signature) statement(properties string) string {
	kind := cmp.Or(s.Data.List()...)
	data := cmp.Or(nounsOfData[kind], strings.ReplaceAll(kind, "-", " "))
	subject := cmp.Or(map[Words]string{RequestSubscribe: "a subscriber", RequestListen: "a listener"}[s.Read], "a node")

	switch {
	case s.isOfNodeThatStaysDown():
		return "a node does not come back"
	case s.Wrong.Has(WrongForeign):
		return fmt.Sprintf("%s has %s with values that nobody has written", subject, data)
	case s.Wrong.Has(WrongMissing):
		return fmt.Sprintf("%s lacks %s", subject, data)
	case s.Wrong.Has(WrongExtra) && s.Data.Has("health"):
		return "a node lists persistent instances as healthy that answer no check"
	case s.Wrong.Has(WrongExtra):
		return fmt.Sprintf("%s has %s that should be gone", subject, data)
	case s.Wrong.Has(WrongNotShown):
		return fmt.Sprintf("a node acknowledges a change of %s, and does not show it", data)
	case s.Wrong.Has(WrongHealth):
		return fmt.Sprintf("%s takes live %s for unhealthy", subject, data)
	case s.Wrong.Has(WrongStale):
		return fmt.Sprintf("%s has old values of %s", subject, data)
	case s.Wrong.Has(WrongFailure):
		return fmt.Sprintf("%ss of %s fail", s.Read, data)
	}
	return fmt.Sprintf("a node has %s with other values: %s", data, properties)
}

// kindsOfSightings has a line for each kind of violation and fault, with the first scenario that has it.
func (p Problem) kindsOfSightings() (lines []string) {
	kindAndFault := func(s Sighting) string {
		if s.Symptom.Cause != "" {
			return s.Symptom.Cause
		}
		return fmt.Sprint(s.Kind(), s.Violation.Signature.RankOfFault())
	}

	for _, alike := range lists.GroupBy(p.Sightings, kindAndFault) {
		lines = append(lines, fmt.Sprintf("in %s: %s", alike[0].Scenario, plaintext.Line(alike[0].Violation.Example)))
	}
	return lines
}
