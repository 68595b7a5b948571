//go:build linux

package official

import (
	"context"
	"database/sql"
	"errors"
	"os"
	"path/filepath"

	driver "github.com/go-sql-driver/mysql"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
)

// mySQL implements database.
type mySQL struct {
	// server must stay reachable: the garbage collector would close the connection to its supervisor, which ends the database.
	server *mysql.Server
	schema process.Database
	pool   *sql.DB
}

func startMySQL(ctx context.Context, release *dist.Distribution, work string) (database, error) {
	program := mysql.Installed()
	if program == "" {
		return nil, errors.New("expected mariadbd or mysqld on the PATH")
	}
	text, err := release.Schema()
	if err != nil {
		return nil, err
	}
	script, err := mysql.ParseScript(string(text))
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(work, "mysql")
	if err := os.Mkdir(dir, 0o700); err != nil {
		return nil, err
	}
	m := &mySQL{}
	if m.server, err = mysql.Start(ctx, program, dir); err != nil {
		return nil, err
	}
	schema, err := mysql.Create(ctx, m.server.Config, false, script)
	if err != nil {
		return nil, err
	}
	m.schema, _ = schema.Direct()
	config := m.server.Config.Clone()
	config.DBName = m.schema.Name
	connector, err := driver.NewConnector(config)
	if err != nil {
		return nil, err
	}
	m.pool = sql.OpenDB(connector)
	return m, nil
}

func (m *mySQL) place() process.Database       { return m.schema }
func (m *mySQL) properties() map[string]string { return nil }

func (m *mySQL) rows(ctx context.Context) (all []matrix.Row, err error) {
	tables, err := m.query(ctx, "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = DATABASE()")
	if err != nil {
		return nil, err
	}
	for _, table := range tables {
		rows, err := m.query(ctx, "SELECT * FROM `"+table["name"]+"`")
		if err != nil {
			return nil, err
		}
		for _, columns := range rows {
			all = append(all, matrix.Row{Table: table["name"], Columns: columns})
		}
	}
	return all, nil
}

// query returns the columns of each row by their names.
func (m *mySQL) query(ctx context.Context, statement string) (all []map[string]string, err error) {
	rows, err := m.pool.QueryContext(ctx, statement)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	names, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	for rows.Next() {
		values := make([]sql.NullString, len(names))
		var targets []any
		for i := range values {
			targets = append(targets, &values[i])
		}
		if err := rows.Scan(targets...); err != nil {
			return nil, err
		}
		columns := map[string]string{}
		for i, name := range names {
			columns[name] = values[i].String
		}
		all = append(all, columns)
	}
	return all, rows.Err()
}
