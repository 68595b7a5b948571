package watch_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// These upgrades are about what applications get. In most of the bad ones, an administrator sees nothing wrong.

// rewriting returns a line whose servers change some requests or responses.
func rewriting(line behaviour.Line, rewrites ...behaviour.Rewrite) refserver.Option {
	b, _ := behaviour.ForLine(line)
	b.Mutation.Rewrites = rewrites
	return refserver.WithBehaviour(b)
}

func inResponse(when, old, replacement string) behaviour.Rewrite {
	return behaviour.Rewrite{When: when, InResponse: true, Old: old, New: replacement}
}

// lastNodeGets returns a script that upgrades to 2.5, in which the last node has a defect.
func lastNodeGets(defect behaviour.Rewrite) func(*site) { return lastNodeHas(rewriting("2.5", defect)) }

// lastNodeHas returns a script that upgrades all nodes but the last to 2.5, and gives that one the options.
func lastNodeHas(options ...refserver.Option) func(*site) {
	return func(s *site) {
		last := len(s.nodes) - 1
		for node := range last {
			s.replace(node, time.Second, refserver.WithLine("2.5"))
		}
		s.replace(last, time.Second, options...)
	}
}

const (
	// v1ClientRead has no further parameter, unlike the reads of administrators.
	v1ClientRead = `^GET \S*/v1/cs/configs\?dataId=[^&]*&group=\w*(&tenant=\w*)?\s`
	v1ClientList = `^GET \S*/v1/ns/instance/list`

	chineseConfig = `configs: [{dataId: shop.yaml, type: yaml, content: "name: 订单\r\nlimit: 1\r\n"}]`
	publishShop   = "POST /v1/cs/configs?dataId=shop.yaml&group=DEFAULT_GROUP&type=yaml&content="
	zonedService  = `services: [{name: pay, instances: [{ip: 127.9.0.5, port: 9, cluster: east, metadata: {zone: 华东}}],
  clusters: [{name: east, checker: {type: NONE}}]}]`
	webInstance = "/v1/ns/instance?serviceName=web&ip=127.9.1.1&port="
)

// sickService has one healthy instance of two.
func sickService(protectThreshold string) string {
	return `services: [{name: sick, protectThreshold: ` + protectThreshold + `, clusters: [{name: DEFAULT, checker: {type: NONE}}],
  instances: [{ip: 127.9.0.6, port: 9}, {ip: 127.9.0.7, port: 9, healthy: false}]}]`
}

func numberedConfigs(count int) string {
	text := "configs:\n"
	for i := range count {
		text += fmt.Sprintf("  - {dataId: c%d, content: 'limit: 1'}\n", i)
	}
	return text
}

// meanwhile repeats a change of a client until the run ends.
func (s *site) meanwhile(period time.Duration, change func(count int)) {
	s.clients.Go(func() {
		for count := 1; workload.Sleep(s.ctx, period); count++ {
			change(count)
		}
	})
}

func TestUpgradesThatHarmApplicationsFail(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "one node has an old content for gRPC", nodes: 3, script: lastNodeGets(inResponse(`ConfigQueryRequest`, `"first"`, `"older"`)),
			invariant: "own-data", code: "changed", says: "app.yaml: clients get another content over gRPC",
		},
		{
			name: "clients get question marks", data: chineseConfig, script: lastNodeGets(inResponse(v1ClientRead, `订单`, "??")),
			invariant: "own-data", code: "changed", says: "Changed: 1 of 3 configurations.",
		},
		{
			name: "a header names another charset", data: chineseConfig, script: lastNodeGets(inResponse(v1ClientRead, `UTF-8`, "ISO-8859-1")),
			invariant: "own-data", code: "changed", says: "shop.yaml: clients get another charset than UTF-8 over HTTP v1",
		},
		{
			name: "the server is in a crash loop", script: func(s *site) {
				s.upgrade("2.5")
				s.meanwhile(15*time.Second, func(count int) {
					if count == 1 {
						s.check(s.Servers().Kill(0))
					} else if count == 2 {
						s.check(s.Servers().Start(s.ctx, 0))
					}
				})
				time.Sleep(5 * time.Second)
			},
			invariant: "upgraded", code: "stopped-again", says: "ran and then refused or dropped connections: node 0",
		},
		{
			name: "clients do not reach their namespace", script: lastNodeGets(inRequest(v1ClientRead, `tenant=`, "other=")),
			invariant: "own-data", code: "changed", says: "db.yaml in prod: clients get no content over HTTP v1",
		},
		{
			name: "lists have no weights", script: lastNodeGets(inResponse(v1ClientList, `"weight":2`, `"weight":1`)),
			invariant: "own-data", code: "changed", says: "service orders: clients get another weight or other metadata",
		},
		{
			name: "one node damages metadata", nodes: 3, data: zonedService, script: lastNodeGets(inResponse(`ServiceQueryRequest`, `华东`, "??")),
			invariant: "own-data", code: "changed", says: "service pay: clients get another weight or other metadata over gRPC",
		},
		{
			name: "all clients get the beta", script: lastNodeGets(inResponse(`(?s)ConfigQueryRequest.*app\.yaml`, `"first"`, `"next"`)),
			invariant: "own-data", code: "changed", says: "clients get the content of its beta",
		},
		{
			name: "no client gets the beta", script: lastNodeGets(behaviour.Rewrite{When: v1ClientRead, Old: `127\.9\.9\.9`, New: "127.0.0.1"}),
			invariant: "own-data", code: "changed", says: "beta app.yaml: clients get the released content",
		},
		{
			name: "checksums are wrong", script: lastNodeGets(inResponse(`ConfigQueryRequest`, `"md5":"\w`, `"md5":"x`)),
			invariant: "own-data", code: "changed", says: "clients get a wrong checksum",
		},
		{
			name: "polls never name a configuration", script: lastNodeGets(inResponse(`^POST \S*/listener`, `\S+%01`, "")),
			invariant: "client-apis", code: "closed", says: "No longer served: listeners over HTTP v1.",
		},
		{
			name: "pushes name another configuration", writes: true,
			script:    lastNodeGets(behaviour.Rewrite{When: `ConfigChangeNotifyRequest`, InServerRequest: true, Old: `"dataId":"`, New: `"dataId":"x`}),
			invariant: "listeners", code: "stale", says: "Listeners have another configuration",
		},
		{
			name: "subscriptions fail", script: func(s *site) { s.upgrade("2.5", failing(http.StatusInternalServerError, "SubscribeServiceRequest")) },
			invariant: "client-apis", code: "closed", says: "subscribers over gRPC",
		},
		{
			name: "logins fail", login: true, from: "2.2",
			script:    func(s *site) { s.upgrade("2.5", failing(http.StatusInternalServerError, "/login")) },
			invariant: "client-apis", code: "closed", says: "logins over HTTP v1",
		},
		{
			name: "v1 is gone", from: "3.0", script: func(s *site) { s.upgrade("3.2") },
			invariant: "client-apis", code: "closed", says: "declare http.v1 as unsupported",
		},
		{
			name: "beats fail", clients: 2, script: func(s *site) { s.upgrade("2.5", failing(http.StatusInternalServerError, "/instance/beat")) },
			invariant: "own-data", code: "lost", says: "Lost: 2 of 2 ephemeral instances.",
		},
		{
			name: "a script fills in the wrong variables", data: numberedConfigs(20), script: func(s *site) {
				s.upgrade("2.5")
				for i := range 12 {
					s.call(fmt.Sprintf("POST /v1/cs/configs?dataId=c%d&group=DEFAULT_GROUP&content=limit:", i))
				}
			},
			invariant: "own-data", code: "republished", says: "Republished: 12 of 22 configurations.",
		},
		{
			name: "an import damages the one Chinese content", data: chineseConfig,
			script:    upgradeAnd(publishShop + url.QueryEscape("name: ??\r\nlimit: 1\r\n")),
			invariant: "own-data", code: "changed", says: "Changed: 1 of 3 configurations.",
		},
		{
			name: "a publication in a freeze", freeze: true, script: upgradeAnd("POST " + appConfig + "&content=second"),
			invariant: "own-data", code: "changed", says: "Changed: 1 of 2 configurations.",
		},
		{
			name: "a reader may write", script: upgradeAnd("POST /v1/auth/permissions?role=dev&resource=prod:*:*&action=w"),
			invariant: "own-data", code: "changed", says: "user alice",
		},
		{
			name: "a password is reset", script: func(s *site) { s.upgrade("2.5"); s.apply("users: [{name: alice, password: other}]") },
			invariant: "own-data", code: "changed", says: "password",
		},
		{
			name: "a drained client gets traffic again", clients: 2,
			before: func(s *site) { s.call("PUT " + webInstance + "2&weight=0") }, script: upgradeAnd("PUT " + webInstance + "2&weight=1"),
			invariant: "own-data", code: "changed", says: "127.9.1.1:2",
		},
		{
			name: "clients get another type", data: chineseConfig, script: lastNodeGets(inResponse(`ConfigQueryRequest`, `"yaml"`, `"text"`)),
			invariant: "own-data", code: "changed", says: "shop.yaml: clients get another type over gRPC",
		},
		{
			name: "an unhealthy instance gets traffic", data: sickService("0.4"),
			script:    lastNodeGets(inResponse(v1ClientList, `"healthy":false`, `"healthy":true`)),
			invariant: "own-data", code: "changed", says: "service sick: clients get an unhealthy instance as healthy",
		},
		{
			name:      "pushes have other weights",
			script:    lastNodeGets(behaviour.Rewrite{When: `NotifySubscriberRequest`, InServerRequest: true, Old: `"weight":2`, New: `"weight":0`}),
			invariant: "client-apis", code: "closed", says: "a subscriber gets other instances than a query",
		},
		{
			name: "a subscription begins without instances", script: lastNodeGets(inResponse(`SubscribeServiceRequest`, `"hosts":\[.*\]`, `"hosts":[]`)),
			invariant: "client-apis", code: "closed", says: "a subscriber gets other instances than a query",
		},
		{
			name: "a removed instance returns in a freeze", freeze: true,
			before: func(s *site) { s.call("DELETE " + ordersInstance + "127.9.0.1") }, script: upgradeAnd("POST " + ordersInstance + "127.9.0.1"),
			invariant: "own-data", code: "changed", says: "127.9.0.1:9 of orders: it is new",
		},
		{
			name: "a schema file adds an administrator", script: func(s *site) {
				s.upgrade("2.5")
				s.apply("{users: [{name: second, password: nacos}], roles: [{role: ROLE_ADMIN, user: second}]}")
			},
			invariant: "own-data", code: "changed", says: "user second: it is new, and may do everything",
		},
	}

	expectFailures(t, testenv.Some(t, cases, 4))
}

func TestUpgradesThatApplicationsDoNotNoticePass(t *testing.T) {
	testenv.Long(t)
	expectSuccesses(t, []upgradeCase{
		{name: "two of five clients leave", clients: 5, script: func(s *site) { s.setClients(1, 3); s.upgrade("2.5") }, says: "127.9.1.1:5"},
		{
			name: "a job publishes every second", nodes: 3, says: "Republished: 1 of 2 configurations.", script: func(s *site) {
				s.upgrade("2.5")
				s.meanwhile(time.Second, func(count int) {
					s.send(0, api.V1.PublishConfig(api.Config{Namespace: "prod", DataID: "db.yaml"}, fmt.Sprint("count: ", count)).HTTPRequest)
				})
			},
		},
		{
			name: "a deployment rolls all the time", clients: 4, says: "ephemeral instances", script: func(s *site) {
				s.upgrade("2.5")
				s.meanwhile(7*time.Second, func(count int) {
					s.setClients(1+count, 4)
					query := url.Values{"serviceName": {"web"}, "ip": {"127.9.1.1"}, "port": {fmt.Sprint(count)}}
					s.send(0, wire.HTTPRequest{Method: http.MethodDelete, Path: "/v1/ns/instance", Query: query})
				})
			},
		},
		{
			name: "this machine is in a beta", data: "configs: [{dataId: db.yaml, namespace: prod, beta: 127.0.0.1, content: next}]",
			script: upgradeAnd(), says: "2 betas",
		},
		{
			name: "instances in another cluster", from: "3.0", to: "3.0.3", data: zonedService,
			script: func(s *site) { s.upgrade("3.0") }, says: "3 persistent instances",
		},
		{name: "no client needs v1", from: "3.0", unsupported: []string{fixtures.HTTPv1}, script: func(s *site) { s.upgrade("3.2") }, says: "Kept:"},
		{name: "a threshold protects unhealthy instances", data: sickService("0.5"), script: upgradeAnd(), says: "4 persistent instances"},
		{
			name: "a new user with a new role", says: "new: user bob",
			script: upgradeAnd("POST /v1/auth/users?username=bob&password=x", "POST /v1/auth/roles?role=ops&username=bob"),
		},
		{name: "a freeze is kept", freeze: true, from: "2.5", clients: 2, script: func(s *site) { s.upgrade("3.0") }, says: "Kept:"},
		{
			name: "a role gets another name", says: "Kept:", script: upgradeAnd(
				"POST /v1/auth/roles?role=readers&username=alice", "POST /v1/auth/permissions?role=readers&resource=prod:*:*&action=r",
				"DELETE /v1/auth/permissions?role=dev&resource=prod:*:*&action=r", "DELETE /v1/auth/roles?role=dev&username=alice"),
		},
		{
			name: "a gateway changes contents as it did before", says: "The cluster had problems before the upgrade",
			before: func(s *site) { s.replace(0, time.Second, rewriting("2.0", inResponse(v1ClientRead, `first`, "FIRST"))) },
			script: lastNodeGets(inResponse(v1ClientRead, `first`, "FIRST")),
		},
	})
}

func TestNoChangedItemIsCalledKept(t *testing.T) {
	t.Parallel()
	report := inOneLine(upgradeCase{script: upgradeAnd("POST " + appConfig + "&content=second")}.run(t))
	if !strings.Contains(report, "Republished: 1 of 2 configurations. Kept: 2 persistent instances, 1 configuration,") {
		t.Error(report)
	}
}

func TestAListenerLearnsOnlyFromNotifications(t *testing.T) {
	t.Parallel()
	run := upgradeCase{writes: true, script: lastNodeGets(inResponse(`^POST \S*/listener`, `\S+%01`, ""))}.run(t)
	expectVerdict(t, run, "listeners", reports.Fail, "stale")
}
