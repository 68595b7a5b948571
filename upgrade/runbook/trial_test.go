package runbook

import (
	"encoding/base64"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

const (
	mainFile   = "@file/conf/application.properties="
	secretName = "nacos.core.auth.plugin.nacos.token.secret.key"
	days       = "nacos.config.retention.days"
)

func settingsFor(g *WithT, version string, records ...string) (string, spring.Properties) {
	var out strings.Builder
	g.Expect(WriteTrialSettings(&out, strings.NewReader(strings.Join(records, "\x00")+"\x00@end=\x00"), version)).To(Succeed())
	settings, err := spring.ParseProperties("", out.String())
	g.Expect(err).To(Succeed())

	return out.String(), settings
}

func TestATrialGetsNoSecretAndOnlyLocalSettings(t *testing.T) {
	g := NewWithT(t)
	file := "my.setting=production\nproduction0123\nproductionQ==\n"
	for _, s := range upgradefacts.Settings() {
		if s.IsSecret || !s.IsLocal {
			file += strings.ReplaceAll(s.Name, "*", "0") + "=production\n"
		}
	}

	text, _ := settingsFor(g, "2.5.1", mainFile+file+days+"=${db.password}", "SPRING_APPLICATION_JSON=production", "@file/conf/application-other.yml=")
	g.Expect(text).NotTo(ContainSubstring("production"))
	g.Expect(text).To(MatchRegexp(`#say Left out.*SPRING_APPLICATION_JSON.*application-other.yml.*my.setting.*retention.days.*ldap.url`))
	g.Expect(WriteTrialSettings(nil, strings.NewReader(mainFile), "2.5.1")).To(MatchError(ContainSubstring("only a part")))
}

func TestTheLaterSourceOfASettingDecides(t *testing.T) {
	g := NewWithT(t)
	records := []string{
		mainFile + "spring.profiles.active=a\n" + days + "=${DAYS:0}", "DAYS=1", "@file/conf/application-a.properties=" + days + ":2",
		"NACOS_CONFIG_RETENTION_DAYS=3", "@argument=-D" + days + "=4", "_JAVA_OPTIONS=-D" + days + "=5", "@argument=-jar\x00@argument=--" + days + "=6",
	}
	for i := range records {
		_, settings := settingsFor(g, "2.5.1", records[:i+1]...)
		g.Expect(settings).To(Equal(spring.Properties{days: string(rune('0' + i))}))
	}
}

func TestAnyValueStaysOneValueAndASecretKeepsItsForm(t *testing.T) {
	g := NewWithT(t)
	characters := []rune("aaaZZZ777+/=-_ \n\r\\#$:é密")
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		value := ""
		for range random.IntN(9) {
			value += string(characters[random.IntN(len(characters))])
		}

		_, settings := settingsFor(g, "2.5.1", days+"="+value, secretName+"="+value)
		g.Expect(settings).To(And(HaveLen(2), HaveKeyWithValue(days, value), HaveKeyWithValue(secretName, HaveLen(len(value)))))

		_, expected := base64.StdEncoding.DecodeString(value)
		_, found := base64.StdEncoding.DecodeString(settings[secretName])
		g.Expect([]error{found}).To(Equal([]error{expected}))
	}
}

func TestTheSettingsOfTheNextContainer(t *testing.T) {
	g := NewWithT(t)
	const mounted = days + "=7\n" + secretName + "=${NACOS_AUTH_TOKEN}"
	dir := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(dir, "application.properties"), []byte(mounted), 0o600)).To(Succeed())

	const compose = "@compose=services:\n  a:\n    environment: {NACOS_AUTH_ENABLE: true, NACOS_AUTH_TOKEN: a$$b, OTHER: null}\n    volumes: "
	const pod = `@statefulset={"volumes": [{"name": "v", "configMap": {"name": "c", "items": [{"key": "k", "path": "p"}]}}], "containers": [{
		"name": "a", "volumeMounts": [{"name": "v", "mountPath": "/home/nacos/conf/application.properties", "subPath": "p"}],
		"envFrom": [{"configMapRef": {"name": "c"}}], "env": [{"name": "NACOS_AUTH_ENABLE", "value": "$(ON)"},
		{"name": "NACOS_AUTH_TOKEN", "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}}}]}]}`
	const objects = "\x00" + `@object={"kind": "Secret", "metadata": {"name": "s"}, "data": {"k": "YWJj"}}` + "\x00" +
		`@object={"kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"ON": "true", "k": "` + days + `=7\n` + secretName + `=${NACOS_AUTH_TOKEN}"}}`

	for _, c := range [][2]string{
		{compose + "['data:/home/nacos/data:rw']", "image"}, {compose + "['named:/home/nacos/conf/:ro']", "running"},
		{compose + "[{source: '" + dir + "', target: /home/nacos/conf}]", "7"}, {pod + objects, "7"}, {pod + "\x00@object=", "running"},
	} {
		text, settings := settingsFor(g, "2.5.1", mainFile+mounted+"\n"+days+"=image",
			"@running=", mainFile+mounted+"\n"+days+"=running", "ON=true", "NACOS_AUTH_TOKEN=old", "@name=a", c[0])
		g.Expect(settings).To(And(HaveKeyWithValue(days, c[1]), HaveKeyWithValue(secretName, HaveLen(3))), c[0])
		g.Expect(text).To(ContainSubstring("#login"))
		g.Expect(strings.Contains(text, "WARNING")).To(Equal(c[1] == "running"))
	}
}

func TestWhereTheTrialAnswersAProbe(t *testing.T) {
	g := NewWithT(t)
	for _, c := range [][4]string{ // version, properties, probe, URL
		{"2.5.1", "", `"httpGet": {"port": 8848, "path": "/nacos/a?token=1", "host": "other"}`, trialServer + "/a"},
		{"2.5.1", "server.port=80\nserver.servlet.contextPath=/", `"httpGet": {"port": "web", "path": "a"}`, trialServer + "/a"},
		{"2.5.1", "", `"httpGet": {"port": 8848, "path": "/nacosa"}`, "-"},
		{"2.5.1", "", `"httpGet": {"port": 8080, "path": "/a"}`, "-"},
		{"3.0.3", "", `"httpGet": {"port": 8080, "path": "/a"}`, trialConsole + "/a"},
		{"3.0.3", "", `"exec": {"command": ["sh", "-c", "curl http://${IP}:8848/nacos/a|grep UP"]}`, trialServer + "/a"},
		{"3.0.3", "", `"exec": {"command": ["check.sh"]}`, "-"},
		{"3.0.3", "", `"tcpSocket": {"port": "web"}`, "-"},
		{"3.0.3", "", `"tcpSocket": {"port": 9848}`, ""},
	} {
		text, _ := settingsFor(g, c[0], mainFile+c[1], "@name=a",
			`@statefulset={"containers": [{"name": "a", "ports": [{"name": "web", "containerPort": 80}], "livenessProbe": {`+c[2]+`}}]}`)
		_, line, _ := strings.Cut(text, "#probe livenessProbe ")
		url, _, _ := strings.Cut(line, " ")
		g.Expect(url).To(Equal(c[3]), c[2])
	}
}

func TestTheTableJudgesWhatTheTrialLeavesOut(t *testing.T) {
	g := NewWithT(t)
	for _, c := range [][3]string{ // version, properties, the refused property
		{"2.5.1", "server.tomcat.basedir=", "server.tomcat.basedir"},
		{"2.0.4", "server.tomcat.basedir=", ""},
		{"2.5.1", "server.port=${PORT:8848}\ndb.num=\nnacos.cmdb.dumpTaskInterval=${random.int}", ""},
		{"3.0.3", "server.port=${PORT:8848}", "server.port"},
		{"3.0.3", "server.port=8848\nnacos.deployment.type=server", ""},
		{"3.3.0", "spring.datasource.platform=mysql", "spring.datasource.platform"},
		{"3.3.0", "spring.datasource.platform=mysql\nspring.sql.init.platform=mysql", ""},
	} {
		text, _ := settingsFor(g, c[0], mainFile+c[1])
		_, line, _ := strings.Cut(text, "#refused ")
		name, _, _ := strings.Cut(line, ":")
		g.Expect(name).To(Equal(c[2]), c[1])
	}
}

func TestTheTrialKnowsTheVariablesOfServices(t *testing.T) {
	g := NewWithT(t)
	for spec, isRefused := range map[string]bool{
		`{"containers": [{"name": "a"}]}`:                                                           true,
		`{"containers": [{"name": "a"}], "enableServiceLinks": false}`:                              false,
		`{"containers": [{"name": "a", "env": [{"name": "NACOS_CONSOLE_PORT", "value": "8080"}]}]}`: false,
	} {
		text, _ := settingsFor(g, "3.2.2", "@running=", "NACOS_CONSOLE_PORT=tcp://127.0.0.1:80", "@name=a", "@statefulset="+spec)
		g.Expect(strings.Contains(text, "#refused nacos.console.port")).To(Equal(isRefused), spec)
	}
}

func TestTheRecheckOfAContainer(t *testing.T) {
	g := NewWithT(t)
	from, _ := plan.ParseRelease("2.0.4")
	to, _ := plan.ParseRelease("2.5.1")

	for variables, problem := range map[string]string{
		"MYSQL_SERVICE_HOST=db":                                   "no platform",
		"MYSQL_SERVICE_HOST=db, SPRING_DATASOURCE_PLATFORM=mysql": "",
		"SPRING_DATASOURCE_PLATFORM=mysql":                        "the address of the database is lost",
		"MODE=standalone":                                         "mode: cluster in 2.0.4, and standalone",
	} {
		records := "@running=\x00MYSQL_SERVICE_HOST=db\x00@name=a\x00@compose=services: {a: {environment: [" + variables + "]}}\x00@end=\x00"

		var out strings.Builder
		g.Expect(Recheck(&out, strings.NewReader(records), nil, from, to)).To(Equal(problem == ""), variables)
		g.Expect(out.String()).To(ContainSubstring(problem))
	}
}

// expectRecheck expects a problem with some words, or no problem for "".
func expectRecheck(g *WithT, problem string, records ...string) {
	from, _ := plan.ParseRelease("2.0.4")
	to, _ := plan.ParseRelease("2.5.1")

	var out strings.Builder
	passes, err := Recheck(&out, strings.NewReader(strings.Join(records, "\x00")+"\x00@end=\x00"), nil, from, to)
	g.Expect(passes, err).To(Equal(problem == ""), "%q\n%s", records, &out)
	g.Expect(out.String()).To(And(ContainSubstring(problem), Not(ContainSubstring("hunter2"))))
}

func TestAnUnreadSourceSolvesNoProblemOfTheRecheck(t *testing.T) {
	const command, platform = "command: [sh, -c, 'sleep 1 && bin/docker-startup.sh']", "{name: SPRING_DATASOURCE_PLATFORM, value: mysql}"
	expect := func(problem, running, field, variable string) {
		expectRecheck(NewWithT(t), problem, "@running=", "MYSQL_SERVICE_HOST=db", running, "@name=a",
			"@statefulset={containers: [{name: a, env: [{name: MYSQL_SERVICE_HOST, value: db}, "+variable+"], "+field+"}]}")
	}

	for _, field := range []string{command, "envFrom: [{secretRef: {name: s}}]", "envFrom: [{configMapRef: {name: c, optional: true}}]"} {
		expect("no platform; not examined: the", "", field, "")
		expect("", "", field, platform)
	}

	expect("", "SPRING_DATASOURCE_PLATFORM=mysql", "envFrom: [{secretRef: {name: s}}]", "")
	expect("authentication: on in 2.0.4, and off", "NACOS_AUTH_ENABLE=true", command, platform)
	expect("unknown without the Secret s", "", "", "{name: SPRING_DATASOURCE_PLATFORM, valueFrom: {secretKeyRef: {name: s, key: k}}}")
}

func TestTheRecheckFindsLostVariables(t *testing.T) {
	const file = mainFile + "spring.datasource.platform=mysql\ndb.num=1\ndb.url.0=jdbc:mysql://${HOST:localhost}/n\nmy.own=${OTHER}\ndb.password="
	expect := func(problem string, next ...string) {
		running := []string{"@argument=java", "@running=", "@argument=java", "HOST=db", "WORD=hunter2", "OTHER=1", file + "${WORD}"}
		expectRecheck(NewWithT(t), problem, append(next, running...)...)
	}

	expect("only the running node has HOST, WORD\n", file+"${WORD}")
	expect("", file+"${WORD}", "HOST=db", "WORD=hunter2")
	expect("", file+"another", "HOST=db")
}
