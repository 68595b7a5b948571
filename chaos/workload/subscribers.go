package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/netip"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subscribeOverGRPC starts a subscriber at each node. It relies on pushes alone.
func (w *Workload) subscribeOverGRPC(ctx context.Context, g generation) {
	for node := range w.nodes {
		learn := w.cache(ctx, history.Operation{Subject: g.subject(), Client: fmt.Sprint("grpc subscriber ", node)})
		w.running.Go(func() {
			w.stayConnected(ctx, wire.ModuleNaming, node, func(c *connection) {
				a := c.call(ctx, api.Subscribe(w.service(g.name), true).Payload)
				for body, ok := a.Body, a.outcome == history.OK; ok; body, ok = c.await(ctx, "NotifySubscriberRequest") {
					learn(instancesIn(body), body)
				}
			})
		})
	}
}

// listPeriod is the time after which a client of Nacos 1.x reads its service again, which renews its subscription.
const listPeriod = 10 * time.Second

// subscribeOverUDP starts a subscriber of Nacos 1.x. Where datagrams cannot reach it, it has only its own reads.
func (w *Workload) subscribeOverUDP(ctx context.Context, g generation) {
	learn := w.cache(ctx, history.Operation{Subject: g.subject(), Client: "v1 subscriber", Delay: listPeriod})
	list := api.V1.ListInstances(w.service(g.name))
	list.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.8"} // servers push only to clients that they know
	if port, err := w.nodes[0].listenUDP(ctx); err != nil {
		w.note("The v1 subscriber gets no pushes over UDP: %v.", err)
	} else {
		ip, number, _ := net.SplitHostPort(port.LocalAddr().String())
		list = list.With("clientIP", ip).With("udpPort", number)
		context.AfterFunc(ctx, func() { port.Close() })
		w.running.Go(func() { receivePushes(port, learn) })
	}
	read := reading(variants{list.HTTPRequest}, instancesIn)
	w.running.Go(func() {
		for node := 0; ctx.Err() == nil; {
			if found, a := read(ctx, w.node(node)); a.outcome == history.OK {
				learn(found, a.Body)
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
func receivePushes(port net.PacketConn, learn func(items, string)) {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		n, from, err := port.ReadFrom(buffer)
		if err != nil {
			return
		}
		d := wire.ReadDatagram(buffer[:n])
		var push struct{ Data string }
		if json.Unmarshal([]byte(d.Body), &push) != nil {
			continue
		}
		if found := instancesIn(push.Data); found != nil {
			learn(found, push.Data)
			_, _ = port.WriteTo(d.Ack, from) // it may get lost in any case
		}
	}
}
