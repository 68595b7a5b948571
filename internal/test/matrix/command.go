package matrix

import (
	_ "embed"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Command is a command of nacos-tck.
type Command string

const (
	Conformance Command = "conformance" // a default run
	Bench       Command = "bench"       // with BenchScenario
	Doctor      Command = "doctor"      // without a certain service or configuration
	Snapshot    Command = "snapshot"    // with --contents
	Upgrade     Command = "upgrade"     // with --read-only, --to the release that the nodes have, and a command that does nothing
)

// Commands returns the commands in the order in which a cell runs them. Those that only read see what the others have left.
func Commands() []Command { return []Command{Conformance, Bench, Doctor, Snapshot, Upgrade} }

//go:embed bench.yaml
var namingLoad string

// BenchScenario returns the YAML of the load test. Without an administrator it has no configurations, which bench could not delete.
func BenchScenario(cell plan.Cell) []byte {
	if cell.Authentication == plan.Shipped {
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
	// Report is that of Conformance or Upgrade.
	Report   *reports.Run
	Load     *benchresult.Run
	Doctor   *doctor.Report
	Snapshot *snapshot.Snapshot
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
