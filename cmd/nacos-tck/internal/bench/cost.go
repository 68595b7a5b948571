package bench

import (
	"context"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

// Cost has the values of the flags that say where to read the CPU time and the memory of a server.
type Cost struct {
	PID                int
	Container, Metrics string
}

// Meter returns the meter, nil without a flag. It tries it, so that a mistake shows before the test.
func (c Cost) Meter(ctx context.Context, t target.Spec) (m *meter.Meter, err error) {
	var given []string
	if c.PID != 0 {
		given = append(given, "--server-pid")
		m = meter.Process(c.PID)
	}
	if c.Container != "" {
		given = append(given, "--server-container")
		m, err = meter.Container(c.Container)
	}
	if c.Metrics != "" {
		given = append(given, "--server-metrics")
		m, err = meter.Prometheus(c.Metrics)
	}
	switch {
	case len(given) == 0:
		return nil, nil
	case len(given) > 1:
		return nil, exit.Usage("expected one of %s and %s, found both", given[0], given[1])
	case t.IsReference():
		return nil, exit.Usage("%s: expected a server that it belongs to, found none: name it with --target", given[0])
	case err == nil && !t.IsOwned() && t.Wait == 0: // other servers may not run yet
		ctx, cancel := context.WithTimeout(ctx, bench.DefaultTimeout)
		defer cancel()
		_, err = m.Read(ctx)
	}
	if err != nil {
		return nil, exit.Usage("%s: %w", given[0], err)
	}
	return m, nil
}

// processesOfPair returns the id of each server, or 0. A single id belongs to the only running server.
func processesOfPair(pids []int, a, b target.Spec) (ids [2]int, err error) {
	switch {
	case len(pids) == 0 || len(pids) == len(ids):
		copy(ids[:], pids)
	case len(pids) == 1 && !a.IsOwned() && b.IsOwned():
		ids[0] = pids[0]
	case len(pids) == 1 && a.IsOwned() && !b.IsOwned():
		ids[1] = pids[0]
	default:
		return ids, exit.Usage("--server-pid: expected the ids of both servers, such as 4711,4712, or of the only running server, found %d", len(pids))
	}
	return ids, nil
}

// PairMeters is Cost.Meter for the processes of two servers. An id of 0 has no meter.
func PairMeters(ctx context.Context, pids [2]int) (meters [2]*meter.Meter, err error) {
	for i, pid := range pids {
		if pid == 0 {
			continue
		}

		meters[i] = meter.Process(pid)
		if _, err := meters[i].Read(ctx); err != nil {
			return meters, exit.Usage("--server-pid: %w", err)
		}
	}
	return meters, nil
}
