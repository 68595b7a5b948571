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
	seataInNacos = "seata.registry: {type: nacos, nacos.server-addr: 'ADDRESS'}\n"
	seataInGroup = seataInNacos + "seata.registry.nacos.group: G\n"
	seataMapped  = "seata.tx-service-group: tx\nseata.service.vgroup-mapping.tx: default\n"
)

func pomWithSeata(version string) string {
	return pomWith("", "", "io.seata:seata-spring-boot-starter:"+version)
}

func serverWithSeata(t *testing.T, group string, configs ...seed.Config) *refserver.Server {
	t.Helper()
	server := serverWith(t, configs...)
	NewWithT(t).Expect(server.Register("seata-server", "10.0.0.1", 8091, refserver.InGroup(group), refserver.InCluster("default"))).To(Succeed())
	return server
}

func TestTheDefaultGroupOfSeataDependsOnItsRelease(t *testing.T) {
	t.Parallel()
	for _, group := range []string{"DEFAULT_GROUP", "SEATA_GROUP"} {
		server := serverWithSeata(t, group)
		for _, c := range []struct{ build, group string }{
			{pomWithSeata("1.2.0"), "DEFAULT_GROUP"},
			{pomWithSeata("1.3.0"), "SEATA_GROUP"},
			{pomWithSeata("1.6.1"), "SEATA_GROUP"},
			{pomWithSeata("1.7.0"), "DEFAULT_GROUP"},
			{pomWithSeata("2.5.0"), "DEFAULT_GROUP"},
			{pomWith("2.2.6", "", seataStarter), "SEATA_GROUP"},
			{pomWith("2021.0.5.0", "", seataStarter), "SEATA_GROUP"},
			{pomWith("2022.0.0.0", "", seataStarter), "DEFAULT_GROUP"},
		} {
			r := examineProject(t, server, c.build, "application.yml", seataInNacos+seataMapped)
			if c.group == group {
				expectAllIsWell(t, r, "service seata-server")
				NewWithT(t).Expect(r.Findings).NotTo(ContainElement(HaveField("ID", "other-place")))
			} else {
				expect(t, r, "other-place", doctor.Note, group)
			}
		}
		unknown := examineProject(t, server, pomWithSeata(""), "application.yml", seataInNacos+seataMapped)
		expectIncomplete(t, unknown, "app-unresolved", "no version")
	}
}

func TestFormatsThatSeataReads(t *testing.T) {
	t.Parallel()
	const (
		properties = "service.vgroupMapping.tx=default"
		yaml       = "service:\n  vgroupMapping:\n    tx: default"
	)
	for _, c := range []struct {
		version, dataID, content string
		isRead                   bool
	}{
		{"1.3.0", "a.properties", properties, false},
		{"1.4.2", "a.yml", properties, true},
		{"1.4.2", "a.yml", yaml, false},
		{"1.6.1", "a.yml", yaml, true},
		{"1.6.1", "a.yml", properties, false},
		{"2.3.0", "a.properties", yaml, false},
		{"2.3.0", "a.txt", properties, true},
		{"", "a.yml", properties, true},
	} {
		server := serverWithSeata(t, "G", seed.Config{Group: "SEATA_GROUP", DataID: c.dataID, Content: c.content})
		r := examineProject(t, server, pomWithSeata(c.version), "application.yml",
			seataInGroup+seataMapped+"seata.config: {type: nacos, nacos: {server-addr: 'ADDRESS', data-id: "+c.dataID+"}}")
		if c.isRead {
			expectAllIsWell(t, r, "service seata-server")
		} else {
			expectIncomplete(t, r, "seata-cluster", "not in a form")
		}
	}
}

func TestSettingsOfSeata(t *testing.T) {
	t.Parallel()
	server := serverWithSeata(t, "G")
	for _, c := range []struct{ version, settings, id, evidence string }{
		{"1.4.2", "seata.tx-service-group: my_test_tx_group", "", ""},
		{"1.6.1", "seata.tx-service-group: my_test_tx_group", "seata-cluster", "is not set"},
		{"1.5.2", "", "seata-cluster", "default_tx_group"},
		{"1.6.1", "", "", ""},
		{"2.3.0", "", "seata-cluster", "default_tx_group"},
		{"2.3.0", "seata.store.mode: db", "", ""},
		{"2.3.0", seataMapped + "seata.config.nacos.server-addr: ADDRESS", "app-settings", "seata.config.type"},
		{"2.3.0", seataMapped + "seata.config: {type: file, nacos.server-addr: 'ADDRESS'}", "", ""},
		{"2.3.0", seataMapped + "seata.registry.nacos.password: 'a '", "app-settings", "white space"},
		{"2.3.0", seataMapped + "seata.registry.nacos.application: 'seata-server '", "app-settings", "white space"},
	} {
		r := examineProject(t, server, pomWithSeata(c.version), "application.yml", seataInGroup+c.settings)
		if c.id == "" {
			expectAllIsWell(t, r, "service seata-server")
		} else {
			expectIncomplete(t, r, c.id, c.evidence)
		}
	}
}

func TestSeataWithoutAStarterReadsItsOwnFile(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	const conf = "registry {\r\n  # file, nacos\n  type = \"nacos\"\n  nacos {\n    serverAddr = \"ADDRESS\" // here\n    group = G\n  }\n}\n"
	server := serverWithSeata(t, "G")
	with := func(artifact, conf string) *doctor.Report {
		build := pomWith("2.2.6", "", discoveryStarter, webStarter, "io.seata:"+artifact+":1.4.2")
		return examineProject(t, server, build, "application.yml", located, "registry.conf", conf)
	}

	expectAllIsWell(t, with("seata-all", conf), "service seata-server")
	expect(t, with("seata-all", strings.Replace(conf, "= G", "= H", 1)), "other-place", doctor.Note, "group G")

	isUnread := ContainElement(HaveSuffix("Seata in registry.conf"))
	g.Expect(with("seata-spring-boot-starter", conf).NotExamined).To(isUnread)
	for _, line := range []string{"a = ${B}", `include "other"`, "}", "a {"} {
		g.Expect(with("seata-all", conf+line).NotExamined).To(isUnread, line)
	}
}

func TestTheDefaultTransactionGroupFollowsTheSeataOfTheStarter(t *testing.T) {
	t.Parallel()
	server := serverWithSeata(t, "G")

	for release, group := range map[string]string{"2.2.6": "ord-seata-service-group", "2.2.8": "default_tx_group"} {
		r := examineProject(t, server, pomWith(release, "", seataStarter), "application.yml", named+seataInGroup)
		expectIncomplete(t, r, "seata-cluster", group)
	}
}
