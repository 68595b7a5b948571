package aging

import (
	"cmp"
	"net"
	"net/netip"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire"
)

// subscribeOverUDP does what a client of Nacos 1.x does: it names a UDP port in a query, and repeats that query.
func (c *oldClients) subscribeOverUDP(t twin) error {
	const period = 3 * time.Second // Nacos 1.4 forgets a subscriber after 10 s
	a := c.attempt
	if c.run.Target.ListenPacket == nil {
		return errNoAddress
	}

	conn, err := c.run.Target.ListenPacket(netip.AddrPortFrom(netip.MustParseAddr(a.Variables["address"]), 0))
	if err != nil {
		return err
	}
	c.running.Go(func() { c.readDatagrams(conn, t.with["connection"]) })

	address := netip.MustParseAddrPort(conn.LocalAddr().String())
	request := c.run.InForm(routeOf(c.run.Line, subscribeUDP).Request(a.Variables.And(t.with))).HTTP()
	request.Query.Set("clientIP", address.Addr().String())
	request.Query.Set("udpPort", strconv.Itoa(int(address.Port())))
	request.Header["User-Agent"] = "Nacos-Java-Client:v1.4.8"

	c.running.Go(func() {
		defer conn.Close()
		for c.ctx.Err() == nil {
			c.run.Target.HTTPOptions().Send(c.ctx, request, client.RequestTimeout) // the pushes show whether it has worked
			poll.Sleep(c.ctx, period)
		}
	})
	return nil
}

// readDatagrams keeps and acknowledges the pushes to a port, until the port is closed.
func (c *oldClients) readDatagrams(conn net.PacketConn, connection string) {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		n, from, err := conn.ReadFrom(buffer)
		if err != nil {
			return
		}

		datagram := wire.ReadDatagram(buffer[:n])
		list, _ := compare.Decode(datagram.Body)["data"].(string)
		c.receive(connection, compare.Decode(cmp.Or(list, datagram.Body)))

		if datagram.Ack != nil {
			_, _ = conn.WriteTo(datagram.Ack, from) // the server repeats a push whose acknowledgement is lost
		}
	}
}
