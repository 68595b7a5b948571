package doctor_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

const (
	webStarter = "spring-boot-starter-web"
	// ownLibrary is one whose content doctor cannot know.
	ownLibrary = "com.example:shop-starter:1"
	allIsWell  = "No problem was found"
)

func expectIncomplete(t *testing.T, r *doctor.Report, id, evidence string) {
	t.Helper()
	expectNoProblem(t, r)
	expect(t, r, id, doctor.Note, evidence)
	NewWithT(t).Expect(r.Text()).To(And(ContainSubstring("The result is incomplete"), Not(ContainSubstring(allIsWell))))
}

func TestLackIsAProblemOnlyIfNothingElseCanSupplyIt(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{{DataID: "imp.yml", Content: "a: 1"}}}))
	const route = "spring.cloud.gateway.routes: [{uri: 'lb://users'}]"
	for title, c := range map[string]struct{ id, settings, artifact string }{
		"a name":          {"app-settings", imports + "spring.cloud.nacos.server-addr: ADDRESS", webStarter},
		"an import":       {"app-import", located, webStarter},
		"an address":      {"app-address", named + imports + "spring.cloud.nacos.config.server-addr: ADDRESS", webStarter},
		"a load balancer": {"app-dependency", located + imports + route, "spring-cloud-starter-gateway"},
	} {
		t.Run(title, func(t *testing.T) {
			expect(t, examineProject(t, server, pom("2023.0.1.2", c.artifact), "application.yml", c.settings), c.id, doctor.Problem, "")
			expectIncomplete(t, examineProject(t, server, pom("2023.0.1.2", c.artifact, ownLibrary), "application.yml", c.settings),
				c.id, "shop-starter")
		})
	}
}

func TestWhatCannotBeKnownMakesTheResultIncomplete(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{
		{DataID: "imp.yml", Content: "a: 1"},
		{DataID: "registry.yml", Content: "spring:\n  cloud.nacos.discovery.serverAddr: elsewhere:8848"},
	}}))
	for title, c := range map[string]struct{ settings, id, evidence string }{
		"placeholders": {
			located + "spring.config.import: nacos:@tck.file@.yml\nspring.cloud.nacos.discovery.namespace: ${tck.stage}",
			"app-unresolved", "@tck.file@, tck.stage",
		},
		"an encrypted password":  {located + imports + "spring.cloud.nacos: {username: a, password: ENC(x)}", "app-unresolved", "ENC"},
		"a file that is missing": {located + "spring.config.import: classpath:n.yml,nacos:imp.yml", "app-unresolved", "classpath:n.yml"},
		"an optional import":     {located + inDev + "spring.config.import: optional:nacos:none.yml", "no-config", "none.yml"},
		"an address in a configuration": {
			named + "spring.cloud.nacos.config.server-addr: ADDRESS\nspring.config.import: nacos:registry.yml", "app-address", "registry.yml",
		},
	} {
		t.Run(title, func(t *testing.T) {
			expectIncomplete(t, examineProject(t, server, pom("2023.0.1.2", webStarter), "application.yml", c.settings), c.id, c.evidence)
		})
	}
}

func TestUnknownAccountIsNoProblemOfTheLogin(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	with := func(account string) *doctor.Report {
		return examineProject(t, server, pomWith("2023.0.1.2", "", discoveryStarter, ownLibrary), "application.yml", located+account)
	}
	expect(t, with(""), "login", doctor.Problem, "")
	expectIncomplete(t, with("spring.cloud.nacos: {username: nacos, password: '${tck.password}'}"), "login", "could not read")

	app := application(t, "application.yml", "server.port: 80")
	r := examine(t, doctor.Options{App: app, Address: fixtures.Address{URL: server.Addr(), GRPC: server.GRPCAddr()}})
	expectIncomplete(t, r, "login", "may have an account")
}

func TestUnusualSettingsThatWork(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for title, settings := range map[string]string{
		"a slash after the address":   named + "spring.cloud.nacos.discovery.server-addr: ADDRESS/",
		"properties of its own":       located + "shop.cloud.nacos.group: G\nspring.cloud.nacos.discovery.group: ${shop.cloud.nacos.group}",
		"settings of another library": located + "seata.registry.nacos.username: a\nspring.cloud.sentinel.datasource.a.nacos.password: b",
	} {
		t.Run(title, func(t *testing.T) {
			r := examineProject(t, server, pomWith("2023.0.1.2", "", discoveryStarter, webStarter), "application.yml", settings)
			NewWithT(t).Expect(r.Text()).To(And(ContainSubstring(allIsWell), ContainSubstring("service ord"), Not(ContainSubstring("ignores"))))
		})
	}
}

func TestWhatTheFilesProve(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{
		{DataID: "imp.yml", Content: "a: 1"}, {DataID: "zh.yml", Content: "a: 1 # 地址"},
	}}))
	const (
		required = "spring.config.import: nacos:imp.yml\n"
		off      = "spring.cloud.nacos.config.enabled: false\n"
		shared   = "spring.cloud.nacos.config.shared-configs"
	)
	for title, c := range map[string]struct {
		release, file, settings string
		id, evidence            string
		level                   doctor.Level
	}{
		"an import that is switched off": {"2025.0.0.0", "application.yml", located + required + off, "app-import", "for a file", doctor.Problem},
		"an optional one":                {"2025.0.0.0", "application.yml", located + imports + off, "app-import", "false", doctor.Note},
		"a space in the address": {
			"2023.0.1.2", "application.yml", named + required + "spring.cloud.nacos.server-addr: ADDRESS, ADDRESS",
			"app-address", "illegal URI", doctor.Problem,
		},
		"GBK": {
			"2023.0.1.2", "application.yml", located + required + "# \xb5\xd8\xd6\xb7",
			"app-encoding", ":4: expected UTF-8, found other bytes", doctor.Problem,
		},
		"a value at an item": {
			"2.2.9.RELEASE", "bootstrap.yml", located + shared + "[0]: imp.yml\n" + shared + "[0].refresh: true",
			"app-refresh", "ignores its refresh", doctor.Note,
		},
		"an item without a data id": {"2.2.9.RELEASE", "bootstrap.yml", located + shared + ": [group: G]", "app-settings", "[0]", doctor.Problem},
		"Chinese on the server": {
			"2023.0.1.2", "application.yml", located + "spring.config.import: nacos:zh.yml", "config-content", "ASCII", doctor.Note,
		},
		"an import without refresh": {
			"2023.0.1.2", "application.yml", located + "spring.config.import: nacos:imp.yml?refreshEnabled=false",
			"app-refresh", "refreshEnabled=false", doctor.Note,
		},
	} {
		t.Run(title, func(t *testing.T) {
			expect(t, examineProject(t, server, pom(c.release, webStarter), c.file, c.settings), c.id, c.level, c.evidence)
		})
	}
}

func TestReleaseNewerThanAllKnown(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line22), refserver.WithSeed(seed.Seed{
		Configs: []seed.Config{{DataID: "imp.yml", Content: "a: 1"}},
	}))
	expect(t, examineProject(t, server, pom("2031.0.0.0"), "application.yml", located+imports), "public-namespace", doctor.Problem, "imp.yml")
	text := examineProject(t, server, pom("2031.0.0.0"), "bootstrap.yml", located+imports).Text()
	NewWithT(t).Expect(text).To(And(ContainSubstring("does not support bootstrap"), Not(ContainSubstring("do not name "+bootstrapStarter))))
}

func TestProjectWithModules(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	configs := []seed.Config{{DataID: "orders-prod.yml", Group: "P", Content: "a: 1"}}
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: configs}))
	files := []string{
		"pom.xml", "<project><artifactId>shop</artifactId><profiles><profile><id>prod</id><properties><g>P</g></properties></profile>" +
			"</profiles></project>",
		"orders/pom.xml", pomWith("2023.0.1.2", "<parent><artifactId>shop</artifactId></parent>", configStarter),
		"orders/src/main/resources/application.yml", "spring.cloud.nacos.config: {group: @g@, server-addr: '" + server.Addr() + "'}\n" +
			"spring.config.import: nacos:@artifactId@-${spring.profiles.active}.yml",
	}
	r := examine(t, doctor.Options{App: application(t, files...), Profiles: "prod", Address: fixtures.Address{GRPC: server.GRPCAddr()}})
	g.Expect(r.Text()).To(And(ContainSubstring(allIsWell), ContainSubstring(`"orders-prod.yml" (group P`)))

	_, err := doctor.Examine(t.Context(), doctor.Options{App: application(t, append(files, "users/src/main/resources/bootstrap.yml", "")...)})
	g.Expect(err).To(MatchError(MatchRegexp(`found 2 modules.*\n.*orders\n.*users$`)))
}

func TestDubbo(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")), refserver.WithSeed(seed.Seed{
		Configs: []seed.Config{{DataID: "example.Stock", Group: "mapping", Content: "gone,stock"}},
	}))
	for _, name := range []string{"providers:example.Greeter:1.0.0:shop", "stock"} {
		NewWithT(t).Expect(server.Register(name, "10.0.0.1", 20880)).To(Succeed())
	}
	ask := func(registry, service string) *doctor.Report {
		o := doctor.Options{App: application(t, "application.yml", "dubbo."+strings.ReplaceAll(registry, "ADDRESS", server.Addr()))}
		o.Address.GRPC = server.GRPCAddr()
		o.Service.Name = service
		return examine(t, o)
	}
	const usual = "registry.address: nacos://ADDRESS?username=nacos&password=secret"
	for _, registry := range []string{
		usual,
		"registry.address: nacos://nacos:secret@ADDRESS",
		"registries.main: {protocol: nacos, address: 'ADDRESS', username: nacos, parameters.password: secret}",
	} {
		NewWithT(t).Expect(ask(registry, "shop/example.Greeter:1.0.0").Text()).To(
			And(ContainSubstring(allIsWell), ContainSubstring("service providers:example.Greeter:1.0.0:shop")))
	}
	expectNoProblem(t, ask(usual, "example.Stock"))
	expect(t, ask(usual, "example.Greeter:2.0.0"), "no-instances", doctor.Problem, "providers:example.Greeter:1.0.0:shop")
	expect(t, ask(usual+"&group=G", "shop/example.Greeter:1.0.0"), "other-place", doctor.Problem, "group DEFAULT_GROUP")
	expect(t, ask("registry.address: nacos://ADDRESS", ""), "login", doctor.Problem, "")
}

func TestDefectOfDubbo(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	NewWithT(t).Expect(server.Register("providers:example.Greeter::", "10.0.0.1", 20880)).To(Succeed())
	client := ""
	with := func(version string) *doctor.Report {
		o := at("", server.GRPCAddr())
		o.Client = client
		o.Service.Name = "example.Greeter"
		o.App = application(t, "pom.xml", pomWith("", "", "org.apache.dubbo:dubbo:"+version),
			"src/main/resources/application.yml", "dubbo.registry.address: nacos://"+server.Addr())
		return examine(t, o)
	}
	expectIncomplete(t, with("2.7.6"), "client-version", "empty parts")
	NewWithT(t).Expect(with("2.7.8").Text()).To(ContainSubstring(allIsWell))
	expectIncomplete(t, with("2.7.15"), "client-version", "after a consumer has restarted")
	client = "1.3.3"
	expectIncomplete(t, with("2.7.16"), "client-version", "not with 2.0.4")
	NewWithT(t).Expect(with("2.7.5").Text()).To(ContainSubstring(allIsWell))
}
