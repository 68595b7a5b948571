package watch

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestEachItemIsNamedAtTheFirstStepThatLosesIt(t *testing.T) {
	on := func(version string) State { return State{Nodes: []Node{{Name: "node 0", Version: version}}} }
	unreadable := func(name string) seed.Unread {
		return seed.Unread{Part: "configs", Namespace: "dev", Name: name, Cause: snapshot.Failed, Answer: "status 400"}
	}
	lostUser := []compare.Change{{Key: snapshot.Key{Kind: snapshot.User, Name: "alice"}, How: snapshot.Missing}}
	refused := []seed.Unread{unreadable("G@@中文.yaml"), unreadable("G@@a b.yaml")}
	record := &Record{History: &history.History{}, Start: &Start{State: on("1.4.8"), Steps: 3}, Stops: []Stop{
		{State: on("2.0.4"), Data: compare.Diff{Changes: lostUser}},
		{State: on("2.5.1"), Data: compare.Diff{Changes: lostUser, UnreadAfter: refused}},
		{State: on("3.2.2"), Data: compare.Diff{Changes: lostUser, UnreadAfter: refused}},
	}}
	ownData := Checks()[slices.IndexFunc(Checks(), func(c Check) bool { return c.Name == "own-data" })]

	found := ownData.Evaluate(record)

	g := NewWithT(t)
	g.Expect(found.Verdict).To(Equal(reports.Fail))
	g.Expect(found.Code).To(Equal("lost"))
	g.Expect(found.Reason).To(Equal(`on 2.0.4: missing: user alice
on 2.5.1: the servers no longer show configurations G@@中文.yaml in dev: status 400
the servers no longer show configurations G@@a b.yaml in dev: status 400`))
}
