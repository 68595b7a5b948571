package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// MostBaseRuns is how often a failed scenario runs on the old build at most. Three runs find a race of every second run in seven of
// eight cases. Each further run would add minutes to every real regression.
const MostBaseRuns = 3

// FurtherRun gives the options a cluster of one build, calls Run with them, and removes the cluster. The number is RunOfCopies, or
// counts the runs of whole scenarios from 1.
type FurtherRun = func(ctx context.Context, number int, o Options) (*reports.Run, error)

// RunOfCopies is the number of the run that repeats findings on their own.
const RunOfCopies = 0

// Base is the old build, on which the failed scenarios run too. A failure is cleared only if that build shows it.
type Base struct {
	// Name is for reports.
	Name string
	Run  FurtherRun
	// Notify gets a line before each such run. It may be nil.
	Notify func(string)
}

// confirm returns the last step of a run with a control, or nil. The options must be as the caller of Run has given them.
func (o Options) confirm(ctx context.Context, clusters *pool, defects []releaseDefects) func(*reports.Log) {
	if !o.hasCatalogue(defects) {
		defects = nil
	}
	if !o.hasOwnControl() && (o.Again == nil || defects == nil) {
		return nil
	}

	return func(log *reports.Log) {
		c := newControl(o, log)
		c.defects = defects
		if len(c.outcome.Suspects) == 0 {
			return
		}

		clusters.close() // the builds must not compete for processors, ports or a database
		log.End.Confirmation = c.outcome

		began := time.Now()
		for _, step := range []func(context.Context) error{c.run, c.runCopies, c.runAgain} {
			if err := step(ctx); err != nil {
				c.outcome.Problem = err.Error()
				break
			}
		}
		c.outcome.Lasted = time.Since(began)
	}
}

// hasOwnControl reports whether the user has named an old build, a baseline or an expectations file.
func (o Options) hasOwnControl() bool {
	return o.Base != nil || (o.Again != nil && (o.Earlier != nil || o.Again.HasExpectations))
}

// hasCatalogue reports whether the known defects of an official release count for the cluster.
func (o Options) hasCatalogue(defects []releaseDefects) bool {
	hasDefects := slices.ContainsFunc(defects, func(r releaseDefects) bool { return len(r.defects) > 0 })
	return hasDefects && !o.Defects && o.Cluster.Nodes()[0].IsRelease
}

// control runs the scenarios of the suspects on the old build, and then on the new build again.
type control struct {
	options Options
	// log has the results of the new build.
	log     *reports.Log
	outcome *reports.Confirmation
	// untestable has the suspects whose checks cannot run on the old build.
	untestable map[string]bool
	// confirmed has the suspects that fail because their copies have shown them again.
	confirmed map[string]bool
	// defects are those of the tested release. seenOnBase allows the severe symptoms of the old build.
	defects    []releaseDefects
	seenOnBase *[]reports.Expectation
}

func newControl(o Options, log *reports.Log) control {
	c := control{options: o, log: log, outcome: &reports.Confirmation{}, untestable: map[string]bool{}, confirmed: map[string]bool{}}
	c.seenOnBase = new([]reports.Expectation)
	first := reports.Suspect{Decision: reports.DecisionSevere, New: reports.Frequency{Shown: 1, Of: 1}}

	switch {
	case o.Base != nil:
		c.outcome.HasBase = true
		c.outcome.BaseName = o.Base.Name
	case o.Earlier != nil:
		first.Control = "baseline"
		first.Old.Of = 1
	case o.Again.HasExpectations:
		first.Control = "expectations"
		first.Old.Of = 1
	default:
		first.Control = reports.ControlCatalogue
		first.Old.Of = 1
	}

	for _, check := range c.remaining() {
		first.Check = check.ID
		first.Detail = check.Reason
		c.outcome.Suspects = append(c.outcome.Suspects, first)
	}
	return c
}

// remaining returns the violations that still fail the run, and that a further run of the old build could clear.
func (c control) remaining() []reports.CheckResult {
	return lists.Filter(decision.Assemble(c.log).Checks, func(check reports.CheckResult) bool {
		return check.Verdict == reports.Fail && check.Expectation.Status == reports.Unexpected && !c.untestable[check.ID]
	})
}

func (c control) run(ctx context.Context) error {
	base := c.options.Base

	for number := 1; base != nil && number <= MostBaseRuns && ctx.Err() == nil; number++ {
		failures := c.remaining()
		if len(failures) == 0 {
			break
		}

		scenarios := scenariosOf(failures)
		if base.Notify != nil {
			base.Notify(fmt.Sprintf("running %s on the old build (run %d of at most %d)", strings.Join(scenarios, ", "), number, MostBaseRuns))
		}

		old, err := base.Run(ctx, number, c.options.onBase(scenarios))
		if err == nil {
			err = errorOfBase(old)
		}
		if err != nil {
			return fmt.Errorf("the old build: %w", err)
		}

		for _, failure := range failures {
			c.count(failure, old)
		}
	}
	return nil
}

func scenariosOf(checks []reports.CheckResult) (names []string) {
	for _, c := range checks {
		if !slices.Contains(names, c.Area) {
			names = append(names, c.Area)
		}
	}
	return names
}

// onBase returns the options for some scenarios on a further cluster. They have the same seed and workload, and no cluster.
func (o Options) onBase(scenarios []string) Options {
	var areas []string
	o.Scenarios = slices.Clone(o.Scenarios)
	for i, s := range o.Scenarios {
		if slices.Contains(scenarios, s.Name) {
			o.Scenarios[i].Optional = false // otherwise a known defect of the old release could leave the scenario out
			areas = append(areas, "area:"+s.Name)
		}
	}

	labels := "(" + strings.Join(areas, " || ") + ")"
	if o.Labels != "" {
		labels += " && (" + o.Labels + ")"
	}
	o.Labels = labels
	o.Budget = 0

	o.Base = nil
	o.Again = nil
	o.Cluster = nil
	o.StartNew = nil
	o.Supply = nil
	o.Earlier = nil
	o.Expectations = nil
	o.Header.Target = reports.Target{}
	o.Header.Statements = nil

	o.Sink = nil
	o.Observer = nil
	o.Notify = nil
	o.Finished = nil
	return o
}

// errorOfBase returns why no result of a run can be trusted, or nil.
func errorOfBase(old *reports.Run) error {
	switch {
	case old.Stop != nil:
		return errors.New(old.Stop.Reason)
	case old.Exit == reports.ExitDefect:
		return errors.New("its run has had an internal error: test that build alone to see why")
	}
	return nil
}

// count adds what a run of the old build proves about a failure.
func (c control) count(failure reports.CheckResult, old *reports.Run) {
	at := slices.IndexFunc(old.Checks, func(check reports.CheckResult) bool { return check.ID == failure.ID })
	if at < 0 || cannotRun(old.Checks[at]) {
		c.untestable[failure.ID] = true
		return
	}

	onOld := old.Checks[at]
	if !isAttempt(onOld, old) {
		return
	}

	c.noteSymptomsOfBase(onOld)

	excuses := excusesOfBase(failure, onOld, c.log.Expectations)
	c.outcome.Excuses = append(c.outcome.Excuses, excuses...)

	suspect := c.suspectOf(failure.ID)
	suspect.Old.Of++
	if len(decision.Unexcused(failure, excuses)) < len(failure.Observed()) {
		suspect.Old.Shown++
	}
	if len(unmatched(failure, c.log)) == 0 {
		suspect.Decision = reports.DecisionKnown
	}
}

func (c control) suspectOf(check string) *reports.Suspect {
	return &c.outcome.Suspects[slices.IndexFunc(c.outcome.Suspects, func(s reports.Suspect) bool { return s.Check == check })]
}

// isAttempt reports whether a run has decided one of its checks, on a machine that was fast enough for that scenario.
func isAttempt(c reports.CheckResult, run *reports.Run) bool {
	wasOverloaded := slices.ContainsFunc(run.Checks, func(other reports.CheckResult) bool {
		return other.Area == c.Area && invariant.IsDueToOverload(other)
	})
	return !wasOverloaded && (c.Verdict == reports.Pass || c.Verdict == reports.Fail)
}

// cannotRun reports whether a check would have no verdict in a further run either.
func cannotRun(c reports.CheckResult) bool {
	isByChance := c.Code == reports.NotExercised
	return !isByChance && slices.Contains([]reports.Verdict{reports.NotRun, reports.Inapplicable, reports.Unsupported, reports.Untestable}, c.Verdict)
}

// excusesOfBase returns the excuses for the symptoms that both builds have shown in a check, with the limits of a known failure.
//
// Only such a common symptom also covers its milder forms. By themselves, those forms can come from another defect.
func excusesOfBase(onNew, onOld reports.CheckResult, known []reports.Expectation) (all []reports.Expectation) {
	if onOld.Verdict != reports.Fail {
		return nil
	}

	for _, s := range onOld.Observed() {
		isCommon := slices.ContainsFunc(onNew.Observed(), isOfKind(s))
		if !isCommon || isUnseen(s) {
			continue
		}

		for _, form := range append(otherForms(onOld, s), decision.Known(s)) {
			all = append(all, reports.Expectation{Check: onNew.ID, Verdict: reports.Fail, Symptom: form})
		}
	}

	// An old build that removes a dead instance late must not clear a new build that never removes it.
	worse := worseOnNew(decision.Unexcused(onNew, known), onOld.Observed())
	return slices.DeleteFunc(all, func(excuse reports.Expectation) bool {
		left := decision.Unexcused(onNew, []reports.Expectation{excuse})
		return slices.ContainsFunc(worse, func(s reports.Symptom) bool { return !slices.Contains(left, s) })
	})
}

func isOfKind(s reports.Symptom) func(reports.Symptom) bool {
	return func(other reports.Symptom) bool {
		return other.Code == s.Code && other.Cause == s.Cause && other.Case == s.Case
	}
}

// worseOnNew returns the symptoms that have lasted to the end only on the new build, or whose answers are wrong in a further way there.
func worseOnNew(onNew, onOld []reports.Symptom) []reports.Symptom {
	return lists.Filter(onNew, func(s reports.Symptom) bool {
		same := lists.Filter(onOld, func(old reports.Symptom) bool { return isOfKind(s)(old) && old.Property == s.Property })
		lastsToo := slices.ContainsFunc(same, func(old reports.Symptom) bool { return old.IsLasting })

		oldWays := waysInReadBack(same...)
		hasFurtherWay := slices.ContainsFunc(waysInReadBack(s), func(way string) bool { return !slices.Contains(oldWays, way) })
		return (s.IsLasting && !lastsToo) || (len(same) > 0 && hasFurtherWay)
	})
}

// waysInReadBack returns how the answers behind some symptoms are wrong. In the other invariants, the reason code says that.
func waysInReadBack(symptoms ...reports.Symptom) (ways []string) {
	for _, s := range reports.SightingsOf(reports.CheckResult{}, symptoms) {
		if len(s.Violation.Items) > 0 {
			ways = append(ways, s.Violation.Signature.Wrong.List()...)
		}
	}
	return ways
}

// unmatched returns the symptoms of a failure that neither the known failures nor the old build excuse.
func unmatched(failure reports.CheckResult, log *reports.Log) []reports.Symptom {
	return decision.Unexcused(failure, slices.Concat(log.Expectations, log.End.Confirmation.Excuses))
}
