package snapshot_test

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const withoutClients = `
services: [{name: db, instances: [{ip: 127.0.0.9, port: 9}]}, {name: db2, instances: [{ip: 127.0.0.9, port: 10}]}]
configs: [{dataId: a, content: x}]`

func subscribeOverUDP(ip, service string) api.Request {
	r := api.V1.ListInstances(api.Service{Name: service}).With("udpPort", "9").With("clientIP", ip).With("app", "shop")
	r.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.1"}

	return r
}

func TestTheInventoryHasClientsOverHTTP(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.0", "2.5"} {
		synctest.Test(t, func(t *testing.T) {
			g, nodes := NewWithT(t), start(t, line, parse(t, withoutClients))
			g.Expect(take(t, nodes, capture.Options{Clients: true}).ClientHosts()).To(BeEmpty())

			c := client.New(nodes[0], 0)
			defer c.Close()
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()

			send(t, nodes[0], api.V1.Register(api.Instance{Service: api.Service{Name: "web"}, IP: "127.0.0.11", Port: 80}))
			c.Send(ctx, subscribeOverUDP("127.0.0.11", "db2"))
			poll := api.LongPoll(time.Minute, api.KnownConfig{Config: api.Config{DataID: "a"}, MD5: api.MD5("x")})
			poll.Header["X-Forwarded-For"] = "127.0.0.12"
			go c.Send(ctx, poll)
			settle()

			s := take(t, nodes, capture.Options{Clients: true})
			g.Expect(s.UnseenClients()).To(BeEmpty())
			g.Expect(s.ClientHosts()).To(HaveLen(2), "line %s", line)
			g.Expect(snapshot.DescribeHost(s.ClientHosts()[0])).To(MatchRegexp(
				`^127.0.0.11 over HTTP \((shop, )?Nacos-Java-Client:v1.4.1\): provides web at 127.0.0.11:80; subscribes to db2$`))
			g.Expect(snapshot.DescribeHost(s.ClientHosts()[1])).To(Equal("127.0.0.12 over HTTP: listens to a"))

			file := filepath.Join(t.TempDir(), "s.yaml")
			g.Expect(s.Save(file)).To(Succeed())
			read, err := snapshot.Read(file)
			g.Expect(err).To(Succeed())
			g.Expect(fmt.Sprint(read.About().Inventory)).To(Equal(fmt.Sprint(s.About().Inventory)))
		})
	}
}

func TestTheInventoryHasClientsOverGRPCButNoNodes(t *testing.T) {
	for _, line := range []behaviour.Line{"2.0", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			g, nodes := NewWithT(t), start(t, line, parse(t, withoutClients))
			connect := func(setup wire.ConnectionSetupRequest, requests ...api.Request) {
				conn, err := session.Open(t.Context(), nodes[0].GRPCOptions(), setup, time.Minute)
				g.Expect(err).To(Succeed())
				t.Cleanup(func() { conn.Close() })
				for _, r := range requests {
					g.Expect(api.GRPCAnswer(conn.Request(t.Context(), r.Payload)).Acknowledged()).To(BeTrue())
				}
			}

			ofNode := session.Setup("Nacos-Server:v2.5.1", wire.ModuleNaming)
			ofNode.Labels["source"] = "cluster"
			connect(ofNode)
			connect(session.Setup("sdk", wire.ModuleNaming), api.Subscribe(api.Service{Name: "db"}, true),
				api.GRPC.Register(api.Instance{Service: api.Service{Name: "web"}, IP: "127.0.0.11", Port: 80}))
			connect(session.Setup("sdk", wire.ModuleConfig), api.Listen(true, api.KnownConfig{Config: api.Config{DataID: "a"}, MD5: api.MD5("x")}))
			settle()

			s := take(t, nodes, capture.Options{Clients: true})
			g.Expect(s.UnseenClients()).To(BeEmpty())
			g.Expect(s.About().Clients).To(ConsistOf(seed.Clients{Version: "sdk", Protocol: "grpc", Count: 2}))
			g.Expect(s.ClientHosts(snapshot.OverHTTP)).To(BeEmpty(), "line %s", line)
			g.Expect(s.ClientHosts()).To(ContainElement(HaveField("Provides", ConsistOf("public/DEFAULT_GROUP@@web"))))
			g.Expect(s.ClientHosts()).To(ContainElement(And(HaveField("Count", 1), HaveField("Versions", ConsistOf("sdk")),
				HaveField("Subscribes", ConsistOf("public/DEFAULT_GROUP@@db")), HaveField("Listens", ConsistOf("public/DEFAULT_GROUP@@a")))))
		})
	}
}

func TestAnInventorySaysWhatItCouldNotRead(t *testing.T) {
	for _, route := range []string{"/subscribers", "/listener", "/loader/current"} {
		synctest.Test(t, func(t *testing.T) {
			s := take(t, start(t, "2.5", parse(t, withoutClients), filter(func(request string) int {
				if strings.Contains(request, route) {
					return http.StatusInternalServerError
				}
				return 0
			})), capture.Options{Clients: true})

			NewWithT(t).Expect(s.UnseenClients()).To(ConsistOf(ContainSubstring("status 500")))
			NewWithT(t).Expect(s.IsComplete()).To(BeTrue())
		})
	}
}

func TestAComparisonOfTwoDeploymentsNamesTheProvidersThatAreLeft(t *testing.T) {
	at := func(node string, ips ...string) snapshot.Snapshot {
		service := seed.Service{Name: "web", Ephemeral: true}
		for _, ip := range ips {
			service.Instances = append(service.Instances, seed.Instance{IP: ip, Port: 80})
		}

		return snapshot.Snapshot{Seed: seed.Seed{Services: []seed.Service{service}, Snapshot: &seed.Snapshot{Nodes: []seed.Node{{Address: node}}}}}
	}

	for _, moved := range []snapshot.Snapshot{at("new", "127.0.0.12"), at("new", "127.0.0.12", "127.0.0.13")} {
		d := compare.Snapshots(at("old", "127.0.0.11"), moved)
		NewWithT(t).Expect(d.Text()).To(ContainSubstring("only in the first: 127.0.0.11:80"))
		NewWithT(t).Expect(d.HasLoss()).To(BeFalse())
	}
}
