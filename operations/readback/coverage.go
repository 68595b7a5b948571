package readback

import (
	"maps"
	"slices"
	"strings"
)

// Coverage says which operations some recordings have written and read.
type Coverage struct {
	// reasons has the reason against each operation that some recording lacks. covered has the operations that some recording has.
	reasons map[string]string
	covered map[string]bool
}

// Add counts a recording.
func (c *Coverage) Add(r *Recording) {
	if c.reasons == nil {
		c.reasons = map[string]string{}
		c.covered = map[string]bool{}
	}

	maps.Copy(c.reasons, r.plan.Omitted)
	for _, name := range r.plan.Writes {
		c.reasons[name] = "no node has acknowledged the write"
	}
	for _, name := range r.plan.Reads {
		c.reasons[name] = "no node has answered the read with data"
	}

	for _, it := range r.items {
		for _, w := range it.writes {
			c.covered[OperationOf(w.Step)] = c.covered[OperationOf(w.Step)] || w.IsAcknowledged
		}

		for key, reads := range it.reads {
			hasData := slices.ContainsFunc(reads, func(r entry) bool { return r.Digest != "" && r.Digest != refused })
			c.covered[OperationOf(key)] = c.covered[OperationOf(key)] || hasData
		}
	}
}

// Counts returns the number of the operations that were written or read, and the number of all operations of the release line.
func (c *Coverage) Counts() (covered, all int) {
	for name := range c.reasons {
		if c.covered[name] {
			covered++
		}
	}
	return covered, len(c.reasons)
}

// Gaps returns a line for each reason, with the operations that were not written or read for that reason.
func (c *Coverage) Gaps() (lines []string) {
	missing := slices.DeleteFunc(slices.Sorted(maps.Keys(c.reasons)), func(name string) bool { return c.covered[name] })
	for _, names := range groupBy(missing, func(name string) string { return c.reasons[name] }) {
		lines = append(lines, strings.Join(names, ", ")+": "+c.reasons[names[0]])
	}
	return lines
}
