package deployment

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// LostVariables returns the variables that fill a vital setting of an old server, and whose absence changes such a setting of this server.
func (s *Server) LostVariables(old *Server) []string {
	var names []string
	for _, property := range old.vitalNames() {
		names = append(names, old.Value(property).Variables...)
	}
	slices.Sort(names)

	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return !s.misses(name, old) })
}

// misses gives the server a variable of the old server, and looks for an effect. So a value may move into a file.
func (s *Server) misses(variable string, old *Server) bool {
	if s.Node.Variables[variable].Text != "" || old.Node.Variables[variable].Text == "" {
		return false
	}

	n := *s.Node
	n.Variables = maps.Clone(n.Variables)
	n.Variables[variable] = old.Node.Variables[variable]
	complete := n.At(s.Version)

	return slices.ContainsFunc(complete.vitalNames(), func(property string) bool {
		row, _ := upgrade.FindProperty(property)
		reading, _ := row.In(s.Version)
		differs := cmp.Or(s.Value(property).Text, reading.Default) != cmp.Or(complete.Value(property).Text, reading.Default)
		isOverridden := row.OverriddenBy != "" && len(s.readNames(row.OverriddenBy)) > 0 && s.Value(row.OverriddenBy).Text != ""

		return differs && !isOverridden && !row.Renamed.IsBetween(old.Version, s.Version)
	})
}

// vitalNames returns the vital properties that the release reads, with the items of lists.
func (s *Server) vitalNames() []string {
	names := s.AllNames()
	for _, row := range upgrade.Settings() {
		if list, isList := strings.CutSuffix(row.Name, "*"); isList {
			names = append(names, firstItem(row.Name), list)
		}
	}

	return s.readNames(slices.DeleteFunc(names, func(name string) bool {
		row, _ := upgrade.FindProperty(name)
		return !row.IsVital
	})...)
}
