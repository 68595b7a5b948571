package invariant

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// busy is the reason code of a scenario that could not begin on an overloaded machine, and the symptom of each check
// that an overload has made inconclusive.
const busy = "busy-machine"

const (
	// starvedShare is the share of its time that nacos-tck spends waiting for a processor when no limit can be trusted.
	starvedShare = 0.65
	// busyShare is the share from which timeouts of a cluster without faults are put down to the machine.
	busyShare = 0.1
	// timeout is the shortest time limit of the clients.
	timeout = 3 * time.Second
)

// timeless are the reason codes of violations that no delay can cause.
var timeless = []string{"no-majority", "two-leaders", "not-linearizable", PresentButRefused}

// IsDueToOverload reports whether a check is inconclusive because the test machine was too busy.
func IsDueToOverload(c reports.CheckResult) bool {
	return c.Obstacle == reports.ObstacleOverload || hasOverloadInReason(c)
}

func describeWaiting(share float64) string {
	return fmt.Sprintf("the test machine was overloaded: nacos-tck waited for a processor %.0f %% of the time", 100*share)
}

// overloadBefore is Overload for the time before a violation. After an overload, a cluster may take as long to recover as after a fault.
func (e examination) overloadBefore(violation Result) string {
	if len(violation.Evidence) == 0 {
		return ""
	}

	proof := violation.Evidence[len(violation.Evidence)-1]
	for _, w := range e.Lateness.Windows {
		from := e.Lateness.Start + w.From
		to := e.Lateness.Start + w.To
		isRecent := from <= proof.Received-e.Offset && proof.Sent-e.Offset <= to+e.Recovery
		if isRecent && w.Share >= starvedShare {
			return describeWaiting(w.Share) + " around " + reports.Duration((from+to)/2)
		}
	}
	return ""
}

// Overload returns a clause that says why the test machine was too busy to prove a failure, or "".
func Overload(h *history.History) string {
	waited := describeWaiting(h.Lateness.Share)
	switch {
	case h.Lateness.Share >= starvedShare:
		return waited
	case h.Lateness.Share < busyShare:
		return ""
	}

	firstFault := history.Never
	if len(h.Faults) > 0 {
		firstFault = h.Faults[0].Start
	}
	for _, o := range slices.Concat(h.Reads, h.Writes) {
		isUndisturbed := h.Ready < o.Start && o.End < firstFault
		if isUndisturbed && o.Outcome == history.Failed && o.End-o.Start >= timeout {
			return waited + ", and a request timed out before any fault"
		}
	}
	return ""
}
