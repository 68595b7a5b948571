package refserver_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// ask sends a request to a server and returns the body, after the status unless that is 200.
func (c cluster) ask(node int, method, target string) string {
	c.t.Helper()
	client := c.at(node).http()
	defer client.Close()
	at, err := url.Parse(target)
	c.must(err)
	x := client.Do(c.t.Context(), wire.HTTPRequest{Method: method, Path: at.Path, Query: at.Query()})
	if x.Status != 200 {
		return fmt.Sprint(x.Status, " ", x.Body)
	}
	return x.Body
}

func (c cluster) write(node int, method, target string) {
	c.t.Helper()
	if answer := c.ask(node, method, target); answer != "ok" && answer != "true" {
		c.t.Fatalf("%s %s at node %d: expected a success, found %s", method, target, node, answer)
	}
}

// replace gives servers another line, one after the other, and lets the members notice.
func (c cluster) replace(line behaviour.Line, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.must(c.Stop(i))
		c.must(c.Replace(i, refserver.WithLine(line)))
		c.must(c.Start(c.t.Context(), i))
		time.Sleep(25 * time.Second)
	}
}

// expectMetrics compares the upgrade metrics of servers with pairs such as "upgraded=true".
func (c cluster) expectMetrics(when string, nodes []int, pairs ...string) {
	c.t.Helper()
	for _, node := range nodes {
		var metrics map[string]any
		c.must(json.Unmarshal([]byte(c.ask(node, "GET", "/v1/ns/upgrade/ops/metrics?json=true")), &metrics))
		for _, pair := range pairs {
			if name, want, _ := strings.Cut(pair, "="); fmt.Sprint(metrics[name]) != want {
				c.t.Errorf("%s: expected %s at node %d, found %v", when, pair, node, metrics[name])
			}
		}
	}
}

const (
	persistentInstance = "/v1/ns/instance?serviceName=db&port=5432&ephemeral=false&ip="
	closeDoubleWrite   = "/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"
)

var allNodes = []int{0, 1, 2}

// fill writes what an operator has on a cluster of 1.4.
func (c cluster) fill() {
	c.t.Helper()
	time.Sleep(20 * time.Second) // until members of 1.x are UP
	c.write(0, "POST", "/v1/ns/service?serviceName=db&protectThreshold=0.5")
	c.write(0, "POST", persistentInstance+"10.0.1.1&weight=7")
	c.write(0, "PUT", "/v1/ns/operator/switches?entry=pushCacheMillis&value=12345")
	c.write(0, "POST", "/v1/cs/configs?dataId=app&group=DEFAULT_GROUP&content=kept")
	c.write(0, "POST", "/v1/console/namespaces?customNamespaceId=dev&namespaceName=dev")
	time.Sleep(time.Second)
}

// has returns which of the items of fill a server shows.
func (c cluster) has(node int) string {
	c.t.Helper()
	var found []string
	for _, item := range []struct{ name, target, sign string }{
		{"instance", "/v1/ns/instance/list?serviceName=db", `"weight":7.0`},
		{"threshold", "/v1/ns/service?serviceName=db", `"protectThreshold":0.5`},
		{"switch", "/v1/ns/operator/switches", `"defaultPushCacheMillis":12345`},
		{"config", "/v1/cs/configs?dataId=app&group=DEFAULT_GROUP", "kept"},
		{"namespace", "/v1/console/namespaces", `"dev"`},
	} {
		if strings.Contains(c.ask(node, "GET", item.target), item.sign) {
			found = append(found, item.name)
		}
	}
	return strings.Join(found, " ")
}

const everything = "instance threshold switch config namespace"

func (c cluster) expectItems(when, want string, nodes ...int) {
	c.t.Helper()
	for _, node := range nodes {
		if got := c.has(node); got != want {
			c.t.Errorf("%s: expected %q at node %d, found %q", when, want, node, got)
		}
	}
}

// expectAddresses is expect without health, which persistent instances lose because nothing listens.
func (c cluster) expectAddresses(when, service, want string, nodes ...int) {
	c.t.Helper()
	for _, node := range nodes {
		var got []string
		for _, ip := range []string{"10.0.0.1", "10.0.1.1", "10.0.1.2", "10.0.1.3"} {
			if strings.Contains(c.shown(node, service), ip) {
				got = append(got, ip)
			}
		}
		if strings.Join(got, " ") != want {
			c.t.Errorf("%s: expected %q at node %d, found %q", when, want, node, got)
		}
	}
}

// oldCluster runs a test of three servers of line 1.4 with the items of fill, and a client that beats for web at 10.0.0.1.
func oldCluster(t *testing.T, test func(c cluster)) {
	t.Helper()
	t.Parallel()
	clusterBubble(t, func(_ *testing.T, c cluster) {
		c.fill()
		var beating sync.WaitGroup
		over := make(chan struct{})
		beating.Go(func() { c.beat(over, 0, "10.0.0.1") })
		defer beating.Wait()
		defer close(over)
		test(c)
	}, refserver.WithLine("1.4"), refserver.WithElectionTimeout(5*time.Second))
}

func (c cluster) registersOverGRPC(node int) (refusal string) {
	c.t.Helper()
	if x := c.at(node).connect().Request(c.t.Context(), registration("rpc", "10.0.0.1")); errorCode(x) != 0 {
		return x.Body
	}
	return ""
}

func TestAnUpgradeThrough20KeepsEverything(t *testing.T) {
	oldCluster(t, func(c cluster) {
		c.replace("2.0", 0)
		c.expectMetrics("mixed", []int{0}, "upgraded=false", "isAll20XVersion=false", "instanceCountV1=2", "instanceCountV2=2")
		if refusal := c.registersOverGRPC(0); !strings.Contains(refusal, "running with 1.X mode") {
			t.Errorf("mixed: expected gRPC to be refused, found %q", refusal)
		}
		members := c.ask(0, "GET", "/v1/core/cluster/nodes")
		if strings.Count(members, `"version":"1.4.8"`) != 2 || strings.Count(members, `"readyToUpgrade":true`) != 1 {
			t.Errorf("mixed: expected two old members and a ready one, found %s", members)
		}
		c.write(0, "POST", persistentInstance+"10.0.1.2")
		c.write(1, "POST", persistentInstance+"10.0.1.3")
		c.write(2, "DELETE", persistentInstance+"10.0.1.2")
		time.Sleep(5 * time.Second)
		c.expectAddresses("mixed", "db", "10.0.1.1 10.0.1.3", allNodes...)
		c.expect("mixed", "web", "10.0.0.1")

		c.replace("2.0", 1, 2)
		c.expectMetrics("switched", allNodes, "upgraded=true", "isAll20XVersion=true", "isDoubleWriteEnabled=true", "instanceCountV1=3")
		c.expectItems("switched", everything, allNodes...)
		if refusal := c.registersOverGRPC(1); refusal != "" {
			t.Errorf("switched: expected gRPC to work, found %s", refusal)
		}
		time.Sleep(5 * time.Second)
		c.expect("switched", "rpc", "10.0.0.1")

		c.write(0, "PUT", closeDoubleWrite)
		time.Sleep(10 * time.Second)
		c.expectMetrics("closed", allNodes, "upgraded=true", "isDoubleWriteEnabled=false", "instanceCountV1=0")
		c.replace("2.5", allNodes...)
		c.expectItems("on 2.5", everything, allNodes...)
		c.write(0, "POST", persistentInstance+"10.0.1.2") // the service is persistent
		time.Sleep(5 * time.Second)
		c.expectAddresses("on 2.5", "db", "10.0.1.1 10.0.1.2 10.0.1.3", allNodes...)
		c.expect("on 2.5", "web", "10.0.0.1")
	})
}

func TestAJumpFrom14LosesNamingUntilTheRollback(t *testing.T) {
	oldCluster(t, func(c cluster) {
		c.replace("2.5", 0)
		c.expectItems("mixed", "config namespace", 0)
		c.expectItems("mixed", everything, 1, 2)
		c.replace("2.5", 1, 2)
		c.expectItems("on 2.5", "config namespace", allNodes...)
		c.expect("on 2.5", "web", "10.0.0.1")
		c.write(0, "POST", persistentInstance+"10.0.1.2")
		c.replace("1.4", allNodes...)
		c.expectItems("after the rollback", everything, allNodes...)
		c.expectAddresses("after the rollback", "db", "10.0.1.1", allNodes...)
	})
}

func TestADowngradeWithDoubleWriteKeepsDurableData(t *testing.T) {
	oldCluster(t, func(c cluster) {
		c.replace("2.0", allNodes...)
		c.write(0, "POST", persistentInstance+"10.0.1.2")
		c.write(0, "PUT", persistentInstance+"10.0.1.2&weight=9")
		c.registersOverGRPC(2)
		c.replace("1.4", 0)
		c.expectMetrics("mixed", []int{1, 2}, "upgraded=false")
		c.expect("mixed", "rpc", "")
		c.expect("mixed", "web", "10.0.0.1")
		c.replace("1.4", 1, 2)
		c.expectItems("on 1.4", everything, allNodes...)
		if list := c.ask(1, "GET", "/v1/ns/instance/list?serviceName=db"); !strings.Contains(list, `"weight":9.0`) {
			t.Errorf("expected the weight that was written on 2.0, found %s", list)
		}
	})
}

func TestADowngradeAfterDoubleWriteSplitsTheCluster(t *testing.T) {
	oldCluster(t, func(c cluster) {
		c.replace("2.0", allNodes...)
		c.write(0, "PUT", closeDoubleWrite)
		time.Sleep(10 * time.Second)
		c.replace("1.4", 0)
		c.expectMetrics("split", []int{1, 2}, "upgraded=true")
		c.expectAddresses("split", "db", "", 0)
		c.expectItems("split", everything, 1, 2)
		if states := c.states(0); states != "UP UP UP" {
			t.Errorf("expected all members UP, found %s", states)
		}
	})
}

func TestAnEmptyServiceBlocksTheSwitch(t *testing.T) {
	for name, remedy := range map[string][2]string{"delete": {"DELETE", "/v1/ns/service?serviceName=empty"}, "close": {"PUT", closeDoubleWrite}} {
		t.Run(name, func(t *testing.T) {
			oldCluster(t, func(c cluster) {
				c.write(0, "POST", "/v1/ns/service?serviceName=empty")
				c.replace("2.0", 0, 1)
				time.Sleep(time.Minute)
				c.replace("2.0", 2)
				c.expectMetrics("blocked", allNodes, "upgraded=false", "isAll20XVersion=true")
				c.expectMetrics("blocked", []int{0}, "service.V1.not.in.V2=public##DEFAULT_GROUP@@empty", "serviceCountV1=3", "serviceCountV2=2")
				c.write(0, remedy[0], remedy[1])
				time.Sleep(20 * time.Second)
				c.expectMetrics("afterwards", allNodes, "upgraded=true")
				c.expectItems("afterwards", everything, allNodes...)
			})
		})
	}
}

func TestAClientOfTheFirstSwitchedMemberBlocksTheOthers(t *testing.T) {
	oldCluster(t, func(c cluster) {
		c.replace("2.0", allNodes...)
		c.replace("1.4", 1)
		// Node 2 remembers that it was upgraded, and meets no old member when it starts again.
		c.must(c.Stop(2))
		c.must(c.Stop(1))
		c.must(c.Start(c.t.Context(), 2))
		if refusal := c.registersOverGRPC(2); refusal != "" {
			t.Fatalf("expected gRPC to work at node 2, found %s", refusal)
		}
		time.Sleep(20 * time.Second)
		c.expectMetrics("split", []int{0}, "upgraded=false", "service.V2.not.in.V1=public##DEFAULT_GROUP@@rpc")
		c.expectAddresses("split", "rpc", "", 0)
		c.write(0, "PUT", closeDoubleWrite)
		time.Sleep(5 * time.Second)
		c.expectAddresses("closed", "rpc", "10.0.0.1", 0, 2)
	})
}

func TestDefectsOfTheUpgrade(t *testing.T) {
	for _, test := range []struct {
		name, upgraded, items string
		defect                func(*behaviour.Upgrade)
	}{
		{"never ready", "upgraded=false", everything, func(u *behaviour.Upgrade) { u.BecomesReady = false }},
		{"no copy", "upgraded=true", "switch config namespace", func(u *behaviour.Upgrade) { u.CopiesData = false }},
	} {
		t.Run(test.name, func(t *testing.T) {
			oldCluster(t, func(c cluster) {
				b, err := behaviour.ForLine("2.0")
				c.must(err)
				test.defect(&b.Upgrade)
				for i := range c.Size() {
					c.must(c.Stop(i))
					c.must(c.Replace(i, refserver.WithBehaviour(b)))
				}
				c.must(c.Start(c.t.Context()))
				time.Sleep(40 * time.Second)
				c.expectMetrics("afterwards", allNodes, test.upgraded)
				c.expectItems("afterwards", test.items, allNodes...)
			})
		})
	}
}

func TestASingleServerOf20DoesNotTakeOverInstances(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		network := &memnet.Network{}
		c := cluster{refserver.RunCluster(t, 1, refserver.WithMemoryNetwork(network), refserver.WithLine("1.4")), t, network}
		c.fill()
		c.replace("2.0", 0)
		c.expectMetrics("on 2.0", []int{0}, "upgraded=true", "instanceCountV1=1", "instanceCountV2=0")
		c.expectItems("on 2.0", "switch config namespace", 0)
		c.replace("1.4", 0)
		c.expectItems("after the rollback", everything, 0)
	})
}

func TestReplaceRefusesRunningServersAndDataDirectories(t *testing.T) {
	t.Parallel()
	c := refserver.RunCluster(t, 1, refserver.WithLine("1.4"), refserver.WithDataDir(t.TempDir()))
	for _, want := range []string{"call Stop or Kill first", "without a data directory"} {
		if err := c.Replace(0, refserver.WithLine("2.5")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("expected an error with %q, found %v", want, err)
		}
		if err := c.Stop(0); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReplaceOverTCP(t *testing.T) {
	t.Parallel()
	cluster := refserver.RunCluster(t, 3, refserver.WithLine("1.4"))
	for i := range cluster.Size() {
		if err := errors.Join(cluster.Stop(i), cluster.Replace(i, refserver.WithLine("2.0")), cluster.Start(t.Context(), i)); err != nil {
			t.Fatal(err)
		}
	}
	conn := connect(t, cluster.Node(2).GRPCAddr(), nil)
	switches := func() int {
		cluster.Advance(time.Second)
		return errorCode(conn.Request(t.Context(), registration("web", "10.0.0.1")))
	}
	gomega.NewWithT(t).Eventually(switches, "1m").Should(gomega.BeZero())
}

func TestAnUpgradeKeepsTheDefaultAdministrator(t *testing.T) {
	t.Parallel()
	a := refserver.Authentication{Password: "secret"}
	a.Open, a.Secret, a.IdentityKey, a.IdentityValue = true, "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=", "node", "test"
	clusterBubble(t, func(t *testing.T, c cluster) {
		c.replace("2.5", 0)
		if answer := c.ask(0, "GET", "/v1/ns/instance/list?serviceName=db&username=nacos&password=secret"); !strings.Contains(answer, "hosts") {
			t.Errorf("expected a list, found %s", answer)
		}
	}, refserver.WithLine("2.0"), refserver.WithAuthentication(a), refserver.WithElectionTimeout(5*time.Second))
}

func TestTheZeroBehaviourIsRefused(t *testing.T) {
	_, err := refserver.New(refserver.WithBehaviour(behaviour.Behaviour{}))
	if err == nil || !strings.Contains(err.Error(), "ForLine") {
		t.Errorf("expected an error that names ForLine, found %v", err)
	}
}
