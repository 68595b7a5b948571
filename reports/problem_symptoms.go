package reports

import (
	"cmp"
	"fmt"
)

// symptoms describes each kind of the unexcused symptoms once, with the first scenario that has it. It is empty for a single kind.
//
// The details of a problem are those of one check. Without this list, a defect that fails every scenario would hide a defect that
// only one fault shows.
func (p Problem) symptoms() []string {
	lines := p.kindsOfSightings()
	if len(lines) == 0 {
		lines = p.kindsOfSymptoms()
	}

	if len(lines) < 2 {
		return nil
	}
	return lines
}

// kindsOfSymptoms is for symptoms without signatures.
func (p Problem) kindsOfSymptoms() (lines []string) {
	isListed := map[string]bool{}
	for _, c := range p.Checks {
		for _, s := range c.UnexcusedSymptoms {
			kind := s.kind()
			if isListed[kind] {
				continue
			}

			isListed[kind] = true
			lines = append(lines, s.describeIn(c.Area))
		}
	}
	return lines
}

// kind is equal for symptoms that need only one line. One defect shows in many reads, so symptoms with the same cause are one kind.
// Symptoms without a cause are one kind only if they differ in nothing but their counts and examples.
func (s Symptom) kind() string {
	return cmp.Or(s.Cause, Symptom{Code: s.Code, Case: s.Case, Property: s.Property}.String())
}

func (s Symptom) describeIn(scenario string) string {
	if s.Example == "" {
		return fmt.Sprintf("in %s: %s", scenario, s)
	}
	return fmt.Sprintf("in %s: %s: %s", scenario, s.NarrowestCode(), s.Example)
}
