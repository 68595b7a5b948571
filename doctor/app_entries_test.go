package doctor_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// flags are those of the command, which gives the group and the namespace to both names.
type flags struct{ dataID, service, group, namespace string }

func examineWith(t *testing.T, server *refserver.Server, build, settings string, f flags) *doctor.Report {
	t.Helper()
	o := at("", server.GRPCAddr())
	o.App = application(t, "pom.xml", build, "src/main/resources/bootstrap.yml", strings.ReplaceAll(settings, "ADDRESS", server.Addr()))
	o.Config = api.Config{Namespace: f.namespace, Group: f.group, DataID: f.dataID}
	o.Service = api.Service{Namespace: f.namespace, Group: f.group, Name: f.service}
	return examine(t, o)
}

func serverWith(t *testing.T, configs ...seed.Config) *refserver.Server {
	t.Helper()
	return refserver.RunT(t, refserver.WithSeed(seed.Seed{Namespaces: []seed.Namespace{{ID: "dev", Name: "dev"}}, Configs: configs}))
}

func TestDataIDIsLookedUpAsItsEntrySays(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	const (
		own   = "spring.cloud.nacos.config."
		place = "server-addr: 'ADDRESS', namespace: dev, "
		boot  = "nacos.config: {bootstrap.enable: true, " + place
	)
	for title, c := range map[string]struct{ settings, artifact, namespace, group string }{
		"shared-dataids":    {own + "shared-dataids: x.yml", webStarter, "", api.DefaultGroup},
		"shared-configs":    {own + "shared-configs: [{data-id: x.yml}]", webStarter, "", api.DefaultGroup},
		"extension-configs": {own + "extension-configs: [{data-id: x.yml, group: G}]", webStarter, "", "G"},
		"ext-config":        {own + "ext-config: [{data-id: x.yml, group: G}]", webStarter, "", "G"},
		"import":            {"spring.config.import: optional:nacos:x.yml?group=G", webStarter, "", "G"},
		"Sentinel":          {"spring.cloud.sentinel.datasource.a.nacos: {" + place + "data-id: x.yml, group-id: G}", sentinelLibrary, "dev", "G"},
		"Seata":             {"seata.config: {type: nacos, nacos: {" + place + "data-id: x.yml}}", seataStarter, "dev", "SEATA_GROUP"},
		"Boot":              {boot + "data-ids: 'w.yml, x.yml', group: G}", bootConfigStarter, "dev", "G"},
		"Boot ext-config":   {boot + "group: G, ext-config: [{data-id: x.yml}]}", bootConfigStarter, "dev", api.DefaultGroup},
	} {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			with := func(namespace, group string, f flags) *doctor.Report {
				server := serverWith(t, seed.Config{Group: "APP", DataID: "ord", Content: "a=1"},
					seed.Config{Namespace: "dev", Group: "G", DataID: "w.yml", Content: "a: 1"},
					seed.Config{Namespace: namespace, Group: group, DataID: "x.yml", Content: "service.vgroupMapping.default_tx_group: default"},
					seed.Config{Group: "APP", DataID: "unread.yml", Content: "a: 1"})
				return examineWith(t, server, pom("2023.0.1.2", bootstrapStarter, webStarter, c.artifact), located+own+"group: APP\n"+c.settings, f)
			}
			asked := flags{dataID: "x.yml"}
			expectAllIsWell(t, with(c.namespace, c.group, asked), "configuration x.yml")
			expectAllIsWell(t, with(c.namespace, c.group, flags{dataID: "x.yml", group: c.group, namespace: c.namespace}), "configuration x.yml")
			expectAllIsWell(t, with(c.namespace, c.group, flags{dataID: "ord"}), "configuration ord")
			misplaced := with("", "APP", asked)
			expect(t, misplaced, "other-place", doctor.Problem, `look for "x.yml" (group `+c.group)
			NewWithT(t).Expect(strings.Contains(misplaced.Text(), "do not inherit")).To(Equal(strings.HasPrefix(c.settings, own)))
			expectIncomplete(t, with(c.namespace, "APP", flags{dataID: "x.yml", group: "APP"}), "app-settings", "--group is APP")
			expectIncomplete(t, with(c.namespace, c.group, flags{dataID: "unread.yml"}), "app-import", "x.yml")
		})
	}
}

func TestDataIDOfSeveralEntries(t *testing.T) {
	t.Parallel()
	server := serverWith(t, seed.Config{Group: "A", DataID: "x.yml", Content: "a: 1"})
	with := func(group string) *doctor.Report {
		return examineWith(t, server, pom("2023.0.1.2", bootstrapStarter, webStarter),
			located+"spring.config.import: nacos:x.yml?group=A, optional:nacos:x.yml?group=B", flags{dataID: "x.yml", group: group})
	}
	expectNoProblem(t, with(""))
	expectAllIsWell(t, with("A"), "configuration x.yml")
	expect(t, with("B"), "other-place", doctor.Problem, "group A")
}

func TestMissingMappingOfSeataIsExplained(t *testing.T) {
	t.Parallel()
	const (
		id    = "service.vgroupMapping.tx"
		group = "SEATA_GROUP"
	)
	asked := flags{dataID: id, group: group}
	with := func(namespace string, stored seed.Config, f flags) *doctor.Report {
		server := refserver.RunT(t, refserver.WithLine("2.0"), // it keeps public apart
			refserver.WithSeed(seed.Seed{Namespaces: []seed.Namespace{{ID: "dev", Name: "dev"}}, Configs: []seed.Config{stored}}))
		return examineWith(t, server, pomWith("", "", "io.seata:seata-spring-boot-starter:1.6.0"),
			"dubbo.registry.address: nacos://ADDRESS\nseata.tx-service-group: tx\n"+
				"seata.config: {type: nacos, nacos: {server-addr: 'ADDRESS', namespace: '"+namespace+"'}}", f)
	}
	right := seed.Config{Group: group, DataID: id, Content: "default"}
	for level, f := range map[doctor.Level]flags{doctor.Note: {}, doctor.Problem: asked} {
		expect(t, with("public", right, f), "public-namespace", level, id)
		expect(t, with("dev", right, f), "other-place", level, id)
		expect(t, with("", seed.Config{Group: group, DataID: "service.vgroup_mapping.tx", Content: "default"}, f), "similar-config", level, id)
	}
	expectAllIsWell(t, with("", seed.Config{Group: group, DataID: "seata.properties", Content: id + "=default"}, asked), "key "+id)
	r := with("", right, asked)
	expectAllIsWell(t, r, "configuration "+id)
	NewWithT(t).Expect(r.Text()).To(And(ContainSubstring("Dubbo (group DEFAULT_GROUP"), Not(ContainSubstring("--data-id"))))
	expectIncomplete(t, with("", right, flags{dataID: "unknown"}), "no-config", "which client")
}

func TestServiceIsLookedUpWithItsClient(t *testing.T) {
	t.Parallel()
	const discovery = located + "spring.cloud.nacos.discovery.enabled: true\n"
	for title, c := range map[string]struct{ settings, artifact, name, registered string }{
		"Spring Cloud": {located + "spring.cloud.nacos.discovery.group: G", discoveryStarter, "users", "users"},
		"Seata":        {discovery + "seata.registry: {type: nacos, nacos: {server-addr: 'ADDRESS', group: G}}", seataStarter, "seata-server", "seata-server"},
		"Dubbo":        {discovery + "dubbo.registry.address: nacos://ADDRESS?group=G", discoveryStarter, "a.Greeter", "providers:a.Greeter::"},
		"Boot":         {named + "nacos.discovery: {server-addr: 'ADDRESS', auto-register: true, register.group-name: G}", bootNamingStarter, "ord", "ord"},
	} {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			with := func(group, flag string) *doctor.Report {
				server := serverWith(t, seed.Config{DataID: "ord", Content: "a=1"})
				NewWithT(t).Expect(server.Register(c.registered, "10.0.0.1", 80, refserver.InGroup(group))).To(Succeed())
				return examineWith(t, server, pomWith("2.2.7", "", configStarter, webStarter, c.artifact),
					c.settings+"\nspring.cloud.nacos.config.server-addr: ADDRESS", flags{service: c.name, group: flag})
			}
			expectNoProblem(t, with("G", ""))
			expect(t, with(api.DefaultGroup, ""), "other-place", doctor.Problem, "(group G")
			r := with("H", "H")
			expectIncomplete(t, r, "app-settings", "--group is H")
			NewWithT(t).Expect(r.Text()).NotTo(ContainSubstring("registers ord (group H"))
		})
	}
}

func TestOwnServiceHasOneFinding(t *testing.T) {
	t.Parallel()
	server := shop(t)
	expectAdvice := func(name, advice string, artifacts ...string) {
		t.Helper()
		r := examineWith(t, server, pomWith("2.2.7", "", artifacts...), strings.Replace(located, "ord", name, 1), flags{service: name})
		NewWithT(t).Expect(strings.Count(r.Text(), "get no instances")).To(Equal(1))
		NewWithT(t).Expect(r.Findings[0]).To(And(HaveField("Level", doctor.Problem), HaveField("Next", ContainSubstring(advice))))
	}
	expectAdvice("users", "failed registration in its log", discoveryStarter, webStarter)
	expectAdvice("users", "it needs a web server", discoveryStarter)
	expectAdvice("orders", "overrides its files", discoveryStarter, webStarter)
}

func TestHeaderSaysWhetherAConfigurationIsRead(t *testing.T) {
	t.Parallel()
	for release, verb := range map[string]string{"2023.0.1.2": "reads", "2023.0.1.3": "would read"} {
		r := examineWith(t, serverWith(t), pom(release, bootstrapStarter), located, flags{dataID: "ord"})
		NewWithT(t).Expect(r.Application).To(ContainElement(HavePrefix(verb + ` "ord"`)))
	}
}

func TestLateAddressIsNamedOnce(t *testing.T) {
	t.Parallel()
	with := func(settings string) string {
		return examineProject(t, serverWith(t), pom("2.2.7", webStarter), "bootstrap.yml", named+dev, "application-dev.yml",
			"spring.cloud.nacos: {config.server-addr: 'ADDRESS', discovery.server-addr: 'ADDRESS'}\n"+settings).Text()
	}
	NewWithT(t).Expect(with("")).To(And(ContainSubstring("reads application-dev.yml"), Not(ContainSubstring("too late"))))
	NewWithT(t).Expect(with(inDev)).To(ContainSubstring("without spring.cloud.nacos.config.namespace."))
}

func TestAdviceNamesTheMainPortThatWasFound(t *testing.T) {
	t.Parallel()
	server := serverWith(t)
	r := examineWith(t, server, pom("2.2.7"), located+"spring.cloud.nacos.config.server-addr: "+server.GRPCAddr(), flags{})
	NewWithT(t).Expect(r.Text()).To(ContainSubstring("one answers at " + server.Addr()))
	NewWithT(t).Expect(examine(t, at(server.GRPCAddr(), server.GRPCAddr())).Text()).To(ContainSubstring("by default 8848"))
}

func TestLongPollNeedsRightsOnlyInItsNamespace(t *testing.T) {
	t.Parallel()
	o := optionsFor(refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")), refserver.WithSeed(seed.Seed{
		Namespaces:  []seed.Namespace{{ID: "dev", Name: "dev"}},
		Configs:     []seed.Config{{Namespace: "dev", DataID: "x", Content: "1"}},
		Users:       []seed.User{{Name: "app", Password: "app"}},
		Roles:       []seed.Role{{Role: "app", User: "app"}},
		Permissions: []seed.Permission{{Role: "app", Resource: "dev:*:*", Action: "rw"}},
	})))
	o.Address.User = "app"
	o.Address.Password = "app"
	o.Client = "1"
	o.Config = api.Config{Namespace: "dev", DataID: "x"}
	expectAllIsWell(t, examine(t, o), "long poll")
}

func TestOldReleasesDoNotReadTheBareName(t *testing.T) {
	t.Parallel()
	server := serverWith(t, seed.Config{DataID: "ord", Content: "a=1"})
	with := func(release string, f flags) *doctor.Report {
		return examineWith(t, server, pomWith(release, "", configStarter), named+"spring.cloud.nacos.config.server-addr: ADDRESS", f)
	}
	expect(t, with("2.1.0", flags{}), "similar-config", doctor.Problem, "ord.properties")
	expectIncomplete(t, with("2.1.0", flags{dataID: "ord"}), "app-import", "ord.properties")
	expectAllIsWell(t, with("2.1.1", flags{dataID: "ord"}), "configuration ord")
}
