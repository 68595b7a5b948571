package restore

import (
	"maps"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestARecordKeepsTheEarlierStateOfAnItemThatDiffersOrIsInDoubt(t *testing.T) {
	const inDoubt = "snapshot: {time: now, unread: [{part: configDetails, cause: failed}]}\n"

	for name, c := range map[string]struct {
		source, server string
		isRenewed      bool
	}{
		"equal sides":         {config("y"), config("y"), true},
		"another content":     {config("y"), config("z"), false},
		"not on the server":   {config("y"), "", false},
		"the source in doubt": {inDoubt + config("y"), config("y"), false},
		"the server in doubt": {config("y"), inDoubt + config("y"), false},
	} {
		g := NewWithT(t)
		record := NewCopy()
		g.Expect(record.Record(equalSides(parse(t, config("x"))))).To(Succeed())
		earlier := maps.Clone(record.items)

		g.Expect(record.Record(between(t, c.source, c.server))).To(Succeed())
		g.Expect(maps.Equal(record.items, earlier)).To(Equal(!c.isRenewed), name)
	}
}

// between returns the plan without steps for a snapshot and a server.
func between(t *testing.T, source, server string) *Plan {
	plan := equalSides(parse(t, source))
	plan.found = parse(t, server)
	plan.present = plan.found.Items()
	plan.Diff = compare.Snapshots(plan.wanted, plan.found)
	return plan
}

func TestAWriteFromAnotherSourceEndsTheRecordOfItsStore(t *testing.T) {
	const copied = plainDB + "\nconfigs: [{dataId: a, content: x}]"

	for isWritten, kinds := range map[bool][]snapshot.Kind{false: {snapshot.Instance, snapshot.Config}, true: {snapshot.Instance, snapshot.Namespace}} {
		g := NewWithT(t)
		record := recordIn(t, t.TempDir())
		g.Expect(record.Record(equalSides(parse(t, copied)))).To(Succeed())

		plan := between(t, prod+plainDB, prod+copied)
		if isWritten {
			plan.written = map[snapshot.Key]bool{{Kind: snapshot.Namespace, Name: "prod"}: true}
		}
		g.Expect(record.Record(plan)).To(Succeed())

		var found []snapshot.Kind
		for key := range record.items {
			found = append(found, key.Kind)
		}
		g.Expect(found).To(ConsistOf(kinds))
	}
}

func TestTheErrorAboutASourceHasItsCounts(t *testing.T) {
	err := overlap{found: 1, absent: 3, unknown: 4}.check(database)
	NewWithT(t).Expect(err).To(And(MatchError(ErrUnreadSource), MatchError(ContainSubstring("found 1 of 8"))))
}

func TestAKeptInstanceCountsAsMovedUntilTheSourceHasItAgain(t *testing.T) {
	g := NewWithT(t)
	key := snapshot.InstanceKey(seed.Service{Name: "db"}, seed.Instance{IP: "127.9.0.1", Port: 9})
	record := NewCopy()
	g.Expect(record.HasMoved(key)).To(BeFalse())

	plan := between(t, "", plainDB)
	plan.moved = map[snapshot.Key]bool{key: true}
	g.Expect(record.Record(plan)).To(Succeed())
	g.Expect(record.HasMoved(key)).To(BeTrue())

	g.Expect(record.Record(between(t, plainDB, plainDB))).To(Succeed())
	g.Expect(record.HasMoved(key)).To(BeFalse())
}
