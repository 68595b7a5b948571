package sweep

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
)

// longestSilence is how long before the end of its stage the last answer to a watched read may be.
const longestSilence = 2 * longestStall

// oldGroup has the copies of an item. They age side by side, and are the attempts at its cases. A case is one read in one stage.
type oldGroup struct {
	item *oldItem
	// name tells the cases from the cases of other groups.
	name   string
	copies []*oldCopy
}

func (g oldGroup) reads() []oldRead { return g.copies[0].reads }

func (g oldGroup) caseID(stage, read int) string {
	return fmt.Sprintf("%s (%s, %s)", g.reads()[read].name, g.name, g.item.Stages[stage].Name)
}

// keep adds the cases to the next baseline that all copies have answers for.
func (g oldGroup) keep(answers *baseline.File) {
	steps := g.item.checksum()
	for stage := range g.item.Stages {
		for read := range g.reads() {
			kept := baseline.Case{Steps: steps}
			for _, c := range g.copies {
				if timeline := c.stages[stage].timelines[read]; c.stages[stage].doubt == "" && len(timeline.Spans) > 0 {
					kept.Timelines = append(kept.Timelines, timeline)
					kept.Attempts = append(kept.Attempts, timeline.End())
				}
			}

			if len(kept.Timelines) == len(g.copies) {
				answers.Add(g.caseID(stage, read), kept)
			}
		}
	}
}

// compareStage adds the cases of a stage to a result. Differences count if all copies have some with the same cause. They need not be in
// the same case, because chance decides which twin suffers from an incomplete key.
func (g oldGroup) compareStage(file *baseline.File, stage int, result *reports.BaselineComparison) {
	steps := g.item.checksum()
	byCopy := make([][]reports.Difference, len(g.copies))
	hasDoubt := slices.ContainsFunc(g.copies, func(c *oldCopy) bool { return c.stages[stage].doubt != "" })
	var unlike, undecided int

	for i, read := range g.reads() {
		id := g.caseID(stage, i)
		old := file.Cases[id]
		if old.Steps != steps {
			result.NotInBaseline++
			continue
		}

		var isAlike, hasChanges bool
		for n, c := range g.copies {
			timeline := c.stages[stage].timelines[i]
			changes := file.ChangesOverTime(old, timeline)
			lacksEnd := read.isWatched() && !timeline.Reaches(g.item.Stages[stage].Lasts-longestSilence)
			isAlike = isAlike || (len(changes) == 0 && !lacksEnd && file.EndsAlike(old, timeline))
			if c.stages[stage].doubt == "" {
				hasChanges = hasChanges || len(changes) > 0
				byCopy[n] = append(byCopy[n], c.differences(id, stage, read, changes)...)
			}
		}

		switch {
		case isAlike:
			result.Compared++
		case read.isWatched() || (hasChanges && hasDoubt): // a copy with a doubt cannot confirm the change
			undecided++
		default:
			unlike++
		}
	}

	confirmed := withCommonCause(byCopy)
	result.Differences = append(result.Differences, confirmed...)
	if len(confirmed) > 0 {
		result.Compared += unlike + undecided
	} else {
		result.Undecided += undecided // the other reads are too rare to doubt a check, and count as not compared
	}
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

// differences returns a difference for each cause and value of the changes of a case. So an accepted value hides no later value.
func (c *oldCopy) differences(id string, stage int, read oldRead, changes []baseline.TimedChange) (all []reports.Difference) {
	for _, timed := range changes {
		change := timed.Change
		var alike []baseline.Change
		for _, other := range changes {
			if other.Change.Cause == change.Cause && other.Age == timed.Age {
				alike = append(alike, other.Change)
			}
		}

		d := change.Difference()
		d.Answer.AgedItem = c.item.Name
		d.Case = id
		d.Kind = kindOverTime(change)
		d.Value = c.attempt.Baseline.Value(alike, []baseline.Attempt{{Answer: change.After}})
		if slices.ContainsFunc(all, func(other reports.Difference) bool { return other.Cause == d.Cause && other.Value == d.Value }) {
			continue
		}

		if c.item.Stages[stage].Lasts > 0 {
			d.Detail += fmt.Sprintf(" after %.0f s", timed.Age.Seconds())
		}
		if read.route != nil {
			d.Route = read.route.Title()
			d.Answer.Route = read.route.String()
			d.HasSetup = true
			d.Setup = append(slices.Clone(c.stages[stage].commands), sleepCommand(timed.Age))
			d.Requests = []string{c.command(read.route, read.with)}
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
