package plan

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func expectProblems(t *testing.T, d Deployment, from, to, expected string) {
	t.Helper()
	old, _ := ParseVersion(from)
	next, _ := ParseVersion(to)
	var ids []string
	for _, f := range Check(d, old, next) {
		if f.Level == finding.Problem {
			ids = append(ids, f.ID)
		}
	}
	if strings.Join(ids, " ") != expected {
		t.Errorf("%s to %s: expected the problems %q, found %q", from, to, expected, ids)
	}
}

func TestPaths(t *testing.T) {
	for _, c := range [][3]string{
		{"1.4.8", "2.0.4", "raft-format"}, {"1.4.8", "v2.5.1", "path raft-format raft-format"},
		{"1.1.4", "2.0.4", "path raft-format"}, {"2.0.4", "1.4.8", "downgrade"},
		{"2.3.2-OEM", "3.2", ""}, {"2.5.1", "3.3.0", "namespace-migration"},
	} {
		expectProblems(t, Deployment{}, c[0], c[1], c[2])
	}
}

// directory writes files, given as pairs of name and content.
func directory(t *testing.T, files ...string) string {
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		path := filepath.Join(dir, files[i])
		os.MkdirAll(filepath.Dir(path), 0o755)
		os.WriteFile(path, []byte(files[i+1]), 0o644)
	}
	return dir
}

func TestHome(t *testing.T) {
	home := func(files ...string) Deployment {
		h, err := ReadHome(directory(t, append([]string{"conf/application.properties"}, files...)...))
		if err != nil {
			t.Fatal(err)
		}
		return Deployment{Home: h}
	}
	const complete = "nacos.core.auth.server.identity.key = a\r\nnacos.core.auth.server.identity.value:${VALUE}\r\n" +
		secretIs + key + "\r\n"
	expectProblems(t, home("\ufeff"+complete), "2.5", "3.0", "")
	expectProblems(t, home("# \xc5\xe4\xd6\xc3 in GBK\n"+complete+"server.port=9000"), "2.5", "3.0", "renamed-property")
	expectProblems(t, home("#"+complete), "2.5", "3.0", "server-identity")
	expectProblems(t, home(""), "1.4", "2.1", "upgrade-from-1x raft-format")
	expectProblems(t, home("nacos.naming.data.warmup=true"), "1.4", "2.0", "data-warmup raft-format")
	expectProblems(t, home("nacos.naming.data.warmup=false"), "1.4", "2.0", "raft-format")
	expectProblems(t, home("", "logs/protocol-raft.log", "started\n"), "1.4", "2.0", "raft-format")
	expectProblems(t, home("", "logs/protocol-raft.log", "No leader at term 5., go to Leader read.\n", "data/upgrade.state", "upgraded=true"), "1.4", "2.0", "upgrade-state raft-log raft-format")
}

func TestSchema(t *testing.T) {
	schema := func(column string) Deployment {
		return withSchema("2.0.4", "-- it's a dump\nALTER TABLE `config_info` ADD "+column+" COMMENT 'a; b, add encrypted_data_key text';\r\n"+
			"alter table nacos.his_config_info add "+column+"; alter table config_info_beta add "+column)
	}
	expectProblems(t, schema("`other` text"), "2.0", "2.2", "database")
	expectProblems(t, schema("`encrypted_data_key` text NOT NULL"), "2.0", "2.2", "database-default")
	expectProblems(t, schema("`encrypted_data_key` varchar(1024) NOT NULL DEFAULT ''"), "2.0", "2.2", "")
	expectProblems(t, schema("`encrypted_data_key` text"), "2.3", "2.5", "database")
}

func TestRunningServers(t *testing.T) {
	for _, c := range []struct{ line, to, write, before, after string }{
		{"2.5", "3.2", "/instance?serviceName=orders&ip=127.0.0.9&port=9", "", "old-clients"},
		{"3.0", "3.2", "/instance?serviceName=orders&ip=127.0.0.9&port=9", "", "old-clients"},
		{"1.4", "2.0", "/service?serviceName=empty", "raft-format", "empty-services raft-format"},
		{"2.0", "2.5", "/service?serviceName=empty", "double-write raft-format", "double-write raft-format"},
	} {
		server := refserver.RunT(t, refserver.WithLine(behaviour.Line(c.line)))
		read := func() Deployment {
			n := ReadNode(t.Context(), &fixtures.Target{HTTP: server.Addr(), ContextPath: "/nacos", Version: c.line})
			return Deployment{Nodes: []Node{n, n}}
		}
		expectProblems(t, read(), c.line, c.to, c.before)
		for _, r := range server.Requests() {
			if !strings.HasPrefix(r.Operation, "GET ") {
				t.Errorf("expected only reads, found %+v", r)
			}
		}
		http.Post("http://"+server.Addr()+"/nacos/v1/ns"+c.write, "", nil)
		expectProblems(t, read(), c.line, c.to, c.after)
	}
	expectProblems(t, Deployment{Nodes: []Node{{Members: []api.Member{{State: "DOWN"}}}}}, "2.5", "2.5", "health")
}
