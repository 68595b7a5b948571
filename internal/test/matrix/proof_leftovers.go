package matrix

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/reports"
)

// namesOfKinds has the words in which a report can name leftovers. Its keys are kinds of a snapshot, and tables. No report can
// excuse any other kind.
var namesOfKinds = map[string][]undo.Expiring{
	string(snapshot.Service):   {undo.EmptyServices, undo.DeadInstances, undo.InstanceMetadata, undo.InvalidItems},
	string(snapshot.Settings):  {undo.EmptyServices, undo.DeadInstances},
	string(snapshot.Ephemeral): {undo.DeadInstances},
	string(snapshot.Config):    {undo.InvalidItems},
	"config_info":              {undo.InvalidItems},
	"config_info_gray":         {undo.TagReleases},
	"config_info_tag":          {undo.TagReleases},
	"group_capacity":           {undo.QuotaRows},
	"tenant_capacity":          {undo.QuotaRows},
	"his_config_info":          {undo.ConfigHistory},
}

// unnamedLeftovers returns a sentence for each kind of which the second state has more new items than the reports name.
func unnamedLeftovers(before, after state, cleanups []*reports.Cleanup) (sentences []string) {
	const mostExamples = 5
	leftovers := newItems(before, after)
	for _, kind := range slices.Sorted(maps.Keys(leftovers)) {
		items := leftovers[kind]
		if named := countNamed(cleanups, namesOfKinds[kind]); len(items) > named {
			examples := items[:min(len(items), mostExamples)]
			sentences = append(sentences, fmt.Sprintf("%d left and %d named: %s", len(items), named, strings.Join(examples, ", ")))
		}
	}
	return sentences
}

// newItems returns the descriptions of what only the second state has, by kind.
func newItems(before, after state) map[string][]string {
	items := map[string][]string{}
	for _, c := range snapshot.Compare(before.shown, after.shown).Changes {
		if c.How == snapshot.New {
			items[string(c.Kind)] = append(items[string(c.Kind)], c.String())
		}
	}
	replaced := without(before.rows, after.rows)
	for _, row := range without(after.rows, before.rows) {
		isChanged := slices.ContainsFunc(replaced, func(old Row) bool { return old.String() == row.String() })
		if !isChanged { // the other proof reports that
			items[row.Table] = append(items[row.Table], row.String())
		}
	}
	return items
}

func countNamed(cleanups []*reports.Cleanup, names []undo.Expiring) (count int) {
	for _, cleanup := range cleanups {
		for _, leftover := range cleanup.Expiring {
			if slices.Contains(names, undo.Expiring(leftover.Description)) {
				count += leftover.Count
			}
		}
	}
	return count
}
