package matrix

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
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

// expiringKinds are those that a server can remove by itself.
var expiringKinds = []string{string(snapshot.Service), string(snapshot.Settings), string(snapshot.Ephemeral)}

// unnamedLeftovers returns a sentence for each kind of which the second state has more new items than the reports name. mayExpire is
// true if all of these are expiringKinds.
func unnamedLeftovers(before, after state, cleanups []*reports.Cleanup) (sentences []string, mayExpire bool) {
	const mostExamples = 5
	mayExpire = true
	leftovers := newItems(before, after)
	for _, kind := range slices.Sorted(maps.Keys(leftovers)) {
		items := slices.DeleteFunc(leftovers[kind], isRestored)
		if named := countNamed(cleanups, namesOfKinds[kind]); len(items) > named {
			examples := items[:min(len(items), mostExamples)]
			sentences = append(sentences, fmt.Sprintf("%d left and %d named: %s", len(items), named, strings.Join(examples, ", ")))
			mayExpire = mayExpire && slices.Contains(expiringKinds, kind)
		}
	}
	return sentences, mayExpire
}

// newItems returns the descriptions of what only the second state has, at any node or in the database, by kind.
func newItems(before, after state) map[string][]string {
	items := map[string][]string{}
	seen := map[snapshot.Key]bool{}
	for node := range before.nodes {
		for _, c := range compare.Snapshots(before.nodes[node], after.nodes[node]).Changes {
			if c.How == snapshot.New && !seen[c.Key] {
				seen[c.Key] = true
				items[string(c.Kind)] = append(items[string(c.Kind)], c.Key.String())
			}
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
