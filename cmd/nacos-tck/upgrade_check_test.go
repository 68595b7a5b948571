package main

import (
	"cmp"
	"net/http"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestUpgradeCheckPrintsItsPlanAsJSON(t *testing.T) {
	r := run(t, "upgrade", "check", "--from", "v1.4.8", "--to", "2.5.1", "--json")
	for _, says := range []string{`"from": "v1.4.8"`, `"id": "path"`, `"source"`, `"to": "2.0.4"`, `"rehearsed": true`, `"notExamined"`} {
		if r.code != 1 || !strings.Contains(r.stdout, says) {
			t.Errorf("expected exit code 1 and %s, found %+v", says, r)
		}
	}
}

func TestUpgradeCheckIsInconclusiveAfterAFailedRead(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		line, to, route string
		status, code    int
	}{
		{line: "1.4", to: "1.4.8"},
		{line: "2.0", to: "2.0.4"},
		{line: "2.5", to: "2.5.2"},
		{line: "3.0", to: "3.2.2"},
		{line: "3.2", to: "3.2.2"},
		{"2.5", "2.5.2", "/cs/configs", http.StatusBadRequest, reports.ExitInconclusive},
		{"2.5", "2.5.2", "/catalog/services", http.StatusNotFound, reports.ExitInconclusive},
		{"2.5", "2.5.2", "/auth/users", http.StatusForbidden, reports.ExitInconclusive},
		{"2.5", "2.5.2", "/cluster/node", http.StatusForbidden, reports.ExitInconclusive},
		{"3.2", "3.2.2", "/cluster/node", http.StatusInternalServerError, reports.ExitInconclusive},

		// Only Nacos 3.2 drops clients, so no other plan depends on them.
		{"3.0", "3.0.3", "/cs/config/listener", http.StatusForbidden, reports.ExitExpected},
		{"3.0", "3.2.2", "/cs/config/listener", http.StatusForbidden, reports.ExitInconclusive},
	} {
		t.Run(c.line+" to "+c.to+c.route, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			server := rewrittenServer(t, func(r *http.Request, status int, body string) (int, string) {
				if strings.Contains(r.URL.Path, cmp.Or(c.route, "none")) {
					return c.status, ""
				}
				return status, body
			}, refserver.WithLine(behaviour.Line(c.line)), refserver.WithSeed(refserver.Seed{Configs: []seed.Config{{DataID: "a", Content: "b"}}}))

			// A runbook calls the check with --runbook, which excuses no failed read.
			text := run(t, "upgrade", "check", "--target", server, "--to", c.to, "--runbook", t.TempDir())
			asJSON := run(t, "upgrade", "check", "--target", server, "--to", c.to, "--json")

			g.Expect([]int{text.code, asJSON.code}).To(HaveEach(c.code), text.stdout+text.stderr)
			g.Expect(strings.Contains(text.stdout, "\nnot read ")).To(Equal(c.code != reports.ExitExpected))
			g.Expect(strings.Contains(asJSON.stdout, `"unread": []`)).To(Equal(c.code == reports.ExitExpected))
		})
	}
}

func TestUpgradeCheckIsInconclusiveIfFilesMayNotStart(t *testing.T) {
	compose := func(keys string) string {
		return writeFile(t, "services: {a: {image: 'nacos/nacos-server:v2.4.3', volumes: ['data:/home/nacos/data'], "+keys+"}}")
	}
	single := compose("environment: [MODE=standalone]")
	unknown := compose("environment: [MODE=standalone], env_file: missing.env")
	refused := compose("environment: [MODE=cluster, NACOS_SERVERS=a, JVM_XMS=2Gi]")
	withMySQL := compose("environment: [MODE=standalone, SPRING_DATASOURCE_PLATFORM=mysql, MYSQL_SERVICE_HOST=db, MYSQL_SERVICE_DB_NAME=n, " +
		"MYSQL_SERVICE_USER=u, MYSQL_SERVICE_PASSWORD=p]")

	for args, code := range map[string]int{
		"--from 2.4.3":             reports.ExitExpected,
		"--home " + single:         reports.ExitExpected,
		"--home " + unknown:        reports.ExitInconclusive,
		"--json --home " + unknown: reports.ExitInconclusive,
		"--home " + withMySQL:      reports.ExitInconclusive,
		"--home " + refused:        reports.ExitFailed,

		"--runbook " + t.TempDir() + " --home " + withMySQL: reports.ExitExpected,
	} {
		r := run(t, strings.Fields("upgrade check --to 2.5.1 "+args)...)
		NewWithT(t).Expect(r.code).To(Equal(code), "%s: %s", args, r.stdout+r.stderr)
	}
}
