package chaos_test

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

var threeNodes = inprocess.Options{Nodes: 3, Line: "2.5"}

// simulate runs a scenario in virtual time, without the strict invariants and the read-back unless a change adds them.
func simulate(t *testing.T, servers inprocess.Options, s scenario.Scenario, changes ...func(*chaos.Options)) (run *reports.Run) {
	t.Helper()
	var err error
	inprocess.InVirtualTime(func() {
		ctx := context.WithoutCancel(t.Context())
		o := chaos.Options{Scenarios: []scenario.Scenario{s}, Period: chaos.ExplorePeriod}
		o.All, o.Tiers, o.Header.Kind = true, []string{"core", "complete"}, reports.ChaosRun
		o.Labels = "!" + chaos.LabelReadBack
		if o.Cluster, err = inprocess.Start(ctx, servers); err != nil {
			return
		}
		defer o.Cluster.Close()
		for _, change := range changes {
			change(&o)
		}
		run, err = chaos.Run(ctx, o)
	})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func withReadBack(o *chaos.Options) { o.Labels = "" }

func shipped(t *testing.T, name string) scenario.Scenario {
	t.Helper()
	found, err := scenario.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	return found[0]
}

func console(run *reports.Run) string {
	var text strings.Builder
	reports.WriteConsole(&text, run, reports.ConsoleOptions{Verbose: true})
	return text.String()
}

func inOneLine(run *reports.Run) string { return strings.Join(strings.Fields(console(run)), " ") }

func TestAHealthyClusterPassesEveryScenario(t *testing.T) {
	testenv.Long(t)
	scenarios := slices.Clone(scenario.Shipped())
	if testing.Short() {
		testenv.FixedSample().Shuffle(len(scenarios), func(i, j int) { scenarios[i], scenarios[j] = scenarios[j], scenarios[i] })
		scenarios = scenarios[:len(scenarios)/2]
	}

	for _, s := range testenv.Some(t, scenarios, 3) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, s, withReadBack)
			if needsProcesses := s.Optional && len(run.Timelines) == 0; !needsProcesses && (run.Exit != 0 || run.Summary.Verdicts[reports.Pass] < 14) {
				t.Error(console(run))
			}

			losesMajority := slices.Contains([]string{"kill-all", "kill-majority", "raft-snapshot"}, s.Name)
			if strings.Contains(console(run), "lost its majority") != losesMajority {
				t.Errorf("expected a lost majority: %t, found\n%s", losesMajority, console(run))
			}
		})
	}
}

func TestEveryLineAndSize(t *testing.T) {
	testenv.Long(t)
	sizes := map[string]int{"2.0": 5, "2.5": 1}
	for _, line := range testenv.Some(t, release.Lines(), 1) {
		servers := inprocess.Options{Nodes: cmp.Or(sizes[line], 3), Line: line}
		t.Run(servers.Line, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, servers, shipped(t, "kill-all"), withReadBack)
			if run.Exit != 0 || strings.Contains(console(run), "Not tested: ") {
				t.Error(console(run))
			}
			if embedded := servers.Line != "1.4"; strings.Contains(console(run), "no beta configuration") != embedded {
				t.Errorf("expected a beta configuration only without embedded storage:\n%s", console(run))
			}
		})
	}
}

// ineffective is a cluster whose faults do nothing.
type ineffective struct{ cluster.Cluster }

func (ineffective) Inject(context.Context, cluster.Fault) (cluster.Undo, error) {
	return func(context.Context) (cluster.Effect, error) { return "", nil }, nil
}

func TestNothingPassesIfAFaultHasNoEffect(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, name := range testenv.Some(t, []string{"restart", "one-way", "delay"}, 1) {
		run := simulate(t, threeNodes, shipped(t, name), func(o *chaos.Options) { o.Cluster = ineffective{o.Cluster} })
		if run.Exit != reports.ExitInconclusive || run.Summary.Verdicts[reports.Pass] > 0 {
			t.Error(console(run))
		}
	}
}

func TestARecordingGivesTheSameResultsAgain(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	log, _ := reports.CreateLog(dir)
	run := simulate(t, threeNodes, shipped(t, "kill-all"), strictly, withReadBack, func(o *chaos.Options) { o.Sink = log })
	log.Close()
	recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
	if err != nil {
		t.Fatal(err)
	}
	defer recording.Close()
	again, err := chaos.Judge(recording, nil)
	if err != nil || console(again) != console(run) {
		t.Errorf("expected\n%s\nfound %v\n%s", console(run), err, console(again))
	}

	// A random password has 26 capitals and digits.
	secret := regexp.MustCompile(`[A-Z2-7]{26}|\$2a\$`)
	if content, _ := os.ReadFile(filepath.Join(dir, reports.LogFile)); secret.Match(content) {
		t.Error("the log has a password or its hash")
	}
}

func explore(t *testing.T, servers inprocess.Options, seeds int) *chaos.Counterexample {
	found, _ := chaos.Exploration{
		Seeds: seeds, FirstSeed: 1, Parallel: 1, Tried: func(scenario.Scenario, *reports.Run) {},
		Generate: func(seed uint64) scenario.Scenario {
			return scenario.Random(seed, 3, func(scenario.Step) bool { return true })
		},
		Run: func(s scenario.Scenario) (*reports.Run, error) { return simulate(t, servers, s), nil },
	}.Explore(t.Context())
	return found
}

func TestExploreFindsTheFaultThatLosesWrites(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	servers := threeNodes
	servers.Defect = func(b *behaviour.Behaviour) { b.Cluster.AppliesMissedWrites = false }
	found := explore(t, servers, 20)
	if found == nil {
		t.Fatal("expected a sequence of faults that fails")
	}
	if steps := found.Scenario.Steps; len(steps) != 1 || found.Run.Exit != reports.ExitFailed {
		t.Errorf("expected one fault, found %+v", steps)
	}
	if run := simulate(t, threeNodes, found.Scenario); run.Summary.Verdicts[reports.Fail] > 0 {
		t.Errorf("expected that a healthy cluster passes it:\n%s", console(run))
	}
}
