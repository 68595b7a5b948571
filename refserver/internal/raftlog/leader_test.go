package raftlog

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
)

func TestEntriesFailAfterTheEndOfTheirMember(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := clock.New(time.Now)
		defer c.Close()
		n, err := Open(Config{Peers: cluster.NewNetwork().Join("10.0.0.1:8848", c), Disk: NewMemory(), Election: time.Second, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		if err := n.Close(); err != nil {
			t.Fatal(err)
		}
		for range 20 { // Raft still queues every other one
			if n.apply(entry{}.encode()).Error() == nil {
				t.Error("expected an error")
			}
		}
	})
}
