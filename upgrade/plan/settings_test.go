package plan

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

const (
	oldSecretIs = "nacos.core.auth.default.token.secret.key="
	passphrase  = "a-passphrase-with-hyphens-that-is-long-enough-for-tokens"
)

func TestVerdicts(t *testing.T) {
	for _, c := range []struct {
		from, to, properties string // the verdict is on the first property
		verdict              Verdict
		problems             string
	}{
		{"2.2.3", "2.5.1", "nacos.cmdb.dumpTaskInterval=0x10 ", Unchanged, ""},
		{"2.2.3", "2.5.1", "nacos.cmdb.dumpTaskInterval=1h", Refused, "setting-refused"},
		{"2.2.3", "2.5.1", "nacos.cmdb.dumpTaskInterval=3000000000", Refused, "setting-refused"},
		{"2.2.3", "2.5.1", "nacos.cmdb.dumpTaskInterval=${INTERVAL}", Unchanged, ""},
		{"2.2.3", "2.5.1", "nacos.naming.clean.empty-service.interval=", Unchanged, ""},
		{"2.2.3", "2.5.1", "nacos.naming.clean.empty-service.interval=0", Refused, "setting-refused"},
		{"2.2.3", "2.5.1", "nacos.naming.push.pushTaskDelay=1s", Refused, ""},
		{"2.2.3", "2.5.1", "nacos.naming.expireInstance=never", Refused, ""},
		{"2.2.3", "2.5.1", "server.error.include-message=on-param", Unchanged, ""},
		{"2.0.4", "2.3.0", "server.error.include-message=true", Refused, "setting-refused"},
		{"2.2.3", "2.5.1", "nacos.console.ui.enabled=false", ReadDifferently, ""},
		{"2.2.3", "2.5.1", "nacos.console.ui.enabled=true", Unchanged, ""},
		{"2.2.3", "2.5.1", "nacos.istio.mcp.server.enabled=true", NoLongerRead, ""},
		{"2.2.3", "2.5.1", "nacos.istio.mcp.server.enabled=true\nnacos.extension.naming.istio.enabled=true", Unchanged, ""},
		{"2.2.3", "2.5.1", "my.plugin.switch=1", NotKnown, ""},
		{"2.0.2", "2.0.4", "nacos.core.auth.enabled=1", ReadDifferently, ""},
		{"2.0.2", "2.0.4", "nacos.core.auth.enabled=y", Refused, "setting-refused"},
		{"2.0.3", "2.0.4", "server.tomcat.accesslog.enabled=", Refused, "setting-refused"},
		{"2.0.4", "2.1", "server.tomcat.basedir=", Refused, "tomcat-basedir"},
		{"2.0.4", "2.3.0", "nacos.naming.empty-service.auto-clean=false", NoLongerRead, ""},
		{"2.0.4", "2.3.0", "nacos.core.auth.default.token.expire.seconds=60", Renamed, ""},
		{"2.0.4", "2.3.0", "spring.datasource.platform=MySQL", Refused, "setting-refused"},
		{"2.0.4", "2.3.0", "spring.datasource.platform=MySQL\nspring.sql.init.platform=mysql", NoLongerRead, ""},
		{"2.0.4", "2.3.0", "spring.sql.init.platform=mysql\nspring.datasource.platform=mysql", Unchanged, ""},
		{"2.0.4", "2.3.0", `spring.datasource.platform=${PLATFORM:""}`, Refused, ""},
		{"2.0.4", "2.3.0", oldSecretIs + passphrase + "\n" + login + identity, Refused, "token-secret"},
		{"2.0.4", "2.3.0", oldSecretIs + passphrase, Renamed, ""},
		{"2.2.3", "2.5.1", secretIs + passphrase + "\n" + login + identity, Refused, "token-secret"},
		{"2.2.3", "2.5.1", secretIs + "${TOKEN}\n" + login + identity, NotKnown, ""},
		{"2.2.3", "2.5.1", secretIs + passphrase, Unchanged, ""},
		{"2.5.1", "3.0.3", secretIs + passphrase + "\n" + identity, Refused, "token-secret"},
	} {
		name, _, _ := strings.Cut(c.properties, "=")
		d := withHome(t, c.properties)
		p := NewPlan(d, mustParse(t, c.from), mustParse(t, c.to))
		NewWithT(t).Expect(p.Steps[0].Settings).To(ContainElement(And(HaveField("Name", name), HaveField("Verdict", c.verdict))), c.properties)
		expectPlan(t, d, c.from, c.to, c.problems, "!"+passphrase)
	}
}

func TestEverySettingGetsOneVerdictAndNoValueIsShown(t *testing.T) {
	g := NewWithT(t)
	home := &Home{Properties: map[string]string{"hunter2": ""}}
	for _, s := range upgradefacts.Settings() {
		home.Properties[s.Name] = "hunter2"
	}

	for _, path := range [][2]string{{"1.4.8", "2.0.4"}, {"2.0.4", "2.5.1"}, {"2.5.1", "3.2.2"}, {"3.2.2", "3.3.0"}, {"3.0.3", "1.4.8"}} {
		settings := NewPlan(Deployment{Home: home}, mustParse(t, path[0]), mustParse(t, path[1])).Steps[0].Settings
		g.Expect(settings).To(HaveLen(len(home.Properties)))
		g.Expect(fmt.Sprint(settings)).NotTo(ContainSubstring("hunter2"))
		for _, s := range settings {
			hasRule := slices.ContainsFunc(known().Rules, func(r rule) bool { return slices.Equal(r.Names, s.ruleNames()) })
			g.Expect(hasRule || s.matters == no).To(BeTrue(), "%s has no rule", s.concern)
		}
	}
}

func TestAnotherKeyFromTheSameSecret(t *testing.T) {
	const lockedOut = "clients are locked out"
	with := func(old, next string) Deployment {
		return withHome(t, login+identity+oldSecretIs+old+"\n"+secretIs+next)
	}
	odd := strings.Repeat("abc", 23)

	expectPlan(t, with(odd, odd), "2.0.4", "2.2.3", "", lockedOut)
	expectPlan(t, with(odd, odd), "2.2.3", "2.3.1", "", lockedOut)
	expectPlan(t, with(key, key+" "), "2.2.3", "2.3.1", "", lockedOut)
	expectPlan(t, with(odd, key), "2.0.4", "2.3.0", "", lockedOut, "another value under the earlier name")
	expectPlan(t, with(odd, odd), "2.0.4", "2.3.0", "", "!"+lockedOut)

	// The advice keeps the key.
	expectPlan(t, with(odd, odd[:68]), "2.0.4", "2.2.3", "", "!"+lockedOut)
	expectPlan(t, with(passphrase, base64.StdEncoding.EncodeToString([]byte(passphrase))), "2.0.4", "2.3.0", "", "!"+lockedOut)
}

func TestChangedDefaults(t *testing.T) {
	const changes = `connectionTimeout: from "30000" to "3000"`
	expectPlan(t, withHome(t, "spring.datasource.platform=mysql"), "2.1.1", "2.1.2", "", changes)
	expectPlan(t, withHome(t, "db.pool.config.connection-timeout=9000"), "2.1.1", "2.1.2", "", "!"+changes)
	expectPlan(t, withHome(t, "", derby, ""), "2.1.1", "2.1.2", "", "!"+changes)
}

func TestWithoutFilesThePlanWarnsOfTheUsualSettings(t *testing.T) {
	expectPlan(t, Deployment{}, "2.0.4", "2.3.0", "", "empty server.tomcat.basedir", "/actuator/prometheus", "refuses the secret")
	expectPlan(t, Deployment{}, "1.4.8", "2.0.4", "raft-format", "!another default")
	expectPlan(t, Deployment{}, "2.5.1", "3.0.3", "", "server.port to its console", "!basedir")
	expectPlan(t, Deployment{}, "3.2.2", "3.3.0", "", "ignores spring.datasource.platform", "override the old names")
}

func TestAStepBeginsWithTheSettingsThatTheStepBeforeLeaves(t *testing.T) {
	for _, secret := range []string{"", oldSecretIs + key, oldSecretIs + passphrase} {
		d := withHome(t, login+"server.tomcat.basedir=\nserver.port=8848\n"+secret)
		expectPlan(t, d, "2.0.4", "3.0.3", "raft-format tomcat-basedir token-secret server-identity renamed-property", "!settings elsewhere")
	}

	// Only the second step uses this secret.
	expectPlan(t, withHome(t, identity+oldSecretIs+passphrase), "2.0.4", "3.0.3", "raft-format token-secret", "refuses the secret")
	expectPlan(t, withHome(t, identity+oldSecretIs+key), "2.0.4", "3.0.3", "raft-format", "Move each value to the new name")
}

func TestCustomProperties(t *testing.T) {
	const file = upgradefacts.CustomProperties
	database := withHome(t, "", file, "db.url.0=jdbc:mysql://db/nacos")
	expectPlan(t, database, "2.0.4", "2.1.1", "settings-file", "no longer read: db.url.0 in "+file)
	expectPlan(t, database, "2.0.4", "2.1.0", "", "unchanged: db.url.0")
	expectPlan(t, database, "2.1.1", "2.1.2", "", "other files of settings: "+file)
	expectPlan(t, database, "1.4.2", "3.0.3", "path raft-format settings-file token-secret server-identity")
	expectPlan(t, withHome(t, "", file, "management.endpoints.web.exposure.include=*"), "2.1.0", "2.1.1", "", "ignores values", file)
	expectPlan(t, withHome(t, "", file, "my.plugin=1"), "2.1.0", "2.1.1", "", "no longer read: my.plugin")
	expectPlan(t, withHome(t, "db.num=1", file, "db.num=2"), "2.1.0", "2.1.1", "", "that conf overrides")
}

func TestOtherFilesAreReadOrListed(t *testing.T) {
	d := withHome(t, "", "env/nacos.env", "MODE=standalone\nNACOS_AUTH_TOKEN="+passphrase+"\nTZ=UTC", "env/mysql.env", "MYSQL_USER=a",
		"config/application.yml", "", "bin/setenv.sh", "", "data/tps/rule", "", "conf/schema.sql", "", "data/config-data/g/a.yml", "")
	expectPlan(t, d, "2.2.3", "2.5.1", "", "refused: NACOS_AUTH_TOKEN in env/nacos.env", "unchanged: MODE", "not known to us: TZ",
		"settings: bin/setenv.sh, config/application.yml, data/tps/rule, env/mysql.env -", "!"+passphrase)
	expectPlan(t, d, "2.0.4", "2.1.0", "", "no longer read: NACOS_AUTH_TOKEN")
}

func TestAVariableCanOverrideAProperty(t *testing.T) {
	const refused = login + identity + secretIs + passphrase
	expectPlan(t, withHome(t, refused, "a.env", "NACOS_AUTH_ENABLE=false"), "2.2.3", "2.5.1", "", "not used without authentication")
	expectPlan(t, withHome(t, refused, "a.env", "NACOS_AUTH_ENABLE=true\nNACOS_AUTH_TOKEN="+key), "2.2.3", "2.5.1", "token-secret")
}

func TestACertainVariableCanBeAProblem(t *testing.T) {
	const (
		on     = "NACOS_AUTH_ENABLE=true\r\nNACOS_AUTH_IDENTITY_KEY=a\r\nNACOS_AUTH_IDENTITY_VALUE=b\r\n"
		token  = on + "NACOS_AUTH_TOKEN="
		bad    = token + passphrase
		filled = identity + secretIs + "${NACOS_AUTH_TOKEN:}"
	)
	for _, properties := range []string{"", filled} {
		expect := func(problems string, files ...string) {
			t.Helper()
			expectPlan(t, withHome(t, properties, files...), "2.2.3", "2.5.1", problems, "!"+passphrase)
		}

		expect("token-secret", "a.env", bad)
		expect("token-secret", "a.env", bad, "b.env", bad, "mysql.env", "MYSQL_USER=a")
		expect("", "a.env", token+key)
		expect("", "a.env", bad, "b.env", token+key)
		expect("", "example.env", bad, "a.env", token+key)
		expect("", "a.env", token+"$"+passphrase)
		expect("", "a.env", token+"{{ "+passphrase+" }}")
		expect("", "a.env", bad+"\nJAVA_OPT=-D"+secretIs+key)
	}

	expectPlan(t, withHome(t, identity+secretIs+key, "a.env", bad), "2.2.3", "2.5.1", "")
	expectPlan(t, withHome(t, "", "a.env", on), "2.0.4", "2.3.0", "token-secret")
	expectPlan(t, withHome(t, "", "a.env", on, "compose.yaml", ""), "2.0.4", "2.3.0", "")
	expectPlan(t, withHome(t, "", "a.env", bad), "2.0.4", "3.0.3", "raft-format token-secret")
	expectPlan(t, withHome(t, "", "a.env", token+key+"\nNACOS_APPLICATION_PORT=8850"), "2.0.4", "3.0.3", "raft-format")
	expectPlan(t, withHome(t, "", "a.env", token+key+"\nSERVER_PORT=8850"), "2.5.1", "3.0.3", "renamed-property")
	expectPlan(t, withHome(t, "", "a.env", "EMBEDDED_STORAGE=embedded"), "2.0.4", "2.1.2", "derby")
	expectPlan(t, withHome(t, "", "a.env", "NACOS_SERVERS=a:8848 a:8849"), "1.4.8", "2.0.4", "data-warmup raft-format port-conflict")
	expectPlan(t, withHome(t, "server.port={{ port }}"), "2.2.3", "2.5.1", "")
}

func TestAContainerHasTheDefaultsOfItsImage(t *testing.T) {
	g := NewWithT(t)
	home, err := ReadHome(directory(t, "nacos.env", "MODE=cluster"))
	g.Expect(err).To(Succeed())
	expectPlan(t, Deployment{Home: home}, "2.2.3", "2.5.1", "", `connectionTimeout: from "3000" to "30000"`)
	expectPlan(t, Deployment{Home: home}, "2.5.1", "3.2.2", "image-variables token-secret server-identity",
		`accesslog.enabled: from "false" to "true"`, "!nacos.core.auth.enabled: from", "!Nacos 2.0 serves")
	expectPlan(t, withHome(t, "", "a.env", "DB_POOL_CONNECTION_TIMEOUT=9000"), "2.2.3", "2.5.1", "", "!connectionTimeout: from")

	g.Expect(ReadHome(directory(t, "nacos.env", "MODE=cluster", "application.properties", ""))).Error().To(HaveOccurred())
	g.Expect(ReadHome(t.TempDir())).Error().To(HaveOccurred())
}

func TestAPlanWithoutProblemsFitsOneScreen(t *testing.T) {
	d := withHome(t, "nacos.core.auth.default.token.expire.seconds=18000\nserver.error.include-message=ALWAYS", "conf/nacos-logback.xml", "")
	p := NewPlan(d, mustParse(t, "1.4.8"), mustParse(t, "2.5.1"))
	p.TakeRunbook()
	NewWithT(t).Expect(strings.Count(p.Text(), "\n")).To(BeNumerically("<=", screenLines), p.Text())
}
