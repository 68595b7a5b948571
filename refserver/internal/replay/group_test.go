package replay

import (
	"cmp"
	"slices"
	"strings"
)

// Group is scenarios that run on one server.
type Group struct {
	Version, Area, Profile string
	Scenarios              []*Scenario
}

func (g Group) String() string {
	text := strings.Join([]string{g.Version, g.Area, g.Profile}, " ")
	if g.Profile == OwnServer {
		text += " " + g.Scenarios[0].Name
	}
	return text
}

// Groups sorts scenarios by the servers that they need.
func Groups(version string, scenarios []*Scenario) []Group {
	var groups []Group
	for _, s := range scenarios {
		profile := cmp.Or(s.Profile, Plain)
		i := slices.IndexFunc(groups, func(g Group) bool { return g.Area == s.Area && g.Profile == profile && profile != OwnServer })
		if i < 0 {
			groups = append(groups, Group{Version: version, Area: s.Area, Profile: profile})
			i = len(groups) - 1
		}
		groups[i].Scenarios = append(groups[i].Scenarios, s)
	}
	return groups
}
