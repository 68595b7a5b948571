package compare

import "github.com/nacos-tck/nacos-tck/bench/result"

// Scaling compares the highest rates of two clusters of different sizes.
type Scaling struct {
	// Efficiency is the rate per node of the second cluster, as a part of that of the first.
	Efficiency float64
	// Doubts are reasons why the rates cannot be compared.
	Doubts []string
}

// Clusters returns nil unless both results are of workers, who find the highest rate, and have different numbers of nodes.
func Clusters(first, second *result.Run) *Scaling {
	a := max(first.Load.Nodes, 1)
	b := max(second.Load.Nodes, 1)
	if a == b || first.Load.Rate > 0 || second.Load.Rate > 0 || first.Total.Rate == 0 {
		return nil
	}
	equalSize := *second
	equalSize.Load.Nodes = first.Load.Nodes
	equalSize.Load.OneNode = first.Load.OneNode
	doubts := append(differences(first, &equalSize), flaws(first, second)...)
	return &Scaling{Efficiency: second.Total.Rate / float64(b) / (first.Total.Rate / float64(a)), Doubts: doubts}
}
