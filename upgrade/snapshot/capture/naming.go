package capture

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// refreshViews is for 2.0, which lists persistent instances as ephemeral after an operator has changed one. The metrics of the upgrade
// make it compute all lists again, with the right kind.
func (r *reader) refreshViews(ctx context.Context) {
	if known, _ := release.Find(r.about.Nodes[0].Version); known.Line == "2.0" {
		if a := r.Send(ctx, api.GetUpgradeMetrics()); client.MayPass(a) || a.IsForbidden() {
			r.staleViews = client.AnswerError{Answer: a}
		}
	}
}

// serviceRow is an entry in a list of services.
type serviceRow struct {
	GroupName, Name string
	IPCount         *int
}

func (row serviceRow) entry() entry { return entry{group: row.GroupName, name: row.Name} }

func (r *reader) readServices(ctx context.Context, namespace string) {
	instanceCounts := map[entry]int{}
	list := func() client.Result[[]serviceRow] {
		listing := r.API.SummarizeServices(api.Service{Namespace: namespace}).Without("groupNameParam")
		return client.List(ctx, r.Client, listing, serviceRow.entry)
	}
	listEntries := func() (entries []entry, err error) {
		views, err := listCounted(ctx, namespace, list, &r.serviceSearch)
		for _, v := range views {
			e := v.entry()
			entries = append(entries, e)
			instanceCounts[e] = generic.Deref(v.IPCount, unknownCount)
		}
		r.listedServices[namespace] = len(entries)
		return entries, err
	}
	services := readEach(ctx, r, snapshot.Key{Kind: snapshot.Service, Namespace: namespace}, listEntries, func(e entry) ([]seed.Service, error) {
		id := api.Service{Namespace: namespace, Group: e.group, Name: e.name}
		found, err := r.readService(ctx, id, instanceCounts[e])
		if client.AnswerIn(err).LacksRoute() && !r.IsV3() && !snapshot.IsNacos(r.state.Version()) {
			found, err = r.readBasicService(ctx, id, instanceCounts[e])
		}

		// After a race with its deletion, Nacos 2 lists a service for a minute that it no longer has. With an unusual name, the same
		// answer can mean that the server has misread the request.
		if client.IsAbsent(client.AnswerIn(err).Answer) && instanceCounts[e] == 0 && usualName.MatchString(e.group+e.name) {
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
	// The pair has the names in v1 and v3.
	Name, ServiceName string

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

func (settings settingsJSON) check() error {
	return client.Require(settings.Name+settings.ServiceName != "", "a service")
}

func (s serviceJSON) check() error { return cmp.Or(s.Service, &s.settingsJSON).check() }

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
// count is the number of its instances in the list of services.
func (r *reader) readService(ctx context.Context, id api.Service, count int) ([]seed.Service, error) {
	inCatalog := id
	details := r.API.GetService(id)
	if !r.IsV3() {
		inCatalog = withGroupInName(id)
		details = client.Request("/v1/ns/catalog/service", inCatalog.Query())
	}

	var err error
	found, isFound := client.Read(ctx, r.Client, details, serviceJSON.check).Get(client.Into(&err))
	if !isFound {
		return nil, err
	}
	s := cmp.Or(found.Service, &found.settingsJSON).service(id)
	for name, c := range found.ClusterMap {
		c.Name = name
		found.Clusters = append(found.Clusters, c)
	}
	slices.SortFunc(found.Clusters, func(a, b clusterJSON) int { return strings.Compare(a.Name, b.Name) })
	var all []instanceJSON
	rows := 0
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
		rows += len(instances)
		for _, i := range oncePerAddress(instances) {
			i.ClusterName = c.Name
			all = append(all, i)
		}
	}

	// Ephemeral instances come and go, so only a service without them must have its count.
	if slices.ContainsFunc(all, func(i instanceJSON) bool { return i.Ephemeral }) {
		r.unread(seed.Unread{Part: snapshot.PartServices, Namespace: id.Namespace}, r.staleViews)
	} else if err := client.CheckCount(rows, count); err != nil {
		return nil, err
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

// readInstances returns no instance for a cluster whose last instance has just left.
func (r *reader) readInstances(ctx context.Context, s api.Service, cluster string) (rows []instanceJSON, err error) {
	all := r.API.ListCluster(s, cluster)
	if r.IsV3() {
		rows, _ = client.Read(ctx, r.Client, all, requireList[instanceJSON]).AbsentIf(client.IsAbsent).Get(client.Into(&err))
		return rows, err
	}

	check := func(page client.Page[instanceJSON]) error {
		return cmp.Or(requireList(page.List), client.CheckCount(len(page.List), generic.Deref(page.Count, 0)))
	}

	// The list is one page, because the order changes between requests.
	page, _ := client.Read(ctx, r.Client, all.With("pageSize", "1000000"), check).AbsentIf(client.IsAbsent).Get(client.Into(&err))

	return page.List, err
}

// oncePerAddress sorts the rows of a cluster. A client that has moved to another node can have two rows for some minutes.
func oncePerAddress(rows []instanceJSON) []instanceJSON {
	order := func(a, b instanceJSON) int { return cmp.Or(strings.Compare(a.IP, b.IP), cmp.Compare(a.Port, b.Port)) }
	slices.SortStableFunc(rows, order)

	return slices.CompactFunc(rows, func(a, b instanceJSON) bool { return order(a, b) == 0 && a.Ephemeral == b.Ephemeral })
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
