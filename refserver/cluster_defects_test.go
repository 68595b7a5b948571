package refserver_test

import (
	"net/url"
	"reflect"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

func (c cluster) config(node int, method, id, content string) wire.HTTPExchange {
	client := c.at(node).http()
	defer client.Close()
	return client.Do(c.t.Context(), wire.HTTPRequest{Method: method, Path: "/v1/cs/configs", Query: url.Values{"dataId": {id}, "group": {"G"}, "content": {content}}})
}

// publish reports whether a server acknowledges a configuration.
func (c cluster) publish(node int, id string) bool {
	return c.config(node, "POST", id, id).Body == "true"
}

// serves reports whether a server has a configuration of publish.
func (c cluster) serves(node int, id string) bool { return c.config(node, "GET", id, "").Body == id }

// connected registers an instance of web over a gRPC connection, and waits for as long as its replication takes.
func (c cluster) connected(node int) *wire.GRPCConn {
	c.t.Helper()
	conn := c.at(node).connect()
	if x := conn.Request(c.t.Context(), registration("web", "10.0.0.1")); errorCode(x) != 0 {
		c.t.Fatalf("register: %s", x.Body)
	}
	time.Sleep(2 * time.Second)
	return conn
}

// restart kills servers and starts them together.
func (c cluster) restart(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.must(c.Kill(i))
	}
	c.must(c.Start(c.t.Context(), nodes...))
}

// Each function finds out with a fault whether a field of behaviour.Cluster is set. The mutants of the cluster suite prove the
// fields that need no fault.
func TestFaultsShowTheDefectsOfClusters(t *testing.T) {
	t.Parallel()
	for field, holds := range map[string]func(c cluster) bool{
		"NeedsMajority": func(c cluster) bool {
			c.Partition(2)
			return !c.publish(2, "a")
		},
		"KeepsLog": func(c cluster) bool {
			c.publish(0, "a")
			c.restart(0, 1, 2)
			return c.serves(0, "a")
		},
		"AppliesMissedWrites": func(c cluster) bool {
			c.Partition(2)
			c.publish(0, "a")
			time.Sleep(5 * time.Second)
			c.Heal()
			time.Sleep(10 * time.Second)
			return c.serves(2, "a")
		},
		"LoadsSnapshot": func(c cluster) bool {
			c.connected(0)
			c.restart(2)
			return c.shown(2, "web") != ""
		},
		"Verifies": func(c cluster) bool {
			c.connected(0)
			c.Partition(2) // so that it gets no snapshot
			c.restart(2)
			c.Heal()
			time.Sleep(15 * time.Second)
			return c.shown(2, "web") != ""
		},
		"RetriesSync": func(c cluster) bool {
			conn := c.connected(0)
			c.Partition(2)
			conn.Close()
			time.Sleep(5 * time.Second)
			c.Heal()
			time.Sleep(15 * time.Second)
			return c.shown(2, "web") == ""
		},
		"CopiesExpire": func(c cluster) bool {
			c.connected(2)
			c.must(c.Kill(2))
			c.Advance(190 * time.Second)
			return c.shown(0, "web") == ""
		},
		"TakesOver": func(c cluster) bool {
			c.register(2, "web", c.ownedBy(2))
			time.Sleep(2 * time.Second)
			c.must(c.Kill(2))
			c.Advance(time.Minute)
			return c.shown(0, "web") == ""
		},
	} {
		t.Run(field, func(t *testing.T) {
			t.Parallel()
			for _, set := range []bool{true, false} {
				b, err := behaviour.ForLine(behaviour.Line25)
				if err != nil {
					t.Fatal(err)
				}
				reflect.ValueOf(&b.Cluster).Elem().FieldByName(field).SetBool(set)
				clusterBubble(t, func(t *testing.T, c cluster) {
					if found := holds(c); found != set {
						t.Errorf("expected the cluster to behave as for %t, found %t", set, found)
					}
				}, refserver.WithBehaviour(b))
			}
		})
	}
}
