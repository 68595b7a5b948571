package readback

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// eachPlan calls test with the plans of some seeds on each line.
func eachPlan(t *testing.T, d testcase.Deployment, test func(g Gomega, p *planner, items []*item)) {
	d.Feature = func(string) fixtures.Support { return fixtures.Answered }
	d.HasConsole = true

	for i, line := range release.Lines() {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			ofLine := d
			ofLine.Line = testcase.NewLine(line)

			p := newPlanner(&ofLine, uint64(i), noObstacle)
			test(NewWithT(t), p, append(p.sampleOfReads(), p.itemsOfWrites()...))
		})
	}
}

func TestNothingThatIsWrittenStaysUnread(t *testing.T) {
	eachPlan(t, testcase.Deployment{MayLeaveData: true}, func(g Gomega, p *planner, items []*item) {
		var sent []string
		for _, it := range items {
			var reads []string
			for _, r := range it.reads {
				reads = append(reads, r.Route.Name)
			}
			sent = append(sent, reads...)

			g.Expect(reads).NotTo(BeEmpty(), it.name)
			for _, w := range it.writes {
				for _, r := range slices.DeleteFunc(slices.Clone(w.readBack), func(s testcase.Step) bool { return s.Route == nil }) {
					g.Expect(reads).To(ContainElement(r.Route.Name), it.name)
				}
			}
		}

		for _, c := range p.deployment.Line.Reads() {
			g.Expect(sent).To(ContainElement(c.Route.Name))
		}
	})
}

func TestEachWriteIsPlannedAndEachCreationInEachPhase(t *testing.T) {
	eachPlan(t, testcase.Deployment{MayLeaveData: true}, func(g Gomega, p *planner, items []*item) {
		planned := map[string][]Phase{}
		for _, it := range items {
			for _, w := range slices.DeleteFunc(slices.Clone(it.writes), func(w write) bool { return !w.mustShow }) {
				planned[w.Route.Name] = append(planned[w.Route.Name], w.phase)
			}
		}

		for _, c := range p.writes {
			g.Expect(planned).To(HaveKey(c.Route.Name))

			for _, phase := range phases {
				if c.Route.Given == "" && p.itemOf(c, phase).fits(phase) {
					g.Expect(planned[c.Route.Name]).To(ContainElement(phase), c.ID())
				}
			}
		}
	})
}

func TestAClientReconnectsInEveryRunWithGRPC(t *testing.T) {
	eachPlan(t, testcase.Deployment{MayLeaveData: true}, func(g Gomega, p *planner, items []*item) {
		hasGRPC := slices.ContainsFunc(p.writes, func(c *testcase.Case) bool { return c.Route.API == operations.GRPC })
		hasReconnection := slices.ContainsFunc(items, func(it *item) bool { return slices.ContainsFunc(it.steps(), reconnects) })

		g.Expect(hasReconnection).To(Equal(hasGRPC))
	})
}

func TestNoInstanceWaitsForAHeartbeatToBecomeHealthy(t *testing.T) {
	eachPlan(t, testcase.Deployment{}, func(g Gomega, _ *planner, items []*item) {
		for _, it := range items {
			for _, s := range it.steps() {
				staysUnhealthy := s.With["healthy"] == "false" && !needsHeartbeats(s)
				g.Expect(new(client).variablesOf(s)["healthy"] == "false").To(Equal(staysUnhealthy))
			}
		}
	})
}

func TestAnItemWithoutTheInstanceOfACaseLacksItsState(t *testing.T) {
	line := testcase.NewLine("1.4")
	update := &testcase.Case{Given: line.Parse([]string{"register", "register port=12"})}

	for step, hasState := range map[string]bool{"register": true, "register weight=2": true, "register port=12": false} {
		it := &item{}
		it.add(write{Step: line.Parse([]string{step})[0]})

		NewWithT(t).Expect(it.hasStateOf(update)).To(Equal(hasState), step)
	}
}

func TestEachChangeComesWhenASnapshotTakesItUp(t *testing.T) {
	eachPlan(t, testcase.Deployment{MayLeaveData: true}, func(g Gomega, p *planner, _ []*item) {
		for _, phase := range []Phase{Before, During} {
			p.snapshot = &Snapshot{Phase: phase}

			var planned []string
			for _, it := range p.itemsOfWrites() {
				if it.isForSnapshot && it.writes[0].phase == phase {
					planned = append(planned, it.writes[0].Route.Name)
				}
			}

			for _, c := range p.writes {
				if c.Route.Given != "" && !c.Route.ChangesServer && p.itemOf(c, phase).fits(phase) {
					g.Expect(planned).To(ContainElement(c.Route.Name))
				}
			}
		}
	})
}

func TestAnUpdateOfMetadataOutlastsTheFaultsWithAnySeed(t *testing.T) {
	eachPlan(t, testcase.Deployment{}, func(g Gomega, _ *planner, items []*item) {
		g.Expect(items).To(ContainElement(Satisfy(func(it *item) bool {
			isUpdate := len(it.writes) == 1 && it.writes[0].Route.Name == "update-metadata" && it.writes[0].mustShow
			return isUpdate && it.writes[0].phase == Before && !it.needsHeartbeats()
		})))
	})
}

func TestAClusterThatABetaHarmsGetsNoneInAnyState(t *testing.T) {
	d := testcase.Deployment{MayLeaveData: true, Forbidden: map[string]string{string(harm.GrayRelease): "it harms"}}
	eachPlan(t, d, func(g Gomega, p *planner, _ []*item) {
		for _, c := range slices.Concat(p.writes, p.reads) {
			for _, s := range c.Requests() {
				g.Expect(s.Route.Name).NotTo(BeElementOf("publish-beta", "publish-tagged", "publish-gray"), c.ID())
			}
		}
	})
}

func TestAClusterThatMustLastGetsOnlyWritesWithAnUndo(t *testing.T) {
	d := testcase.Deployment{Forbidden: map[string]string{string(harm.GrayRelease): "it harms"}}
	eachPlan(t, d, func(g Gomega, p *planner, items []*item) {
		g.Expect(p.omitted).To(HaveKeyWithValue("publish-beta", "it harms"))

		historyRows := 0
		for _, it := range items {
			for _, s := range slices.DeleteFunc(it.steps(), func(s testcase.Step) bool { return !s.IsWrite() }) {
				g.Expect(s.Route.ChangesServer || s.Route.Lasts).To(BeFalse(), it.name)
				g.Expect(s.Route.Area.Name).NotTo(Equal("ops"), it.name)
				g.Expect(p.deployment.HarmOf(s)).To(BeEmpty(), it.name)

				if s.Route.WritesConfig() {
					historyRows += 1 + len(s.Route.Undo)
				}
			}
		}
		g.Expect(historyRows).To(BeNumerically("<=", MostHistoryRows))
	})
}

func TestASeedRepeatsItsPlan(t *testing.T) {
	names := func(seed uint64) (all []string) {
		d := &testcase.Deployment{Line: testcase.NewLine("2.5"), Feature: func(string) fixtures.Support { return fixtures.Answered }}
		for _, it := range newPlanner(d, seed, noObstacle).itemsOfWrites() {
			all = append(all, it.name)
		}
		return all
	}

	g := NewWithT(t)
	g.Expect(names(1)).To(Equal(names(1)))
	g.Expect(names(1)).NotTo(Equal(names(2)))
}

func TestOnlyAServiceThatMayBeEmptyExpires(t *testing.T) {
	line := testcase.NewLine("2.5")
	states := operations.Find("register")[0].Area.States

	for _, row := range []struct {
		steps   []string
		expires bool
	}{
		{states["service"], true},
		{states["persistent"], false},
		{states["twins"], true},
		{states["instances"], false},
		{[]string{"create-service", "delete-service"}, false},
		{append(slices.Clone(states["persistent"]), "deregister ephemeral=false"), true},
	} {
		NewWithT(t).Expect(lifetimeAfter(line.Parse(row.steps)) > 0).To(Equal(row.expires), "%q", row.steps)
	}
}

func TestAServiceIsReadForAsLongAsItsAnswersCount(t *testing.T) {
	const lifetime = time.Minute

	start := time.Unix(0, 0)
	write := entry{event: &reports.Event{}}
	write.Lifetime = lifetime
	p := period{item: &itemRecording{Item: Item{OfServices: []string{"read"}}, writes: []entry{write}, end: never}, key: "read", write: &write}

	for restarted, nodes := range [][]int{nil, {0}, {0, 1}, {0, 1, 2}} {
		r := Run{options: Options{MostRestarted: restarted}, nodes: make([]*node, 3)}
		lastRead := r.latestExpiry(start, lifetime)

		for started := 30 * time.Second; started < 10*time.Minute; started += 10 * time.Second {
			restarts := []Restart{{Nodes: nodes, Down: 20 * time.Second, Started: started, Ready: started}}
			e := evaluation{Conditions: Conditions{Restarts: restarts}, nodes: 3}

			if end := start.Add(e.endAt(p, 0)); !lastRead.IsZero() && lastRead.Before(end) {
				t.Errorf("a start of %d nodes at %s: expected reads until %s, found none after %s", restarted, started, end, lastRead)
			}
		}
		NewWithT(t).Expect(lastRead.IsZero()).To(Equal(restarted == 3))
	}
}
