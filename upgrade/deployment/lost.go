package deployment

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// LostVariables returns the variables that an old server has, and that this server lacks although it needs them.
//
// An operator often starts the new server from another shell than the old server, and forgets a variable such as the password of the
// database. Only the variables of vital settings count: settings.yaml marks the database, the login and the addresses as vital.
func (s *Server) LostVariables(old *Server) []string {
	var names []string
	for _, property := range old.vitalNames() {
		names = append(names, old.Value(property).Variables...)
	}
	slices.Sort(names)

	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return !s.needsVariable(name, old) })
}

// needsVariable reports whether this server needs a variable that only the old server has.
//
// A missing variable is not always a mistake: the operator may have moved its value into a file, or the new release may not read it.
// So the function computes the settings again with the variable restored. The variable is needed if a vital setting then has another
// value.
func (s *Server) needsVariable(variable string, old *Server) bool {
	if s.Node.Variables[variable].Text != "" || old.Node.Variables[variable].Text == "" {
		return false
	}

	n := *s.Node
	n.Variables = maps.Clone(n.Variables)
	n.Variables[variable] = old.Node.Variables[variable]
	restored := n.At(s.Version)

	return slices.ContainsFunc(restored.vitalNames(), func(property string) bool {
		row, _ := upgradefacts.FindProperty(property)
		reading, _ := row.In(s.Version)
		differs := cmp.Or(s.Value(property).Text, reading.Default) != cmp.Or(restored.Value(property).Text, reading.Default)
		isOverridden := row.OverriddenBy != "" && len(s.readNames(row.OverriddenBy)) > 0 && s.Value(row.OverriddenBy).Text != ""

		// Two kinds of differences do not count. A property that another property overrides has no effect. A property that was renamed
		// between the two releases gets its own finding in the plan.
		return differs && !isOverridden && !row.Renamed.IsBetween(old.Version, s.Version)
	})
}

// vitalNames returns the names of the vital properties that this release reads.
//
// A row of settings.yaml such as db.user* stands for a list. A variable can set that list although no file names it, so the name of
// the list and of its first item are always included.
func (s *Server) vitalNames() []string {
	names := s.AllNames()
	for _, row := range upgradefacts.Settings() {
		if list, isList := strings.CutSuffix(row.Name, "*"); isList {
			names = append(names, firstItem(row.Name), list)
		}
	}

	return s.readNames(slices.DeleteFunc(names, func(name string) bool {
		row, _ := upgradefacts.FindProperty(name)
		return !row.IsVital
	})...)
}
