package testcase

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
)

// Property is a way in which several requests for an item should relate. Only a baseline judges the cases of a property, so a property
// that the old build lacks fails nothing. The values are parts of the ids of cases.
type Property string

// The properties.
const (
	AtOnce    Property = "at once"    // the very next request sees a write
	Apart     Property = "apart"      // two items that differ in one part of their key do not affect each other
	NoRemains Property = "no remains" // a deletion leaves nothing in any list, and nothing for a new item with the same key
	LifeCycle Property = "life cycle" // each variant of an item can be created, changed and deleted
	Pages     Property = "pages"      // the pages of a list, joined, are the whole list
)

// PropertiesOfItems have a check for each type of item. The cases of Pages belong to the checks of their routes.
var PropertiesOfItems = []Property{AtOnce, Apart, NoRemains, LifeCycle}

// Writes reports whether the cases of the property write more than the states of the description. Only a server whose data ends with the
// run gets them.
func (p Property) Writes() bool { return p != "" && p != Pages }

// CheckOf returns the id of the check for a type of item.
func (p Property) CheckOf(a *operations.Area, t *operations.ItemType) string {
	return strings.Join([]string{a.Name, Area, strings.ReplaceAll(string(p), " ", "-"), t.ID()}, ".")
}

// caseName returns a name such as "(apart: configuration, HTTP, another dataId)".
func (p Property) caseName(parts ...string) string {
	return "(" + string(p) + ": " + strings.Join(parts, ", ") + ")"
}
