package judge

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Oracle has the answers that a run expects: the answers of its baseline, or else the recorded answers.
type Oracle struct {
	Standard *Standard
	// Baseline has the answers of an earlier run, or is nil.
	Baseline *baseline.File
	// ToolVersion is the release of this program.
	ToolVersion string
	// Round has the suspects that the run repeats. It is empty in a main run.
	Round Round
	// Deployment decides in which form a case is sent.
	Deployment *testcase.Deployment

	// checksums has the results of StepsOf.
	checksums  sync.Map
	widespread widespread
	waits      waits
}

// Round has the ids of some cases by their check, and the number of attempts at each.
type Round struct {
	Cases map[string][]string
	Times int
	// IsReplay is true if the run also sends the other cases of those checks, before the suspects.
	IsReplay bool
}

// IsSuspect reports whether the run repeats the case as a suspect.
func (o *Oracle) IsSuspect(c *testcase.Case) bool {
	if !c.HasWholeAnswers() { // such a case is known by its symptom, which has only the name
		return slices.Contains(o.Round.Cases[c.Check()], c.Name)
	}
	return slices.Contains(o.Round.Cases[c.Check()], c.ID())
}

// IsLeftOut reports whether the run repeats only other cases of the same check.
func (o *Oracle) IsLeftOut(c *testcase.Case) bool {
	return !o.Round.IsReplay && len(o.Round.Cases[c.Check()]) > 0 && !o.IsSuspect(c)
}

// sameRecordings is the earlier release of nacos-tck that has sent all cases with a recording.
const sameRecordings = "0.7.0"

// Lacks reports whether the run of the baseline should have kept a case, and has not. It is false for a case that is newer than that run.
func (o *Oracle) Lacks(c *testcase.Case) bool {
	if o.Baseline == nil || !c.HasWholeAnswers() || o.Baseline.Line != o.Standard.Line.Line {
		return false
	}

	hasRun := !slices.Contains([]reports.Verdict{"", reports.Undeclared, reports.Unsupported}, o.Baseline.Verdicts[c.Check()])
	wasKnown := o.HasSameCases() || (o.Baseline.Tool.Version == sameRecordings && o.HasRecording(c))
	return hasRun && wasKnown && o.Baseline.Lacks(c.Check(), c.ID())
}

// HasSameCases reports whether this release of nacos-tck has made the baseline, for the same release line.
func (o *Oracle) HasSameCases() bool {
	return o.Baseline.Tool.Version == o.ToolVersion && o.Baseline.Line == o.Standard.Line.Line
}

// Differs reports whether an attempt differs from the baseline, or else from the recording.
func (o *Oracle) Differs(c *testcase.Case, observed view.Observation, whole baseline.Attempt) bool {
	if old, isCompared := o.InBaseline(c); isCompared {
		return len(o.Baseline.Changes(old, []baseline.Attempt{whole})) > 0
	}
	return o.DiffersFromNacos(c, observed)
}

// DiffersFromNacos is false for a case without a recording.
func (o *Oracle) DiffersFromNacos(c *testcase.Case, observed view.Observation) bool {
	return Compare(c, observed, o.Standard.Recorded[c.ID()]) != nil
}

// EffectDiffers is Differs for what can change by waiting.
func (o *Oracle) EffectDiffers(c *testcase.Case, observed view.Observation, whole baseline.Attempt) bool {
	old, isCompared := o.InBaseline(c)
	if !isCompared {
		return o.DiffersFromNacos(c, observed)
	}

	return slices.ContainsFunc(o.Baseline.Changes(old, []baseline.Attempt{whole}), func(change baseline.Change) bool {
		isOfForm := change.Kind == baseline.NewProperty || change.Kind == baseline.OfWording || change.Path == changes.ContentType
		return change.Answer > 0 && !isOfForm && !o.widespread.has(change)
	})
}

// KeepsAllChanges reports whether later reads still have each change of the earlier reads, so that the wait has mended nothing.
// It is false for a case that the baseline lacks.
func (o *Oracle) KeepsAllChanges(c *testcase.Case, earlier, later baseline.Attempt) bool {
	old, isCompared := o.InBaseline(c)
	if !isCompared {
		return false
	}

	remaining := o.Baseline.Changes(old, []baseline.Attempt{later})
	isGone := func(change baseline.Change) bool { return !slices.ContainsFunc(remaining, change.IsSame) }
	return !slices.ContainsFunc(o.Baseline.Changes(old, []baseline.Attempt{earlier}), isGone)
}

// InBaseline returns the answers of the baseline, and false if it has none for the same requests.
func (o *Oracle) InBaseline(c *testcase.Case) (old baseline.Case, exists bool) {
	if o.Baseline == nil || !c.HasWholeAnswers() {
		return old, false
	}

	old, exists = o.Baseline.Cases[c.ID()]
	return old, exists && old.Steps == o.StepsOf(c)
}

// StepsOf returns the checksum of the requests that this run sends for a case.
func (o *Oracle) StepsOf(c *testcase.Case) string {
	steps, isKnown := o.checksums.Load(c)
	if !isKnown {
		steps = o.Deployment.FormToSend(c).Checksum()
		o.checksums.Store(c, steps)
	}
	return steps.(string)
}

// IsCompared reports whether the baseline has answers for a case.
func (o *Oracle) IsCompared(c *testcase.Case) bool {
	_, exists := o.InBaseline(c)
	return exists
}

// HasRecording reports whether a recorded answer holds for a case.
func (o *Oracle) HasRecording(c *testcase.Case) bool { return len(o.Standard.Recorded[c.ID()]) > 0 }
