package selftest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exploration is a run of conformance.Explore in virtual time, on a reference server.
type exploration struct {
	conformance.ExploreOptions
	server embedded.Options
	// other changes the server to compare with.
	other     []refserver.Option
	withLogin bool
	// adapt returns the source that the run gets. after is called when the run has ended.
	adapt func(*embedded.Source) fixtures.Source
	after func()
	// interruptAfter ends the run as Ctrl-C does.
	interruptAfter time.Duration
}

func (x exploration) run(t *testing.T) (run *reports.Run) {
	t.Helper()
	if x.Dir == "" {
		x.Dir = t.TempDir()
	}
	synctest.Test(t, func(t *testing.T) {
		defer time.Sleep(time.Minute) // until all that is on its way has arrived
		start := func(o embedded.Options) *embedded.Source {
			source, err := embedded.StartInMemory(o)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { source.Close() })
			return source
		}
		target := start(x.server)
		x.Source = target
		x.Against = start(embedded.Options{Line: x.server.Line, Options: x.other})
		if x.withLogin {
			protected, _, err := target.StartWithAuthentication(t.Context(), 0)
			if err != nil {
				t.Fatal(err)
			}
			x.Source = fixtures.NewRemote(protected)
		}
		if x.adapt != nil {
			x.Source = x.adapt(target)
		}
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		if x.interruptAfter > 0 {
			time.AfterFunc(x.interruptAfter, interrupt)
		}
		log, err := conformance.Explore(ctx, x.ExploreOptions)
		if err != nil {
			t.Fatal(err)
		}
		run = decision.Assemble(log)
		if x.after != nil {
			x.after()
		}
	})
	return run
}

func exploring(line string, budget time.Duration, areas ...string) exploration {
	return exploration{
		server:         embedded.Options{Line: line},
		ExploreOptions: conformance.ExploreOptions{Seed: 1, Budget: budget, Areas: areas, HistoryRows: 100_000, AgainstReference: true},
	}
}

func failures(run *reports.Run) []reports.CheckResult {
	return slices.DeleteFunc(slices.Clone(run.Checks), func(c reports.CheckResult) bool { return c.Verdict != reports.Fail })
}

func fileOf(finding reports.CheckResult) string { return strings.Trim(finding.Select, "'") }

// stepsIn returns the number of steps in the file of a finding.
func stepsIn(t *testing.T, c reports.CheckResult) int {
	t.Helper()
	text, err := os.ReadFile(fileOf(c))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Count(string(text), "- do:")
}

// short is a budget in which each lane tries about one sequence.
const short = 5 * time.Second

func TestExplorationOfEqualServersPasses(t *testing.T) {
	testenv.Long(t)
	for _, line := range testenv.Some(t, []string{"1.4", lineWithV3}, 1) {
		t.Run(line, func(t *testing.T) {
			run := exploring(line, short).run(t)
			expectExit(t, run, reports.ExitExpected)
			NewWithT(t).Expect(statementsOf(run)).To(MatchRegexp(`in \d\d+ sequences of the seed 1: \d\d of \d\d operations`))
		})
	}
}

func TestExplorationOfANodeOfAClusterPasses(t *testing.T) {
	testenv.Long(t)
	var release func()
	x := exploring(line, short, "naming")
	x.adapt = func(source *embedded.Source) fixtures.Source {
		node, end, err := source.LeaseCluster(context.Background())
		if err != nil {
			panic(err)
		}
		release = end
		node.Nodes = nil
		return fixtures.NewRemote(node)
	}
	x.after = func() { release() }
	expectExit(t, x.run(t), reports.ExitExpected)
}

func TestExplorationOfSlowServersFindsNothing(t *testing.T) {
	testenv.Long(t)
	behindVPN := exploring(line, short)
	behindVPN.adapt = func(source *embedded.Source) fixtures.Source {
		slowDown(source.Target(), throughVPN)
		return source
	}
	expectExit(t, behindVPN.run(t), reports.ExitExpected)

	// Reads show a write later than the search waits, but within what the catalogue allows for a slow machine.
	late := exploring(line, short, "naming")
	late.server.Mutant = "lifecycle.late-view"
	run := late.run(t)
	NewWithT(t).Expect(failures(run)).To(BeEmpty())
	NewWithT(t).Expect(statementsOf(run)).To(MatchRegexp(`difference at the first attempt: [1-9]`))
}

func TestExplorationOfStubsDoesNotPass(t *testing.T) {
	testenv.Long(t)
	names := testenv.Some(t, []string{"closed port", "ok", "500", "gRPC success without content"}, 1)
	for _, s := range stubs {
		if !slices.Contains(names, s.name) {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				// Equal answers are no reason to pass.
				o := conformance.ExploreOptions{Source: s.start(t), Against: s.start(t), Budget: 2 * time.Second, Areas: []string{"naming"}}
				log, err := conformance.Explore(t.Context(), o)
				g := NewWithT(t)
				g.Expect(err).To(Succeed())
				g.Expect(log.End.Exit).To(Equal(reports.ExitInconclusive))
				g.Expect(log.Results).NotTo(ContainElement(HaveField("Verdict", reports.Pass)))
			})
		})
	}
}

func TestAFindingIsShortAndCanBeRunAgain(t *testing.T) {
	g := NewWithT(t)
	x := exploring(line, short, "config")
	x.server.Mutant = "config.removals-lost"
	x.FailFast = true
	run := x.run(t)
	expectExit(t, run, reports.ExitFailed)
	g.Expect(run.Findings).To(HaveLen(1))
	found := failures(run)[0]
	g.Expect(found.Violation).To(ContainSubstring("delete-config"))
	g.Expect(stepsIn(t, found)).To(Equal(2))

	x.Files = []string{fileOf(found)}
	g.Expect(failures(x.run(t))).To(ContainElement(HaveField("ID", found.ID)))
	x.server.Mutant = ""
	expectExit(t, x.run(t), reports.ExitExpected)
}

func TestExplorationGoesOnAroundKnownDifferences(t *testing.T) {
	g := NewWithT(t)
	x := exploring(line, short)
	x.server.Mutant = "lifecycle.default-weight"
	x.Files = []string{sequenceFile(t, "{do: register, api: v1}")}
	run := x.run(t)
	g.Expect(run.Findings).To(HaveLen(1), "all reads show one cause")
	g.Expect(len(failures(run))).To(BeNumerically(">", 3))
	script, err := os.ReadFile(strings.TrimSuffix(fileOf(failures(run)[0]), ".yaml") + ".sh")
	g.Expect(err).To(Succeed())
	g.Expect(string(script)).To(MatchRegexp(`(?s)-X POST "\$NACOS"'/v1/ns/instance\?.*sleep \d.*-X GET .*# Clean up.*-X DELETE`))

	known := fixtures.ExpectationsFrom(run, nil)
	x.Expectations = known.Reports()
	expectExit(t, x.run(t), reports.ExitExpected)

	x.server.Mutant = "lifecycle.disabled-by-default"
	expectExit(t, x.run(t), reports.ExitFailed)

	// Another sample cannot show that a difference is gone.
	x.server.Mutant = ""
	run = x.run(t)
	expectExit(t, run, reports.ExitExpected)
	g.Expect(fixtures.ExpectationsFrom(run, known).Reports()).To(ConsistOf(x.Expectations))
}

func TestOnlyTheTierStrictComparesTexts(t *testing.T) {
	x := exploring(line, short)
	x.server.Mutant = "lifecycle.v1-answer"
	x.Files = []string{sequenceFile(t, "{do: register, api: v1}")}
	expectExit(t, x.run(t), reports.ExitExpected)
	x.Strict = true
	NewWithT(t).Expect(failures(x.run(t))).To(ConsistOf(HaveField("ID", "explore.register.v1.text")))
}

func TestExplorationSendsRequestsOfOtherCallers(t *testing.T) {
	x := exploring(line, short)
	x.withLogin = true
	x.Files = []string{sequenceFile(t, "{do: publish, api: grpc, with: {namespace: named, caller: reader}}")}
	expectExit(t, x.run(t), reports.ExitExpected)
	x.server.Mutant = "auth.action-unchecked"
	NewWithT(t).Expect(failures(x.run(t))).To(ConsistOf(HaveField("Reason", MatchRegexp("accepted, but .* has: forbidden"))))
}

func TestExplorationLeavesNothingOnAUsersServer(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	const rows = 60
	interrupted := exploring(line, short)
	interrupted.interruptAfter = 2500 * time.Millisecond
	unreadable := exploring("2.2", short)
	unreadable.Files = []string{sequenceFile(t, "{do: publish, api: v1, with: {namespace: public}}")}
	explorations := map[string]exploration{"complete": exploring(line, short), "interrupted": interrupted, "unreadable": unreadable}
	for name, x := range testenv.SomeNamed(t, explorations, 1) {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var server *embedded.Source
			x.HistoryRows = rows
			x.adapt = func(source *embedded.Source) fixtures.Source {
				server = source
				source.Target().Undo = undo.NewLog("server")
				return fixtures.NewRemote(source.Target())
			}
			x.after = func() {
				time.Sleep(5 * time.Minute) // as the report says, servers drop the metadata of instances by themselves
				var state strings.Builder
				g.Expect(server.Server().Dump(&state)).To(Succeed())
				g.Expect(state.String()).NotTo(MatchRegexp(`tck-\w+-[0-9a-f]{8}`))
			}
			run := x.run(t)
			g.Expect(run.Exit == reports.ExitInterrupted).To(Equal(x.interruptAfter > 0))
			g.Expect(run.Cleanup.Failures()).To(BeEmpty())
			g.Expect(run.Cleanup.Expiring).To(ContainElement(And(
				HaveField("Description", string(undo.ConfigHistory)), HaveField("Count", BeNumerically("<=", rows)))))
		})
	}
}

func sequenceFile(t *testing.T, steps string) string {
	file := filepath.Join(t.TempDir(), "sequence.yaml")
	NewWithT(t).Expect(os.WriteFile(file, []byte("steps: ["+steps+"]"), 0o600)).To(Succeed())
	return file
}

func expectExit(t *testing.T, run *reports.Run, code int) {
	t.Helper()
	if run.Exit != code {
		var report strings.Builder
		reports.WriteConsole(&report, run, reports.ConsoleOptions{})
		t.Fatalf("expected the exit code %d, found:\n%s", code, &report)
	}
}

func statementsOf(run *reports.Run) string { return fmt.Sprint(run.Statements) }
