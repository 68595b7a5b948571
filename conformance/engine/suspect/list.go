package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// sampleSize is how many suspects of an entry are repeated first. If one of them is confirmed, the others need no repetition.
const sampleSize = 4

// hasHadLastRound reports whether a suspect gets no further round.
//
// Most suspects get at most two rounds. Some scenarios run only once in each round, so their failure then has only two repetitions. A
// failure that comes by chance shows twice in a row too often to blame the build. So a failure that has shown in both of two
// repetitions gets a third round.
func (s *suspect) hasHadLastRound() bool {
	needsThird := s.kind == newFailure && s.New == reports.Frequency{Shown: 2, Of: 2}
	return s.rounds == len(rounds) || (s.rounds == len(rounds)-1 && !needsThird)
}

// key identifies a suspect.
type key struct{ check, testCase, cause string }

// List has the suspects of a run.
type List struct {
	// LossCodes are the reason codes of the failures that are cleared only if the old build shows them too.
	LossCodes []string
	// RunsAlone reports whether the repetitions of a check must not run beside other checks. It may be nil.
	RunsAlone func(check string) bool

	baseline *reports.Baseline
	hasBase  bool
	byKey    map[key]*suspect
	// repeated has the suspects that were part of any round, and current the suspects of the last round.
	repeated, current []*suspect
}

// NewList returns an empty list. hasBase is true if the old build can be run.
func NewList(baseline *reports.Baseline, hasBase bool) *List {
	return &List{baseline: baseline, hasBase: hasBase, byKey: map[key]*suspect{}}
}

// Next returns the next round for a run that includes the decisions so far. The round has no cases if nothing is left to decide.
func (l *List) Next(run *reports.Run) Round {
	var waiting []*suspect
	for _, entry := range l.entriesOf(run) {
		for _, s := range l.toRepeat(entry) {
			if !slices.Contains(waiting, s) { // a case can have one cause with two values, and must not be counted twice
				waiting = append(waiting, s)
			}
		}
	}

	// All suspects get their first round before any gets its second, so that each has the same number of repetitions.
	l.current = nil
	for number, round := range rounds {
		l.current = forOneRun(lists.Filter(waiting, func(s *suspect) bool { return s.rounds == number }))
		if len(l.current) > 0 {
			round.Cases = casesOf(l.current)
			return round
		}
	}
	return Round{}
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
	for _, e := range run.FailingEntries() {
		var members []*suspect
		for _, d := range e.Differences {
			if !d.IsDeclared {
				members = append(members, l.add(ofDifference(d)))
			}
		}
		for _, c := range e.Checks {
			members = append(members, l.add(ofFailure(c, l.baseline)))
		}
		entries = append(entries, members)
	}

	// A check has no result in the baseline if that run was too slow for it. This says nothing about the old build, so a failure of
	// that check is a suspect too.
	for _, c := range run.Checks {
		if l.isFailureWithoutBaseline(c) {
			entries = append(entries, []*suspect{l.add(ofFailure(c, l.baseline))})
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
	if slices.ContainsFunc(entry, func(s *suspect) bool { return s.Decision == reports.DecisionChanged }) {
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
	return lists.Filter(chosen, func(s *suspect) bool { return s.Decision == Open })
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

// Count decides about the suspects of the last round. It gets the results of their checks on each build, once for each recording.
func (l *List) Count(onNew, onOld []reports.CheckResult) {
	for _, s := range l.current {
		if s.rounds == 0 {
			l.repeated = append(l.repeated, s)
		}
		s.rounds++

		s.count(onNew, onOld)
		if !l.hasBase {
			s.Old = l.stored(s)
		}
	}

	for _, s := range l.current {
		s.Decision = Decide(l.evidenceOf(s))
	}
}

// HasUncleared reports whether a suspect fails the run only because the old build has not shown it.
func (l *List) HasUncleared() bool { return slices.ContainsFunc(l.repeated, (*suspect).isUncleared) }

func (s *suspect) isUncleared() bool { return s.Decision == reports.DecisionNotCleared }

// CountOnOld decides about those suspects again, with further results of the old build.
func (l *List) CountOnOld(results []reports.CheckResult) {
	for _, s := range lists.Filter(l.repeated, (*suspect).isUncleared) {
		s.count(nil, results)
		s.Decision = Decide(l.evidenceOf(s))
	}
}

func (l *List) evidenceOf(s *suspect) Evidence {
	e := Evidence{
		New: s.New, Old: s.Old, IsOldStored: !l.hasBase, MayVary: s.attempts.MayVary || s.kind == failedRaces, IsRandom: s.attempts.IsRandom,
		IsOpenAccess: s.isOpenAccess, HasUnmatchedLoss: s.hasUnmatched(l.LossCodes), IsLast: s.hasHadLastRound(), Suspects: len(l.repeated),
	}

	for _, other := range l.repeated {
		if other.kind == changedAnswer && other.Check == s.Check && other.Cause == s.Cause {
			e.AllNew = sum(e.AllNew, other.New)
			e.AllOld = sum(e.AllOld, other.Old)
		}
	}
	return e
}

// stored returns the attempts of the baseline, which stand in for an old build that cannot be run. A baseline has two attempts at a
// case, and one result of a check unless that check was inconclusive. None of them shows the suspect.
func (l *List) stored(s *suspect) reports.Frequency {
	switch {
	case s.kind == changedAnswer:
		return reports.Frequency{Of: 2}
	case s.Case == "" && l.baseline.Verdicts[s.Check] == reports.Inconclusive:
		return reports.Frequency{}
	}
	return reports.Frequency{Of: 1}
}

// Decided returns the suspects that have a decision.
func (l *List) Decided() (all []reports.Suspect) {
	for _, s := range l.repeated {
		if s.Decision != Open {
			all = append(all, s.Suspect)
		}
	}
	return all
}
