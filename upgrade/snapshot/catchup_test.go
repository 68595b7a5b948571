package snapshot_test

import (
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// catchUp restores a snapshot as the command does with both confirmations, with the records in a directory.
func catchUp(t *testing.T, dir string, s snapshot.Snapshot, nodes []*fixtures.Target) *restore.Plan {
	t.Helper()
	g := NewWithT(t)
	copied, err := restore.FindCopy(dir, s, []string{nodes[0].HTTP})
	g.Expect(err).To(Succeed())

	plan := planOf(t, s, nodes, restore.Options{CatchUp: copied, IsSameSource: true, HealthyInstances: restore.Delete, IsSimulated: true})
	g.Expect(plan.Apply(t.Context())).To(Succeed(), plan.Text())
	g.Expect(copied.Record(plan)).To(Succeed())

	return plan
}

func valuesOf(t *testing.T, kind snapshot.Kind, s snapshot.Snapshot) map[snapshot.Key]snapshot.Attributes {
	t.Helper()
	values := map[snapshot.Key]snapshot.Attributes{}
	for key, it := range s.Items() {
		if key.Kind == kind && !compare.IsBuiltInAdministrator(key) {
			values[key] = it.Attributes
		}
	}

	return values
}

func TestACatchUpBringsCreationsChangesAndDeletions(t *testing.T) {
	testenv.Repetitive(t)
	onEachKind(t, func(t *testing.T, kind snapshot.Kind, line behaviour.Line) {
		if kind == snapshot.EphemeralSettings { // they are not durable
			return
		}

		synctest.Test(t, func(t *testing.T) {
			g, dir := NewWithT(t), t.TempDir()
			nodes := start(t, line, withoutItem(t, kind))
			for _, state := range []snapshot.Snapshot{withValue(t, kind, "2"), withValue(t, kind, "3"), withoutItem(t, kind), withValue(t, kind, "4")} {
				plan := catchUp(t, dir, state, nodes)
				g.Expect(append(plan.Conflicts(), plan.LeftOut()...)).To(BeEmpty())
				g.Expect(valuesOf(t, kind, take(t, nodes, capture.Options{}))).To(Equal(valuesOf(t, kind, state)), plan.Text())
			}
		})
	})
}

func TestACatchUpKeepsWhatHasChangedOnTheServer(t *testing.T) {
	testenv.Repetitive(t)
	onEachKind(t, func(t *testing.T, kind snapshot.Kind, line behaviour.Line) {
		if kind == snapshot.EphemeralSettings || kind == snapshot.User || kind == snapshot.Role || kind == snapshot.Permission {
			return // they have no durable values
		}

		synctest.Test(t, func(t *testing.T) {
			g, dir, ofOther := NewWithT(t), t.TempDir(), t.TempDir()
			nodes := start(t, line, withoutItem(t, kind))
			catchUp(t, dir, withValue(t, kind, "2"), nodes)
			catchUp(t, ofOther, withValue(t, kind, "2"), nodes)
			catchUp(t, ofOther, withValue(t, kind, "7"), nodes)

			g.Expect(catchUp(t, dir, withValue(t, kind, "2"), nodes).Conflicts()).To(BeEmpty())
			g.Expect(catchUp(t, dir, withValue(t, kind, "3"), nodes).Conflicts()).To(ConsistOf(ContainSubstring("also changed")))
			g.Expect(catchUp(t, dir, withoutItem(t, kind), nodes).Conflicts()).To(ConsistOf(ContainSubstring("no longer has it")))
			g.Expect(catchUp(t, t.TempDir(), withValue(t, kind, "3"), nodes).Conflicts()).To(ConsistOf(ContainSubstring("no earlier restore")))
			g.Expect(valuesOf(t, kind, take(t, nodes, capture.Options{}))).To(Equal(valuesOf(t, kind, withValue(t, kind, "7"))))

			catchUp(t, ofOther, withoutItem(t, kind), nodes)
			g.Expect(catchUp(t, dir, withValue(t, kind, "2"), nodes).Conflicts()).To(ConsistOf(ContainSubstring("deleted on the server")))
		})
	})
}

func TestACatchUpRemovesFields(t *testing.T) {
	const state = `
services: [{name: db, protectThreshold: 0.5<, metadata: {k: v}>, instances: [{ip: 127.0.0.9, port: 9<, weight: 2, enabled: false, metadata: {k: v}>}]}]
configs: [{dataId: a, content: x<, tags: [t], desc: d, type: yaml, appName: web>}]`
	const without = `
services: [{name: db, protectThreshold: 0.5, instances: [{ip: 127.0.0.9, port: 9}]}]
configs: [{dataId: a, content: x}]`

	for _, line := range []behaviour.Line{"1.4", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			dir, nodes := t.TempDir(), start(t, line, snapshot.Snapshot{})
			catchUp(t, dir, parse(t, strings.NewReplacer("<", "", ">", "").Replace(state)), nodes)
			catchUp(t, dir, parse(t, without), nodes)

			d := compare.Snapshots(parse(t, without), take(t, nodes, capture.Options{}))
			NewWithT(t).Expect(d.HasLoss()).To(BeFalse(), d.Text())
		})
	}
}

func TestACatchUpDeletesOnlyWhatItsClusterIsKnownToHaveDeleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		nodes := start(t, "2.5", numberedConfigs("own", 1))
		about := func(s snapshot.Snapshot, address, time string, unread ...seed.Unread) snapshot.Snapshot {
			s.Seed.Snapshot = &seed.Snapshot{Format: snapshot.CurrentFormat, Time: time, Nodes: []seed.Node{{Address: address}}, Unread: unread}
			return s
		}
		catchUp(t, dir, about(parse(t, `
services: [{name: web, protectThreshold: 0.5, instances: [{ip: 127.0.0.9, port: 9}]}]
configs: [{dataId: a, content: x}]`), "old", "2026-02"), nodes)

		unread := seed.Unread{Part: snapshot.PartAll, Cause: snapshot.Failed}
		g.Expect(catchUp(t, dir, about(snapshot.Snapshot{}, "old", "2026-02", unread), nodes).Steps).To(BeEmpty())
		g.Expect(catchUp(t, dir, about(snapshot.Snapshot{}, "another", "2026-02"), nodes).Steps).To(BeEmpty())

		older := about(snapshot.Snapshot{}, "old", "2026-01")
		copied, _ := restore.FindCopy(dir, older, []string{nodes[0].HTTP})
		g.Expect(copied.CheckOrder(older)).To(MatchError(ContainSubstring("not older")))

		g.Expect(catchUp(t, dir, about(snapshot.Snapshot{}, "old", "2026-03"), nodes).Text()).To(And(
			HavePrefix("delete     configuration a\ndelete     persistent instance 127.0.0.9:9 of web\n"), Not(ContainSubstring("setting"))))
	})
}

func TestTheRecordKnowsRandomPasswords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		nodes := start(t, "2.5", snapshot.Snapshot{})
		s := parse(t, `users: [{name: bob, passwordHash: "`+anyHash+`"}]`)
		catchUp(t, dir, s, nodes)

		copied, _ := restore.FindCopy(dir, s, []string{nodes[0].HTTP})
		g.Expect(copied.RandomPasswords()).To(HaveKeyWithValue("bob", snapshot.FingerprintOf(take(t, nodes, capture.Options{}).Users[0])))
	})
}

// Separate servers stand for the nodes of 1.4, which do not show each other's metadata of a cluster.
func TestEachNodeOf1xGetsTheMetadataOfACluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		withMetadata := func(metadata string) snapshot.Snapshot {
			return parse(t, `services: [{name: db, instances: [{ip: 127.0.0.9, port: 9}],
  clusters: [{name: DEFAULT, checker: {type: TCP}, metadata: `+metadata+`}]}]`)
		}
		nodes := append(start(t, "1.4", withMetadata("{}")), start(t, "1.4", withMetadata("{}"))...)
		dir := t.TempDir()

		for _, metadata := range []string{"{zone: a}", "{zone: b}", "{}"} {
			wanted := withMetadata(metadata)
			catchUp(t, dir, wanted, nodes)

			for i := range nodes {
				shown := take(t, nodes[i:i+1], capture.Options{})
				NewWithT(t).Expect(valuesOf(t, snapshot.Cluster, shown)).To(Equal(valuesOf(t, snapshot.Cluster, wanted)), "node %d", i)
			}
		}
	})
}

func TestABackupUndoesAnUpdateOfEphemeralSettings(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			nodes := start(t, line, withoutItem(t, snapshot.EphemeralSettings))
			before := stateOf(t, nodes)

			var backup snapshot.Snapshot
			options := updating
			options.SaveBackup = func(s snapshot.Snapshot) error {
				backup = throughFile(t, s)
				return nil
			}
			g.Expect(planOf(t, withValue(t, snapshot.EphemeralSettings, "2"), nodes, options).Apply(t.Context())).To(Succeed())
			g.Expect(stateOf(t, nodes)).NotTo(Equal(before))

			g.Expect(planOf(t, backup, nodes, restore.Options{}).Apply(t.Context())).To(Succeed())
			g.Expect(stateOf(t, nodes)).To(Equal(before))
		})
	}
}

func TestACatchUpSparesAnInstanceThatHasBecomeHealthySinceItsPlan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		down := parse(t, `services: [{name: db, instances: [{ip: 127.0.0.9, port: 8, healthy: false}, {ip: 127.0.0.9, port: 9, healthy: false}]}]`)
		nodes := startWith(t, "2.5", down.Seed).nodes
		options := restore.Options{CatchUp: restore.NewCopy()}
		g.Expect(options.CatchUp.Record(planOf(t, down, nodes, options))).To(Succeed())
		plan := planOf(t, snapshot.Snapshot{}, nodes, options)
		g.Expect(plan.Writes()).To(Equal(2))

		provider := api.Instance{Service: api.Service{Name: "db"}, IP: "127.0.0.9", Port: 9}.With("ephemeral", "false")
		members.Ask(t.Context(), nodes[0].HTTPOptions(), api.V1.Register(provider))
		settle()

		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(take(t, nodes, capture.Options{}).Services[0].Instances).To(ConsistOf(HaveField("Port", 9)))
	})
}
