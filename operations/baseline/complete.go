package baseline

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Lacks reports whether the baseline has no answer for a case of a check, and the old build may be able to give that answer.
func (f *File) Lacks(check, id string) bool {
	_, exists := f.Cases[id]
	return !exists && !slices.Contains(f.completed, check)
}

// Completed returns a copy with the further cases of a later run of the same build. That run has all cases of some checks that the build can get.
func (f *File) Completed(later *File, checks []string) *File {
	copied := f.withRules(f.Rules)
	copied.completed = checks

	copied.Cases = maps.Clone(later.Cases)
	maps.Copy(copied.Cases, f.Cases)

	copied.Unordered = maps.Clone(later.Unordered)
	maps.Copy(copied.Unordered, f.Unordered)
	return copied
}

// Restore takes the answers to a case from an earlier baseline, or else the result of the check. The id of the case may be empty.
func (f *File) Restore(earlier *File, check, id string) {
	if c, isCase := earlier.Cases[id]; isCase {
		f.Cases[id] = c
		return
	}

	f.Verdicts[check] = earlier.Verdicts[check]
	f.Symptoms[check] = earlier.Symptoms[check]
	if f.Verdicts[check] == reports.Pass {
		delete(f.Symptoms, check)
	}
}
