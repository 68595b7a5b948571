package invariant

import (
	"cmp"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// CaseTemporary is the case of a symptom of listeners that has ended before the scenario did.
const CaseTemporary = "temporary"

// Observed returns the symptoms of a result that has failed or is inconclusive, and otherwise none.
func (r Result) Observed() []reports.Symptom {
	if r.Verdict != reports.Fail && r.Verdict != reports.Inconclusive {
		return nil
	}
	return reports.Result{Code: r.Code, Symptoms: r.Symptoms}.Observed()
}

// tally has what was seen of each symptom.
type tally map[reports.Symptom]*seen

type seen struct {
	// items show the symptom. Their value is true if they show it until the end.
	items   map[item]bool
	details reports.SymptomDetails
}

// add gives the symptom the cause of an anomaly. proof is the operation that shows the violation.
func (t tally) add(e examination, s reports.Symptom, a history.Anomaly, proof history.Wrong) {
	x := e.explainAnomaly(a)
	s = x.addTo(s)
	if t[s] == nil {
		t[s] = &seen{items: map[item]bool{}}
	}

	t[s].items[itemOf(a)] = t[s].items[itemOf(a)] || a.Lasting
	addViolation(&t[s].details, reports.Violation{
		Signature: x.signature, Example: e.describe(a, proof).Reason, Seq: proof.Answer.Seq, ServerError: e.serverError(x.signature),
	})
}

func itemOf(a history.Anomaly) item { return item{a.First().Name, a.Key} }

// symptoms counts only the data that is wrong for good, because the number of late items depends on chance.
func (t tally) symptoms() (all []reports.Symptom) {
	for s, found := range t {
		if slices.Contains([]string{Lost, Resurrected, PresentButRefused}, s.Code) {
			s.Count = len(found.items)
		}
		s.IsLasting = slices.Contains(slices.Collect(maps.Values(found.items)), true)
		s.Details = &found.details
		all = append(all, s)
	}

	slices.SortFunc(all, func(a, b reports.Symptom) int {
		return cmp.Or(b.Count-a.Count, cmp.Compare(a.Code, b.Code), cmp.Compare(a.Case, b.Case), cmp.Compare(a.Cause+a.OtherCauses, b.Cause+b.OtherCauses))
	})
	return all
}

// symptoms returns all kinds of violations of a rule about anomalies, where find describes only the first violation. It leaves out what
// an overload of the test machine can explain.
func (r rule) symptoms(e examination) []reports.Symptom {
	found := tally{}
	isOverloaded := Overload(e.History) != ""
	isProven := func(o history.Wrong) bool {
		return !isOverloaded && e.overloadBefore(Result{Evidence: []*reports.Event{o.Event}}) == ""
	}

	var inSets map[item]bool
	if r.keepsData {
		inSets = r.countSets(e, found, isProven)
	}

	for _, a := range e.Anomalies {
		if !e.concerns(a.First().Entry) || (a.Lasting && inSets[itemOf(a)]) {
			continue
		}
		if proof, isForbidden := r.forbids(e, a); isForbidden && isProven(proof) {
			found.add(e, reports.Symptom{Code: codeOf(a), Case: caseOf(a)}, a, proof)
		}
	}
	return found.symptoms()
}

// countSets adds the wrong items of the sets to a tally, and returns them.
func (r rule) countSets(e examination, found tally, isProven func(history.Wrong) bool) map[item]bool {
	wrong := map[item]bool{}
	for _, set := range e.Sets(e.History) {
		if !slices.Contains(e.kinds, set.Kind) {
			continue
		}

		for code, items := range set.Wrong {
			for _, key := range slices.Sorted(maps.Keys(items)) {
				anomalies := items[key]
				isTimeless := len(anomalies) == e.Nodes || slices.Contains(timeless, code)
				for _, a := range anomalies {
					wrong[itemOf(a)] = true
					if isTimeless || isProven(a.Operations[len(a.Operations)-1]) {
						found.add(e, reports.Symptom{Code: code, Case: "added items", Total: set.total(code)}, a, a.Operations[len(a.Operations)-1])
					}
				}
			}
		}
	}
	return wrong
}

// total returns how many items could be wrong in one way, or 0 if that is not known. A failed write can add to them.
func (s Set) total(code string) int {
	switch code {
	case Lost:
		return max(s.Acknowledged-s.Deleted, len(s.Wrong[code]))
	case Resurrected:
		return max(s.Deleted, len(s.Wrong[code]))
	}
	return 0
}

func codeOf(a history.Anomaly) string {
	if a.Lasting && a.Symptom == history.Missing {
		return Lost
	}
	return string(a.Symptom)
}

// caseOf says what an anomaly concerns. It names no node or subject, because chance decides about those.
func caseOf(a history.Anomaly) string {
	o := a.First()
	data := "durable data"
	if slices.Contains(ephemeral, o.Kind) {
		data = "ephemeral instances"
	}

	switch {
	case o.Outcome != history.OK && o.IsWrite():
		return "writes of " + data
	case o.Outcome != history.OK:
		return "reads"
	case o.Kind == history.Configurations && !isOfNode(o.Entry) && !a.Lasting:
		return CaseTemporary
	case o.Kind == history.SDKInstances:
		return string(history.GRPCInstances)
	case o.Kind == history.APIs:
		return a.Key
	}
	return string(o.Kind)
}
