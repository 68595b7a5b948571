package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Endpoint is an address of this machine at which the server checks the health of a persistent instance. It refuses connections
// until it opens.
type Endpoint struct {
	session *Session
	name    string
	address netip.AddrPort
	server  *http.Server // nil if it was never open
	reached atomic.Bool  // by a connection
}

// NewEndpoint returns an endpoint and records its address under the name. It ends the scenario with an UnreachableError unless it is
// certain that the server can connect to this machine.
func (s *Session) NewEndpoint(name string) *Endpoint {
	e := &Endpoint{session: s, name: name, address: netip.MustParseAddrPort("127.0.0.1:1")}
	if s.rehearsal != nil {
		s.rehearsal.plan.NeedsConnections = true
	} else {
		reach := s.reach()
		s.requireReach(reach.Connections, reach.NoConnections())
		var err error
		e.address, err = s.freeAddress(reach.Address)
		s.Require(err == nil, "an address of this machine that the server can connect to is needed: %v", err)
	}
	s.RecordValue(name, e.address.String())
	return e
}

// freeAddress returns an address of this machine at which nothing listens. Its host is the same for the whole scenario.
func (s *Session) freeAddress(machine netip.Addr) (netip.AddrPort, error) {
	if !s.host.IsValid() {
		s.host = s.endpointHost(machine)
	}
	var err error
	for range 10 {
		port := s.nextPort()
		// The responsible node makes the health checks, and only the tested node is known to reach this machine.
		for !s.target.Owns(s.host.String(), port) {
			port = s.nextPort()
		}
		address := netip.AddrPortFrom(s.host, uint16(port))
		var l net.Listener
		if l, err = s.target.Listen(address); err == nil {
			return address, l.Close()
		}
	}
	return netip.AddrPort{}, err
}

// endpointHost returns the address of this machine. If that is a loopback address, it returns another one, which no other scenario
// uses, provided that the system has more than one.
func (s *Session) endpointHost(machine netip.Addr) netip.Addr {
	if !machine.IsLoopback() {
		return machine
	}
	own := netip.MustParseAddr(s.IP(firstPort))
	l, err := s.target.Listen(netip.AddrPortFrom(own, 0))
	if err != nil {
		return machine
	}
	l.Close()
	return own
}

// Address returns ip:port.
func (e *Endpoint) Address() string { return e.address.String() }

// Port returns the port of the endpoint.
func (e *Endpoint) Port() int { return int(e.address.Port()) }

// Instance returns a persistent instance of the service at the endpoint.
func (e *Endpoint) Instance(service api.Service) api.Instance {
	return api.Instance{Service: service, IP: e.address.Addr().String(), Port: e.Port(), Params: map[string]string{"ephemeral": "false"}}
}

// Open accepts connections, and records the moment as "<name>.opened". It records each connection as the message
// "<name>.connection", and each HTTP request as "<name>.request". Requests get the answer of the handler, or status 200 if it is nil.
func (e *Endpoint) Open(answer http.HandlerFunc) {
	s := e.session
	s.Mark(e.name + ".opened")
	if s.rehearsal != nil {
		return
	}
	l, err := s.target.Listen(e.address)
	s.Require(err == nil, "an open port is needed: %v", err)
	server := &http.Server{
		ErrorLog:          log.New(io.Discard, "", 0),
		ReadHeaderTimeout: time.Minute, // longer than a server waits
		ConnState: func(_ net.Conn, state http.ConnState) {
			if state == http.StateNew {
				e.reached.Store(true)
				e.record("connection", "")
			}
		},
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			head, _ := json.Marshal(map[string]any{"path": r.URL.String(), "header": r.Header}) // texts always encode
			e.record("request", string(head))
			if answer != nil {
				answer(w, r)
			}
		}),
	}
	e.server = server // the next Open may replace the field before the goroutine runs
	go func() { _ = server.Serve(l) }()
	s.Cleanup(func(context.Context) { server.Close() })
}

func (e *Endpoint) record(kind, head string) {
	now := time.Now()
	e.session.rec.Record(reports.KindPush, e.name+"."+kind, now, now, wire.StreamMessage{Type: kind, Body: head})
}

// Close refuses connections from now on, and records the moment as "<name>.closed".
func (e *Endpoint) Close() {
	e.session.Mark(e.name + ".closed")
	if e.server != nil {
		e.server.Close()
	}
}

// RequireContact ends the scenario if the server shows an instance as unhealthy, but has connected to none of the endpoints, which
// were open. That is the fault of a server on this machine. For any other, a firewall may block these ports.
func (s *Session) RequireContact(shown api.State, endpoints ...*Endpoint) {
	if shown != api.Unhealthy || slices.ContainsFunc(endpoints, func(e *Endpoint) bool { return e.reached.Load() }) {
		return
	}
	problem := fmt.Sprintf("the server shows an instance at %s as unhealthy, but no connection has arrived", s.host)
	s.requireReach(s.reach().IsLocal, problem)
	s.Require(false, "a health check is needed: %s", problem)
}
