package reports

import (
	"cmp"
	"slices"
)

// Join returns what two runs have left together, and changes neither. Expiring data of one kind is added up. A nil Cleanup stands for
// a run that has left nothing.
func (c *Cleanup) Join(other *Cleanup) *Cleanup {
	if c == nil || other == nil {
		return cmp.Or(c, other)
	}

	joined := &Cleanup{
		Left:         slices.Concat(c.Left, other.Left),
		Damage:       slices.Concat(c.Damage, other.Damage),
		Expiring:     slices.Clone(c.Expiring),
		RaftSnapshot: cmp.Or(c.RaftSnapshot, other.RaftSnapshot),
	}

	for _, amount := range other.Expiring {
		at := slices.IndexFunc(joined.Expiring, func(l Leftover) bool { return l.Description == amount.Description })
		if at < 0 {
			joined.Expiring = append(joined.Expiring, amount)
		} else {
			joined.Expiring[at].Count += amount.Count
		}
	}
	return joined
}
