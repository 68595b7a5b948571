package restore

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestAWriteFollowsOnlyAReadThatShowsTheItemAsPlanned(t *testing.T) {
	testenv.Repetitive(t)

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		nodes := start(t, "", "")
		plan := planOf(t, parse(t, instance("weight: 2")+"\nconfigs: [{dataId: a, content: x}, {dataId: b, content: x}]"), nodes, Options{})

		g.Expect(planOf(t, parse(t, instance("weight: 3")+"\n"+config("other")), nodes, Options{}).Apply(t.Context())).To(Succeed())
		g.Expect(plan.Apply(t.Context())).To(Succeed())

		g.Expect(plan.written).To(Equal(map[snapshot.Key]bool{snapshot.KeyOf(seed.Config{DataID: "b"}): true}))
		g.Expect(plan.Kept()).To(ConsistOf(HavePrefix("configuration a"), HavePrefix("persistent instance")))
	})
}

func TestRefusedValuesDoNotStopARestore(t *testing.T) {
	testenv.Repetitive(t)

	var wanted snapshot.Snapshot
	for i := range 101 {
		wanted.Namespaces = append(wanted.Namespaces, seed.Namespace{ID: fmt.Sprint("n", i), Name: "n"})
	}

	synctest.Test(t, func(t *testing.T) {
		refusal := &refserver.Failure{Message: "caused: too long name"}
		nodes := start(t, "", "", refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if !strings.HasPrefix(r.Operation, "POST ") {
				return nil
			}
			return refusal
		}))

		err := planOf(t, wanted, nodes, Options{}).Apply(t.Context())
		NewWithT(t).Expect(err).To(MatchError(HaveSuffix("\nand 1 more, which nacos-tck snapshot diff lists")))
	})
}

func TestWhichStepsWaitForOtherSteps(t *testing.T) {
	g := NewWithT(t)
	beta := Step{Key: snapshot.KeyOf(seed.Config{DataID: "a", Beta: "127.9.9.9"})}
	deletion := Step{Key: beta.Owner(), dependents: []snapshot.Key{beta.Key}}

	g.Expect(new(writer).blockerOf(beta)).To(Succeed())
	g.Expect((&writer{failed: map[snapshot.Key]error{beta.Owner(): ErrNoBackup}}).blockerOf(beta)).NotTo(Succeed())

	g.Expect(new(writer).blockerOf(deletion)).To(MatchError(HaveSuffix("stays, and needs it")))
	g.Expect((&writer{written: map[snapshot.Key]bool{beta.Key: true}}).blockerOf(deletion)).To(Succeed())
}

func TestOnlyTheClustersOfARefusedServiceGetNoRetry(t *testing.T) {
	w := writer{troubled: map[snapshot.Key]bool{webSettings.Owner(): true}}
	clusterOf := func(name string) snapshot.Key {
		return snapshot.ServiceKey(snapshot.Cluster, seed.Service{Name: name}, "c")
	}

	for key, isRetried := range map[snapshot.Key]bool{clusterOf("web"): false, clusterOf("db"): true, webSettings: true} {
		NewWithT(t).Expect(w.patienceFor(Step{Key: key}) > 0).To(Equal(isRetried), key.String())
	}
}

func TestARestoreWaitsOnlyForTheContentThatItHasWritten(t *testing.T) {
	key := snapshot.KeyOf(seed.Config{DataID: "a"})
	w := writer{written: map[snapshot.Key]bool{key: true}}

	for unread, waits := range map[seed.Unread]bool{
		{Part: snapshot.PartConfigs, Name: key.Name, Cause: snapshot.Failed}:      true,
		{Part: snapshot.PartConfigs, Name: "other", Cause: snapshot.Failed}:       false,
		{Part: snapshot.PartBetas, Name: key.Name, Cause: snapshot.Failed}:        false,
		{Part: snapshot.PartConfigs, Name: key.Name, Cause: snapshot.Unsupported}: false,
	} {
		unread.Namespace = key.Namespace
		left := &Plan{Diff: compare.Diff{UnreadAfter: []seed.Unread{unread}}}

		NewWithT(t).Expect(w.awaitsContent(left)).To(Equal(waits), "%+v", unread)
	}
}

func TestOnlyTheMetadataOfAClusterOn1xGoesToEachNode(t *testing.T) {
	for _, c := range []struct {
		version, metadata string
		seen              snapshot.Attributes
		isRepeated        bool
	}{
		{"1.4.8", "{k: v}", nil, true},
		{"1.4.8", "{}", snapshot.Attributes{snapshot.MetadataPrefix + "k": "=v"}, true},
		{"1.4.8", "{k: v}", snapshot.Attributes{snapshot.MetadataPrefix + "k": "=v"}, false},
		{"2.0.4", "{k: v}", nil, false},
	} {
		plan := equalSides(parse(t, takenFrom(c.version)+strings.Replace(uncheckedDB, "checker", "metadata: "+c.metadata+", checker", 1)))
		step := Step{Key: snapshot.ServiceKey(snapshot.Cluster, seed.Service{Name: "db"}, "DEFAULT"), guard: guard{seen: snapshot.Item{Attributes: c.seen}}}

		NewWithT(t).Expect(plan.isShownOnlyAtOneNode(step)).To(Equal(c.isRepeated), "%+v", c)
	}
}

func TestWhatAPlanSaysAboutDataThatItHasNotSeen(t *testing.T) {
	g := NewWithT(t)
	before := seed.Unread{Part: snapshot.PartUsers, Cause: snapshot.Failed}
	after := []seed.Unread{before, {Part: snapshot.PartRoles, Cause: snapshot.Failed}, {Part: snapshot.PartBetas, Cause: snapshot.Unsupported}}

	plan := &Plan{Diff: compare.Diff{UnreadAfter: after[:1]}, left: &Plan{Diff: compare.Diff{UnreadAfter: after}}}
	g.Expect(plan.IsComplete()).To(BeFalse())
	g.Expect(plan.NewlyUnread()).To(ConsistOf(snapshot.DescribeUnread(after[1])))

	plan = &Plan{Diff: compare.Diff{NotShown: []compare.NotShown{{Key: webSettings, Fields: []string{"selector"}}}}}
	g.Expect(plan.IsComplete()).To(BeFalse())
}

func TestOnlyAChangedPersistentInstanceCanHideAnUpdate(t *testing.T) {
	for _, c := range []struct {
		kind    snapshot.Kind
		how     snapshot.How
		mayHide bool
	}{{snapshot.Instance, snapshot.Changed, true}, {snapshot.Instance, snapshot.Missing, false}, {snapshot.Config, snapshot.Changed, false}} {
		plan := &Plan{Diff: compare.Diff{Changes: []compare.Change{{Key: snapshot.Key{Kind: c.kind}, How: c.how}}}}
		NewWithT(t).Expect(plan.MayHideUpdates()).To(Equal(c.mayHide), "%+v", c)
	}
}

func TestEphemeralInstancesAreLeftToTheirClients(t *testing.T) {
	g := NewWithT(t)
	wanted := parse(t, plainWeb+"\n"+config("x"))

	g.Expect((&Plan{wanted: wanted, Diff: compare.Snapshots(wanted, parse(t, ""))}).NotRestored()).To(MatchRegexp(`^Left to their clients: .*ephemeral instance.?\.\n$`))
	g.Expect(equalSides(wanted).NotRestored()).To(BeEmpty())
	g.Expect(equalSides(parse(t, takenFrom("2.5.1"))).NotRestored()).To(HavePrefix("Not in the snapshot"))
}

func TestARewriteHasEachServiceWithSettings(t *testing.T) {
	testenv.Repetitive(t)

	synctest.Test(t, func(t *testing.T) {
		nodes := start(t, "1.4", "services: [{name: a, protectThreshold: 0.5, instances: [{ip: 127.9.0.1, port: 9}]}, {name: b, instances: [{ip: 127.9.0.1, port: 9}]}]")
		NewWithT(t).Expect(RewriteServices(t.Context(), nodes[0], Options{})).To(Equal(1))
	})
}
