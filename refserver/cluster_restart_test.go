package refserver_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

func TestAMemberStartsWithItsDataUnlessErased(t *testing.T) {
	t.Parallel()
	for _, dir := range []string{"", t.TempDir()} {
		clusterBubble(t, func(t *testing.T, c cluster) {
			if c.Erase(2) == nil {
				t.Error("expected an error for a running server")
			}
			c.publish(2, "a")
			c.Partition(2)
			if c.restart(2); !c.serves(2, "a") {
				t.Error("expected the configuration after a restart without a leader")
			}
			c.must(c.Stop(2))
			c.must(c.Erase(2))
			if c.must(c.Start(t.Context(), 2)); c.serves(2, "a") {
				t.Error("expected no configuration after Erase")
			}
			c.Heal()
			if time.Sleep(15 * time.Second); !c.serves(2, "a") {
				t.Error("expected the configuration from the other members")
			}
		}, refserver.WithDataDir(dir))
	}
}

func TestCopiesStayAfterAllMembersHaveRestarted(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.restart(0, 1, 2)
		c.connected(0)
		c.Advance(200 * time.Second)
		c.expect("when copies without verification have expired", "web", "10.0.0.1")
	})
}

func TestAPausedMemberCanBeKilled(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.Pause(2)
		c.publish(0, "a")
		c.restart(2)
		if c.must(c.WaitConverged(t.Context())); !c.serves(2, "a") {
			t.Error("expected the configuration once the cluster has converged")
		}
	})
}

func TestRemovedMembersHaveNoVote(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.must(c.Remove(2))
		c.restart(1)
		time.Sleep(5 * time.Second)
		c.must(c.Remove(1))
		time.Sleep(5 * time.Second)
		if !c.publish(0, "a") {
			t.Fatal("expected the only member to be a majority")
		}
		c.must(c.Erase(2))
		c.must(c.Start(t.Context(), 1, 2))
		if c.must(c.WaitConverged(t.Context())); !c.serves(1, "a") || !c.serves(2, "a") {
			t.Error("expected the configuration at the members that have joined")
		}
		if c.Partition(0); c.publish(0, "b") {
			t.Error("expected one of three members to be no majority")
		}
	})
}

func TestAClusterKeepsItsDataWhenItGrows(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, size := range []int{1, 3, 5} {
		synctest.Test(t, func(t *testing.T) {
			network := &memnet.Network{}
			c := cluster{refserver.RunCluster(t, size, refserver.WithMemoryNetwork(network), refserver.WithDataDir(dir)), t, network}
			if size == 1 {
				c.publish(0, "a")
			} else if !c.serves(size-1, "a") {
				t.Errorf("expected the configuration at the last of %d members", size)
			}
		})
	}
}
