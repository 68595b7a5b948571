// Package location finds out where a server is, as seen from this machine: next to it, elsewhere on a network, or behind a tunnel. It
// only reads, and never makes the server connect or send anywhere.
package location

import (
	"context"
	"fmt"
	"net/netip"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Kind says what is known about the way from the server to this machine.
type Kind int

const (
	// Unknown means that the address of this machine may belong to another one where the server is.
	Unknown Kind = iota
	// Local means that the server shares the network stack of this process, so that nothing can be between them.
	Local
	// ProbablyLocal means that the server seems to be a process of this machine, but a proxy could look the same.
	ProbablyLocal
	// Routed means that the address is that of this machine for the server too. A firewall may be between them.
	Routed
	// ProbablyTunnel means that the server seems to be elsewhere, but a local server with a wrong address could look the same.
	ProbablyTunnel
	// Tunnel means that the server has no address for this machine.
	Tunnel
)

// Location is where a server is.
type Location struct {
	Kind Kind
	// Address is the address of this machine to give to the server.
	Address netip.Addr
	// Evidence is a clause about what is between the server and this machine. It is empty if nothing was seen.
	Evidence string
}

// Find locates the server. isStarted is true for a server that this process has started. That alone proves nothing, because a
// command can start a container or a tunnel.
func Find(ctx context.Context, target *fixtures.Target, isStarted bool) Location {
	t := *target
	t.UseSystemNetwork()
	if t.Listen == nil && t.ListenPacket == nil {
		return Location{Kind: Tunnel, Evidence: "the connection to the server works in one direction only"}
	}
	if view, isKnown := askServer(ctx, &t); isKnown {
		return view.location()
	}
	view, err := lookAround(ctx, &t)
	if err != nil {
		return Location{Evidence: fmt.Sprintf("a connection to the server is of no use: %v", err)}
	}
	return view.location(isStarted)
}

// location decides by the address at which the server sees a client. Members and the start of the server add nothing to that.
func (v serverView) location() Location {
	seen := v.seen.Addr()
	own := v.client.Addr()
	switch {
	case v.isOwn && (seen.IsLoopback() || v.endsHere):
		return Location{Kind: Local, Address: seen}
	case v.isOwn: // for example, the gateway of a container on this machine
		return Location{Kind: Routed, Address: seen}
	case own.IsLoopback() && seen.IsLoopback():
		return Location{Kind: Tunnel, Evidence: "a tunnel leads to the server, whose " + seen.String() + " is not that of this machine"}
	}
	evidence := fmt.Sprintf("the server sees nacos-tck at %s, not at %s", seen, own)
	if own.IsLoopback() || own.IsPrivate() && seen.IsGlobalUnicast() && !seen.IsPrivate() {
		return Location{Kind: Tunnel, Evidence: evidence}
	}
	// A load balancer hides the client, but the server may still have a route to it.
	return Location{Address: own, Evidence: evidence}
}

// location decides for a server that does not say where it sees a client.
func (v ownView) location(isStarted bool) Location {
	at := Location{Address: v.client}
	hasForeignMembers := v.foreignMember != ""
	switch {
	case !v.client.IsLoopback() && v.program.serves:
		at.Kind = ProbablyLocal
	case !v.client.IsLoopback() && (isStarted || v.isNeighbour):
		at.Kind = Routed
	case !v.client.IsLoopback():
	case v.program.isTunnel():
		at.Kind = Tunnel
		at.Evidence = "the port of the server belongs to " + v.program.name
	case v.relay.IsValid():
		at.Kind = Routed
		at.Address = v.relay
	case hasForeignMembers && !v.program.serves:
		at.Kind = ProbablyTunnel
		at.Evidence = fmt.Sprintf("the server at %s calls itself %s, which is not on this machine", v.server, v.foreignMember)
	case !hasForeignMembers && (v.program.serves || isStarted):
		at.Kind = ProbablyLocal
	}
	return at
}
