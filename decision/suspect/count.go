package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// kind says what a suspect is, and so how it is repeated.
type kind int

const (
	changedAnswer  kind = iota // a difference in a case
	changedAging               // a difference in old data
	changedVerdict             // a check that no longer applies, or no longer fails
	failedRaces                // a new failure of the sweep in races, which a baseline has no answers for
	newFailure
	goneFailure // a known failure that the main run has not shown
)

// suspect is a suspect with all that its repetitions have shown.
type suspect struct {
	reports.Suspect
	kind     kind
	severity decision.Severity
	// rules allow what the control has in this check. If the suspect is a known race, they allow that too.
	rules       []reports.Expectation
	isKnownRace bool
	// attempts is empty unless the kind is changedAnswer.
	attempts reports.Attempts
	// operation has given the changed answer.
	operation string
	// values has each value that a difference had on the new build, and symptoms the symptoms of each failure there.
	values   []string
	symptoms [][]reports.Symptom
	// findings has those of the symptoms that no rule allows.
	findings []reports.Symptom
	// onOld has the symptoms of all failures of the check on the old build.
	onOld []reports.Symptom
	// newNames has the names that the repetitions have found for a lost property.
	newNames []string
	// races is empty unless the kind is failedRaces.
	races []*race

	// hasEnded is true if the server of the main run was asked again, and no longer showed the suspect.
	hasEnded bool
	// hasAcceptedValue is true if the expectations accept the value of the last repetition that has shown the suspect.
	hasAcceptedValue bool
	// replays has the result of each replay of the earlier requests.
	replays []reports.Decision

	rounds int
	// lastAttempts is the number of attempts that the last round has added on the new build.
	lastAttempts int
	// isSampled is true after the first round for its entry, even if that round has repeated only other suspects.
	isSampled bool
}

func ofDifference(d reports.Difference) *suspect {
	s := &suspect{Suspect: reports.Suspect{Check: d.Check, Case: d.Case, Cause: d.Cause, Detail: d.Detail}, values: []string{d.Value}}

	switch {
	case d.Answer == nil:
		s.kind = changedVerdict
	case d.Attempts == nil:
		s.kind = changedAging
	default:
		s.attempts = *d.Attempts
		s.hasEnded = !d.Attempts.IsLasting
		s.operation = d.Answer.Operation
	}

	if d.OpensAccess() {
		s.severity = decision.OpenAccess
	}
	return s
}

// ofFailure gets the rules of the run, and a baseline that may be empty.
func ofFailure(c reports.CheckResult, rules []reports.Expectation, baseline *reports.Baseline) *suspect {
	s := &suspect{
		Suspect: reports.Suspect{Check: c.ID, Detail: c.Reason},
		kind:    newFailure, onOld: slices.Clone(baseline.Symptoms[c.ID]), races: racesIn(c, baseline),
		rules: lists.Filter(rules, func(e reports.Expectation) bool { return e.Covers(c.ID) }),
	}
	s.isKnownRace = s.knownRate().Of > 0 && decision.IsKnown(c, s.rules)
	if baseline.Verdicts[c.ID].IsFailure() {
		s.rules = append(s.rules, decision.Expecting(c.ID, s.onOld)...)
	}
	if len(s.races) > 0 {
		s.kind = failedRaces
	}

	s.learnSymptoms(c)
	s.hasEnded = s.kind == newFailure && c.Code == reports.CaseDiffers && !isEmpty(baseline) // a write counts as lost only if it has worked later
	return s
}

func ofGoneFailure(c reports.CheckResult) *suspect {
	return &suspect{Suspect: reports.Suspect{Check: c.ID, Detail: "the known failure is gone"}, kind: goneFailure, hasEnded: true}
}

func (s *suspect) knownRate() reports.Frequency { return decision.KnownRate(s.Check, s.rules) }

// learnSymptoms records a failure on the new build.
func (s *suspect) learnSymptoms(c reports.CheckResult) {
	s.symptoms = append(s.symptoms, c.Observed())
	s.findings = append(s.findings, decision.Unexcused(c, s.rules)...)
	s.severity = decision.SeverityOf(s.Check, s.findings...)
}

// hasCases is false for a suspect that needs its whole check.
func (s *suspect) hasCases() bool { return s.kind == changedAnswer || s.kind == failedRaces }

// isIntermittent reports whether only some attempts of the main run have shown the suspect.
func (s *suspect) isIntermittent() bool { return s.attempts.Frequency.Shown < s.attempts.Frequency.Of }

// count adds the results of a round. It reads the new build first, to learn the values and symptoms of the suspect. A result of the
// old build counts only if it has such a value or symptom.
func (s *suspect) count(onNew, onOld []reports.CheckResult) {
	for _, c := range onOld {
		if c.ID == s.Check && c.Verdict.IsFailure() {
			s.onOld = append(s.onOld, c.Observed()...)
		}
	}
	if s.kind == failedRaces {
		s.countRaces(onNew, onOld)
		return
	}

	for _, c := range onNew {
		if c.ID == s.Check {
			s.learn(c)
			s.New = s.New.Plus(s.frequencyIn(c))
		}
	}

	for _, c := range onOld {
		if c.ID == s.Check {
			s.Old = s.Old.Plus(s.frequencyIn(c))
		}
	}
}

// learn records the values and symptoms with which a repetition on the new build shows the suspect.
func (s *suspect) learn(c reports.CheckResult) {
	if s.kind == newFailure && s.isNewFailure(c) {
		s.learnSymptoms(c)
	}

	for _, d := range s.wrongAnswersIn(c) {
		if d.Cause == s.Cause {
			s.Value = d.Value
			s.hasAcceptedValue = d.Accepted != ""
			s.learnNewName(d.RenamedTo)
			s.attempts.IsRandom = s.attempts.IsRandom || d.Attempts.IsRandom
		}
		if !slices.Contains(s.values, d.Value) {
			s.values = append(s.values, d.Value)
		}
	}
}

// learnNewName keeps the new name of a lost property only while all repetitions agree on that name.
func (s *suspect) learnNewName(name string) {
	s.newNames = slices.Compact(append(s.newNames, name))

	s.RenamedTo = ""
	if len(s.newNames) == 1 {
		s.RenamedTo = name
	}
}

// wrongAnswersIn returns the difference that is the suspect, and each other wrong status of the same answer.
// A route that answers 409 and 429 in turn never works, although each status comes only half the time.
func (s *suspect) wrongAnswersIn(c reports.CheckResult) (all []reports.Difference) {
	if s.kind != changedAnswer || c.Baseline == nil {
		return nil
	}
	if d, isShown := s.differenceIn(c); isShown {
		all = append(all, d)
	}

	for _, d := range c.Baseline.Differences {
		isSameAnswer := d.Case == s.Case && d.Attempts != nil && d.Answer.Operation == s.operation
		if isSameAnswer && d.Fails && d.Cause != s.Cause && d.Answer.Part == reports.PartStatus {
			all = append(all, d)
		}
	}
	return all
}

// frequencyOfAnswer is frequencyIn for a changed answer.
//
// An attempt that ends in a server error normally proves nothing, so it is not among the usable attempts. But if that error is itself
// a wrong answer of the suspect, the attempt counts.
func (s *suspect) frequencyOfAnswer(c reports.CheckResult) reports.Frequency {
	usable := c.Baseline.Repeated[s.Case]
	total := reports.Frequency{Of: usable}

	for _, d := range s.wrongAnswersIn(c) {
		total.Of += d.Attempts.Frequency.Of - usable
		if s.hasValueOf(d) {
			total.Shown += d.Attempts.Frequency.Shown
		}
	}

	total.Shown = min(total.Shown, total.Of) // an attempt can send the operation twice
	return total
}

// isNewFailure is false for a check that fails only for its changed answers, which are other suspects. A known race does not count
// for a suspect with other symptoms either.
func (s *suspect) isNewFailure(c reports.CheckResult) bool {
	isOtherRace := !s.isKnownRace && s.knownRate().Of > 0 && decision.IsKnown(c, s.rules)
	if c.Code == reports.Changed || isOtherRace {
		return false
	}
	return c.IsNewFailure() || (c.Verdict.IsFailure() && c.Expectation.Excuse == reports.ExcuseNoResultInBaseline)
}

// frequencyIn returns how often a result of the check shows the suspect. A result that proves nothing has no attempts.
func (s *suspect) frequencyIn(c reports.CheckResult) reports.Frequency {
	_, isShown := s.differenceIn(c)

	switch {
	case s.kind == changedAnswer && c.Baseline != nil:
		return s.frequencyOfAnswer(c)

	case isShown, s.isNewFailure(c) && s.hasSymptomsOf(c), s.kind == goneFailure && c.Verdict == reports.Pass:
		return reports.Frequency{Shown: 1, Of: 1}
	case s.kind == changedAnswer:
	case s.kind == changedAging && (c.Baseline == nil || c.Baseline.Compared == 0):
	case c.Verdict == reports.Pass || c.Verdict.IsFailure() || c.Code == reports.NoRequest:
		return reports.Frequency{Of: 1}
	}
	return reports.Frequency{}
}

// differenceIn finds the suspect among the differences of a result. For old data, any case with the same cause matches, because chance
// decides which case shows a change there.
func (s *suspect) differenceIn(c reports.CheckResult) (found reports.Difference, isShown bool) {
	if c.Baseline == nil {
		return found, false
	}

	for _, d := range c.Baseline.Differences {
		isSuspect := d.Cause == s.Cause && (d.Case == s.Case || s.kind == changedAging)
		if isSuspect && (!isShown || d.Kind == reports.ChangedBehaviour) {
			found = d
			isShown = true
		}
	}
	return found, isShown
}

// hasValueOf reports whether a difference has the value of the suspect.
//
// If the baseline is outdated, both builds can differ from it, each with a steady value of its own. The old build must not clear the
// suspect then, so the values must be equal. But a value that differs between two starts of one build, such as a process id, matches
// any value.
func (s *suspect) hasValueOf(d reports.Difference) bool {
	return len(s.values) > 1 || s.values[0] == d.Value || d.Attempts.IsRandom
}

// hasSymptomsOf reports whether a failure is as bad as one of the failures on the new build.
func (s *suspect) hasSymptomsOf(c reports.CheckResult) bool {
	known := decision.Expecting(c.ID, c.Observed())
	return slices.ContainsFunc(s.symptoms, func(symptoms []reports.Symptom) bool {
		return len(decision.Unexcused(reports.CheckResult{ID: c.ID, Verdict: reports.Fail, Symptoms: symptoms}, known)) == 0
	})
}
