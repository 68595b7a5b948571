package matrix

import (
	_ "embed"
	"slices"
	"strings"
	"time"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Command is a command of nacos-tck.
type Command string

const (
	Conformance Command = "conformance" // a default run
	Bench       Command = "bench"       // with BenchScenario
	Doctor      Command = "doctor"      // without a certain service or configuration
	Snapshot    Command = "snapshot"    // with --contents
	Upgrade     Command = "upgrade"     // with --read-only, --to the release that the nodes have, and a command that does nothing

	Restore        Command = "restore"         // snapshot restore --apply, with RestoredFile
	Explore        Command = "explore"         // conformance explore, for ExploreBudget
	Chaos          Command = "chaos"           // with ChaosScenario, and without --disposable
	WritingUpgrade Command = "writing-upgrade" // Upgrade without --read-only; see UpgradeRunsChecks
)

// Commands returns the commands in the order in which a cell runs them. Those that only read see what the others have left.
func Commands(cell plan.Cell) []Command {
	if cell.Group == plan.Writing {
		return []Command{Restore, Explore, Chaos, WritingUpgrade}
	}
	return []Command{Conformance, Bench, Doctor, Snapshot, Upgrade}
}

// ExploreBudget is the time for the search of Explore.
const ExploreBudget = 15 * time.Second

// UpgradeRunsChecks reports whether WritingUpgrade runs the conformance checks before and after. On a cluster it would do so six times,
// which takes longer than all else. The clusters of the group Everyday get those checks.
func UpgradeRunsChecks(cell plan.Cell) bool { return cell.Size == plan.Single }

//go:embed chaos.yaml
var chaosScenario string

// ChaosScenario returns the YAML of the chaos run. Nacos 1.x has no gRPC, and so no connection to reset.
func ChaosScenario(cell plan.Cell) []byte {
	if release.Is1x(cell.Release) {
		return []byte(chaosScenario)
	}
	return []byte(chaosScenario + "    steps:\n      - {fault: reset, nodes: all}\n")
}

//go:embed bench.yaml
var namingLoad string

// BenchScenario returns the YAML of the load test. Without an administrator it has no configurations, which bench could not delete.
// Nor has it on a cluster that gets no Raft snapshot, where bench would refuse them.
func BenchScenario(cell plan.Cell) []byte {
	getsNoSnapshot := cell.Size == plan.Cluster && cell.Storage == plan.Embedded && !slices.Contains(harm.CompactedReleases, cell.Release)
	if cell.Authentication == plan.Shipped || getsNoSnapshot {
		return []byte(namingLoad)
	}
	return []byte(namingLoad + "- {send: publish-config, over: grpc}\n- {send: get-config, over: grpc}\n")
}

// BenchRate is the number of requests per second, which a load test of a running server must name.
const BenchRate = 40

// Output is the report of one command. Either Err is set, or the field for that command.
type Output struct {
	// Err says why there is no report.
	Err error
	// Report is for the commands that have checks.
	Report   *reports.Run
	Load     *benchresult.Run
	Doctor   *doctor.Report
	Snapshot *snapshot.Snapshot
	// Printed is the output of Restore, which has no report.
	Printed string
	// Exit is nil if the command did not run as a process.
	Exit *int
}

// cleanup returns what the command says that it has left on the servers.
func (o Output) cleanup() *reports.Cleanup {
	switch {
	case o.Report != nil:
		return o.Report.Cleanup
	case o.Load != nil:
		return o.Load.Cleanup
	}
	return nil
}

// notes returns what the command says about the servers after its last write.
func (o Output) notes() string { return o.Printed + strings.Join(o.cleanup().Notes(), " ") }
