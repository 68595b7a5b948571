package baseline

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
)

// inferRules gives rules to a file of release 0.6.0 or 0.7.0, which names none.
func (f *File) inferRules() {
	switch {
	case f.Rules.Edition != 0:
	case f.Errors == nil:
		f.Rules = Rules{Edition: edition1}
	default:
		f.Rules = Rules{Edition: edition2}
	}
}

// editionFor returns the edition of a comparison. Release 0.7.0 compared a baseline of 0.6.0 by its own rules, so the changes that it has
// accepted need those rules. Both releases read answers in the same way.
func (f *File) editionFor(accepted []reports.Acceptance) edition {
	isOfEdition2 := func(a reports.Acceptance) bool { return a.Value != "" && !a.HasFirstRules }
	if f.Rules.Edition == edition1 && slices.ContainsFunc(accepted, isOfEdition2) {
		return edition2
	}
	return f.Rules.Edition
}

// HasFirstRules reports whether a run with some accepted changes compares as release 0.6.0 did.
func (f *File) HasFirstRules(accepted []reports.Acceptance) bool {
	return f.editionFor(accepted) == edition1
}

// withoutFalseOrders removes the changes that release 0.6.0 found only because it expected an order of configurations.
func (f *File) withoutFalseOrders(changes []Change, old, now Attempt) []Change {
	if f.Rules.Edition != edition1 {
		return changes
	}

	later := f.withRules(Rules{Edition: edition2}).between(old, now)
	return slices.DeleteFunc(changes, func(c Change) bool {
		isConfirmed := slices.ContainsFunc(later, func(other Change) bool { return other.Cause == c.Cause })
		return (c.Kind == OfOrder || c.Kind == OfEntries) && !isConfirmed
	})
}
