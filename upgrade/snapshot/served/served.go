// Package served reads the items of a snapshot as clients do, and tries the requests of the official clients.
package served

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
)

// Administrators read from the database and the catalog. Clients read from caches and files of each node, and through other routes.
// So a snapshot also says where the two differ. On a healthy server that list is empty.

// Options say how to read as a client. All are optional.
type Options struct {
	capture.Options
	// Unsupported are the features that no client uses, such as http.v1.
	Unsupported []string
	// AllRequests also tries the other reads of the official clients, such as logins, listeners and subscribers.
	// They change no data, but not all are GET requests.
	AllRequests bool
	// InDoubt has the services that are not subscribed to, because a subscription can repair their lists.
	InDoubt map[snapshot.Key]bool
}

// Read reads the configurations and services of a snapshot from Take again: at each node, and over each API for clients.
func Read(ctx context.Context, s snapshot.Snapshot, nodes []*fixtures.Target, o Options) {
	var readers []*reader
	for _, node := range nodes {
		r := newReader(node, o)
		defer r.close()
		readers = append(readers, r)
	}
	found := make([][]seed.Mismatch, len(nodes))
	var reading sync.WaitGroup
	for i, r := range readers {
		reading.Go(func() {
			r.tryAPIs(ctx, s, s.About().Nodes[i].Version)
			found[i] = r.confirm(ctx, r.read(ctx, s, i == 0))
		})
	}
	reading.Wait()
	for i, r := range readers {
		r.tryTokenOf(ctx, readers[(i+1)%len(readers)])
		s.Seed.Snapshot.ClientAPIs = append(s.Seed.Snapshot.ClientAPIs, r.apis...)
		s.Seed.Snapshot.Unread = append(s.Seed.Snapshot.Unread, r.unread...)
	}
	s.Seed.Snapshot.Mismatches = slices.CompactFunc(slices.Concat(found...), func(a, b seed.Mismatch) bool {
		b.Example = a.Example // one instance stands for all of a service
		return a == b
	})
}

// confirm reads both sides of the items again, and returns the mismatches that stay or cannot be read. The others were changes on their way.
func (r *reader) confirm(ctx context.Context, suspected []seed.Mismatch) []seed.Mismatch {
	o := r.options.Options
	o.Progress = nil
	poll.Until(ctx, 2*client.ReplicationTime, client.ReplicationTime, func() bool {
		if len(suspected) == 0 {
			return true
		}
		wanted := map[snapshot.Key]bool{}
		known := map[seed.Mismatch]bool{}
		for _, m := range suspected {
			wanted[snapshot.KeyOfMismatch(m).Owner()] = true
			known[withoutAnswer(m)] = true
		}
		stored := capture.ReadAll(ctx, []*fixtures.Target{r.node}, o, wanted)[0]
		isRead := func(m seed.Mismatch) bool { return !snapshot.IsInDoubt(stored.About(), snapshot.KeyOfMismatch(m)) }
		again := slices.DeleteFunc(r.read(ctx, stored, false), func(m seed.Mismatch) bool { return !known[withoutAnswer(m)] || !isRead(m) })
		suspected = slices.Concat(again, slices.DeleteFunc(suspected, isRead))
		return len(suspected) == 0
	})
	return suspected
}

// withoutAnswer leaves out the text of an error, which can have a time or an id.
func withoutAnswer(m seed.Mismatch) seed.Mismatch {
	if m.Symptom == snapshot.GetsError {
		m.Example = ""
	}
	return m
}

func compareMismatches(a, b seed.Mismatch) int {
	return cmp.Or(
		snapshot.CompareKeys(snapshot.KeyOfMismatch(a), snapshot.KeyOfMismatch(b)),
		slices.Compare([]string{a.Version, a.Symptom, a.Example}, []string{b.Version, b.Symptom, b.Example}),
	)
}
