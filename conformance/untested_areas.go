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
	byArea := map[string][]reports.CheckResult{}
	for _, c := range run.Checks {
		byArea[c.Area] = append(byArea[c.Area], c)
	}

	var parts []string
	for _, area := range slices.Sorted(maps.Keys(byArea)) {
		if reasons := reasonsForNotTesting(area, byArea[area], run.Selection); len(reasons) > 0 {
			parts = append(parts, fmt.Sprintf("%s (%s)", titleOfArea(area), mostFrequent(reasons)))
		}
	}

	if len(parts) == 0 || run.Stop != nil {
		return nil
	}
	return []reports.Statement{{Topic: "areas-not-tested", Kind: reports.StatementSummary, Text: "Not tested: " + strings.Join(parts, "; ") + "."}}
}

// reasonsForNotTesting counts why the selected checks of an area have not run. It returns none if a check has run.
func reasonsForNotTesting(area string, checks []reports.CheckResult, selection reports.Selection) map[string]int {
	inSelectedTiers := map[string]int{}
	inOtherTiers := map[string]int{}

	for _, c := range checks {
		switch {
		case c.Verdict != reports.Inapplicable && c.Verdict != reports.NotRun:
			return nil
		case c.Unselected, c.Code == engine.NotDefects: // the user has left the check out
		case c.Obstacle == reports.ObstacleRelease: // a server is not asked for what its line lacks
		case isOfOtherTier(c, selection):
			inOtherTiers[c.Reason]++
		default:
			inSelectedTiers[c.Reason]++
		}
	}

	if len(inSelectedTiers) == 0 && slices.Contains(selection.Select, area) {
		return inOtherTiers
	}
	return inSelectedTiers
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
