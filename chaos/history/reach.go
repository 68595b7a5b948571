package history

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// FaultsCovering returns the faults that were in place during the whole operation.
func (h *History) FaultsCovering(o Entry) (all []Fault) {
	for _, f := range h.Faults {
		if f.Covers(o) && f.Err == "" {
			all = append(all, f)
		}
	}
	return all
}

// Reachable returns the nodes that can get a request of a node during some faults, and answer it, also by way of other nodes. The node
// itself is among them unless it is down. Only stops and partitions of all ports count.
func Reachable(size, node int, faults []Fault) []int {
	var down []int
	var cut []cluster.Link
	for _, f := range faults {
		if f.StopsNodes() {
			down = append(down, f.Nodes...)
		}
		if f.Kind == cluster.Partition && f.Port == "" {
			cut = append(cut, f.Links(size)...)
		}
	}
	if node == NoNode || slices.Contains(down, node) {
		return nil
	}

	reached := []int{node}
	for i := 0; i < len(reached); i++ {
		for other := range size {
			// A request and its answer need both directions.
			isCut := slices.Contains(cut, cluster.Link{From: reached[i], To: other}) || slices.Contains(cut, cluster.Link{From: other, To: reached[i]})
			if !isCut && !slices.Contains(down, other) && !slices.Contains(reached, other) {
				reached = append(reached, other)
			}
		}
	}
	return reached
}
