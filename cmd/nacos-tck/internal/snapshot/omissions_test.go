//go:build !race

package snapshot

import (
	"maps"
	"path/filepath"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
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

// likeNull matches the omissions that nobody can tell from a value that is null, because Nacos leaves such a value out,
// or because the answer has no other null.
var likeNull = regexp.MustCompile(`healthChecker\.(path|headers|expectedResponseCode|user|pwd|cmd)$|selector\.expression$|namespaceDesc$`)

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
		onEachFailure(t, 10, func(t *testing.T, p *proxy) {
			s := newSite(t)
			s.start("old", line, allFields)
			s.nodes["old"] = p.before(t, string(line), s.nodes["old"])

			saved, code := s.save("old")

			// A refusal or a closed route is a true answer to the reads without a login.
			items := saved.Items()
			maps.DeleteFunc(items, func(key snapshot.Key, _ snapshot.Item) bool { return key.Kind == snapshot.Access })
			if p.isHealthy() {
				whole = items
				s.Expect(code).To(BeZero(), s.out.String)
			}
			if code == 0 && !likeNull.MatchString(p.failure.how) {
				s.Expect(items).To(Equal(whole))
			}
		})
	}
}
