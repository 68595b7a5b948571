package raftlog

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// greetingTimeout is how long a starting member waits for the others to say what they know.
const greetingTimeout = 200 * time.Millisecond

// electFirst elects the first leader as soon as the given number of members has started, without waiting for an election
// timeout. The member with the longest log does it, so that it wins.
func (n *Node) electFirst(started int) {
	for wait := retryInterval; !n.knowsLeader(); wait = min(2*wait, time.Second) {
		known := n.greeting() // before the others, whose logs may have grown since
		others := n.greetOthers()
		best := known.Last.Index > 0 // otherwise it has no vote yet
		for address, other := range others {
			order := cmp.Or(cmp.Compare(known.Last.Term, other.Last.Term), cmp.Compare(known.Last.Index, other.Last.Index), cmp.Compare(address, n.self))
			best = best && other.Leader == "" && order > 0
		}
		if best && len(others)+1 >= started {
			own := server(n.self)
			_ = n.transport.TimeoutNow(own.ID, own.Address, &raft.TimeoutNowRequest{RPCHeader: n.header()}, &raft.TimeoutNowResponse{})
			return // if the election fails, Raft repeats it
		}
		select {
		case <-time.After(wait):
		case <-n.closed:
			return
		}
	}
}

func (n *Node) knowsLeader() bool {
	_, id := n.raft.LeaderWithID()
	return id != ""
}

// Greeting is what a member says when another one starts.
type Greeting struct {
	// Leader is the leader that the member knows, empty for none.
	Leader string
	// Last is the end of its log.
	Last position
	// Members are the addresses of all members in its list.
	Members []string
}

func (n *Node) greeting() Greeting {
	_, leader := n.raft.LeaderWithID()
	var last raft.Log
	_ = n.disk.logs.GetLog(n.raft.LastIndex(), &last) // none after a snapshot
	return Greeting{string(leader), position{n.raft.LastIndex(), last.Term}, n.peers.Members()}
}

// CheckMembers returns an error if a running member has another list of members.
func (n *Node) CheckMembers() error {
	own := n.peers.Members()
	for address, other := range n.greetOthers() {
		if !slices.Equal(own, other.Members) {
			return fmt.Errorf("%s has the members %s, this server has %s: start all with the same list", address, strings.Join(other.Members, ", "), strings.Join(own, ", "))
		}
	}
	return nil
}

// greetOthers returns what the members say that answer.
func (n *Node) greetOthers() map[string]Greeting {
	ctx, cancel := context.WithTimeout(context.Background(), greetingTimeout)
	defer cancel()
	answers := make(chan func(map[string]Greeting))
	others := map[string]Greeting{}
	members := n.peers.Members()
	for _, address := range members {
		go func() {
			var g Greeting
			r, err := n.connect(ctx, address)
			if err == nil {
				err = r.call(ctx, "Greet", struct{}{}, &g)
				r.client.Close()
			}
			answers <- func(all map[string]Greeting) {
				if err == nil && address != n.self {
					all[address] = g
				}
			}
		}()
	}
	for range members {
		(<-answers)(others)
	}
	return others
}
