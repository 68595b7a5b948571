package workload

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Extra is a part of the workload that only some scenarios have.
type Extra string

const (
	AllData        Extra = "all-data"        // a namespace, accounts, configurations of every kind, and the list of open APIs
	AnyNode        Extra = "any-node"        // clients of v2 or v3 that send to one node only
	Overridden     Extra = "overridden"      // an ephemeral instance whose weight an operator has changed
	Beta           Extra = "beta"            // a beta configuration, even where it keeps nodes from starting
	Locks          Extra = "locks"           // clients that compete for a lock
	ManyInstances  Extra = "many-instances"  // more ephemeral data than fits into a message between nodes
	ManyProviders  Extra = "many-providers"  // gRPC clients that notice a silent connection at different times
	RaftSnapshot   Extra = "raft-snapshot"   // every node writes a snapshot of the durable data before the clients start
	UnusualContent Extra = "unusual-content" // listeners of contents whose checksum is easy to get wrong
)

// Extras returns all extras.
func Extras() []Extra {
	return []Extra{AllData, AnyNode, Overridden, Beta, Locks, ManyInstances, ManyProviders, RaftSnapshot, UnusualContent}
}

// Needs returns the feature of the release lines on which the extra makes sense, or "".
func (e Extra) Needs() string {
	return map[Extra]string{Locks: fixtures.HTTPv3, ManyInstances: api.FeatureBatch}[e]
}

// startExtras starts the extras that are more than data or providers.
func (w *Workload) startExtras(ctx context.Context) (err error) {
	for _, extra := range w.Extras {
		switch extra {
		case Locks:
			w.competeForLock(ctx)
		case ManyInstances:
			err = w.registerMany(ctx)
		case RaftSnapshot:
			w.writeSnapshotsAt(ctx, w.nodes)
		case UnusualContent:
			for _, it := range w.unusualContents() {
				w.listen(ctx, it.Subject, config{id: it.key})
			}
		}
		if err != nil {
			return fmt.Errorf("the workload %s: %w", extra, err)
		}
	}
	return nil
}

// competeForLock starts a client at each node that asks for the same lock again and again. None releases it, as if it hung.
func (w *Workload) competeForLock(ctx context.Context) {
	lock := &wire.LockInstance{
		Key: new(wire.Text(w.prefix)), LockType: new(wire.Text(wire.LockMutex)), ExpiredTime: new(wire.Int(history.LockExpiry.Milliseconds())),
	}
	acquire := wire.LockOperationRequest{Request: wire.NewRequest("lock"), LockOperationEnum: new(wire.Text(wire.LockAcquire)), LockInstance: lock}
	for node := range w.nodes {
		session := func(c *connection) {
			for c.isHealthy(ctx) && Sleep(ctx, 2*w.Period) {
				o := history.Operation{Subject: history.Subject{Kind: history.Locks, Name: "lock"}, Client: fmt.Sprint("lock client ", node)}
				a := c.call(context.WithoutCancel(ctx), acquire)
				var response wire.LockOperationResponse
				if json.Unmarshal([]byte(a.Body), &response) == nil && response.Result {
					o.Value = history.Present
				}
				w.record(reports.KindSample, o, a)
			}
		}
		// With the label of the module lock, 3.3 would free the lock when the connection of its holder ends.
		w.running.Go(func() { w.stayConnected(ctx, wire.ModuleNaming, node, session) })
	}
}

// registerMany starts clients with 12 MB of instances together. Nodes accept messages of up to 10 MiB, and metadata of 1,024 characters.
func (w *Workload) registerMany(ctx context.Context) error {
	const clients, instances = 8, 500
	metadata := `{"text":"` + strings.Repeat("长", 1000) + `"}`
	registered := make(chan struct{}, clients)
	for client := range clients {
		s := w.service(fmt.Sprint("many-", client))
		batch := make([]api.Instance, instances)
		for i := range batch {
			batch[i] = w.newInstance(s, i).With("metadata", metadata)
		}
		w.removeAtEnd("a service", deleteService(s), expires)
		request := api.RegisterBatch(s, batch...).Payload
		first := true
		w.running.Go(func() {
			w.stayConnected(ctx, wire.ModuleNaming, client, func(c *connection) {
				if c.call(ctx, request).outcome != history.OK {
					return
				}
				if first {
					registered <- struct{}{}
					first = false
				}
				c.await(ctx, "")
			})
		})
	}
	limit, cancel := context.WithTimeout(ctx, requiredTime)
	defer cancel()
	for count := range clients {
		select {
		case <-registered:
		case <-limit.Done():
			return fmt.Errorf("expected the nodes to accept %d batches of %d instances, found %d", clients, instances, count)
		}
	}
	return nil
}

func (w *Workload) unusualContents() (all []item) {
	for _, c := range []struct{ id, what, content string }{
		{"bom", "a byte order mark", "\ufeffname: 订单\r\n"},
		{"spaces", "spaces at its ends", " \tport: 80 \n\n"},
		{"zero", "a checksum that begins with 0", "a"},
	} {
		subject := history.Subject{Kind: history.Configurations, Name: "configuration with " + c.what}
		all = append(all, configItem(subject, w.config(c.id), c.content).needing(fixtures.Configurations))
	}
	return all
}
