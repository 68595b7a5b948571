package refserver_test

import (
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// cluster is a cluster of three on a network in memory.
type cluster struct {
	*refserver.Cluster
	t   *testing.T
	net *memnet.Network
}

// clusterBubble runs a test of a cluster in virtual time.
func clusterBubble(t *testing.T, test func(t *testing.T, c cluster), opts ...refserver.Option) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		network := &memnet.Network{}
		// A long election timeout means few heartbeats, and minutes pass faster.
		opts = append([]refserver.Option{refserver.WithMemoryNetwork(network), refserver.WithHost("10.1.0.1"), refserver.WithElectionTimeout(time.Minute)}, opts...)
		test(t, cluster{refserver.RunCluster(t, 3, opts...), t, network})
	})
}

// at returns a server with a network for its clients.
func (c cluster) at(i int) site { return site{c.Node(i), c.t, c.net} }

// send sends a request about an instance to a server.
func (c cluster) send(node int, method, path, service, ip string) wire.HTTPExchange {
	c.t.Helper()
	client := c.at(node).http()
	defer client.Close()
	ctx, cancel := context.WithTimeout(c.t.Context(), 3*time.Second)
	defer cancel()
	return client.Do(ctx, instanceRequest(method, path, service, ip))
}

// instanceRequest has its parameters in the query, because line 1.4 reads no forms.
func instanceRequest(method, path, service, ip string) wire.HTTPRequest {
	return wire.HTTPRequest{Method: method, Path: path, Query: url.Values{"serviceName": {service}, "ip": {ip}, "port": {"80"}}}
}

func (c cluster) register(node int, service, ip string) {
	c.t.Helper()
	if x := c.send(node, "POST", "/v1/ns/instance", service, ip); x.Status != 200 {
		c.t.Fatalf("register %s at node %d: expected 200, found %d %s", ip, node, x.Status, x.Body)
	}
}

// shown returns the addresses that a server lists for a service, those of unhealthy instances with a minus.
func (c cluster) shown(node int, service string) string {
	var all []string
	for _, in := range c.Node(node).Instances(c.Node(node).Key(service)) {
		mark := ""
		if !in.Healthy {
			mark = "-"
		}
		all = append(all, mark+in.IP)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// expect fails the test unless all servers list the same.
func (c cluster) expect(when, service, want string) {
	c.t.Helper()
	synctest.Wait()
	for i := range c.Size() {
		if got := c.shown(i, service); got != want {
			c.t.Errorf("%s: expected %q at node %d, found %q", when, want, i, got)
		}
	}
}

func TestAStoppedMemberStartsAgainAtItsAddress(t *testing.T) {
	t.Parallel()
	check := func(t *testing.T, opts ...refserver.Option) {
		c := refserver.RunCluster(t, 3, opts...)
		before := c.Node(1).Addr()
		if err := c.Stop(1); err != nil {
			t.Fatal(err)
		}
		if err := c.Start(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		if now := c.Node(1).Addr(); now != before {
			t.Errorf("expected %s again, found %s", before, now)
		}
	}
	t.Run("TCP", func(t *testing.T) { check(t) })
	t.Run("memory", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { check(t, refserver.WithMemoryNetwork(&memnet.Network{})) })
	})
}

func TestEphemeralInstancesReachAllMembers(t *testing.T) {
	t.Parallel()
	for _, line := range behaviour.Lines() {
		if b, err := behaviour.ForLine(line); err != nil || b.API.RemovesDeprecated {
			continue // without v1
		}
		t.Run(string(line), func(t *testing.T) {
			t.Parallel()
			clusterBubble(t, func(t *testing.T, c cluster) {
				time.Sleep(20 * time.Second) // until members of 1.x are UP
				c.register(0, "web", "10.0.0.1")
				c.register(1, "web", "10.0.0.2")
				time.Sleep(2500 * time.Millisecond)
				c.expect("after the registrations", "web", "10.0.0.1 10.0.0.2")
				if x := c.send(2, "DELETE", "/v1/ns/instance", "web", "10.0.0.1"); x.Status != 200 {
					t.Errorf("deregister: expected 200, found %d %s", x.Status, x.Body)
				}
				time.Sleep(2500 * time.Millisecond)
				c.expect("after the deregistration", "web", "10.0.0.2")
				time.Sleep(17500 * time.Millisecond)
				c.expect("22 s after the last beat", "web", "-10.0.0.2")
				time.Sleep(15 * time.Second)
				c.expect("37 s after the last beat", "web", "")
			}, refserver.WithLine(line))
		})
	}
}

// Raft deletes a service, but Distro spreads its instances. A member that kept them would list them again with the next registration.
func TestADeletedServiceOfLine14LosesItsInstancesOnAllMembers(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		time.Sleep(20 * time.Second) // until members of 1.x are UP

		for node := range c.Size() {
			service := "deleted-at-" + strconv.Itoa(node)
			c.register(node, service, "10.0.0.1")
			time.Sleep(2500 * time.Millisecond)

			if x := c.send(node, "DELETE", "/v1/ns/service", service, ""); x.Status != 200 {
				t.Errorf("delete the service: expected 200, found %d %s", x.Status, x.Body)
			}
			time.Sleep(2500 * time.Millisecond)

			c.register(node, service, "10.0.0.2")
			time.Sleep(2500 * time.Millisecond)
			c.expect("after a new registration", service, "10.0.0.2")
		}
	}, refserver.WithLine(behaviour.Line14))
}

// TestAWriteCrossesAHealedPartition is the smallest test with a fault. Its duration is a published figure.
func TestAWriteCrossesAHealedPartition(t *testing.T) {
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.Partition(2)
		c.connected(0)
		if time.Sleep(10 * time.Second); c.shown(2, "web") != "" {
			t.Error("expected no instance beyond the partition")
		}
		c.Heal()
		c.must(c.WaitConverged(t.Context()))
		c.expect("after the heal", "web", "10.0.0.1")
	})
}

func TestOperatorsSeeTheWholeCluster(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.connected(1)
		c.Partition(2)
		for path, want := range map[string]string{
			"/v1/console/server/state": `"startup_mode":"cluster"`,
			"/v2/core/loader/cluster":  `"memberCount":3,"metricsCount":2,"completed":false`,
		} {
			if x := c.at(0).http().Do(t.Context(), wire.HTTPRequest{Method: "GET", Path: path}); !strings.Contains(x.Body, want) {
				t.Errorf("%s: expected %s, found %s", path, want, x.Body)
			}
		}
	})
}
