package doctor_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

const (
	sentinelLibrary   = "com.alibaba.csp:sentinel-datasource-nacos:1.8.6"
	seataStarter      = "spring-cloud-starter-alibaba-seata"
	bootConfigStarter = "com.alibaba.boot:nacos-config-spring-boot-starter:0.2.12"
	bootNamingStarter = "com.alibaba.boot:nacos-discovery-spring-boot-starter:0.2.12"
)

// expectAllIsWell also requires that something was examined, so that an application that doctor ignores does not pass.
func expectAllIsWell(t *testing.T, r *doctor.Report, examined string) {
	t.Helper()
	NewWithT(t).Expect(r.Text()).To(ContainSubstring(allIsWell))
	NewWithT(t).Expect(r.Examined).To(ContainElement(HavePrefix(examined)))
}

func TestSentinelHasAClientOfItsOwn(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")), refserver.WithSeed(seed.Seed{
		Namespaces: []seed.Namespace{{ID: "dev", Name: "dev"}},
		Configs: []seed.Config{
			{Namespace: "dev", DataID: "rules", Content: "[]"},
			{DataID: "imp.yml", Content: "a: 1"},
			{DataID: "more.yml", Content: "spring.cloud.sentinel.datasource.flow.nacos.username: nacos"},
		},
	}))
	const (
		account = "username: nacos, password: secret"
		address = "server-addr: 'ADDRESS', "
	)
	with := func(source, imported string, artifacts ...string) *doctor.Report {
		return examineProject(t, server, pom("2023.0.1.2", append(artifacts, webStarter)...), "application.yml", located+
			"spring.cloud.nacos: {"+account+"}\nspring.config.import: nacos:"+imported+"\n"+
			"spring.cloud.sentinel.datasource.flow.nacos: {dataId: rules, "+source+"}")
	}
	expectAllIsWell(t, with(address+account+", namespace: dev", "imp.yml", sentinelLibrary), "configuration rules")
	expect(t, with(address+account, "imp.yml", sentinelLibrary), "other-place", doctor.Note, "client of Sentinel")
	expect(t, with(address, "imp.yml", sentinelLibrary), "login", doctor.Problem, "client of Sentinel")
	expectIncomplete(t, with(address, "more.yml", sentinelLibrary), "login", "has settings of Sentinel")
	expectIncomplete(t, with(address, "imp.yml", ownLibrary), "login", "only if the application has")
	expectIncomplete(t, with(address, "imp.yml"), "app-dependency", "sentinel-datasource-nacos")
	expectIncomplete(t, with(account, "imp.yml", sentinelLibrary), "app-address", "flow.nacos.server-addr")
}

func TestSeataHasAClientOfItsOwn(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{{DataID: "seata.properties", Content: "a=1"}}}))
	NewWithT(t).Expect(server.Register("seata-server", "10.0.0.1", 8091)).To(Succeed())
	with := func(settings string) *doctor.Report {
		return examineProject(t, server, pomWith("2021.0.5.0", "", discoveryStarter, webStarter, seataStarter), "application.yml", located+settings)
	}
	const (
		registry = "seata.registry: {type: nacos, nacos.server-addr: 'ADDRESS'}\n"
		configs  = "seata.config: {type: nacos, nacos.server-addr: 'ADDRESS', nacos.data-id: seata.properties}\n"
	)
	expectIncomplete(t, with(registry), "other-place", "group SEATA_GROUP")
	expectAllIsWell(t, with(registry+"seata.registry.nacos.group: DEFAULT_GROUP"), "service seata-server")
	expectAllIsWell(t, with(registry+"seata.enabled: false"), "service ord")
	expect(t, with(configs), "other-place", doctor.Note, "seata.config.nacos.*")
}

func TestMetadataOfDubboHasAClientOfItsOwn(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	const withAccount = "nacos://ADDRESS?username=nacos&password=secret"
	with := func(address string) *doctor.Report {
		return examineProject(t, server, pomWith("", "", "org.apache.dubbo:dubbo:3.2.4"), "application.yml",
			"dubbo.registry.address: "+withAccount+"\ndubbo.metadata-report.address: "+address)
	}
	expectAllIsWell(t, with(withAccount), "configuration")
	expect(t, with("nacos://ADDRESS"), "login", doctor.Problem, "dubbo.metadata-report.*")
}

func TestStartersForSpringBoot(t *testing.T) {
	t.Parallel()
	server := shop(t)
	with := func(starter, settings string) *doctor.Report {
		return examineProject(t, server, pomWith("", "", starter, webStarter), "application.yml", settings)
	}
	const (
		configs  = "nacos.config: {server-addr: 'ADDRESS', data-ids: orders.yaml, type: yaml}\n"
		early    = "nacos.config.bootstrap.enable: true\n"
		inShop   = "nacos.config.namespace: 8f1a\n"
		services = "spring.application.name: orders\nnacos.discovery: {server-addr: 'ADDRESS', namespace: 8f1a}\n"
	)
	expectAllIsWell(t, with(bootConfigStarter, configs+early+inShop), "configuration orders.yaml")
	expect(t, with(bootConfigStarter, configs+early), "other-place", doctor.Problem, "namespace 8f1a")
	expectIncomplete(t, with(bootConfigStarter, configs+inShop), "app-import", "bootstrap.enable")
	expect(t, with(bootConfigStarter, strings.Replace(configs, "ADDRESS", "ADDRESS/nacos", 1)), "app-address", doctor.Problem, "/nacos")
	expectAllIsWell(t, with(bootNamingStarter, services+"nacos.discovery.auto-register: true"), "service orders")
	expect(t, with(bootNamingStarter, services), "app-settings", doctor.Note, "auto-register")

	ownProperties := named + "nacos.discovery.server-addr: ADDRESS\nspring.cloud.nacos.server-addr: ${nacos.discovery.server-addr}"
	expectAllIsWell(t, with(discoveryStarter, ownProperties), "service ord")
}

func TestFlagsGoToTheStartersForSpringBoot(t *testing.T) {
	t.Parallel()
	server := shop(t)
	o := at("", server.GRPCAddr())
	settings := "nacos: {config: {server-addr: 'ADDRESS', namespace: 8f1a}, discovery: {server-addr: 'ADDRESS', namespace: 8f1a}}"
	o.App = application(t, "pom.xml", pomWith("", "", bootConfigStarter, bootNamingStarter),
		"src/main/resources/application.yml", strings.ReplaceAll(settings, "ADDRESS", server.Addr()))
	o.Service.Name = "orders"
	o.Config.DataID = "orders.yaml"
	expectAllIsWell(t, examine(t, o), "service orders")
	o.Config.DataID = "orders.yml"
	expect(t, examine(t, o), "similar-config", doctor.Problem, "orders.yaml")
}

func TestClusterOfSeata(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{
		{Group: "SEATA_GROUP", DataID: "seata.properties", Content: "service.vgroupMapping.a=default\r\nservice.vgroupMapping.b=east"},
		{Group: "SEATA_GROUP", DataID: "service.vgroupMapping.c", Content: "default"},
	}}))
	NewWithT(t).Expect(server.Register("seata-server", "10.0.0.1", 8091, refserver.InGroup("SEATA_GROUP"), refserver.InCluster("default"))).To(Succeed())
	with := func(source, group string) *doctor.Report {
		return examineProject(t, server, pomWith("2021.0.5.0", "", discoveryStarter, webStarter, seataStarter), "application.yml", located+
			"seata.registry: {type: nacos, nacos.server-addr: 'ADDRESS'}\nseata.service.vgroupMapping: {Shop_tx: default, b: west}\n"+
			"seata.config: {type: "+source+", nacos.server-addr: 'ADDRESS'}\nseata.tx-service-group: "+group)
	}
	expectAllIsWell(t, with("nacos", "a"), "service seata-server")
	expectAllIsWell(t, with("nacos", "c"), "service seata-server")
	expectAllIsWell(t, with("file", "Shop_tx"), "service seata-server")
	expectAllIsWell(t, with("apollo", "a"), "service seata-server")
	expectIncomplete(t, with("nacos", "b"), "seata-cluster", "east")
	expectIncomplete(t, with("nacos", "Shop_tx"), "seata-cluster", "does not count")
	expectIncomplete(t, with("nacos", ""), "seata-cluster", "default_tx_group")
	expectIncomplete(t, with("file", "b"), "seata-cluster", "west")
	expectIncomplete(t, with("file", "a"), "seata-cluster", "vgroup-mapping.a")
}
