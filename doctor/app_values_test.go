package doctor_test

import (
	"runtime"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Real applications have failed with each kind of mistake in this file.

func TestValuesOfTheClientForServices(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for _, c := range []struct{ release, settings, id, evidence string }{
		{"2.2.6", "heart-beat-interval: 20000", "app-settings", "20000 ms"},
		{"2.2.6", "heart-beat-timeout: 15", "app-settings", "15 ms"},
		{"2.2.6", "metadata: {preserved.ip.delete.timeout: 30}", "app-settings", "30 ms"},
		{"2.2.6", "heart-beat-interval: 15000", "", ""},
		{"2.2.6", "heart-beat-timeout: 3000, metadata: {preserved.heart.beat.interval: 1000}", "", ""},
		{"2.2.6", "weight: 20000", "app-settings", "20000"},
		{"2.2.6", "weight: 10000", "", ""},
		{"2023.0.3.2", "weight: 20000", "", ""},
		{"2023.0.3.2", "metadata.a: " + strings.Repeat("x", 987), "app-settings", "1025 characters"},
		{"2023.0.3.2", "metadata.a: " + strings.Repeat("单", 986), "", ""},
		{"2.2.6", "server-addr: 'ADDRESS, ADDRESS'", "app-address", "1.4.2"},
		{"2023.0.3.2", "server-addr: 'ADDRESS;ADDRESS'", "app-address", "2.4.2"},
		{"2023.0.3.2", "server-addr: 'ADDRESS,ADDRESS'", "", ""},
		{"2023.0.3.2", "server-addr: 'ADDRESS, ADDRESS'", "app-address", "2.4.2"},
		{"2.2.6", "server-addr: 'ADDRESS,'", "app-address", "1.4.2"},
		{"2023.0.3.2", "server-addr: 'ADDRESS,'", "", ""},
		{"2.2.6", "server-addr: ['ADDRESS']", "app-address", "is a list"},
		{"2.2.6", "group: '${tck.group:}'", "app-settings", "has no value"},
		{"2.2.6", "group: 'shop '", "app-settings", "group without the white space"},
		{"2.2.6", `password: "secret\n"`, "app-settings", "password without the white space"},
		{"2.2.6", "namespace: 'public ', username: ''", "", ""},
		{"2.2.6", "heart-beat-interval: 5s", "app-settings", "is 5s"},
		{"2.2.6", "watch-delay: abc", "app-settings", "is abc"},
		{"2.2.6", "watch-delay: 30_000", "", ""},
		{"2.2.6", "watch-delay: '0x7530'", "", ""},
		{"2.2.6", "metadata: 'a:b'", "app-settings", "is a text"},
		{"2.2.6", "network-interface: tck9", "app-settings", "tck9"},
		{"2.2.6", "network-interface: tck9, ip: 192.0.2.1", "", ""},
		{"2.2.6", "port: 70000", "app-settings", "70000"},
		{"2.2.6", "port: 65535", "", ""},
		{"2023.0.3.2", "service: a@@b", "invalid-name", "a@@b"},
		{"2025.0.0.0", "server-addr: 'ADDRESS; ADDRESS'", "", ""},
	} {
		if c.evidence == "tck9" && runtime.GOOS == "windows" { // doctor does not know the names that Java has there
			continue
		}
		build := pomWith(c.release, "", discoveryStarter, webStarter)
		r := examineProject(t, server, build, "application.yml", located+"spring.cloud.nacos.discovery: {"+c.settings+"}")
		if c.id == "" {
			expectAllIsWell(t, r, "service ord")
		} else {
			expectIncomplete(t, r, c.id, c.evidence)
		}
	}
}

func TestValuesOfTheClientForConfigurations(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{{DataID: "imp.yml", Content: "a: 1"}}}))
	with := func(settings string) *doctor.Report {
		return examineProject(t, server, pom("2023.0.3.2", webStarter), "application.yml", located+imports+"spring.cloud.nacos.config: {"+settings+"}")
	}
	expectIncomplete(t, with("context-path: /nacos/"), "app-address", "/nacos//v1")
	expectIncomplete(t, with("timeout: 3"), "app-settings", "3 ms")
	expect(t, with("server-addr: 'ADDRESS/'"), "app-address", doctor.Problem, "illegal dataId")
	for _, harmless := range []string{"timeout: 3000", "context-path: nacos", "server-addr: 'http://ADDRESS'", "server-addr: 'ADDRESS;ADDRESS'"} {
		expectAllIsWell(t, with(harmless), "configuration imp.yml")
	}
	const changed = "YAML changes the value"
	g.Expect(with("namespace: 1e3").Text()).To(ContainSubstring(changed))
	g.Expect(with("password: 07654321").Text()).To(And(ContainSubstring(changed), Not(MatchRegexp("7654321|2054353"))))
	g.Expect(with("password: '0123', namespace: 123, group: ~, timeout: 3_000").Text()).NotTo(ContainSubstring(changed))

	off := examineProject(t, server, pom("2.2.6", webStarter), "bootstrap.yml", located+"spring.cloud.nacos.config.enabled: false")
	expect(t, off, "app-settings", doctor.Note, "enabled is false")
}

func TestContentThatSpringDoesNotRead(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ dataID, content, evidence string }{
		{"a.json", `{"a": 1,}`, "invalid character"},
		{"a.json", "{/* \" */ \"a\": \"http://b\\\"\" // c\n}", ""},
		{"com.shop.orders", "a=1", "extension orders"},
		{"a.xml", "<a>1</a>", ""},
		{"a.YML", "a: 1", ""},
		{"a.YML", "a=1", "one text"},
		{"a", "a:\n  b: 1", "nested keys"},
	} {
		server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{{DataID: c.dataID, Content: c.content}}}))
		r := examineProject(t, server, pom("2023.0.3.2", webStarter), "application.yml", located+"spring.config.import: nacos:"+c.dataID)
		if c.evidence == "" {
			expectAllIsWell(t, r, "configuration "+c.dataID)
		} else {
			expectIncomplete(t, r, "config-content", c.evidence)
		}
	}
}

func TestTheLoginOfAURLWithoutAPortGoesToPort80(t *testing.T) {
	t.Parallel()
	network := new(memnet.Network)
	refserver.RunT(t, refserver.WithMemoryNetwork(network), refserver.WithPort(8848),
		refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	with := func(address string) *doctor.Report {
		o := at("", "")
		o.Address.Network = network
		o.App = application(t, "pom.xml", pomWith("2023.0.3.2", "", discoveryStarter, webStarter), "src/main/resources/application.yml",
			named+"spring.cloud.nacos: {username: nacos, password: secret, server-addr: '"+address+"'}")
		return examine(t, o)
	}
	expectIncomplete(t, with("http://127.0.0.1"), "client-version", "port 80")
	expectAllIsWell(t, with("http://127.0.0.1:8848"), "login")
	expectAllIsWell(t, with("127.0.0.1"), "login")
}

func TestDiscoveryOnlyForReactiveCode(t *testing.T) {
	t.Parallel()
	build := pomWith("2023.0.3.2", "", discoveryStarter, webStarter)
	r := examineProject(t, refserver.RunT(t), build, "application.yml", located+"spring.cloud.discovery.blocking.enabled: false")
	expect(t, r, "app-settings", doctor.Note, "blocking.enabled")
}

func TestModulesOfJacksonThatDoNotFit(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	with := func(core string) *doctor.Report {
		const jackson = "com.fasterxml.jackson.core:jackson-"
		build := pomWith("2021.0.5.0", "", discoveryStarter, webStarter, jackson+"databind:2.16.0", jackson+"core:"+core)
		return examineProject(t, server, build, "application.yml", located)
	}
	expectIncomplete(t, with("2.13.5"), "app-dependency", "jackson-databind 2.16.0")
	expectAllIsWell(t, with("2.16.0"), "service ord")

	pinned := pomWith("2021.0.5.0", bootParent("2.7.18"), discoveryStarter, webStarter, "com.fasterxml.jackson.core:jackson-databind:2.16.0")
	raised := strings.Replace(pinned, "<properties>", "<properties><jackson-bom.version>2.16.0</jackson-bom.version>", 1)
	expectIncomplete(t, examineProject(t, server, pinned, "application.yml", located), "app-dependency", "jackson-databind 2.16.0")
	expectAllIsWell(t, examineProject(t, server, raised, "application.yml", located), "service ord")
}
