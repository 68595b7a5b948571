package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Slow is List for the products whose repetitions take minutes, and give each suspect one attempt. Their control has had all its runs.
// The zero value is empty.
type Slow struct {
	suspects []reports.Suspect
	rounds   int
	// mayBeRare has the checks of AddLossByChance.
	mayBeRare []string
}

// Add adds a failure that the control has not shown. A severe failure is decided at once, because no repetition could clear it.
func (l *Slow) Add(s reports.Suspect, severity decision.Severity) {
	s.New = reports.Frequency{}
	s.Decision = decision.Open
	if severity != decision.Ordinary {
		s.Decision = reports.DecisionSevere
		s.Sightings = 1
	}
	l.suspects = append(l.suspects, s)
}

// AddLossByChance adds a loss of a kind that the control has by chance. It is rare unless a repetition shows it again.
func (l *Slow) AddLossByChance(s reports.Suspect) {
	l.Add(s, decision.Ordinary)
	l.mayBeRare = append(l.mayBeRare, s.Check)
}

// Open returns the checks that need a further repetition.
func (l *Slow) Open() (checks []string) {
	for _, s := range l.suspects {
		if s.Decision == decision.Open {
			checks = append(checks, s.Check)
		}
	}
	return checks
}

// HasFailure reports whether the run fails, whatever further repetitions show.
func (l *Slow) HasFailure() bool {
	return slices.ContainsFunc(l.suspects, func(s reports.Suspect) bool { return s.Decision.Fails() })
}

// Count adds a repetition. attemptOf returns the zero frequency for a check that it has left without a verdict.
func (l *Slow) Count(attemptOf func(check string) (reports.Frequency, decision.Severity)) {
	l.rounds++

	for i := range l.suspects {
		s := &l.suspects[i]
		if s.Decision != decision.Open {
			continue
		}

		attempt, severity := attemptOf(s.Check)
		s.New = s.New.Plus(attempt)

		evidence := decision.Evidence{
			Severity: severity, New: s.New, Control: reports.Frequency{Of: max(1, s.Old.Of)}, Findings: len(l.suspects),
			IsLast: l.rounds == decision.MostSlowAttempts || severity != decision.Ordinary,
		}
		if slices.Contains(l.mayBeRare, s.Check) {
			evidence.Severity = max(severity, decision.Loss)
			evidence.IsHarmKnown = true
		}
		s.Decision = decision.DecideSlow(evidence)
	}
}

// Decided returns the suspects in the order of Add. If the repetitions have broken off, the first result of a suspect stands.
func (l *Slow) Decided() (all []reports.Suspect) {
	for _, s := range l.suspects {
		if s.Decision == decision.Open {
			s.Decision = reports.DecisionFailed
			s.New = s.New.Plus(reports.Frequency{Shown: 1, Of: 1})
		}
		all = append(all, s)
	}
	return all
}
