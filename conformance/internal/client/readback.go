package client

import (
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// SendDescribedReads creates the data that the described reads need, and sends those reads to every node when the time for
// replication has passed. It sends only what a cluster in production may get.
func (s *Session) SendDescribedReads(replication time.Duration) {
	// The states take some seconds, accounts are reloaded, and a read in which the nodes differ is repeated.
	const timeOfStates, timeOfReload = 10 * time.Second, 17 * time.Second

	nodes := s.Nodes()
	if s.rehearsal != nil {
		s.rehearsal.write(harm.EphemeralNaming)
		s.rehearsal.write(harm.ManyConfigs)
		s.Sleep(timeOfStates + timeOfReload + 2*replication)
		return
	}

	// Each of the many requests would wait for its time limit at a node that does not answer.
	for i, node := range nodes {
		first := node.Send(fmt.Sprint("first read@", i+1), node.API.GetConfig(api.Config{DataID: s.Name("absent")}))
		s.Require(!first.IsMissing(), "expected an answer of node %d, found none", i+1)
	}

	o := readback.Options{Feature: fixtures.NewRemote(nodes[0].target).Feature, OnlyReads: true, Replication: replication}
	for _, node := range nodes {
		o.Nodes = append(o.Nodes, node.target)
	}

	run := readback.Start(s.ctx, o, s.rec)
	run.ReadBeforeFaults(s.ctx)
	entries := run.Close()

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, entry := range entries {
		s.changes = append(s.changes, change{entry, s})
	}
}
