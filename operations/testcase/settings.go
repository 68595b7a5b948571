package testcase

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

// FurtherServer is a server with other settings than the first server of the run.
type FurtherServer struct {
	Name string
	// HasOtherPaths gives the server and its console other context paths.
	HasOtherPaths bool
	hasLogin      bool
	// settings has the rows of the table that are for this server and its release.
	settings []operations.Setting
}

// FurtherServers returns both servers. The ordinary requests meet the other kind of authentication than on the first server.
func FurtherServers(version string, firstHasLogin bool) []*FurtherServer {
	servers := []*FurtherServer{{Name: operations.FeaturesServer, hasLogin: !firstHasLogin}, {Name: operations.LimitsServer, hasLogin: firstHasLogin}}
	for _, server := range servers {
		for _, setting := range operations.LoadSettings().Settings {
			if server.gets(setting) && HasSetting(version, setting) {
				server.settings = append(server.settings, setting)
			}
		}
	}
	return servers
}

// HasSetting reports whether a release has a setting.
func HasSetting(version string, setting operations.Setting) bool {
	tested, _ := release.Find(version)
	return setting.Releases == "" || release.MustRange(setting.Releases).Contains(tested)
}

func (f *FurtherServer) gets(setting operations.Setting) bool {
	return f.SendsCasesOf(setting) || setting.Server == operations.BothServers
}

// SendsCasesOf is true for exactly one of the two servers.
func (f *FurtherServer) SendsCasesOf(setting operations.Setting) bool {
	switch setting.Server {
	case operations.WithLogin, operations.BothServers:
		return f.hasLogin
	case operations.WithoutLogin:
		return !f.hasLogin
	}
	return setting.Server == f.Name
}

// HasLogin is true for exactly one of the two servers.
func (f *FurtherServer) HasLogin() bool { return f.hasLogin }

// ScenarioID returns the id of the scenario that runs on the server.
func (f *FurtherServer) ScenarioID() string { return Area + ".other-" + f.Name }

// String is a part of the ids of cases. So no case is compared with a baseline whose server had other authentication.
func (f *FurtherServer) String() string {
	if f.hasLogin {
		return "with other " + f.Name + " and a login"
	}
	return "with other " + f.Name + " and no login"
}

// Setup returns the properties and the files with which the server starts.
func (f *FurtherServer) Setup() (properties, files map[string]string) {
	properties = map[string]string{fixtures.AuthenticationProperty: strconv.FormatBool(f.hasLogin)}
	files = map[string]string{}
	for _, setting := range f.settings {
		maps.Copy(properties, setting.Properties)
		maps.Copy(files, setting.Files)
	}

	if f.HasOtherPaths {
		properties[fixtures.ContextPathProperty] = "/other"
		properties[fixtures.ConsoleContextPathProperty] = "/ui"
	}
	return properties, files
}

// SettingCheck returns the id of a check on a further server.
func SettingCheck(name string) string { return "ops." + Area + ".settings." + name }

// RoutesCheck returns the id of the check for the ordinary requests of an area on a further server.
func RoutesCheck(a *operations.Area) string { return SettingCheck("routes-of-" + a.Name) }

// CasesOn returns the cases of a further server, apart from the whole lists. casesOf gives the cases of the first server.
func (l *Line) CasesOn(server *FurtherServer, casesOf func(check string) []*Case) (all []*Case) {
	if server.Name == operations.FeaturesServer {
		all = ordinaryCasesOn(server, casesOf)
	}

	for _, setting := range server.settings {
		if server.SendsCasesOf(setting) {
			all = slices.Concat(all, l.effectCases(server, setting), l.olderRouteCases(server, setting))
		}
	}
	return all
}

// ordinaryCasesOn returns the ordinary request of each route, unless the catalogue forbids to send it.
func ordinaryCasesOn(server *FurtherServer, casesOf func(check string) []*Case) (all []*Case) {
	for _, r := range operations.Load().Routes {
		for _, c := range casesOf(ExamplesOf(r)[0].Check()) {
			if c.Name == Ordinary {
				all = append(all, c.copyFor(server, RoutesCheck(r.Area)))
			}
		}
	}
	return all
}

// NoTokenCheck has the request of each route without a token, on the further server with a login.
const NoTokenCheck = "ops." + Area + ".settings.without-token"

// CallerCasesOn returns the cases of NoTokenCheck and ServerRightsCheck for the ordinary cases among some cases.
func CallerCasesOn(server *FurtherServer, described []*Case) []*Case {
	if !server.hasLogin {
		return nil
	}

	all := slices.DeleteFunc(RightsCases(described), func(c *Case) bool { return c.Check() != ServerRightsCheck })
	for _, c := range described {
		if c.Name == Ordinary {
			all = append(all, c.sentBy(&nobody, NoTokenCheck, nobody.description))
		}
	}

	for _, c := range all {
		c.Name += ", " + server.String()
	}
	return server.scheduled(all)
}

func (c *Case) copyFor(server *FurtherServer, check string) *Case {
	copied := *c
	copied.Name = server.String()
	copied.OwnCheck = check
	return &copied
}

// olderRouteCases returns the ordinary requests of the routes that a setting brings back.
func (l *Line) olderRouteCases(server *FurtherServer, setting operations.Setting) (all []*Case) {
	if setting.RoutesOf == "" {
		return nil
	}

	older := NewLine(setting.RoutesOf)
	for _, r := range operations.Load().Routes {
		hasMoved := strings.Contains(r.String(), "/console/") // to the port of the console
		if older.Serves(r) && !l.Serves(r) && !hasMoved {
			all = append(all, l.Cases(r)[0].copyFor(server, SettingCheck(setting.Name)))
		}
	}
	return all
}

func (l *Line) effectCases(server *FurtherServer, setting operations.Setting) (all []*Case) {
	for _, name := range slices.Sorted(maps.Keys(setting.Cases)) {
		title := fmt.Sprintf("(%s: %s) %s", setting.Name, name, server)
		all = append(all, l.sequences(title, SettingCheck(setting.Name), setting.Cases[name])...)
	}
	return server.scheduled(all)
}

// scheduled lets cases with a connection run alone if the server counts connections.
func (f *FurtherServer) scheduled(all []*Case) []*Case {
	for _, c := range all {
		if f.Name == operations.LimitsServer && c.OpensConnection() {
			c.Schedule = Alone
		}
	}
	return all
}

// OpensConnection reports whether the case uses gRPC.
func (c *Case) OpensConnection() bool {
	return c.Sends(func(r *operations.Route) bool { return r.API == operations.GRPC })
}

// sequences returns a case for each route over which the line can send a request.
func (l *Line) sequences(name, check string, e operations.Effect) (all []*Case) {
	operation, with, _ := strings.Cut(e.Send, " ")
	routes := slices.DeleteFunc(operations.Find(operation), func(r *operations.Route) bool { return !l.Serves(r) })

	for _, r := range slices.Concat(routes, operations.LoadSettings().Routes[operation]) {
		all = append(all, &Case{
			Route: r, Name: name, OwnCheck: check, Form: Sequence,
			Given: l.Parse(e.Given), ForRequestAndReads: ParseVariables(with), Reads: l.Parse(e.Then),
		})
	}
	return all
}

// ServerCases has the cases of a further server, in their order.
type ServerCases struct {
	// These cases read whole lists, before and after the first writes.
	OnNewServer, WithData []*Case
	Others                []*Case
}
