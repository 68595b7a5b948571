package gate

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
}

func (d Difference) isAcceptedBy(a Acceptance) bool {
	if a.Case != d.Case || a.Cause != d.Cause {
		return false
	}
	return (a.Value == "" || a.Value == d.Value || a.Value == d.ValueToAccept()) && (a.Limit == 0 || d.Count <= a.Limit)
}

// ValueToAccept returns the value for an expectations file. It has the new name of a property, so that it does not accept a loss.
func (d Difference) ValueToAccept() string {
	if d.RenamedTo == "" {
		return d.Value
	}
	return d.Value + "; renamed to " + d.RenamedTo
}

// Accepting returns the acceptances that together cover a difference, or none.
func Accepting(d Difference, all []Acceptance) []Acceptance {
	if at := slices.IndexFunc(all, d.isAcceptedBy); at >= 0 {
		return all[at : at+1]
	}
	return nil
}
