// Package faults has what clusters do alike with faults.
package faults

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Check returns an error if no cluster of this size can have the fault.
func Check(f cluster.Fault, size int) error {
	for i, node := range f.Nodes {
		if node < 0 || node >= size || slices.Contains(f.Nodes[:i], node) {
			return fmt.Errorf("expected different nodes from 0 to %d for the fault %s, found %v", size-1, f.Kind, f.Nodes)
		}
	}
	if _, known := PortOffsets[f.Port]; f.Port != "" && !known {
		return fmt.Errorf("expected the port http, grpc or raft, found %q", f.Port)
	}
	if slices.ContainsFunc(f.Peers, func(peer int) bool { return peer < 0 || peer >= size }) {
		return fmt.Errorf("expected peers from 0 to %d for the fault %s, found %v", size-1, f.Kind, f.Peers)
	}
	if (f.Kind.OfNetwork() && size == 1) || (f.Kind == cluster.Remove && len(f.Nodes) == size) {
		return fmt.Errorf("the fault %s needs a cluster with more nodes than %d", f.Kind, size)
	}
	return nil
}

// Support lists the kinds of faults that a launcher can inject, at least with some options. The launcher refuses every other kind,
// which would otherwise pass without an effect.
type Support []cluster.Kind

// Has is also true for the faults of clients, because the workload causes them on every cluster.
func (s Support) Has(kind cluster.Kind) bool { return kind.OfClients() || slices.Contains(s, kind) }

// PortOffsets are the distances of ports from the main port.
var PortOffsets = map[cluster.Port]int{cluster.HTTPPort: 0, cluster.GRPCPort: wire.ClusterOffset, cluster.RaftPort: wire.RaftOffset}

// ErrOfClients is the error of Inject for faults that are not those of a cluster.
var ErrOfClients = errors.New("clients cause this fault, not the cluster")

// OnEach injects the parts of a fault at the same time, for example one for each node. If one fails, it undoes all for which inject
// has returned an Undo. The result undoes each part until that succeeds once, and joins their effects.
func OnEach[T any](ctx context.Context, parts []T, inject func(T) (cluster.Undo, error)) (cluster.Undo, error) {
	undos := make([]cluster.Undo, len(parts))
	effects := make([]cluster.Effect, len(parts))
	var mu sync.Mutex
	undo := func(ctx context.Context) (cluster.Effect, error) {
		mu.Lock()
		defer mu.Unlock()
		err := inParallel(len(parts), func(i int) (err error) {
			if undos[i] == nil {
				return nil
			}
			if effects[i], err = undos[i](ctx); err == nil {
				undos[i] = nil
			}
			return err
		})
		return join(effects), err
	}
	if err := inParallel(len(parts), func(i int) (err error) {
		undos[i], err = inject(parts[i])
		return err
	}); err != nil {
		_, notUndone := undo(context.WithoutCancel(ctx))
		return nil, errors.Join(err, notUndone)
	}
	return undo, nil
}

func inParallel(n int, do func(int) error) error {
	errs := make([]error, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() { errs[i] = do(i) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

func join(effects []cluster.Effect) (all cluster.Effect) {
	for _, e := range effects {
		if all != "" && e != "" {
			all += ", "
		}
		all += e
	}
	return all
}

// Effectf formats an effect.
func Effectf(format string, args ...any) cluster.Effect {
	return cluster.Effect(fmt.Sprintf(format, args...))
}

// ErrNoDatabase is why a cluster has no fault of the database.
var ErrNoDatabase = errors.New("the fault needs servers with a database: add --mysql start to --dist, --image or --process")
