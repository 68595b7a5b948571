package operations

import (
	"cmp"
	"slices"
	"strings"
)

// ItemType is a kind of item, with the steps of each way to create, change and delete it, by the name of that way. The search for leaks
// crosses these ways, and a gate tests the properties of the item with them.
//
// The variables of the first step of a creation hold for all later steps. A change removes any further item that it creates.
type ItemType struct {
	// Name is a noun that can follow "for each".
	Name      string              `yaml:"name"`
	Creations map[string][]string `yaml:"creations"`
	Changes   map[string][]string `yaml:"changes"`
	Deletions map[string][]string `yaml:"deletions"`

	// IsOnlyForGate is true if the search for leaks leaves the type out. That search does not read the further fields either.
	IsOnlyForGate bool `yaml:"onlyForGate"`
	// IsPart is true if the item belongs to another item, which stays after its deletion.
	IsPart bool `yaml:"isPart"`
	// Given is the state in which items are created, and With has variables for all steps.
	Given string `yaml:"given"`
	With  string `yaml:"with"`
	// Update is a step that gives the item another content. Other has the variables for a third content. Both can be empty.
	Update string `yaml:"update"`
	Other  string `yaml:"other"`
	// Reads show the item. Without them, the reads of its writes do.
	Reads []string `yaml:"reads"`
	// Key has the parameters that tell two items apart. Without it, the inputs of the creation that name an item do.
	Key []string `yaml:"key"`
	// Releases has a range for each step that has its effect only in some releases. The other releases do not get that step.
	Releases map[string]string `yaml:"releases"`
}

// KeyOf returns the parameters that tell two items apart, if a route creates them.
func (t *ItemType) KeyOf(creation *Route) []string {
	if t.Key != nil {
		return t.Key
	}
	return slices.DeleteFunc(creation.Inputs(), func(key string) bool { return !creation.Area.Parameters[key].Names })
}

// ID returns the name as the ids of checks have it.
func (t *ItemType) ID() string { return strings.ReplaceAll(strings.ToLower(t.Name), " ", "-") }

// TwinValue returns the template for a second item, whose key differs in a parameter. By default, its name begins with the ordinary name.
// It returns "" if a user's file has no second value.
func (a *Area) TwinValue(key string) string {
	if a.Name == CustomArea {
		return a.Parameters[key].Twin
	}
	return cmp.Or(a.Parameters[key].Twin, "$1")
}

// IsOfOwner reports whether only the client that has created an ephemeral item sends the operation for that item.
func (op *Operation) IsOfOwner() bool {
	return op.IsEphemeral || op.Effect == Deletes || slices.Contains(Load().Operations["register"].Heartbeats, op.Name)
}

// PageKeys returns the parameters that choose a page of a list, and false for a route without pages.
func (r *Route) PageKeys() (number, size string, hasPages bool) {
	for _, key := range r.Parameters {
		switch r.NameOf(key) {
		case "pageNo":
			number = key
		case "pageSize":
			size = key
		}
	}
	return number, size, number != "" && size != ""
}
