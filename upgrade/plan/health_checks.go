package plan

import (
	"cmp"
	_ "embed"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// routesText has a line for each route that takes GET: its path, the switch that opens it in Nacos 3.0 or "-", and the release lines
// that serve it by default. TestRoutesAreCurrent derives it from the tables of the sweep and the reference server.
//
//go:embed routes.txt
var routesText string

type route struct {
	openedBy string
	lines    []string
}

var routes = sync.OnceValue(func() map[string]route {
	all := map[string]route{}
	for line := range strings.Lines(routesText) {
		words := strings.Fields(line)
		all[words[0]] = route{openedBy: words[1], lines: words[2:]}
	}
	return all
})

var (
	// openRoute matches the routes that need no login and no parameter.
	openRoute    = regexp.MustCompile(`/(liveness|readiness|server/state|core/state)$|^/v1/(cs/health|ns/operator/metrics)$`)
	consoleRoute = regexp.MustCompile(`^/v\d/console/`)
)

const (
	// releasesWithStartPage answer at the context path of the main port. In Nacos 3, that is NacosConsolePathTipFilter.
	releasesWithStartPage upgradefacts.Releases = "..2.5 3.0.3.."
	// releasesWithV2Health is narrower than the table of routes: real 2.2.3 answers 404.
	releasesWithV2Health upgradefacts.Releases = "2.3.0.."
	// imagesWithOnlyCurl are built on Ubuntu, and their Dockerfile installs neither wget nor nc.
	imagesWithOnlyCurl upgradefacts.Releases = "3.2.0.."
)

// failingProbes takes "awaited" for the probes that decide whether a server counts as started, and nothing for the other probes.
func failingProbes(u transition, names []string) (all []cause) {
	if u.Home == nil {
		return nil
	}

	for _, p := range u.after.Node.Probes {
		if p.IsAwaited != slices.Contains(names, "awaited") {
			continue
		}

		c := cause{name: p.Name, holds: u.answers(p).not(), edits: u.editProbe(p)}
		switch {
		case p.Port == 0:
			c.evidence = p.Name + " has a command or an address that was not understood"
		case c.holds == no && p.Program != "" && p.Program != "curl" && imagesWithOnlyCurl.Contain(u.to.inTable()):
			c.holds = maybe
			c.evidence = fmt.Sprintf("%s runs %s, which the Dockerfile of %s does not install", p.Name, p.Program, u.to)
		case p.Scheme == "https" && !u.hasTLSSettings():
			c.evidence = p.Name + " uses HTTPS, and no setting below server.ssl was found"
		case c.holds == maybe && p.ReadsBody:
			c.evidence = p.Name + " passes the answer to another program, whose result is not known"
		default:
			c.evidence = fmt.Sprintf("%s asks :%d%s; %s answers :%d%s", p.Name, p.Port, p.Path, u.to, u.after.Facts.MainPort(), u.probePath(p))
		}
		all = append(all, c)
	}
	return all
}

// probePath returns a path that the new version serves on its main port.
func (u transition) probePath(p deployment.Probe) string {
	prefix := "/v1/console/health/"
	if u.to.line() >= consoleSince {
		prefix = "/v3/admin/core/state/"
	}

	kind := "readiness"
	if p.Name == "livenessProbe" {
		kind = "liveness"
	}
	return path.Join("/", u.after.ContextPath(), prefix, kind)
}

func (u transition) editProbe(p deployment.Probe) []Edit {
	format := "httpGet: {port: %d, path: %s}"
	if u.after.Node.Definition.Kind == deployment.ComposeService {
		format = `test: [CMD, curl, -f, "http://localhost:%d%s"]`
	}
	return u.editKey(Change, p.Name, p.Name, fmt.Sprintf(format, u.after.Facts.MainPort(), u.probePath(p)))
}

// answers reports whether the new version passes a probe. It is no only if that holds for all settings that could not be read.
func (u transition) answers(p deployment.Probe) truth {
	main := u.after.Facts.MainPort()
	console := u.property("nacos.console.port")
	isConsole := u.hasConsole() && p.Port == portOr(console.text, 8080)

	isOpen := isConsole
	for _, derived := range derivedPorts {
		isOpen = isOpen || (u.to.line() >= derived.since && p.Port == main+derived.offset)
	}

	switch {
	case p.Port == 0 || (p.Path != "" && u.property("management.server.port").isSet && strings.Contains(p.Path, "/actuator")):
		return maybe
	case !isOpen:
		return min(maybe, truthOf(u.after.Node.SharesNetwork || u.after.Facts.Port.DependsOn+console.doubt != "" || u.namesPort(p.Port)))
	case p.Scheme == "":
		return yes
	case p.IgnoresStatus || u.hasTLSSettings():
		return maybe
	case p.Scheme == "https":
		return min(maybe, u.knowsAllSources().not())
	case p.Port != main && !isConsole: // the other ports speak gRPC, which some versions of curl take for an answer
		return min(maybe, truthOf(p.Path == ""))
	case p.Path == "":
		return yes
	case p.ReadsBody:
		return min(maybe, u.servesPath(p.Path, isConsole))
	}
	return u.servesPath(p.Path, isConsole)
}

// hasTLSSettings reports whether Spring may serve HTTPS in place of HTTP.
func (u transition) hasTLSSettings() bool {
	return u.property("server.ssl.key-store", "server.ssl.certificate", "server.ssl.bundle").isSet
}

// namesPort reports whether a further setting has a port, as for Istio or the registry of MCP servers. An agent of Java can open any port.
func (u transition) namesPort(port int) bool {
	for _, v := range u.after.Node.Variables {
		if strings.Contains(v.Text, "-javaagent:") {
			return true
		}
	}

	return slices.ContainsFunc(u.after.AllNames(), func(name string) bool {
		return strings.HasSuffix(name, ".port") && name != "nacos.console.port" && portOr(u.property(name).text, 0) == port
	})
}

// hasConsole reports whether the new version starts a console on a port of its own.
func (u transition) hasConsole() bool {
	return u.to.line() >= consoleSince && u.property("nacos.deployment.type").is("server") != yes
}

func (u transition) servesPath(whole string, isConsole bool) truth {
	setting := u.property("server.servlet.context-path", "nacos.server.contextPath")
	contextPath := u.after.ContextPath()
	if isConsole {
		setting = u.property("server.servlet.context-path", "nacos.console.contextPath") // the name of Nacos 2 reaches both ports
		contextPath = setting.text
	}

	rest, isBelow := strings.CutPrefix(path.Clean(whole), strings.TrimSuffix(contextPath, "/"))
	endpoint, isActuator := strings.CutPrefix(rest+"/", "/actuator/")

	switch {
	case !isBelow:
		return min(maybe, truthOf(setting.doubt != ""))
	case rest == "" || rest == "/" || (rest == "/index.html" && !isConsole):
		return max(maybe, truthOf(isConsole || releasesWithStartPage.Contain(u.to.inTable())))
	case isActuator:
		return u.exposes(strings.TrimSuffix(endpoint, "/"))
	case isConsole && strings.HasPrefix(rest+"/", "/nacos/"): // the user has changed only the port
		return min(maybe, truthOf(setting.doubt != ""))
	}
	return u.servesRoute(rest, isConsole)
}

// exposes judges an endpoint of Spring's actuator. The images of Nacos 3 expose only prometheus, and so no longer health.
func (u transition) exposes(endpoint string) truth {
	const property = "management.endpoints.web.exposure.include"
	v := u.property(property)
	row, _ := upgradefacts.FindProperty(property)
	reading, _ := row.In(u.to.inTable())

	exposed := strings.Fields(strings.ReplaceAll(cmp.Or(v.text, reading.Default), ",", " "))
	name, _, isPart := strings.Cut(endpoint, "/")

	switch {
	case name == "":
		return yes
	case v.doubt != "" || (name != "health" && name != "prometheus"):
		return maybe
	case !slices.Contains(exposed, name) && !slices.Contains(exposed, "*"):
		return no
	}
	return max(maybe, truthOf(!isPart))
}

func (u transition) servesRoute(name string, isConsole bool) truth {
	r, isKnown := routes()[name]
	nearest, _ := release.Find(u.to.inTable())
	if !isKnown || nearest.Line == "" {
		return maybe
	}
	if u.to.line() >= consoleSince && consoleRoute.MatchString(name) != isConsole {
		return no
	}
	if path.Dir(name) == "/v2/console/health" && !releasesWithV2Health.Contain(u.to.inTable()) {
		return no
	}

	isServed := truthOf(slices.Contains(r.lines, nearest.Line))
	switch {
	case r.openedBy == "-" || u.to.line() < consoleSince:
	case nearest.Has("http.v1"):
		isServed = u.property("nacos.core.api.compatibility." + r.openedBy + ".enabled").isOn(isServed == yes)
	case len(u.Home.plugins) > 0 || u.after.Node.IsBuilt: // nacos-api-legacy-adapter brings old routes back
		isServed = max(isServed, maybe)
	}
	return min(isServed, max(maybe, truthOf(openRoute.MatchString(name))))
}
