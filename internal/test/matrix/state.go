package matrix

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

// Row is a row of a database.
type Row struct {
	Table   string
	Columns map[string]string
}

// isCapacity reports whether the row limits a group or a namespace.
func (r Row) isCapacity() bool { return strings.HasSuffix(r.Table, "_capacity") }

// identity is equal for rows with the same values.
func (r Row) identity() string {
	columns := maps.Clone(r.Columns)
	if r.isCapacity() { // Nacos counts the configurations in these columns
		delete(columns, "usage")
		delete(columns, "gmt_modified")
	}
	return fmt.Sprintf("%s %q", r.Table, columns)
}

// String has the columns that name an item.
func (r Row) String() string {
	text := "row of " + r.Table
	for _, column := range []string{"data_id", "group_id", "tenant_id", "gray_name", "tag_name", "username", "role", "name"} {
		if value := r.Columns[column]; value != "" {
			text += " " + column + "=" + plaintext.Cut(value, 60)
		}
	}
	return text
}

// without returns the rows that are not among the others.
func without(rows, others []Row) []Row {
	known := map[string]bool{}
	for _, r := range others {
		known[r.identity()] = true
	}
	return slices.DeleteFunc(slices.Clone(rows), func(r Row) bool { return known[r.identity()] })
}

// state is all data of a deployment: what each node shows to an administrator, and what its database has.
type state struct {
	nodes []snapshot.Snapshot
	rows  []Row
}

// readState fails unless all data was read, because a proof would otherwise pass for data that it has not seen. Betas that no
// request can read are the exception: nodes do not start while one exists, so the restart shows them.
func readState(ctx context.Context, d Deployment) (s state, err error) {
	for _, node := range d.Nodes() {
		shown, err := capture.Take(ctx, []*fixtures.Target{node}, capture.Options{Contents: true})
		if err != nil {
			return s, err
		}
		if unread := slices.DeleteFunc(hidden(shown), isUnreadableBeta); len(unread) > 0 {
			return s, fmt.Errorf("not read at %s: %s", node.HTTP, snapshot.DescribeUnread(unread[0]))
		}
		s.nodes = append(s.nodes, shown)
	}
	if s.rows, err = d.Rows(ctx); err != nil {
		return s, fmt.Errorf("read the database: %w", err)
	}
	return s, nil
}
