package explore

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clientName returns the name of the client that sends a step. As in the official libraries, a client has one user and one namespace.
func clientName(s sequence.Step) string {
	if !s.Operation().IsWrite { // reads must not open a connection again that a step has closed
		return "read/" + callerOf(s)
	}
	namespace := s.NamespaceID()
	if s.Operation().Area == sequence.Naming {
		namespace = cmp.Or(namespace, api.DefaultNamespace)
	}
	return strings.TrimRight(connectionOf(s)+namespace+"/"+callerOf(s), "/")
}

func connectionOf(s sequence.Step) string { return cmp.Or(s.With[sequence.Connection], "a") + "/" }

// connection returns the client of a step over gRPC, and connects it if necessary.
func (p *player) connection(s sequence.Step) *client.Connection {
	name := clientName(s)
	if p.clients[name] != nil {
		return p.clients[name]
	}
	module := wire.ModuleNaming
	if s.Operation().Area == sequence.Configs {
		module = wire.ModuleConfig
	}
	p.clients[name] = p.as(s).Dial(name)
	p.clients[name].SetUp(session.Setup("nacos-tck", module))
	return p.clients[name]
}

// close closes the connections that a step names. A later step opens a new one.
func (p *player) close(s sequence.Step) {
	for name, connection := range p.clients {
		if strings.HasPrefix(name, connectionOf(s)) {
			connection.Close()
			delete(p.clients, name)
		}
	}
}

// messages are the events of an attempt. Pushes arrive at any time.
type messages struct {
	mu     sync.Mutex
	events []reports.Event
}

func (m *messages) add(e reports.Event) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.events = append(m.events, e)
}

func (m *messages) all() []reports.Event {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.events
}

func (m *messages) lastExchange() reports.Event {
	for _, e := range slices.Backward(m.all()) {
		if e.Kind == reports.KindRequest {
			return e
		}
	}
	return reports.Event{}
}

// each visits the events with one of the names, in their order.
func (m *messages) each(visit func(receiver string, message wire.StreamMessage), names ...string) {
	for _, e := range m.all() {
		if receiver, name, _ := strings.Cut(e.Name, "."); slices.Contains(names, name) {
			var message wire.StreamMessage
			_ = json.Unmarshal(e.Data, &message) // the recorder has encoded it
			visit(receiver, message)
		}
	}
}

// lastLists returns the list that each subscriber has got last for each subscription. How many pushes it took does not count.
func (m *messages) lastLists() []map[string]any {
	last := map[string]map[string]any{}
	m.each(func(receiver string, message wire.StreamMessage) {
		if list := (api.Answer{Body: message.Body}).Content(); list["hosts"] != nil {
			subscription := strings.TrimSpace(fmt.Sprint(receiver, " ", list["groupName"], " ", cmp.Or(list["clusters"], any(""))))
			list["connection"] = subscription
			last[fmt.Sprint(subscription, list["name"])] = list
		}
	}, sequence.Subscribe, "push")
	return inOrder(last)
}

// notifications returns the configurations of which each listener of a version was told, however often.
func (m *messages) notifications(version *api.Version) []map[string]any {
	name := client.PollAnswer
	if version == api.GRPC {
		name = client.ConfigChange
	}
	told := map[string]map[string]any{}
	m.each(func(receiver string, message wire.StreamMessage) {
		for _, c := range (api.Answer{Body: message.Body}).ChangedConfigs() {
			told[fmt.Sprint(receiver, c)] = map[string]any{"connection": receiver, "tenant": c.Namespace, "group": c.Group, "dataId": c.DataID}
		}
	}, name)
	return inOrder(told)
}

func inOrder(entries map[string]map[string]any) []map[string]any {
	ordered := []map[string]any{}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		ordered = append(ordered, entries[key])
	}
	return ordered
}
