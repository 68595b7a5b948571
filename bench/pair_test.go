package bench_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
)

// TestTurnsGoOnWithTheNextInstance has turns of four heartbeats, for 40 instances.
func TestTurnsGoOnWithTheNextInstance(t *testing.T) {
	const load = "{description: x, rate: 4, duration: 10s, services: 2, instances: 20, operations: [{send: beat, over: http}]}"
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		beats := map[string]bool{}
		first, _ := startInMemory(t, healthy)
		second, _ := startInMemory(t, of("beat/http", func(c *call) {
			mu.Lock()
			defer mu.Unlock()
			beats[c.key] = true
		}))
		if _, err := bench.Pair(t.Context(), bench.Options{Scenario: parse(t, load)}, first, second, 10); err != nil {
			t.Fatal(err)
		}
		if len(beats) != 40+1 {
			t.Errorf("expected heartbeats of 40 instances and of the marker, found %d", len(beats))
		}
	})
}

// TestTurnsKeepALowRate has turns of one request, which is answered at once.
func TestTurnsKeepALowRate(t *testing.T) {
	const load = "{description: x, rate: 1, duration: 1m, services: 1, instances: 1, operations: [{send: query, over: http}]}"
	synctest.Test(t, func(t *testing.T) {
		first, _ := startInMemory(t, healthy)
		second, _ := startInMemory(t, healthy)
		began := time.Now()

		var counts [2]int64
		o := bench.Options{Scenario: parse(t, load)}
		o.PairLatencies = func(l bench.Latencies) { counts = [2]int64{l.First.TotalCount(), l.Second.TotalCount()} }

		_, err := bench.Pair(t.Context(), o, first, second, 60)

		if took := time.Since(began); err != nil || took < time.Minute {
			t.Errorf("expected 60 requests to take a minute, found %v and the error %v", took, err)
		}
		if counts != [2]int64{60, 60} {
			t.Errorf("expected the latencies of 60 requests to each server, found %d", counts)
		}
	})
}
