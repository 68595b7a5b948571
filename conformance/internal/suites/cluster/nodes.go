package cluster

import (
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// patience is how long scenarios wait for the replication of a change: longer than all its windows.
const patience = 5 * time.Second

// at returns the name of a step at a node. Reports count nodes from 1.
func at(step string, node int) string { return step + "@" + strconv.Itoa(node+1) }

// nodes are the sessions of a scenario, one for each node.
type nodes []*client.Session

// each acts on all nodes at the same time, so that the duration of a scenario does not depend on their number.
func (all nodes) each(act func(n int, s *client.Session)) {
	parts := make([]func(), len(all))
	for n, s := range all {
		parts[n] = func() { act(n, s) }
	}
	all[0].Parallel(parts...)
}

// await repeats a read at each node until its answer is the last one needed.
func (all nodes) await(series string, r api.Request, limit time.Duration, enough func(api.Answer) bool) {
	all.each(func(n int, s *client.Session) {
		s.Watch(limit, func() bool { return enough(s.Sample(at(series, n), r)) })
	})
}

// awaitHosts reads the series "list" at each node until the service has this number of instances.
func (all nodes) awaitHosts(service api.Service, count int) {
	all.await("list", all[0].API.ListInstances(service), patience, func(a api.Answer) bool {
		hosts, isList := a.Hosts()
		return isList && len(hosts) == count
	})
}

// newInstances returns an instance for each node, which is responsible for it. Weight and metadata differ.
func (all nodes) newInstances(service api.Service) []api.Instance {
	instances := make([]api.Instance, len(all))
	for n, s := range all {
		instances[n] = s.NewInstanceAs(at("instance", n), service).
			With("weight", strconv.Itoa(n+2)).With("metadata", fmt.Sprintf(`{"node":"%d"}`, n+1))
	}
	return instances
}

// connect opens a gRPC connection named "client" to each node.
func (all nodes) connect() []*client.Connection {
	conns := make([]*client.Connection, len(all))
	all.each(func(n int, s *client.Session) { conns[n] = s.Connect(at("client", n)) })
	return conns
}

// overGRPC returns the name of a step on the connection to a node.
func overGRPC(step string, node int) string { return at("client", node) + "." + step }

// size returns the number of nodes in a recording. It is at least two, so that no check passes without a comparison.
func size(h engine.History) int {
	n, _ := strconv.Atoi(match.Fact(h, "nodes"))
	return max(n, 2)
}

// perNode returns a check with expectations for each node.
func perNode(name string, verify func(g gomega.Gomega, h engine.History, n int)) suites.Check {
	return suites.NewCheck(name, func(g gomega.Gomega, h engine.History) {
		for n := range size(h) {
			verify(g, h, n)
		}
	})
}

// perPair returns a check with expectations for what each node shows of the write at each node.
func perPair(name string, verify func(g gomega.Gomega, h engine.History, writer, reader int)) suites.Check {
	return perNode(name, func(g gomega.Gomega, h engine.History, writer int) {
		for reader := range size(h) {
			verify(g, h, writer, reader)
		}
	})
}

// replicated returns a check that a write succeeds at each node, and that all nodes then show the change of its instance in time.
func replicated(name string, named func(step string, node int) string, step string, change func(...string) *match.TransitionMatcher) suites.Check {
	return perPair(name, func(g gomega.Gomega, h engine.History, writer, reader int) {
		g.Expect(h).To(succeed(named(step, writer)))
		shown := change(at("instance", writer)).Since(named(step, writer)).In(at("list", reader))
		if reader != writer {
			shown.Reporting(fmt.Sprintf("node %d showed the write at node %d", reader+1, writer+1))
		}
		g.Expect(h).To(shown)
	})
}

// readCopies reads the step "copies" at each node, for sameData.
func (all nodes) readCopies(service api.Service) {
	all.each(func(n int, s *client.Session) { s.List(at("copies", n), service) })
}

// sameData returns a check that all nodes show the instances as newInstances has made them.
func sameData(name string) suites.Check {
	return perPair(name, func(g gomega.Gomega, h engine.History, writer, reader int) {
		text := fmt.Sprintf("healthy and enabled, with weight %d and metadata node=%d", writer+2, writer+1)
		g.Expect(h).To(match.HaveResponse(at("copies", reader)).Showing(h, at("instance", writer), text, func(x match.Host) bool {
			return x.Healthy && x.Enabled && x.Weight == float64(writer+2) && maps.Equal(x.Metadata, map[string]string{"node": strconv.Itoa(writer + 1)})
		}))
	})
}

func isSuccess(a match.Answer) bool {
	if a.API == api.GRPC {
		return a.JSON()["resultCode"] == float64(http.StatusOK)
	}
	return a.API.Accepts(a.Answer)
}

// succeed matches the response to a successful write over HTTP or gRPC.
func succeed(step string) *match.ResponseMatcher {
	return match.HaveResponse(step).Satisfying("success", isSuccess)
}

// accepting returns the nodes at which a step has succeeded.
func accepting(h engine.History, named func(step string, node int) string, step string) (found []int) {
	for n := range size(h) {
		if e, sent := h.Named(named(step, n)).First(); sent && isSuccess(match.Read(e)) {
			found = append(found, n)
		}
	}
	return found
}
