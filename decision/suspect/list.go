// Package suspect chooses which findings a run repeats, and counts what the repetitions show. Package decision reads those counts.
// A suspect is a finding that is being repeated. Nothing here sends a request: a product records each Round, and hands in its results.
package suspect

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// sampleSize is how many suspects of an entry are repeated first. If one of them is confirmed, the others need no repetition.
const sampleSize = 4

// mostChecks is how many checks a round repeats in a run without a baseline.
const mostChecks = 32

// key identifies a suspect.
type key struct{ check, testCase, cause string }

// List has the suspects of a run.
type List struct {
	// RunsAlone reports whether the repetitions of a check must not run beside other checks. It may be nil.
	RunsAlone func(check string) bool
	// IsAgainstCatalogue is true if the known defects of a release take the place of an expectations file.
	IsAgainstCatalogue bool

	// baseline is empty if the control is an expectations file or the catalogue.
	baseline             *reports.Baseline
	hasBaseline, hasBase bool
	rules                []reports.Expectation

	byKey map[key]*suspect
	// repeated has the suspects that were part of any round, and current the suspects of the last round.
	repeated, current []*suspect
	// unrepeated has the suspects that the main run alone has decided.
	unrepeated []*suspect
	clock      clock
}

// NewList returns an empty list for the main run in a log. hasBase is true if the old build can be run.
func NewList(log *reports.Log, hasBase bool) *List {
	return &List{
		baseline: cmp.Or(log.Header.Baseline, &reports.Baseline{}), hasBaseline: log.Header.Baseline != nil, hasBase: hasBase,
		rules: log.Expectations, byKey: map[key]*suspect{},
	}
}

func isEmpty(b *reports.Baseline) bool { return len(b.Verdicts) == 0 && len(b.Symptoms) == 0 }

// Pending returns the run in which each known race is still a new failure, unless the log has a decision about it.
func Pending(log *reports.Log) *reports.Run {
	strict := *log
	strict.Expectations = decision.WithoutRaces(log.Expectations)
	return decision.Assemble(&strict)
}

// Next returns the next round for the result of Pending. The round has no cases if nothing is left to decide.
func (l *List) Next(run *reports.Run) Round {
	var waiting []*suspect
	for _, entry := range l.entriesOf(run) {
		for _, s := range l.toRepeat(entry) {
			if !slices.Contains(waiting, s) { // a case can have one cause with two values, and must not be counted twice
				waiting = append(waiting, s)
			}
		}
	}
	if !l.hasBaseline {
		waiting = l.withinLimit(waiting)
	}

	l.current = nil
	if len(waiting) == 0 {
		return Round{}
	}

	// All suspects get their first round before any gets its second, so that each has the same number of repetitions.
	earlier := slices.MinFunc(waiting, func(a, b *suspect) int { return cmp.Compare(a.rounds, b.rounds) }).rounds
	l.current = forOneRun(lists.Filter(waiting, func(s *suspect) bool { return s.rounds == earlier }))
	return roundFor(casesOf(l.current), earlier)
}

// forOneRun returns the suspects that can be repeated in the same run.
//
// A run sends either all cases of a check or some named cases. If it sent only named cases, the failure of the whole check could not
// show, and would be cleared wrongly. So such a failure waits for a later run.
func forOneRun(suspects []*suspect) []*suspect {
	cases := casesOf(suspects)
	return lists.Filter(suspects, func(s *suspect) bool { return s.hasCases() || len(cases[s.Check]) == 0 })
}

func casesOf(suspects []*suspect) map[string][]string {
	cases := map[string][]string{}
	for _, s := range suspects {
		ids := cases[s.Check]
		if s.kind == changedAnswer {
			ids = append(ids, s.Case)
		}
		for _, r := range s.races {
			ids = append(ids, r.name)
		}
		cases[s.Check] = ids
	}
	return cases
}

// entriesOf returns the suspects of each entry that fails the run.
func (l *List) entriesOf(run *reports.Run) (entries [][]*suspect) {
	if !l.hasBaseline {
		return l.entriesAgainstFile(run)
	}

	for _, e := range run.FailingEntries() {
		var members []*suspect
		for _, d := range e.Differences {
			if !d.IsDeclared {
				members = append(members, l.add(ofDifference(d)))
			}
		}
		for _, c := range e.Checks {
			members = append(members, l.add(ofFailure(c, l.rules, l.baseline)))
		}
		entries = append(entries, members)
	}

	// A check has no result in the baseline if that run was too slow for it. This says nothing about the old build, so a failure of
	// that check is a suspect too.
	for _, c := range run.Checks {
		if l.isFailureWithoutBaseline(c) {
			entries = append(entries, []*suspect{l.add(ofFailure(c, l.rules, l.baseline))})
		}
	}
	return entries
}

func (l *List) isFailureWithoutBaseline(c reports.CheckResult) bool {
	isExcused := c.Verdict.IsFailure() && c.Expectation.Excuse == reports.ExcuseNoResultInBaseline
	return isExcused && l.baseline.Verdicts[c.ID] == reports.Inconclusive
}

// add returns the same suspect if the list has it already.
func (l *List) add(s *suspect) *suspect {
	k := key{s.Check, s.Case, s.Cause}
	if l.byKey[k] == nil {
		l.byKey[k] = s
	}
	return l.byKey[k]
}

// toRepeat returns the suspects of an entry that need a further round.
//
// An entry can have thousands of suspects, and one confirmed suspect is enough to fail the run. So the first round repeats only a
// sample. If that sample confirms nothing, all the suspects are repeated, because any of them can be the real change.
func (l *List) toRepeat(entry []*suspect) (chosen []*suspect) {
	if slices.ContainsFunc(entry, func(s *suspect) bool { return s.Decision == reports.DecisionFailed || s.failsAtOnce() }) {
		return nil
	}

	sample := lists.Filter(entry, func(s *suspect) bool { return s.kind == entry[0].kind && !s.isIntermittent() })
	wasSampled := slices.ContainsFunc(entry, func(s *suspect) bool { return s.isSampled })
	if len(sample) > 0 && !wasSampled {
		chosen = l.quickest(sample)
	} else {
		chosen = entry
	}

	for _, s := range entry {
		s.isSampled = true
	}
	return lists.Filter(chosen, func(s *suspect) bool { return s.Decision == decision.Open })
}

// quickest returns the sample for the first round. The suspects are already ordered by how easy they are to repeat. A check that runs
// alone makes the round many times as long, so it is chosen only if the entry has no other check.
func (l *List) quickest(suspects []*suspect) []*suspect {
	sideBySide := lists.Filter(suspects, func(s *suspect) bool { return l.RunsAlone == nil || !l.RunsAlone(s.Check) })
	if len(sideBySide) > 0 {
		suspects = sideBySide
	}
	return suspects[:min(sampleSize, len(suspects))]
}

// Count decides about the suspects of the last round. It gets the results of their checks on each build, once for each recording,
// and the time that the round has taken.
func (l *List) Count(onNew, onOld []reports.CheckResult, took time.Duration) {
	l.clock.add(took)

	for _, s := range l.current {
		if s.rounds == 0 {
			l.repeated = append(l.repeated, s)
		}
		s.rounds++

		before := s.New.Of
		s.count(onNew, onOld)
		s.lastAttempts = s.New.Of - before
		if !l.hasBase {
			s.Old = l.stored(s)
		}
	}

	for _, s := range l.current {
		s.Decision = decision.Decide(l.evidenceOf(s))
		if len(onNew) == 0 {
			l.decideWithoutServer(s)
		}
	}
}

// decideWithoutServer is for a round that the tested build has not survived, or for which it did not start. The earlier rounds
// clear nothing then. Against a file, the first result of a new failure stands.
func (l *List) decideWithoutServer(s *suspect) {
	switch {
	case s.Decision.Fails():
	case l.hasBaseline || s.isKnownRace || s.kind == goneFailure:
		s.Decision = reports.DecisionUndecided
	default:
		s.Decision = reports.DecisionFailed
		s.New = s.New.Plus(reports.Frequency{Shown: 1, Of: 1})
	}
}

// hasFailure reports whether the run fails, whatever further rounds show.
func (l *List) hasFailure() bool {
	isFailed := func(s *suspect) bool { return s.Decision.Fails() && s.kind != goneFailure && !s.hasAcceptedValue }
	return len(l.unrepeated) > 0 || slices.ContainsFunc(l.repeated, isFailed)
}

// HasUncleared reports whether a suspect fails the run only because the old build has not shown it.
func (l *List) HasUncleared() bool { return slices.ContainsFunc(l.repeated, (*suspect).isUncleared) }

func (s *suspect) isUncleared() bool { return s.Decision == reports.DecisionSevere }

// CountOnOld decides about those suspects again, with further results of the old build.
func (l *List) CountOnOld(results []reports.CheckResult) {
	for _, s := range lists.Filter(l.repeated, (*suspect).isUncleared) {
		s.count(nil, results)

		evidence := l.evidenceOf(s)
		evidence.IsLast = true
		s.Decision = decision.Decide(evidence)
	}
}

// Decided returns the suspects that have a decision.
func (l *List) Decided() (all []reports.Suspect) {
	for _, s := range slices.Concat(l.unrepeated, l.repeated) {
		if s.Decision != decision.Open {
			s.Control = l.nameOfControl(s)
			all = append(all, s.Suspect)
		}
	}
	return all
}
