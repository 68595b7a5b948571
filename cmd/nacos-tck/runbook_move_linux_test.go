//go:build !race

package main

import (
	"database/sql"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// moveShell pastes commands of the runbook for a move between two reference servers.
type moveShell struct {
	*terminal
	g *WithT
	// variables is the first block of the runbook.
	variables string
}

func newMoveShell(t *testing.T) moveShell {
	const data = `{namespaces: [{id: prod, name: prod}], configs: [{dataId: a, namespace: prod, content: first}], users: [{name: app, password: old}]}`
	const login = "--auth on --auth-cache=false --auth-identity a:b --auth-secret MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDEyMzQ1"

	env := append(commandEnv(t), "XDG_CACHE_HOME="+t.TempDir(), "NACOS_TCK_PASSWORD=nacos")
	m := moveShell{terminal: &terminal{t: t, folder: t.TempDir(), env: env, addresses: map[string]string{}}, g: NewWithT(t)}
	m.write("data.yaml", data)
	m.serve("nacos-tck serve --port 8848 --line 1.4 --snapshot data.yaml --auth-admin nacos:nacos " + login)
	m.serve("nacos-tck serve --port 8858 --line 2.5 " + login)

	planned := m.run("nacos-tck upgrade check --target 127.0.0.1:8848 --user nacos --to 2.5.1 --runbook .")
	runbook, err := os.ReadFile(filepath.Join(m.folder, "runbook-move.md"))
	m.g.Expect(err).To(Succeed(), planned.stdout)

	m.variables = regexp.MustCompile("(?s)```sh\n(.*?)```").FindStringSubmatch(string(runbook))[1] +
		"NEW_NODES=" + m.addresses["127.0.0.1:8858"] + " NEW=$PWD/new OLD=$PWD/old NACOS_TCK_PASSWORD=nacos WAIT=20\n"
	return m
}

func (m moveShell) write(name, text string) {
	file := filepath.Join(m.folder, name)
	m.g.Expect(os.MkdirAll(filepath.Dir(file), 0o755)).To(Succeed())
	m.g.Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
}

func (m moveShell) paste(commands string) result {
	shell := m.shell("set +e\n" + m.variables + commands)
	output, _ := shell.CombinedOutput() // the exit code says more
	return result{code: shell.ProcessState.ExitCode(), stdout: string(output)}
}

func (m moveShell) passes(commands string) string {
	m.t.Helper()
	found := m.paste(commands)
	m.g.Expect(found.code).To(BeZero(), "%s\n%s", commands, found.stdout)
	return found.stdout
}

func (m moveShell) stops(commands, reason string) {
	m.t.Helper()
	found := m.paste(commands)
	m.g.Expect(found.code).NotTo(BeZero(), "%s\n%s", commands, found.stdout)
	m.g.Expect(found.stdout).To(ContainSubstring(reason), commands)
}

func TestTheRunbookForAMoveLeadsToTheYesOfCutover(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const finish = "finish_move --accept-loss 'tag variants' --accept-loss 'betas without a released configuration'"
	m := newMoveShell(t)

	m.passes("prepare_move && grep -x NACOS_AUTH_ENABLE=true new-server.env")
	m.passes("copy_to_new")
	m.stops(finish, "password")
	m.passes("set_password app old")

	m.passes(`connect_to "$NODES/nacos" && send -d 'dataId=a&group=DEFAULT_GROUP&tenant=prod&content=second' "$url/v1/cs/configs"`)
	m.stops("finish_move", "tag variants")
	m.g.Expect(m.passes(finish)).To(ContainSubstring("OK: you can stop the old nodes"))
	m.g.Expect(m.passes(`tck snapshot --target "$NEW_NODES" --contents --out new.yaml && cat new.yaml`)).To(ContainSubstring("second"))
}

func TestAMovedServerListensOnNoFurtherInterface(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	m := newMoveShell(t)
	m.write("new/conf/application.properties", "")

	for line, expected := range map[string]string{
		"server.address=127.0.0.1": "127.0.0.1", "  server.address: localhost": "localhost", "server.address = ::1": "::1",
		"server.address=10.0.0.5": "10.0.0.5", "# server.address=127.0.0.1": "",
	} {
		m.write("old/conf/application.properties", line+"\r\ndb.url.0=jdbc:mysql://old/nacos\r\n")
		m.g.Expect(m.passes("draft_without_old_systems && ! grep jdbc new/conf/draft && property new/conf/draft server.address")).To(Equal(expected + "\n"))
	}
}

func TestAMoveWritesOnlyToTheDatabaseThatItHasFoundEmpty(t *testing.T) {
	testenv.Long(t)
	if mysql.Installed() == "" {
		testenv.Missing(t, "mariadbd or mysqld")
	}
	t.Parallel()
	m := newMoveShell(t)

	server, err := mysql.Start(t.Context(), mysql.Installed(), t.TempDir())
	m.g.Expect(err).To(Succeed())
	defer server.Close()

	server.Config.MultiStatements = true
	db, err := sql.Open("mysql", server.Config.FormatDSN())
	m.g.Expect(err).To(Succeed())
	defer db.Close()
	for _, name := range []string{"nacos_tck_old", "nacos_tck_new", "nacos_tck_used"} {
		m.g.Expect(db.Exec("CREATE DATABASE " + name + "; USE " + name + `; CREATE TABLE users (username text);
			CREATE TABLE config_info (data_id text, group_id text, tenant_id text, gmt_modified datetime)`)).Error().To(Succeed())
	}
	m.g.Expect(db.Exec("INSERT INTO nacos_tck_used.config_info (data_id) VALUES ('a')")).Error().To(Succeed())

	host, port, _ := net.SplitHostPort(server.Config.Addr)
	options := fmt.Sprintf("-h %s -P %s -u %s nacos_tck_", host, port, server.Config.User)
	m.variables += fmt.Sprintf("DB='%sold' NEW_DB='%[1]snew' MYSQL_PWD='%s' NEW_MYSQL_PWD='%[2]s'\n", options, server.Config.Passwd)

	m.stops(`NEW_DB=$DB; prepare_move`, "the same database")
	m.stops(`NEW_DB='`+options+`used'; prepare_move`, "Expected an empty database")
	m.stops(`NEW_DB=$(echo "$NEW_DB" | sed 's/-P /-P/'); prepare_move`, "Expected NEW_DB in the form")

	m.passes("prepare_move")
	m.stops(`NEW_DB=$DB; prepare_move`, "NEW_DB has changed")
	m.stops(`NEW_DB=$DB; set_storage`, "NEW_DB has changed")

	// The reference servers use neither database.
	m.stops("await_new_nodes 2.5.1 && copy_snapshot", "No configuration has arrived in NEW_DB")
	m.stops("ask_for_cutover", "expected the database of the old cluster")
}
