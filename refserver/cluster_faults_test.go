package refserver_test

import (
	"cmp"
	"fmt"
	"math"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

// owner returns the node that is responsible for an ip:port or a grouped service name while all are UP.
func (c cluster) owner(tag string) int {
	addresses := c.Addrs()
	slices.Sort(addresses)
	hash := int(javahash.String(tag)) % math.MaxInt32
	return slices.Index(c.Addrs(), addresses[max(hash, -hash)%len(addresses)])
}

// ownedBy returns an address whose port 80 belongs to a server while all are UP.
func (c cluster) ownedBy(node int) string {
	for n := range 100 {
		if ip := fmt.Sprintf("10.0.0.%d", n+1); c.owner(ip+":80") == node {
			return ip
		}
	}
	c.t.Fatalf("no address belongs to node %d", node)
	return ""
}

// states returns the states of the members as a server shows them, by node.
func (c cluster) states(node int) string {
	client := c.at(node).http()
	defer client.Close()
	x := client.Do(c.t.Context(), wire.HTTPRequest{Method: "GET", Path: "/v1/core/cluster/nodes"})
	var all []string
	for _, member := range strings.Split(x.Body, `"ip":`)[1:] {
		_, state, _ := strings.Cut(member, `"state":"`)
		state, _, _ = strings.Cut(state, `"`)
		all = append(all, state)
	}
	return strings.Join(all, " ")
}

// when returns how long it takes until a server shows these states.
func (c cluster) when(node int, states string) time.Duration {
	c.t.Helper()
	begin := time.Now()
	for time.Since(begin) < time.Minute {
		if c.states(node) == states {
			return time.Since(begin)
		}
		time.Sleep(100 * time.Millisecond)
	}
	c.t.Fatalf("expected node %d to show %q within a minute, found %q", node, states, c.states(node))
	return 0
}

func between(t *testing.T, what string, took, least, most time.Duration) {
	t.Helper()
	if took < least || took > most {
		t.Errorf("%s: expected %s to %s, found %s", what, least, most, took)
	}
}

// The times are those measured on real clusters, with the width that the phase of the reports gives them.
func TestMembersSeeFaultsInTime(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		line                        behaviour.Line
		killed, suspicious, cutDown [2]time.Duration
	}{
		{"1.4", [2]time.Duration{0, 4100 * time.Millisecond}, [2]time.Duration{2 * time.Second, 7100 * time.Millisecond}, [2]time.Duration{15 * time.Second, 21300 * time.Millisecond}},
		{"2.5", [2]time.Duration{5 * time.Second, 15 * time.Second}, [2]time.Duration{3 * time.Second, 12300 * time.Millisecond}, [2]time.Duration{12 * time.Second, 20400 * time.Millisecond}},
	} {
		t.Run(string(test.line), func(t *testing.T) {
			t.Parallel()
			clusterBubble(t, func(t *testing.T, c cluster) {
				c.when(0, "UP UP UP")
				time.Sleep(20 * time.Second)
				if err := c.Kill(2); err != nil {
					t.Fatal(err)
				}
				between(t, "kill to DOWN", c.when(0, "UP UP DOWN"), test.killed[0], test.killed[1])
				if err := c.Start(t.Context(), 2); err != nil {
					t.Fatal(err)
				}
				between(t, "start to UP", c.when(0, "UP UP UP"), 0, 12*time.Second)
				time.Sleep(20 * time.Second)
				c.Partition(2)
				suspicious := c.when(0, "UP UP SUSPICIOUS")
				between(t, "cut to SUSPICIOUS", suspicious, test.suspicious[0], test.suspicious[1])
				between(t, "cut to DOWN", suspicious+c.when(0, "UP UP DOWN"), test.cutDown[0], test.cutDown[1])
				c.Heal()
				between(t, "heal to UP", c.when(0, "UP UP UP"), 0, 12*time.Second)
			}, refserver.WithLine(test.line))
		})
	}
}

func TestARemovedMemberLeavesTheList(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		if err := c.Remove(2); err != nil {
			t.Fatal(err)
		}
		between(t, "removal", c.when(0, "UP UP"), 0, 5100*time.Millisecond)
		if err := c.Start(t.Context(), 2); err != nil {
			t.Fatal(err)
		}
		between(t, "return", c.when(0, "UP UP UP"), 0, 5100*time.Millisecond)
	})
}

func TestWritesOfV1GoToTheResponsibleMember(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		ip := c.ownedBy(1)
		c.register(0, "web", ip)
		if got := c.shown(0, "web") + "|" + c.shown(1, "web"); got != "|"+ip {
			t.Errorf("expected the instance only at its owner at first, found %q", got)
		}
		client := c.at(0).http()
		x := client.Do(t.Context(), wire.HTTPRequest{
			Method: "POST", Path: "/v1/ns/instance", Form: url.Values{"serviceName": {"web"}, "ip": {ip}, "port": {"80"}},
			Header: map[string]string{"User-Agent": "Nacos-Server:v2.5.1"},
		})
		if x.Status != 400 || !strings.Contains(x.Body, "receive invalid redirect request from peer 10.1.0.1") {
			t.Errorf("loop guard: expected 400, found %d %s", x.Status, x.Body)
		}
		c.Partition(1)
		begin := time.Now()
		first, second := c.send(0, "POST", "/v1/ns/instance", "web", ip), c.send(0, "POST", "/v1/ns/instance", "web", ip)
		if first.Status != 500 || first.Body != "java.net.SocketTimeoutException: Read timed out" {
			t.Errorf("first request after a cut: expected a read timeout, found %d %s", first.Status, first.Body)
		}
		if want := "org.apache.http.conn.ConnectTimeoutException: Connect to 10.1.0.2:8848 [/10.1.0.2] failed: Connect timed out"; second.Body != want {
			t.Errorf("second request after a cut: expected %s, found %d %s", want, second.Status, second.Body)
		}
		between(t, "both requests", time.Since(begin), 4*time.Second, 4*time.Second)
		c.Heal()
		if err := c.Kill(1); err != nil {
			t.Fatal(err)
		}
		want := "org.apache.http.conn.HttpHostConnectException: Connect to 10.1.0.2:8848 [/10.1.0.2] failed: Connection refused"
		if x := c.send(0, "POST", "/v1/ns/instance", "web", ip); x.Status != 500 || x.Body != want {
			t.Errorf("killed owner: expected %s, found %d %s", want, x.Status, x.Body)
		}
		time.Sleep(20 * time.Second)
		if x := c.send(0, "POST", "/v1/ns/instance", "web", ip); x.Status != 200 {
			t.Errorf("after the owner is DOWN: expected 200, found %d %s", x.Status, x.Body)
		}
	})
}

func TestNothingIsForwardedWhileTheSwitchDistroIsOff(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.at(0).http().Do(t.Context(), wire.HTTPRequest{Method: "PUT", Path: "/v1/ns/operator/switches", Query: url.Values{"entry": {"distro"}, "value": {"false"}}})
		if c.register(0, "web", c.ownedBy(1)); c.shown(0, "web") == "" {
			t.Error("expected the instance at the member that has received it")
		}
	})
}

func TestWritesOfV2StayAtAMemberThatIsNotResponsible(t *testing.T) {
	t.Parallel()
	write := func(t *testing.T, c cluster) {
		if x := c.send(0, "POST", "/v2/ns/instance", "web", c.ownedBy(1)); x.Status != 200 {
			t.Fatalf("expected 200, found %d %s", x.Status, x.Body)
		}
		time.Sleep(10 * time.Second)
	}
	t.Run("as real servers", func(t *testing.T) {
		t.Parallel()
		clusterBubble(t, func(t *testing.T, c cluster) {
			write(t, c)
			ip := c.ownedBy(1)
			for _, step := range []struct {
				after time.Duration
				want  string
			}{{0, ip}, {165 * time.Second, ip}, {12 * time.Second, ""}} {
				time.Sleep(step.after)
				synctest.Wait()
				if got := c.shown(0, "web") + "|" + c.shown(1, "web") + "|" + c.shown(2, "web"); got != step.want+"||" {
					t.Errorf("after %s more: expected %q only at the first node, found %q", step.after, step.want, got)
				}
			}
		})
	})
	t.Run("forwarded", func(t *testing.T) {
		t.Parallel()
		b, err := behaviour.ForLine(behaviour.Line25)
		if err != nil {
			t.Fatal(err)
		}
		b.Cluster.ForwardsV2 = true
		clusterBubble(t, func(t *testing.T, c cluster) {
			write(t, c)
			c.expect("after a write at another member", "web", c.ownedBy(1))
		}, refserver.WithBehaviour(b))
	})
}

func TestConnectionsEndOnAllMembers(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		first, second := c.at(2).connect(), c.at(2).connect()
		for i, conn := range []*wire.GRPCConn{first, second} {
			if x := conn.Request(t.Context(), registration("web", fmt.Sprintf("10.0.0.%d", i+1))); errorCode(x) != 0 {
				t.Fatalf("register: %s", x.Body)
			}
		}
		time.Sleep(1200 * time.Millisecond)
		c.expect("after the registrations", "web", "10.0.0.1 10.0.0.2")
		first.Close()
		time.Sleep(1200 * time.Millisecond)
		c.expect("after the end of a connection", "web", "10.0.0.2")
		if err := c.Kill(2); err != nil {
			t.Fatal(err)
		}
		time.Sleep(170 * time.Second)
		synctest.Wait()
		if got := c.shown(0, "web"); got != "10.0.0.2" {
			t.Errorf("170 s after the end of the member: expected the instance, found %q", got)
		}
		time.Sleep(17 * time.Second)
		synctest.Wait()
		if got := c.shown(0, "web"); got != "" {
			t.Errorf("187 s after the end of the member: expected no instance, found %q", got)
		}
	})
}

func TestAStartingMemberGetsAllInstances(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		conn := c.at(0).connect()
		if x := conn.Request(t.Context(), registration("web", "10.0.0.1")); errorCode(x) != 0 {
			t.Fatalf("register: %s", x.Body)
		}
		time.Sleep(1200 * time.Millisecond)
		if err := c.Stop(1); err != nil {
			t.Fatal(err)
		}
		if err := c.Start(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		c.expect("right after the start", "web", "10.0.0.1")
	})
}

func TestAPausedMemberGoesOnWhereItWas(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(t *testing.T, c cluster) {
		conn := c.at(0).connect()
		c.Pause(1)
		if x := conn.Request(t.Context(), registration("web", "10.0.0.1")); errorCode(x) != 0 {
			t.Fatalf("register: %s", x.Body)
		}
		between(t, "pause to DOWN", c.when(0, "UP DOWN UP"), 9*time.Second, 25*time.Second)
		if got := c.shown(1, "web"); got != "" {
			t.Errorf("expected the paused member to learn nothing, found %q", got)
		}
		c.Resume(1)
		if err := c.WaitConverged(t.Context()); err != nil {
			t.Error(err)
		}
		c.expect("after the pause", "web", "10.0.0.1")
	})
}

// A member that was cut off has removed the instances of the others. Real servers take over such removals after the partition, until
// the next beat.
func TestListsDipWhenAPartitionEnds(t *testing.T) {
	t.Parallel()
	for _, takes := range []bool{true, false} {
		t.Run(fmt.Sprint("TakesForeignChanges ", takes), func(t *testing.T) {
			t.Parallel()
			b, err := behaviour.ForLine(behaviour.Line25)
			if err != nil {
				t.Fatal(err)
			}
			b.Cluster.TakesForeignChanges = takes
			clusterBubble(t, func(t *testing.T, c cluster) {
				over := make(chan struct{})
				defer close(over)
				ip := c.ownedBy(0)
				go c.beat(over, 0, ip)
				time.Sleep(5 * time.Second)
				c.Partition(2)
				time.Sleep(70 * time.Second)
				c.Heal()
				missing := 0
				for range 200 {
					time.Sleep(100 * time.Millisecond)
					if c.shown(0, "web") != ip {
						missing++
					}
				}
				if (missing > 0) != takes || missing > 85 {
					t.Errorf("expected a dip of at most 8.5 s: %t, found one of %d00 ms", takes, missing)
				}
				c.expect("20 s after the partition", "web", ip)
			}, refserver.WithBehaviour(b))
		})
	}
}

// TestMembersAgreeAfterAnyFaults registers instances with beats at all members, lets faults happen at random, and expects all members
// to list exactly these instances soon after the last fault, and to have every configuration that one has acknowledged.
func TestMembersAgreeAfterAnyFaults(t *testing.T) {
	t.Parallel()
	sequences, err := strconv.ParseUint(cmp.Or(os.Getenv("NACOS_TCK_FAULT_SEQUENCES"), "4"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	for seed := range sequences {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			clusterBubble(t, func(t *testing.T, c cluster) { c.endure(seed) }, refserver.WithElectionTimeout(5*time.Second))
		})
	}
}
