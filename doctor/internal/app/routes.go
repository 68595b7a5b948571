package app

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// mostRoutes limits the requests for a large gateway.
const mostRoutes = 30

const routeAdvice = "lb:// takes the spring.application.name of the provider, or its discovery.service, not the name of its project. "

var (
	// serviceRoute matches the URI of a route such as lb://orders or lb:ws://orders, and has the name of the service.
	serviceRoute = regexp.MustCompile(`^lb:(?:\w+:)?//([^/:]+)`)
	// hostRoute matches the URI of a route to a host without a domain and a port, and has the host.
	hostRoute = regexp.MustCompile(`^http://([\w-]+)(?:/|$)`)
)

// routeTargets returns the names in those routes of a gateway whose URIs match.
func (a *application) routeTargets(uri *regexp.Regexp) []string {
	var names []string
	for _, name := range a.Main.Names() {
		if !strings.HasPrefix(name, "spring.cloud.gateway.") || !strings.HasSuffix(name, ".uri") {
			continue
		}
		if parts := uri.FindStringSubmatch(peek(a.Main, name)); parts != nil {
			names = lists.AppendNew(names, parts[1])
		}
	}

	if len(names) > mostRoutes {
		a.skipped(fmt.Sprintf("the services of more than %d routes (--service)", mostRoutes))
	}
	return names[:min(len(names), mostRoutes)]
}

// addRoutes adds the services of a gateway. Spring Cloud looks for them only in the namespace and the group of the gateway itself.
func (a *application) addRoutes(c *model.Client, place api.Service) {
	for _, name := range a.routeTargets(serviceRoute) {
		place.Name = name
		a.addCalledService(c, place, routeAdvice)
		a.nameIsNoHost(name, true)
	}
	for _, name := range a.routeTargets(hostRoute) {
		place.Name = name
		c.Services = append(c.Services, model.WantedService{Service: model.WithDefaults(place), IsHost: true})
	}
}

// adviceForRoutes returns "" unless the application is a gateway, whose routes can also be on the server.
func (a *application) adviceForRoutes() string {
	if a.dependsOnAny(gateway) || hasSettings(a.Main, "spring.cloud.gateway.") {
		return routeAdvice
	}
	return ""
}

// addCalledService adds a service that the files name. The application starts without it.
func (a *application) addCalledService(c *model.Client, s api.Service, nameAdvice string) {
	if a.isResolved(s.Group, s.Name) {
		s = model.WithDefaults(s)
		a.addFact("calls %s at %s", model.DescribeService(s), c.Server())
		c.Services = append(c.Services, model.WantedService{Service: s, IsOptional: true, NameAdvice: nameAdvice})
	}
}

// nameIsNoHost looks for the name of a service that java.net.URI does not take for a host. Source: spring-cloud/spring-cloud-gateway#851
// and alibaba/spring-cloud-alibaba#1249.
func (a *application) nameIsNoHost(name string, isCalled bool) {
	if !strings.Contains(name, "_") || !a.isResolved(name) {
		return
	}
	a.add(finding.Note, "invalid-name", "Feign, RestTemplate and the gateway cannot call a service whose name has an underscore.",
		"They use "+name+" as the host of a URL.", "Register the service under a name with hyphens.")
	a.Incomplete = a.Incomplete || isCalled
}
