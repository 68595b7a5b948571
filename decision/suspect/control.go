package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file says what the control knows about a suspect.

// raceLimitOfAnswers is the RaceLimit for an answer of a stored baseline. Its two attempts can easily miss an answer that comes half
// the time, and a run compares thousands of answers.
const raceLimitOfAnswers = 2.0 / 3

func (l *List) evidenceOf(s *suspect) decision.Evidence {
	e := decision.Evidence{
		Severity: s.severity, New: s.New, Control: s.Old, IsHarmKnown: l.isHarmKnown(s),
		IsLast: l.hasHadLastRound(s), Findings: len(l.repeated),
	}
	if l.hasBase {
		e.New, e.Control = l.countsOfCause(s)
		return e
	}

	e.IsStoredRace = s.isKnownRace
	e.MustBeSteady = s.attempts.MayVary || s.kind == failedRaces || s.kind == goneFailure
	if s.kind == changedAnswer {
		e.RaceLimit = raceLimitOfAnswers
	}
	if s.attempts.MayVary && s.attempts.IsRandom { // each answer has another value, so the baseline differs from itself too
		e.Control = e.New
	}
	return e
}

// countsOfCause returns the counts of a suspect on both builds. If both show a changed answer now and then, all cases of the check with
// that cause count together: a fault of every fourth request meets some cases far more often than others, on either build.
func (l *List) countsOfCause(s *suspect) (onNew, onOld reports.Frequency) {
	const nearlyAlways = 0.75
	if s.kind != changedAnswer || s.Old.Shown == 0 || s.New.Shown == 0 || s.New.Share() >= nearlyAlways {
		return s.New, s.Old
	}

	for _, other := range l.repeated {
		if other.kind == changedAnswer && other.Check == s.Check && other.Cause == s.Cause {
			onNew = onNew.Plus(other.New)
			onOld = onOld.Plus(other.Old)
		}
	}

	if onNew.Share()-onOld.Share() >= s.New.Share()-s.Old.Share() { // the other cases must not make this case look worse
		return s.New, s.Old
	}
	return onNew, onOld
}

// stored returns the attempts that stand in for an old build that cannot be run. A baseline has two attempts at a case, and one result
// of a check unless that check was inconclusive. None of them shows the suspect, but an expectations file can know it as a race.
func (l *List) stored(s *suspect) reports.Frequency {
	if rate := l.rateInFile(s); rate.Of > 0 {
		return rate
	}

	switch {
	case s.kind == changedAnswer:
		return reports.Frequency{Of: 2}
	case s.Case == "" && l.baseline.Verdicts[s.Check] == reports.Inconclusive:
		return reports.Frequency{}
	}
	return reports.Frequency{Of: 1}
}

func (l *List) nameOfControl(s *suspect) string {
	switch {
	case l.hasBase:
		return ""
	case l.hasBaseline && l.rateInFile(s).Of == 0:
		return "baseline"
	case l.IsAgainstCatalogue:
		return reports.ControlCatalogue
	}
	return "expectations"
}

// rateInFile returns the rate of the race that explains a suspect, or the zero value.
//
// One race can meet many checks, and the run that wrote the file has not seen it in all of them. So the races with the same symptoms
// in other checks count too, where that is the only way to clear the suspect: if it is severe, or if those races are frequent.
func (l *List) rateInFile(s *suspect) (pooled reports.Frequency) {
	if s.isKnownRace {
		return s.knownRate()
	}

	if s.New.Of > 0 && s.New.Shown == s.New.Of && s.severity != decision.Ordinary { // a steady loss is no race
		return reports.Frequency{}
	}

	rates := map[string]reports.Frequency{}
	for _, finding := range s.findings {
		alike := lists.Filter(decision.RacesLike(finding, l.rules), func(e reports.Expectation) bool { return e.Rate.Of > 0 })
		if len(alike) == 0 {
			return reports.Frequency{}
		}
		for _, e := range alike {
			rates[e.Check] = e.Rate
		}
	}
	for _, rate := range rates {
		pooled = pooled.Plus(rate)
	}

	isFrequent := len(rates) > 1 && pooled.Share() > decision.UsualRaceLimit
	if s.severity == decision.Loss || (isFrequent && s.severity == decision.Ordinary) {
		return pooled
	}
	return reports.Frequency{}
}

// isHarmKnown reports whether the control has ever shown each severe symptom of a suspect. Only data can be lost by chance in any
// check. Open access is known only where the old build has given it.
func (l *List) isHarmKnown(s *suspect) bool {
	isUnknown := func(finding reports.Symptom) bool {
		severity := decision.SeverityOf(s.Check, finding)
		isSame := func(old reports.Symptom) bool {
			return old.Code == finding.Code && decision.SeverityOf(s.Check, old) == severity
		}
		return severity != decision.Ordinary && !slices.ContainsFunc(s.onOld, isSame) && (severity != decision.Loss || !l.losesByChance(finding))
	}

	if s.Case != "" {
		return s.Old.Shown > 0
	}
	return !slices.ContainsFunc(s.findings, isUnknown)
}

// losesByChance reports whether the expectations have a loss as a race of any check. A healthy server can also lose a write of the
// sweep: an ephemeral instance ends with its connection, and the sweep does not see a connection break.
func (l *List) losesByChance(loss reports.Symptom) bool {
	return decision.IsLostWrite(loss) || len(decision.RacesLike(loss, l.rules)) > 0
}
