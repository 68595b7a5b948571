package chaos_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// official is a cluster whose nodes were detected as a release.
type official struct {
	cluster.Cluster
	version string
}

func (c official) Nodes() (all []*fixtures.Target) {
	for _, node := range c.Cluster.Nodes() {
		detected := *node
		detected.IsRelease = true
		detected.Version = c.version
		all = append(all, &detected)
	}
	return all
}

func asRelease(version string) func(*chaos.Options) {
	return func(o *chaos.Options) { o.Cluster = official{o.Cluster, version} }
}

// TestOnlyTheKnownDefectsOfAReleaseAreExcused uses a defect that the reference server simulates.
func TestOnlyTheKnownDefectsOfAReleaseAreExcused(t *testing.T) {
	testenv.Long(t)
	const effect = "never reaches the other nodes"
	unchanged := func(*chaos.Options) {}
	type testCase struct {
		name            string
		release, change func(*chaos.Options)
		exit            int
		isNamed         bool
	}
	passing := []testCase{
		{"the release", asRelease("2.5.1"), unchanged, reports.ExitExpected, true},
		{"the check does not run", asRelease("2.5.1"), func(o *chaos.Options) { o.Tiers = []string{"core"} }, reports.ExitExpected, false},
		{"an upgrade to the defect", asRelease("2.0.4"), func(o *chaos.Options) { o.To = "2.5.1" }, reports.ExitExpected, true},
	}
	failing := []testCase{
		{"with --defects", asRelease("2.5.1"), func(o *chaos.Options) { o.Defects = true }, reports.ExitFailed, true},
		{"the invariant is named", asRelease("2.5.1"), func(o *chaos.Options) { o.Select = []string{"chaos.any-node"} }, reports.ExitFailed, true},
		{"a release with the fix", asRelease("3.2.2"), unchanged, reports.ExitFailed, false},
		{"another server", unchanged, unchanged, reports.ExitFailed, false},
	}

	for _, c := range slices.Concat(testenv.Some(t, passing, 1), testenv.Some(t, failing, 1)) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, shipped(t, "any-node"), c.release, func(o *chaos.Options) {
				o.Tiers = nil
				o.NamedDefects = true
			}, c.change)
			isNamed := slices.ContainsFunc(run.Statements, func(s reports.Statement) bool {
				return s.Topic == reports.TopicKnownDefects && strings.Contains(strings.Join(s.Details, " "), effect)
			})
			if run.Exit != c.exit || isNamed != c.isNamed {
				t.Errorf("expected the exit code %d, and %t for naming the defect; found %d:\n%s", c.exit, c.isNamed, run.Exit, console(run))
			}
		})
	}
}

func TestAPassedRunNamesTheIDsOfTheDefectsThatItHasMet(t *testing.T) {
	t.Parallel()
	run := simulate(t, threeNodes, shipped(t, "any-node"), asRelease("2.5.1"), func(o *chaos.Options) { o.Tiers = nil })

	isShort := MatchRegexp(`^Known defects have occurred, and do not fail the run: ([a-z0-9-]+, )*only-v1-forwarded(, [a-z0-9-]+)*\.$`)
	NewWithT(t).Expect(run.Statements).To(ContainElement(HaveField("ShortText", isShort)))
}

func TestAReleaseFailsForAnotherViolationOfAnExcusedInvariant(t *testing.T) {
	t.Parallel()
	servers := threeNodes
	servers.Defect = func(b *behaviour.Behaviour) { b.Cluster.SharedCAS = false }
	run := simulate(t, servers, shipped(t, "steady"), asRelease("2.5.1"))
	g := NewWithT(t)
	g.Expect(run.Statements).To(ContainElement(HaveField("Details", ContainElement(ContainSubstring("compare-and-set that has failed")))))
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	expectVerdict(t, run, "compare-and-set", reports.Fail, "not-linearizable")
}

func TestAScenarioThatBreaksAReleaseRunsOnlyOnRequest(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	optional := shipped(t, "beta-restart")
	named := optional
	named.Optional = false
	g.Expect(simulate(t, threeNodes, optional, asRelease("2.5.1")).Timelines).To(BeEmpty())
	g.Expect(simulate(t, threeNodes, named, asRelease("2.5.1")).Timelines).To(HaveLen(1))
	g.Expect(simulate(t, threeNodes, optional, asRelease("2.5.2")).Timelines).To(HaveLen(1))
}

func TestARunningClusterKeepsDataThatItsLeaderCouldNotSendBack(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)
	dataLoss := shipped(t, "data-loss")

	g.Expect(simulate(t, threeNodes, dataLoss, asRelease("2.2.0")).Timelines).To(BeEmpty())
	g.Expect(simulate(t, threeNodes, dataLoss, asRelease("2.2.0"), func(o *chaos.Options) { o.Defects = true }).Timelines).To(HaveLen(1))
}

func TestTheStartsOfAnOldReleaseExcuseNothingInAnUpgrade(t *testing.T) {
	t.Parallel()

	for name, row := range map[string]struct {
		path      []cluster.UpgradeStep
		isExcused bool
	}{
		"no upgrade": {nil, true},
		"an upgrade": {[]cluster.UpgradeStep{{Version: "2.5.1"}}, false},
		"a rollback": {[]cluster.UpgradeStep{{Version: "2.5.1"}, {Version: "2.1.2"}}, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			c, err := inprocess.Start(t.Context(), threeNodes)
			g.Expect(err).To(Succeed())
			defer c.Close()

			ids, err := chaos.Options{Cluster: official{c, "2.1.2"}, Path: row.path}.IDsOfKnownDefects(t.Context())

			g.Expect(err).To(Succeed())
			g.Expect(ids).To(ContainElement("switches-not-loaded"), name)
			g.Expect(slices.Contains(ids, "grpc-instances-late-after-start")).To(Equal(row.isExcused), name)
		})
	}
}

func TestAnUnknownNewReleaseIsExcusedOnlyForStartsThatNobodyHasFixed(t *testing.T) {
	t.Parallel()

	for version, isExcused := range map[string]bool{"2.0.4": false, "2.5.1": true} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			c, err := inprocess.Start(t.Context(), threeNodes)
			g.Expect(err).To(Succeed())
			defer c.Close()

			o := chaos.Options{Cluster: official{c, version}, Upgrade: func(context.Context, func(int) bool) error { return nil }}
			ids, err := o.IDsOfKnownDefects(t.Context())

			g.Expect(err).To(Succeed())
			g.Expect(ids).NotTo(ContainElement("grpc-instances-late-after-start"), version)
			g.Expect(slices.Contains(ids, "configurations-hidden-after-start")).To(Equal(isExcused), version)
		})
	}
}

func TestTheCatalogueNamesOnlyWhatExists(t *testing.T) {
	g := NewWithT(t)
	areas, err := requirements.Load()
	g.Expect(err).To(Succeed())
	for _, d := range requirements.Defects(areas) {
		if d.Scenario != "" {
			g.Expect(scenario.Shipped()).To(ContainElement(HaveField("Name", d.Scenario)), d.ID)
		}

		for _, s := range d.Chaos {
			g.Expect(invariant.All()).To(ContainElement(HaveField("Name", s.Invariant)), d.ID)
			if s.Scenario != "" {
				g.Expect(scenario.Shipped()).To(ContainElement(HaveField("Name", s.Scenario)), d.ID)
			}
		}
	}
}
