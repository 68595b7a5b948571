package compare

import (
	"maps"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// withEqualBuffers returns the turns of the new server, in which each buffered log has the bytes of the old server. Two servers flush in
// different turns, which would hide a change of the other logs. A log stays as it is if its buffer cannot explain the difference.
func withEqualBuffers(before, after amounts) amounts {
	oldBytes := before.sum().Files
	evened := slices.Clone(after)
	for name, newBytes := range after.sum().Files {
		isExplained := math.Abs(newBytes-oldBytes[name]) <= workLimits[result.LogBytes].burst
		if !isExplained || !before.isBuffered(name) || !after.isBuffered(name) {
			continue
		}

		for i := range evened {
			evened[i].Total += before[i].Files[name] - after[i].Files[name]
		}
	}
	return evened
}

// mayCountOtherLogs reports whether the results of only one server have logs that releases up to 0.8.0 did not count.
func (t trial) mayCountOtherLogs(before, after amounts) bool {
	return (before.sum().NotAppended > 0) != (after.sum().NotAppended > 0) && !t.hasOneGenerator()
}

// isBuffered reports whether a log has grown, but in at most three of four turns.
func (a amounts) isBuffered(name string) bool {
	grown := 0
	for _, turn := range a {
		if turn.Files[name] > 0 {
			grown++
		}
	}
	return grown > 0 && 4*grown <= 3*len(a)
}

// fileThatExplains returns the log that certainly has more than half of a growth per request, or "".
func (t trial) fileThatExplains(growth float64, before, after amounts) (found string) {
	largest := growth / 2
	for _, name := range slices.Sorted(maps.Keys(after.sum().Files)) {
		change, _ := t.workChange(before.ofFile(name), after.ofFile(name))
		if certain := change.mean - change.marginOfError(); certain > largest {
			largest = certain
			found = name
		}
	}
	return found
}

func (a amounts) ofFile(name string) amounts {
	part := slices.Clone(a)
	for i := range part {
		part[i].Total = part[i].Files[name]
		part[i].Files = nil
	}
	return part
}
