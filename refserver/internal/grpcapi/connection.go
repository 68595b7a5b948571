package grpcapi

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// connection is a TCP connection and, after its set-up, a registered client.
type connection struct {
	net.Conn
	server    *Server
	tap       Tap
	cluster   bool // uses the port for servers
	id        string
	remote    netip.AddrPort
	localIP   string
	blackHole atomic.Bool // see Server.BlackHole
	secured   atomic.Bool // by TLS
	// ejected and abandoned say that the server and the client have given the connection up.
	ejected, abandoned atomic.Bool
	closing            sync.Once
	closed             chan struct{}

	mu         sync.Mutex
	registered bool
	meta       Meta
	// stream is the stream of the set-up. It may have ended.
	stream          *stream
	created, active time.Time
	// blocked is the time since which sending fails, zero if it does not.
	blocked time.Time
	// pending are the requests to the client that wait for a response, oldest first. Clients answer in this order.
	pending []*pendingRequest
}

// Meta is the data that a client sends about itself in the connection set-up.
type Meta struct {
	// Version is the client version, App the label AppName or "-".
	Version, App string
	// ClientIP is the address that the client reports.
	ClientIP string
	Tenant   string
	// Labels must not be changed.
	Labels map[string]string
	// appLabels are the labels that select variants of configurations.
	appLabels map[string]string
	// Abilities is nil if the client sends none.
	Abilities map[string]bool
}

// SDK reports whether the client is an application, not another server.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionMeta.java:131-134.
func (m Meta) SDK() bool { return strings.EqualFold(m.Labels["source"], "sdk") }

// Cluster reports whether the client is another server.
func (m Meta) Cluster() bool { return strings.EqualFold(m.Labels["source"], "cluster") }

// Connection is a snapshot of a registered connection.
type Connection struct {
	ID   string
	Meta Meta
	// Secured reports whether the connection uses TLS.
	Secured bool
	// Local and Remote are the addresses of the TCP connection.
	Local, Remote netip.AddrPort
	// Created is the time of the set-up, Active the last time at which the client was active.
	Created, Active time.Time
}

var (
	// ErrGone means that the connection ended before the client answered.
	ErrGone = errors.New("the connection is gone")
	// errBusy means that the client does not read earlier messages, or has ended its stream.
	errBusy = errors.New("too much bytes on sending queue of this stream.")
)

// Connections returns all registered connections, ordered by id.
func (s *Server) Connections() []Connection {
	var all []Connection
	for _, c := range s.all() {
		local, _ := netip.ParseAddrPort(c.LocalAddr().String())
		c.mu.Lock()
		if c.registered {
			all = append(all, Connection{c.id, c.meta, c.secured.Load(), local, c.remote, c.created, c.active})
		}
		c.mu.Unlock()
	}
	slices.SortFunc(all, func(a, b Connection) int { return strings.Compare(a.ID, b.ID) })
	return all
}

func (s *Server) all() []*connection {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]*connection, 0, len(s.connections))
	for _, c := range s.connections {
		all = append(all, c)
	}
	return all
}

func (s *Server) find(id string) *connection {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.connections[id]
}

// CloseConnection closes the TCP connection of a connection. It reports whether the id exists.
func (s *Server) CloseConnection(id string) bool {
	c := s.find(id)
	if c != nil {
		c.Close()
	}
	return c != nil
}

// BlackHole drops all data of a connection, in both directions, while its TCP connection stays open. It reports whether the id
// exists.
func (s *Server) BlackHole(id string) bool {
	c := s.find(id)
	if c != nil {
		c.blackHole.Store(true)
	}
	return c != nil
}

// CloseConnections closes all TCP connections of clients.
func (s *Server) CloseConnections() {
	for _, c := range s.all() {
		if !c.cluster {
			c.Close()
		}
	}
}

// EndStream ends the stream of a connection with status OK, and leaves its TCP connection open. It reports whether the
// connection is set up.
func (s *Server) EndStream(id string) bool {
	c := s.find(id)
	if c == nil {
		return false
	}
	on := c.currentStream()
	if on != nil {
		on.complete()
	}
	return on != nil
}

// Forget unregisters a connection, and leaves its stream and its TCP connection open. It reports whether the id exists.
func (s *Server) Forget(id string) bool {
	c := s.find(id)
	if c == nil {
		return false
	}
	c.mu.Lock()
	c.stream = nil // unregister would end it
	c.mu.Unlock()
	s.unregister(c, "forgotten on purpose")
	return true
}

// register registers a connection as a client. It reports false if a limit is exceeded. On some lines a second set-up changes
// nothing.
func (s *Server) register(c *connection, m Meta, on *stream) bool {
	s.admission.Lock()
	defer s.admission.Unlock()
	if !c.isRegistered() && s.isOver(m) {
		return false
	}
	c.mu.Lock() // until the naming client exists, because registered connections use it
	defer c.mu.Unlock()
	if c.registered && s.b.KeepsFirstSetup {
		return true
	}
	now := time.Now()
	c.registered = true
	c.meta = m
	c.stream = on
	c.created = now
	c.active = now
	c.blocked = time.Time{}
	if slices.Contains(s.b.NamingModules, m.Labels["module"]) {
		s.naming.Connect(c.id, naming.Attributes{
			ConnectType: "GRPC", App: m.App, Version: m.Version, IP: m.ClientIP, Port: int(c.remote.Port()),
		})
	} else {
		s.naming.Disconnect(c.id)
	}
	s.log.Debug("connection registered", "connection", c.id, "version", m.Version)
	return true
}

// unregister removes the instances, subscriptions and listeners of a connection, fails its pending requests and completes its
// stream.
func (s *Server) unregister(c *connection, why string) {
	c.mu.Lock()
	was := c.registered
	on := c.stream
	pending := c.pending
	c.registered = false
	c.stream = nil
	c.pending = nil
	c.mu.Unlock()
	for _, q := range pending {
		s.deadlines.drop(q)
		q.cancel()
	}
	if on != nil {
		on.complete()
	}
	if was {
		s.naming.Disconnect(c.id)
		s.configs.Disconnect(c.id)
		if s.ownedLocks != nil && c.client().Labels["module"] == lockModule && !s.line.Mutation.KeepsLocks {
			s.ownedLocks.Disconnect(c.id)
		}
		s.log.Debug("connection unregistered", "connection", c.id, "why", why)
	}
}

// eject unregisters a connection, and closes its TCP connection after the client had time to read the end of the stream.
func (s *Server) eject(c *connection, why string) {
	s.unregister(c, why)
	s.clock.After(s.b.Linger, func() {
		c.ejected.Store(true)
		if !c.blackHole.Load() || c.abandoned.Load() { // the end of a black hole would reach its client
			c.Close()
		}
	})
}

// closed is called when a TCP connection has ended.
func (s *Server) closed(c *connection) {
	if !s.b.EndsOnClose {
		return
	}
	s.mu.Lock()
	if s.connections[c.id] == c {
		delete(s.connections, c.id)
	}
	s.mu.Unlock()
	s.unregister(c, "transport closed")
}

// currentStream returns the stream of the set-up, nil if the connection is not registered.
func (c *connection) currentStream() *stream {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stream
}

func (c *connection) isRegistered() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.registered
}

// client returns the data of the last set-up.
func (c *connection) client() Meta {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.meta
}

// count returns the number of registered connections that match.
func (s *Server) count(match func(Meta) bool) (n int) {
	for _, c := range s.all() {
		c.mu.Lock()
		if c.registered && match(c.meta) {
			n++
		}
		c.mu.Unlock()
	}
	return n
}

// anyClient matches all connections.
func anyClient(Meta) bool { return true }

func (c *connection) touch() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.active = time.Now()
}

func metaOf(r *wire.ConnectionSetupRequest, clientIP string) Meta {
	m := Meta{Version: text(r.ClientVersion), App: "-", ClientIP: clientIP, Tenant: text(r.Tenant), Labels: make(map[string]string, len(r.Labels))}
	for k, v := range r.Labels {
		m.Labels[k] = string(v)
	}
	if app, ok := m.Labels["AppName"]; ok {
		m.App = app
	}
	m.appLabels = map[string]string{"ClientVersion": m.Version, "AppName": m.Labels["AppName"]}
	for name, value := range m.Labels {
		if name, ok := strings.CutPrefix(name, appPrefix); ok && !java.IsBlank(value) {
			m.appLabels[name] = value
		}
	}
	if r.AbilityTable != nil {
		m.Abilities = make(map[string]bool, len(r.AbilityTable))
	}
	for k, v := range r.AbilityTable {
		m.Abilities[k] = bool(v)
	}
	return m
}
