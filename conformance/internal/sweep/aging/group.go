package aging

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

// longestSilence is how long before the end of its stage the last answer to a watched read may be.
const longestSilence = 2 * longestStall

// oldGroup has the copies of an item. They age side by side, and are the attempts at its cases. A case is one read in one stage.
type oldGroup struct {
	item *Item
	// name tells the cases from the cases of other groups.
	name   string
	copies []*oldCopy
}

func (g oldGroup) reads() []oldRead { return g.copies[0].reads }

func (g oldGroup) caseID(stage, read int) string {
	return fmt.Sprintf("%s (%s, %s)", g.reads()[read].name, g.name, g.item.Stages[stage].Name)
}

func (g oldGroup) wasSlow() bool {
	return slices.ContainsFunc(g.copies, func(c *oldCopy) bool { return c.wasSlow })
}

// keep adds the cases to the next baseline that all copies have answers for.
func (g oldGroup) keep(answers *baseline.File) {
	steps := g.item.checksum()
	for stage := range g.item.Stages {
		for read := range g.reads() {
			kept := baseline.Case{Steps: steps}
			for _, c := range g.copies {
				if timeline := c.stages[stage].Timelines[read]; c.stages[stage].Doubt == "" && len(timeline.Spans) > 0 {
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

// stage returns what the copies have answered in a stage.
func (g oldGroup) stage(stage int) judge.AgedStage {
	lasts := g.item.Stages[stage].Lasts
	aged := judge.AgedStage{Item: g.item.Name, Steps: g.item.checksum(), Lasts: lasts, MustReach: lasts - longestSilence}
	for _, c := range g.copies {
		aged.Copies = append(aged.Copies, c.stages[stage])
	}

	for i, read := range g.reads() {
		c := judge.AgedCase{ID: g.caseID(stage, i), Route: read.route, IsWatched: read.isWatched()}
		if read.route != nil {
			c.Command = g.copies[0].command(read.route, read.with)
		}
		aged.Cases = append(aged.Cases, c)
	}
	return aged
}
