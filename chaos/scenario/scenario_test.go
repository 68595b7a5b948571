package scenario

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

func TestMistakesNameTheirLine(t *testing.T) {
	for step, message := range map[string]string{
		"{fault: kil, nodes: all}":                                `found "kil"`,
		"{fault: kill, nodes: first}":                             `found "first"`,
		`{fault: kill, nodes: "1,1"}`:                             `found "1,1"`,
		"{fault: kill, nodes: 0, for: 30}":                        "a time such as 30s",
		"{fault: kill, nodes: 0, oneWay: true}":                   "only with a fault of the network",
		"{fault: loss, nodes: 0, share: 20}":                      `"share" up to 1`,
		"{fault: delay, nodes: 0}":                                `"by"`,
		"{fault: partition, nodes: 0, port: 7848}":                "[http grpc raft]",
		"{fault: delay, nodes: 0, by: -1s}":                       "a time such as 30s",
		"{fault: partition, nodes: 0, peers: 0}":                  `"peers" only`,
		"{fault: partition, nodes: leader, peers: 0}":             `"peers" only`,
		"{fault: raft-snapshot, for: 3s}":                         `"for" and "during" only with a fault`,
		"{fault: upgrade, nodes: all}":                            `found "upgrade"`,
		"{fault: kill, nodes: 0, duration: 3s}":                   "duration",
		"{fault: kill, nodes: 0, during: [{fault: x, nodes: 1}]}": "during[0]",
	} {
		_, err := Parse("my.yaml", []byte("\ufeffscenarios:\r\n  - name: mine\r\n    steps:\r\n      - "+step))
		if err == nil || !strings.HasPrefix(err.Error(), "my.yaml:4: ") || !strings.Contains(err.Error(), message) {
			t.Errorf("%s: expected %q in line 4, found %v", step, message, err)
		}
	}
}

func TestRoles(t *testing.T) {
	for nodes, expected := range map[string]string{
		"leader": "[kill of node 4]", "follower": "[kill of node 0]", "minority": "[kill of nodes 3, 4]", "majority": "[kill of nodes 0, 1, 2]",
		"1, 3": "[kill of nodes 1, 3]", "5": "[]",
	} {
		if faults, _ := (Step{Fault: cluster.Kill, Nodes: nodes}).Faults(5, 4); fmt.Sprint(faults) != expected {
			t.Errorf("%s: expected %s, found %v", nodes, expected, faults)
		}
	}
	for _, kind := range []cluster.Kind{cluster.Partition, cluster.Erase} {
		if _, err := (Step{Fault: kind, Nodes: "leader"}).Faults(1, 0); err == nil {
			t.Errorf("expected that a single server cannot have the fault %s", kind)
		}
	}
}

func TestWhichStepsCanRun(t *testing.T) {
	for step, problem := range map[string]string{
		"{fault: clock-jump, nodes: 1, by: -1m}":                                  "",
		"{fault: delay, nodes: all, by: 100ms}":                                   "",
		"{fault: database-outage, nodes: all, during: [{fault: kill, nodes: 0}]}": "",
		"{fault: kill, nodes: 0, during: [{fault: database-outage, nodes: all}]}": "",
		"{fault: full-disk, nodes: 0, during: [{fault: kill, nodes: 0}]}":         "",
		"{fault: kill, nodes: leader, during: [{fault: kill, nodes: leader}]}":    "",
		"{fault: partition, nodes: 0, peers: 3}":                                  "(peers: 3) needs more nodes than 3: nodes count from 0, so the last one is 2",
		"{fault: partition, nodes: 0, peers: 2}":                                  "",
		"{fault: partition, nodes: 0, peers: '[1, 2]'}":                           "such as nodes: 0, peers: [1, 2]",
		"{fault: partition, nodes: 0, peers: [1, 2]}":                             "",
		"{fault: partition, nodes: 0, peers: []}":                                 "a list with values",
		"{fault: kill, nodes: [0, 3]}":                                            "(nodes: 0,3) needs more nodes",
		"{fault: kill, nodes: 0, during: [{fault: raft-snapshot}]}":               "",
		"{fault: kill}": "expected nodes out of",
		"{fault: kill, nodes: 0, during: [{fault: slow-database, by: 1s}]}":                              "",
		"{fault: kill, nodes: all, during: [{fault: pause, nodes: leader}]}":                             "cannot begin during",
		"{fault: kill, nodes: 0, during: [{fault: reset, nodes: 1, during: [{fault: stop, nodes: 0}]}]}": "cannot begin during",
	} {
		all, err := Parse("my.yaml", []byte("scenarios: [{name: mine, steps: ["+step+"]}]"))
		if err == nil {
			_, _, err = Plan(all[0].Steps, 3)
		}
		if (err == nil) != (problem == "") || !strings.Contains(fmt.Sprint(err), problem) {
			t.Errorf("%s: expected %q, found %v", step, problem, err)
		}
	}
}

func TestLinks(t *testing.T) {
	for expected, s := range map[string]Step{
		"[{0 1} {0 2} {1 0} {1 2} {2 0} {2 1}]": {Nodes: "all"},
		"[{0 2} {2 0}]":                         {Nodes: "0", Peers: "2"},
		"[{0 2}]":                               {Nodes: "0", Peers: "2", OneWay: true},
	} {
		s.Fault = cluster.Partition
		faults, _ := s.Faults(3, 0)
		if found := fmt.Sprint(faults[0].Links(3)); found != expected {
			t.Errorf("%+v: expected %s, found %s", s, expected, found)
		}
	}
}

func TestRandomScenariosRepeatAndCanBeSaved(t *testing.T) {
	possible := func(s Step) bool { return s.Fault != cluster.Pause }
	for seed := range uint64(30) {
		file, _ := File(Random(seed, 3, possible))
		read, err := Parse("random.yaml", file)
		if diff := cmp.Diff([]Scenario{Random(seed, 3, possible)}, read, cmpopts.EquateEmpty()); err != nil || diff != "" || Has(read[0].Steps, cluster.Pause) {
			t.Fatalf("%s\n%v\n%s", file, err, diff)
		}
	}
}

func TestShrink(t *testing.T) {
	long := Scenario{Steps: []Step{
		{Fault: cluster.Pause, Nodes: "0"},
		{Fault: cluster.Kill, Nodes: "1", During: []Step{{Fault: cluster.Partition, Nodes: "2", For: "40s", Then: "1s"}}},
	}}
	short := Shrink(long, func(s Scenario) bool {
		_, length, _ := Plan(s.Steps, 3)
		return length >= 8*time.Second
	})
	if diff := cmp.Diff([]Step{{Fault: cluster.Partition, Nodes: "2", For: "10s"}}, short.Steps); diff != "" {
		t.Error(diff)
	}
}
