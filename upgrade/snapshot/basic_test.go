package snapshot_test

import (
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// The routes of r-nacos 0.8.5, and the parameters that it reads for configurations.
var (
	basicRoutes = regexp.MustCompile(`^/nacos/(v1/(cs/configs|ns/(instance(/list)?|service(/list)?|operator/switches|catalog/services)|` +
		`console/namespaces)|v2/console/namespace(/list)?)$`)
	basicParameters = strings.Fields("dataId group tenant content desc type search pageNo pageSize")
)

// startBasic returns a server that has only the routes and parameters of r-nacos, and the whole server behind it.
func startBasic(t *testing.T, s snapshot.Snapshot) (basic, whole []*fixtures.Target) {
	whole = start(t, "2.5", s)
	node := *whole[0]

	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return whole[0].Dial(ctx, address) }}
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: node.HTTP})
	proxy.Transport = transport
	proxy.ModifyResponse = func(r *http.Response) error {
		r.Header.Del("Config-Type")
		return nil
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !basicRoutes.MatchString(r.URL.Path) {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		if strings.HasSuffix(r.URL.Path, "/configs") {
			keepBasicParameters(r)
		}
		proxy.ServeHTTP(w, r)
	})}

	front := &memnet.Network{}
	listener, err := front.Listen(netip.MustParseAddrPort(node.HTTP))
	NewWithT(t).Expect(err).To(Succeed())
	go server.Serve(listener)
	t.Cleanup(func() {
		server.Close()
		transport.CloseIdleConnections()
	})

	node.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address == node.HTTP {
			return front.Dial(ctx, address)
		}
		return whole[0].Dial(ctx, address)
	}

	return []*fixtures.Target{&node}, whole
}

func keepBasicParameters(r *http.Request) {
	r.ParseForm()
	maps.DeleteFunc(r.Form, func(name string, _ []string) bool { return !slices.Contains(basicParameters, name) })
	r.URL.RawQuery = r.Form.Encode()
	r.Body = http.NoBody
	r.ContentLength = 0
	r.Header.Del("betaIps")
}

// ofClients is data that a basic server can store whole. The content of a.json looks like the details of a configuration.
const ofClients = `
namespaces: [{id: prod, name: prod}]
services:
  - name: orders
    group: SHOP
    namespace: prod
    metadata: {team: a}
    instances: [{ip: 127.9.0.1, port: 9, cluster: east, weight: 2, metadata: {k: v}}]
configs:
  - {dataId: app.yaml, type: yaml, content: "a: 1"}
  - {dataId: a.json, namespace: prod, type: json, content: '{"content": "inner"}'}
`

func TestAMoveToABasicServerThatLosesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		wanted := parse(t, ofClients)
		nodes, _ := startBasic(t, snapshot.Snapshot{})

		plan := planOf(t, wanted, nodes, restore.Options{})
		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(plan.LeftOut()).To(BeEmpty())
		g.Expect(plan.IsComplete()).To(BeTrue(), planOf(t, wanted, nodes, restore.Options{}).Text())

		after := take(t, nodes, capture.Options{})
		d := compare.Snapshots(wanted, after)
		g.Expect(d.HasLoss() || !d.IsComplete()).To(BeFalse(), d.Text())
		g.Expect(snapshot.Counts(d.Kept())).To(Equal("1 persistent instance, 2 configurations, 1 namespace, 1 service setting, 1 service"))

		for old, says := range map[string]string{"a: 1": "content differs", "type: yaml": "type was", "weight: 2": "weight was", "team: a": "team differs"} {
			other := strings.Replace(ofClients, old, old+"0", 1)
			g.Expect(compare.Snapshots(parse(t, other), after).Text()).To(ContainSubstring(says))
		}
	})
}

func TestAMoveToABasicServerNamesWhatItLacks(t *testing.T) {
	wanted := parse(t, `
services: [{name: db, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.1, port: 9}]}]
configs:
  - {dataId: app.yaml, tags: [t], appName: shop, content: released}
  - {dataId: app.yaml, beta: 127.9.9.9, content: next}
  - {dataId: cipher-db, content: Q0lQSEVS, encryptedDataKey: KEY123}
users: [{name: app, password: secret}]`)

	// A server without configurations must be recognized in another way.
	for _, present := range []string{"configs: []", "configs: [{dataId: other, content: x}]"} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			nodes, whole := startBasic(t, parse(t, present))

			plan := planOf(t, wanted, nodes, restore.Options{})
			g.Expect(plan.Apply(t.Context())).To(MatchError(
				"cluster setting DEFAULT of db was not created: status 404, because the server does not have this API\n" +
					"configuration app.yaml was written, but the server does not show its appName, tags"))
			g.Expect(plan.LeftOut()).To(ConsistOf(HavePrefix("beta app.yaml"), HavePrefix("configuration cipher-db"), HavePrefix("user app")))

			stored := take(t, whole, capture.Options{Contents: true}).ConfigsByKey()
			g.Expect(stored[snapshot.KeyOf(wanted.Configs[0])].Content).To(Equal("released"))
			g.Expect(stored).NotTo(HaveKey(snapshot.KeyOf(wanted.Configs[2])))

			d := compare.Snapshots(wanted, take(t, nodes, capture.Options{}))
			g.Expect(d.IsComplete()).To(BeFalse())
			g.Expect(fmt.Sprint(d.NotShown)).To(Equal(
				"[configuration app.yaml: its appName, tags beta app.yaml cluster setting DEFAULT of db user app]"))
		})
	}
}

func TestADisabledInstanceThatIsNotListedIsNotMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		wanted := parse(t, "services: [{name: db, instances: [{ip: 127.9.0.1, port: 9}, {ip: 127.9.0.2, port: 9, enabled: false}]}]")
		nodes, _ := startBasic(t, wanted)

		taken := take(t, nodes, capture.Options{})
		g.Expect(taken.IsComplete()).To(BeFalse())
		g.Expect(compare.Snapshots(wanted, taken).HasLoss()).To(BeFalse())
		g.Expect(taken.Text()).To(ContainSubstring("disabled instances of DEFAULT_GROUP@@db"))
	})
}

func TestABasicServerGetsBackWhatItShowsAndTheRestIsNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		first := parse(t, `
configs: [{dataId: a, content: x, type: yaml}, {dataId: b, content: x}]
services: [{name: db, instances: [{ip: 127.0.0.9, port: 9, weight: 2}]}]`)
		basic, whole := startBasic(t, first)
		before := stateOf(t, whole)

		var backup snapshot.Snapshot
		options := restore.Options{CatchUp: restore.NewCopy(), HealthyInstances: restore.Delete}
		options.SaveBackup = func(s snapshot.Snapshot) error {
			backup = throughFile(t, s)
			return nil
		}
		g.Expect(options.CatchUp.Record(planOf(t, first, basic, options))).To(Succeed())

		plan := planOf(t, parse(t, `configs: [{dataId: a, content: z}]`), basic, options)
		g.Expect(plan.Text()).To(ContainSubstring("but not the fields that the server does not show: appName"))
		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(backup.About().Replaced).To(HaveLen(3))

		g.Expect(planOf(t, backup, basic, restore.Options{}).Apply(t.Context())).To(Succeed())
		g.Expect(stateOf(t, whole)).To(Equal(before))
	})
}
