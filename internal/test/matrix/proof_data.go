package matrix

import "github.com/nacos-tck/nacos-tck/internal/snapshot"

// changedData returns what the first state has, and the second one lacks or has with other values, at any node or in the database.
func changedData(before, after state) (changes []string) {
	changes = differences(before.shown, after.shown)
	for _, row := range without(before.rows, after.rows) {
		changes = append(changes, "missing or changed: "+row.String())
	}
	return changes
}

// differences returns the items of the first snapshot that the second one does not have alike, and those on which its nodes disagree.
func differences(before, after snapshot.Snapshot) (found []string) {
	for _, c := range snapshot.Compare(before, after).Changes {
		if c.IsLoss() {
			found = append(found, string(c.How)+": "+c.String())
		}
	}
	return append(found, disagreements(after)...)
}

func disagreements(s snapshot.Snapshot) (found []string) {
	for _, d := range s.Snapshot.Disagreements {
		found = append(found, snapshot.DescribeDisagreement(d))
	}
	return found
}
