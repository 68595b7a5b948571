package client

import (
	"context"
	"strconv"

	"github.com/nacos-tck/nacos-tck/wire"
)

// plannedNodes is the size of the cluster in rehearsals.
const plannedNodes = 3

// Nodes returns a session for each node of a cluster, and records their number as "nodes". These sessions do not wait for the
// replication of their changes. Their node is responsible for their new instances, if it says which member it is.
func (s *Session) Nodes() []*Session {
	var nodes []*Session
	if s.rehearsal != nil {
		for range plannedNodes {
			nodes = append(nodes, s)
		}
	} else {
		for _, target := range s.target.Nodes {
			own := *target
			own.Dial = s.target.Dial
			own.Undo = s.target.Undo
			own.Ways = s.target.Ways
			node := *s
			node.target = &own
			node.http = wire.NewHTTPClient(own.HTTPOptions())
			node.isNode = true
			s.Cleanup(func(context.Context) { node.http.Close() })
			nodes = append(nodes, &node)
		}
	}
	s.Require(len(nodes) > 1, "several nodes of a cluster are needed")
	s.RecordValue("nodes", strconv.Itoa(len(nodes)))
	return nodes
}

// RequireOwner makes the scenario untestable if it is unknown for which instances the node of the session is responsible.
func (s *Session) RequireOwner() {
	if s.rehearsal == nil {
		c := s.target.Cluster
		s.Require(c != nil && len(c.Members) > 0, "the members of the cluster are needed: %s lists no others that are UP", s.target.HTTP)
	}
}
