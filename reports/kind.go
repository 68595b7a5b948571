package reports

import (
	"fmt"
	"strings"
)

// RunKind is the command that made a run.
type RunKind string

const (
	ConformanceRun RunKind = "" // files have no kind for it
	ChaosRun       RunKind = "chaos"
	UpgradeRun     RunKind = "upgrade"
	ExploreRun     RunKind = "explore"
	ClientRun      RunKind = "client"
	WatchRun       RunKind = "watch"
)

// kindInfo is how reports show the runs of one kind.
type kindInfo struct {
	kind RunKind
	// command makes such runs.
	command string
	// title begins the heading of a report.
	title string
	// areaName is what the areas of a run are.
	areaName string
	// showsUntestedAreas is true if an area in which no check has run still says something about the server.
	showsUntestedAreas bool
	// ratesClients is true if the checks show which kinds of clients can use the server.
	ratesClients bool
	// testsClient is true if the target is a client and not a server.
	testsClient bool
}

var runKinds = []kindInfo{
	{
		kind: ConformanceRun, command: "conformance", title: "Conformance", areaName: "area",
		showsUntestedAreas: true, ratesClients: true,
	},
	{kind: ChaosRun, command: "chaos", title: "Chaos run", areaName: "scenario"},
	{kind: UpgradeRun, command: "upgrade", title: "Upgrade", areaName: "scenario"},
	{kind: ExploreRun, command: "conformance explore", title: "Exploration", areaName: "area"},
	{kind: ClientRun, command: "client", title: "Conformance", areaName: "area", testsClient: true},
	{kind: WatchRun, command: "client watch", title: "Application", areaName: "area", testsClient: true},
}

// RunKinds returns all kinds.
func RunKinds() (all []RunKind) {
	for _, info := range runKinds {
		all = append(all, info.kind)
	}
	return all
}

// Check returns an error for a kind that this version does not know. The functions that read files call it.
func (k RunKind) Check() error {
	var commands []string
	for _, info := range runKinds {
		if info.kind == k {
			return nil
		}
		commands = append(commands, info.command)
	}
	return fmt.Errorf("expected a run of %s, found the kind %q: use the version of nacos-tck that wrote it", strings.Join(commands, ", "), k)
}

// info has neutral words for a kind that a program has made up.
func (k RunKind) info() kindInfo {
	for _, info := range runKinds {
		if info.kind == k {
			return info
		}
	}
	return kindInfo{kind: k, title: "Run", areaName: "area"}
}

// subject is what runs of the kind test.
func (k RunKind) subject() string {
	if k.info().testsClient {
		return "client"
	}
	return "server"
}

func (k RunKind) title() string    { return k.info().title }
func (k RunKind) areaName() string { return k.info().areaName }
