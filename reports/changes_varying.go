package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// beforeVarying introduces the text of Varying.
const beforeVarying = "If the value varies between two starts of one build, allow any value in the expectations file, with a reason"

// Varying returns the line of an expectations file that marks the changed properties of the entry as varying, or "".
//
// The advice would hide a regression where the run knows the cause: the old build has given its old value again on this machine, or the
// value follows from another change.
func (e entry) Varying(r *Run) string {
	if r.Baseline.HasBase || e.NeedsEarlierRequests || !e.Answer().MayVary || e.Answer().IsTime {
		return ""
	}

	candidates := slices.DeleteFunc(slices.Clone(e.Differences), func(d *changes.Member) bool { return !d.Fails || d.Answer == nil || !d.Answer.MayVary })
	if len(candidates) == 0 {
		return ""
	}

	var items []string
	for _, property := range lists.ByFrequency(candidates, func(d *changes.Member) string { return d.Answer.Property }) {
		own := slices.DeleteFunc(slices.Clone(candidates), func(d *changes.Member) bool { return d.Answer.Property != property })
		operations := lists.ByFrequency(own, func(d *changes.Member) string { return d.Answer.Operation })
		items = append(items, fmt.Sprintf(`{property: %q, operations: [%s], reason: ""}`, property, strings.Join(operations, ", ")))
	}
	return plaintext.Line("varying: [" + strings.Join(items, ", ") + "]")
}

// offerVarying prints the advice for the first entry that it fits.
func (c *console) offerVarying(parts []part) {
	for _, p := range parts {
		for _, e := range p.Entries {
			if line := e.Varying(c.run); line != "" {
				c.wrapped(fmt.Sprintf("Change %d: %s:", e.Number, beforeVarying), 0)
				c.out.WriteString("    " + line + "\n")
				return
			}
		}
	}
}
