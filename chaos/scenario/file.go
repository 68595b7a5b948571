package scenario

import (
	_ "embed"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

type file struct {
	Scenarios []Scenario `yaml:"scenarios"`
}

//go:embed scenarios.yaml
var shipped []byte

// Shipped returns the scenarios of nacos-tck.
func Shipped() []Scenario {
	all, err := Parse("scenarios.yaml", shipped)
	if err != nil {
		panic(err)
	}
	return all
}

// Find returns the shipped scenario with a name, or else the scenarios in the file with that name.
func Find(name string) ([]Scenario, error) {
	var names []string
	for _, s := range Shipped() {
		if s.Name == name {
			return []Scenario{s}, nil
		}
		names = append(names, s.Name)
	}
	content, err := inputfile.Read(name, yamlfile.MaxSize)
	if err == nil {
		return Parse(name, content)
	}
	if !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("expected a file with scenarios: %w", err)
	}
	hint := "`nacos-tck chaos list` shows all"
	if near := suggest.Nearest(name, names, 2); len(near) > 0 {
		hint = "did you mean " + strings.Join(near, " or ") + "?"
	}
	return nil, fmt.Errorf("expected the name of a scenario or a file, found %q; %s", name, hint)
}

// File returns the content of a file with some scenarios.
func File(scenarios ...Scenario) ([]byte, error) { return yamlfile.Marshal(file{scenarios}) }

var validName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

// Parse reads the content of a file. The error has a line for each mistake.
func Parse(name string, content []byte) ([]Scenario, error) {
	var f file
	positions, err := yamlfile.Decode(name, content, &f)
	if err != nil {
		return nil, err
	}
	v := validation{Positions: positions}
	v.expect(len(f.Scenarios) > 0, name, "at least one scenario, found none")
	seen := map[string]bool{}
	for i, s := range f.Scenarios {
		path := fmt.Sprintf("scenarios[%d]", i)
		v.expect(validName.MatchString(s.Name), path, "a name of small letters, digits and hyphens, found %q", s.Name)
		v.expect(!seen[s.Name], path, "each name once, found %q again", s.Name)
		seen[s.Name] = true
		for _, extra := range s.Workload {
			v.expect(slices.Contains(workload.Extras(), extra), path, "a workload out of %v, found %q", workload.Extras(), extra)
		}
		if s.Copies != nil {
			err := s.Copies.Validate()
			v.expect(err == nil, path+".copies", "%v", err)
		}
		addDefaults(s.Steps)
		v.steps(path+".steps", s.Steps)
	}
	return f.Scenarios, inputfile.Join(v.mistakes)
}

// addDefaults names all nodes for the faults of the database, which the nodes share, and for snapshots.
func addDefaults(steps []Step) {
	for i, s := range steps {
		if s.Nodes == "" && (s.Fault.OfDatabase() || s.Fault == cluster.RaftSnapshot) {
			steps[i].Nodes = "all"
		}
		addDefaults(s.During)
	}
}

type validation struct {
	yamlfile.Positions
	mistakes []error
}

func (v *validation) expect(holds bool, path, format string, args ...any) {
	if !holds && len(v.mistakes) <= inputfile.MaxMistakes {
		v.mistakes = append(v.mistakes, fmt.Errorf("%s: expected %s", v.Of(path), fmt.Sprintf(format, args...)))
	}
}

// kinds are the kinds that a file can name. An upgrade has a command of its own.
var kinds = slices.DeleteFunc(cluster.Kinds(), func(kind cluster.Kind) bool { return kind == cluster.Upgrade })

func (v *validation) steps(list string, steps []Step) {
	ports := []cluster.Port{cluster.HTTPPort, cluster.GRPCPort, cluster.RaftPort}
	for i, s := range steps {
		path := fmt.Sprintf("%s[%d]", list, i)
		v.expect(slices.Contains(kinds, s.Fault), path, "a fault out of %v, found %q", kinds, s.Fault)
		v.expect(slices.Contains(roles, s.Nodes) || indexes(s.Nodes) != nil, path, `nodes out of %v, or indexes such as "0,2", found %q`, roles, s.Nodes)
		by := s.By
		if s.Fault == cluster.ClockJump { // a clock can go back
			by = Duration(strings.TrimPrefix(string(by), "-"))
		}
		for _, d := range []Duration{s.For, s.Then, by} {
			value, err := time.ParseDuration(string(d))
			v.expect(d == "" || err == nil && value >= 0, path, "a time such as 30s, found %q", d)
		}
		v.expect(s.Port == "" || slices.Contains(ports, s.Port), path, "a port out of %v, found %q", ports, s.Port)
		v.expect(s.Fault.OfNetwork() || s.Port == "" && !s.OneWay, path, `"port" and "oneWay" only with a fault of the network`)
		v.expect(s.Peers == "" || (s.Fault.OfNetwork() && s.hasOtherPeers()), path,
			`"peers" only with a fault of the network, and both "nodes" and "peers" as indexes of different nodes, such as nodes: 0, peers: [1, 2]`)
		needs := s.Fault.Parameter()
		v.expect((s.By != "") == (needs == cluster.ByParameter), path, `"by" with the faults delay, slow-database and clock-jump, and with no other`)
		v.expect((s.Share > 0) == (needs == cluster.ShareParameter) && s.Share <= 1, path, `a "share" up to 1 with the fault loss, and with no other`)
		v.expect((s.Rate > 0) == (needs == cluster.RateParameter), path, `a "rate" with the fault throttle, and with no other`)
		v.expect(s.Fault.IsFault() || (s.For == "" && s.During == nil), path, `"for" and "during" only with a fault; "then" waits after a %s`, s.Fault)
		v.steps(path+".during", s.During)
	}
}

func (s Step) hasOtherPeers() bool {
	nodes := indexes(s.Nodes)
	peers := indexes(s.Peers)
	return nodes != nil && peers != nil && !slices.ContainsFunc(peers, func(peer int) bool { return slices.Contains(nodes, peer) })
}
