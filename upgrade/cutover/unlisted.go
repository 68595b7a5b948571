package cutover

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Clients can get data that no API lists, such as the releases for a tag. No restore copies that data, and no comparison misses it.
// Only a count from the database shows that the old cluster has none.

// Counts has the number of rows for each snapshot.UnlistedKind that could be counted, by its name.
type Counts map[string]int

func countingStatement(kind snapshot.UnlistedKind) string { return "SELECT COUNT(*) FROM " + kind.Rows }

// CountInEmbeddedStorage asks a node of the old cluster to count, and for the names of what it has counted. Most releases since 2.4
// refuse that.
func CountInEmbeddedStorage(ctx context.Context, old snapshot.Snapshot, node wire.HTTPOptions) (counts Counts, names map[string][]string) {
	version := api.V1
	if snapshot.IsNacos(old.Version()) && !snapshot.IsBefore(old.Version(), "3.0.0") {
		version = api.V3
	}

	query := func(statement string) []any {
		rows, _ := members.Ask(ctx, node, version.QueryDatabase(statement)).JSON()["data"].([]any)
		return rows
	}

	counts = Counts{}
	names = map[string][]string{}
	for _, kind := range old.UnlistedKinds() {
		rows := query(countingStatement(kind))
		if len(rows) != 1 {
			continue
		}

		row, _ := rows[0].(map[string]any)
		if count, isNumber := row["1"].(float64); isNumber { // Derby numbers the columns without a name
			counts[kind.Name] = int(count)
		}

		table, _, _ := strings.Cut(kind.Rows, " ")
		if column, isNamed := variantColumns[table]; isNamed && counts[kind.Name] > 0 {
			names[kind.Name] = namesOfVariants(query("SELECT data_id, group_id, tenant_id, " + column + " AS variant FROM " + kind.Rows))
		}
	}

	return counts, names
}

// variantColumns has the column that tells the releases of one configuration apart, for each table that has such releases.
var variantColumns = map[string]string{"config_info_tag": "tag_id", "config_info_gray": "gray_name", "config_info_beta": "'beta'"}

func namesOfVariants(rows []any) (names []string) {
	for _, row := range rows {
		fields, _ := row.(map[string]any)
		namespace, _ := fields["TENANT_ID"].(string) // it can be null

		if fields["DATA_ID"] != nil {
			names = append(names, fmt.Sprintf("%q of %q in the group %q of the namespace %q",
				fields["VARIANT"], fields["DATA_ID"], fields["GROUP_ID"], cmp.Or(namespace, "public")))
		}
	}
	return names
}

// CountInDatabase counts in the external database of the old cluster. It refuses another database.
func CountInDatabase(ctx context.Context, old snapshot.Snapshot, database *mysql.Existing) (Counts, error) {
	if err := checkDatabase(ctx, old, database); err != nil {
		return nil, err
	}

	counts := Counts{}
	for _, kind := range old.UnlistedKinds() {
		count, err := database.Count(ctx, countingStatement(kind))
		if err != nil {
			return nil, fmt.Errorf("expected to count the %s: %w", kind.Name, err)
		}
		counts[kind.Name] = count
	}

	return counts, nil
}

// checkDatabase looks for the oldest configuration of the old cluster, because the database of the new cluster would count nothing.
// That database has the same configurations, but with the times of the restore. Nacos and its database may assume different time
// zones, which differ by quarters of an hour.
func checkDatabase(ctx context.Context, old snapshot.Snapshot, database *mysql.Existing) error {
	if len(old.Modified) == 0 {
		return nil
	}

	key := slices.MinFunc(slices.Collect(maps.Keys(old.Modified)), func(a, b snapshot.Key) int {
		return cmp.Or(cmp.Compare(old.Modified[a], old.Modified[b]), snapshot.CompareKeys(a, b))
	})
	group, dataID, _ := strings.Cut(key.Name, "@@")
	changed := time.UnixMilli(old.Modified[key]).UTC()

	count, err := database.Count(ctx,
		"SELECT COUNT(*) FROM config_info WHERE group_id = ? AND data_id = ? AND MOD(MINUTE(gmt_modified), 15) = ? AND SECOND(gmt_modified) = ?",
		group, dataID, changed.Minute()%15, changed.Second())
	if err != nil {
		return fmt.Errorf("expected the database of the old cluster: %w", err)
	}
	if count == 0 {
		return fmt.Errorf("expected the database of the old cluster, found one without the %s of %s", key, changed.Format(time.RFC3339))
	}

	return nil
}

// unlisted returns a finding for each kind of which the old cluster has some, or may have some.
func (c Clusters) unlisted() (all []finding) {
	const mostNames = 20

	counts := maps.Collect(maps.All(c.Unlisted))
	names := []string{snapshot.AIRegistry} // before 3.2, the registry has no tables, and all its items are listed
	counts[snapshot.AIRegistry] += c.Old.WithoutAIRegistry(nil).About().AIRegistry

	isCounted := map[string]bool{snapshot.AIRegistry: true}
	for _, kind := range c.Old.UnlistedKinds() {
		_, isCounted[kind.Name] = c.Unlisted[kind.Name]
		names = append(names, kind.Name)
	}

	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		switch {
		case counts[name] > 0:
			text := fmt.Sprintf("%s: not copied; the old cluster has %d", name, counts[name])
			if items := c.UnlistedNames[name]; len(items) > 0 {
				text += ": " + plaintext.List(items, "; ", mostNames)
			}
			all = append(all, finding{kind: name, cause: unlistedData, text: text})
		case !isCounted[name]:
			all = append(all, finding{kind: name, cause: uncountedData, text: name + ": not copied, and no API shows whether the old cluster has some"})
		}
	}

	return all
}
