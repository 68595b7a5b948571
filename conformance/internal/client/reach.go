package client

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/location"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reach describes whether the server can reach this machine.
type Reach struct {
	// Address is that of this machine for the server.
	Address netip.Addr
	// Connections and Datagrams are true if nothing keeps these from arriving. If none arrives then, the server is at fault.
	Connections, Datagrams bool
	// IsLocal is true if the server is certainly on this machine, IsTunnel if it certainly cannot reach this machine.
	IsLocal, IsTunnel bool
	// Evidence is a clause about what is between the server and this machine. It is empty if nothing was seen.
	Evidence string

	isAddressInDoubt bool
}

// NoConnections returns why checks that need a connection from the server prove nothing.
func (r Reach) NoConnections() string {
	if r.isAddressInDoubt && !r.IsTunnel {
		return fmt.Sprintf("no health check was tried, because %s may be another machine for the server", r.Address)
	}
	return r.nothingArrives("connection")
}

// NoDatagrams returns why checks that need a datagram from the server prove nothing.
func (r Reach) NoDatagrams() string { return r.nothingArrives("datagram") }

func (r Reach) nothingArrives(kind string) string {
	if r.IsTunnel || !r.Address.IsValid() {
		return r.Evidence
	}
	return fmt.Sprintf("no %s from the server has reached %s", kind, r.Address)
}

// UnreachableError ends a scenario for which the server must reach this machine, if it may be unable to.
type UnreachableError struct{ Reason string }

func (e *UnreachableError) Error() string {
	return "a server that can reach this machine is needed: " + e.Reason
}

type reachKey struct{}

// WithReach returns the context for the scenarios of a run. Without it, each scenario calls FindReach.
func WithReach(ctx context.Context, r Reach) context.Context {
	return context.WithValue(ctx, reachKey{}, r)
}

func (s *Session) reach() Reach {
	if r, isKnown := s.ctx.Value(reachKey{}).(Reach); isKnown {
		return r
	}
	return s.findReach()
}

func (s *Session) requireReach(reaches bool, reason string) {
	if !reaches {
		s.end(engine.Untestable("%w", &UnreachableError{reason}))
	}
}

// ReachOptions are the options of FindReach.
type ReachOptions struct {
	// IsStarted is true for a server that this process has started.
	IsStarted bool
	// Connections is true if Reach.Connections is needed. Finding that out can take some seconds.
	Connections bool
	// SparesPersistent is true for a server on which a persistent instance, and so a health check, would do harm.
	SparesPersistent bool
}

// FindReach finds out whether the server can reach this machine. If its location does not decide that, FindReach asks for a push over
// UDP. It asks for a health check only at an address that belongs to this machine for the server too.
func FindReach(ctx context.Context, target *fixtures.Target, o ReachOptions) Reach {
	at := location.Find(ctx, target, o.IsStarted)
	r := Reach{Address: at.Address, Evidence: at.Evidence, IsTunnel: at.Kind == location.Tunnel}
	p := reachProbe{target: *target, address: at.Address}
	p.target.UseSystemNetwork()
	switch {
	case at.Kind == location.Local:
		return p.local()
	case r.IsTunnel || !at.Address.IsValid():
		return r
	}
	r.Datagrams = p.receivesDatagram(ctx)
	isProbablyLocal := at.Kind == location.ProbablyLocal
	switch {
	case r.Datagrams && (isProbablyLocal || at.Address.IsLoopback()):
		return p.local()
	case o.SparesPersistent:
	case isProbablyLocal:
		// A server elsewhere would find the port closed. One that checks nothing leaves the instance healthy.
		isReached, shown := p.awaitHealthCheck(ctx, firstRefusal)
		if isReached || shown == api.Healthy || o.IsStarted && shown != api.Unhealthy {
			return p.local()
		}
	case !r.Datagrams && at.Kind != location.Routed:
		r.isAddressInDoubt = true
		r.IsTunnel = at.Kind == location.ProbablyTunnel
	case o.Connections:
		// Behind a firewall the instance turns unhealthy. If it does not, although datagrams arrive, the server checks nothing.
		isReached, shown := p.awaitHealthCheck(ctx, thirdTimeout)
		r.Connections = isReached || r.Datagrams && shown == api.Healthy
	}
	return r
}

// How long after its registration Nacos shows an instance as unhealthy at the latest, with a reserve for a busy server.
const (
	firstRefusal = 12 * time.Second
	thirdTimeout = 25 * time.Second
)

// reachProbe asks the server to contact an address. Its requests are not recorded, and are undone like those of a scenario.
type reachProbe struct {
	target  fixtures.Target
	address netip.Addr
}

// local returns the reach of a server on this machine. A network other than that of the system may carry only one kind of contact.
func (p reachProbe) local() Reach {
	return Reach{Address: p.address, IsLocal: true, Connections: p.target.Listen != nil, Datagrams: p.target.ListenPacket != nil}
}

func (p reachProbe) run(ctx context.Context, probe func(*Session)) {
	version := api.V1
	if p.target.API != nil {
		version = p.target.API
	}
	unrecorded := engine.NewRecorder("reach", time.Now(), func(reports.Event) {})
	_ = Run(WithReach(ctx, p.local()), &p.target, unrecorded, version, probe) // after an error, nothing has arrived
}

// receivesDatagram changes a subscribed service several times, because a datagram may be lost.
func (p reachProbe) receivesDatagram(ctx context.Context) (isReached bool) {
	const changes, pushTime = 3, 2 * time.Second
	p.run(ctx, func(s *Session) {
		r := s.Receive("probe")
		i := s.NewInstance(s.NewService("reach"))
		for weight := 1; weight <= changes && !isReached && !s.Done(); weight++ {
			s.Register("register", i.With("weight", strconv.Itoa(weight)))
			if r.Subscribe("subscribe", i.Service).Status == http.StatusGone {
				return
			}
			r.Await(pushTime)
			isReached = r.reached.Load()
		}
	})
	return isReached
}

// awaitHealthCheck registers an open port, and waits until the server connects to it or shows it as unhealthy.
func (p reachProbe) awaitHealthCheck(ctx context.Context, limit time.Duration) (isReached bool, shown api.State) {
	shown = api.Unknown
	p.run(ctx, func(s *Session) {
		e := s.NewEndpoint("probe")
		e.Open(nil)
		i := e.Instance(s.NewService("reach"))
		s.Register("register", i)
		s.waitFor(limit, func() bool {
			shown = s.SampleStatuses(i.Service).State(e.Address())
			isReached = e.reached.Load()
			return isReached || shown == api.Unhealthy
		})
	})
	return isReached, shown
}
