package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subscriber keeps the newest list that a node has sent.
type subscriber struct {
	learn func(items, string)

	mu     sync.Mutex
	known  items
	time   int64
	pushes history.Pushes
}

func (w *Workload) newSubscriber(ctx context.Context, g generation, name string, delay time.Duration) *subscriber {
	s := &subscriber{learn: w.cache(ctx, history.Operation{Subject: g.subject(), Client: name, Delay: delay})}
	w.running.Go(func() {
		<-ctx.Done()
		s.mu.Lock()
		defer s.mu.Unlock()
		w.rec.Fact(history.EventPushes, map[string]history.Pushes{name: s.pushes})
	})
	return s
}

// receive takes the answer to a request, or a push unless that is older than what the subscriber knows.
func (s *subscriber) receive(body string, pushed bool) {
	var list struct {
		LastRefTime int64
		ServiceInfo struct{ LastRefTime int64 }
	}
	found := instancesIn(body)
	if found == nil || json.Unmarshal([]byte(body), &list) != nil {
		return
	}
	at := max(list.LastRefTime, list.ServiceInfo.LastRefTime)
	s.mu.Lock()
	defer s.mu.Unlock()
	if pushed {
		if s.pushes.Count++; at < s.time {
			s.pushes.OutOfOrder++
			return
		}
		if maps.Equal(found, s.known) {
			s.pushes.Repeated++
		}
	}
	s.known = found
	s.time = at
	s.learn(found, body)
}

// subscribeOverGRPC starts a subscriber at each node. It relies on pushes alone.
func (w *Workload) subscribeOverGRPC(ctx context.Context, g generation) {
	for node := range w.nodes {
		s := w.newSubscriber(ctx, g, fmt.Sprint("grpc subscriber ", node), 0)
		w.running.Go(func() {
			w.stayConnected(ctx, wire.ModuleNaming, node, func(c *connection) {
				a := c.call(ctx, api.Subscribe(w.service(g.name), true).Payload)
				s.receive(a.Body, false)
				for a.outcome == history.OK {
					body, connected := c.await(ctx, "NotifySubscriberRequest")
					if !connected {
						return
					}
					s.receive(body, true)
				}
			})
		})
	}
}

// listPeriod is the time after which a client of Nacos 1.x reads its service again, which renews its subscription.
const listPeriod = javaclient.ListInterval

// subscribeOverUDP starts a subscriber of Nacos 1.x. Where datagrams cannot reach it, it has only its own reads.
func (w *Workload) subscribeOverUDP(ctx context.Context, g generation) {
	s := w.newSubscriber(ctx, g, "v1 subscriber", listPeriod)
	list := api.V1.ListInstances(w.service(g.name))
	list.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.8"} // servers push only to clients that they know
	if port, err := w.nodes[0].listenUDP(ctx); err != nil {
		w.note("The v1 subscriber gets no pushes over UDP: %v.", err)
	} else {
		ip, number, _ := net.SplitHostPort(port.LocalAddr().String())
		list = list.With("clientIP", ip).With("udpPort", number)
		context.AfterFunc(ctx, func() { port.Close() })
		w.running.Go(func() { w.receivePushes(s, port) })
	}
	read := reading(variants{list}, instancesIn)
	w.running.Go(func() {
		for node := 0; ctx.Err() == nil; {
			if _, a := read(ctx, w.node(node)); a.outcome == history.OK {
				s.receive(a.Body, false)
				Sleep(ctx, listPeriod)
			} else {
				node++
				Sleep(ctx, reconnectDelay)
			}
		}
	})
}

// listenUDP opens a port at the address from which this machine connects to the node.
func (n *node) listenUDP(ctx context.Context) (net.PacketConn, error) {
	t := *n.Target
	if t.UseSystemNetwork(); t.ListenPacket == nil {
		return nil, fmt.Errorf("the connection to %s carries only TCP", t.Name)
	}
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	conn, err := t.Dial(ctx, t.HTTP)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	local, err := netip.ParseAddrPort(conn.LocalAddr().String())
	if err != nil {
		return nil, err
	}
	return t.ListenPacket(netip.AddrPortFrom(local.Addr().Unmap(), 0))
}

// receivePushes returns when the port is closed.
func (w *Workload) receivePushes(s *subscriber, port net.PacketConn) {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		n, from, err := port.ReadFrom(buffer)
		if err != nil {
			return
		}
		d := wire.ReadDatagram(buffer[:n])
		var push struct{ Data string }
		if json.Unmarshal([]byte(d.Body), &push) == nil && d.Ack != nil {
			s.receive(push.Data, true)
			w.gotDatagram.Store(true)
			_, _ = port.WriteTo(d.Ack, from) // it may get lost in any case
		}
	}
}

// AwaitDatagram reports whether the subscriber at the first node gets pushes over UDP. The first registrations cause one.
func (w *Workload) AwaitDatagram(ctx context.Context) bool {
	const pushTime = 5 * time.Second
	return poll.Until(ctx, pushTime, 100*time.Millisecond, w.gotDatagram.Load)
}
