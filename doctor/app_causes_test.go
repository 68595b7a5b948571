package doctor_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

func bootParent(version string) string {
	return "<parent><artifactId>spring-boot-starter-parent</artifactId><version>" + version + "</version></parent>"
}

func TestBuildsAndSettingsThatCanKeepAnApplicationFromRegistering(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	server := refserver.RunT(t)
	const (
		eureka  = "spring-cloud-starter-netflix-eureka-client"
		cluster = "spring.cloud.nacos.discovery.cluster-name: "
		ribbon  = "spring-cloud-starter-netflix-ribbon"
		address = "spring.cloud.nacos.discovery.server-addr: ADDRESS\n"
		group   = "spring.cloud.nacos.discovery.group: shop"
		cache   = "spring.cloud.nacos.discovery.naming-load-cache-at-start: true"
		current = "2023.0.1.2"
	)
	build := func(release, elements string, more ...string) string {
		return pomWith(release, elements, append(more, discoveryStarter, webStarter)...)
	}
	for title, c := range map[string]struct{ build, settings, id, evidence string }{
		"a newer Spring Boot":    {build: build("2.2.5.RELEASE", bootParent("2.4.0")), id: "app-dependency", evidence: "before 2.4"},
		"an older Spring Boot":   {build: build(current, bootParent("2.4.2")), id: "app-dependency", evidence: "since 3.0"},
		"the right Spring Boot":  {build: build(current, bootParent("3.4.1"))},
		"the release 2021.1":     {build: build("2021.1", bootParent("2.4.2"))},
		"an unknown release":     {build: build("2031.0.0.0", bootParent("7.0.0"))},
		"another nacos-api":      {build: build(current, "", "com.alibaba.nacos:nacos-api:1.4.1"), id: "app-dependency", evidence: "1.4.1"},
		"the same nacos-api":     {build: build(current, "", discoveryStarter, "com.alibaba.nacos:nacos-api:2.3.2")},
		"nacos-api comes first":  {build: build(current, "", "com.alibaba.nacos:nacos-api:2.3.2"), id: "app-dependency", evidence: "before"},
		"a part of the server":   {build: build(current, "", "com.alibaba.nacos:nacos-config:0.8.0"), id: "app-dependency", evidence: "nacos-config"},
		"a whole server":         {build: build(current, "", "com.alibaba.nacos:nacos-config:2.3.2", "com.alibaba.nacos:nacos-naming:2.3.2")},
		"a module of that name":  {build: build(current, "", "com.example:nacos-config:1")},
		"Ribbon is too old":      {build: build(current, "", ribbon), id: "app-dependency", evidence: ribbon},
		"Ribbon is supported":    {build: build("2.2.9", "", ribbon)},
		"a misspelled profile":   {build: build(current, ""), settings: "spring.profile.active: dev", id: "app-settings"},
		"a profile":              {build: build(current, ""), settings: dev},
		"an ignored group":       {build: build("2.1.0", ""), settings: address + group, id: "client-version", evidence: "group"},
		"an ignored address":     {build: build("2.1.0", ""), id: "client-version", evidence: "server-addr"},
		"a group":                {build: build("2.1.1", ""), settings: group},
		"a client of 0.6":        {build: build("0.2.1", ""), settings: address, id: "client-version", evidence: "PUT"},
		"a client of 1.0":        {build: build("0.2.2", ""), settings: address},
		"a cache that stays":     {build: build("2.2.7", ""), settings: cache, id: "client-version", evidence: "load-cache"},
		"an updated cache":       {build: build("2.2.8", ""), settings: cache},
		"a war":                  {build: build(current, "<packaging>war</packaging>"), id: "app-dependency", evidence: "packaging war"},
		"no jar":                 {build: build(current, "<packaging>pom</packaging>"), id: "app-dependency", evidence: "packaging pom"},
		"a jar":                  {build: build(current, "<packaging>jar</packaging>")},
		"Eureka":                 {build: build(current, "", eureka), id: "app-dependency", evidence: eureka},
		"Eureka is switched off": {build: build(current, "", eureka), settings: "eureka.client.enabled: false"},
		"no web server":          {build: build(current, ""), settings: "spring.main.web-application-type: NONE", id: "app-settings"},
		"a reactive web server":  {build: build(current, ""), settings: "spring.main.web-application-type: reactive"},
		"an invalid cluster":     {build: build("2021.1", ""), settings: cluster + "hz_1", id: "invalid-name", evidence: "hz_1"},
		"a valid cluster":        {build: build(current, ""), settings: cluster + "hz-1"},
	} {
		t.Run(title, func(t *testing.T) {
			r := examineProject(t, server, c.build, "application.yml", located+c.settings)
			if c.id == "" {
				expectAllIsWell(t, r, "service ord")
				return
			}
			expectIncomplete(t, r, c.id, c.evidence)
		})
	}
	expect(t, examineProject(t, server, build(current, ""), "application.yml", located+cluster+"hz_1"), "invalid-name", doctor.Problem, "hz_1")
}

func TestStarterForAnotherSpringBoot(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	with := func(boot string) *doctor.Report {
		return examineProject(t, server, pomWith("", bootParent(boot), bootConfigStarter), "application.yml", "nacos.config.server-addr: ADDRESS")
	}
	expectIncomplete(t, with("3.0.2"), "app-dependency", "0.2.12")
	expectAllIsWell(t, with("2.7.18"), "reads")
}

func TestReleaseWithoutCommonAddress(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	expect(t, examineProject(t, server, pom("2.1.0.RELEASE"), "bootstrap.yml", located), "app-address", doctor.Problem, "does not read")
	expectNoProblem(t, examineProject(t, server, pom("2.1.0.RELEASE"), "bootstrap.yml", located+"spring.cloud.nacos.config.server-addr: ADDRESS"))
	expectNoProblem(t, examineProject(t, server, pom("2.1.1.RELEASE"), "bootstrap.yml", located))
}

func TestRoutesOfAGateway(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for _, name := range []string{"ord", "users", "order_app"} {
		NewWithT(t).Expect(server.Register(name, "10.0.0.1", 8080)).To(Succeed())
	}
	NewWithT(t).Expect(server.Register("auth", "10.0.0.1", 8080, refserver.InGroup("svc"))).To(Succeed())
	build := pomWith("2023.0.1.2", "", discoveryStarter, "spring-cloud-starter-gateway", "spring-cloud-starter-loadbalancer")
	with := func(uri string) *doctor.Report {
		return examineProject(t, server, build, "application.yml", located+"spring.cloud.gateway.routes: [{uri: '"+uri+"'}]")
	}
	expectAllIsWell(t, with("lb:ws://users/chat"), "service users")
	expectAllIsWell(t, with("http://auth"), "service ord")
	expectAllIsWell(t, with("http://users:8080"), "service ord")
	expectIncomplete(t, with("http://users"), "app-settings", "http://users")
	expectIncomplete(t, with("lb://auth"), "other-place", "group svc")
	expectIncomplete(t, with("lb://stock"), "no-instances", "stock")
	expectIncomplete(t, with("lb://order_app"), "invalid-name", "order_app")
}

func TestAddressWithoutPort(t *testing.T) {
	t.Parallel()
	with := func(url string) string {
		o := at(url, "")
		o.Address.Network = new(memnet.Network)
		return examine(t, o).Text()
	}
	NewWithT(t).Expect(with("http://127.0.0.1/")).To(ContainSubstring("has no port, so doctor has used 8848"))
	NewWithT(t).Expect(with("127.0.0.1:8848")).To(And(ContainSubstring("Nothing listens"), Not(ContainSubstring("has no port"))))
}

func TestRegistriesOfDubboThatLoseProviders(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	with := func(version, registry string) *doctor.Report {
		build := pomWith("2023.0.1.2", "", discoveryStarter, webStarter, "org.apache.dubbo:dubbo:"+version)
		return examineProject(t, server, build, "application.yml", located+"dubbo.registry.address: "+registry)
	}
	expectIncomplete(t, with("2.7.19", "nacos://ADDRESS"), "client-version", "2.7.19")
	expectIncomplete(t, with("2.7.8", "spring-cloud://localhost"), "client-version", "spring-cloud://")
	expectAllIsWell(t, with("2.7.20", "nacos://ADDRESS"), "service ord")
}

func TestOctalNumberInAConfiguration(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{
		{DataID: "plain.yml", Content: "redis:\n  pwd: 000415\n"},
		{DataID: "quoted.yml", Content: "redis:\n  pwd: '000415'\n  database: 0\n  ratio: 0.5\n"},
	}}))
	o := optionsFor(server)
	o.Config.DataID = "plain.yml"
	r := examine(t, o)
	expect(t, r, "config-content", doctor.Note, "for pwd")
	o.Config.DataID = "quoted.yml"
	NewWithT(t).Expect(examine(t, o).Findings).NotTo(ContainElement(HaveField("ID", "config-content")))
}

func TestFailoverFile(t *testing.T) {
	home := application(t,
		"nacos/config/config_rpc_client_nacos/data/config-data-tenant/8f1a/DEFAULT_GROUP/orders.yaml", "a: 0",
		"nacos/config/config_rpc_client_nacos/snapshot-tenant/8f1a/DEFAULT_GROUP/orders-dev.yml", "a: 0")
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	o := optionsFor(shop(t))
	o.Config.Namespace = "8f1a"
	o.Config.DataID = "orders.yaml"
	expectIncomplete(t, examine(t, o), "config-failover", "config-data-tenant")
	o.Config.DataID = "orders-dev.yml"
	expectAllIsWell(t, examine(t, o), "configuration orders-dev.yml")
}

func TestIncompleteResultPointsToWatch(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	r := examineProject(t, server, pom("2023.0.1.2", webStarter), "application.yml", located+imports)
	NewWithT(t).Expect(r.Text()).To(MatchRegexp(`The result is incomplete.*\n.*nacos-tck client watch -- COMMAND`))
}

func TestAnApplicationThatIsRegisteredElsewhere(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	server := refserver.RunT(t)
	report := func() *doctor.Report {
		return examineProject(t, server, pomWith("2023.0.1.2", "", discoveryStarter, webStarter), "application.yml", located)
	}
	g.Expect(report().Text()).NotTo(ContainSubstring("overrides its files"))
	g.Expect(server.Register("ord", "10.0.0.1", 8080, refserver.InNamespace("jobs"))).To(Succeed())
	expect(t, report(), "no-instances", doctor.Note, "namespace jobs")
}
