package reports

import (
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
			c.Expectation.Decided = r.ownCounts(group, c)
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

// ownCounts says how often the repetitions have shown one of several problems of a check.
//
// Copies replace the counts of a check of the read-back, so those can belong to any of its problems. A problem that no copy has
// shown then gets none.
func (r *Run) ownCounts(group []Sighting, c CheckResult) string {
	hasItems := slices.ContainsFunc(group, func(s Sighting) bool { return s.Check == c.ID && len(s.Violation.Items) > 0 })
	shown := lists.Filter(r.Copies, func(copies CopiedFinding) bool { return copies.New.Shown > 0 })
	at := slices.IndexFunc(r.Suspects, func(s Suspect) bool {
		hasCountsOfCopies := slices.ContainsFunc(shown, func(copies CopiedFinding) bool { return copies.New == s.New })
		return s.Check == c.ID && s.Decision.Fails() && hasCountsOfCopies
	})
	if !hasItems || at < 0 {
		return c.Expectation.Decided
	}

	own := slices.IndexFunc(shown, func(copies CopiedFinding) bool {
		isOriginal := func(s Sighting) bool { return s.Scenario == copies.Scenario && s.Violation.Recipe == copies.Recipe }
		return copies.Title == titleOf(group) && slices.ContainsFunc(group, isOriginal)
	})
	if own < 0 {
		return ""
	}

	suspect := r.Suspects[at]
	suspect.New = shown[own].New
	if suspect.Control == "" { // only an old build gets copies
		suspect.Old = shown[own].Old
	}
	return suspect.Evidence()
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
