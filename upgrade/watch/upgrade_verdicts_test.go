package watch_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// upgradeAnd returns a script that upgrades to 2.5, and then sends some writes.
func upgradeAnd(requests ...string) func(*site) {
	return func(s *site) {
		s.upgrade("2.5")
		for _, r := range requests {
			s.call(r)
		}
	}
}

const (
	ordersInstance = "/v1/ns/instance?serviceName=orders&ephemeral=false&port=9&ip="
	appConfig      = "/v1/cs/configs?dataId=app.yaml&group=DEFAULT_GROUP"

	encryptedConfig  = "configs: [{dataId: cipher-aes-db, content: Q0lQSEVS, encryptedDataKey: KEY123}]"
	publishEncrypted = "POST /v1/cs/configs?dataId=cipher-aes-db&group=DEFAULT_GROUP"
)

func permissionOn(resource string) string {
	return `permissions: [{role: dev, resource: "` + resource + `", action: r}]`
}

func TestBadUpgradesFail(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "nothing", writes: true,
			script: func(*site) {}, invariant: "upgraded", code: "not-upgraded", says: "2.0.4 → 2.0.4, 0 of 1 node.",
		},
		{
			name: "the old version again", script: func(s *site) { s.upgrade("2.0") },
			invariant: "upgraded", code: "not-upgraded", says: "name it with --to",
		},
		{
			name: "another version", to: "3.0.3", script: upgradeAnd(),
			invariant: "upgraded", code: "other-version", says: "no node has version 3.0.3",
		},
		{
			name: "one node of three", nodes: 3, script: func(s *site) { s.replace(1, time.Second, refserver.WithLine("2.5")) },
			invariant: "upgraded", code: "partial", says: "2.0.4 → 2.0.4 and 2.5.1, 1 of 3 nodes.",
		},
		{
			name: "the server stays down", script: func(s *site) { s.check(s.Servers().Stop(0)) },
			invariant: "upgraded", code: "down", says: "Naming is down at all nodes",
		},
		{
			name: "no majority for Raft", nodes: 3,
			script:    func(s *site) { s.upgrade("2.5"); s.Servers().Partition(0); s.Servers().Partition(1) },
			invariant: "raft-groups", code: "stopped", says: "has no leader",
		},
		{
			name: "an instance is lost", writes: true, script: upgradeAnd("DELETE " + ordersInstance + "127.9.0.2"),
			invariant: "own-data", code: "lost", says: "Lost: 1 of 2 persistent instances.",
		},
		{
			name: "a disabled instance is enabled", script: upgradeAnd("PUT " + ordersInstance + "127.9.0.2&enabled=true"),
			invariant: "own-data", code: "changed", says: "enabled was false",
		},
		{
			name: "a threshold is reset", script: upgradeAnd("PUT /v1/ns/service?serviceName=orders&protectThreshold=0"),
			invariant: "own-data", code: "lost", says: "service settings of orders",
		},
		{
			name: "a health check is reset",
			script: upgradeAnd("PUT /v1/ns/cluster?serviceName=orders&clusterName=DEFAULT&checkPort=80" +
				`&useInstancePort4Check=true&healthChecker={"type":"TCP"}`),
			invariant: "own-data", code: "lost", says: "cluster setting DEFAULT of orders",
		},
		{
			name: "a configuration is deleted", script: upgradeAnd("DELETE /v1/cs/configs?dataId=db.yaml&group=DEFAULT_GROUP&tenant=prod"),
			invariant: "own-data", code: "lost", says: "db.yaml in prod: the configuration history says that it was deleted by",
		},
		{
			name: "a beta is lost", script: upgradeAnd("DELETE " + appConfig + "&beta=true"),
			invariant: "own-data", code: "lost", says: "Lost: 1 of 1 beta.",
		},
		{
			name: "an old backup", script: func(s *site) {
				s.check(s.Servers().Stop(0))
				s.check(s.Servers().Erase(0))
				s.check(s.Servers().Replace(0, refserver.WithLine("2.5")))
				s.check(s.Servers().Start(s.ctx, 0))
				s.apply(strings.ReplaceAll(ownData, "content: first", "content: older"))
			},
			invariant: "own-data", code: "changed", says: "app.yaml: content differs",
		},
		{
			name: "a namespace is lost", script: upgradeAnd("DELETE /v1/console/namespaces?namespaceId=prod"),
			invariant: "own-data", code: "lost", says: "Lost: 1 of 1 namespace.",
		},
		{
			name: "a user is lost", script: upgradeAnd("DELETE /v1/auth/users?username=alice"),
			invariant: "own-data", code: "lost", says: "user alice",
		},
		{
			name: "a permission is lost", script: upgradeAnd("DELETE /v1/auth/permissions?role=dev&resource=prod:*:*&action=r"),
			invariant: "own-data", code: "lost", says: "permission r on prod:*:* of dev",
		},
		{
			name: "a permission that granted nothing grants the default namespace", from: "2.5", data: permissionOn("public:*:*"),
			script:    func(s *site) { s.upgrade("3.0") },
			invariant: "own-data", code: "changed", says: "permission r on public:*:* of dev: it grants more on 3.0.3 than on 2.5.1",
		},
		{
			name: "a permission no longer grants the default namespace", data: permissionOn("public:*:*"), script: upgradeAnd(),
			invariant: "own-data", code: "changed", says: "it grants less on 2.5.1 than on 2.0.4: services of the default namespace",
		},
		{
			name: "a script publishes a cipher text without its data key", from: "2.2", data: encryptedConfig,
			script:    upgradeAnd(publishEncrypted + "&content=Q0lQSEVS"),
			invariant: "own-data", code: "changed", says: "cipher-aes-db: its data key is missing",
		},
		{
			name: "a downgrade to a release without data keys", from: "2.5", data: encryptedConfig, script: func(s *site) { s.upgrade("2.0") },
			invariant: "own-data", code: "changed", says: "cipher-aes-db: its data key is missing",
		},
		{
			name: "half of the clients stay away", clients: 6, script: func(s *site) { s.upgrade("2.5"); s.setClients(1, 3) },
			invariant: "own-data", code: "changed", says: "Lost: 3 of 6 ephemeral instances.",
		},
		{
			name: "the database lacks a column", script: func(s *site) { s.upgrade("2.5", failing(500, "search=accurate&tenant")) },
			invariant: "own-data", code: "unreadable", says: "no longer show configurations",
		},
		{
			name: "a switch is reset", script: upgradeAnd("PUT /v1/ns/operator/switches?entry=pushCacheMillis&value=10000"),
			invariant: "switches", code: "lost", says: "pushCacheMillis: 20000 before",
		},
		{
			name: "a switch of one node differs", nodes: 3, script: func(s *site) {
				s.upgrade("2.5")
				s.send(2, api.V1.SetSwitch("pushEnabled", "false").HTTPRequest)
			},
			invariant: "switches", code: "disagree", says: "switch pushEnabled",
		},
		{
			name: "authentication is off", login: true,
			script:    func(s *site) { s.upgrade("2.5", refserver.WithAuthentication(refserver.Authentication{})) },
			invariant: "authentication", code: "changed", says: "result was refused, is allowed",
		},
		{
			name: "clients need a login", script: func(s *site) { s.upgrade("2.5", protected()) },
			invariant: "authentication", code: "changed", says: "result was allowed, is refused",
		},
		{
			name: "the jump from 1.4 to 2.5", from: "1.4", nodes: 3, script: upgradeAnd(),
			invariant: "own-data", code: "lost", says: "1.4.8 → 2.5.1, 3 of 3 nodes. Lost: 2 of 2 persistent instances",
		},
		{
			name: "a single server leaves 1.4", writes: true, from: "1.4", script: func(s *site) { s.upgrade("2.0") },
			invariant: "upgrade-mode", code: "one-model", says: "public##DEFAULT_GROUP@@orders",
		},
		{
			name: "the nodes never switch", from: "1.4", nodes: 3, script: func(s *site) {
				b, _ := behaviour.ForLine("2.0")
				b.Upgrade.BecomesReady = false
				for node := range 3 {
					s.replace(node, time.Second, refserver.WithBehaviour(b))
				}
			},
			invariant: "upgrade-mode", code: "1x-mode", says: "Still in 1.x mode: 3 of 3.",
		},
		{
			name: "gRPC does not work after 1.4", from: "1.4", nodes: 3,
			script:    func(s *site) { s.upgrade("2.0", failing(http.StatusInternalServerError, "ServiceQueryRequest")) },
			invariant: "availability", code: "unavailable", says: "over gRPC",
		},
	}

	expectFailures(t, oneForEachInvariant(t, cases))
}

// oneForEachInvariant returns a sample in which each invariant of the cases fails, or all cases without -short.
func oneForEachInvariant(t *testing.T, cases []upgradeCase) (sample []upgradeCase) {
	groups := map[string][]upgradeCase{}
	for _, c := range cases {
		groups[c.invariant] = append(groups[c.invariant], c)
	}

	for _, group := range groups {
		sample = append(sample, testenv.Some(t, group, 1)...)
	}
	return sample
}

func expectFailures(t *testing.T, cases []upgradeCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			run, seen := c.runWithProgress(t)
			expectVerdict(t, run, c.invariant, reports.Fail, c.code)
			isAboutDataOrAPIs := slices.Contains([]string{"own-data", "switches", "client-apis", "tokens"}, c.invariant)
			if isAboutDataOrAPIs && !c.isSlowToRead && (seen.failure == "" || seen.failureAfter > time.Minute) {
				t.Errorf("expected a line with the failure within a minute, found %q after %s", seen.failure, seen.failureAfter)
			}
			if run.Exit != reports.ExitFailed || !strings.Contains(inOneLine(run), c.says) {
				t.Errorf("expected the exit code 1 and %q, found:\n%s", c.says, console(run))
			}
		})
	}
}

func TestHarmlessUpgradesPass(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "a single server", writes: true,
			script: upgradeAnd(), says: "2.0.4 → 2.5.1, 1 of 1 node. Kept: 2 persistent instances, 2 configurations",
		},
		{
			name: "to 3.0, which spells the default namespace", writes: true, from: "2.5",
			script: func(s *site) { s.upgrade("3.0") }, says: "2.5.1 → 3.0.3",
		},
		{
			name: "a permission for the default namespace", from: "2.5", data: permissionOn(":*:*"),
			script: func(s *site) { s.upgrade("3.0") }, says: "2 permissions",
		},
		{
			name: "an encrypted configuration", from: "2.5", data: encryptedConfig,
			script: func(s *site) { s.upgrade("3.0") }, says: "3 configurations",
		},
		{
			name: "a client encrypts another content", from: "2.2", data: encryptedConfig,
			script: upgradeAnd(publishEncrypted + "&content=TkVX&encryptedDataKey=KEY456"), says: "has published it meanwhile",
		},
		{name: "the line of --to", to: "2.5", script: upgradeAnd(), says: "1 of 1 node."},
		{name: "with a login", from: "2.5", login: true, script: func(s *site) { s.upgrade("3.0") }, says: "2 users"},
		{name: "a cluster", nodes: 3, clients: 3, script: upgradeAnd(), says: "Naming had no outage, or one of less than 3 s over HTTP and less than 9 s over gRPC."},
		{
			name: "a cluster leaves 1.4", writes: true, from: "1.4", nodes: 3, clients: 2, script: func(s *site) { s.upgrade("2.0") },
			says: "Double write is still on.",
		},
		{
			name: "a rollback to 1.4", writes: true, from: "1.4", nodes: 3, to: "1.4.8",
			script: func(s *site) { s.upgrade("2.0"); time.Sleep(30 * time.Second); s.upgrade("1.4") }, says: "1.4.8 → 1.4.8, 3 of 3 nodes.",
		},
		{
			name: "a rollback", writes: true, to: "2.0.4",
			script: func(s *site) { s.upgrade("2.5"); s.upgrade("2.0") }, says: "2.0.4 → 2.0.4, 1 of 1",
		},
		{name: "a downgrade", from: "2.5", script: func(s *site) { s.upgrade("2.0") }, says: "2.5.1 → 2.0.4, 1 of 1"},
		{
			name: "a slow node", nodes: 3, script: func(s *site) {
				for node, down := range []time.Duration{time.Second, 4 * time.Minute, time.Second} {
					s.replace(node, down, refserver.WithLine("2.5"))
				}
			},
			says: "3 of 3 nodes.",
		},
		{
			name: "a long outage", writes: true, clients: 2, script: func(s *site) { s.replace(0, 90*time.Second, refserver.WithLine("2.5")) },
			says: "Naming was down for 9",
		},
		{name: "instances move", clients: 3, script: func(s *site) { s.upgrade("2.5"); s.setClients(100, 3) }, says: "3 ephemeral instances"},
		{name: "more clients", clients: 1, script: func(s *site) { s.upgrade("2.5"); s.setClients(1, 4) }, says: "1 before, 4 now"},
		{
			name: "one client of twelve leaves", clients: 12,
			script: func(s *site) { s.upgrade("2.5"); s.setClients(1, 11) }, says: "12 before, 11 now",
		},
		{
			name: "a publication before the stop", script: func(s *site) {
				s.call("POST /v1/cs/configs?dataId=db.yaml&group=DEFAULT_GROUP&tenant=prod&content=second")
				s.upgrade("2.5")
			},
			says: "has published it meanwhile",
		},
		{
			name: "two publications", script: upgradeAnd("POST "+appConfig+"&content=second", "POST "+appConfig+"&content=third"),
			says: "has published it meanwhile",
		},
		{name: "another type", script: upgradeAnd("POST " + appConfig + "&content=first&type=yaml"), says: "type was the default, is yaml"},
		{
			name: "a beta is released", script: upgradeAnd("POST "+appConfig+"&content=next", "DELETE "+appConfig+"&beta=true"),
			says: "beta app.yaml: a client has released it meanwhile",
		},
		{
			name:   "a new configuration",
			script: upgradeAnd("POST /v1/cs/configs?dataId=new&group=G&content=x"), says: "new: configuration G@@new",
		},
		{name: "a new instance", script: upgradeAnd("POST " + ordersInstance + "127.9.0.3"), says: "new: persistent instance 127.9.0.3:9"},
		{
			name: "an instance is registered again", says: "Kept: 2 persistent instances",
			script: upgradeAnd("DELETE "+ordersInstance+"127.9.0.1", "POST "+ordersInstance+"127.9.0.1&weight=2"),
		},
		{
			name: "2.0 lists the instances as ephemeral after a change", from: "2.5", says: "Kept: 2 persistent instances",
			script: func(s *site) { s.upgrade("2.0"); s.call("PUT " + ordersInstance + "127.9.0.1&weight=2") },
		},
		{name: "double write is closed", script: func(s *site) {
			s.call("PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false")
			s.upgrade("2.5")
		}, says: "1 switch."},
	}

	expectSuccesses(t, testenv.Some(t, cases, 4))
}

func expectSuccesses(t *testing.T, cases []upgradeCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			run, seen := c.runWithProgress(t)
			if run.Exit != reports.ExitExpected || !strings.Contains(inOneLine(run), c.says) {
				t.Errorf("expected the exit code 0 and %q, found:\n%s", c.says, console(run))
			}
			if seen.failure != "" {
				t.Errorf("expected no line with a failure, found %q", seen.failure)
			}
		})
	}
}

func TestDataThatCannotBeReadDoesNotPass(t *testing.T) {
	t.Parallel()
	run := upgradeCase{script: func(s *site) { s.upgrade("2.5", failing(http.StatusForbidden, "/auth/users")) }}.run(t)
	expectVerdict(t, run, "own-data", reports.Inconclusive, "unread")
}

func TestAReadOnlyRunWritesNothing(t *testing.T) {
	t.Parallel()
	watch := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		reads := []string{
			"GET ", "ServerCheckRequest", "HealthCheckRequest", "ConnectionSetupRequest", "ServiceQueryRequest", "ConfigQueryRequest",
			"POST /nacos/v1/cs/configs/listener", "ConfigBatchListenRequest", "SubscribeServiceRequest", "ServiceListRequest",
		}
		if !slices.ContainsFunc(reads, func(prefix string) bool { return strings.HasPrefix(r.Operation, prefix) }) {
			t.Errorf("expected only reads, found %s?%s", r.Operation, r.Query)
		}
		return nil
	})
	run := upgradeCase{servers: []refserver.Option{watch}, script: upgradeAnd()}.run(t)
	if run.Exit != reports.ExitExpected || !strings.Contains(inOneLine(run), "does not show that the servers accept writes") {
		t.Error(console(run))
	}
}
