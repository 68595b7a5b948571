package plan

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

func TestRoutesAreCurrent(t *testing.T) {
	rows := func(file string) (all [][]string) {
		content, err := os.ReadFile("../../" + file)
		NewWithT(t).Expect(err).To(Succeed())
		for line := range strings.Lines(string(content)) {
			all = append(all, strings.Fields(line))
		}
		return all
	}

	switches := map[string]string{}
	for _, row := range rows("refserver/internal/httpapi/compat_routes.txt") {
		if len(row) > 2 && row[1] == "GET" {
			name, _, _ := strings.Cut(row[2], "?")
			switches[name] = row[0]
		}
	}

	var table []byte
	for _, row := range rows("operations/descriptions/http-routes.txt") {
		if row[0] == "GET" && strings.HasPrefix(row[1], "/v") {
			table = fmt.Appendln(table, row[1], cmp.Or(switches[row[1]], "-"), strings.Join(row[2:], " "))
		}
	}
	golden.Check(t, "routes.txt", table)
}

func TestHealthChecks(t *testing.T) {
	const (
		curl = "curl -fsS http://localhost:"
		old  = curl + "8848/nacos/v1/console/health/liveness"
	)

	for _, c := range []struct{ to, command, variable, starts string }{
		{"2.5.1", old + " || exit 1", "", startsYes},
		{"3.0.3", old + "?accessToken=" + key, "", startsNo},
		{"3.0.3", old + " || true", "", startsUnknown},
		{"3.0.3", old, "NACOS_CORE_API_COMPATIBILITY_CONSOLE_ENABLED=true", startsNo},
		{"3.0.3", curl + "8080/v1/console/health/liveness", "NACOS_CORE_API_COMPATIBILITY_CONSOLE_ENABLED=true", startsYes},
		{"3.0.3", curl + "8080/v1/console/health/liveness", "", startsNo},
		{"3.2.2", "curl localhost:8848/nacos/v1/console/health/liveness", "", startsYes}, // any status will do
		{"3.2.2", curl + "8080/v3/console/health/readiness", "", startsYes},
		{"3.2.2", curl + "8080/v3/console/health/readiness", "NACOS_DEPLOYMENT_TYPE=server", startsNo},
		{"3.2.2", curl + "8080/nacos/v3/console/health/readiness", "", startsNo},
		{"3.2.2", curl + "8848/nacos/", "", startsYes},
		{"2.5.1", curl + "8848/nacos/v3/admin/core/state/liveness", "", startsNo},
		{"2.5.1", curl + "8848/nacos/actuator/health", "", startsYes},
		{"3.2.2", curl + "8848/nacos/actuator/health", "", startsNo},
		{"3.2.2", curl + "8848/nacos/actuator/health", "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE=health", startsYes},
		{"2.2.3", curl + "8848/nacos/v2/console/health/liveness", "", startsNo},
		{"3.2.2", curl + "8080/index.html", "", startsUnknown},
		{"2.5.1", curl + "8848/nacos/of/a/plugin", "", startsUnknown},
		{"2.5.1", old, "SERVER_SERVLET_CONTEXTPATH=/other", startsNo},
		{"2.5.1", old, "NACOS_APPLICATION_PORT=9000", startsNo},
		{"2.5.1", old, "NACOS_APPLICATION_PORT", startsUnknown},
		{"2.5.1", curl + "$${NACOS_APPLICATION_PORT}/nacos", "NACOS_APPLICATION_PORT=9000", startsYes},
		{"2.5.1", "nc -z -w 2 localhost 9848", "", startsYes},
		{"1.4.8", "echo > /dev/tcp/127.0.0.1/9848", "", startsNo},
		{"3.2.2", "wget -q http://localhost:8080/", "", startsUnknown},
		{"2.5.1", "curl -fk https://localhost:8848/nacos/", "", startsNo},
		{"2.5.1", "curl -fk https://localhost:8848/nacos/", "SERVER_SSL_KEYSTORE=a", startsUnknown},
		{"2.5.1", old, "SERVER_SSL_KEY_STORE=a", startsUnknown},
		{"2.5.1", "curl localhost:9848", "", startsUnknown},
		{"2.5.1", curl + "9404/metrics", "JAVA_OPT=-javaagent:a.jar=9404:a.yaml", startsUnknown},
		{"2.5.1", curl + "8848/nacos/actuator/health | grep -q UP || exit 1", "", startsYes},
		{"2.5.1", old + " | grep OK", "", startsYes},
		{"2.5.1", old + " | grep UP", "", startsUnknown},
		{"3.0.3", old + " | grep UP", "", startsNo},
		{"3.0.3", old + " | cat", "", startsUnknown},
		{"3.0.3", old + " -v 2>&1 | grep HTTP", "", startsUnknown},
		{"2.5.1", "curl -f http://proxy:80/", "", startsUnknown},
	} {
		file := definition(c.variable, "") + "    healthcheck: {test: '" + c.command + "'}\n  shop: {depends_on: {a: {condition: service_healthy}}}"
		p := NewPlan(withFiles(t, "compose.yaml", file), mustParse(t, c.to), mustParse(t, c.to))

		NewWithT(t).Expect(p.Starts()).To(Equal(c.starts), "%+v", c)
		NewWithT(t).Expect(p.VerboseText()).NotTo(ContainSubstring(key))
	}
}

func TestProbesOfAPod(t *testing.T) {
	const pod = "kind: Pod\nspec: {containers: [{image: nacos-server, env: [{name: EMBEDDED_STORAGE, value: embedded}], " +
		"volumeMounts: [{name: data, mountPath: /home/nacos/data}], ports: [{name: web, containerPort: 8848}], %s]}"

	for rest, problems := range map[string]string{
		"startupProbe: {httpGet: {port: web, path: nacos/v2/console/health/readiness}}}": "",
		"livenessProbe: {httpGet: {port: web, path: /nacos/v3/admin/core/state}}}":       "probe",
		"livenessProbe: {httpGet: {port: web, path: /nacos/, scheme: HTTPS}}}":           "probe",
		"readinessProbe: {tcpSocket: {port: 8080}}}":                                     "probe",
		"readinessProbe: {tcpSocket: {port: 8080}}}, {image: nginx}":                     "",
	} {
		expectPlan(t, withFiles(t, "a.yaml", fmt.Sprintf(pod, rest)), "2.4.3", "2.5.1", problems)
	}
}

func TestTheEvidenceOfAFailingHealthCheck(t *testing.T) {
	const liveness = "curl -f http://localhost:8848/nacos/v1/console/health/liveness"

	for _, c := range []struct{ to, command, variable, evidence string }{
		{"3.2.2", "wget -q http://localhost:8080/", "", "runs wget, which the Dockerfile of 3.2.2 does not install"},
		{"3.2.2", "wget -q http://localhost:81/", "", "asks :81/; 3.2.2 answers :8848/nacos/v3/admin/core/state/readiness"},
		{"2.5.1", "curl -fk https://localhost:8848/nacos/", "", "uses HTTPS"},
		{"2.5.1", liveness, "SERVER_SSL_KEYSTORE=a", "asks :8848"},
		{"2.5.1", liveness + " | grep UP", "", "passes the answer to another program"},
		{"3.0.3", liveness + " | grep UP", "", "asks :8848"},
	} {
		d := withFiles(t, "compose.yaml", definition(c.variable, "")+"    healthcheck: {test: '"+c.command+"'}")

		causes := failingProbes(d.firstSteps(mustParse(t, c.to), mustParse(t, c.to))[0], nil)

		NewWithT(t).Expect(causes).To(HaveLen(1))
		NewWithT(t).Expect(causes[0].evidence).To(ContainSubstring(c.evidence))
	}
}

func TestWhatTheActuatorExposes(t *testing.T) {
	d := withHome(t, "management.endpoints.web.exposure.include=prometheus")
	u := d.firstSteps(mustParse(t, "2.4.3"), mustParse(t, "2.5.1"))[0]

	for endpoint, expected := range map[string]truth{"": yes, "prometheus": yes, "prometheus/a": maybe, "health": no, "metrics": maybe} {
		NewWithT(t).Expect(u.exposes(endpoint)).To(Equal(expected), endpoint)
	}
}
