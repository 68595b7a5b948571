package refclient

import (
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// namingTransport is what differs between gRPC and HTTP in a naming client.
type namingTransport interface {
	register(s api.Service, instance adapter.Instance) error
	deregister(s api.Service, instance adapter.Instance) error
	// subscribe passes the list of a service to naming.update: before it returns, and then whenever the list may have changed.
	subscribe(s api.Service) error
	unsubscribe(s api.Service) error
	query(s api.Service) (wire.ServiceInfo, error)
}

// naming is a naming client. It keeps one list for each service, and filters clusters itself.
type naming struct {
	*core
	transport  namingTransport
	dispatcher *dispatcher

	mu    sync.Mutex
	views map[api.Service]*view
}

// view is what the client knows about a service.
type view struct {
	// instances are from the server, or from the disk until the server answers. They mean nothing unless known is true.
	instances   []adapter.Instance
	known       bool
	lastRefTime wire.Int
	// failover replaces instances if it is not empty.
	failover   []adapter.Instance
	subscribed bool
	listeners  map[string]*serviceListener

	// lastRemoval and hadFailover are for defects.
	lastRemoval time.Time
	hadFailover bool
}

// serviceListener gets the instances of some clusters.
type serviceListener struct {
	clusters []string
	callback func([]adapter.Instance)
	// told is the list of its last call.
	told []adapter.Instance
}

func (v *view) visible(clusters []string) []adapter.Instance {
	if len(v.failover) > 0 {
		return inClusters(v.failover, clusters)
	}
	return inClusters(v.instances, clusters)
}

func inClusters(instances []adapter.Instance, clusters []string) (kept []adapter.Instance) {
	for _, instance := range instances {
		if len(clusters) == 0 || slices.Contains(clusters, instance.Cluster) {
			kept = append(kept, instance)
		}
	}
	return kept
}

func newNaming(c *core, overHTTP bool) (*naming, error) {
	n := &naming{core: c, dispatcher: c.startDispatcher(), views: map[api.Service]*view{}}
	c.every(failoverInterval, n.readFailoverFiles)
	if !overHTTP {
		n.transport = newGRPCNaming(n)
		return n, nil
	}
	var err error
	n.transport, err = newHTTPNaming(n)
	return n, err
}

// service returns the service with a name in the namespace of the client.
func (n *naming) service(group, name string) api.Service {
	namespace := api.DefaultNamespace
	if n.defects.HasOtherDefaultNamespace {
		namespace = "default"
	}
	return api.Service{Namespace: cmp.Or(n.settings.Namespace, namespace), Group: cmp.Or(group, api.DefaultGroup), Name: name}
}

// view returns the view of a service. The caller holds n.mu.
func (n *naming) view(s api.Service) *view {
	if v := n.views[s]; v != nil {
		return v
	}
	v := &view{listeners: map[string]*serviceListener{}, failover: n.readList(listFailoverFile, s)}
	if load := n.settings.LoadCacheAtStart; load != nil && *load {
		v.instances = n.readList(listFile, s)
		v.known = len(v.instances) > 0
		v.subscribed = v.known && n.defects.TrustsListFromDisk
	}
	n.views[s] = v
	return v
}

// update takes a list from the server.
func (n *naming) update(s api.Service, info wire.ServiceInfo) {
	instances := instancesOf(info)
	if n.defects.DropsIPv6 {
		instances = slices.DeleteFunc(instances, func(i adapter.Instance) bool { return strings.Contains(i.IP, ":") })
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	v := n.view(s)
	switch {
	case info.LastRefTime < v.lastRefTime && n.defects.ReadsOlderList:
		v.instances = instances
		return
	case info.LastRefTime < v.lastRefTime && !n.defects.DeliversOlderList:
		return
	case len(instances) == 0 && v.known && n.ignoresEmptyLists():
		return
	}
	if !v.known && n.defects.KeepsListFromFirstListener {
		for _, l := range v.listeners {
			l.told = instances
		}
	}
	v.instances = instances
	v.known = true
	v.lastRefTime = info.LastRefTime
	n.writeList(listFile, s, instances)
	n.notify(v)
}

func (n *naming) ignoresEmptyLists() bool {
	protect := n.settings.EmptyProtection
	return n.defects.IgnoresEmptyLists || protect != nil && *protect && !n.defects.DeliversEmptyLists
}

// notify calls the listeners whose list has changed. The caller holds n.mu.
func (n *naming) notify(v *view) {
	for _, l := range v.listeners {
		list := v.visible(l.clusters)
		if n.isSameList(list, l.told) && !n.defects.RepeatsUnchangedList {
			continue
		}
		l.told = list
		n.dispatcher.add(func() { l.callback(list) })
	}
}

func (n *naming) isSameList(a, b []adapter.Instance) bool {
	if n.defects.ComparesOnlyAddresses {
		return slices.EqualFunc(a, b, func(a, b adapter.Instance) bool { return a.Address() == b.Address() })
	}
	return reflect.DeepEqual(a, b)
}

// ensureSubscribed subscribes to a service unless the client has done so. The transport repeats a subscription that fails.
func (n *naming) ensureSubscribed(s api.Service) error {
	n.mu.Lock()
	v := n.view(s)
	done := v.subscribed && v.known
	v.subscribed = true
	n.mu.Unlock()
	if done {
		return nil
	}
	return n.transport.subscribe(s)
}

func (n *naming) subscribe(s api.Service, clusters []string, name string, callback func([]adapter.Instance)) error {
	if n.defects.IgnoresClustersOfListeners {
		clusters = nil
	}
	if n.defects.ListensToDefaultCluster && len(clusters) == 0 {
		clusters = []string{api.DefaultCluster}
	}
	l := &serviceListener{clusters: clusters, callback: callback}
	n.mu.Lock()
	v := n.view(s)
	isFirst := len(v.listeners) == 0
	if isFirst && n.defects.KeepsListAfterRead || !isFirst && n.defects.KeepsListFromLateListener {
		l.told = v.visible(clusters)
	}
	if !n.defects.losesListener(v.lastRemoval) {
		v.listeners[name] = l
	}
	n.notify(v)
	n.mu.Unlock()
	return n.ensureSubscribed(s)
}

func (n *naming) unsubscribe(s api.Service, name string) error {
	n.mu.Lock()
	v := n.view(s)
	if !n.defects.CallsRemovedListener {
		delete(v.listeners, name)
	}
	last := len(v.listeners) == 0 || n.defects.UnsubscribesWithFirstListener
	if last {
		v.subscribed = false
		v.lastRemoval = time.Now()
	}
	n.mu.Unlock()
	if !last || n.defects.NeverUnsubscribes {
		return nil
	}
	return n.transport.unsubscribe(s)
}

// instances returns the instances of a service, and subscribes to it. If no server answers, it returns the last known list.
func (n *naming) instances(s api.Service, clusters []string) ([]adapter.Instance, error) {
	if n.defects.ReadsWithoutCache {
		return n.query(s, clusters)
	}
	err := n.ensureSubscribed(s)
	n.mu.Lock()
	defer n.mu.Unlock()
	v := n.view(s)
	if err != nil && (codeOf(err) == wire.CodeForbidden || !v.known && len(v.failover) == 0) {
		return nil, err
	}
	return v.visible(clusters), nil
}

// query asks the server for the instances of a service.
func (n *naming) query(s api.Service, clusters []string) ([]adapter.Instance, error) {
	info, err := n.transport.query(s)
	return inClusters(instancesOf(info), clusters), err
}

// usable returns the instances that can take requests.
func (n *naming) usable(s api.Service, clusters []string) ([]adapter.Instance, error) {
	if h, overHTTP := n.transport.(*httpNaming); overHTTP && n.habits.FiltersAtServer {
		instances, err := h.healthy(s, clusters)
		return slices.DeleteFunc(instances, func(i adapter.Instance) bool { return i.Weight <= 0 }), err
	}

	instances, err := n.instances(s, clusters)
	return slices.DeleteFunc(instances, func(i adapter.Instance) bool {
		return !i.Healthy && !n.defects.SelectsUnhealthy ||
			!i.Enabled && !n.defects.SelectsDisabled ||
			i.Weight <= 0 && !n.defects.SelectsWeightless
	}), err
}

// pick chooses an instance at random, in proportion to the weights.
func (n *naming) pick(instances []adapter.Instance) adapter.Instance {
	if n.defects.PicksEvenly {
		return instances[rand.N(len(instances))]
	}
	var total float64
	for _, instance := range instances {
		total += instance.Weight
	}
	rest := rand.Float64() * total
	for _, instance := range instances {
		if rest -= instance.Weight; rest < 0 {
			return instance
		}
	}
	return instances[0] // by rounding
}

// readFailoverFiles replaces the lists of services that have a failover file. The file is its own switch.
func (n *naming) readFailoverFiles() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for s, v := range n.views {
		list := n.readList(listFailoverFile, s)
		if v.hadFailover && n.defects.UsesFailoverListOnce {
			list = nil
		}
		v.hadFailover = v.hadFailover || len(list) > 0

		if len(list) == 0 && n.defects.KeepsFailoverList || reflect.DeepEqual(list, v.failover) {
			continue
		}
		v.failover = list
		n.notify(v)
	}
}

func (n *naming) readList(kind string, s api.Service) (instances []adapter.Instance) {
	_ = json.Unmarshal([]byte(n.file(kind, s.Group, s.Name).read()), &instances) // a damaged file counts as missing
	return instances
}

func (n *naming) writeList(kind string, s api.Service, instances []adapter.Instance) {
	content, _ := json.Marshal(instances) // texts and numbers always encode
	n.file(kind, s.Group, s.Name).write(string(content))
}

// instancesOf returns the instances of a list from the server, ordered by address.
func instancesOf(info wire.ServiceInfo) (instances []adapter.Instance) {
	for _, host := range info.Hosts {
		instance := adapter.Instance{
			IP: text(host.IP), Port: int(host.Port), Cluster: text(host.ClusterName), Weight: float64(host.Weight),
			Healthy: bool(host.Healthy), Enabled: bool(host.Enabled), Ephemeral: bool(host.Ephemeral), Metadata: map[string]string{},
		}
		for key, value := range host.Metadata {
			instance.Metadata[key] = string(value)
		}
		instances = append(instances, instance)
	}
	slices.SortFunc(instances, func(a, b adapter.Instance) int { return strings.Compare(a.Address(), b.Address()) })
	return instances
}
