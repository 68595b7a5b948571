// Package mutants lists the mutants of the reference server. A mutant is a release line with one decision changed, so that
// the server has one known bug. Each mutant proves that the checks which it names can fail.
//
// Not every check has a mutant. CONTRIBUTING.md has the command that lists the mutants, and the checks that they cover.
package mutants

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// Mutant is a server with one known bug.
type Mutant struct {
	// ID is stable and dotted, like the requirement whose decision it changes.
	ID string `json:"id"`
	// Line is the release line whose decision is changed.
	Line behaviour.Line `json:"line"`
	// Description is one sentence about the bug.
	Description string `json:"about"`
	// Kills are the ids of the checks that must fail. Those of other lines must fail there with the same change.
	Kills []string `json:"kills"`
	// Reason is the reason code of their failure.
	Reason string `json:"reason"`
	// MayAlsoFail are the ids of requirements and checks that depend on the changed decision. They may fail for any reason.
	MayAlsoFail []string `json:"spoils,omitempty"`
	// Change changes the decision.
	Change func(*behaviour.Behaviour) `json:"-"`
}

// mutant returns a mutant of line 2.5.
func mutant(id, description string, change func(*behaviour.Behaviour)) Mutant {
	return Mutant{ID: id, Line: behaviour.Line25, Description: description, Change: change}
}

func (m Mutant) ofLine(line behaviour.Line) Mutant {
	m.Line = line
	return m
}

// mustFail sets the checks that the mutant kills, and their reason code.
func (m Mutant) mustFail(reason string, checks ...string) Mutant {
	m.Reason = reason
	m.Kills = m.expand(checks)
	return m
}

func (m Mutant) mayFail(ids ...string) Mutant {
	m.MayAlsoFail = m.expand(ids)
	return m
}

// expand returns the ids in lists separated by spaces. An id without the prefix of an area belongs to the area of the
// mutant. As in a shell, health.{v1,v2} means health.v1 and health.v2.
func (m Mutant) expand(lists []string) []string {
	area, _, _ := strings.Cut(m.ID, ".")
	var ids []string
	for id := range strings.FieldsSeq(strings.Join(lists, " ")) {
		if !checkid.IsFull(id) {
			id = checkid.Prefix(area) + id
		}
		start, rest, _ := strings.Cut(id, "{")
		alternatives, end, _ := strings.Cut(rest, "}")
		for alternative := range strings.SplitSeq(alternatives, ",") {
			ids = append(ids, start+alternative+end)
		}
	}
	return ids
}

// Behaviour returns the behaviour of the mutant: that of its line with the change applied.
func (m Mutant) Behaviour() (behaviour.Behaviour, error) { return m.On(m.Line) }

// On returns the behaviour of another line with the same change applied.
func (m Mutant) On(line behaviour.Line) (behaviour.Behaviour, error) {
	b, err := behaviour.ForLine(line)
	if err == nil {
		m.Change(&b)
	}
	return b, err
}

// All returns all mutants, grouped by area.
func All() []Mutant {
	return slices.Concat(
		lifecycleMutants(), connectionMutants(), placeMutants(), dataMutants(),
		silenceMutants(), timeoutMutants(), beatMutants(), answerMutants(),
		discoveryMutants(), selectionMutants(), protectionMutants(), metadataMutants(), serviceMutants(),
		connectionAreaMutants(),
		operatorMutants(), errorMutants(),
		healthMutants(),
		clusterMutants(),
		exclusivityMutants(),
		pushMutants(),
		detailMutants(),
		configMutants(), namespaceMutants(), authMutants(), lockMutants(), limitMutants(),
	)
}

// Find returns the mutant with the id. For an unknown id, the error suggests similar ones.
func Find(id string) (Mutant, error) {
	var ids []string
	for _, m := range append(All(), OfJobs()...) {
		if m.ID == id {
			return m, nil
		}
		ids = append(ids, m.ID)
	}
	return Mutant{}, fmt.Errorf("expected the id of a mutant, found %q; similar ids: %s", id, strings.Join(suggest.Nearest(id, ids, 3), ", "))
}
