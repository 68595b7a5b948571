package baseline

import "slices"

// inferRules gives rules to a file of release 0.6.0 or 0.7.0, which names none. Both releases read answers in the same way.
func (f *File) inferRules() {
	if f.Rules.Edition != 0 {
		return
	}

	f.Rules = Rules{Edition: edition2}
	if f.Errors == nil {
		f.inEdition1 = f.withRules(Rules{Edition: edition1})
	}
}

// alsoInEdition1 keeps the changes whose causes release 0.6.0 finds too, if that release has written the baseline. Release 0.7.0 compared
// such a baseline by its own rules, so the accepted changes can have the causes of either release, and the values of 0.7.0.
func (f *File) alsoInEdition1(changes []Change, old Case, attempts []Attempt) []Change {
	if f.inEdition1 == nil {
		return changes
	}

	earlier := f.inEdition1.Changes(old, attempts)
	return slices.DeleteFunc(changes, func(c Change) bool {
		return !slices.ContainsFunc(earlier, func(other Change) bool { return other.Cause == c.Cause })
	})
}
