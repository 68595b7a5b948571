package dist

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

func TestOnlyFinishedLoadsOfSnapshotsCount(t *testing.T) {
	const (
		node     = "Node <nacos_config/198.51.100.1:7848> "
		start    = "INFO " + node + "init, term=1, lastLogId=LogId [index=7, term=1]\n"
		loading  = "INFO Loading snapshot, meta=last_included_index: 7\nlast_included_term: 1\n"
		received = "INFO " + node + "received InstallSnapshotRequest from 198.51.100.2:7848, lastIncludedLogIndex=7, lastIncludedLogTerm=2\n"
		done     = "INFO " + node + "onSnapshotLoadDone, last_included_index: 7\nlast_included_term: 1\n"
		failed   = "WARN " + node + "got error: Error [type=ERROR_TYPE_STATE_MACHINE, status=Status[StateMachine onSnapshotLoad failed]].\n"
	)
	own := []process.LoadedSnapshot{{Group: "nacos_config"}}
	installed := []process.LoadedSnapshot{{Group: "nacos_config", IsFromLeader: true}}

	for log, expected := range map[string][]process.LoadedSnapshot{
		loading + done:            own,
		received + done:           installed,
		received + loading + done: own,
		loading:                   nil,
		received:                  nil,
		done:                      nil,
		received + done + failed:  nil,
	} {
		loaded, isKnown := findLoadedSnapshots(strings.NewReader(start + log))

		NewWithT(t).Expect(isKnown).To(BeTrue())
		NewWithT(t).Expect(loaded).To(ConsistOf(expected), log)
	}

	_, isKnown := findLoadedSnapshots(strings.NewReader(failed))
	NewWithT(t).Expect(isKnown).To(BeFalse(), "a log with only warnings")
}
