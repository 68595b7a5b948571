package capture

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// mostSampled limits the services whose subscribers are read, and the configurations whose listeners are read. For each request, a
// server goes through all subscriptions, or takes 200 ms to sample its long polls.
const mostSampled = 500

// AddInventory reads the clients of the nodes into a snapshot of them. It asks about the services of Options.Expected too, because a
// client can subscribe to a service that the server does not have.
func AddInventory(ctx context.Context, s snapshot.Snapshot, nodes []*fixtures.Target, o Options) {
	services, ofServices := sample(serviceIDs(slices.Concat(s.Services, o.Expected)), o.AllClients)
	configs, ofConfigs := sample(slices.DeleteFunc(slices.Clone(s.Configs), func(c seed.Config) bool { return c.Beta != "" }), o.AllClients)

	readers := make([]*clientReader, len(nodes))
	var reading sync.WaitGroup
	for i, node := range nodes {
		r := &clientReader{client: client.New(node, o.Rate), node: node, version: s.Version(), asksOthers: len(nodes) == 1}
		r.asksAllServices = ofServices.Read == ofServices.Of && s.About().OnlyNamespaces == nil
		readers[i] = r
		reading.Go(func() {
			defer r.client.Close()

			r.readNode(ctx, services)
			if i == 0 { // that node collects the listeners of the others
				r.readListeners(ctx, configs, o.Progress)
			}
			if o.AllClients {
				r.readOwnListeners(ctx, configs)
			}
		})
	}
	reading.Wait()

	about := s.Seed.Snapshot
	var all sightings
	for _, r := range readers {
		all.add(r.seen)
		about.Unread = append(about.Unread, r.unread...)
	}

	about.Clients = all.countByVersion()
	about.Inventory = &seed.Inventory{Hosts: all.hosts(s), Services: ofServices, Configs: ofConfigs}
	about.Inventory.Subscriptions = max(all.reportedSubscriptions, len(all.subscribers)*ofServices.Of/max(ofServices.Read, 1))
}

func serviceIDs(services []seed.Service) (ids []api.Service) {
	isKnown := map[api.Service]bool{}
	for _, s := range services {
		if id := snapshot.IDOfService(s); !isKnown[id] {
			isKnown[id] = true
			ids = append(ids, id)
		}
	}

	return ids
}

// sample returns items from all parts of a list.
func sample[T any](all []T, wantsAll bool) (chosen []T, size seed.Sample) {
	size = seed.Sample{Read: min(len(all), mostSampled), Of: len(all)}
	if wantsAll {
		size.Read = size.Of
	}

	for i := range size.Read {
		chosen = append(chosen, all[i*size.Of/size.Read])
	}

	return chosen, size
}

// clientReader reads the clients of one node.
type clientReader struct {
	client  *client.Client
	node    *fixtures.Target
	version string
	// asksOthers lets the node collect the subscribers of the other members. It then gets at most 1,000 of each member.
	asksOthers bool
	// asksAllServices is false if the node may count subscribers of services that are not read.
	asksAllServices bool

	// shared guards what workers add to seen.
	shared sync.Mutex
	seen   sightings
	unread []seed.Unread
}

func (r *clientReader) note(what string, err error) {
	if err != nil {
		r.unread = append(r.unread, withCause(seed.Unread{Part: snapshot.PartClients, Name: what, Node: r.node.HTTP}, r.version, err))
	}
}

func (r *clientReader) readNode(ctx context.Context, services []api.Service) {
	if err := r.client.ChooseVersion(ctx); err != nil {
		r.note("", err)
		return
	}

	rows, err := r.readSubscribers(ctx, services)
	r.note(thatSubscribe, err)
	if release.Is1x(r.version) { // it has no connections, and counts no subscribers
		return
	}

	r.readConnections(ctx)
	r.readHTTPProviders(ctx)
	r.readCounters(ctx, rows == 0 && err == nil && r.asksAllServices)
}

// The names of clients in seed.Unread.
const (
	thatSubscribe = "that subscribe"
	thatListen    = "that listen"
)

// readCounters also checks a node that lists no subscriber, because Nacos turns an exception into an empty list.
//
// Source: nacos 2.5.1 ServiceController.subscribers.
func (r *clientReader) readCounters(ctx context.Context, listsNoSubscriber bool) {
	var metrics metricsJSON
	var err error
	poll.Until(ctx, client.RetryTime, client.RetryPause, func() bool {
		metrics, _ = readMetrics(ctx, r.client, r.version).Get(client.Into(&err))
		return !listsNoSubscriber || metrics.SubscribeCount <= 0
	})
	if listsNoSubscriber {
		r.note(thatSubscribe, cmp.Or(err, client.CheckCount(0, metrics.SubscribeCount)))
	}

	r.seen.reportedSubscriptions = metrics.SubscribeCount
	if overHTTP := metrics.EphemeralIPPortClientCount; overHTTP != nil && *overHTTP == 0 {
		r.seen.listsHTTPProviders = true
	}
}

func (r *clientReader) readConnections(ctx context.Context) {
	var err error
	check := func(listed map[string]struct{ MetaInfo connection }) error {
		return client.Require(listed != nil, "connections")
	}
	listed, _ := client.Read(ctx, r.client, r.client.API.ListConnections(), check).Get(client.Into(&err))
	r.note(snapshot.ClientsWithConnections, err)

	for _, each := range listed {
		isOfNode := strings.EqualFold(each.MetaInfo.Labels["source"], "cluster")
		if !isOfNode && each.MetaInfo.Version != ownVersion {
			r.seen.connections = append(r.seen.connections, each.MetaInfo)
		}
	}
}

// ownVersion is what the connections of snapshots and of watched upgrades report.
const ownVersion = "nacos-tck"

// readHTTPProviders has no result before Nacos 2.2, which is the first release to list its clients.
func (r *clientReader) readHTTPProviders(ctx context.Context) {
	listing := api.V2.InspectClients("/list")
	if r.client.IsV3() {
		listing = api.V3.InspectClients("/list")
	}

	// The snapshot has the providers themselves. Without this list, the connections decide their protocol.
	r.seen.listsHTTPProviders = true
	ids, _ := client.ReadData(ctx, r.client, listing, requireList[string]).Get(func(error) { r.seen.listsHTTPProviders = false })
	for _, id := range ids {
		if address, isEphemeral := strings.CutSuffix(id, "#true"); isEphemeral {
			r.seen.httpProviders = append(r.seen.httpProviders, address)
		}
	}
}

// readSubscribers returns the number of rows that the node has listed.
func (r *clientReader) readSubscribers(ctx context.Context, services []api.Service) (listed int, err error) {
	isKnown := map[subscriber]bool{}
	err = client.InParallel(ctx, len(services), func(i int) error {
		rows, err := r.listSubscribers(ctx, services[i])

		r.shared.Lock()
		defer r.shared.Unlock()

		listed += len(rows)
		for _, row := range rows {
			// Before Nacos 3, the answer has all services whose names contain the one that was asked for.
			each := row.subscriber(services[i])
			if !isKnown[each] && each.agent != ownVersion {
				isKnown[each] = true
				r.seen.subscribers = append(r.seen.subscribers, each)
			}
		}

		return err
	})

	return listed, err
}

func (r *clientReader) listSubscribers(ctx context.Context, s api.Service) ([]subscriberJSON, error) {
	if !r.client.IsV3() {
		s = withGroupInName(s)
	}

	var err error
	listing := r.client.API.ListSubscribers(s).With("pageSize", "100000").With("aggregation", fmt.Sprint(r.asksOthers))
	page, _ := client.Read(ctx, r.client, listing, subscriberPage.check).AbsentIf(client.IsAbsent).Get(client.Into(&err))

	return append(page.Subscribers, page.PageItems...), err
}

// subscriberPage has pairs with the names in v1 and v3.
type subscriberPage struct {
	Subscribers, PageItems []subscriberJSON
	Count, TotalCount      int
}

func (p subscriberPage) check() error {
	return cmp.Or(
		client.Require(p.Subscribers != nil || p.PageItems != nil, "subscribers"),
		client.CheckCount(len(p.Subscribers)+len(p.PageItems), p.Count+p.TotalCount),
	)
}

// subscriberJSON has the properties of v1, and then those of v3.
type subscriberJSON struct {
	IP, Agent, AddrStr, App, ServiceName string
	Port                                 int
	AppName                              string
}

// subscriber returns a row of the answer for a service.
func (row subscriberJSON) subscriber(asked api.Service) subscriber {
	name := asked.Grouped()
	if strings.Contains(row.ServiceName, "@@") {
		name = row.ServiceName
	}

	s := subscriber{ip: row.IP, agent: row.Agent, application: cmp.Or(row.App, row.AppName)}
	s.service = snapshot.InventoryName(snapshot.Key{Namespace: asked.Namespace, Name: name})

	// Nacos 1.x has the port only in the address. A subscriber without a port uses gRPC.
	port, hasPort := strings.CutPrefix(row.AddrStr, row.IP+":")
	switch {
	case row.Port != 0:
		s.udpPort = fmt.Sprint(row.Port)
	case hasPort && port != "0":
		s.udpPort = port
	}

	return s
}
