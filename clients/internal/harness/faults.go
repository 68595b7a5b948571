package harness

import (
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Unreachable closes all connections of the servers, refuses new ones and loses their datagrams while a function runs. The fault says
// how checks see that.
func (e *Env) Unreachable(fault trace.Fault, meanwhile func(), servers ...*refserver.Server) {
	var isOver atomic.Bool
	defer isOver.Store(true)
	isLostDatagram := func(m refserver.Message) bool { return m.Operation == "dom" && !isOver.Load() }

	e.Fault(fault, func() {
		for _, server := range servers {
			server.DropPushes(refserver.Always, isLostDatagram)
		}
		refuse(meanwhile, servers)
	})
}

// refuse closes all connections of the servers, and refuses new ones while a function runs.
func refuse(meanwhile func(), servers []*refserver.Server) {
	for _, server := range servers {
		server.RefuseConnections(true)
	}
	for _, server := range servers {
		server.CloseConnections()
	}

	meanwhile()

	for _, server := range servers {
		server.RefuseConnections(false)
	}
}

// Flap cuts the connections of the servers again and again, at random times. A function runs during the last cut.
func (e *Env) Flap(random *rand.Rand, length time.Duration, inLastCut func(), servers ...*refserver.Server) {
	// Times of each magnitude are equally likely, so that cuts meet the set-up of a connection as well as the redo after it.
	pause := func() { e.Sleep(time.Duration(20+random.IntN(20)) * time.Millisecond << random.IntN(5)) }

	e.Fault(trace.Fault{Kind: trace.Flapping}, func() {
		for end := e.Now() + length; e.Now() < end; pause() {
			refuse(pause, servers)
		}

		refuse(func() {
			inLastCut()
			e.Sleep(time.Second)
		}, servers)
	})
}

// Cut makes the servers unreachable for a short time.
func (e *Env) Cut(length time.Duration, servers ...*refserver.Server) {
	e.Unreachable(trace.Fault{Kind: trace.Cut}, func() { e.Sleep(length) }, servers...)
}

// EndStreams ends the streams of all gRPC connections with the status OK.
func (e *Env) EndStreams(servers ...*refserver.Server) {
	e.Fault(trace.Fault{Kind: trace.StreamEnd}, func() {
		EachConnection(servers, func(server *refserver.Server, id string) { server.EndStream(id) })
	})
}

// Silence drops all data of the present gRPC connections.
func (e *Env) Silence(servers ...*refserver.Server) {
	e.Fault(trace.Fault{Kind: trace.Silence}, func() {
		EachConnection(servers, func(server *refserver.Server, id string) { server.BlackHole(id) })
	})
}

// Forget makes the servers forget the present gRPC connections, which stay open.
func (e *Env) Forget(servers ...*refserver.Server) {
	e.Fault(trace.Fault{Kind: trace.Forgotten}, func() {
		EachConnection(servers, func(server *refserver.Server, id string) { server.ForgetConnection(id) })
	})
}

// Reset asks the clients of all gRPC connections to reconnect.
func (e *Env) Reset(servers ...*refserver.Server) {
	e.Fault(trace.Fault{Kind: trace.Reset}, func() { e.SendResets("", servers...) })
}

// SendResets is Reset with an optional target, for a fault that the caller records. It does not wait for the answers.
func (e *Env) SendResets(target string, servers ...*refserver.Server) {
	EachConnection(servers, func(server *refserver.Server, id string) {
		e.Go(func() { _ = server.ResetConnection(id, target) }) // the trace has the answer
	})
}

// Evict removes the instances that clients keep alive with heartbeats.
func (e *Env) Evict(servers ...*refserver.Server) {
	var held []*trace.Holding
	e.Holds(func(t *trace.Trace) bool {
		held = t.Held(t.End)
		return true
	})
	e.Fault(trace.Fault{Kind: trace.Eviction}, func() {
		for _, h := range held {
			if h.Instance == nil || h.Last.Protocol != refserver.HTTP {
				continue
			}
			options := []refserver.InstanceOption{
				refserver.InNamespace(h.Item.Namespace), refserver.InGroup(h.Item.Group), refserver.InCluster(h.Instance.Cluster),
			}
			for _, server := range servers {
				e.Check(server.Deregister(h.Item.Name, h.Instance.IP, h.Instance.Port, options...))
			}
		}
	})
}

// EachConnection calls a function for the gRPC connections that the servers have now, and not for those that it causes.
func EachConnection(servers []*refserver.Server, use func(server *refserver.Server, id string)) {
	ids := make([][]string, len(servers))
	for i, server := range servers {
		for _, c := range server.Connections() {
			ids[i] = append(ids[i], c.ID)
		}
	}
	for i, server := range servers {
		for _, id := range ids[i] {
			use(server, id)
		}
	}
}
