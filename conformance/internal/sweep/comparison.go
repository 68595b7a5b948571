package sweep

import (
	"maps"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/reports"
)

// comparedEvent returns the name of the event with the reports.BaselineComparison of a check.
func comparedEvent(check string) string { return check + ", compared with the baseline" }

// comparisons returns what the cases of each check answer differently than the baseline.
func (col *collector) comparisons(cases []*testCase) map[string]*reports.BaselineComparison {
	byCheck := map[string]*reports.BaselineComparison{}
	for _, c := range cases {
		if !c.hasWholeAnswers() {
			continue
		}
		if byCheck[c.check()] == nil {
			byCheck[c.check()] = &reports.BaselineComparison{}
		}

		result := byCheck[c.check()]
		switch {
		case !col.isCompared(c):
			result.NotInBaseline++
		case col.decisions[c].missing > 0:
			result.Undecided++
		default:
			result.Compared++
			result.Differences = append(result.Differences, col.differences(c, result.Differences)...)
		}
	}

	for _, result := range byCheck {
		col.followRecordedCases(result.Differences)
	}
	return byCheck
}

// followRecordedCases finds the changes towards Nacos among the cases without a recording.
// Such a case must have the very change of a recorded case of its check, and no recorded case may move away from Nacos by that change.
func (col *collector) followRecordedCases(differences []reports.Difference) {
	type change struct{ cause, detail string }

	kinds := map[change][]reports.DifferenceKind{}
	for _, d := range differences {
		if len(col.run.recorded[d.Case]) > 0 {
			key := change{d.Cause, d.Detail}
			kinds[key] = append(kinds[key], d.Kind)
		}
	}

	for i, d := range differences {
		ofRecorded := kinds[change{d.Cause, d.Detail}]
		if slices.Contains(ofRecorded, reports.TowardsNacos) && !slices.Contains(ofRecorded, reports.ChangedBehaviour) {
			differences[i].Kind = reports.TowardsNacos
		}
	}
}

// differences returns a difference for each cause of the changes of a case. Only the first case of a check with a cause has the requests
// that create its data, because those are long.
func (col *collector) differences(c *testCase, earlier []reports.Difference) (all []reports.Difference) {
	decided := col.decisions[c]
	for _, change := range decided.changes {
		last := decided.proof[len(decided.proof)-1]
		d := c.differenceOf(change)
		d.Kind = col.kindOf(c, change, last)
		hasCause := func(other reports.Difference) bool { return other.Cause == d.Cause && other.Kind == d.Kind }
		if slices.ContainsFunc(all, hasCause) {
			continue
		}

		alike := slices.DeleteFunc(slices.Clone(decided.changes), func(other baseline.Change) bool {
			return other.Cause != d.Cause || col.kindOf(c, other, last) != d.Kind
		})
		d.Value = col.run.Baseline.Value(alike, wholeAnswers(decided.proof))

		// The reads of the effect can have been sent several times. The last of them have given the answers.
		reads := last.commands[len(last.commands)-len(last.whole.Reads):]
		d.Requests = []string{last.commands[last.request]}
		switch {
		case c.isSequence: // the steps before the changed answer can be writes
			d.Requests = append(d.Requests, reads[:change.Answer]...)
		case c.readsAllPages:
			d.Requests = append(d.Requests, reads...)
		case change.Answer > 0:
			d.Requests = append(d.Requests, reads[change.Answer-1])
		}
		if !slices.ContainsFunc(earlier, func(other reports.Difference) bool { return hasCause(other) && haveSameErrors(d, other) }) {
			d.Setup = slices.Concat(c.setupScript, last.commands[:last.request])
			d.HasSetup = true
		}
		all = append(all, d)
	}
	return all
}

// differenceOf describes a change of the case, without its kind and its requests.
func (c *testCase) differenceOf(change baseline.Change) reports.Difference {
	d := change.Difference()
	d.Case = c.id()
	d.Route = c.route.Title()
	d.IsEffect = change.Answer > 0 && c.route.IsWrite()

	d.Answer.IsOrdinary = c.name == ordinaryCase
	d.Answer.IsOfCaller = c.class == byCaller
	d.Answer.Inputs = slices.Sorted(maps.Keys(c.subject.And(c.with).And(c.broken)))
	for _, r := range description.Load().Routes {
		if r.ID() == change.After.Route {
			d.Answer.Route = r.String()
		}
	}
	return d
}

// haveSameErrors is false for differences with one cause that reports may list apart.
func haveSameErrors(a, b reports.Difference) bool {
	return a.Answer.Before.Message == b.Answer.Before.Message && a.Answer.After.Message == b.Answer.After.Message
}

func (col *collector) kindOf(c *testCase, change baseline.Change, last attemptResult) reports.DifferenceKind {
	switch {
	case change.Kind == baseline.NewProperty:
		return reports.NewProperty
	case change.Kind == baseline.OfWording:
		return reports.NewWording
	case col.isTowardsNacos(c, change, last):
		return reports.TowardsNacos
	}
	return reports.ChangedBehaviour
}

// isTowardsNacos reports whether the new value is one that Nacos has, and the old value is none.
func (col *collector) isTowardsNacos(c *testCase, change baseline.Change, last attemptResult) bool {
	recorded := col.run.recorded[c.id()]
	if len(recorded) == 0 || c.isExempt || last.whole.IsBlocked {
		return false
	}

	if change.Kind == baseline.OfStatus {
		fits := func(a baseline.Answer) bool {
			return slices.ContainsFunc(recorded, func(o observation) bool { return o.hasStatusOf(a, change.Answer) })
		}
		isOtherOutcome := (change.Before.Outcome == accepted) != (change.After.Outcome == accepted)
		// A write that is now accepted must also have the effect of Nacos.
		return fits(change.After) && !fits(change.Before) && !(isOtherOutcome && last.differsFromNacos)
	}

	fits := func(value string) bool {
		return slices.ContainsFunc(recorded, func(o observation) bool { return o.hasValue(change, value) })
	}
	return fits(change.New) && !fits(change.Old)
}

// viewAt returns the view of the answer or of a read, counted as in baseline.Change.
func (o observation) viewAt(answer int) (_ view, exists bool) {
	views := append([]view{o.Answer}, o.Reads...)
	if answer >= len(views) {
		return view{}, false
	}
	return views[answer], true
}

// hasStatusOf is false for a server error, because that is never what Nacos wants to answer.
func (o observation) hasStatusOf(a baseline.Answer, answer int) bool {
	recorded, exists := o.viewAt(answer)
	found := wordingOf(a.Status, compare.Decode(string(a.Body)))

	switch {
	case !exists || recorded.Outcome != a.Outcome || found.isServerError():
		return false
	case a.Outcome == accepted:
		return o.Wording.Code == found.Code || o.Wording == wording{} || answer > 0
	}
	return answer == 0 && o.Wording.Status == found.Status && o.Wording.Code == found.Code
}

func (o observation) hasValue(change baseline.Change, value string) bool {
	recorded, _ := o.viewAt(change.Answer)
	expected, exists := recorded.Facts[change.Path]

	if change.Kind == baseline.OfEntries {
		copies, _ := strconv.Atoi(expected)
		return recorded.mayList(change.Path) && value == strconv.Itoa(copies)
	}

	text := compare.TextOf(compare.Decode(`{"value":` + value + `}`)["value"])
	return exists && change.Kind == baseline.OfValue && (text == expected || (expected == present && text != ""))
}
