package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file finds the suspects of a run whose control is an expectations file.

// entriesAgainstFile returns the suspects of each problem of the run. An undeclared feature is no suspect, because no scenario has run.
func (l *List) entriesAgainstFile(run *reports.Run) (entries [][]*suspect) {
	isFirstLook := len(l.byKey) == 0
	scenarios := map[*suspect][]string{}

	for _, problem := range run.Problems() {
		var members []*suspect
		for _, c := range problem.Checks {
			switch {
			case c.IsNewFailure() && c.Verdict != reports.Undeclared:
				s := l.add(ofFailure(c, l.rules, l.baseline))
				members = append(members, s)
				scenarios[s] = c.Timelines
			case c.Expectation.Status == reports.Stale && c.Verdict == reports.Pass: // each of them can be a race
				entries = append(entries, []*suspect{l.add(ofGoneFailure(c))})
			}
		}
		entries = append(entries, members)
	}

	if isFirstLook {
		l.decideAtOnce(slices.Concat(entries...), scenarios)
	}
	return entries
}

// decideAtOnce fails the suspects that no repetition could clear.
//
// Those are the severe suspects that the file does not have, because a file cannot be run again. And they are the suspects with a
// symptom that far more scenarios of the main run have shown than the file explains, because quiet repetitions lack the load of that run.
func (l *List) decideAtOnce(suspects []*suspect, scenarios map[*suspect][]string) {
	sightings := map[reports.Symptom][]string{}
	for _, s := range suspects {
		for _, symptom := range s.signatures() {
			sightings[symptom] = lists.Unique(append(sightings[symptom], scenarios[s][:min(1, len(scenarios[s]))]...))
		}
	}

	for _, s := range suspects {
		for _, symptom := range s.signatures() {
			known := decision.SightingsInFile(symptom, l.rules)
			if decision.IsMoreUnderLoad(decision.Ordinary, len(sightings[symptom]), known) {
				s.Decision = reports.DecisionFailed
				s.Sightings = len(sightings[symptom])
				s.Old.Shown = known
			}
		}
		if s.severity != decision.Ordinary && !l.isHarmKnown(s) {
			s.Decision = reports.DecisionSevere
			s.Sightings = max(1, s.Sightings)
		}

		if s.failsAtOnce() {
			l.unrepeated = append(l.unrepeated, s)
		}
	}
}

func (s *suspect) failsAtOnce() bool { return s.Sightings > 0 }

// signatures returns the codes and cases of the symptoms that have made a suspect. A busy machine makes many changes late at once,
// so those symptoms are left out.
func (s *suspect) signatures() (all []reports.Symptom) {
	if len(s.symptoms) == 0 {
		return nil
	}

	first := reports.CheckResult{ID: s.Check, Verdict: reports.Fail, Symptoms: s.symptoms[0]}
	for _, symptom := range lists.Filter(decision.Unexcused(first, decision.WithoutRaces(s.rules)), isNotMistimed) {
		all = append(all, reports.Symptom{Code: symptom.Code, Cause: symptom.Cause, Case: symptom.Case, Property: symptom.Property})
	}
	return all
}

// withinLimit keeps a very bad build from being repeated for long. It returns the suspects whose repetitions have begun, and adds
// others only until the repetitions have confirmed a failure. For the rest, the first result stands.
//
// Other servers report the version of a release too, and differ from it in hundreds of checks. So against the catalogue, a run that has
// failed at once repeats nothing.
func (l *List) withinLimit(waiting []*suspect) []*suspect {
	begun := lists.Filter(waiting, func(s *suspect) bool { return s.rounds > 0 })
	if len(begun) > 0 || ((len(l.repeated) > 0 || l.IsAgainstCatalogue) && l.hasFailure()) {
		return begun
	}
	return waiting[:min(len(waiting), mostChecks)]
}
