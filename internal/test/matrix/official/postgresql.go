//go:build linux

package official

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
)

// postgreSQL implements database. Only the processes of its cell can reach it, so it asks for no password.
type postgreSQL struct {
	// programs is the folder with initdb, pg_ctl and psql. dir is that of the data.
	programs, dir string
}

func startPostgreSQL(ctx context.Context, d Distribution, work string) (database, error) {
	programs, err := findPostgreSQL()
	if err != nil {
		return nil, err
	}
	p := &postgreSQL{programs: programs, dir: filepath.Join(work, "postgresql")}
	if _, err := p.run(ctx, "initdb", "--username=nacos", "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync"); err != nil {
		return nil, err
	}
	options := "-c listen_addresses=127.0.0.1 -c unix_socket_directories= -c max_connections=300"
	if _, err := p.run(ctx, "pg_ctl", "start", "--wait", "--log", p.dir+".log", "--options", options); err != nil {
		return nil, err
	}
	_, err = p.psql(ctx, "--file", d.conf("pg-schema.sql"))
	return p, err
}

// findPostgreSQL returns the folder of its programs. Debian has them outside of the PATH.
func findPostgreSQL() (string, error) {
	if installed, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb"); len(installed) > 0 {
		return filepath.Dir(installed[len(installed)-1]), nil
	}
	initdb, err := exec.LookPath("initdb")
	if err != nil {
		return "", errors.New("expected initdb of PostgreSQL on the PATH, or below /usr/lib/postgresql")
	}
	return filepath.Dir(initdb), nil
}

// run returns the output of a program of PostgreSQL. These refuse to run as root.
func (p *postgreSQL) run(ctx context.Context, program string, args ...string) (string, error) {
	const nobody = 65534
	command := exec.CommandContext(ctx, filepath.Join(p.programs, program), args...)
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "PGDATA=" + p.dir, "PGHOST=127.0.0.1", "PGUSER=nacos", "PGDATABASE=postgres"}
	command.SysProcAttr = &syscall.SysProcAttr{}
	becomeUser(command.SysProcAttr, nobody)
	output, err := command.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", program, err, shell.LastLines(string(output)))
	}
	return string(output), nil
}

func (p *postgreSQL) psql(ctx context.Context, args ...string) (string, error) {
	return p.run(ctx, "psql", append([]string{"--no-psqlrc", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1"}, args...)...)
}

func (p *postgreSQL) place() process.Database { return process.Database{} }

func (p *postgreSQL) properties() map[string]string {
	return map[string]string{
		"spring.sql.init.platform":       "postgresql",
		"db.num":                         "1",
		"db.url.0":                       "jdbc:postgresql://127.0.0.1:5432/postgres",
		"db.user.0":                      "nacos",
		"db.password.0":                  "unused",
		"db.pool.config.driverClassName": "org.postgresql.Driver",
	}
}

func (p *postgreSQL) rows(ctx context.Context) (all []matrix.Row, err error) {
	tables, err := p.psql(ctx, "--command", "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
	if err != nil {
		return nil, err
	}
	for table := range strings.FieldsSeq(tables) {
		const columnsAsText = `SELECT (SELECT json_object_agg(key, value) FROM json_each_text(row_to_json(t))) FROM %q t`
		lines, err := p.psql(ctx, "--command", fmt.Sprintf(columnsAsText, table))
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(lines) {
			row := matrix.Row{Table: table}
			if err := json.Unmarshal([]byte(line), &row.Columns); err != nil {
				return nil, fmt.Errorf("a row of %s: %w", table, err)
			}
			all = append(all, row)
		}
	}
	return all, nil
}
