package changes

import "slices"

// Acceptance names a difference from the baseline that does not fail a run.
type Acceptance struct {
	// Case and Cause are those of the difference.
	Case   string `json:"case"`
	Cause  string `json:"cause"`
	Reason string `json:"reason"`
	// Value is the value of the difference, and Limit its highest count. An empty field accepts anything.
	Value string `json:"value,omitempty"`
	Limit int    `json:"limit,omitempty"`
	// HasFirstRules is true if the value was found by the rules of release 0.6.0.
	HasFirstRules bool `json:"firstRules,omitempty"`
	// Everywhere is accepted in all cases. An acceptance that has it has no case, no cause and no value.
	Everywhere Replacement `json:"everywhere,omitzero"`
}

func (d Difference) isAcceptedBy(a Acceptance) bool {
	if a.Case != d.Case || a.Cause != d.Cause {
		return false
	}

	// Release 0.7.0 wrote the same value for a renamed property as for a lost property. Its files must still accept the renaming.
	hasEarlierValue := d.RenamedTo != "" && a.Value == d.Value
	return (a.Value == "" || hasEarlierValue || a.Value == d.ValueToAccept()) && (a.Limit == 0 || d.Count <= a.Limit)
}

// ValueToAccept returns the value by which an expectations file accepts the difference.
//
// Two differences can have the same cause and value, although one is much worse. A user who accepts a renamed property has not
// accepted the loss of that property. A user who accepts that a check no longer applies has not accepted an API without a login. So
// one difference of each pair gets a suffix.
func (d Difference) ValueToAccept() string {
	switch {
	case d.RenamedTo != "":
		return d.Value + "; renamed to " + d.RenamedTo
	case d.IsInapplicable && d.IsOpenAccess:
		return d.Value + "; the API asks for no login"
	}
	return d.Value
}

// Accepting returns the acceptances that together cover a difference, or none.
func Accepting(d Difference, all []Acceptance) []Acceptance {
	if everywhere := acceptingEverywhere(d, all); len(everywhere) > 0 {
		return everywhere
	}
	if at := slices.IndexFunc(all, d.isAcceptedBy); at >= 0 {
		return all[at : at+1]
	}
	return nil
}

// acceptingEverywhere returns an acceptance for each replacement of the difference, or nil if any replacement lacks an acceptance.
func acceptingEverywhere(d Difference, all []Acceptance) (found []Acceptance) {
	for _, r := range ReplacementsToAccept(d) {
		at := slices.IndexFunc(all, func(a Acceptance) bool { return a.Everywhere == r })
		if at < 0 {
			return nil
		}
		found = append(found, all[at])
	}
	return found
}
