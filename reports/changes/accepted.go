package changes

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
