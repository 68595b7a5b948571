package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// definition returns a single server that starts on each release, apart from further variables and a mount below its folder.
func definition(variables, mount string) string {
	values := map[string]string{}
	for entry := range strings.FieldsSeq("MODE=standalone NACOS_AUTH_IDENTITY_KEY=a NACOS_AUTH_IDENTITY_VALUE=b NACOS_AUTH_TOKEN=" + key + " " + variables) {
		name, _, _ := strings.Cut(entry, "=")
		values[name] = entry
	}

	text := "services:\n  a:\n    image: mirror/nacos-server:v2.0.4-slim\n    environment:\n"
	for _, entry := range slices.Sorted(maps.Values(values)) {
		text += "      - " + entry + "\n"
	}

	text += "    volumes:\n      - data:/home/nacos/data\n"
	if mount != "" {
		text += "      - ./" + mount + ":/home/nacos/" + mount + "\n"
	}
	return text
}

func TestTheStartDoesNotDependOnTheOldVersion(t *testing.T) {
	const main, logging, schema = deployment.MainFile, deployment.LoggingFile, deployment.DerbySchema
	oldConf := []string{main, ready, logging, "", schema, "CREATE TABLE config_info (id int);"}

	for _, c := range []struct {
		to, variables, mount string
		files                []string
		// cause is empty for a server that starts.
		cause string
	}{
		{to: "3.2.2"},
		{to: "3.2.2", variables: "NACOS_AUTH_IDENTITY_KEY=", cause: "NACOS_AUTH_IDENTITY_KEY"},
		{to: "2.5.1", variables: "NACOS_AUTH_TOKEN=c2hvcnQ="},
		{to: "2.5.1", variables: "NACOS_AUTH_TOKEN=c2hvcnQ= NACOS_AUTH_ENABLE=true", cause: "NACOS_AUTH_TOKEN"},
		{to: "2.5.1", variables: "NACOS_AUTH_TOKEN= NACOS_AUTH_ENABLE=true", cause: "NACOS_AUTH_TOKEN"},
		{to: "3.2.2", variables: "NACOS_AUTH_TOKEN=unused", mount: main, files: []string{main, ready}},
		{to: "3.2.2", variables: "SERVER_PORT", cause: "SERVER_PORT"},
		{to: "3.2.2", variables: "SERVER_PORT=8848 NACOS_DEPLOYMENT_TYPE=server"},
		{to: "3.2.2", mount: main, files: []string{main, ready + "server.port=${PORT}"}, cause: "server.port"},
		{to: "2.5.1", mount: "conf", files: oldConf, cause: schema},
		{to: "2.4.3", mount: "conf", files: oldConf},
		{to: "2.5.1", mount: "conf", files: []string{main, ready, logging, ""}},
		{to: "2.5.1", mount: "conf", files: []string{main, ready}, cause: logging},
		{to: "2.5.1", mount: "target", files: []string{"target/other", ""}, cause: deployment.ServerJar},
		{to: "2.5.1", variables: "SPRING_DATASOURCE_PLATFORM=mysql", cause: "MYSQL_SERVICE_HOST"},
		{to: "2.5.1", variables: "MODE=cluster", cause: "MYSQL_SERVICE_HOST"},
		{to: "2.5.1", variables: "MODE=cluster MYSQL_SERVICE_HOST=a MYSQL_SERVICE_DB_NAME=b", cause: "SPRING_DATASOURCE_PLATFORM"},
		{to: "2.5.1", variables: "JVM_XMX=2Gi", cause: "JVM_XMX"},
		{to: "2.5.1", variables: "JVM_XMX=2048", cause: "size in JVM_XMX"},
		{to: "3.2.2", variables: `JVM_XMS="256m"`, cause: "JVM_XMS"},
		{to: "3.2.2", variables: "JVM_XMN=0.5g", cause: "JVM_XMN"},
		{to: "3.2.2", variables: "JVM_XMX=2G JVM_MS=128Mi"},
		{to: "2.5.1", variables: "JVM_XMX=512m", cause: "JVM_XMS"},
		{to: "2.5.1", variables: "JVM_XMX=1024M JAVA_OPT=-XX:+UseConcMarkSweepGC"},
		{to: "3.2.2", variables: "JAVA_OPT=-XX:+UseConcMarkSweepGC", cause: "JAVA_OPT"},
		{to: "2.5.1", variables: "JAVA_OPT=-XX:+UseG1GC", cause: "JAVA_OPT"},
	} {
		g := NewWithT(t)
		d := withFiles(t, append([]string{"compose.yaml", definition(c.variables, c.mount)}, c.files...)...)
		d.Data = &snapshot.Snapshot{}

		for _, from := range []string{"2.0.4", "2.2.3", c.to} {
			p := NewPlan(d, mustParse(t, from), mustParse(t, c.to))
			if c.cause == "" {
				g.Expect(p.Starts()).To(Equal(startsYes), "%+v: %s", c, p.heading())
				continue
			}

			screen := p.firstScreen(screenLines)
			g.Expect(strings.Count(screen, "to solve does not start")).To(Equal(1), "%+v: %s", c, screen)
			g.Expect(screen).To(MatchRegexp("to solve does not start: .*" + c.cause))
		}
	}
}

func TestTheVerdictNamesWhatWasNotExamined(t *testing.T) {
	for name, files := range map[string][]string{
		"config_info_gray": {definition("SPRING_DATASOURCE_PLATFORM=mysql MYSQL_SERVICE_HOST=a MYSQL_SERVICE_DB_NAME=b", "")},
		"NACOS_AUTH_TOKEN": {definition("NACOS_AUTH_ENABLE=true NACOS_AUTH_TOKEN", "")},
		"JVM_XMX":          {definition("JVM_XMX", "")},
		"derby-schema.sql": {definition("", "conf")},
		"compose.prod.yml": {definition("", ""), "compose.prod.yml", "services: {a: {environment: [MODE=cluster]}}"},
	} {
		p := NewPlan(withFiles(t, append([]string{"compose.yaml"}, files...)...), mustParse(t, "2.4.3"), mustParse(t, "2.5.1"))
		NewWithT(t).Expect(p.verdict()).To(MatchRegexp("not known whether it starts.*" + name))
		NewWithT(t).Expect(p.Text()).NotTo(ContainSubstring("No problem was found"))
	}
}

func TestTheVerdictNamesRestrictions(t *testing.T) {
	service := definition("", "") + "    "
	pod := func(variable, container, spec string) string {
		return "kind: ConfigMap\nmetadata: {name: c}\ndata: {a: b}\n---\nkind: Pod\nspec: {containers: [{image: nacos-server, " +
			"env: [{name: MODE, value: standalone}, " + variable + "], " + container + "}], " + spec + "}"
	}

	for _, c := range []struct{ file, name string }{
		{service + "read_only: true", "read_only"},
		{service + "user: 1000", "a user other than root"},
		{service + "user: '0:0'", ""},
		{service + "mem_limit: 256mb", "a memory limit below JVM_XMX"},
		{service + "deploy: {resources: {limits: {memory: 0.5G}}}", "a memory limit below JVM_XMX"},
		{pod("", "resources: {limits: {memory: 128Mi}}", ""), "a memory limit below JVM_XMX"},
		{pod("", "resources: {limits: {memory: 1.5Gi}}", ""), ""},
		{pod("", "securityContext: {readOnlyRootFilesystem: true}", ""), "readOnlyRootFilesystem"},
		{pod("", "", "securityContext: {runAsNonRoot: true, runAsUser: 1}"), "runAsNonRoot, runAsUser"},
		{pod("", "securityContext: {runAsUser: 0}", "securityContext: {runAsUser: 1}"), ""},
		{pod("{name: TZ, valueFrom: {configMapKeyRef: {name: c, key: tz}}}", "", ""), "the key tz of the ConfigMap c"},
		{pod("{name: TZ, valueFrom: {configMapKeyRef: {name: c, key: tz, optional: true}}}", "", ""), ""},
	} {
		p := NewPlan(withFiles(t, "a.yaml", c.file), mustParse(t, "2.4.3"), mustParse(t, "2.5.1"))
		NewWithT(t).Expect(strings.Join(p.StartDependsOn, ", ")).To(Equal(c.name), c.file)
	}
}

func TestRulesReadTheModel(t *testing.T) {
	const single = "environment: [MODE=standalone, SPRING_DATASOURCE_PLATFORM=mysql, " + databaseVariables + "], "
	expectPlan(t, withServices(t, single), "2.0.4", "2.5.2", "", "!cannot compact", "!start script", "no login page")
	expectPlan(t, withServices(t, single+dataVolume), "2.0.4", "2.5.1", "raft-format")
	expectPlan(t, withHome(t, ready+login+"nacos.core.param.check.enabled=false"), "2.2.1", "2.3.0", "", "!no login page", "!checks the characters")

	const target = ":/home/nacos/init.d/custom.properties']"
	expectPlan(t, withServices(t, single+"volumes: ['/missing/a.properties"+target), "2.0.4", "2.2.3", "settings-file")
	expectPlan(t, withServices(t, single+"volumes: ['/missing/a.properties"+target), "2.0.4", "2.1.0", "")
	expectPlan(t, withServices(t, single+"volumes: ['./missing"+target), "2.0.4", "2.2.3", "")

	running := withHome(t, login)
	running.Nodes = []Node{{}}
	expectPlan(t, running, "2.2.3", "2.5.1", "", "settings elsewhere")
}

func TestEditsNameTheirLines(t *testing.T) {
	expect := func(d Deployment, expected ...string) {
		t.Helper()
		var lines []string
		for _, e := range NewPlan(d, mustParse(t, "2.5.1"), mustParse(t, "3.0.3")).Steps[0].Edits {
			lines = append(lines, fmt.Sprintf("%s:%d %s %s", e.File, e.Line, e.Action, cmp.Or(e.Text, e.Name)))
		}
		NewWithT(t).Expect(strings.Join(lines, "\n")).To(Equal(strings.Join(expected, "\n")))
	}

	expect(withFiles(t, "compose.yaml", definition("NACOS_AUTH_TOKEN=", deployment.MainFile), deployment.MainFile, ready+"server.port = 8848"),
		"compose.yaml:3 change image: mirror/nacos-server:v3.0.3-slim",
		"compose.yaml:8 change - NACOS_AUTH_TOKEN=<the value of nacos.core.auth.plugin.nacos.token.secret.key>",
		"conf/application.properties:0 add nacos.server.main.port=<the value of server.port>",
		"conf/application.properties:4 remove server.port")

	expect(withHome(t, identity+secretIs+"short"), "conf/application.properties:3 change "+secretIs+"<at least 32 bytes in Base64>")

	expect(withFiles(t, "a.yaml", `kind: Pod
spec:
  containers:
    - image: nacos/nacos-server:v3.0.3
      livenessProbe: {httpGet: {port: 8848, path: /nacos/v1/console/health/liveness}}
      env:
        - {name: EMBEDDED_STORAGE, value: embedded}
        - {name: NACOS_AUTH_IDENTITY_KEY, value: a}
        - {name: NACOS_AUTH_TOKEN, value: short}`),
		`a.yaml:0 add - {name: NACOS_AUTH_IDENTITY_VALUE, value: "<your value, the same on every node>"}`,
		"a.yaml:5 change httpGet: {port: 8848, path: /nacos/v3/admin/core/state/liveness}",
		`a.yaml:9 change - {name: NACOS_AUTH_TOKEN, value: "<at least 32 bytes in Base64>"}`)
}
