package compare

import "github.com/nacos-tck/nacos-tck/bench/result"

// Scaling compares the highest rates of two clusters of different sizes. Nodes that nacos-tck starts share the processors of one
// machine, so a larger cluster then shows only the cost of replication.
type Scaling struct {
	// Efficiency is the rate per node of the second cluster, as a fraction of that of the first.
	Efficiency float64
	// Doubts are reasons why the rates cannot be compared.
	Doubts []string
}

// Clusters returns nil unless both results are of workers, which find the highest rate, and have different numbers of nodes.
func Clusters(first, second *result.Run) *Scaling {
	hasPlannedRate := first.Load.Rate > 0 || second.Load.Rate > 0
	if hasPlannedRate || nodeCount(first) == nodeCount(second) || first.Total.Rate == 0 {
		return nil
	}
	// The sizes are meant to differ. In all else, the tests must be comparable.
	resized := *second
	resized.Load.Nodes = first.Load.Nodes
	resized.Load.OneNode = first.Load.OneNode
	doubts := whyNotComparable(first, &resized)
	doubts = append(doubts, doubtsAboutResults(first, second)...)
	return &Scaling{Efficiency: ratePerNode(second) / ratePerNode(first), Doubts: doubts}
}

// nodeCount is 1 for a single server, whose result names no number of nodes.
func nodeCount(run *result.Run) int { return max(run.Load.Nodes, 1) }

func ratePerNode(run *result.Run) float64 { return run.Total.Rate / float64(nodeCount(run)) }
