package dist

import (
	"bufio"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// The lines of JRaft about snapshots. Only the index tells a node's own snapshot from the snapshot of a leader.
// Source: SnapshotExecutorImpl and NodeImpl of jraft-core 1.3.12, 1.3.14 and 1.4.0.
var (
	loadsOwnSnapshot = regexp.MustCompile(`Loading snapshot, meta=last_included_index: (\d+)`)
	receivesSnapshot = regexp.MustCompile(`Node <([^/>]+)/[^>]*> received InstallSnapshotRequest from .*lastIncludedLogIndex=(\d+)`)
	endsLoad         = regexp.MustCompile(`Node <([^/>]+)/[^>]*> onSnapshotLoadDone, last_included_index: (\d+)`)
	// JRaft logs the end of a load also if the load has failed. Such a line then follows.
	failsLoad = regexp.MustCompile(`Node <([^/>]+)/[^>]*> got error: .*onSnapshotLoad failed`)
)

// startOfGroup is in the line that JRaft writes for each group of a starting node. A log without that line has a higher log level, or was
// rotated at midnight, so it may lack loads too.
const startOfGroup = "> init, term="

// loadedSnapshots reads the log of JRaft, which outlasts the restarts of a node.
func loadedSnapshots(p process.Place) (_ []process.LoadedSnapshot, isKnown bool) {
	log, err := os.Open(filepath.Join(p.Home, "logs", "alipay-jraft.log"))
	if err != nil {
		return nil, false
	}
	defer log.Close()

	return findLoadedSnapshots(log)
}

func findLoadedSnapshots(log io.Reader) (loaded []process.LoadedSnapshot, isKnown bool) {
	const longestLine = 1 << 20

	ownLoads := map[string]int{}    // the number of unfinished loads, by index
	received := map[string]string{} // the index of the leader's snapshot, by group

	showsStart := false

	lines := bufio.NewScanner(log)
	lines.Buffer(nil, longestLine)
	for lines.Scan() {
		line := lines.Text()
		showsStart = showsStart || strings.Contains(line, startOfGroup)
		if !strings.Contains(line, "napshot") { // the expressions are too slow for all lines
			continue
		}

		if match := loadsOwnSnapshot.FindStringSubmatch(line); match != nil {
			ownLoads[match[1]]++
		}
		if match := receivesSnapshot.FindStringSubmatch(line); match != nil {
			received[match[1]] = match[2]
		}
		if match := failsLoad.FindStringSubmatch(line); match != nil {
			loaded = withoutLastOf(match[1], loaded)
		}

		match := endsLoad.FindStringSubmatch(line)
		if match == nil {
			continue
		}

		// The start comes first: the request of a leader can be left from before the node has ended.
		switch group, index := match[1], match[2]; {
		case ownLoads[index] > 0:
			ownLoads[index]--
			loaded = append(loaded, process.LoadedSnapshot{Group: group})
		case received[group] == index:
			loaded = append(loaded, process.LoadedSnapshot{Group: group, IsFromLeader: true})
		}
	}
	return loaded, showsStart && lines.Err() == nil
}

func withoutLastOf(group string, loaded []process.LoadedSnapshot) []process.LoadedSnapshot {
	for i, snapshot := range slices.Backward(loaded) {
		if snapshot.Group == group {
			return slices.Delete(loaded, i, i+1)
		}
	}
	return loaded
}
