package selftest

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// withServer runs a test in virtual time.
func withServer(t *testing.T, options []refserver.Option, test func(*testing.T, *embedded.Source)) {
	withServerOf(t, line, options, test)
}

func withServerOf(t *testing.T, line string, options []refserver.Option, test func(*testing.T, *embedded.Source)) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: options})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { source.Close() })
		test(t, source)
	})
}

func recordSweep(t *testing.T, source fixtures.Source, selected ...string) *reports.Log {
	return record(t, conformance.Options{
		Source: source, Sweep: true, Options: engine.Options{Select: selected}, Header: reports.Header{Line: source.Target().Line},
	})
}

func titlesOf(run *reports.Run) (titles []string) {
	for _, p := range run.Problems() {
		titles = append(titles, p.Title)
	}
	return titles
}

func TestSweepNamesTheFailingCase(t *testing.T) {
	b, _ := behaviour.ForLine(line)
	b.Mutation.Rewrites = []behaviour.Rewrite{{When: `^PUT /nacos/v\d/ns/instance\?`, Old: `weight=2\.5`, New: `weight=2`}}

	withServer(t, []refserver.Option{refserver.WithBehaviour(b)}, func(t *testing.T, source *embedded.Source) {
		g := NewWithT(t)
		log := recordSweep(t, source, "naming.sweep.update", "naming.sweep.get-instance")
		run := decision.Assemble(log)
		g.Expect(titlesOf(run)).To(ConsistOf("PUT /v1/ns/instance with weight=2.5 has another effect"))
		g.Expect(conformance.NotTested(run)).To(ContainElement(HaveField("Text", ContainSubstring("have tested 4 of the "))))

		suites, err := conformance.SuitesOf(log)
		g.Expect(err).To(Succeed())
		again := engine.EvaluateLog(suites[len(suites)-1].Checks, log, conformance.Trust())
		g.Expect(titlesOf(decision.Assemble(again))).To(Equal(titlesOf(run)))
	})
}

func TestSweepCleansUpARunningServer(t *testing.T) {
	testenv.Long(t)
	lines := fixtures.Lines()
	if testing.Short() {
		lines = []string{line}
	}

	for _, line := range lines {
		t.Run(line, func(t *testing.T) { checkCleanUpOfSweep(t, line) })
	}
}

func checkCleanUpOfSweep(t *testing.T, line string) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	options := []refserver.Option{refserver.WithAuthentication(refserver.PasswordAuthentication("secret"))}

	withServerOf(t, line, options, func(t *testing.T, source *embedded.Source) {
		g := NewWithT(t)
		target := source.Target()
		target.User, target.Password = "nacos", "secret"
		target.Undo = undo.NewLog(t.Name())
		g.Expect(target.LogIn(t.Context())).To(Succeed())

		run := decision.Assemble(recordSweep(t, fixtures.NewRemote(target), "sweep"))
		g.Expect(titlesOf(run)).To(BeEmpty())
		g.Expect(run.Exit).To(BeZero())

		time.Sleep(5 * time.Minute) // in virtual time, until the metadata of instances has expired
		var dump strings.Builder
		g.Expect(source.Server().Dump(&dump)).To(Succeed())
		g.Expect(dump.String()).NotTo(ContainSubstring("tck-"))
	})
}

func TestSweepNoticesWhatRestartsLose(t *testing.T) {
	withServer(t, nil, func(t *testing.T, source *embedded.Source) {
		g := NewWithT(t)
		stored := []string{"naming.sweep.stored", "config.sweep.stored", "namespace.sweep.stored"}
		g.Expect(decision.Assemble(recordSweep(t, source, stored...)).Exit).To(BeZero())

		// This server has no data directory, and so loses all with the last restart, the only real one.
		target := *source.Target()
		target.StoresData = true
		restarts := 0
		target.Restart = func(ctx context.Context) error {
			restarts++
			if restarts < 4 {
				return nil
			}
			return source.Target().Restart(ctx)
		}
		g.Expect(failures(decision.Assemble(recordSweep(t, oneServer{source, &target}, stored...)))).To(HaveLen(7))
	})
}

func TestOnlyTheStrictSweepComparesTexts(t *testing.T) {
	b, _ := behaviour.ForLine(line)
	b.Mutation.Rewrites = []behaviour.Rewrite{{When: `^POST /nacos/v1/ns/service\?`, InResponse: true, Old: `already exists`, New: `exists already`}}

	withServer(t, []refserver.Option{refserver.WithBehaviour(b)}, func(t *testing.T, source *embedded.Source) {
		run := decision.Assemble(recordSweep(t, source, "naming.sweep.create-service.v1", "naming.sweep.wording.create-service-v1"))
		NewWithT(t).Expect(titlesOf(run)).To(ConsistOf("POST /v1/ns/service (again) has another text"))
	})
}

func TestSweepPassesOnANodeOfACluster(t *testing.T) {
	testenv.Long(t)
	withServer(t, nil, func(t *testing.T, source *embedded.Source) {
		g := NewWithT(t)
		run := decision.Assemble(recordSweep(t, kindsOfTargets["a running cluster"](t, source), "sweep"))
		g.Expect(run.Exit).To(BeZero(), "%q", titlesOf(run))
		g.Expect(run.Checks).To(ContainElement(And(HaveField("ID", "naming.sweep.register.grpc"), HaveField("Verdict", reports.Pass))))
	})
}
