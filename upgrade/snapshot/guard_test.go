package snapshot_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// itemOfKind has a seed with one item of each kind. VALUE stands for a number, and an item without the part between < and > is lost.
var itemOfKind = map[snapshot.Kind]string{
	snapshot.Namespace: `namespaces: [<{id: prod, name: nVALUE}>]`,
	snapshot.Config:    `configs: [<{dataId: a, content: xVALUE}>]`,
	snapshot.Beta:      `configs: [{dataId: a, content: x}<, {dataId: a, beta: 127.0.0.9, content: xVALUE}>]`,
	snapshot.Instance:  `services: [<{name: db, instances: [{ip: 127.0.0.9, port: 9, weight: VALUE}]}>]`,
	snapshot.Settings:  `services: [{name: db, <protectThreshold: 0.VALUE,> instances: [{ip: 127.0.0.9, port: 9}]}]`,
	snapshot.Cluster: `services: [{name: db, <clusters: [{name: DEFAULT, checker: {type: TCP}, metadata: {k: vVALUE}}],> ` +
		`instances: [{ip: 127.0.0.9, port: 9}]}]`,
	snapshot.EphemeralSettings: `services: [{name: web, ephemeral: true, instances: [{ip: 127.0.0.9, port: 9, ` +
		`metadata: {preserved.heart.beat.timeout: "900000", preserved.ip.delete.timeout: "900000"}<, weight: VALUE>}]}]`,
	snapshot.User:       `users: [<{name: bob, password: pVALUE}>]`,
	snapshot.Role:       `{users: [{name: bob, passwordHash: "` + anyHash + `"}], roles: [<{role: dev, user: bob}>]}`,
	snapshot.Permission: `{users: [{name: bob, passwordHash: "` + anyHash + `"}], roles: [{role: dev, user: bob}], permissions: [<{role: dev, resource: "p:*:*", action: r}>]}`,
	snapshot.Switch:     `switches: [<{entry: pushCacheMillis, value: "VALUE0000"}>]`,
}

const anyHash = "$2a$04$....................................................."

func withValue(t *testing.T, kind snapshot.Kind, value string) snapshot.Snapshot {
	return parse(t, strings.NewReplacer("<", "", ">", "", "VALUE", value).Replace(itemOfKind[kind]))
}

func withoutItem(t *testing.T, kind snapshot.Kind) snapshot.Snapshot {
	return parse(t, regexp.MustCompile("<.*>").ReplaceAllString(itemOfKind[kind], ""))
}

// onEachKind runs a test for each kind of item that a restore writes, on the oldest and newest lines of each API.
func onEachKind(t *testing.T, test func(*testing.T, snapshot.Kind, behaviour.Line)) {
	notWritten := []snapshot.Kind{snapshot.Ephemeral, snapshot.Service, snapshot.Access}
	lines := []behaviour.Line{"1.4", "2.5", "3.2"}
	shifts := testenv.Some(t, []int{0, 1, 2}, 1) // a sample still has every kind and every line

	for i, kind := range snapshot.Kinds() {
		if slices.Contains(notWritten, kind) {
			continue
		}

		for _, shift := range shifts {
			line := lines[(i+shift)%len(lines)]
			t.Run(fmt.Sprint(kind, " on ", line), func(t *testing.T) { test(t, kind, line) })
		}
	}
}

var updating = restore.Options{Update: true, IsSimulated: true}

func stateOf(t *testing.T, nodes []*fixtures.Target) []any {
	settle()
	s := take(t, nodes, capture.Options{})

	attributes := map[snapshot.Key]snapshot.Attributes{} // the health checks go on meanwhile
	for key, it := range s.Items() {
		attributes[key] = it.Attributes
	}

	return []any{attributes, s.EphemeralSettings(), s.Users}
}

// The other writer comes between the plan and its step. Then the reads of the restore fail from the first one on, from the second one
// on, and so on.
func TestARestoreKeepsWhatOthersWriteWhicheverReadFails(t *testing.T) {
	testenv.Repetitive(t)
	onEachKind(t, func(t *testing.T, kind snapshot.Kind, line behaviour.Line) {
		for goodReads := range int32(4) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				var isApplying atomic.Bool
				var reads, writes atomic.Int32
				nodes := start(t, line, withoutItem(t, kind), filter(func(request string) int {
					switch {
					case !isApplying.Load():
					case !strings.HasPrefix(request, "GET "):
						writes.Add(1)
					case isOfData(request) && reads.Add(1) > goodReads:
						return http.StatusInternalServerError
					}
					return 0
				}))

				plan := planOf(t, withValue(t, kind, "2"), nodes, updating)
				g.Expect(plan.Writes()).To(Equal(1), plan.Text())
				g.Expect(planOf(t, withValue(t, kind, "7"), nodes, updating).Apply(t.Context())).To(Succeed())
				ofOther := stateOf(t, nodes)

				isApplying.Store(true)
				err := plan.Apply(t.Context())
				isApplying.Store(false)

				g.Expect(writes.Load()).To(BeZero())
				g.Expect(stateOf(t, nodes)).To(Equal(ofOther))
				if goodReads == 0 {
					g.Expect(err != nil || !plan.IsComplete()).To(BeTrue(), "a restore that could not read has succeeded")
				}
			})
		}
	})
}

var routeOfDeployment = regexp.MustCompile(`/(core/cluster|server/state|core/state|upgrade|ops/derby|health)`)

// isOfData is false for the requests that examine the deployment.
func isOfData(request string) bool {
	return !routeOfDeployment.MatchString(request)
}

func TestARestoreNamesWhatItKeeps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		nodes := start(t, "2.5", snapshot.Snapshot{})
		plan := planOf(t, withValue(t, snapshot.Instance, "2"), nodes, updating)
		g.Expect(planOf(t, withValue(t, snapshot.Instance, "1"), nodes, updating).Apply(t.Context())).To(Succeed())

		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(plan.Kept()).To(ConsistOf(HaveSuffix("weight was 2, is the default; somebody has written it meanwhile")))
	})
}

// The other writer comes after the last read, while the publication of the restore is on its way.
func TestCompareAndSetClosesTheWindowForConfigurations(t *testing.T) {
	for _, line := range []behaviour.Line{"2.5", "3.2"} {
		for _, before := range []string{`configs: []`, `configs: [{dataId: a, content: x}]`} {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				var nodes []*fixtures.Target
				var hasWritten atomic.Bool
				nodes = start(t, line, parse(t, before), filter(func(request string) int {
					if strings.HasPrefix(request, "POST ") && !hasWritten.Swap(true) {
						publish(t, nodes[0], "a", "newer")
					}
					return 0
				}))

				plan := planOf(t, parse(t, `configs: [{dataId: a, content: x, tags: [t]}]`), nodes, updating)
				g.Expect(plan.Apply(t.Context())).To(Succeed())
				g.Expect(plan.Kept()).To(HaveLen(1))
				g.Expect(take(t, nodes, capture.Options{Contents: true}).Configs).To(ConsistOf(HaveField("Content", "newer")))
			})
		}
	}
}

func TestALaterRoundDoesNotUndoADeletion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		nodes := start(t, "2.5", numberedConfigs("c", 1))
		plan := planOf(t, numberedConfigs("c", 2), nodes, updating)
		send(t, nodes[0], api.V1.DeleteConfig(api.Config{DataID: "c0"}))

		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(take(t, nodes, capture.Options{}).Configs).To(ConsistOf(HaveField("DataID", "c1")))
	})
}

func publish(t *testing.T, node *fixtures.Target, dataID, content string) {
	c := client.New(node, 0)
	defer c.Close()

	_ = c.ChooseVersion(t.Context())
	send(t, node, c.API.PublishConfig(api.Config{DataID: dataID}, content))
}

func send(t *testing.T, node *fixtures.Target, r api.Request) {
	if a := api.HTTPAnswer(node.HTTPOptions().Send(t.Context(), r.HTTPRequest, client.AnswerTime)); !a.Acknowledged() {
		t.Errorf("%s %s: %+v", r.Method, r.Path, a)
	}
}
