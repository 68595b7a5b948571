package doctor

import (
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var (
	// serviceNotFound has the name of the service. Sources: Spring Cloud LoadBalancer, OpenFeign, Ribbon and Dubbo.
	serviceNotFound = regexp.MustCompile(`(?:No servers available for service:|No instances available for|Unable to find instance for|` +
		`does not contain an instance for the service|does not have available server for client:|` +
		`No provider available (?:for the|from registry [\w.:-]+ for) service) ([a-zA-Z][\w./:-]*\w)`)
	// emptyConfig has the data id and the group. Sources: NacosConfigDataLoader and NacosPropertySourceBuilder.
	emptyConfig = []*regexp.Regexp{
		regexp.MustCompile(`config\[dataId=([\w.:-]+), group=([\w.:-]+)\] is empty`),
		regexp.MustCompile(`empty nacos configuration and get it based on dataId\[([\w.:-]+)\] & group\[([\w.:-]+)\]`),
	}
	// Source: RpcClient of the clients in Java, Go, Python and C#. Other libraries use the three words too, so what is around them counts.
	failedOverGRPC = regexp.MustCompile(`(?m)[Cc]lient not connected, ?(?:current status|current|status)|` +
		`(?:^|NacosException: |ErrMsg: ?|errorMessage ?= ?)[Cc]lient not connected`)
	// Source: NamingProxy of the clients in Java and Node.js.
	failedOverV1 = regexp.MustCompile(`failed to req API: ?(?:https?://[\w.:-]+)?[\w/-]*/v1/ns/`)
)

// loggedService compares a service that the client has not found with the examined ones.
func (r *Report) loggedService(log clientLog, all []*examination) {
	parts := log.last(serviceNotFound)
	if parts == nil || parts[1] == "localhost" { // knownMessages has that mistake
		return
	}
	name := parts[1]
	ofDubbo, _ := model.ParseDubboService(name)
	isLogged := func(s model.WantedService) bool { return s.Name == name || s.Name == ofDubbo.RegisteredName() }
	asks := func(x *examination) bool { return slices.ContainsFunc(x.Services, isLogged) }
	finds := func(x *examination) bool {
		return slices.ContainsFunc(x.instances, func(i instance) bool { return isLogged(i.service) })
	}
	switch {
	case !slices.ContainsFunc(all, asks):
		r.addFromLog("The client has not found a service that doctor has not examined.", parts[0], "Examine it with --service "+name+".")
	case slices.ContainsFunc(all, finds):
		r.addFromLog("The service has instances now, but the client has found none.", parts[0],
			"If the provider started later, try again: load balancers cache the list, and Dubbo needs check=false to start first. "+
				"Other usual causes are another namespace or group, a selection by cluster or metadata, and an old list in ~/nacos/naming.")
	}
}

// loggedEmptyConfigs looks only for configurations that exist, because healthy applications also ask for some that do not.
func (r *Report) loggedEmptyConfigs(log clientLog, all []*examination) {
	served := configsWith(all, func(string) bool { return true })
	for _, pattern := range emptyConfig {
		for _, parts := range pattern.FindAllStringSubmatch(string(log), -1) {
			if slices.ContainsFunc(served, func(c model.ConfigName) bool { return c.DataID == parts[1] && c.Group == parts[2] }) {
				r.addFromLog("The client has got nothing for a configuration that doctor can read.", parts[0],
					"The client had another namespace or server, or its read has failed, as with a closed gRPC port. Its config.log shows which.")
				return
			}
		}
	}
}

// loggedProtocol compares the protocol over which the client fails with the examined one.
func (r *Report) loggedProtocol(log clientLog, all []*examination) {
	uses := func(v *api.Version) bool {
		return slices.ContainsFunc(all, func(x *examination) bool { return x.api == v })
	}
	if parts := log.last(failedOverV1); parts != nil && !uses(api.V1) {
		r.addFromLog("The client fails over the v1 API of HTTP, and doctor has examined gRPC.", parts[0],
			"Examine it with --client 1. Since 3.2, servers do not have that API.")
	}
	switch parts := log.last(failedOverGRPC); {
	case parts == nil:
	case !uses(api.GRPC):
		r.addFromLog("The client fails over gRPC, and doctor has examined HTTP.", parts[0],
			"Examine it with --client 2. For a server of 1.x, use a client of 1.x, or in C# set NamingUseRpc and ConfigUseRpc to false.")
	case !r.has("client-log"): // another message is the better explanation
		r.addFromLog("The gRPC port answers doctor, but the client had no connection to it.", parts[0],
			"Run doctor where the client runs: in a container, localhost is the container itself. The client needs the main port + 1000. "+
				"If both start together, let the client wait until the server is ready.")
	}
}
