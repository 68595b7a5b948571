package operation

import (
	"context"
	"encoding/json"
	"net"
	"net/netip"
	"sync"

	"github.com/nacos-tck/nacos-tck/wire"
)

// mostReceivers limits the sockets for pushes to clients of 1.x, to save open files. The subscribers of a service have successive
// numbers, so they still have different ports, and the server sends a datagram to each.
const mostReceivers = 500

// receivers are opened when an application needs them.
type receivers struct {
	ip  netip.Addr // of this machine, on the way to the server
	mu  sync.Mutex
	all [mostReceivers]*receiver
}

// receiver is a socket for pushes over UDP.
type receiver struct {
	ip, port string
	users    members
}

// findOwnAddress finds the address that clients of 1.x name for their pushes.
func (f *Fleet) findOwnAddress(ctx context.Context) error {
	conn, err := f.dialer(0)(ctx, f.session.target.HTTP)
	if err != nil {
		return err
	}
	defer conn.Close()

	local, err := netip.ParseAddrPort(conn.LocalAddr().String())
	f.receivers.ip = local.Addr()
	return err
}

func (f *Fleet) receiverOf(application int) (*receiver, error) {
	f.receivers.mu.Lock()
	defer f.receivers.mu.Unlock()

	slot := &f.receivers.all[application%mostReceivers]
	if *slot != nil {
		return *slot, nil
	}

	r := &receiver{ip: f.receivers.ip.String(), port: "0"}
	network := *f.session.target
	network.UseSystemNetwork()
	if network.ListenPacket != nil { // otherwise the subscribers only poll
		socket, err := network.ListenPacket(netip.AddrPortFrom(f.receivers.ip, 0))
		if err != nil {
			return nil, err
		}

		_, r.port, _ = net.SplitHostPort(socket.LocalAddr().String())
		context.AfterFunc(f.session.open, func() { socket.Close() })
		f.session.connections.Go(func() { r.serve(socket) })
	}

	*slot = r
	return r, nil
}

// serve acknowledges pushes and passes them on, until the socket is closed.
func (r *receiver) serve(socket net.PacketConn) {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		length, server, err := socket.ReadFrom(buffer)
		if err != nil {
			return
		}

		datagram := wire.ReadDatagram(buffer[:length])
		var push struct{ Data string }
		if err := json.Unmarshal([]byte(datagram.Body), &push); err != nil || datagram.Ack == nil {
			continue
		}

		_, _ = socket.WriteTo(datagram.Ack, server) // without it, the server repeats the push
		list := []byte(push.Data)
		for a := range r.users.all() {
			a.receivePush(list)
		}
	}
}
