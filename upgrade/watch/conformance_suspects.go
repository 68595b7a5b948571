package watch

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/reports"
)

// suspects are the new failures of the conformance checks after an upgrade. Their control is the one run before it.
type suspects struct {
	suspect.Slow
	before baseline
	// failures has the last failure of each check.
	failures []reports.CheckResult
}

func newSuspects(failures []reports.CheckResult, before baseline) *suspects {
	s := &suspects{before: before, failures: failures}
	for _, c := range failures {
		s.Add(reports.Suspect{Check: c.ID, Detail: c.Headline(), Control: "before the upgrade", Old: reports.Frequency{Of: 1}}, before.severityOf(c))
	}
	return s
}

// count adds the results of one repetition.
func (s *suspects) count(checks []reports.CheckResult) {
	failures := new(Conformance).add(checks, s.before)

	s.Count(func(id string) (attempt reports.Frequency, severity decision.Severity) {
		hasID := func(c reports.CheckResult) bool { return c.ID == id }
		isDecided := func(c reports.CheckResult) bool {
			return hasID(c) && (c.Verdict == reports.Pass || c.Verdict == reports.Fail)
		}

		if at := slices.IndexFunc(failures, hasID); at >= 0 {
			s.failures[slices.IndexFunc(s.failures, hasID)] = failures[at]
			return reports.Frequency{Shown: 1, Of: 1}, s.before.severityOf(failures[at])
		}
		if slices.ContainsFunc(checks, isDecided) {
			return reports.Frequency{Of: 1}, decision.Ordinary
		}
		return reports.Frequency{}, decision.Ordinary
	})
}

// decide records what the repetitions have shown.
func (c *Conformance) decide(s *suspects) {
	var failed []reports.CheckResult
	for i, decided := range s.Decided() {
		switch {
		case decided.Decision.Fails():
			failed = append(failed, s.failures[i])
		case decided.Decision.Clears():
			c.Passed++
		default:
			c.Undecided++
		}
		c.Suspects = append(c.Suspects, decided)
	}

	c.Failed = violationsIn(failed)
	c.Symptoms = symptomsOfChecks(failed)
}

// suspectsWith returns a line for each repeated check with a decision.
func (c *Conformance) suspectsWith(wanted reports.Decision) (lines []string) {
	for _, s := range c.Suspects {
		if s.Decision == wanted {
			lines = append(lines, s.String())
		}
	}
	return lines
}

// decidedAs says how the failure of a check was decided. It is empty for the logs of releases up to 0.9.0.
func (c *Conformance) decidedAs(check string) string {
	if at := slices.IndexFunc(c.Suspects, func(s reports.Suspect) bool { return s.Check == check }); at >= 0 {
		return "; " + c.Suspects[at].Evidence()
	}
	return ""
}
