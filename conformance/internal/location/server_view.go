package location

import (
	"context"
	"encoding/json"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/wire"
)

// answerTime is the time limit of a request.
const answerTime = 10 * time.Second

// serverView is how the server sees a gRPC connection. It says so in the id of the connection, to clients without a login too.
type serverView struct {
	// client is the address of the socket of this process, seen the one that the server has for it.
	client, seen netip.AddrPort
	// isOwn is true if seen is a socket of this machine: that of this process, or that of a local proxy.
	isOwn bool
	// endsHere is true if the socket of the server is on this machine too.
	endsHere bool
}

// askServer compares two connections, because the port of a single one can be in use on this machine by chance.
func askServer(ctx context.Context, t *fixtures.Target) (_ serverView, isKnown bool) {
	if t.GRPC == "" || t.GRPCError != nil {
		return serverView{}, false
	}
	first, isKnown := askOnce(ctx, t)
	if !isKnown {
		return first, false
	}
	second, isKnown := askOnce(ctx, t)
	if !isKnown || first.isOwn != second.isOwn {
		return first, false
	}
	// Another implementation may put a constant or a counter where Nacos has the port.
	const firstClientPort = 1024
	isRealPort := first.seen != second.seen && first.seen.Port() >= firstClientPort
	return first, first.isOwn || isRealPort
}

func askOnce(ctx context.Context, t *fixtures.Target) (_ serverView, isKnown bool) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	dial, last := watchDial(t.Dial)
	options := t.GRPCOptions()
	options.Dial = dial
	conn, err := wire.DialGRPC(ctx, options)
	if err != nil {
		return serverView{}, false
	}
	defer conn.Close()
	x := conn.Request(ctx, wire.ServerCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
	var check wire.ServerCheckResponse
	if json.Unmarshal([]byte(x.Body), &check) != nil {
		return serverView{}, false
	}
	seen, found := clientIn(string(check.ConnectionID))
	if !found {
		return serverView{}, false
	}
	return identify(t, last(), seen)
}

// identify finds out whose socket the server sees. The connection must still be open.
func identify(t *fixtures.Target, conn net.Conn, seen netip.AddrPort) (_ serverView, isKnown bool) {
	ends := endsOf(conn)
	v := serverView{client: ends.local, seen: seen}
	// This holds unless the table of sockets knows better. A server that sees a third address is behind a proxy, and may be anywhere.
	v.endsHere = ends.remote.Addr() == ends.local.Addr() && seen.Addr() == ends.local.Addr()
	if !isSystem(conn) {
		v.isOwn = isInUse(t, seen)
		return v, ends.local.IsValid()
	}
	table := readSockets()
	hasTable := table.has(ends)
	if hasTable {
		_, v.endsHere = table.find(func(s socket) bool { return s.remote == seen })
	}
	switch {
	case seen == v.client:
		v.isOwn = true
	case !isOwnAddress(seen.Addr()):
	case seen.Port() == v.client.Port(): // the kernel has translated the address, as for a published port of a container
		v.isOwn = true
	case hasTable:
		_, v.isOwn = table.find(func(s socket) bool { return s.local == seen })
	default:
		return v, false
	}
	return v, true
}

// isInUse looks for a socket on a network that is not that of the system, such as one in memory.
func isInUse(t *fixtures.Target, address netip.AddrPort) bool {
	if t.Listen == nil {
		return false
	}
	l, err := t.Listen(address)
	if err == nil {
		l.Close()
	}
	return neterror.Is(err, syscall.EADDRINUSE)
}

// clientIn returns the address of the client in a connection id: "1795256940642_127.0.0.1_60996", or "1_127.0.0.1:40792" from
// r-nacos.
func clientIn(connectionID string) (_ netip.AddrPort, found bool) {
	_, client, _ := strings.Cut(connectionID, "_")
	if address, err := netip.ParseAddrPort(client); err == nil {
		return plain(address), true
	}
	host, port, _ := strings.Cut(client, "_")
	ip, errIP := netip.ParseAddr(host)
	number, errPort := strconv.ParseUint(port, 10, 16)
	return plain(netip.AddrPortFrom(ip, uint16(number))), errIP == nil && errPort == nil
}
