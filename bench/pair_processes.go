package bench

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// CheckProcesses returns an error if the ids of processes certainly do not belong to two servers in this order. An id of 0 names no
// process. A process need not listen at the address of its server, which can be that of a proxy.
func CheckProcesses(ids [2]int, a, b fixtures.Source) error {
	addresses := [2]string{a.Target().HTTP, b.Target().HTTP}
	if ids[0] != 0 && ids[0] == ids[1] && addresses[0] != addresses[1] {
		return fmt.Errorf("expected a process for each server, found %d twice", ids[0])
	}

	for side, id := range ids {
		own := addresses[side]
		other := addresses[1-side]
		if inspect.CertainlyServes(id, other) && !inspect.CertainlyServes(id, own) {
			return fmt.Errorf("expected the process of %s, found %d, which listens at %s: name them in the order of the servers", own, id, other)
		}
	}
	return nil
}
