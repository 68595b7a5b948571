package sweep

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// furtherServer is a server with other settings than the first server of the run.
type furtherServer struct {
	name     string
	hasLogin bool
	// settings has the rows of the table that are for this server and its release.
	settings []description.Setting
}

// furtherServers returns both servers. The ordinary requests meet the other kind of authentication than on the first server.
func (s *Sweep) furtherServers() []*furtherServer {
	servers := []*furtherServer{{name: description.FeaturesServer, hasLogin: !s.HasLogin}, {name: description.LimitsServer, hasLogin: s.HasLogin}}
	for _, server := range servers {
		for _, setting := range description.LoadSettings().Settings {
			if server.gets(setting) && s.hasSetting(setting) {
				server.settings = append(server.settings, setting)
			}
		}
	}
	return servers
}

func (s *Sweep) hasSetting(setting description.Setting) bool {
	tested, _ := release.Find(s.Subject.Release)
	return setting.Releases == "" || release.MustRange(setting.Releases).Contains(tested)
}

func (f *furtherServer) gets(setting description.Setting) bool {
	return f.sendsCasesOf(setting) || setting.Server == description.BothServers
}

// sendsCasesOf is true for exactly one of the two servers.
func (f *furtherServer) sendsCasesOf(setting description.Setting) bool {
	switch setting.Server {
	case description.WithLogin, description.BothServers:
		return f.hasLogin
	case description.WithoutLogin:
		return !f.hasLogin
	}
	return setting.Server == f.name
}

func (f *furtherServer) scenarioID() string { return Area + ".other-" + f.name }

// String is a part of the ids of cases. So no case is compared with a baseline whose server had other authentication.
func (f *furtherServer) String() string {
	if f.hasLogin {
		return "with other " + f.name + " and a login"
	}
	return "with other " + f.name + " and no login"
}

// spec returns the server for the scheduler.
func (f *furtherServer) spec() *engine.Server {
	spec := &engine.Server{
		Name: f.name, Files: map[string]string{},
		Properties: map[string]string{fixtures.AuthenticationProperty: strconv.FormatBool(f.hasLogin)},
	}
	for _, setting := range f.settings {
		maps.Copy(spec.Properties, setting.Properties)
		maps.Copy(spec.Files, setting.Files)
	}
	return spec
}

func settingCheck(name string) string { return "ops." + Area + ".settings." + name }

func routesCheck(a *description.Area) string { return settingCheck("routes-of-" + a.Name) }

// casesOn returns the cases of a further server, apart from the whole lists.
func (s *Sweep) casesOn(server *furtherServer) (all []*testCase) {
	if server.name == description.FeaturesServer {
		all = s.ordinaryCasesOn(server)
	}

	for _, setting := range server.settings {
		if server.sendsCasesOf(setting) {
			all = slices.Concat(all, s.effectCases(server, setting), s.olderRouteCases(server, setting))
		}
	}
	return all
}

// ordinaryCasesOn returns the ordinary request of each route, unless the catalogue forbids to send it.
func (s *Sweep) ordinaryCasesOn(server *furtherServer) (all []*testCase) {
	for _, r := range description.Load().Routes {
		for _, c := range s.casesOf(examplesOf(r)[0].check()) {
			if c.name == ordinaryCase {
				all = append(all, c.copyFor(server, routesCheck(r.Area)))
			}
		}
	}
	return all
}

func (c *testCase) copyFor(server *furtherServer, check string) *testCase {
	copied := *c
	copied.name = server.String()
	copied.ownCheck = check
	return &copied
}

// olderRouteCases returns the ordinary requests of the routes that a setting brings back.
func (l *line) olderRouteCases(server *furtherServer, setting description.Setting) (all []*testCase) {
	if setting.RoutesOf == "" {
		return nil
	}

	older := newLine(setting.RoutesOf)
	for _, r := range description.Load().Routes {
		hasMoved := strings.Contains(r.String(), "/console/") // to the port of the console
		if older.serves(r) && !l.serves(r) && !hasMoved {
			all = append(all, l.cases(r)[0].copyFor(server, settingCheck(setting.Name)))
		}
	}
	return all
}

func (l *line) effectCases(server *furtherServer, setting description.Setting) (all []*testCase) {
	for _, name := range slices.Sorted(maps.Keys(setting.Cases)) {
		title := fmt.Sprintf("(%s: %s) %s", setting.Name, name, server)
		all = append(all, l.sequences(title, settingCheck(setting.Name), setting.Cases[name])...)
	}

	for _, c := range all {
		c.isAlone = server.name == description.LimitsServer && c.opensConnection() // that server counts connections
	}
	return all
}

func (c *testCase) opensConnection() bool {
	return c.sends(func(r *description.Route) bool { return r.API == description.GRPC })
}

// sequences returns a case for each route over which the line can send a request.
func (l *line) sequences(name, check string, e description.Effect) (all []*testCase) {
	operation, with, _ := strings.Cut(e.Send, " ")
	routes := slices.DeleteFunc(description.Find(operation), func(r *description.Route) bool { return !l.serves(r) })

	for _, r := range slices.Concat(routes, description.LoadSettings().Routes[operation]) {
		all = append(all, &testCase{
			route: r, name: name, ownCheck: check, isSequence: true,
			given: l.parse(e.Given), with: parseVariables(with), reads: l.parse(e.Then),
		})
	}
	return all
}
