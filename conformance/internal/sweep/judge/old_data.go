package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// AgedStage has what the copies of an item have answered in one stage.
type AgedStage struct {
	// Item is the name of the item, and Steps the checksum of its description.
	Item, Steps string
	// Lasts is 0 if the first answers are final. MustReach is the age up to which a watched read needs answers.
	Lasts, MustReach time.Duration
	Cases            []AgedCase
	Copies           []StageResult
	// ShouldBeKept is true if the run of the baseline has known these cases.
	ShouldBeKept bool
}

// AgedCase is one read in one stage.
type AgedCase struct {
	ID string
	// Route is nil for what a client has observed.
	Route *operations.Route
	// Command repeats the read of the first copy, whose differences are reported.
	Command string
	// IsWatched is true for a read that is sent often.
	IsWatched bool
}

// Compare adds the cases of a stage to a result. Differences count if all copies have some with the same cause. They need not be in
// the same case, because chance decides which twin suffers from an incomplete key.
//
// A widespread change is a difference too, but it plays no part in whether a case is decided.
func (s AgedStage) Compare(file *baseline.File, isWidespread func(baseline.Change) bool, result *reports.BaselineComparison) {
	byCopy := make([][]reports.Difference, len(s.Copies))
	ownByCopy := make([][]reports.Difference, len(s.Copies))
	hasDoubt := slices.ContainsFunc(s.Copies, func(c StageResult) bool { return c.Doubt != "" })
	var unlike, undecided, inOtherForm int

	for i, read := range s.Cases {
		old := file.Cases[read.ID]
		if old.Steps != s.Steps {
			result.NotInBaseline++
			if s.ShouldBeKept && read.IsWatched && !hasDoubt && len(s.Copies[0].Timelines[i].Spans) > 0 {
				result.Lacking++
			}
			continue
		}

		var isAlike, hasChanges, hasOtherForm bool
		for n, c := range s.Copies {
			found := compareTimeline(file, old, c.Timelines[i], c.Doubt != "", isWidespread)
			lacksEnd := read.IsWatched && !c.Timelines[i].Reaches(s.MustReach)

			isAlike = isAlike || (found.isAlike && !lacksEnd)
			hasOtherForm = hasOtherForm || (found.hasSameData && !lacksEnd)
			hasChanges = hasChanges || len(found.own) > 0

			byCopy[n] = append(byCopy[n], s.differences(file, c, read, found.changes)...)
			ownByCopy[n] = append(ownByCopy[n], s.differences(file, c, read, found.own)...)
		}

		switch {
		case isAlike:
			result.Compared++
			if file.HasAcceptedChange(read.ID) {
				result.AcceptedCases = append(result.AcceptedCases, read.ID)
			}
		case read.IsWatched || (hasChanges && hasDoubt): // a copy with a doubt cannot confirm the change
			undecided++
			if hasOtherForm {
				inOtherForm++
			}
		default:
			unlike++
		}
	}

	result.Differences = append(result.Differences, withCommonCause(byCopy)...)

	switch confirmed := withCommonCause(ownByCopy); {
	case slices.ContainsFunc(confirmed, func(d reports.Difference) bool { return len(d.Replacements) == 0 }):
		result.Compared += unlike + undecided
	case len(confirmed) > 0: // a new header, which the user may have accepted, explains no missing answer and no other data
		result.Compared += unlike + inOtherForm
		result.Undecided += undecided - inOtherForm
	default:
		result.Undecided += undecided // the other reads are too rare to doubt a check, and count as not compared
	}
}

// comparedTimeline is what one copy shows about a case.
type comparedTimeline struct {
	// changes are what the copy proves. own has the part of them that is not widespread.
	changes, own []baseline.TimedChange
	// isAlike is true if the answers differ from the baseline at most in widespread changes, and hasSameData at most in their form.
	isAlike, hasSameData bool
}

// compareTimeline takes a widespread change from any answer, because no late job explains such a change. So a short stage, a rare read
// and a copy with a doubt can all show it.
func compareTimeline(file *baseline.File, old baseline.Case, now baseline.Timeline, hasDoubt bool, isWidespread func(baseline.Change) bool) comparedTimeline {
	changes := file.ChangesOverTime(old, now)
	own := lists.Filter(changes, func(timed baseline.TimedChange) bool { return !isWidespread(timed.Change) })
	atEnd, endsAlike := file.EndsAlike(old, now, isWidespread)

	found := comparedTimeline{changes: changes, own: own, isAlike: len(own) == 0 && endsAlike, hasSameData: file.HasSameData(old, now, changes)}
	if hasDoubt {
		found.changes = lists.Filter(changes, func(timed baseline.TimedChange) bool { return isWidespread(timed.Change) })
		found.own = nil
	}
	if len(found.changes) == 0 {
		found.changes = atEnd
	}
	return found
}

// withCommonCause returns the differences of the first copy whose causes all copies have. Only the first of a cause keeps its set-up.
func withCommonCause(byCopy [][]reports.Difference) (common []reports.Difference) {
	for _, d := range byCopy[0] {
		lacksCause := func(others []reports.Difference) bool {
			return !slices.ContainsFunc(others, func(other reports.Difference) bool { return other.Cause == d.Cause })
		}
		if slices.ContainsFunc(byCopy, lacksCause) {
			continue
		}

		if !lacksCause(common) {
			d.Setup = nil
			d.HasSetup = false
		}
		common = append(common, d)
	}
	return common
}

// newNameOverTime returns the name under which a lost property has its value at all ages, or "". Each age counts as a further answer.
func newNameOverTime(file *baseline.File, lost baseline.Change, changes []baseline.TimedChange) string {
	var all []baseline.Change
	for _, timed := range changes {
		timed.Change.Answer = int(timed.Age.Seconds())
		all = append(all, timed.Change)
	}
	return file.NewName(lost, all)
}

// differences returns a difference for each cause and value of the changes of a case. So an accepted value hides no later value.
func (s AgedStage) differences(file *baseline.File, c StageResult, read AgedCase, changes []baseline.TimedChange) (all []reports.Difference) {
	for _, timed := range changes {
		change := timed.Change
		var alike []baseline.Change
		for _, other := range changes {
			if other.Change.Cause == change.Cause && other.Age == timed.Age {
				alike = append(alike, other.Change)
			}
		}

		d := change.Difference()
		d.Answer.AgedItem = s.Item
		d.RenamedTo = newNameOverTime(file, change, changes)
		d.Replacements = baseline.Replacements(alike)
		d.Case = read.ID
		d.Kind = kindOverTime(change)
		d.Value = file.Value(alike, []baseline.Attempt{{Answer: change.After}})
		if slices.ContainsFunc(all, func(other reports.Difference) bool { return other.Cause == d.Cause && other.Value == d.Value }) {
			continue
		}

		if s.Lasts > 0 {
			d.Detail += fmt.Sprintf(" after %.0f s", timed.Age.Seconds())
		}
		if read.Route != nil {
			d.Route = read.Route.Title()
			d.Answer.Route = read.Route.String()
			d.HasSetup = true
			d.Setup = append(slices.Clone(c.Commands), testcase.SleepCommand(timed.Age))
			d.Requests = []string{read.Command}
		}
		all = append(all, d)
	}
	return all
}

func kindOverTime(change baseline.Change) reports.DifferenceKind {
	switch change.Kind {
	case baseline.NewProperty:
		return reports.NewProperty
	case baseline.OfWording:
		return reports.NewWording
	}
	return reports.ChangedBehaviour
}

// StageResult has a timeline for each read of a copy.
type StageResult struct {
	Timelines []baseline.Timeline
	Commands  []string
	Doubt     string
}

// AnswersNotKept is the reason code of a check whose answers the next baseline lacks.
const AnswersNotKept = "answers-not-kept"

// VerifyOldData decides the check of an item that has aged.
func VerifyOldData(h engine.History, check string) {
	var doubt string
	for _, event := range h.Named(check).Events() {
		doubt = cmp.Or(doubt, Decode[AgedEvent](event).Doubt)
	}

	var compared reports.BaselineComparison
	if event, exists := h.Named(ComparedEvent(check)).First(); exists {
		compared = Decode[reports.BaselineComparison](event)
		h.ReportComparison(compared)
	}

	switch {
	case compared.Undecided > 0:
		reason := cmp.Or(doubt, "the answers differ only briefly or in one attempt, or are missing")
		h.Decide(reports.Inconclusive, "undecided", fmt.Sprintf("%d cases are undecided, because %s", compared.Undecided, reason))
	case compared.Compared > 0 && doubt != "":
		h.Decide(reports.Pass, AnswersNotKept, fmt.Sprintf("%d cases, but %s", compared.Compared, doubt))
	case compared.Compared > 0:
		h.Decide(reports.Pass, "", fmt.Sprintf("%d cases", compared.Compared))
	case doubt != "":
		h.Decide(reports.Inapplicable, AnswersNotKept, "not all answers of this run can be a baseline: "+doubt)
	}
	h.Decide(reports.Inapplicable, reports.AnswersKept, keptForBaseline)
}
