package client

import (
	"context"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Receiver is a UDP port that receives pushes, as clients of Nacos 1.x have. Its name is the prefix of the events that it records:
// "a.subscribe", "a.push".
type Receiver struct {
	// Agent is the User-Agent of its requests. Servers push only to clients that they know.
	Agent string

	session *Session
	name    string
	conn    net.PacketConn // nil in a rehearsal
	address netip.AddrPort
	silent  atomic.Bool // does not acknowledge pushes
	reached atomic.Bool // by a datagram
	arrived chan struct{}
	pushes  pushLog
	reader  sync.WaitGroup
}

// Receive opens a UDP port to which the server can push until the scenario has ended. It ends the scenario with an
// UnreachableError unless it is certain that datagrams can arrive.
func (s *Session) Receive(name string) *Receiver {
	r := &Receiver{Agent: "Nacos-Java-Client:v1.4.8", session: s, name: name, arrived: make(chan struct{}, 1)}
	if s.rehearsal != nil {
		s.rehearsal.plan.NeedsDatagrams = true
		return r
	}
	reach := s.reach()
	s.requireReach(reach.Datagrams, reach.NoDatagrams())
	conn, err := s.target.ListenPacket(netip.AddrPortFrom(reach.Address, 0))
	s.Require(err == nil, "a UDP port is needed: %v", err)
	r.conn = conn
	r.address = netip.MustParseAddrPort(conn.LocalAddr().String())
	r.reader.Go(r.read)
	s.Cleanup(func(context.Context) {
		conn.Close()
		r.reader.Wait()
	})
	return r
}

// Subscribe reads the instances of the service in the clusters, or in all if none is given, and subscribes them. The subscription
// ends when it is not repeated.
func (r *Receiver) Subscribe(name string, service api.Service, clusters ...string) api.Answer {
	list := api.V1.ListInstances(service, clusters...).
		With("clientIP", r.address.Addr().String()).With("udpPort", strconv.Itoa(int(r.address.Port())))
	list.Header = map[string]string{"User-Agent": r.Agent}
	return r.session.Send(r.name+"."+name, list)
}

// Acknowledge sets whether the client acknowledges later pushes, which is the default.
func (r *Receiver) Acknowledge(pushes bool) { r.silent.Store(!pushes) }

// Await waits up to d for the next push.
func (r *Receiver) Await(d time.Duration) {
	if r.conn == nil {
		r.session.Sleep(d)
		return
	}
	r.session.yield()
	select {
	case <-r.arrived: // an earlier one
	default:
	}
	timer := time.NewTimer(stretch(d))
	defer timer.Stop()
	select {
	case <-r.arrived:
	case <-timer.C:
	case <-r.session.ctx.Done():
	}
}

func (r *Receiver) read() {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		n, from, err := r.conn.ReadFrom(buffer)
		if err != nil {
			return // the port is closed
		}
		now := time.Now()
		d := wire.ReadDatagram(buffer[:n])
		r.session.rec.Record(reports.KindPush, r.name+".push", now, now, d)
		r.reached.Store(true)
		r.pushes.add(api.Answer{Type: d.Type, Body: d.Body})
		if d.Ack != nil && !r.silent.Load() {
			_, _ = r.conn.WriteTo(d.Ack, from) // it may get lost in any case
		}
		select { // last, because the scenario may now change whether pushes are acknowledged
		case r.arrived <- struct{}{}:
		default:
		}
	}
}
