package operations

import (
	"maps"
	"slices"
	"sync"
)

// Settings describes the further servers of a run: their settings, and the requests that only they get.
type Settings struct {
	Settings []Setting `yaml:"settings"`
	// Operations are served only with a setting. They are by area, and Load lacks them.
	Operations map[string][]*Operation `yaml:"operations"`
	// FirstWrites are the steps that show a new server to be ready.
	FirstWrites []string `yaml:"firstWrites"`
	// Lists has the steps that fill and read the lists of a server without other users.
	Lists struct {
		Data  []string `yaml:"data"`
		Reads []string `yaml:"reads"`
	} `yaml:"lists"`

	// Routes has the routes of Operations, by the name of the operation.
	Routes map[string][]*Route `yaml:"-"`
}

// Setting is one thing that an operator turns on or off, or limits.
type Setting struct {
	Name string `yaml:"name"`
	// Server says which further server has the setting.
	Server string `yaml:"server"`
	// Releases is the range of the releases that get the setting, and empty for all releases.
	Releases   string            `yaml:"releases"`
	Properties map[string]string `yaml:"properties"`
	// Files has contents by their paths in the home directory of the server.
	Files map[string]string `yaml:"files"`
	// RoutesOf is the line whose routes the setting brings back. They get their ordinary requests.
	RoutesOf string            `yaml:"routesOf"`
	Cases    map[string]Effect `yaml:"cases"`
}

// The values of Setting.Server. One of the two servers has a login.
const (
	FeaturesServer = "features" // also gets the ordinary request of each route
	LimitsServer   = "limits"   // has the settings that would disturb those requests
	WithLogin      = "with-login"
	WithoutLogin   = "without-login"
	BothServers    = "both"
)

// Effect is a case for a setting. The step Send is sent over each route of its operation. Its answer is compared, and so are the answers
// to Then. A step can name its caller: nobody, forger, or the user of the last login.
type Effect struct {
	Given []string `yaml:"given"`
	Send  string   `yaml:"send"`
	Then  []string `yaml:"then"`
}

// LoadSettings returns the table of settings, which the caller must not change.
var LoadSettings = sync.OnceValue(func() *Settings {
	table := new(mustRead[Settings]("settings"))
	table.Routes = map[string][]*Route{}

	for _, a := range Load().Areas {
		for _, op := range table.Operations[a.Name] {
			op.Area = a
			for _, variant := range slices.Sorted(maps.Keys(op.Routes)) {
				table.Routes[op.Name] = append(table.Routes[op.Name], newRoute(op, variant))
			}
		}
	}
	return table
})
