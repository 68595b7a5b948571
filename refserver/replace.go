package refserver

import (
	"errors"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Replace exchanges a stopped server for one with further options, usually WithLine, as an upgrade or a downgrade does. The new
// server has the addresses and the data of the old one. Start starts it, and Node returns it. Instances of Register, faults and the
// request log end with the old one.
//
// Like real servers, line 2.0 takes over the services, persistent instances and switches of line 1.4, and later lines do not see
// them. So that no file loses data this way, servers with WithDataDir cannot be replaced. Schemas of databases and damaged Raft logs
// are not imitated.
func (c *Cluster) Replace(i int, opts ...Option) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	next, err := c.nodes[i].successor(opts)
	if err != nil {
		return fmt.Errorf("refserver: replace server %d: %w", i, err)
	}
	c.nodes = slices.Clone(c.nodes)
	c.nodes[i] = next
	return nil
}

// successor returns a halted server that takes the place of this one, which ends.
func (s *Server) successor(opts []Option) (*Server, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.halted || s.ended {
		return nil, errors.New("expected it to be stopped: call Stop or Kill first")
	}
	o := s.given
	o.line = ""
	o.behaviour = nil
	for _, opt := range opts {
		opt(&o)
	}
	if o.line == "" && o.behaviour == nil {
		o.line = s.given.line
		o.behaviour = s.given.behaviour
	}
	if s.given.data != "" || o.data != "" {
		return nil, errors.New("expected a server without a data directory, because an upgrade can lose data: remove WithDataDir")
	}
	next, err := newServer(o)
	if err != nil {
		return nil, err
	}
	next.clock = s.clock
	next.peers = s.peers
	next.disk = s.disk
	next.history = s.history
	next.founders = s.founders
	// The default administrator is a row of the database, which stays.
	next.b.Auth.SeedsAdministrator = next.b.Auth.SeedsAdministrator || s.b.Auth.SeedsAdministrator
	next.http = s.http
	next.console = s.console
	next.reservation = s.reservation
	if next.b.Server.GRPC {
		next.grpc = s.http.Above(wire.GRPCOffset)
		next.cluster = s.http.Above(wire.ClusterOffset)
	}
	next.process = s.process
	next.halted = true
	s.ended = true
	return next, nil
}
