package restore

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

func TestASourceNeedsMostOfTheCopiedItems(t *testing.T) {
	const (
		two   = "configs: [{dataId: a, content: x}, {dataId: b, content: x}]\n"
		three = "configs: [{dataId: a, content: x}, {dataId: b, content: x}, {dataId: c, content: x}]\n"
	)

	for name, c := range map[string]struct {
		copied, source, server string
		cause                  error
	}{
		"two of three":          {three, two, three, nil},
		"half":                  {two, config("x"), two, ErrOtherSource},
		"deleted on both sides": {three, config("x"), config("x"), nil},
		"one store is lost":     {three + plainDB, three, three + plainDB, ErrOtherSource},
		"a switch is Raft data": {three + slowPushes, three, three + slowPushes, ErrOtherSource},
		"expired settings":      {protectedWeb, "", protectedWeb, nil},
		"unread items":          {plainDB, hiddenNaming, plainDB, ErrUnreadSource},
	} {
		g := NewWithT(t)
		record := recordIn(t, t.TempDir())
		g.Expect(record.Record(equalSides(parse(t, c.copied)))).To(Succeed())
		plan := &Plan{source: parse(t, c.source), present: parse(t, c.server).Items(), options: Options{CatchUp: record}}

		g.Expect(errors.Is(plan.CheckSource(), c.cause)).To(BeTrue(), name)

		plan.options.IsSameSource = true
		g.Expect(plan.CheckSource()).To(Succeed(), name)
	}
}

func TestWhichUnreadDataHoldsBackADeletion(t *testing.T) {
	namespace := snapshot.Key{Kind: snapshot.Namespace, Name: "prod"}
	for _, c := range []struct {
		key             snapshot.Key
		part, namespace string
		holdsBack       bool
	}{
		{namespace, snapshot.PartConfigs, "prod", true},
		{namespace, snapshot.PartConfigs, "test", false},
		{namespace, snapshot.PartBetas, "prod", false},
		{snapshot.Key{Kind: snapshot.Config}, snapshot.PartBetas, "", true},
		{snapshot.Key{Kind: snapshot.Config}, snapshot.PartRoles, "", false},
		{userKey("bob"), snapshot.PartRoles, "", true},
		{snapshot.Key{Kind: snapshot.Role}, snapshot.PartPermissions, "", true},
	} {
		var p planner
		p.found.Seed.Snapshot = &seed.Snapshot{Unread: []seed.Unread{{Part: c.part, Namespace: c.namespace, Cause: snapshot.Failed}}}

		NewWithT(t).Expect(p.mayHideDependents(c.key)).To(Equal(c.holdsBack), "%+v", c)
	}
}

func TestWhichUnreadDataOfTheSnapshotMakesAPlanIncomplete(t *testing.T) {
	for _, c := range []struct {
		unread     seed.Unread
		options    Options
		isComplete bool
	}{
		{seed.Unread{Part: snapshot.PartUsers}, Options{}, false},
		{seed.Unread{Part: snapshot.PartUsers, Cause: snapshot.Unsupported}, Options{}, true},
		{seed.Unread{Part: snapshot.PartClientReads}, Options{}, true},
		{seed.Unread{Part: snapshot.PartUsers, Node: "b"}, Options{}, true},
		{seed.Unread{Part: snapshot.PartUsers, Node: "b"}, Options{Update: true}, false},
		{seed.Unread{Part: snapshot.PartUsers, Node: "b"}, Options{CatchUp: NewCopy()}, false},
	} {
		plan := Plan{options: c.options}
		plan.Diff.UnreadBefore = []seed.Unread{c.unread}

		NewWithT(t).Expect(plan.IsComplete()).To(Equal(c.isComplete), "%+v", c)
	}
}

func TestADisputedInstanceIsUpdatedOnlyIfNoNodeHasAnotherValue(t *testing.T) {
	key := snapshot.InstanceKey(seed.Service{Name: "db"}, seed.Instance{IP: "127.9.0.1", Port: 9})
	saved := snapshot.Attributes{"weight": "2"}
	for _, c := range []struct {
		second  snapshot.Attributes
		dropped []string
	}{{saved, nil}, {nil, []string{"weight"}}, {snapshot.Attributes{"enabled": "false"}, nil}} {
		p := planner{disputed: map[snapshot.Key][]snapshot.Attributes{key: {saved, c.second}}}
		NewWithT(t).Expect(p.dropped(key, saved, saved)).To(Equal(c.dropped))
	}

	for _, how := range []snapshot.How{snapshot.Changed, snapshot.Missing} {
		for _, wanted := range []string{plainDB, ""} {
			plan := equalSides(parse(t, wanted))
			plan.Diff.DisagreedAfter = []seed.Disagreement{
				{Kind: string(key.Kind), Namespace: key.Namespace, Name: key.Name, Member: key.Member, How: string(how)},
			}

			NewWithT(t).Expect(plan.MayHideUpdates()).To(Equal(how == snapshot.Changed && wanted != ""))
			NewWithT(t).Expect(len(plan.LeftOut()) > 0).To(Equal(wanted != ""))
		}
	}
}

func TestWhichWritesCanHarmACluster(t *testing.T) {
	for key, write := range map[snapshot.Key]harm.Write{
		{Kind: snapshot.Beta, Name: "a"}:       harm.GrayRelease,
		{Kind: snapshot.Instance, Name: "a/b"}: harm.SlashInName,
		{Kind: snapshot.Instance, Name: "a"}:   "",
		{Kind: snapshot.Config, Name: "a/b"}:   "",
	} {
		NewWithT(t).Expect(Step{Key: key}.harmfulWrite()).To(Equal(write), key.String())
	}
}

func TestTheAdviceForPasswordsFitsTheStorage(t *testing.T) {
	for _, c := range []struct {
		storage   string
		isCreated bool
		advice    OmegaMatcher
	}{
		{snapshot.ExternalStorage, true, ContainSubstring("WHERE username = 'bob';")},
		{snapshot.ExternalStorage, false, BeEmpty()},
		{"", true, ContainSubstring("UPDATE users")},
		{snapshot.EmbeddedStorage, true, And(HaveSuffix("over the API: bob\n"), Not(ContainSubstring("UPDATE")))},
		{snapshot.EmbeddedStorage, false, BeEmpty()},
	} {
		g := NewWithT(t)
		plan := equalSides(parse(t, developer))
		plan.found.Seed.Snapshot = &seed.Snapshot{Storage: c.storage}
		plan.written = map[snapshot.Key]bool{userKey("bob"): c.isCreated}
		plan.Statements = (&planner{found: plan.found, missing: plan.written}).statements(plan.wanted)
		record := NewCopy()
		g.Expect(record.Record(plan)).To(Succeed())

		// The path of the file stands for its statements.
		g.Expect(plan.AccountAdvice(func(statements string) (string, error) { return statements, nil })).To(c.advice)
		g.Expect(record.RandomPasswords()["bob"] == snapshot.FingerprintOf(plan.found.Users[0])).To(Equal(c.isCreated))
	}
}

func TestAnItemIsGoneOnlyIfAllNodesShowThat(t *testing.T) {
	const (
		failed         = "unread: [{part: configs, cause: failed}]"
		failedAtSecond = "unread: [{part: configs, node: b, cause: failed}]"
		disputed       = `disagreements: [{kind: configuration, namespace: prod, name: "DEFAULT_GROUP@@a", node: b, how: missing}]`
	)

	for _, c := range []struct {
		source, server string
		isGone         bool
	}{
		{isGone: true},
		{source: failed}, {source: failedAtSecond}, {server: failedAtSecond}, {source: disputed}, {server: disputed},
		{source: "onlyNamespaces: [public]"}, {source: "unread: [{part: unlistedConfigs, cause: unsupported}]"},
	} {
		g := NewWithT(t)
		record := NewCopy()
		g.Expect(record.Record(equalSides(parse(t, inProd)))).To(Succeed())
		found := parse(t, inProd+"snapshot: {time: now, "+c.server+"}")
		p := planner{copied: record.items, found: found, present: found.Items()}

		gone := p.goneItems(parse(t, "snapshot: {time: now, "+c.source+"}"), nil)

		g.Expect(len(gone) > 0).To(Equal(c.isGone), "%+v", c)
	}
}

func TestWhatIsLeftAfterAWriteIsAProblem(t *testing.T) {
	key := snapshot.Key{Kind: snapshot.Config, Name: "a"}
	w := writer{written: map[snapshot.Key]bool{key: true, userKey("bob"): true}}
	for _, c := range []struct {
		steps   []Step
		changed snapshot.Key
		says    []any
	}{
		{nil, key, []any{"was written, but the server has changed it: type"}},
		{[]Step{{Key: key, deletes: true}}, key, []any{"was deleted, but the server still shows it"}},
		{[]Step{{Key: key, Obstacle: "it lacks its key"}}, key, []any{"was written, but it lacks its key"}},
		{nil, userKey("bob"), nil},
		{nil, webSettings, nil},
	} {
		left := &Plan{Steps: c.steps}
		left.Diff.Changes = []compare.Change{{Key: c.changed, How: snapshot.Changed, Detail: "type"}}

		var details []string
		for _, problem := range w.problems(left) {
			details = append(details, problem.Detail)
		}

		NewWithT(t).Expect(details).To(ConsistOf(c.says...))
	}
}

func TestALaterRoundOverwritesOnlyWhatWasPlannedAndSaved(t *testing.T) {
	for _, c := range []struct {
		field                      string
		isPlanned, isSaved, isKept bool
	}{{"weight", true, true, false}, {"weight", true, false, true}, {"weight", false, true, true}, {snapshot.HealthyAttribute, false, false, false}} {
		later := &Plan{Steps: []Step{{Key: webSettings, Fields: []string{c.field}}}}
		first := equalSides(parse(t, protectedWeb))
		first.options.SaveBackup = func(snapshot.Snapshot) error { return nil }
		if c.isPlanned {
			first.Steps = later.Steps
		}
		if c.isSaved {
			first.replaced = replacements{webSettings: {}}
		}

		w := writer{kept: map[snapshot.Key]bool{}}
		w.keepUnplanned(first, later)

		NewWithT(t).Expect(w.kept[webSettings]).To(Equal(c.isKept), "%+v", c)
	}
}
