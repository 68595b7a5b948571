package refserver_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing/synctest"
	"time"
)

// endure keeps instances alive through random faults and expects all members to list exactly these afterwards.
func (c cluster) endure(seed uint64) {
	c.t.Helper()
	random := rand.New(rand.NewPCG(seed, seed))
	var live []string
	over := make(chan struct{})
	defer close(over)
	for n := range 6 {
		ip := fmt.Sprintf("10.0.1.%d", n+1)
		live = append(live, ip)
		go c.beat(over, n, ip)
	}
	slices.Sort(live)
	time.Sleep(5 * time.Second)
	var faults []string
	stopPublishing := c.keepPublishing()
	for range 4 {
		node, other := random.IntN(c.Size()), random.IntN(c.Size())
		wait := time.Duration(random.IntN(40)) * time.Second
		undo := c.Heal
		switch random.IntN(5) {
		case 0:
			faults = append(faults, fmt.Sprintf("partition %d for %s", node, wait))
			c.Partition(node)
		case 1:
			faults = append(faults, fmt.Sprintf("drop %d to %d for %s", node, other, wait))
			c.Drop(node, other, random.Float64()*2)
		case 2:
			faults = append(faults, fmt.Sprintf("delay %d to %d for %s", node, other, wait))
			c.Delay(node, other, time.Duration(random.IntN(4000))*time.Millisecond)
		case 3:
			faults = append(faults, fmt.Sprintf("kill %d for %s", node, wait))
			c.must(c.Kill(node))
			undo = func() { c.must(c.Start(c.t.Context(), node)) }
		case 4:
			faults = append(faults, fmt.Sprintf("pause %d for %s", node, wait))
			c.Pause(node)
			undo = func() { c.Resume(node) }
		}
		time.Sleep(wait)
		undo()
		time.Sleep(time.Duration(random.IntN(10)) * time.Second)
	}
	acknowledged := stopPublishing()
	time.Sleep(60 * time.Second) // unhealthy copies of the other side end after 30 s
	synctest.Wait()
	for i := range c.Size() {
		if got := c.shown(i, "web"); got != strings.Join(live, " ") {
			c.t.Errorf("after %s: expected %v at node %d, found %q", strings.Join(faults, ", "), live, i, got)
		}
		for id, acked := range acknowledged {
			if has := c.serves(i, id); has != (acked || c.serves(0, id)) {
				c.t.Errorf("after %s: configuration %s was acknowledged: %t; node %d has it: %t", strings.Join(faults, ", "), id, acked, i, has)
			}
		}
	}
}

// keepPublishing publishes at one member after the other. Stop returns whether each configuration was acknowledged.
func (c cluster) keepPublishing() (stop func() map[string]bool) {
	outcome := make(chan map[string]bool)
	go func() {
		for acknowledged := map[string]bool{}; ; {
			id := fmt.Sprint("c", len(acknowledged))
			acknowledged[id] = c.publish(len(acknowledged)%c.Size(), id)
			select {
			case outcome <- acknowledged:
				return
			case <-time.After(2 * time.Second):
			}
		}
	}()
	return func() map[string]bool { return <-outcome }
}

func (c cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// beat registers an instance and keeps it alive like a client that knows all servers: it tries the next one after an error.
func (c cluster) beat(over <-chan struct{}, node int, ip string) {
	for {
		for range c.Size() {
			if x := c.send(node%c.Size(), "PUT", "/v1/ns/instance/beat", "web", ip); x.Status == 200 {
				if strings.Contains(x.Body, "20404") {
					c.send(node%c.Size(), "POST", "/v1/ns/instance", "web", ip)
				}
				break
			}
			node++
		}
		select {
		case <-over:
			return
		case <-time.After(5 * time.Second):
		}
	}
}
