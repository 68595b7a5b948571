package suite

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The services of the scenario discovery.changes, named after what happens to them. Each has a listener of the same name.
const (
	getsInstance  = "gets-instance"
	losesInstance = "loses-instance"
	changesWeight = "changes-weight"
	changesLabels = "changes-metadata"
	losesHealth   = "loses-health"
)

// readFirst is a service that the application reads before it adds a listener.
const readFirst = "read-first"

var changingServices = []string{getsInstance, losesInstance, changesWeight, changesLabels, losesHealth}

// Steps and listeners of the scenarios in this file.
const (
	withoutNamespace = "registration without a namespace"
	subscribing      = "subscription"
	lateListener     = "added later"
	afterRead        = "added after a read"
	repeatedPush     = "push of an unchanged list"
	olderPush        = "push of an older list"
	readAfterOlder   = "read after the push of an older list"
	readOfChanged    = "read of a changed service"
	readOfCluster    = "read of the cluster east"

	protectedListener   = "with protection"
	unprotectedListener = "without protection"
	lastRemoval         = "removal of the last instance"
	readOfProtected     = "read with protection"
)

func discoveryScenarios() []Scenario {
	subscribesAndReads := needs{adapter.CanSubscribe, readsService}
	hearsChange := isTold(firstChange, changesWeight)
	changes := []Check{
		{ID: "discovery.first-list.listener", Needs: subscribes, Verify: isTold(subscribing, changingServices...)},
		{ID: "discovery.late-listener.listener", Needs: subscribes, Verify: provided(hearsChange, isTold(subscribing, lateListener))},
		{ID: "discovery.late-listener.after-read", Needs: subscribesAndReads, Verify: provided(hearsChange, isTold(subscribing, afterRead))},
		{ID: "discovery.changes.added", Needs: subscribes, Verify: isTold(firstChange, getsInstance)},
		{ID: "discovery.changes.removed", Needs: subscribes, Verify: isTold(firstChange, losesInstance)},
		{ID: "discovery.changes.weight", Needs: subscribes, Verify: isTold(firstChange, changesWeight)},
		{ID: "discovery.changes.metadata", Needs: subscribes, Verify: isTold(firstChange, changesLabels)},
		{ID: "discovery.changes.health", Needs: subscribes, Verify: isTold(firstChange, losesHealth)},
		{ID: "discovery.reads-follow.instances", Needs: needs{readsService}, Verify: returnsInTime(readOfChanged, "the change")},
		{ID: "discovery.default-namespace.requests", Needs: needs{asksNaming}, Verify: allOf(registersInDefaultNamespace, namesDefaultNamespace)},
	}
	for _, transport := range []adapter.Capability{adapter.GRPC, adapter.UDP} {
		unchanged := provided(isTold(firstChange, changesLabels), isNotTold(repeatedPush, changesLabels, "the "+repeatedPush))
		notDelivered := provided(isTold(firstChange, getsInstance), isNotTold(olderPush, getsInstance, "the "+olderPush))
		notRead := provided(returnsInTime(readOfChanged, "the change"), returnsAtOnce(readAfterOlder))
		pushed := needs{transport, adapter.CanSubscribe}
		changes = append(changes,
			Check{ID: "discovery.unchanged-list." + string(transport), Needs: pushed, Verify: ifPushed(unchanged)},
			Check{ID: "discovery.older-list-not-delivered." + string(transport), Needs: pushed, Verify: ifPushed(notDelivered)},
			Check{ID: "discovery.older-list-not-read." + string(transport), Needs: needs{transport, readsService}, Verify: ifPushed(notRead)},
		)
	}
	return []Scenario{
		{
			ID: "discovery.changes", Description: "Subscribed services change in all ways. Then the server pushes an unchanged and an older list.",
			Duration: 12 * time.Second, Needs: needs{adapter.Naming}, Run: changeServices, Checks: changes,
		},
		{
			ID: "discovery.clusters", Description: "A service has listeners for two clusters and for all. Each cluster gets an instance.",
			Duration: 17 * time.Second, Needs: needs{adapter.Naming, adapter.Clusters}, Run: changeClusters,
			Checks: []Check{
				{ID: "discovery.clusters.listeners", Needs: subscribes, Verify: allOf(getOnlyTheirCluster, isTold(firstChange, "east", "west"))},
				{ID: "discovery.all-clusters.listener", Needs: subscribes, Verify: isTold(firstChange, allClusters)},
				{ID: "discovery.clusters.read", Needs: needs{readsService}, Verify: returnsInTime(readOfCluster, "the change")},
			},
		},
		{
			ID: "discovery.empty", Description: "Services lose their last instance, for clients with and without protection from empty lists.",
			Duration: 8 * time.Second, Needs: needs{adapter.Naming}, Run: emptyServices,
			Checks: []Check{
				{ID: "discovery.empty-list-delivered.listener", Needs: subscribes, Verify: isTold(lastRemoval, unprotectedListener)},
				{ID: "discovery.empty-list-ignored.option", Needs: needs{adapter.EmptyProtection, adapter.CanSubscribe}, Verify: ignoresEmptyList},
			},
		},
		{
			ID: "discovery.never-filled", Description: "A client with protection from empty lists subscribes to a service without instances.",
			Duration: readRateTime + 2*time.Second, Needs: needs{adapter.CanSubscribe, adapter.EmptyProtection}, Run: subscribeToNothing,
			Checks: []Check{{ID: "discovery.empty-list-pauses.wire", Verify: pausesAfterEmptyList}},
		},
	}
}

// ifPushed returns a check that does not apply to a client which only polls.
func ifPushed(check Verify) Verify {
	return func(t *trace.Trace) trace.Result {
		if t.Mark(olderPush) == nil && t.Mark(listenerStep(lateListener, subscribing)) != nil {
			return trace.NotApplicable("the client got no pushes")
		}
		return check(t)
	}
}

func changeServices(e *harness.Env) {
	s := namingSubject(e)
	e.Naming(s.server).Call(withoutNamespace, s.ask(ownService))
	// Since 2.0, a heartbeat for one service can make its address healthy in all, so one service has addresses of its own.
	ownAddresses := []adapter.Instance{*ephemeral(11), *ephemeral(12)}
	for _, service := range changingServices {
		instances := s.instancesAt(2)
		if service == losesHealth {
			instances = ownAddresses
		}
		expectCallback(e, service, subscribing, shownList(instances...))
		s.putInstances(service, instances...)
	}
	s.store(1, readFirst)
	s.listenTo(changingServices...)
	s.awaitCallbacks(subscribing, changingServices...)
	s.client.Call("read before the change", s.read(getsInstance)) // so that pushes also reach a subscription that reads have of their own

	first := *ephemeral(1)
	heavier := *ephemeral(2)
	heavier.Weight = 2.5
	expectCallback(e, changesWeight, firstChange, shownList(first, heavier))
	s.putInstances(changesWeight, heavier)

	labelled := *ephemeral(2)
	labelled.Metadata = map[string]string{"zone": "东"}
	expectCallback(e, changesLabels, firstChange, shownList(first, labelled))
	s.putInstances(changesLabels, labelled)

	unhealthy := ownAddresses[1]
	unhealthy.Healthy = false
	expectCallback(e, losesHealth, firstChange, shownList(ownAddresses[0], unhealthy))
	s.makeUnhealthy(losesHealth, unhealthy)

	expectCallback(e, losesInstance, firstChange, shownList(first))
	s.removeInstance(losesInstance, *ephemeral(2))
	expectCallback(e, getsInstance, firstChange, s.valueAt(3))
	s.store(3, getsInstance)
	s.awaitCallbacks(firstChange, changingServices...)
	keepTrying(e, deliveryTime, reading(e, s.client, readOfChanged, s.valueAt(3), s.read(getsInstance)))
	s.client.Call("read before listening", s.read(readFirst))

	e.Sleep(settlingTime)
	s.pushAgain(repeatedPush, changesLabels, func(list *pushedList) {
		list.LastRefTime++
		// Servers promise no order, of instances or of their properties.
		slices.Reverse(list.Hosts)
		for i, host := range list.Hosts {
			list.Hosts[i] = withSortedProperties(host)
		}
	})
	if s.pushAgain(olderPush, getsInstance, func(list *pushedList) {
		list.LastRefTime -= 5000
		list.Hosts = list.Hosts[:1]
	}) {
		e.Sleep(time.Second)
		readOnce(e, s.client, readAfterOlder, s.valueAt(3), s.read(getsInstance))
	}

	expectCallback(e, lateListener, subscribing, shownList(first, heavier))
	s.listen(changesWeight, lateListener)
	expectCallback(e, afterRead, subscribing, s.valueAt(1))
	s.listen(readFirst, afterRead)
	e.Sleep(settlingTime)
	s.awaitCallbacks(subscribing, lateListener, afterRead)
}

// pushedList is the list of a service in a push.
type pushedList struct {
	Name, Clusters string
	Hosts          []json.RawMessage
	LastRefTime    int64
	// properties are all that the server has sent. They differ between the lines.
	properties map[string]json.RawMessage
}

// withSortedProperties returns a JSON object in alphabetical order, which is not that of the servers.
func withSortedProperties(object json.RawMessage) json.RawMessage {
	var properties map[string]json.RawMessage
	_ = json.Unmarshal(object, &properties) // a server has written it
	sorted, _ := json.Marshal(properties)
	return sorted
}

// listIn reads a push over gRPC or UDP.
func listIn(push *trace.Event) (list pushedList) {
	var body struct {
		ServiceInfo json.RawMessage
		Data        string
	}
	_ = json.Unmarshal([]byte(push.RequestBody), &body) // other pushes have no list

	text := []byte(cmp.Or(body.Data, string(body.ServiceInfo))) // only datagrams have data
	_ = json.Unmarshal(text, &list)
	_ = json.Unmarshal(text, &list.properties)
	return list
}

// pushAgain makes a mark and repeats the last push of a service, with a change. A client can subscribe to a service several times,
// with different clusters for listeners and reads, so each subscription gets its push. It reports false if the client has got none.
func (s *subject) pushAgain(mark, service string, change func(*pushedList)) bool {
	lastByClusters := map[string]trace.Event{}
	s.Holds(func(t *trace.Trace) bool {
		for _, e := range t.Wire {
			if list := listIn(e); e.IsPush() && strings.HasSuffix(list.Name, service) && len(list.Hosts) > 0 {
				lastByClusters[list.Clusters] = *e
			}
		}
		return true
	})
	if len(lastByClusters) == 0 {
		return false
	}
	s.Mark(mark)
	for _, clusters := range slices.Sorted(maps.Keys(lastByClusters)) {
		push := lastByClusters[clusters]
		list := listIn(&push)
		change(&list)
		s.pushList(push.Protocol, push.Connection, list)
	}
	return true
}

// pushList leaves the acknowledgement to other checks.
func (s *subject) pushList(protocol, connection string, list pushedList) {
	list.properties["hosts"], _ = json.Marshal(list.Hosts) // they were JSON
	list.properties["lastRefTime"] = strconv.AppendInt(nil, list.LastRefTime, 10)
	text, err := json.Marshal(list.properties)
	s.Check(err)

	ctx, cancel := context.WithTimeout(s.Context(), answerTime)
	defer cancel()
	if protocol == refserver.UDP {
		_ = s.server.PushUDP(ctx, connection, string(text))
		return
	}
	body := `{"headers":{},"module":"naming","serviceInfo":` + string(text) + `}`
	_, _ = s.server.Push(ctx, connection, refserver.Message{Operation: servicePush, Body: body})
}

// registersInDefaultNamespace judges a client that was given no namespace. Of a watched application, that is not known.
func registersInDefaultNamespace(t *trace.Trace) trace.Result {
	call := t.Call(withoutNamespace)
	if call == nil {
		return trace.NotApplicable("the settings of the client are not known")
	}
	if !call.Succeeded() {
		return callFailed(call)
	}
	request := trace.First(t.Wire, func(e *trace.Event) bool { return len(e.Actions) > 0 && e.Actions[0].Item.Name == ownService })
	if request == nil {
		return trace.NotExercised("the client without a namespace sent no request")
	}
	if namespace := request.Actions[0].Item.Namespace; namespace != "" {
		return trace.Fail(trace.Wrong, `the client worked in the namespace %q in place of "public"`, namespace).With(call, request)
	}
	return trace.Pass("the client worked in the default namespace")
}

// namesDefaultNamespace judges the naming requests that are not for another namespace. Over HTTP, servers fill in the default themselves.
func namesDefaultNamespace(t *trace.Trace) trace.Result {
	var count int
	for _, e := range t.Wire {
		if len(e.Actions) == 0 || e.Actions[0].Item.Namespace != "" {
			continue
		}
		if kind := e.Actions[0].Item.Kind; kind != trace.Instance && kind != trace.Subscription {
			continue
		}
		count++
		var request struct{ Namespace string }
		if e.Protocol == refserver.GRPC && json.Unmarshal([]byte(e.RequestBody), &request) == nil && request.Namespace == "" {
			return trace.Fail(trace.Wrong, `%s has no namespace, so clients in "public" do not see %s`, e.Operation, e.Actions[0].Item).With(e)
		}
	}
	if count == 0 {
		return trace.NotExercised("the client sent no naming request for the default namespace")
	}
	return trace.Pass(`all %d naming requests were for the namespace "public"`, count)
}

const allClusters = "all clusters"

// clusterListeners are named after their clusters.
var clusterListeners = []string{"east", "west", allClusters}

func changeClusters(e *harness.Env) {
	s := namingSubject(e)
	instances := s.instancesAt(4)
	for i := range instances {
		instances[i].Cluster = clusterListeners[i/2]
	}
	east := instances[:2]
	west := instances[2:]
	s.putInstances(watchedService, east[0], west[0])
	for _, cluster := range clusterListeners[:2] {
		s.client.Must(adapter.Command{Op: adapter.OpSubscribe, Service: watchedService, Clusters: []string{cluster}, Listener: cluster})
	}
	s.listen(watchedService, allClusters)
	s.requireInterest(watchedService)
	e.Sleep(settlingTime)

	expectCallback(e, "east", firstChange, shownList(east...))
	expectCallback(e, "west", firstChange, shownList(west...))
	expectCallback(e, allClusters, firstChange, shownList(instances...))
	s.putInstances(watchedService, east[1], west[1])
	s.awaitCallbacks(firstChange, clusterListeners...)
	read := adapter.Command{Op: readOp(e), Service: watchedService, Clusters: []string{"east"}}
	keepReading(e, reading(e, s.client, readOfCluster, shownList(east...), read))
}

func getOnlyTheirCluster(t *trace.Trace) trace.Result {
	for _, cluster := range clusterListeners[:2] {
		for _, callback := range t.Heard(cluster, 0) {
			if slices.ContainsFunc(callback.Instances, func(i adapter.Instance) bool { return i.Cluster != cluster }) {
				return trace.Fail(trace.Wrong, "the listener of the cluster %s got %s", cluster, shown(callback.Message)).With(callback)
			}
		}
	}
	return trace.Pass("no listener got an instance of another cluster")
}
