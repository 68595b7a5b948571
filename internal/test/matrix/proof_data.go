package matrix

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// changedData returns what the first state has, and the second one lacks or has with other values, at any node or in the database.
func changedData(before, after state) (changes []string) {
	for node := range before.nodes {
		changes = append(changes, losses(before.nodes[node], after.nodes[node])...)
	}
	for _, row := range without(before.rows, after.rows) {
		changes = append(changes, "missing or changed: "+row.String())
	}
	slices.Sort(changes)
	return slices.Compact(changes)
}

// losses returns the items of the first snapshot that the second one does not have alike.
func losses(before, after snapshot.Snapshot) (found []string) {
	for _, c := range compare.Snapshots(before, after).Changes {
		if c.IsLoss() {
			found = append(found, string(c.How)+": "+c.String())
		}
	}
	return found
}
