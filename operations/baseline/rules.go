package baseline

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// edition counts the releases of nacos-tck that have changed how answers are read or compared.
type edition int

const (
	edition1 edition = 1 + iota // release 0.6.0
	edition2                    // release 0.7.0
	edition3                    // release 0.8.0
	edition4                    // has the masks of edition3, and File.Ways, which an earlier release would ignore

	currentEdition = edition4
)

// Rules choose the masks of a baseline. A later run reads and compares by the same rules, so that a new release of nacos-tck fails
// neither the baseline nor its accepted changes.
type Rules struct {
	Edition edition `json:"edition"`
	// Release is the release or the line that the server was tested as. Without it, the masks of all releases apply.
	Release string `json:"release,omitempty"`
	// HasEmbeddedStorage is false if the storage is unknown.
	HasEmbeddedStorage bool `json:"embeddedStorage,omitempty"`
}

// CurrentRules returns the rules for a new baseline of a server.
func CurrentRules(testedAs string, hasEmbeddedStorage bool) Rules {
	return Rules{Edition: currentEdition, Release: testedAs, HasEmbeddedStorage: hasEmbeddedStorage}
}

// ForRun returns the baseline for the comparison with a server that would get other rules by itself. The result shares its answers with f.
// The answers of the run must get the Rules of the result, because they are compared with the old answers, and stored beside them.
func (f *File) ForRun(own Rules, marked []Varying, accepted ...reports.Acceptance) *File {
	rules := f.Rules
	rules.Edition = f.editionFor(accepted)
	rules.HasEmbeddedStorage = rules.HasEmbeddedStorage && own.HasEmbeddedStorage

	forRun := f.withRules(rules)
	forRun.marked = marked
	forRun.accepted = map[string]bool{}
	for _, a := range accepted {
		forRun.accepted[a.Case] = true
	}
	return forRun
}

// HasAcceptedChange reports whether the user has accepted a change of a case.
func (f *File) HasAcceptedChange(id string) bool { return f.accepted[id] }

func (f *File) withRules(rules Rules) *File {
	copied := *f
	copied.Rules = rules
	copied.varying = sync.OnceValue(copied.findVarying)
	return &copied
}

// maskList has some rows of the table, in its order.
type maskList []*mask

func (l maskList) has(name string) bool {
	return slices.ContainsFunc(l, func(m *mask) bool { return m.name == name })
}

// masksFor returns the masks for the operation of an answer.
func (r Rules) masksFor(a Answer) maskList {
	operation := a.operation()
	return slices.DeleteFunc(slices.Clone(masks), func(m *mask) bool {
		isInEdition := r.Edition >= m.since && (m.until == 0 || r.Edition <= m.until)
		isForOperation := m.operations == nil || m.operations.MatchString(operation)
		return !isInEdition || !isForOperation || !r.isIn(m.releases)
	})
}

func (r Rules) isIn(releases string) bool {
	if releases == allReleases {
		return true
	}

	tested, isKnown := release.Find(r.Release)
	return !isKnown || release.MustRange(releases).Contains(tested)
}

// equivalent returns one value for all forms that the same build gives a property.
func (l maskList) equivalent(name string, value any) any {
	for _, m := range l {
		if text, isText := value.(string); isText && m.equivalent != nil && m.isForProperty(name) {
			value = m.equivalent(text)
		}
	}
	return value
}
