package restore

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

const (
	prod       = "namespaces: [{id: prod, name: prod}]\n"
	inProd     = "configs: [{dataId: a, namespace: prod, content: x}]\n"
	withBeta   = "configs: [{dataId: a, content: x}, {dataId: a, beta: 127.9.9.9, content: next}]"
	bob        = `users: [{name: bob, passwordHash: "$2a$04$....................................................."}]` + "\n"
	developer  = bob + "roles: [{role: dev, user: bob}]\n"
	reader     = developer + `permissions: [{role: dev, resource: "prod:*:*", action: r}]`
	slowPushes = `switches: [{entry: pushCacheMillis, value: "20000"}]`
)

func config(content string) string { return "configs: [{dataId: a, content: " + content + "}]" }

func instance(fields string) string {
	return strings.Replace(uncheckedDB, "port: 9", "port: 9, "+fields, 1)
}

func parse(t *testing.T, text string) snapshot.Snapshot {
	t.Helper()
	s, err := seed.Parse("data.yaml", []byte(cmp.Or(text, "{}")), nil)
	NewWithT(t).Expect(err).To(Succeed())

	return snapshot.Snapshot{Seed: s}
}

func recordIn(t *testing.T, dir string) *Copy {
	t.Helper()
	record, err := FindCopy(dir, snapshot.Snapshot{}, []string{"new"})
	NewWithT(t).Expect(err).To(Succeed())

	return record
}

func start(t *testing.T, line behaviour.Line, data string, options ...refserver.Option) []*fixtures.Target {
	var open refserver.Authentication
	open.CheapHashes = true
	network := &memnet.Network{}
	server := refserver.RunT(t, append(options, refserver.WithAuthentication(open),
		refserver.WithLine(cmp.Or(line, "2.5")), refserver.WithMemoryNetwork(network), refserver.WithSeed(parse(t, data).Seed))...)
	time.Sleep(time.Second) // virtual time, until the first push

	return []*fixtures.Target{{HTTP: server.Addr(), GRPC: server.GRPCAddr(), ContextPath: "/nacos", Dial: network.Dial}}
}

func planOf(t *testing.T, wanted snapshot.Snapshot, nodes []*fixtures.Target, o Options) *Plan {
	t.Helper()
	plan, err := NewPlan(t.Context(), wanted, nodes, o)
	NewWithT(t).Expect(err).To(Succeed())

	return plan
}

// expectLines compares each line of a plan with its expected beginning. A bar separates the beginnings.
func expectLines(t *testing.T, plan *Plan, beginnings string) {
	t.Helper()
	var found []string
	for line := range strings.Lines(plan.Text()) {
		found = append(found, strings.Join(strings.Fields(line), " "))
	}

	var expected []any
	for each := range strings.FieldsFuncSeq(beginnings, func(r rune) bool { return r == '|' }) {
		expected = append(expected, HavePrefix(strings.TrimSpace(each)))
	}

	NewWithT(t).Expect(found).To(HaveExactElements(expected...))
}

// decision is a state of the snapshot and the server, and at the last copy if the restore catches up.
type decision struct {
	copied, wanted, server string
	line                   behaviour.Line
	options                Options
	// plan and undo are for expectLines. undo is the plan of the backup.
	plan, undo string
	leftOut    int
}

var decisions = map[string]decision{
	"equal sides":                       {wanted: reader, server: reader},
	"a further item":                    {server: config("x")},
	"another content":                   {wanted: config("y"), server: config("x"), options: Options{Update: true}, plan: "keep configuration a: content differs"},
	"a namespace":                       {wanted: prod + inProd, plan: "create namespace prod | create configuration a in prod"},
	"a beta":                            {wanted: withBeta, plan: "create configuration a | create beta a"},
	"accounts":                          {wanted: reader, plan: "create user bob: with a random password | create role dev | create permission r"},
	"an instance":                       {wanted: instance("healthy: false"), plan: "create persistent instance | create cluster setting"},
	"an administrator":                  {wanted: bob + "roles: [{role: ROLE_ADMIN, user: bob}]", server: bob, plan: "cannot role ROLE_ADMIN", leftOut: 1},
	"a tagged variant":                  {wanted: config("x, tag: t"), plan: "cannot the variant with the tag t", leftOut: 1},
	"an alias of the default namespace": {wanted: config("x, namespace: PUBLIC"), plan: "cannot configuration a in PUBLIC", leftOut: 1},
	"an ephemeral service":              {wanted: protectedWeb, plan: "create service settings of web: servers remove"},
	"an ephemeral service on 2.0":       {wanted: protectedWeb, line: "2.0", plan: "cannot service settings of web", leftOut: 1},
	"a persistent service on 2.0":       {wanted: protectedDB, line: "2.0", plan: "create service settings of db | create persistent instance"},
	"a data key":                        {wanted: config("x, encryptedDataKey: k"), plan: "create configuration a: with its data key"},
	"a data key on 2.0":                 {wanted: config("x, encryptedDataKey: k"), line: "2.0", plan: "cannot configuration a: it is encrypted", leftOut: 1},
	"a lost data key": {
		wanted: config("x, encryptedDataKey: k"), server: config("x"), leftOut: 1,
		plan: "cannot configuration a: the server has it without its data key, so clients cannot decrypt it: add --update | keep configuration a",
	},

	"a default switch": {wanted: slowPushes, plan: "create switch", undo: "update switch"},
	"default settings": {wanted: protectedDB, server: plainDB, plan: "create service settings", undo: "update service settings"},
	"a dropped field":  {wanted: config("x, desc: d"), server: config("x"), plan: "keep configuration a", leftOut: 1},
	"an updated field": {
		wanted: config("x, desc: d"), server: config("x"), options: Options{Update: true},
		plan: "update configuration a: put back desc", undo: "update configuration a: replace desc",
	},
	"an updated health on 1.4": {
		wanted: instance("healthy: false, weight: 2"), server: uncheckedDB, line: "1.4", options: Options{Update: true},
		plan: "update persistent instance 127.9.0.1:9 of db: put back healthy, weight", undo: "update persistent instance",
	},

	"changed at the source": {
		copied: config("x"), wanted: config("y"), server: config("x"), plan: "update configuration a: replace content", undo: "update configuration a",
	},
	"changed on the server": {copied: config("x"), wanted: config("x"), server: config("y"), plan: "keep configuration a"},
	"changed on both sides": {copied: config("x"), wanted: config("y"), server: config("z"), plan: "conflict configuration a: " + changedOnBothSides},
	"never equal":           {copied: prod, wanted: config("y"), server: config("z"), plan: "conflict configuration a: " + neverEqual},
	"deleted on the server": {copied: config("x"), wanted: config("x"), plan: "conflict configuration a: " + deletedOnServer},
	"deleted and changed":   {copied: config("x"), server: config("y"), plan: "conflict configuration a: " + deletedAndChanged},
	"never copied":          {copied: prod, server: config("x")},
	"expired on the server": {copied: protectedWeb, wanted: protectedWeb, plan: "create service settings"},
	"expired at the source": {copied: protectedWeb, server: protectedWeb},
	"reset on the server":   {copied: protectedDB, wanted: protectedDB, server: plainDB, plan: "conflict service settings"},
	"reset at the source":   {copied: protectedDB, wanted: plainDB, server: protectedDB, plan: "delete service settings", undo: "create service settings"},
	"a reset switch":        {copied: slowPushes, server: slowPushes, plan: "delete switch", undo: "create switch"},
	"removed metadata": {
		copied: instance("metadata: {k: v}"), wanted: uncheckedDB, server: instance("metadata: {k: v}"),
		plan: "update persistent instance", undo: "update persistent instance",
	},
	"a deleted beta": {copied: withBeta, server: withBeta, plan: "delete beta a | delete configuration a", undo: "create configuration a | create beta a"},
	"a deleted namespace": {
		copied: prod + inProd, server: prod + inProd, plan: "delete configuration | delete namespace", undo: "create namespace | create configuration",
	},
	"deleted accounts": {
		copied: reader, server: reader, plan: "delete permission | delete role | delete user | no undo user bob",
		undo: "create user | create role | create permission",
	},
	"a needed namespace":     {copied: prod, server: prod + inProd, plan: "conflict namespace prod"},
	"a needed configuration": {copied: config("x"), server: withBeta, plan: "conflict configuration a"},
	"a needed role":          {copied: developer, server: reader, plan: "conflict user bob | conflict role dev"},
	"another namespace":      {copied: prod + inProd, server: prod + inProd, options: Options{Only: []string{"public"}}, plan: "conflict namespace prod"},
	"a healthy instance":     {copied: uncheckedDB, server: uncheckedDB, plan: "conflict persistent instance"},
	"a moved instance":       {copied: uncheckedDB, server: uncheckedDB, options: Options{HealthyInstances: Keep}, plan: "keep persistent instance"},
	"a deleted instance": {
		copied: uncheckedDB, server: uncheckedDB, options: Options{HealthyInstances: Delete},
		plan: "delete persistent instance", undo: "create persistent instance | create cluster setting",
	},
	"a removed field": {
		copied: config("x, desc: d"), wanted: config("x"), server: config("x, desc: d"), plan: "update configuration a: replace desc", undo: "update configuration a",
	},
	"a reset health check": {
		copied: uncheckedDB, wanted: plainDB, server: uncheckedDB, plan: "delete cluster setting", undo: "create cluster setting",
	},
	"a default health check": {wanted: uncheckedDB, server: plainDB, plan: "create cluster setting", undo: "update cluster setting"},
	"fields that Nacos 3 hides": {
		copied: bob + "configs: [{dataId: a, content: x}, {dataId: b, content: x}]", line: "3.2",
		server: bob + "configs: [{dataId: a, content: x}, {dataId: b, content: x}]",
		plan:   "delete configuration a | delete configuration b | delete user | no undo user bob | note the backup has the content of 2 configurations",
		undo:   "create configuration a | create configuration b | create user",
	},
}

func TestWhatARestorePlansWritesAndUndoes(t *testing.T) {
	testenv.Repetitive(t)
	for name, d := range decisions {
		t.Run(name, func(t *testing.T) { synctest.Test(t, d.check) })
	}
}

func (d decision) check(t *testing.T) {
	g := NewWithT(t)
	nodes := start(t, d.line, d.server)
	var backup snapshot.Snapshot
	d.options.SaveBackup = func(s snapshot.Snapshot) error {
		file, err := SaveBackup(t.TempDir(), "replaced", s)
		g.Expect(err).To(Succeed())
		backup, err = snapshot.Read(file)

		return err
	}
	if d.copied != "" {
		d.options.CatchUp = NewCopy()
		g.Expect(d.options.CatchUp.Record(equalSides(parse(t, d.copied)))).To(Succeed())
	}

	plan := planOf(t, parse(t, d.wanted), nodes, d.options)
	expectLines(t, plan, d.plan)
	g.Expect(plan.Apply(t.Context())).To(Succeed())
	g.Expect(plan.written).To(HaveLen(plan.Writes()))
	g.Expect(plan.left.Writes()).To(BeZero())
	g.Expect(plan.Kept()).To(BeEmpty())
	g.Expect(plan.LeftOut()).To(HaveLen(d.leftOut))
	g.Expect(plan.IsComplete()).To(BeTrue())
	g.Expect(backup.IsBackup()).To(Equal(d.undo != ""))
	if d.undo == "" {
		return
	}

	undo := planOf(t, backup, nodes, Options{})
	expectLines(t, undo, d.undo)
	g.Expect(undo.Apply(t.Context())).To(Succeed())
	for key := range plan.replaced {
		g.Expect(isSame(undo.left.present[key], plan.present[key])).To(BeTrue(), key.String())
	}
}

func TestAnUndoKeepsLaterEdits(t *testing.T) {
	testenv.Repetitive(t)
	const saved = `snapshot: {time: now, contents: true, replaced: [{kind: configuration, namespace: public, name: "DEFAULT_GROUP@@a", written: {content: %q}}]}`

	for server, lines := range map[string]string{
		config("saved"):   "",
		config("written"): "update configuration a",
		config("edited"):  "conflict configuration a: " + changedSinceBackup,
		"":                "conflict configuration a: " + deletedSinceBackup,
	} {
		synctest.Test(t, func(t *testing.T) {
			backup := parse(t, fmt.Sprintf(saved, snapshot.Hash("written"))+"\n"+config("saved"))
			expectLines(t, planOf(t, backup, start(t, "", server), Options{}), lines)
		})
	}
}

func TestWhichFailedWritesAreRepeatedOrStopARestore(t *testing.T) {
	testenv.Repetitive(t)
	var wanted snapshot.Snapshot
	for i := range 11 {
		wanted.Configs = append(wanted.Configs, seed.Config{DataID: fmt.Sprint("c", i), Content: "x"})
	}

	for _, c := range []struct {
		status     int
		says       string
		isRepeated bool
	}{
		{200, "was written, but the server does not show it", true},
		{400, "was not created", false},
		{403, "0 of 11 items are written;", false},
		{500, "was not created", true},
		{503, "stopped: ", true},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			writes := 0
			nodes := start(t, "", "", refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
				if !strings.HasPrefix(r.Operation, "POST ") {
					return nil
				}

				writes++
				return &refserver.Failure{Status: c.status, Message: "true"}
			}))

			g.Expect(planOf(t, wanted, nodes, Options{}).Apply(t.Context())).To(MatchError(ContainSubstring(c.says)))
			g.Expect(writes > len(wanted.Configs)).To(Equal(c.isRepeated), "status %d", c.status)
		})
	}
}

func TestOnlyAnInstanceThatHasLostItsHealthIsRegisteredAgain(t *testing.T) {
	for name, c := range map[string]struct {
		wanted, server string
		writes         int
	}{
		"made unhealthy":        {instance("weight: 3") + "\n" + config("x"), instance("weight: 3, healthy: false"), 1},
		"also changed":          {instance("weight: 3"), instance("weight: 4, healthy: false"), 0},
		"made healthy":          {instance("healthy: false"), instance("weight: 1"), 0},
		"missing on the server": {instance("weight: 3"), "", 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			nodes := start(t, "", c.server)

			plan := planOf(t, parse(t, c.wanted), nodes, Options{OnlyHealth: true})
			g.Expect(plan.Steps).To(HaveLen(c.writes), name)
			g.Expect(plan.Apply(t.Context())).To(Succeed(), name)

			left := planOf(t, parse(t, c.wanted), nodes, Options{}).Diff.Of(func(k snapshot.Kind) bool { return k == snapshot.Instance })
			g.Expect(left.HasLoss()).To(Equal(c.writes == 0), name)
		})
	}
}

func TestADeletionIsExpectedAlsoAfterLaterRestores(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		nodes := start(t, "", "")
		record := recordIn(t, t.TempDir())

		with := func(configs string) snapshot.Snapshot {
			return parse(t, "configs: [{content: x, dataId: stays}, {content: x, dataId: stays-too}, "+configs+"]")
		}

		var written Acknowledged
		for _, dataID := range []string{"a", "b", "c"} {
			plan := planOf(t, with("{content: x, dataId: "+dataID+"}"), nodes, Options{CatchUp: record})
			g.Expect(plan.Apply(t.Context())).To(Succeed())
			g.Expect(record.Record(plan)).To(Succeed())
			written.Add(plan)
		}

		g.Expect(written.Losses(with("{content: x, dataId: c}")).Changes).To(BeEmpty())
		g.Expect(written.Losses(with("{content: x, dataId: c}, {content: x, dataId: a}")).Changes).To(
			ConsistOf(HaveField("Detail", "it is back")))
	})
}
