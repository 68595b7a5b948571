package mysql

import (
	"context"
	"slices"
	"strings"

	driver "github.com/go-sql-driver/mysql"
)

// Status variables of a server. The rows leave out temporary tables, such as the table with which the server answers SHOW STATUS.
var (
	statementCounters = []string{
		"Com_select", "Com_insert", "Com_insert_select", "Com_replace", "Com_replace_select",
		"Com_update", "Com_update_multi", "Com_delete", "Com_delete_multi",
	}
	rowCountersOfMariaDB = []string{"Rows_read", "Handler_write", "Handler_update", "Handler_delete"}
	rowCountersOfMySQL   = []string{"Innodb_rows_read", "Innodb_rows_inserted", "Innodb_rows_updated", "Innodb_rows_deleted"}
)

// Work returns how many statements have read or changed rows since the start of a server, in all its schemas, and how many rows. The call
// itself adds to neither number.
func Work(ctx context.Context, server *driver.Config) (statements, rows int64, err error) {
	status, err := readStatus(ctx, server, slices.Concat(statementCounters, rowCountersOfMariaDB, rowCountersOfMySQL))
	if err != nil {
		return 0, 0, err
	}

	rowCounters := rowCountersOfMySQL
	if _, isMariaDB := status["Rows_read"]; isMariaDB {
		rowCounters = rowCountersOfMariaDB
	}

	for _, name := range statementCounters {
		statements += status[name]
	}
	for _, name := range rowCounters {
		rows += status[name]
	}
	return statements, rows, nil
}

func readStatus(ctx context.Context, server *driver.Config, names []string) (map[string]int64, error) {
	db, err := connect(server, "")
	if err != nil {
		return nil, err
	}
	defer db.Close()

	rows, err := db.QueryContext(ctx, "SHOW GLOBAL STATUS WHERE Variable_name IN ('"+strings.Join(names, "', '")+"')")
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	status := map[string]int64{}
	for rows.Next() {
		var name string
		var value int64
		if err := rows.Scan(&name, &value); err != nil {
			return nil, err
		}
		status[name] = value
	}
	return status, rows.Err()
}
