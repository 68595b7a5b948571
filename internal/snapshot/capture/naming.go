package capture

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// namespacesOfServices asks v1 for the namespaces that have services. A server that does not say has only those that it lists.
func (r *reader) namespacesOfServices(ctx context.Context) (ids []string) {
	if r.IsV3() {
		return nil
	}
	for id, services := range r.Send(ctx, api.ListServicesByNamespace()).ServicesByNamespace() {
		// Tests also try namespaces with invalid names, which an old release accepts and a newer one refuses to list.
		if slices.ContainsFunc(services, func(name string) bool { return !r.skips(name) }) {
			ids = append(ids, id)
		}
	}
	return ids
}

// namespacesOfClients is for v3, which lists no such namespaces. It asks for the services of each address that has no instance in the
// snapshot, and of all clients if the server counts more services than it has listed. That count lags by some seconds.
func (r *reader) namespacesOfClients(ctx context.Context, known []string) (ids []string) {
	var metrics struct{ ServiceCount int }
	var clients []string
	_ = r.Get(ctx, api.V3.GetMetrics().With("onlyStatus", "false"), &metrics) // then the addresses decide
	r.unread(seed.Unread{Part: snapshot.PartClients}, r.Get(ctx, api.V3.InspectClients("/list"), &clients))
	if metrics.ServiceCount <= r.listedServices {
		seen := map[string]bool{}
		for _, s := range r.state.Services {
			for _, i := range s.Instances {
				seen[fmt.Sprint(i.IP, ":", i.Port)] = true
			}
		}
		clients = slices.DeleteFunc(clients, func(id string) bool {
			address, _, overHTTP := strings.Cut(id, "#")
			return !overHTTP || seen[address]
		})
	}
	for i, id := range clients {
		r.progress("clients, for services in namespaces that are not listed: %d of %d", i, len(clients))
		var services []struct{ NamespaceID, ServiceName string }
		_ = r.Get(ctx, api.V3.InspectClients("/publish/list").With("clientId", id), &services) // the client may have left
		for _, s := range services {
			if !slices.Contains(known, snapshot.NamespaceID(s.NamespaceID)) && !r.skips(s.NamespaceID, s.ServiceName) {
				ids = append(ids, s.NamespaceID)
			}
		}
	}
	return generic.SortedSet(ids)
}

// refreshViews is for 2.0, which lists persistent instances as ephemeral after an operator has changed one. The metrics of the upgrade
// make it compute all lists again, with the right kind.
func (r *reader) refreshViews(ctx context.Context) {
	if known, _ := release.Find(r.about.Nodes[0].Version); known.Line == "2.0" {
		r.Send(ctx, api.GetUpgradeMetrics())
	}
}

func (r *reader) readServices(ctx context.Context, namespace string) {
	instanceCounts := map[entry]int{}
	listEntries := func() (entries []entry, err error) {
		type view struct {
			GroupName, Name string
			IPCount         *int
		}
		listing := r.API.SummarizeServices(api.Service{Namespace: namespace}).Without("groupNameParam")
		views, err := client.List(ctx, r.Client, listing, client.Itself[view])
		for _, v := range views {
			e := entry{group: v.GroupName, name: v.Name}
			entries = append(entries, e)
			instanceCounts[e] = generic.Deref(v.IPCount, unknownCount)
		}
		r.listedServices += len(entries)
		return entries, err
	}
	services := readEach(ctx, r, snapshot.Key{Kind: snapshot.Service, Namespace: namespace}, listEntries, func(e entry) ([]seed.Service, error) {
		id := api.Service{Namespace: namespace, Group: e.group, Name: e.name}
		found, err := r.readService(ctx, id)
		if client.AnswerIn(err).LacksRoute() && !r.IsV3() && !snapshot.IsNacos(r.state.Version()) {
			found, err = r.readBasicService(ctx, id, instanceCounts[e])
		}

		// After a race with its deletion, Nacos 2 lists a service for a minute that it no longer has. With an unusual name, the same
		// answer can mean that the server has misread the request.
		if client.AnswerIn(err).IsNotFound() && instanceCounts[e] == 0 && usualName.MatchString(e.group+e.name) {
			return nil, nil
		}
		return found, err
	})
	r.state.Services = append(r.state.Services, services...)
}

// unknownCount stands for the number of instances if a list of services has none.
const unknownCount = -1

var usualName = regexp.MustCompile(`^[\w.:-]+$`)

type settingsJSON struct {
	ProtectThreshold float32
	Metadata         map[string]string
	Selector         struct{ Type, Expression string }
}

// serviceJSON has the properties of v1, and then those of v3.
type serviceJSON struct {
	Service  *settingsJSON
	Clusters []clusterJSON

	settingsJSON
	ClusterMap map[string]clusterJSON
	Ephemeral  *bool
}

type clusterJSON struct {
	Name          string
	Metadata      map[string]string
	HealthChecker struct {
		Type, Path, Headers  string
		ExpectedResponseCode *int
		User, Pwd, Cmd       *string
	}
	// Each pair has the names in v1 and v3.
	DefaultCheckPort, HealthyCheckPort       *int
	UseIPPort4Check, UseInstancePortForCheck *bool
	// DefCkport is the port that 1.x uses. It also has DefaultCheckPort, which is always 80.
	DefCkport *int
}

type instanceJSON struct {
	IP, ClusterName             string
	Port                        int
	Weight                      float64
	Healthy, Enabled, Ephemeral bool
	Metadata                    map[string]*string
}

// readService reads the catalog, because the lists for clients leave out disabled instances and obey the threshold.
func (r *reader) readService(ctx context.Context, id api.Service) ([]seed.Service, error) {
	inCatalog := id
	details := r.API.GetService(id)
	if !r.IsV3() {
		inCatalog = withGroupInName(id)
		details = client.Request("/v1/ns/catalog/service", inCatalog.Query())
	}
	var found serviceJSON
	if err := r.Get(ctx, details, &found); err != nil {
		return nil, err
	}
	s := cmp.Or(found.Service, &found.settingsJSON).service(id)
	for name, c := range found.ClusterMap {
		c.Name = name
		found.Clusters = append(found.Clusters, c)
	}
	slices.SortFunc(found.Clusters, func(a, b clusterJSON) int { return strings.Compare(a.Name, b.Name) })
	var all []instanceJSON
	for _, c := range found.Clusters {
		if cluster := c.cluster(r.options.Contents); len(snapshot.ClusterAttributes(cluster)) > 0 {
			s.Clusters = append(s.Clusters, cluster)
		}
		if password := generic.Deref(c.HealthChecker.Pwd, ""); password != "" {
			r.shared.Lock()
			r.state.CheckPasswords[snapshot.ServiceKey(snapshot.Cluster, s, c.Name)] = snapshot.Hash(password)
			r.shared.Unlock()
		}
		instances, err := r.readInstances(ctx, inCatalog, c.Name)
		if err != nil {
			return nil, err
		}
		for _, i := range instances {
			i.ClusterName = c.Name
			all = append(all, i)
		}
	}

	return []seed.Service{withInstances(s, all, generic.Deref(found.Ephemeral, true))}, nil
}

// withGroupInName is for the routes without a parameter for the group, such as the catalog of 1.x.
func withGroupInName(id api.Service) api.Service {
	return api.Service{Namespace: id.Namespace, Name: id.Grouped()}
}

// service returns a service with these settings, and without clusters and instances.
func (settings settingsJSON) service(id api.Service) seed.Service {
	s := seed.Service{
		Namespace: snapshot.OmitDefault(id.Namespace, api.DefaultNamespace), Group: snapshot.OmitDefault(id.Group, api.DefaultGroup),
		Name: id.Name, ProtectThreshold: settings.ProtectThreshold, Metadata: nilIfEmpty(settings.Metadata),
	}
	if selector := settings.Selector; selector.Expression != "" {
		s.Selector = &seed.Selector{Type: selector.Type, Expression: selector.Expression}
	}

	return s
}

// withInstances adds instances of both kinds. isEphemeral is the kind of the service if none of them is persistent.
func withInstances(s seed.Service, instances []instanceJSON, isEphemeral bool) seed.Service {
	var persistent, ephemeral []seed.Instance
	for _, i := range instances {
		if i.Ephemeral {
			ephemeral = append(ephemeral, i.instance())
		} else {
			persistent = append(persistent, i.instance())
		}
	}

	if len(persistent) > 0 {
		s.Instances = persistent
		s.EphemeralInstances = snapshot.CountHealthy(ephemeral)
		s.EphemeralBeside = ephemeral
	} else {
		s.Instances = ephemeral
		s.Ephemeral = isEphemeral
	}

	return s
}

// readInstances lists each address once. A client that has moved to another node can have two rows for some minutes.
func (r *reader) readInstances(ctx context.Context, s api.Service, cluster string) ([]instanceJSON, error) {
	var found struct{ List []instanceJSON }
	var err error
	if all := r.API.ListCluster(s, cluster); r.IsV3() {
		err = r.Get(ctx, all, &found.List)
	} else { // one page, because the order changes between requests
		err = r.Get(ctx, all.With("pageSize", "1000000"), &found)
	}
	if client.AnswerIn(err).IsNotFound() { // its last instance has just left
		return nil, nil
	}
	order := func(a, b instanceJSON) int { return cmp.Or(strings.Compare(a.IP, b.IP), cmp.Compare(a.Port, b.Port)) }
	slices.SortStableFunc(found.List, order)
	return slices.CompactFunc(found.List, func(a, b instanceJSON) bool { return order(a, b) == 0 && a.Ephemeral == b.Ephemeral }), err
}

func (c clusterJSON) cluster(withPassword bool) seed.Cluster {
	h := c.HealthChecker
	cluster := seed.Cluster{
		Name: c.Name, Metadata: nilIfEmpty(c.Metadata),
		CheckPort:       cmp.Or(c.DefCkport, c.DefaultCheckPort, c.HealthyCheckPort),
		UseInstancePort: cmp.Or(c.UseIPPort4Check, c.UseInstancePortForCheck),
		Checker: seed.Checker{
			Type: cmp.Or(h.Type, "TCP"), Path: h.Path, Headers: h.Headers, ExpectedCode: h.ExpectedResponseCode, User: h.User, Command: h.Cmd,
		},
	}
	if withPassword {
		cluster.Checker.Password = h.Pwd
	}
	return cluster
}

func (i instanceJSON) instance() seed.Instance {
	in := seed.Instance{IP: i.IP, Port: i.Port, Cluster: snapshot.OmitDefault(i.ClusterName, api.DefaultCluster)}
	if i.Weight != 1 {
		in.Weight = new(i.Weight)
	}
	if !i.Healthy {
		in.Healthy = new(false)
	}
	if !i.Enabled {
		in.Enabled = new(false)
	}
	metadata := map[string]string{}
	for name, value := range i.Metadata {
		if value == nil {
			in.Nulls = append(in.Nulls, name)
		} else {
			metadata[name] = *value
		}
	}
	slices.Sort(in.Nulls)
	in.Metadata = nilIfEmpty(metadata)
	return in
}

func nilIfEmpty(m map[string]string) map[string]string {
	if len(m) == 0 {
		return nil
	}
	return m
}
