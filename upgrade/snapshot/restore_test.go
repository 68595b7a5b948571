package snapshot_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

func planOf(t *testing.T, wanted snapshot.Snapshot, nodes []*fixtures.Target, o restore.Options) *restore.Plan {
	t.Helper()
	plan, err := restore.NewPlan(t.Context(), wanted, nodes, o)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func TestUpdatePutsBackWhatWasDroppedAndReplacesNoValue(t *testing.T) {
	// What is between < and > is dropped.
	const state = `
namespaces: [{id: prod, name: prod<, description: live>}]
services:
  - name: db
    protectThreshold: 0.5
    <metadata: {k: v}>
    clusters: [{name: DEFAULT, checker: {type: NONE}<, metadata: {k: v}>}]
    instances: [{ip: 127.0.0.9, port: 9<, weight: 2, healthy: false>}]
  - {name: web, ephemeral: true, instances: [{ip: 127.0.0.9, port: 9, metadata: {k: v}<, enabled: false>}]}
configs:
  - {dataId: a, content: x, desc: d<, tags: [t], type: yaml>}
  - {dataId: edited, content: x<y, tags: [t]>}
`
	for _, line := range []behaviour.Line{"1.4", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			whole := strings.NewReplacer("<", "", ">", "").Replace(state)
			wanted := take(t, start(t, line, parse(t, whole)), capture.Options{Skip: isBuiltIn})
			nodes := start(t, line, parse(t, regexp.MustCompile("<.*>").ReplaceAllString(state, "")))

			plan := planOf(t, wanted, nodes, restore.Options{})
			g.Expect(plan.Steps).To(BeEmpty())
			g.Expect(strings.Count(plan.Text(), "--update puts that back")).To(Equal(6), plan.Text())

			plan = planOf(t, wanted, nodes, restore.Options{Update: true})
			g.Expect(plan.Text()).To(ContainSubstring("update     configuration a: put back tags, type"))
			g.Expect(plan.Apply(t.Context())).To(Succeed(), "line %s", line)
			g.Expect(planOf(t, wanted, nodes, restore.Options{}).Text()).To(Equal("keep       configuration edited: content differs; tags was t, is the default\n"))
		})
	}
}

func TestLargeContentsAreRestored(t *testing.T) {
	const maxForm = 2 << 20 // of Tomcat
	for _, c := range []struct {
		line    behaviour.Line
		content string
	}{{"1.4", strings.Repeat("名", maxForm/8)}, {"2.5", strings.Repeat("x", maxForm)}} {
		synctest.Test(t, func(t *testing.T) {
			wanted := snapshot.Snapshot{Seed: seed.Seed{Configs: []seed.Config{{DataID: "a", Type: new("yaml"), Content: c.content}}}}
			nodes := start(t, c.line, snapshot.Snapshot{})
			NewWithT(t).Expect(planOf(t, wanted, nodes, restore.Options{}).Apply(t.Context())).To(Succeed())
			NewWithT(t).Expect(compare.Snapshots(wanted, take(t, nodes, capture.Options{})).Kept()[snapshot.Config]).To(Equal(1))
		})
	}
}

func numberedConfigs(prefix string, count int) (s snapshot.Snapshot) {
	for n := range count {
		s.Configs = append(s.Configs, seed.Config{DataID: fmt.Sprint(prefix, n), Content: "x"})
	}
	return s
}

func TestRestoreGoesOnAfterManyRefusals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		wanted := numberedConfigs("订单", 12)
		wanted.Configs = append(wanted.Configs, seed.Config{DataID: "last", Content: "x"}, seed.Config{Namespace: "null", DataID: "last", Content: "y"})
		nodes := start(t, "2.5", snapshot.Snapshot{})
		unfinished, _ := errors.AsType[*restore.Unfinished](planOf(t, wanted, nodes, restore.Options{}).Apply(t.Context()))
		g.Expect(unfinished.Problems).To(HaveLen(12))
		g.Expect(take(t, nodes, capture.Options{Contents: true}).Configs).To(ConsistOf(seed.Config{DataID: "last", Content: "x", Tags: []string{}}))
	})
}

func TestAnInterruptedRestoreSaysWhatWasWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		nodes := start(t, "2.5", snapshot.Snapshot{}, filter(func(request string) int {
			if strings.Contains(request, "dataId=c3") {
				interrupt()
			}
			return 0
		}))
		NewWithT(t).Expect(planOf(t, numberedConfigs("c", 5), nodes, restore.Options{}).Apply(ctx)).To(MatchError(
			"interrupted: 3 of 5 items are written, in the order of the plan up to configuration c2; it is safe to repeat this command"))
	})
}

func TestStatementsPutBackHashesAndAdministrators(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hash := "$2a$04$" + strings.Repeat(".", 53)
		same := seed.User{Name: "same", PasswordHash: hash}
		wanted := snapshot.Snapshot{Seed: seed.Seed{
			Users: []seed.User{same, {Name: "o'neil", PasswordHash: hash}, {Name: `\'`, PasswordHash: hash}},
			Roles: []seed.Role{{Role: seed.AdministratorRole, User: "same"}},
		}}
		nodes := start(t, "2.5", snapshot.Snapshot{Seed: seed.Seed{Users: []seed.User{same}}})
		NewWithT(t).Expect(planOf(t, wanted, nodes, restore.Options{}).Statements).To(Equal([]string{
			"UPDATE users SET password = '" + hash + "' WHERE username = 'o''neil';",
			"UPDATE users SET password = '" + hash + "' WHERE username = X'5c27';",
			"INSERT INTO roles (username, role) VALUES ('same', 'ROLE_ADMIN');",
		}))
	})
}

func TestOnlyTestDataIsLeftOutAndNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		name := "tck-chaos-" + redact.TestID(1)
		all := parse(t, `
namespaces: [{id: `+name+`, name: a}, {id: tck-config, name: b}]
services: [{name: TCK-rates-20241231, instances: [{ip: 127.0.0.9, port: 9}]}]
configs:
  - {dataId: tck-billing-20250101.yaml, content: x}
  - {dataId: nacos-tck-results, namespace: tck-config, content: x}
  - {dataId: b, group: `+name+`, content: x}`)

		for _, s := range []snapshot.Snapshot{all.Without(redact.IsOfTests), take(t, start(t, "2.5", all), capture.Options{Skip: redact.IsOfTests})} {
			g.Expect(s.Skipped).To(Equal([]string{name, name}))
			g.Expect(s.Text()).To(ContainSubstring("1 persistent instance, 2 configurations, 1 namespace, 1 service"))
		}
	})
}

func TestARefusalWithStatus500IsNotRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		wanted := numberedConfigs("a b", 120)
		plan := planOf(t, wanted, start(t, "1.4", snapshot.Snapshot{}), restore.Options{})
		began := time.Now()
		unfinished, isUnfinished := errors.AsType[*restore.Unfinished](plan.Apply(t.Context()))
		g.Expect(isUnfinished).To(BeTrue())
		g.Expect(unfinished.Problems).To(HaveLen(120))
		g.Expect(unfinished.Problems[0].Refusal).To(ContainSubstring("status 500 caused: invalid dataId"))
		g.Expect(time.Since(began)).To(BeNumerically("<", client.ReplicationTime))
	})
}

func TestClustersOfARefusedServiceAreNotRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var wanted snapshot.Snapshot
		for n := range 20 {
			wanted.Services = append(wanted.Services, seed.Service{
				Name:      fmt.Sprint("订单", n),
				Clusters:  []seed.Cluster{{Name: "a", Checker: seed.Checker{Type: "NONE"}}},
				Instances: []seed.Instance{{IP: "127.0.0.1", Port: 80, Cluster: "a"}},
			})
		}
		plan := planOf(t, wanted, start(t, "1.4", snapshot.Snapshot{}), restore.Options{})
		began := time.Now()
		unfinished, _ := errors.AsType[*restore.Unfinished](plan.Apply(t.Context()))
		g.Expect(unfinished.Problems).To(HaveLen(40))
		g.Expect(time.Since(began)).To(BeNumerically("<", 3*client.ReplicationTime))
	})
}

func TestAValueThatTheDatabaseOf1xRefusesIsExplained(t *testing.T) {
	// Nacos 1.4.8 on Java 17 with MariaDB, for a content with an emoji
	const answer = `caused: Cannot invoke "com.alibaba.nacos.config.server.model.ConfigInfo.getAppName()" because "oldConfigInfo" is null;`
	synctest.Test(t, func(t *testing.T) {
		var writes atomic.Int32
		nodes := start(t, "1.4", snapshot.Snapshot{}, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if r.Operation != "POST /nacos/v1/cs/configs" {
				return nil
			}
			writes.Add(1)
			return &refserver.Failure{Status: http.StatusInternalServerError, Message: answer}
		}))

		err := planOf(t, numberedConfigs("a", 1), nodes, restore.Options{}).Apply(t.Context())
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("utf8mb4")))
		NewWithT(t).Expect(writes.Load()).To(BeEquivalentTo(1))
	})
}

// Two servers stand for a node that hides the updates of an operator, and for a node that shows them.
func TestUpdateRepairsAnInstanceThatSomeNodesListWithoutItsValues(t *testing.T) {
	instance := func(values string) snapshot.Snapshot {
		return parse(t, `services: [{name: db, instances: [{ip: 127.0.0.9, port: 9`+values+`}]}]`)
	}

	for shown, plan := range map[string]string{"": "put back enabled, weight", ", weight: 3": "keep "} {
		synctest.Test(t, func(t *testing.T) {
			wanted := instance(", weight: 7, enabled: false")
			found := planOf(t, wanted, append(start(t, "2.5", wanted), start(t, "2.5", instance(shown))...), restore.Options{Update: true})
			NewWithT(t).Expect(found.Text()).To(ContainSubstring(plan))
			NewWithT(t).Expect(found.MayHideUpdates()).To(BeTrue())
		})
	}
}

func TestARepairVerifiesTheListsAndWritesNothing(t *testing.T) {
	for _, line := range []behaviour.Line{"2.0", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			nodes := start(t, line, parse(t, data), filter(func(request string) int {
				NewWithT(t).Expect(request).NotTo(MatchRegexp(`^(POST|PUT|DELETE|PATCH) |InstanceRequest`))
				return 0
			}))
			NewWithT(t).Expect(served.Repair(t.Context(), nodes[0], capture.Options{})).To(BeEmpty())
		})
	}

	synctest.Test(t, func(t *testing.T) {
		nodes := start(t, "2.5", parse(t, strings.Replace(data, `pushCacheMillis, value: "20000"`, `pushEnabled, value: "false"`, 1)))
		NewWithT(t).Expect(served.Repair(t.Context(), nodes[0], capture.Options{})).Error().To(MatchError(ContainSubstring("no push")))
	})
}
