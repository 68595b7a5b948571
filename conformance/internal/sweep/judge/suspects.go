package judge

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// suspect has the changes of a case with one cause and one kind.
type suspect struct {
	kind reports.DifferenceKind
	// proof has the attempts that show the suspect, and changes its changes in the last of those attempts.
	proof   []AttemptResult
	changes []baseline.Change
	// accidents counts the attempts in proof that have an error, or lack their data.
	accidents int
	isRandom  bool
	// replacements has what any attempt in proof has replaced. It is empty if one of them has another change.
	replacements []reports.Replacement
	// isLasting is true if the last attempt with long waits shows the suspect. Such an attempt follows the other cases.
	// A widespread change gets no such attempt, so nothing has shown it to end.
	isLasting bool
	// newName is the name that a lost property has in the attempts in proof, or "" if they disagree.
	newName string
}

// suspectsOf returns what any attempt at a case answers differently than the baseline. It also returns the number of attempts that
// could have shown any change, because they have had no accident.
func (res *Results) suspectsOf(c *testcase.Case) (all []*suspect, usable int) {
	old, _ := res.oracle.InBaseline(c)
	for _, a := range res.Attempts[c] {
		isAccident := hasFault(a.Whole) && !slices.ContainsFunc(old.Attempts, hasFault)
		for _, s := range all {
			s.isLasting = s.isLasting && (!a.WaitsLong || isAccident)
		}

		if !a.Differs {
			usable++
			continue
		}

		if !isAccident {
			usable++
		}

		for _, found := range res.suspectsIn(c, old, a) {
			if isAccident {
				found.accidents = 1
			}
			found.isLasting = a.WaitsLong || a.IsWidespread
			found.replacements = baseline.Replacements(found.changes)
			all = join(all, found)
		}
	}
	return all, usable
}

func hasFault(a baseline.Attempt) bool { return a.IsBlocked || a.HasError() }

// suspectsIn groups the changes of one attempt.
func (res *Results) suspectsIn(c *testcase.Case, old baseline.Case, a AttemptResult) (all []*suspect) {
	changes := res.oracle.Baseline.Changes(old, []baseline.Attempt{a.Whole})
	for _, change := range changes {
		found := &suspect{kind: res.kindOf(c, change, a), proof: []AttemptResult{a}, changes: []baseline.Change{change}}
		if at := slices.IndexFunc(all, found.isLike); at >= 0 {
			all[at].changes = append(all[at].changes, change)
		} else {
			found.newName = res.oracle.Baseline.NewName(change, changes)
			all = append(all, found)
		}
	}
	return all
}

func (s *suspect) isLike(other *suspect) bool {
	return s.kind == other.kind && s.changes[0].Cause == other.changes[0].Cause
}

// join adds the suspect of one attempt to the suspects of the attempts before.
func join(all []*suspect, found *suspect) []*suspect {
	at := slices.IndexFunc(all, found.isLike)
	if at < 0 {
		return append(all, found)
	}

	s := all[at]

	// The first attempt may have read too early, so the second attempt replaces its name.
	if len(s.proof) == 1 {
		s.newName = found.newName
	} else if s.newName != found.newName {
		s.newName = ""
	}

	isSame := func(a, b baseline.Change) bool { return a.Path == b.Path && a.New == b.New }
	s.isRandom = s.isRandom || !slices.EqualFunc(s.changes, found.changes, isSame)
	s.proof = append(s.proof, found.proof...)
	s.changes = found.changes
	s.addReplacements(found.replacements)
	s.isLasting = s.isLasting || found.isLasting
	s.accidents += found.accidents
	return all
}

// needsConfirmation is false for what only some attempts show, if it is harmless or a server error. The run counts such errors by route.
func (s *suspect) needsConfirmation(usable int) bool {
	isIntermittent := len(s.proof) < usable+s.accidents
	return !isIntermittent || (s.kind == reports.ChangedBehaviour && !s.changes[0].IsToError())
}

func (s *suspect) addReplacements(more []reports.Replacement) {
	if len(s.replacements) == 0 || len(more) == 0 {
		s.replacements = nil
		return
	}

	for _, r := range more {
		if !slices.Contains(s.replacements, r) {
			s.replacements = append(s.replacements, r)
		}
	}
}
