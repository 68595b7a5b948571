package workload

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// readMembers returns the members that a node sees as UP.
var readMembers = reading(inV1AndV3((*api.Version).ListMembers), func(body string) items {
	list := api.Answer{Status: http.StatusOK, Body: body}.Members()
	if list == nil {
		return nil
	}
	up := items{}
	for _, m := range list {
		if m.State == "UP" {
			up[m.Address] = history.Present
		}
	}
	return up
})

// readMembersByNode is readMembers, but names each member by the address that its node had at the start.
func (w *Workload) readMembersByNode(ctx context.Context, n *node) (items, answer) {
	up, a := readMembers(ctx, n)
	if w.Mover == nil || up == nil {
		return up, a
	}

	named := items{}
	for address, value := range up {
		named[w.Mover.FirstAddress(address)] = value
	}
	delete(named, "")
	return named, a
}

// self returns what a node says about itself.
func (n *node) self(ctx context.Context) (api.Member, answer) {
	a := n.send(ctx, requestTime, inV1AndV3((*api.Version).GetSelf))
	return api.Answer{Status: a.Status, Body: a.Body}.Self(), a
}

func readLeaders(ctx context.Context, n *node) (items, answer) {
	m, a := n.self(ctx)
	leaders := items{}
	for name, group := range m.RaftGroups {
		if group.Leader != "" {
			leaders[fmt.Sprintf("term %d of %s", group.Term, name)] = group.Leader
		}
	}
	return leaders, a
}

// Leader returns the node that leads the Raft group of persistent instances, false if none says so.
func (w *Workload) Leader(ctx context.Context) (int, bool) {
	for _, group := range []string{"naming_persistent_service_v2", "naming_persistent_service"} {
		for _, n := range w.nodes {
			if m, _ := n.self(ctx); m.RaftAddress != "" && m.RaftGroups[group].Leader == m.RaftAddress {
				return n.index, true
			}
		}
	}
	return 0, false
}

// ShowsLeader reports whether a node says which member leads a Raft group.
func ShowsLeader(ctx context.Context, nodes []*fixtures.Target) bool {
	return slices.ContainsFunc(nodes, func(t *fixtures.Target) bool {
		self, _ := members.Self(ctx, t.HTTPOptions())
		return len(self.RaftGroups) > 0
	})
}

// Version returns the version of a node, "" if it does not say.
func (w *Workload) Version(ctx context.Context, node int) string {
	return members.Version(ctx, w.nodes[node].HTTPOptions())
}

// Answers reports whether a node serves clients, or refuses them on purpose. A node is also up if its list cannot be read, or if it refuses
// the request for what it is. No wait would change that, and the invariants report it.
func (w *Workload) Answers(ctx context.Context, node int) bool {
	_, a := w.listInstances(w.service("persistent"))(ctx, w.nodes[node])
	isUnreadable := a.Status == http.StatusOK && a.Err == "" && a.code() == 0 && a.asAPI().JSON() != nil
	return a.outcome != history.Failed || isUnreadable || a.refusesRequest()
}

// readAPIs returns the APIs that a node has.
func (w *Workload) readAPIs(ctx context.Context, n *node) (items, answer) {
	s := w.service("persistent")
	open := items{}
	requests := map[string]wire.HTTPRequest{
		"v1 for clients": api.V1.ListInstances(s, "none").HTTPRequest, "v1 for administrators": api.V1.GetService(s).HTTPRequest,
		"v1 of the console": api.V1.GetLiveness().HTTPRequest, "v2": api.V2.ListInstances(s, "none").HTTPRequest,
		"v3 for clients": api.V3.ListInstances(s, "none").HTTPRequest, "v3 for administrators": api.V3.GetService(s).HTTPRequest,
	}
	all := noRequest()
	all.node = n.index
	for name, r := range requests {
		a := n.send(ctx, requestTime, variants{{HTTPRequest: r}})
		if a.Status == 0 || a.Status > http.StatusNotImplemented { // 2.0 answers 500 for routes that it lacks
			return nil, a
		}
		if all.received = a.received; a.outcome == history.OK || a.isUnknown() {
			open[name] = history.Present
		}
	}
	return open, all
}

// watchCluster watches what the servers say about themselves.
func (w *Workload) watchCluster(ctx context.Context) {
	if w.with(AllData) {
		w.expectToStay(ctx, history.Subject{Kind: history.APIs, Name: "APIs"}, w.readAPIs)
	}
	if len(w.nodes) > 1 && w.expectToStay(ctx, history.Subject{Kind: history.Members, Name: "members that are UP"}, w.readMembersByNode) {
		w.watch(ctx, history.Subject{Kind: history.Leaders, Name: "leaders"}, w.durablePeriod(), readLeaders)
	}
}

// expectToStay watches the keys that a subject has now at any node. It returns false if there are none.
func (w *Workload) expectToStay(ctx context.Context, s history.Subject, read reader) bool {
	expected := items{}
	for _, n := range w.nodes {
		found, _ := read(ctx, n)
		maps.Copy(expected, found)
	}
	if len(expected) == 0 {
		w.note("Not tested: %s, because no node shows them.", s.Name)
		return false
	}
	for _, key := range slices.Sorted(maps.Keys(expected)) {
		w.write(history.Operation{Subject: s, Client: "set-up", Key: key, Value: expected[key]}, noRequest())
	}
	w.watch(ctx, s, w.durablePeriod(), func(ctx context.Context, n *node) (items, answer) {
		found, a := read(ctx, n)
		maps.DeleteFunc(found, func(key, _ string) bool { return expected[key] == history.Absent })
		return found, a
	})
	return true
}
