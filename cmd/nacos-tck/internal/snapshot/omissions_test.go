//go:build !race

package snapshot

import (
	"maps"
	"net/http"
	"path/filepath"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/test/failing"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
)

// allFields has another value than the default in each field.
const allFields = `
namespaces: [{id: prod, name: Production, description: live}]
services:
  - name: db
    protectThreshold: 0.3
    metadata: {owner: a}
    selector: {type: label, expression: "CONSUMER.label.A = PROVIDER.label.A"}
    clusters:
      - {name: DEFAULT, checker: {type: NONE}, metadata: {zone: a}}
      - {name: web, checker: {type: HTTP, path: /up, headers: "A:b", expectedCode: 204}, checkPort: 81, useInstancePort: false}
      - {name: sql, checker: {type: MYSQL, user: u, password: p, command: select 1}}
    instances:
      - {ip: 127.9.0.1, port: 9, weight: 2, metadata: {a: b}}
      - {ip: 127.9.0.2, port: 9, enabled: false, healthy: false}
      - {ip: 127.9.0.3, port: 9, cluster: web, healthy: false}
      - {ip: 127.9.0.4, port: 9, cluster: sql, healthy: false}
  - {name: stray, group: G, namespace: unlisted, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.6, port: 9}]}
configs:
  - {dataId: a, content: "a: b", type: yaml, appName: shop, desc: d, tags: [t], use: u, effect: e, schema: s}
  - {dataId: a, beta: 127.9.9.9, content: next, appName: shop}
  - {dataId: cipher-aes-b, group: G, namespace: nowhere, content: x, encryptedDataKey: k}
users: [{name: alice, passwordHash: ` + hash + `}]
roles: [{role: dev, user: alice}]
permissions: [{role: dev, resource: "prod:*:*", action: r}]
switches: [{entry: pushCacheMillis, value: "20000"}]`

func (s *site) save(name string) (saved snapshot.Snapshot, code int) {
	file := filepath.Join(s.t.TempDir(), "saved.yaml")
	code = exit.Code(s.command.Save(s.t.Context(), name, file))
	saved, err := snapshot.Read(file)
	s.Expect(err).To(Succeed())

	return saved, code
}

func TestASnapshotThatCountsAsWholeHasAllValues(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.5", "3.2"} {
		var whole snapshot.Items
		onEachFailure(t, 10, func(t *testing.T, p *failing.Proxy) {
			s := newSite(t)
			s.start("old", line, allFields)
			s.nodes["old"] = p.Before(t, string(line), s.nodes["old"])

			saved, code := s.save("old")

			// A refusal or a closed route is a true answer to the reads without a login.
			items := saved.Items()
			maps.DeleteFunc(items, func(key snapshot.Key, _ snapshot.Item) bool { return key.Kind == snapshot.Access })
			if p.IsHealthy() {
				whole = items
				s.Expect(code).To(BeZero(), s.out.String)
			}
			if code == 0 {
				s.Expect(items).To(Equal(whole))
			}
		})
	}
}

// rewriting changes the answers of a server.
func rewriting(line behaviour.Line, old, replacement string) refserver.Option {
	b, _ := behaviour.ForLine(line)
	b.Mutation.Rewrites = []behaviour.Rewrite{{When: "^GET", InResponse: true, Old: old, New: replacement}}

	return refserver.WithBehaviour(b)
}

// withoutRaft is a single server that has returned with another address.
func withoutRaft(line behaviour.Line) refserver.Option {
	return rewriting(line, `"raftMetaData"`, `"other"`)
}

func TestNoFailureHidesThatRaftHasNeverStarted(t *testing.T) {
	for _, line := range []behaviour.Line{"2.0", "2.5", "3.2"} {
		onEachFailure(t, 5, func(t *testing.T, p *failing.Proxy) {
			s := newSite(t)
			s.start("old", line, configs("a"), withoutRaft(line))
			s.nodes["old"] = p.Before(t, string(line), s.nodes["old"])

			_, code := s.save("old")

			s.Expect(code).To(Equal(reports.ExitInconclusive), s.out.String)
			if p.IsHealthy() {
				s.Expect(s.out.String()).To(ContainSubstring("after a change of its IP address"))
			}
		})
	}
}

func TestInstancesOfAGroupThatMayNotWorkAreNotDeleted(t *testing.T) {
	const kept = "{name: a, instances: [{ip: 127.9.0.1, port: 9}, {ip: 127.9.0.2, port: 9}]}"

	for _, hidden := range []refserver.Option{
		withoutRaft("2.5"), rewriting("2.5", "naming_persistent_service_v2", "other"), answering("/core/cluster/", http.StatusNotFound, ""),
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			old := s.start("old", "2.5", "services: ["+kept+", {name: b, instances: [{ip: 127.9.0.3, port: 9}]}]")
			s.start("new", "2.5", "{}")
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)

			old.Close()
			s.start("old", "2.5", "services: ["+kept+"]", hidden, refserver.WithPort(8848))
			s.command.HealthyInstances = restore.Delete
			s.command.IsSameSource = true

			s.Expect(s.copyAll()).To(Equal(reports.ExitInconclusive), s.out.String)
			s.Expect(s.itemsOf(s.nodes["new"])).To(HaveKey(HaveField("Member", "127.9.0.3:9")))
			s.Expect(s.cutover().Unread).To(ContainElement(ContainSubstring("Raft group")))
		})
	}
}

func TestASingleServerMayLoseTheReportOfOneGroup(t *testing.T) {
	for lost, code := range map[string]int{
		`naming_persistent_service"`: 0, "naming_instance_metadata": 0, "naming_service_metadata": 0,
		"naming_persistent_service_v2": 2, "naming_(service|instance)_metadata": 2,
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", "2.5", configs("a"), rewriting("2.5", lost, "other_${0}"))

			_, found := s.save("old")

			s.Expect(found).To(Equal(code), lost)
		})
	}
}

func TestAServerForConfigurationsNeedsNoGroupsOfNaming(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		state := answering("/server/state", http.StatusOK, `{"version":"2.5.1","startup_mode":"standalone","function_mode":"config"}`)
		s.start("old", "2.5", configs("a"), withoutRaft("2.5"), state)

		_, code := s.save("old")

		s.Expect(code).To(BeZero(), s.out.String)
		s.Expect(members.StoppedGroups(t.Context(), []wire.HTTPOptions{s.nodes["old"].HTTPOptions()})).To(BeEmpty())
	})
}
