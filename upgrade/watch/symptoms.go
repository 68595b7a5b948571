package watch

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// examineStep returns the result of one step, with all symptoms of a failure.
func (c Check) examineStep(r *Record, s Stop) invariant.Result {
	found := c.examine(r, s)
	if found.Verdict == reports.Fail && c.symptoms != nil {
		found.Symptoms = distinct(c.symptoms(r, s))
	}
	return found
}

// symptomsOfSteps joins the symptoms of the steps that have failed, so that the first failure hides no later failure.
func symptomsOfSteps(results []invariant.Result) (all []reports.Symptom) {
	for _, found := range results {
		if found.Verdict == reports.Fail {
			all = append(all, found.Observed()...)
		}
	}
	return distinct(all)
}

func distinct(symptoms []reports.Symptom) (all []reports.Symptom) {
	for _, s := range symptoms {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

func symptomsOfData(_ *Record, s Stop) []reports.Symptom {
	all := slices.Clone(s.DataSymptoms)
	if len(all) == 0 { // logs up to release 0.6.0 have only the first changes
		all = symptomsIn(s.Data.Of(isData))
	}

	for _, edited := range symptomsIn(s.Edited) {
		all = append(all, reports.Symptom{Code: edited.Code, Case: "edited " + edited.Case, Count: edited.Count})
	}
	if s.ManyRepublished {
		all = append(all, reports.Symptom{Code: "republished"})
	}
	return all
}

func symptomsOfKind(kind snapshot.Kind) func(*Record, Stop) []reports.Symptom {
	return func(_ *Record, s Stop) []reports.Symptom {
		return symptomsIn(s.Data.Of(func(k snapshot.Kind) bool { return k == kind }))
	}
}

// symptomsIn counts the wrong data by its kind. It names each wrong switch and each wrong access, because those are not alike.
func symptomsIn(d compare.Diff) (all []reports.Symptom) {
	counts := map[reports.Symptom]int{}
	add := func(code string, kind snapshot.Kind, name string, count int) {
		s := reports.Symptom{Code: code, Case: name}
		if isData(kind) {
			s.Case = string(kind)
			counts[s] += count
		}
		all = append(all, s)
	}

	for _, c := range d.Changes {
		switch {
		case !c.IsLoss():
		case c.How == snapshot.Missing:
			add("lost", c.Kind, c.Name, c.Count)
		default:
			add("changed", c.Kind, c.Name, c.Count)
		}
	}

	seen := map[snapshot.Key]bool{} // several nodes can differ in one item
	for _, each := range d.DisagreedAfter {
		key := snapshot.Key{Kind: snapshot.Kind(each.Kind), Namespace: each.Namespace, Name: each.Name, Member: each.Member}
		if !seen[key] {
			add("disagree", key.Kind, key.Name, 1)
		}
		seen[key] = true
	}

	for _, u := range d.NewlyUnread() {
		all = append(all, reports.Symptom{Code: "unreadable", Case: u.Part})
	}

	all = distinct(all)
	for i, s := range all {
		if count := counts[s]; count > 0 {
			all[i].Count = count
			all[i].Total = max(count, d.Compared[snapshot.Kind(s.Case)])
		}
	}
	return all
}

func symptomsOfGroups(r *Record, s Stop) (all []reports.Symptom) {
	names := s.Groups.stoppedSince(r.Start.Groups.Stopped)
	if r.Cleaned != nil {
		names = append(names, r.Cleaned.stoppedSince(r.Start.Groups.Stopped)...)
	}

	for _, name := range names {
		all = append(all, reports.Symptom{Code: "stopped", Case: name})
	}
	return all
}

func symptomsOfMode(_ *Record, s Stop) (all []reports.Symptom) {
	if slices.ContainsFunc(s.Nodes, Node.isIn1xMode) {
		all = append(all, reports.Symptom{Code: "1x-mode"})
	}
	if len(s.Stranded) > 0 {
		all = append(all, reports.Symptom{Code: "one-model", Count: len(s.Stranded)})
	}
	return all
}

func symptomsOfClientAPIs(_ *Record, s Stop) (all []reports.Symptom) {
	for _, a := range s.closedAPIs() {
		all = append(all, reports.Symptom{Code: "closed", Case: served.DescribeAPI(a)})
	}
	return all
}

func symptomsOfMonitoring(_ *Record, s Stop) (all []reports.Symptom) {
	for _, e := range s.brokenEndpoints() {
		all = append(all, reports.Symptom{Code: "closed", Case: e.Name})
	}
	return all
}

// symptomsOfChecks puts the id of its conformance check into each symptom.
func symptomsOfChecks(failed []reports.CheckResult) (all []reports.Symptom) {
	for _, c := range failed {
		for _, s := range c.Observed() {
			s.Case = strings.TrimSpace(c.ID + " " + s.Case)
			all = append(all, s)
		}
	}
	return all
}
