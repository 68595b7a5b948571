package doctor

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// noSuchService matches the errors with which servers before 1.4 and other implementations answer in place of an empty list.
var noSuchService = regexp.MustCompile(`(?i)\bservice (\S+ )?(is |does )?not (found|exist)`)

// readService reads the instances as the client does. listed is false if the server answers with an error.
func (x *examination) readService(ctx context.Context, s api.Service) (r response, hosts []api.Host, listed bool) {
	r = x.send(ctx, x.api.ListInstances(s))
	hosts, listed = r.Hosts()
	for i, h := range hosts {
		if h.Raw["healthy"] == nil { // early servers have only the old name
			hosts[i].Healthy = h.Raw["valid"] == true
		}
	}
	_, hasHosts := r.Content()["hosts"] // it may be null
	return r, hosts, listed || hasHosts || noSuchService.MatchString(r.Body)
}

// service looks for a service as the client does.
func (x *examination) service(ctx context.Context, wanted model.WantedService) {
	if wanted.IsHost {
		x.hostOfRoute(ctx, wanted.Service)
		return
	}
	x.examined("service " + wanted.Name + " over " + x.protocol())
	r, hosts, listed := x.readService(ctx, wanted.Service)
	if !listed {
		x.serviceRefusal(ctx, wanted.Namespace, r)
		return
	}
	if len(hosts) == 0 {
		if application, isRunning := x.applicationOfProviders(ctx, wanted.Service); isRunning {
			x.skipped("which versions and groups of the interface the Dubbo application " + application.Name + " provides")
			wanted.Service = application
			r, hosts, _ = x.readService(ctx, application)
		}
	}
	if x.api == api.V3 {
		x.skipped("instances outside of the cluster DEFAULT, which Nacos 3.0 and 3.1 do not list over HTTP")
	}
	x.checkNamespace(wanted.Namespace, len(hosts) > 0 || wanted.Level() == Note)
	if wanted.Own {
		x.mayRegister(ctx, wanted)
		x.instanceType(wanted, hosts)
	}
	if len(hosts) == 0 {
		x.checkServiceName(wanted)
		x.missingService(ctx, wanted)
		return
	}
	for _, h := range hosts {
		x.clusters = lists.AppendNew(x.clusters, h.Cluster)
	}
	x.usable(ctx, wanted, r, hosts)
	x.addresses(hosts)
}

// hostOfRoute finds out whether the host of a route is the name of a service. It can be both, as on Kubernetes.
func (x *examination) hostOfRoute(ctx context.Context, s api.Service) {
	if _, hosts, _ := x.readService(ctx, s); len(hosts) > 0 {
		x.addUncertain("app-settings", "A route asks DNS for the name of a service, and not Nacos.",
			"It leads to http://"+s.Name+", and "+model.DescribeService(s)+" has instances.",
			"If the gateway fails with UnknownHostException, write lb://"+s.Name+".")
	}
}

// mayRegister finds out whether the account may write. A deregistration needs the same permission as a registration. It changes
// nothing over a connection that has registered no instance, nor over HTTP without an address.
func (x *examination) mayRegister(ctx context.Context, wanted model.WantedService) {
	x.examined("permission to register")
	instance := api.Instance{Service: wanted.Service, Port: 1}
	if x.api == api.GRPC {
		instance.IP = "127.0.0.1"
	}
	if r := x.send(ctx, x.api.Deregister(instance)); r.isForbidden() {
		x.forbidden(Problem, "register", "instances", wanted.Namespace, r)
	}
}

// refusedBy1x matches a character that Nacos 1.x refuses in the name and the group of a new service. Source: Service.validate.
var refusedBy1x = regexp.MustCompile(`[^0-9a-zA-Z@.:_-]`)

// checkServiceName finds out whether a server of 1.x would create the service. Such a server checks names only in a write, whereas
// later releases either accept all names or have already refused the read.
func (x *examination) checkServiceName(wanted model.WantedService) {
	refused := []rune(strings.Join(refusedBy1x.FindAllString(wanted.Group+wanted.Name, -1), ""))
	if len(refused) == 0 || !release.Is1x(x.Version) {
		return
	}

	var characters []string
	for _, r := range refused {
		characters = lists.AppendNew(characters, fmt.Sprintf("%#U", r))
	}

	const (
		title = "Nacos 1.x refuses to register a service with these characters in its name or group."
		next  = "Use only ASCII letters, digits and - _ . : in both. Type the name again if it was pasted from a web page."
	)
	evidence := wanted.String() + " has " + lists.Enumerate(characters) + "."

	version, _ := release.Parse(x.Version)
	if wanted.IsOptional || !version.IsOfficial() { // a fork may accept more
		x.addUncertain("invalid-name", title, evidence, next)
		return
	}
	x.add(Problem, "invalid-name", title, evidence, next)
}

// instanceType compares the type of the application's instance with that of the service, which has only one since 2.0.
func (x *examination) instanceType(wanted model.WantedService, hosts []api.Host) {
	types := map[bool]string{true: "ephemeral", false: "persistent"}
	if libraries.Major(x.Version) > 1 && len(hosts) > 0 && hosts[0].Ephemeral == wanted.Persistent {
		x.add(Problem, "instance-type", "The application cannot register, because the service has instances of the other type.",
			fmt.Sprintf("The application is %s, and %s is %s.", types[!wanted.Persistent], hosts[0].Address, types[hosts[0].Ephemeral]),
			"Change spring.cloud.nacos.discovery.ephemeral, or remove the instances and delete the service.")
	}
}

// usable examines the instances that the client gets.
func (x *examination) usable(ctx context.Context, wanted model.WantedService, r response, hosts []api.Host) {
	level := wanted.Level()
	usable := lists.Filter(hosts, func(h api.Host) bool { return h.Healthy && h.Weight > 0 })
	for _, h := range usable {
		x.instances = append(x.instances, instance{address: h.Address, service: wanted})
	}
	evidence := fmt.Sprintf("Of the instances of %s, clients get %d and use %d.", model.DescribeService(wanted.Service), len(hosts), len(usable))
	registered, isKnown := x.summary(ctx, wanted.Service)
	if isKnown {
		evidence += fmt.Sprintf(" %d are registered, %d of them healthy.", registered.IPCount, registered.HealthyCount)
	}
	switch {
	case r.Content()["reachProtectionThreshold"] == true || isKnown && registered.isProtected() && len(usable) > registered.HealthyCount:
		x.protection(level, evidence+" The protection threshold is reached.")
	case len(usable) == 0:
		x.noUsableInstance(level, evidence+x.whyUnusable(hosts, registered.IPCount))
		x.addClientDefects(libraries.NoUsableInstance)
	case len(usable) < max(len(hosts), registered.IPCount):
		x.add(Note, "unhealthy-instances", "Clients use only some instances of the service.", evidence+x.whyUnusable(hosts, registered.IPCount),
			"The others are disabled, unhealthy or have the weight 0. Persistent ones (ephemeral=false) stay until they are deregistered.")
	}
}

// whyUnusable returns a sentence, after a space, for each condition that instances fail.
func (x *examination) whyUnusable(hosts []api.Host, registered int) string {
	var why string
	add := func(condition string, fails func(api.Host) bool) {
		var addresses []string
		for _, h := range lists.Filter(hosts, fails) {
			addresses = append(addresses, h.Address)
		}
		if len(addresses) > 0 {
			slices.Sort(addresses)
			why += " " + condition + ": " + lists.Enumerate(addresses) + "."
		}
	}
	add("Unhealthy", func(h api.Host) bool { return !h.Healthy })
	add("Weight 0", func(h api.Host) bool { return h.Weight <= 0 })
	if registered > len(hosts) && x.api != api.V3 { // which may leave out their cluster
		why += fmt.Sprintf(" Disabled, or left out by a selector: %d.", registered-len(hosts))
	}
	return why
}

func (x *examination) protection(level Level, evidence string) {
	x.add(level, "protection-threshold", "Clients get unhealthy instances as healthy ones.", evidence,
		"Start or deregister the missing instances, or lower the protection threshold of the service.")
}

func (x *examination) noUsableInstance(level Level, evidence string) {
	x.add(level, "no-usable-instance", "Clients can use no instance of the service.", evidence,
		"Instances must be enabled, healthy and have a weight above 0; what was set in the console outlasts their restart. "+
			"A persistent instance is healthy only if the server can connect to it. In the Go SDK, set Enable, Healthy and Weight.")
}

// dockerBridge is the default network of Docker.
var dockerBridge = netip.MustParsePrefix("172.17.0.0/16")

// addresses looks for addresses that are listed twice, or that other machines cannot reach. It connects to none.
func (x *examination) addresses(hosts []api.Host) {
	server, _, _ := net.SplitHostPort(x.target.HTTP)
	seen := map[string]bool{}
	var repeated, local []string
	for _, h := range hosts {
		if seen[h.Address] {
			repeated = lists.AppendNew(repeated, h.Address)
		}
		seen[h.Address] = true
		address, _ := netip.ParseAddrPort(h.Address) // a name is none of these
		ip := address.Addr()
		if ip.IsLoopback() && !isLoopback(server) || ip.IsUnspecified() || ip.IsLinkLocalUnicast() || dockerBridge.Contains(ip) {
			local = lists.AppendNew(local, h.Address)
		}
	}
	if len(repeated) > 0 {
		x.add(Note, "repeated-address", "The address "+repeated[0]+" is listed more than once.",
			"Two clients have registered it, or one client in two clusters.",
			"Register each address once. If one client registers several instances of a service, it must do so in one batch: "+
				"over gRPC, each registration replaces the one before.")
	}
	if len(local) > 0 {
		x.add(Note, "local-address", "Instances have addresses that other machines cannot reach.",
			"Loopback, link-local or in the default network of Docker: "+lists.Enumerate(local)+".",
			addressAdvice)
	}
}

// emptyNamespace looks for services that clients have registered over gRPC with an empty namespace, which some releases keep
// apart from the namespace "public".
func (x *examination) emptyNamespace(ctx context.Context) {
	if x.api != api.GRPC || len(x.Services) == 0 && len(x.Configs) > 0 {
		return
	}
	list := func(namespace wire.Text) ([]string, bool) {
		ref := wire.ServiceRef{Namespace: &namespace, GroupName: new(wire.Text(api.DefaultGroup))}
		request := wire.ServiceListRequest{Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: ref, PageNo: 1, PageSize: 500}
		return x.send(ctx, api.Request{Payload: request}).ServiceNames()
	}
	public, readable := list(api.DefaultNamespace)
	empty, _ := list("")
	apart := lists.Filter(empty, func(name string) bool {
		isWanted := slices.ContainsFunc(x.Services, func(s model.WantedService) bool { return s.Name == name })
		if len(x.Services) == 0 {
			isWanted = !redact.IsOfTests(name)
		}
		return isWanted && !slices.Contains(public, name)
	})
	if readable && len(apart) > 0 {
		x.add(Problem, "empty-namespace", "Some clients register with an empty namespace, which this server keeps apart from public.",
			"Only there: "+lists.Enumerate(apart)+".", "Give all clients the namespace public, or none of them.")
	}
}
