// Package scenario has the sequences of faults of chaos runs: those that nacos-tck ships, those in files, and random ones.
package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations/readback"
)

// Scenario is a sequence of faults.
type Scenario struct {
	Name        string `yaml:"name" json:"name"`
	Description string `yaml:"description,omitempty" json:"description"`
	// Issues are the numbers of the reports at github.com/alibaba/nacos that the scenario comes from. Reported are their versions.
	Issues   []int  `yaml:"issues,omitempty" json:"issues,omitempty"`
	Reported string `yaml:"reported,omitempty" json:"reported,omitempty"`
	// Reproduced says on which version the scenario has last shown a defect, and which.
	Reproduced string `yaml:"reproduced,omitempty" json:"reproduced,omitempty"`
	// Optional scenarios run only if they are named, or with all.
	Optional bool             `yaml:"optional,omitempty" json:"optional"`
	Workload []workload.Extra `yaml:"workload,omitempty" json:"-"`
	// Copies, if not nil, makes the clients write one item of the read-back many times, and little else. Only that invariant is checked.
	Copies *readback.Copies `yaml:"copies,omitempty" json:"-"`
	Steps  []Step           `yaml:"steps,omitempty" json:"-"`
}

// Step injects a fault, waits, runs the steps of During, undoes the fault, and waits again.
// A step of the kind cluster.RaftSnapshot has only Nodes and Then, which counts from the start of that step.
type Step struct {
	Fault cluster.Kind `yaml:"fault"`
	// Nodes is one of roles, or indexes with commas. A file can leave it out for a fault of the database, and for a snapshot.
	Nodes  string   `yaml:"nodes,omitempty" list:"commas"`
	For    Duration `yaml:"for,omitempty"`
	During []Step   `yaml:"during,omitempty"`
	Then   Duration `yaml:"then,omitempty"`

	// Peers are indexes with commas. They limit a fault of the network to the links to these nodes.
	Peers  string       `yaml:"peers,omitempty" list:"commas"`
	OneWay bool         `yaml:"oneWay,omitempty"`
	Port   cluster.Port `yaml:"port,omitempty"`
	By     Duration     `yaml:"by,omitempty"`
	Share  float64      `yaml:"share,omitempty"`
	Rate   int          `yaml:"rate,omitempty"`
}

// Duration is a time as in a file: "30s".
type Duration string

// Value returns the time, 0 if there is none.
func (d Duration) Value() time.Duration {
	value, _ := time.ParseDuration(string(d)) // Parse has checked it
	return value
}

// roles choose nodes in a cluster of any size. "each" repeats the step for one node after the other.
var roles = []string{"leader", "follower", "minority", "majority", "all", "each"}

// Faults returns the faults of the step in a cluster with the given size and leader.
func (s Step) Faults(size, leader int) ([]cluster.Fault, error) {
	all := make([]int, size)
	for i := range all {
		all[i] = i
	}
	groups := map[string][][]int{
		"leader": {{leader}}, "follower": {{(leader + 1) % size}}, "minority": {all[size/2+1:]}, "majority": {all[:size/2+1]},
		"all": {all}, "each": slices.Collect(slices.Chunk(all, 1)),
	}[s.Nodes]
	if groups == nil {
		groups = [][]int{indexes(s.Nodes)}
	}

	if err := cmp.Or(s.checkIndexes("nodes", s.Nodes, size), s.checkIndexes("peers", s.Peers, size)); err != nil {
		return nil, err
	}

	var faults []cluster.Fault
	for _, nodes := range groups {
		peers := indexes(s.Peers)
		if len(nodes) == 0 || (s.Fault.OfNetwork() && size == 1) {
			return nil, fmt.Errorf("the fault %s (nodes: %s) needs more nodes than %d", s.Fault, s.Nodes, size)
		}
		faults = append(faults, cluster.Fault{
			Kind: s.Fault, Nodes: nodes, Peers: peers, OneWay: s.OneWay, Port: s.Port, By: s.By.Value(), Share: s.Share, Rate: s.Rate,
		})
	}
	if s.Fault == cluster.Remove && 2*len(groups[0]) >= size {
		return nil, fmt.Errorf("the fault %s (nodes: %s) needs a majority that stays", s.Fault, s.Nodes)
	}
	if s.Fault == cluster.Erase && 2*len(groups[0]) >= size {
		return nil, fmt.Errorf("the fault %s (nodes: %s) needs a majority that keeps its data", s.Fault, s.Nodes)
	}
	return faults, nil
}

// checkIndexes returns an error if the value of a key names a node that the cluster lacks.
func (s Step) checkIndexes(key, value string, size int) error {
	nodes := indexes(value)
	if nodes == nil || slices.Max(nodes) < size {
		return nil
	}
	return fmt.Errorf("the fault %s (%s: %s) needs more nodes than %d: nodes count from 0, so the last one is %d", s.Fault, key, value, size, size-1)
}

// indexes returns nil unless the text is a list of different indexes.
func indexes(text string) (nodes []int) {
	for part := range strings.SplitSeq(text, ",") {
		node, err := strconv.Atoi(strings.TrimSpace(part))
		if err != nil || node < 0 || slices.Contains(nodes, node) {
			return nil
		}
		nodes = append(nodes, node)
	}
	return nodes
}

// Plan returns the faults of the steps in a cluster whose leader is node 0, and their length without the starts of nodes.
// Snapshots are no faults, and count only in the length.
func Plan(steps []Step, size int) (all []cluster.Fault, length time.Duration, err error) {
	for _, s := range steps {
		faults, err := s.Faults(size, 0)
		if err != nil {
			return nil, 0, err
		}
		inner, during, err := Plan(s.During, size)
		if err != nil {
			return nil, 0, err
		}
		if err := s.checkOverlaps(faults, s.During, size); err != nil {
			return nil, 0, err
		}

		for _, f := range faults {
			if f.Kind.IsFault() {
				all = slices.Concat(all, []cluster.Fault{f}, inner)
			}
			if f.Kind == cluster.Remove { // a removed node must restart to come back
				all = append(all, cluster.Fault{Kind: cluster.Stop, Nodes: f.Nodes})
			}
			length = length + s.For.Value() + during + s.Then.Value()
		}
	}
	return all, length, nil
}

// checkOverlaps returns an error if an inner step cannot begin during the faults of the step, whichever node is the leader.
func (s Step) checkOverlaps(faults []cluster.Fault, inner []Step, size int) error {
	for _, step := range inner {
		innerFaults, _ := step.Faults(size, 0) // Plan has checked them
		isCertain := (!s.followsLeader() && !step.followsLeader()) || s.Nodes == "all" || step.Nodes == "all"
		for _, outer := range faults {
			for _, f := range innerFaults {
				if isCertain && Excludes(outer, f) {
					return fmt.Errorf("the %s cannot begin during the %s: choose other nodes, or let one step follow the other", f, outer)
				}
			}
		}

		if err := s.checkOverlaps(faults, step.During, size); err != nil {
			return err
		}
	}
	return nil
}

func (s Step) followsLeader() bool { return s.Nodes == "leader" || s.Nodes == "follower" }

// Excludes reports whether a fault cannot begin while another fault is in place.
func Excludes(outer, inner cluster.Fault) bool {
	sharesNode := slices.ContainsFunc(inner.Nodes, func(node int) bool { return slices.Contains(outer.Nodes, node) })
	switch {
	case outer.Kind.OfDatabase() || inner.Kind.OfDatabase():
		return outer.Kind.OfDatabase() && inner.Kind.OfDatabase()
	case !sharesNode || !outer.Kind.OfNodes() || !inner.Kind.OfNodes():
		return false
	case outer.Kind == cluster.FileLimit: // the limit would end with the process
		return inner.Kind == outer.Kind || inner.Kind.EndsNodes()
	case outer.Kind == cluster.FullDisk: // erasing the data would free the disk
		return inner.Kind == outer.Kind || inner.Kind == cluster.Erase
	}
	return inner.Kind == outer.Kind || outer.Kind.EndsNodes() || outer.Kind == cluster.Pause
}

// betweenLeaders is the least time between two turns of InTurn, in which the cluster elects a leader.
const betweenLeaders = 10 * time.Second

// InTurn returns the steps for a cluster that shows no leader: each node takes that role in turn. Inner steps stay as they are.
func InTurn(steps []Step, size int) (all []Step) {
	for _, s := range steps {
		if s.Nodes != "leader" {
			all = append(all, s)
			continue
		}

		for node := range size {
			turn := s
			turn.Nodes = strconv.Itoa(node)
			if node < size-1 && s.Then.Value() < betweenLeaders {
				turn.Then = Duration(betweenLeaders.String())
			}
			if _, _, err := Plan([]Step{turn}, size); err == nil { // an inner step can need that node
				all = append(all, turn)
			}
		}
	}
	return all
}

// Kinds returns the kinds of the faults of the steps, each once. Snapshots are no faults.
func Kinds(steps []Step) (all []cluster.Kind) {
	for _, s := range steps {
		all = slices.Concat(all, []cluster.Kind{s.Fault}, Kinds(s.During))
	}

	all = slices.DeleteFunc(all, func(kind cluster.Kind) bool { return !kind.IsFault() })
	slices.Sort(all)
	return slices.Compact(all)
}

// Has reports whether the steps have a kind of fault.
func Has(steps []Step, kind cluster.Kind) bool {
	return slices.ContainsFunc(steps, func(s Step) bool { return s.Fault == kind || Has(s.During, kind) })
}

// Upgrade returns the scenario of an upgrade: of one node after the other, or of all in one step.
func Upgrade(rolling bool) Scenario {
	s := Scenario{
		Name: "upgrade", Description: "The servers are upgraded.", Workload: []workload.Extra{workload.AllData},
		Steps: []Step{{Fault: cluster.Upgrade, Nodes: "all"}},
	}
	if rolling {
		s.Description = "One node after the other is upgraded."
		s.Steps[0].Nodes = "each"
		s.Steps[0].Then = "15s"
	}
	return s
}
