package judge

import (
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Results has the attempts of a scenario that keeps whole answers, and what they prove.
type Results struct {
	oracle *Oracle
	// answers is the next baseline.
	answers *baseline.File
	// Attempts lacks the attempts in which the server was too slow, unless they equal the baseline.
	Attempts  map[*testcase.Case][]AttemptResult
	Decisions map[*testcase.Case]Decision
}

// NewResults returns results without attempts.
func NewResults(o *Oracle, answers *baseline.File) *Results {
	return &Results{oracle: o, answers: answers, Attempts: map[*testcase.Case][]AttemptResult{}, Decisions: map[*testcase.Case]Decision{}}
}

// Comparisons returns what the cases of each check answer differently than the baseline.
func (res *Results) Comparisons(cases []*testcase.Case) map[string]*reports.BaselineComparison {
	byCheck := map[string]*reports.BaselineComparison{}
	for _, c := range cases {
		if !c.HasWholeAnswers() {
			continue
		}
		if byCheck[c.Check()] == nil {
			byCheck[c.Check()] = &reports.BaselineComparison{Repeated: map[string]int{}}
		}
		if c.OwnCheck == "" {
			byCheck[c.Check()].Route = c.Route.String()
		}
		res.compare(c, byCheck[c.Check()])
	}

	for _, result := range byCheck {
		res.followRecordedCases(result.Differences)
		res.followOrdinaryCase(result.Differences)
	}
	return byCheck
}

// compare adds a case to the comparison of its check.
func (res *Results) compare(c *testcase.Case, result *reports.BaselineComparison) {
	isDecided := !res.Decisions[c].NeedsAttempt
	if !res.oracle.IsCompared(c) {
		result.NotInBaseline++
		if res.oracle.Lacks(c) {
			result.Lacking++
		}
		if !isDecided {
			result.NotKept++
		}
		return
	}
	if !isDecided {
		result.Undecided++
		return
	}

	differences, usable := res.differences(c, result.Differences)
	if res.wasSentToBoth(c) {
		result.Compared++
	} else {
		result.NotSent++
	}
	result.Differences = append(result.Differences, differences...)
	if res.oracle.IsSuspect(c) {
		result.Repeated[c.ID()] = usable
	}

	// Another status hides whether the answer still has an accepted change.
	hasOtherStatus := slices.ContainsFunc(differences, func(d reports.Difference) bool { return d.Answer.Part == reports.PartStatus })
	if res.oracle.Baseline.HasAcceptedChange(c.ID()) && !hasOtherStatus {
		result.AcceptedCases = append(result.AcceptedCases, c.ID())
	}
}

// wasSentToBoth is false if a build has refused the set-up of a case. Only those refusals can then be compared.
func (res *Results) wasSentToBoth(c *testcase.Case) bool {
	isSent := func(a baseline.Attempt) bool { return !a.IsBlocked }
	old, _ := res.oracle.InBaseline(c)
	return slices.ContainsFunc(old.Attempts, isSent) && slices.ContainsFunc(WholeAnswers(res.Attempts[c]), isSent)
}

// followRecordedCases finds the changes towards Nacos among the cases without a recording.
// Such a case must have the very change of a recorded case of its check, and no recorded case may move away from Nacos by that change.
func (res *Results) followRecordedCases(differences []reports.Difference) {
	type change struct{ cause, detail string }

	kinds := map[change][]reports.DifferenceKind{}
	for _, d := range differences {
		if len(res.oracle.Standard.Recorded[d.Case]) > 0 {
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
// that create its data, because those are long. usable is the result of suspectsOf.
func (res *Results) differences(c *testcase.Case, earlier []reports.Difference) (all []reports.Difference, usable int) {
	suspects, usable := res.suspectsOf(c)
	for _, s := range suspects {
		if !res.oracle.IsSuspect(c) && !s.needsConfirmation(usable) {
			continue
		}

		change := s.changes[0]
		last := s.proof[len(s.proof)-1]
		d := differenceOf(c, change)
		d.Kind = s.kind
		d.RenamedTo = s.newName
		d.Replacements = s.replacements
		d.Answer.IsUnchanged = d.IsEffect && last.isUnchangedAt(change)
		d.Answer.IsAsNacos = d.IsEffect && res.hasItemAsNacos(c, change)
		d.Value = res.oracle.Baseline.Value(s.changes, WholeAnswers(s.proof))
		d.Attempts = &reports.Attempts{
			Frequency: reports.Frequency{Shown: len(s.proof), Of: usable + s.accidents},
			IsLasting: s.isLasting, IsRandom: s.isRandom, MayVary: res.oracle.Baseline.MayVary(change, d.Answer.Route),
		}

		// The reads of the effect can have been sent several times. The last of them have given the answers.
		reads := last.Commands[len(last.Commands)-len(last.Whole.Reads):]
		d.Requests = []string{last.Commands[last.Request]}
		switch {
		case c.Form == testcase.Sequence: // the steps before the changed answer can be writes
			d.Requests = append(d.Requests, reads[:change.Answer]...)
		case c.Form == testcase.NextRead:
			d.Requests = last.Commands[last.Request:]
		case c.Form == testcase.AllPages:
			d.Requests = append(d.Requests, reads...)
		case change.Answer > 0:
			d.Requests = append(d.Requests, reads[change.Answer-1])
		}

		isAlike := func(other reports.Difference) bool {
			return other.Cause == d.Cause && other.Kind == d.Kind && haveSameErrors(d, other)
		}
		if !slices.ContainsFunc(earlier, isAlike) {
			d.Setup = slices.Concat(c.SetupScript, last.Commands[:last.Request])
			d.HasSetup = true
		}
		all = append(all, d)
	}
	return all, usable
}

// differenceOf describes a change of the case, without its kind and its requests.
func differenceOf(c *testcase.Case, change baseline.Change) reports.Difference {
	d := change.Difference()
	d.Case = c.ID()
	d.Route = c.Route.Title()
	d.IsEffect = change.Answer > 0 && c.Route.IsWrite() && c.Item == "" // any write of a sequence can be the cause

	d.Answer.IsOrdinary = c.Name == testcase.Ordinary
	d.Answer.IsOfCaller = c.Class == testcase.ByCaller
	d.Answer.Inputs = c.Inputs()
	d.Answer.Relation = string(c.Property)
	d.Answer.Item = c.Item
	d.Answer.Route = routeOf(c, change.After)
	d.Answer.IsProtected = change.Answer == 0 && !d.Answer.IsBlocked && isProtected(c)
	d.Answer.Request = nameOf(c.Route)
	d.Answer.Given = givenRoutes(c)
	return d
}

// routeOf returns the method and the path of an answer, or its payload type.
func routeOf(c *testcase.Case, a baseline.Answer) string {
	candidates := slices.Concat(c.Route.Neighbours(), []*operations.Route{c.Route}) // the routes of a setting are in no area
	for _, r := range candidates {
		if r.ID() == a.Route {
			return r.String()
		}
	}
	return ""
}

// haveSameErrors is false for differences with one cause that reports may list apart.
func haveSameErrors(a, b reports.Difference) bool {
	return a.Answer.Before.Message == b.Answer.Before.Message && a.Answer.After.Message == b.Answer.After.Message
}

func (res *Results) kindOf(c *testcase.Case, change baseline.Change, last AttemptResult) reports.DifferenceKind {
	switch {
	case change.Kind == baseline.NewProperty:
		return reports.NewProperty
	case change.Kind == baseline.OfWording:
		return reports.NewWording
	case res.isTowardsNacos(c, change, last):
		return reports.TowardsNacos
	}
	return reports.ChangedBehaviour
}

// isTowardsNacos reports whether the new value is one that Nacos has, and the old value is none.
func (res *Results) isTowardsNacos(c *testcase.Case, change baseline.Change, last AttemptResult) bool {
	recorded := res.oracle.Standard.Recorded[c.ID()]
	if len(recorded) == 0 || c.Expects == testcase.AnyAnswer || last.Whole.IsBlocked {
		return false
	}

	if change.Kind == baseline.OfStatus {
		fits := func(a baseline.Answer) bool {
			return slices.ContainsFunc(recorded, func(o view.Observation) bool { return hasStatusOf(o, a, change.Answer) })
		}
		isOtherOutcome := (change.Before.Outcome == compare.Accepted) != (change.After.Outcome == compare.Accepted)
		// A write that is now accepted must also have the effect of Nacos.
		return fits(change.After) && !fits(change.Before) && !(isOtherOutcome && last.DiffersFromNacos)
	}

	fits := func(value string) bool {
		return slices.ContainsFunc(recorded, func(o view.Observation) bool { return hasValue(o, change, value) })
	}
	return fits(change.New) && !fits(change.Old)
}

// viewAt returns the view of the answer or of a read, counted as in baseline.Change.
func viewAt(o view.Observation, answer int) (_ view.Answer, exists bool) {
	views := append([]view.Answer{o.Answer}, o.Reads...)
	if answer >= len(views) {
		return view.Answer{}, false
	}
	return views[answer], true
}

// hasStatusOf is false for a server error, because that is never what Nacos wants to answer.
func hasStatusOf(o view.Observation, a baseline.Answer, answer int) bool {
	recorded, exists := viewAt(o, answer)
	found := view.WordingOf(a.Status, compare.Decode(string(a.Body)))

	switch {
	case !exists || recorded.Outcome != a.Outcome || found.IsServerError():
		return false
	case a.Outcome == compare.Accepted:
		return o.Wording.Code == found.Code || o.Wording == view.Wording{} || answer > 0
	}
	return answer == 0 && o.Wording.Status == found.Status && o.Wording.Code == found.Code
}

func hasValue(o view.Observation, change baseline.Change, value string) bool {
	recorded, _ := viewAt(o, change.Answer)
	expected, exists := recorded.Facts[change.Path]

	if change.Kind == baseline.OfEntries {
		copies, _ := strconv.Atoi(expected)
		return recorded.MayList(change.Path) && value == strconv.Itoa(copies)
	}

	text := compare.TextOf(compare.Decode(`{"value":` + value + `}`)["value"])
	return exists && change.Kind == baseline.OfValue && (text == expected || (expected == view.Present && text != ""))
}
