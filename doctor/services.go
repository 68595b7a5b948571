package doctor

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Limits for servers with many namespaces and services.
const (
	mostNamespaces = 50
	mostNamed      = 5
)

// service is a service with the numbers of its instances.
type service struct {
	namespace          string
	Name               string
	GroupName          string
	IPCount            int
	HealthyCount       int `json:"healthyInstanceCount"`
	ProtectionReported any `json:"triggerFlag"` // true, or the text "true"
}

func (s service) String() string {
	return fmt.Sprintf("%s (group %s, namespace %s)", s.Name, s.GroupName, s.namespace)
}

func (s service) isProtected() bool { return fmt.Sprint(s.ProtectionReported) == "true" }

// services looks for instances that clients do not see, or see although they are gone.
func (x *examination) services(ctx context.Context) {
	namespaces := x.namespaces(ctx)
	if !slices.ContainsFunc(namespaces, func(n api.Namespace) bool { return n.ID == api.DefaultNamespace }) {
		namespaces = append(namespaces, api.Namespace{ID: api.DefaultNamespace, Name: api.DefaultNamespace})
	}
	var all []service
	readable := false
	for _, n := range namespaces[:min(len(namespaces), mostNamespaces)] {
		found, ok := x.summarize(ctx, n.ID)
		readable = readable || ok
		all = append(all, found...)
	}
	if !readable {
		if x.Service.Name != "" {
			x.add(Note, "service-list", "The services of the server cannot be listed.", "The routes for administrators are closed or need a login.", "Log in with --user and --password.")
		}
		return
	}
	x.examined("services")
	if x.Service.Name != "" {
		x.find(ctx, all, namespaces)
		return
	}
	if protected := filter(all, service.isProtected); len(protected) > 0 {
		x.add(Problem, "protection-threshold", "Clients get unhealthy instances as healthy ones.",
			"The protection threshold is reached by "+names(protected)+".",
			"Start the missing instances, or lower the protection threshold of the service.")
	}
	left := filter(all, func(s service) bool { return s.IPCount > s.HealthyCount && !s.isProtected() })
	if len(left) > 0 {
		x.add(Note, "unhealthy-instances", "Some instances are unhealthy.", "These services have some: "+names(left)+".",
			"Ephemeral instances without heartbeats disappear after 30 seconds. Persistent ones (ephemeral=false) stay until they are deregistered.")
	}
}

func filter(all []service, keep func(service) bool) []service {
	return slices.DeleteFunc(slices.Clone(all), func(s service) bool { return !keep(s) })
}

// names lists the first services.
func names(all []service) string {
	var texts []string
	for _, s := range all[:min(len(all), mostNamed)] {
		texts = append(texts, s.String())
	}
	if more := len(all) - mostNamed; more > 0 {
		texts = append(texts, fmt.Sprintf("%d more", more))
	}
	return strings.Join(texts, ", ")
}

func (x *examination) namespaces(ctx context.Context) []api.Namespace {
	for _, v := range []*api.Version{api.V3, api.V1} {
		list := api.HTTPAnswer(x.get(ctx, v.ListNamespaces().HTTPRequest)).Namespaces()
		for i := range list {
			list[i].ID = cmp.Or(list[i].ID, api.DefaultNamespace)
		}
		if len(list) > 0 {
			return list
		}
	}
	return nil
}

// summarize reads the first 500 services of all groups of a namespace.
func (x *examination) summarize(ctx context.Context, namespace string) ([]service, bool) {
	r := x.api.SummarizeServices(api.Service{Namespace: namespace}).With("groupNameParam", "")
	a := x.get(ctx, r.HTTPRequest)
	var list struct {
		ServiceList []service
		Data        struct{ PageItems []service }
	}
	if a.Status != http.StatusOK || json.Unmarshal([]byte(a.Body), &list) != nil {
		return nil, false
	}
	all := slices.Concat(list.ServiceList, list.Data.PageItems)
	for i := range all {
		all[i].namespace = namespace
	}
	return all, true
}

// find looks for the service where the client looks, and then everywhere.
func (x *examination) find(ctx context.Context, all []service, namespaces []api.Namespace) {
	wanted := x.Service
	if group, name, grouped := strings.Cut(wanted.Name, "@@"); grouped {
		wanted.Group, wanted.Name = cmp.Or(wanted.Group, group), name
	}
	wanted.Group, wanted.Namespace = cmp.Or(wanted.Group, api.DefaultGroup), cmp.Or(wanted.Namespace, api.DefaultNamespace)
	if !slices.ContainsFunc(namespaces, func(n api.Namespace) bool { return n.ID == wanted.Namespace }) {
		next := "Create the namespace, or use one that exists."
		if i := slices.IndexFunc(namespaces, func(n api.Namespace) bool { return n.Name == wanted.Namespace }); i >= 0 {
			next = fmt.Sprintf("Give clients the id %s: %q is its name.", namespaces[i].ID, wanted.Namespace)
		}
		x.add(Problem, "namespace", fmt.Sprintf("No namespace has the id %q.", wanted.Namespace), "The server accepts requests for unknown namespaces, and finds nothing there.", next)
	}
	named := filter(all, func(s service) bool {
		_, name, grouped := strings.Cut(s.Name, "@@")
		return s.Name == wanted.Name || grouped && name == wanted.Name
	})
	here := slices.IndexFunc(named, func(s service) bool {
		return s.Name == wanted.Name && s.GroupName == wanted.Group && s.namespace == wanted.Namespace
	})
	where := fmt.Sprintf("%s (group %s, namespace %s)", wanted.Name, wanted.Group, wanted.Namespace)
	switch {
	case here >= 0 && named[here].IPCount > 0:
		x.visible(ctx, wanted, named[here])
	case slices.ContainsFunc(named, func(s service) bool { return s.IPCount > 0 }):
		x.add(Problem, "other-place", "The service is registered in another place.",
			fmt.Sprintf("Clients look for %s. It is registered as %s.", where, names(filter(named, func(s service) bool { return s.IPCount > 0 }))),
			"Use the same namespace id, group and name in the application that registers and in the one that reads. The group is not part of the name.")
	default:
		x.add(Problem, "no-instances", "The service has no instances.", "No namespace or group has an instance of "+wanted.Name+". Clients look for "+where+".",
			"Look at the log of the application that should register.")
	}
}

// visible compares what clients get with what is registered.
func (x *examination) visible(ctx context.Context, wanted api.Service, registered service) {
	a := api.HTTPAnswer(x.get(ctx, x.api.ListInstances(wanted).HTTPRequest))
	hosts, _ := a.Hosts()
	x.repeated(hosts)
	usable := slices.DeleteFunc(slices.Clone(hosts), func(h api.Host) bool { return !h.Healthy || h.Weight <= 0 })
	evidence := fmt.Sprintf("%d instances are registered, %d of them healthy; clients get %d, and use %d.", registered.IPCount, registered.HealthyCount, len(hosts), len(usable))
	switch {
	case registered.isProtected():
		x.add(Problem, "protection-threshold", "Clients get unhealthy instances as healthy ones.", evidence+" The protection threshold is reached.",
			"Start the missing instances, or lower the protection threshold of the service.")
	case len(usable) == 0:
		x.add(Problem, "no-usable-instance", "Clients can use no instance of the service.", evidence,
			"Instances must be enabled, healthy and have a weight above 0. Look at them in the console.")
	case registered.IPCount > len(usable):
		x.add(Note, "unhealthy-instances", "Clients use only some instances of the service.", evidence,
			"The others are disabled, unhealthy or have the weight 0. Persistent ones (ephemeral=false) stay until they are deregistered.")
	}
}

// emptyNamespace looks for services that clients have registered over gRPC with an empty namespace, which some releases keep
// apart from the namespace "public".
func (x *examination) emptyNamespace(ctx context.Context, c *session.Conn) {
	list := func(namespace wire.Text) []string {
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		answer := c.Request(ctx, wire.ServiceListRequest{
			Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: wire.ServiceRef{Namespace: &namespace, GroupName: new(wire.Text(api.DefaultGroup))},
			PageNo: 1, PageSize: 500,
		})
		names, _ := api.GRPCAnswer(answer).ServiceNames()
		return names
	}
	public := list(api.DefaultNamespace)
	apart := slices.DeleteFunc(list(""), func(name string) bool { return slices.Contains(public, name) })
	if len(apart) > 0 {
		x.add(Problem, "empty-namespace", "Some clients register with an empty namespace, which this server keeps apart from public.",
			fmt.Sprintf("Only there: %s.", strings.Join(apart[:min(len(apart), mostNamed)], ", ")),
			"Give all clients the namespace public, or none of them.")
	}
}

// repeated looks for addresses that are listed more than once.
func (x *examination) repeated(hosts []api.Host) {
	seen := map[string]bool{}
	for _, h := range hosts {
		if seen[h.Address] {
			x.add(Note, "repeated-address", "The address "+h.Address+" is listed more than once.", "Two clients have registered it, or one client in two clusters.",
				"Register each address once. If one client registers several instances of a service, it must do so in one batch: over gRPC, each registration replaces the one before.")
			return
		}
		seen[h.Address] = true
	}
}
