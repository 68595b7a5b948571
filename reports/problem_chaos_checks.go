package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// This file gives a finding of a chaos run its own part of each check. One check can have several findings, and known failures too.

// checksOf returns the checks of a problem, each with what this problem has found in it. An error of the server comes first.
func (r *Run) checksOf(group []Sighting, checks []CheckResult, all []Sighting) (found []CheckResult) {
	for _, own := range lists.GroupBy(group, func(s Sighting) string { return s.Check }) {
		first := own[0]
		c := checks[slices.IndexFunc(checks, func(c CheckResult) bool { return c.ID == first.Check })]

		hasOtherProblems := len(lists.Filter(all, func(s Sighting) bool { return s.Check == c.ID })) > len(own)
		c.Reason, c.Evidence = proofOf(own, c, hasOtherProblems)
		if hasOtherProblems {
			c.Expectation.NewSymptoms = ""
			c.Expectation.Decided = r.decidedByCopies(group, c.ID)
		}

		if serverError := first.Violation.ServerError; serverError != "" {
			c.Reason = withFirstLine(serverError, c.Reason)
		}

		c.Code = first.Symptom.NarrowestCode()
		c.Symptoms = nil
		for _, s := range own {
			c.Symptoms = append(c.Symptoms, s.Symptom)
		}
		found = append(found, c)
	}
	return found
}

// proofOf returns the reason and the evidence for some sightings of a check, which begin with the worst.
//
// Those of the check are about its first violation. That can belong to another problem or to a known failure, or be milder than
// the title says.
func proofOf(own []Sighting, c CheckResult, hasOtherProblems bool) (reason string, _ []Evidence) {
	hasEvidence := func(s Sighting) bool {
		return slices.ContainsFunc(c.Evidence, func(e Evidence) bool { return e.Seq == s.Violation.Seq })
	}
	worst := lists.Filter(own, func(s Sighting) bool {
		return s.Kind() == own[0].Kind() && s.Violation.Signature.rankOfWrong() == own[0].Violation.Signature.rankOfWrong()
	})

	firstLine, _, _ := strings.Cut(c.Reason, "\n")
	reason = withoutLines(c.Reason, examplesBeside(own, c)...)
	if hasOtherProblems {
		reason = ""
	} else if !slices.Contains(examplesBeside(worst, c), firstLine) {
		return reason, c.Evidence
	}

	shown := lists.Filter(own, hasEvidence)
	if len(shown) == 0 {
		return withFirstLine(own[0].Violation.Example, reason), nil
	}

	example := worst[max(slices.IndexFunc(worst, hasEvidence), 0)].Violation.Example
	return withFirstLine(example, withFirstLine(shown[0].Violation.Example, reason)), c.Evidence
}

// decidedByCopies says how often the copies of a problem have shown it, or returns "". The counts of a check with several problems
// can be those of any of them.
func (r *Run) decidedByCopies(group []Sighting, check string) string {
	suspect := slices.IndexFunc(r.Suspects, func(s Suspect) bool { return s.Check == check && s.Decision.Fails() })
	copies := slices.IndexFunc(r.Copies, func(c CopiedFinding) bool {
		isOriginal := func(s Sighting) bool { return s.Scenario == c.Scenario && s.Violation.Recipe == c.Recipe }
		return c.New.Shown > 0 && c.Title == titleOf(group) && slices.ContainsFunc(group, isOriginal)
	})
	if suspect < 0 || copies < 0 {
		return ""
	}

	own := r.Suspects[suspect]
	own.New = r.Copies[copies].New
	own.Old = cmp.Or(r.Copies[copies].Old, Frequency{Of: 1})
	return own.Evidence()
}

// examplesBeside returns the sentences about the other violations of a check, with those of known failures.
func examplesBeside(own []Sighting, c CheckResult) (examples []string) {
	for _, s := range SightingsOf(c, c.Symptoms) {
		if !slices.ContainsFunc(own, func(o Sighting) bool { return o.Violation.Example == s.Violation.Example }) {
			examples = append(examples, s.Violation.Example)
		}
	}
	return examples
}

func withoutLines(text string, unwanted ...string) string {
	isUnwanted := func(line string) bool { return slices.Contains(unwanted, line) }
	return strings.Join(slices.DeleteFunc(strings.Split(text, "\n"), isUnwanted), "\n")
}

// withFirstLine adds a line to the beginning of a text, or moves it there.
func withFirstLine(line, text string) string {
	return strings.TrimSuffix(line+"\n"+withoutLines(text, line), "\n")
}
