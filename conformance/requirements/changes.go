package requirements

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Change is a requirement whose value differs between two releases.
type Change struct {
	Requirement Requirement
	// Before and After say what the two releases do.
	Before, After string
	// Since is the last release up to the newer one that changed the value.
	Since string
	// Unconfirmed is true if no run has confirmed one of the two values.
	Unconfirmed bool
}

// Changes returns what two lines or versions do differently, the most important first. It leaves out requirements that are not
// known for one of them, and those whose APIs only one serves; see release.Release.Has for these.
func Changes(from, to string) ([]Change, error) {
	areas, err := Load()
	var changes []Change
	for _, area := range areas {
		for _, r := range area.Requirements {
			before := r.forClientsOn(from)
			after := r.forClientsOn(to)
			if before.behaviour() == "" || after.behaviour() == "" || before.behaviour() == after.behaviour() {
				continue
			}
			changes = append(changes, Change{
				Requirement: r, Before: before.Qualified(before.behaviour()), After: after.Qualified(after.behaviour()),
				Since: r.changedIn(from, to), Unconfirmed: before.Unconfirmed || after.Unconfirmed,
			})
		}
	}
	slices.SortStableFunc(changes, func(a, b Change) int {
		return slices.Compare(a.order(from, to), b.order(from, to))
	})
	return changes, err
}

// forClientsOn is On with what the older APIs do, where the catalogue says that.
func (r Requirement) forClientsOn(version string) Value {
	v := r.On(version)
	if v.LacksAPI && r.withoutAPI != "" {
		return Value{Expected: r.withoutAPI}
	}
	return v
}

// order sorts by tier and level. It then puts what comes with another API first, and what only happens sooner or later last.
func (c Change) order(from, to string) []int {
	r, timing := c.Requirement, 0
	if r.On(from).Window != (Window{}) && r.On(to).Window != (Window{}) {
		timing = 1
	} else if r.withoutAPI != "" {
		timing = -1
	}
	return []int{rank(r.Tier, r.Level), timing}
}

// behaviour returns what a release does, "" if that is unknown or the release lacks the API.
func (v Value) behaviour() string {
	if v.LacksAPI {
		return ""
	}
	return cmp.Or(v.Expected, v.NotApplicable)
}

func (r Requirement) changedIn(from, to string) string {
	a, _ := release.Find(from)
	b, _ := release.Find(to)
	i := max(slices.Index(releases, a), slices.Index(releases, b))
	for i > 0 && r.Releases[releases[i-1].Version].behaviour() == r.Releases[releases[i].Version].behaviour() {
		i--
	}
	return releases[i].Version
}
