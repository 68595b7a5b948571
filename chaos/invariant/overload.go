package invariant

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// busy is the reason code of a scenario that could not begin on an overloaded machine.
const busy = "busy-machine"

const (
	// starvedShare is the share of its time that nacos-tck spends waiting for a processor when no limit can be trusted.
	starvedShare = 0.5
	// busyShare is the share from which slow answers of a cluster without faults are put down to the machine.
	busyShare = 0.1
	// slowAnswer is close to the timeout of the clients.
	slowAnswer = 2 * time.Second
)

// Overload returns a clause that says why the test machine was too busy to prove a failure, or "".
func Overload(h *history.History) string {
	waited := fmt.Sprintf("the test machine was overloaded: nacos-tck waited for a processor %.0f %% of the time", 100*h.Lateness.Share)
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
		// Listeners wait for a change on purpose, and the first requests of a Java server are slow on any machine.
		counts := o.Kind != history.Notifications && h.Ready < o.Start && o.End < firstFault
		if counts && o.End-o.Start >= slowAnswer {
			return fmt.Sprintf("%s, and a request took %s before any fault", waited, reports.Duration(o.End-o.Start))
		}
	}
	return ""
}
