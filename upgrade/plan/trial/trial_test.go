package trial

import (
	"context"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

const ordinary = `
namespaces: [{id: prod, name: 生产, description: live}]
users: [{name: app}]
roles: [{role: reader, user: app}]
switches: [{entry: pushCacheMillis, value: "20000"}]
`

// planFor returns the findings about the data as lines.
func planFor(ctx context.Context, t *testing.T, from, to, data string, home *plan.Home) (lines string, err error) {
	about := fmt.Sprintf("snapshot: {time: now, format: 2, nodes: [{address: a, version: %s}]}\n", from)
	s, err := seed.Parse("data.yaml", []byte(about+ordinary+data), nil)
	if err != nil {
		t.Fatal(err)
	}
	old, _ := plan.ParseRelease(from)
	next, _ := plan.ParseRelease(to)
	p, err := Plan(ctx, plan.Deployment{Data: &snapshot.Snapshot{Seed: s}, Home: home}, old, next)
	for _, f := range p.Findings {
		if strings.HasPrefix(f.ID, "data-") && f.ID != "data-warmup" {
			lines += fmt.Sprintf("%s at %s: %s %s\n", f.Level, p.Steps[f.Step-1].To, f.Evidence, f.Next)
		}
	}
	for _, text := range p.NotExamined {
		if strings.Contains(text, "your data") {
			lines += text + "\n"
		}
	}
	return lines, err
}

func TestUnusualDataThatAllReleasesTakeHasNoFinding(t *testing.T) {
	NewWithT(t).Expect(planFor(t.Context(), t, "1.4.8", "3.2.2", `
permissions: [{role: reader, resource: ":*:*", action: r}, {role: reader, resource: "prod:G:*", action: rw}]
services:
  - {name: "providers:a.B:1.0:", ephemeral: true, protectThreshold: 0.5, instances: [{ip: "::1", port: 9, metadata: {k: 订单}}]}
  - {name: db, clusters: [{name: DEFAULT, checker: {type: MYSQL, user: u}}], instances: [{ip: db.local, port: 9, enabled: false}]}
  - {name: empty, protectThreshold: 0.5}
configs:
  - {dataId: a.yaml, namespace: prod, tags: [x], use: y, contentHash: "sha256:00"}
  - {dataId: a.yaml, namespace: prod, beta: 127.0.0.9, content: "名"}
  - {dataId: imported, type: toml, content: x}
`, nil)).To(BeEmpty())
}

func TestEachItemIsNamedAtTheFirstStopThatTreatsItDifferently(t *testing.T) {
	g := NewWithT(t)
	found, err := planFor(t.Context(), t, "1.4.8", "3.2.2", `
permissions: [{role: reader, resource: "public:*:*", action: rw}]
services:
  - {name: mixed, ephemeralInstances: 1, instances: [{ip: 127.0.0.9, port: 9}]}
  - name: wordy
    ephemeral: true
    instances: [{ip: 127.0.0.8, port: 9}, {ip: 127.0.0.9, port: 9, metadata: {k: `+strings.Repeat("x", 2000)+`}}]
configs:
  - {dataId: 订单, content: x}
  - {dataId: twin, content: x}
  - {dataId: twin, tenantPublic: true, content: y}
  - {dataId: tagged, tags: [a], content: x}
  - {dataId: Tagged, content: x}
`, nil)
	g.Expect(err).To(Succeed())
	for _, pattern := range []string{
		`problem at 2.0.4: service mixed: .* cannot have both`,
		`problem at 2.0.4: permission rw on public:\*:\* of reader: it grants more`,
		`problem at 3.2.2: permission rw on public:\*:\* of reader: it grants more .*configurations`,
		`problem at 2.5.1: .*service wordy: Param 'Metadata'.*nacos.core.param.check.enabled`,
		`problem at 2.5.1: .*configuration 订单: Param 'dataId'`,
		`note at 2.5.1: configuration twin in the tenant "public"`,
		`problem at 3.2.2: configuration twin Delete`,
		`note at 3.2.2: configuration tagged .*--update`,
		`note at 3.2.2: configuration Tagged and configuration tagged`,
	} {
		g.Expect(found).To(MatchRegexp(pattern))
	}
	g.Expect(strings.Count(found, "订单")).To(Equal(1), found)
}

func TestNamesAreNoProblemIfTheirCheckIsOff(t *testing.T) {
	const data = "services: [{name: 订单, instances: [{ip: 127.0.0.9, port: 9}]}]"
	g := NewWithT(t)
	g.Expect(planFor(t.Context(), t, "2.2.3", "2.5.1", data, nil)).To(ContainSubstring("service 订单"))
	off := &plan.Home{Properties: map[string]string{"nacos.core.param.check.enabled": "false"}}
	g.Expect(planFor(t.Context(), t, "2.2.3", "2.5.1", data, off)).To(BeEmpty())
}

func TestEveryVersionHasAServerForTheTrial(t *testing.T) {
	g := NewWithT(t)
	// Nacos checks names since 2.3.0.
	checksNames := map[string]bool{"1.4": false, "2.1": false, "2.2": false, "2.3": true, "2.5": true, "3.1": true, "3.9.0": true}
	for _, r := range release.All() {
		checksNames[r.Version] = release.Compare(r.Version, "2.3.0") >= 0
	}
	for version, checks := range checksNames {
		b, err := behaviourOf(version)
		g.Expect(err).To(Succeed(), version)
		g.Expect(b.HTTP.ChecksParameters).To(Equal(checks), version)
	}
}

func TestAnInterruptedTrialGivesNoPlan(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := planFor(ctx, t, "2.2.3", "2.5.1", "", nil)
	NewWithT(t).Expect(err).To(MatchError(context.Canceled))
}
