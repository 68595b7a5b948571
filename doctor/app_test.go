package doctor_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// application writes pairs of names and texts to a folder.
func application(t *testing.T, files ...string) string {
	t.Helper()
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		path := filepath.Join(dir, files[i])
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(path), 0o755)).To(Succeed())
		NewWithT(t).Expect(os.WriteFile(path, []byte(files[i+1]), 0o600)).To(Succeed())
	}
	return dir
}

func TestApplications(t *testing.T) {
	t.Parallel()
	server := shop(t)
	const (
		name      = "spring.application.name: orders\n"
		common    = name + "spring.cloud.nacos.server-addr: ADDRESS\n"
		discovery = "spring.cloud.nacos.discovery: {server-addr: 'ADDRESS', namespace: 8f1a}\n"
		config    = "spring.cloud.nacos.config: {namespace: 8f1a, file-extension: yaml}\n"
	)
	for title, c := range map[string]struct {
		files        []string
		id, evidence string
		level        doctor.Level
	}{
		"discovery": {files: []string{"application.yml", name + discovery}},
		"imports": {files: []string{"application.yml", common + config +
			"spring.config.import:\n- nacos:${spring.application.name}.yaml\n- nacos:db.yaml?group=shared"}},
		"bootstrap": {files: []string{"bootstrap.yml", common + config}},
		"another extension for a profile": {
			files: []string{"bootstrap.yml", common + config, "application.properties", "spring.profiles.active=dev"},
			id:    "similar-config", level: doctor.Note, evidence: "orders-dev.yml",
		},
		"a shared configuration does not have the group": {
			files: []string{"bootstrap.yml", common + config + "spring.cloud.nacos.config.shared-configs: [{data-id: db.yaml}]"},
			id:    "other-place", level: doctor.Problem, evidence: "group shared",
		},
		"only discovery has the namespace": {
			files: []string{"application.yml", common + discovery + "spring.config.import: optional:nacos:orders.yaml"},
			id:    "other-place", level: doctor.Problem, evidence: "namespace 8f1a",
		},
		"only discovery has the address": {
			files: []string{"application.yml", name + discovery + "spring.config.import: nacos:orders.yaml"},
			id:    "app-address", level: doctor.Problem, evidence: "config.server-addr",
		},
		"the address comes after the bootstrap": {
			files: []string{"bootstrap.yml", config, "application.yml", common}, id: "app-address", level: doctor.Problem,
		},
		"the namespace comes after the import": {
			files: []string{"bootstrap.yml", common + "spring.config.import: nacos:orders.yaml", "application.yml", config},
			id:    "other-place", level: doctor.Problem, evidence: "namespace 8f1a",
		},
		"a bootstrap file that is not read": {
			files: []string{"src/main/resources/bootstrap.yml", common + config,
				"build.gradle", "'com.alibaba.cloud:" + configStarter + ":2021.0.4.0'"},
			id: "app-dependency", level: doctor.Note, evidence: "spring-cloud-starter-bootstrap",
		},
		"a release without bootstrap": {
			files: []string{"src/main/resources/bootstrap.yml", common + config, "pom.xml",
				pomWith("", "", "com.alibaba.cloud:"+configStarter+":2023.0.1.3")},
			id: "app-import", level: doctor.Problem, evidence: "2023.0.1.3",
		},
		"no import": {files: []string{"application.yml", common + config}, id: "app-import", level: doctor.Note},
		"a path in the address": {
			files: []string{"application.yml", name + "spring.cloud.nacos.server-addr: ADDRESS/nacos"},
			id:    "app-address", level: doctor.Problem, evidence: "/nacos",
		},
		"a wrong indentation": {
			files: []string{"application.yml", "spring:\n  application:\n    name: orders\n    cloud.nacos.server-addr: ADDRESS"},
			id:    "app-settings", level: doctor.Problem, evidence: "spring.cloud.nacos.server-addr is not set",
		},
		"a no-break space": {
			files: []string{"application.yml", name + discovery + "spring.config:\n  import:\u00a0nacos"},
			id:    "app-settings", level: doctor.Note, evidence: "spring.config",
		},
		"no name": {files: []string{"application.yml", discovery}, id: "app-settings", level: doctor.Problem, evidence: "application.name"},
		"persistent among ephemeral instances": {
			files: []string{"application.yml", name + discovery + "spring.cloud.nacos.discovery.ephemeral: false"},
			id:    "instance-type", level: doctor.Problem,
		},
	} {
		t.Run(title, func(t *testing.T) {
			for i := range c.files {
				c.files[i] = strings.ReplaceAll(c.files[i], "ADDRESS", server.Addr())
			}
			r := examine(t, doctor.Options{App: application(t, c.files...), Address: fixtures.Address{GRPC: server.GRPCAddr()}})
			if c.id != "" {
				expect(t, r, c.id, c.level, c.evidence)
				return
			}
			expectNoProblem(t, r)
			NewWithT(t).Expect(r.Examined).To(ContainElement("service orders over gRPC"))
		})
	}
	_, err := doctor.Examine(t.Context(), doctor.Options{App: application(t, "application.yml", "spring.cloud.nacos.server-addr: ${tck.host}")})
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("set the environment variable TCK_HOST")))
}

// pom returns the build of a project with both starters.
func pom(release string, more ...string) string {
	return pomWith(release, "", append(more, configStarter, discoveryStarter)...)
}

// pomWith returns a build with artifacts of the form name or group:name:version, and with further elements.
func pomWith(release, elements string, artifacts ...string) string {
	text := "<project><artifactId>orders</artifactId><version>1.0.0</version><properties><sca>" + release + "</sca></properties>" +
		"<dependencyManagement><dependencies><dependency><artifactId>spring-cloud-alibaba-dependencies</artifactId>" +
		"<version>${sca}</version></dependency></dependencies></dependencyManagement><dependencies>"
	for _, artifact := range artifacts {
		parts := strings.Split(artifact, ":")
		if len(parts) == 1 {
			parts = []string{"", artifact, ""}
		}
		text += fmt.Sprintf("<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>",
			parts[0], parts[1], parts[2])
	}
	return text + "</dependencies>" + elements + "</project>"
}

// examineProject examines an application with a pom.xml and pairs of names and texts in src/main/resources.
func examineProject(t *testing.T, server *refserver.Server, build string, resources ...string) *doctor.Report {
	t.Helper()
	files := []string{"pom.xml", build}
	for i := 0; i < len(resources); i += 2 {
		files = append(files, "src/main/resources/"+resources[i], strings.ReplaceAll(resources[i+1], "ADDRESS", server.Addr()))
	}
	return examine(t, doctor.Options{App: application(t, files...), Address: fixtures.Address{GRPC: server.GRPCAddr()}})
}

const (
	configStarter    = "spring-cloud-starter-alibaba-nacos-config"
	discoveryStarter = "spring-cloud-starter-alibaba-nacos-discovery"
	bootstrapStarter = "spring-cloud-starter-bootstrap"
	named            = "spring.application.name: ord\n"
	located          = named + "spring.cloud.nacos.server-addr: ADDRESS\n"
	inDev            = "spring.cloud.nacos.config.namespace: dev\n"
	imports          = "spring.config.import: optional:nacos:imp.yml\n"
	dev              = "spring.profiles.active: dev\n"
)

// TestDataIDsAreThoseOfRealApplications has what applications of these releases have requested from a real server.
func TestDataIDsAreThoseOfRealApplications(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	server := refserver.RunT(t)
	const lists = "spring.cloud.nacos.config: {group: G, file-extension: yaml, shared-configs: [{data-id: sh.yaml}]}\n"
	read := regexp.MustCompile(`reads "(.*)" \(group (.*), namespace (.*)\) at `)
	for title, c := range map[string]struct {
		build     string
		resources []string
		want      string
	}{
		"bootstrap": {
			build: pom("2.2.6.RELEASE"), resources: []string{"bootstrap.yml", located + dev + lists, "bootstrap-dev.yml", inDev},
			want: "sh.yaml/DEFAULT_GROUP/dev ord/G/dev ord.yaml/G/dev ord-dev.yaml/G/dev",
		},
		"a release that needs imports": {
			build: pom("2023.0.3.4", bootstrapStarter), resources: []string{"bootstrap.yml", located + lists},
		},
		"a release without imports": {
			build: pom("2.2.6.RELEASE"), resources: []string{"bootstrap.yml", located + inDev + imports},
			want: "ord/DEFAULT_GROUP/dev ord.properties/DEFAULT_GROUP/dev",
		},
		"imports have the common namespace and group": {
			build: pom("2021.0.5.0"), resources: []string{"application.yml", located + imports + "spring.cloud.nacos: {namespace: dev, group: G}"},
			want: "imp.yml/G/dev",
		},
		"bootstrap and imports": {
			build: pom("2021.0.5.0", bootstrapStarter), resources: []string{"bootstrap.yml", located + inDev, "application.yml", imports},
			want: "imp.yml/DEFAULT_GROUP/dev ord/DEFAULT_GROUP/dev ord.properties/DEFAULT_GROUP/dev",
		},
		"an empty bootstrap file beside imports": {
			build: pom("2023.0.3.4", bootstrapStarter), resources: []string{"bootstrap.yml", "", "application.yml", located + inDev + imports},
			want: "imp.yml/DEFAULT_GROUP/dev",
		},
		"the file of a profile comes after the import": {
			build: pom("2023.0.3.4"), resources: []string{"application.yml", located + dev + imports, "application-dev.yml", inDev},
			want: "imp.yml/DEFAULT_GROUP/public",
		},
		"the file of a profile has the import": {
			build: pom("2023.0.3.4"), resources: []string{"application.yml", located + dev, "application-dev.yml", inDev + imports},
			want: "imp.yml/DEFAULT_GROUP/dev",
		},
		"the file of a profile is imported by name": {
			build: pom("2021.0.6.2"), want: "imp.yml/DEFAULT_GROUP/dev",
			resources: []string{
				"application.yml", located + dev + "spring.config.import: ['classpath:application-${spring.profiles.active}.yml', 'nacos:imp.yml']",
				"application-dev.yml", inDev,
			},
		},
		"the variant of an imported file comes after the import": {
			build: pom("2021.0.5.0"), want: "imp.yml/DEFAULT_GROUP/public",
			resources: []string{
				"application.yml", dev + "spring.config.import: classpath:n.yml,nacos:imp.yml", "n.yml", located, "n-dev.yml", inDev,
			},
		},
		"without Spring Cloud": {
			build: pomWith("2025.0.0.0", "", "spring-alibaba-nacos-config"), want: "imp.yml/DEFAULT_GROUP/dev",
			resources: []string{"application.yml", imports + "spring.nacos.config: {server-addr: 'ADDRESS', namespace: dev}"},
		},
		"the document of a profile": {
			build:     pom("2023.0.3.4"),
			resources: []string{"application.yml", located + dev + imports + "---\nspring.config.activate.on-profile: dev\n" + inDev},
			want:      "imp.yml/DEFAULT_GROUP/dev",
		},
	} {
		t.Run(title, func(t *testing.T) {
			var found []string
			for _, fact := range examineProject(t, server, c.build, c.resources...).Application {
				if parts := read.FindStringSubmatch(fact); parts != nil {
					found = append(found, strings.Join(parts[1:], "/"))
				}
			}
			NewWithT(t).Expect(strings.Join(found, " ")).To(Equal(c.want))
		})
	}
}

func TestMistakesThatDependOnTheBuild(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{Configs: []seed.Config{
		{DataID: "imp.yml", Content: "a: 1"}, {DataID: "bare", Content: "a:\n  b: 1"},
	}}))
	const (
		discovery = named + "spring.cloud.nacos.discovery.server-addr: ADDRESS\n"
		unchecked = located + "spring.cloud.nacos.config.import-check.enabled: false\n"
	)
	for title, c := range map[string]struct {
		build        string
		resources    []string
		id, evidence string
		level        doctor.Level
	}{
		"a starter without an address": {
			build: pom("2.2.3.RELEASE"), resources: []string{"bootstrap.yml", discovery},
			id: "app-address", level: doctor.Problem, evidence: "config.server-addr",
		},
		"a starter that is only managed": {
			build: "<project><dependencyManagement><dependencies><dependency><artifactId>" + configStarter +
				"</artifactId></dependency></dependencies></dependencyManagement></project>",
			resources: []string{"bootstrap.yml", discovery},
		},
		"a starter without configurations": {build: pom("2.2.9.RELEASE"), resources: []string{"bootstrap.yml", located}},
		"no web server": {
			build: pom("2.2.9.RELEASE"), resources: []string{"bootstrap.yml", located},
			id: "app-dependency", level: doctor.Note, evidence: "starter-web",
		},
		"a disabled instance": {
			build: pom("2.2.9.RELEASE"), resources: []string{"bootstrap.yml", located + "spring.cloud.nacos.discovery.instance-enabled: false"},
			id: "app-settings", level: doctor.Note, evidence: "instance-enabled",
		},
		"the bootstrap creates the client of the imports": {
			build: pom("2021.0.5.0", bootstrapStarter), resources: []string{"application.yml", located + imports},
			id: "app-address", level: doctor.Problem,
		},
		"the check for imports": {
			build: pom("2021.0.5.0"), resources: []string{"application.yml", located},
			id: "app-import", level: doctor.Problem, evidence: "no bootstrap file",
		},
		"no check for imports": {build: pom("2023.0.3.2"), resources: []string{"application.yml", unchecked}},
		"no check, and a data id that is not read": {
			build: pom("2023.0.3.2"), resources: []string{"application.yml", unchecked + "spring.cloud.nacos.config.file-extension: yaml"},
			id: "app-import", level: doctor.Problem, evidence: "2023.0.1.3",
		},
		"a placeholder from the file of a profile": {
			build:     pom("2023.0.3.2"),
			resources: []string{"application.yml", located + dev + imports + "spring.cloud.nacos.config.group: ${g}", "application-dev.yml", "g: G"},
			id:        "app-import", level: doctor.Problem, evidence: "config.group",
		},
		"YAML without an extension": {
			build: pom("2023.0.3.2"), resources: []string{"application.yml", located + "spring.config.import: nacos:bare"},
			id: "config-content", level: doctor.Note, evidence: "nested keys",
		},
	} {
		t.Run(title, func(t *testing.T) {
			if r := examineProject(t, server, c.build, c.resources...); c.id == "" {
				expectNoProblem(t, r)
			} else {
				expect(t, r, c.id, c.level, c.evidence)
			}
		})
	}
}

func TestClientFollowsFromTheBuild(t *testing.T) {
	t.Parallel()
	old := refserver.RunT(t, refserver.WithLine(behaviour.Line14))
	with := func(build string) *doctor.Report { return examineProject(t, old, build, "bootstrap.yml", located) }
	expect(t, with(pom("2.2.9.RELEASE")), "client-version", doctor.Problem, "gRPC")
	expectNoProblem(t, with(pom("2021.1")))
	expectNoProblem(t, with(pom("2.2.9.RELEASE", "com.alibaba.nacos:nacos-client:1.4.6")))
	expectNoProblem(t, with(pom("2.2.9.RELEASE", "nacos-client")))
}

func TestReleaseWithoutLogin(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	const account = located + "spring.cloud.nacos: {username: nacos, password: secret}"
	expect(t, examineProject(t, server, pom("2.1.1.RELEASE"), "bootstrap.yml", account), "client-version", doctor.Problem, "ignores them")
	expectNoProblem(t, examineProject(t, server, pom("2.1.4.RELEASE"), "bootstrap.yml", account))
}

func TestFileAloneIsNotComparedWithTheBuild(t *testing.T) {
	t.Parallel()
	const file = "src/main/resources/orders.yml"
	server := refserver.RunT(t)
	dir := application(t, "pom.xml", pom("2.2.9.RELEASE"), file, strings.ReplaceAll(located, "ADDRESS", server.Addr()))
	expectNoProblem(t, examine(t, doctor.Options{App: filepath.Join(dir, file), Address: fixtures.Address{GRPC: server.GRPCAddr()}}))
}
