package conformance

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/reports"
)

// untestedAreas returns the line under the verdict for the selected areas in which no check has run.
func untestedAreas(run *reports.Run) []reports.Statement {
	reasons := map[string]map[string]int{} // by area
	hasRun := map[string]bool{}

	for _, c := range run.Checks {
		isLeftOut := c.Verdict == reports.Inapplicable || c.Verdict == reports.NotRun
		hasRun[c.Area] = hasRun[c.Area] || !isLeftOut

		// The user has left out defects, and other tiers unless --select names the area. A server is not asked for what its line lacks.
		isOfOtherLine := c.Obstacle == reports.ObstacleRelease
		isUnwanted := isOfOtherTier(c, run.Selection) && !slices.Contains(run.Selection.Select, c.Area)
		if !isLeftOut || c.Unselected || isUnwanted || c.Code == engine.NotDefects || isOfOtherLine {
			continue
		}
		if reasons[c.Area] == nil {
			reasons[c.Area] = map[string]int{}
		}
		reasons[c.Area][c.Reason]++
	}

	var parts []string
	for _, area := range slices.Sorted(maps.Keys(reasons)) {
		if !hasRun[area] {
			parts = append(parts, fmt.Sprintf("%s (%s)", titleOfArea(area), mostFrequent(reasons[area])))
		}
	}

	if len(parts) == 0 || run.Stop != nil {
		return nil
	}
	return []reports.Statement{{Topic: "areas-not-tested", Kind: reports.StatementSummary, Text: "Not tested: " + strings.Join(parts, "; ") + "."}}
}

// isOfOtherTier reads the labels, because a check that does not apply has that reason code in every tier.
func isOfOtherTier(c reports.CheckResult, selection reports.Selection) bool {
	hasTier := func(tier string) bool { return slices.Contains(c.Labels, "tier:"+tier) }
	return len(selection.Tiers) > 0 && !slices.ContainsFunc(selection.Tiers, hasTier)
}

func titleOfArea(area string) string {
	if area == sweep.Area {
		return "the sweep"
	}
	return "the area " + area
}

func mostFrequent(counts map[string]int) string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(counts)), func(a, b string) int { return counts[a] - counts[b] })
}
