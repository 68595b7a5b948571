package chaos

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestTheAnnouncedTimeIncludesTheStartsOfNodes(t *testing.T) {
	killAll := []scenario.Step{{Fault: cluster.Kill, Nodes: "all", For: "3s"}}
	var announced string
	o := Options{
		Scenarios: []scenario.Scenario{{Name: "a", Steps: killAll}, {Name: "b", Steps: killAll}, {Name: "c", Steps: killAll, Optional: true}},
		Supply:    &Supply{Parallel: 2, Reuses: true, nodeStart: 40 * time.Second},
		Notify:    func(line string) { announced = line },
	}
	plan, err := Plan(o)
	if err != nil {
		t.Fatal(err)
	}

	o.announce(plan.Record())

	// A scenario takes 75 s with its data. The second cluster and the two kills start nine nodes, on two cores.
	if expected := "2 scenarios, 2 at a time: about 5 min"; announced != expected {
		t.Errorf("expected %q, found %q", expected, announced)
	}
}

func TestOnlyCostlyClustersStartInTurn(t *testing.T) {
	for isCostly, expected := range map[bool]time.Duration{false: 0, true: time.Second + longestTurn} {
		synctest.Test(t, func(t *testing.T) {
			p := newPool(Options{Supply: &Supply{Parallel: 3, Reuses: isCostly}})
			began := time.Now()

			time.AfterFunc(time.Second, p.takeTurn(t.Context()))
			p.takeTurn(t.Context()) // its node never comes back
			p.takeTurn(t.Context())

			if waited := time.Since(began); waited != expected {
				t.Errorf("expected the third cluster to wait for %s, found %s", expected, waited)
			}
		})
	}
}

func TestASlowStartAllowsASlowRestart(t *testing.T) {
	for start, limit := range map[time.Duration]time.Duration{0: 0, time.Second: 0, 42 * time.Second: 7 * time.Minute} {
		s := Supply{nodeStart: start}
		if found := s.RestartLimit(); found != limit {
			t.Errorf("start of %s: expected %s, found %s", start, limit, found)
		}
	}
}

func TestHowManyClustersFit(t *testing.T) {
	cheap := cluster.Usage{CPU: time.Second, Memory: 90 << 20}
	java := cluster.Usage{CPU: 90 * time.Second, Memory: 1500 << 20}
	fastJava := cluster.Usage{CPU: 45 * time.Second, Memory: 1500 << 20}
	slowJava := cluster.Usage{CPU: 125 * time.Second, Memory: 1500 << 20}
	for _, c := range []struct {
		cost            cluster.Usage
		cores, parallel int
		gibibytes       int64
		isCostly        bool
	}{
		{cost: cheap, cores: 2, gibibytes: 16, parallel: 10},
		{cost: cheap, cores: 2, gibibytes: 1, parallel: 3},
		{cost: java, cores: 1, gibibytes: 16, parallel: 1, isCostly: true},
		{cost: java, cores: 2, gibibytes: 16, parallel: 2, isCostly: true},
		{cost: fastJava, cores: 2, gibibytes: 16, parallel: 3, isCostly: true},
		{cost: slowJava, cores: 2, gibibytes: 16, parallel: 1, isCostly: true},
		{cost: java, cores: 32, gibibytes: 16, parallel: 3, isCostly: true},
		{cores: 32, gibibytes: 16, parallel: 1, isCostly: true},
	} {
		if parallel, isCostly := fit(c.cost, 3, c.cores, c.gibibytes<<30); parallel != c.parallel || isCostly != c.isCostly {
			t.Errorf("%+v: found %d and %t", c, parallel, isCostly)
		}
	}
}
