package raftlog

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// votersPeriod is how often the leader compares the voters with the list of members.
const votersPeriod = time.Second

// followMembers gives a vote to exactly the members in the list, whether they run or not, while this one leads.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/distributed/ProtocolManager.java:147-161.
func (n *Node) followMembers() {
	ticks := time.NewTicker(votersPeriod)
	defer ticks.Stop()
	for {
		select {
		case <-ticks.C:
			if n.leads() != nil {
				n.changeVoters()
			}
		case <-n.closed:
			return
		}
	}
}

// changeVoters does not wait for the outcome: a change that fails is made again.
func (n *Node) changeVoters() {
	listed := n.peers.Members()
	voters := addressesOf(n.raft.GetConfiguration().Configuration())
	for _, address := range listed {
		if !slices.Contains(voters, address) {
			n.raft.AddVoter(raft.ServerID(address), raft.ServerAddress(address), 0, votersPeriod)
		}
	}
	for _, address := range voters {
		if !slices.Contains(listed, address) {
			n.raft.RemoveServer(raft.ServerID(address), 0, votersPeriod)
		}
	}
}
