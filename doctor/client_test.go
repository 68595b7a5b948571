package doctor_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/testcert"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// shop starts a server with the namespace 8f1a, which has a service and some configurations.
func shop(t *testing.T, options ...refserver.Option) *refserver.Server {
	t.Helper()
	server := refserver.RunT(t, append(options, refserver.WithSeed(seed.Seed{
		Namespaces: []seed.Namespace{{ID: "8f1a", Name: "dev"}},
		Configs: []seed.Config{
			{Namespace: "8f1a", DataID: "orders.yaml", Content: "a: 1"},
			{Namespace: "8f1a", DataID: "orders-dev.yml", Content: "a: 2"},
			{Namespace: "8f1a", Group: "shared", DataID: "db.yaml", Content: "a: [1"},
			{DataID: "common.properties", Content: "a=1"},
			{DataID: "job.yaml", Content: "job:\n  ip=:\n  port: 1"},
		},
	}))...)
	NewWithT(t).Expect(server.Register("orders", "10.0.0.1", 8080, refserver.InNamespace("8f1a"), refserver.InCluster("hz"))).To(Succeed())
	return server
}

func optionsFor(server *refserver.Server) doctor.Options { return at(server.Addr(), server.GRPCAddr()) }

func expectNoProblem(t *testing.T, r *doctor.Report) {
	t.Helper()
	if r.HasProblem() {
		t.Errorf("expected no problem, found\n%s", r.Text())
	}
}

// behind returns the URL of a proxy for the main port. intercept reports whether it has answered itself.
func behind(t *testing.T, server *refserver.Server, intercept func(http.ResponseWriter, *http.Request) bool) string {
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !intercept(w, r) {
			forward.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

// answering intercepts the paths that contain a text.
func answering(path string, status int, body string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, path) {
			return false
		}
		w.WriteHeader(status)
		fmt.Fprint(w, body)
		return true
	}
}

func TestWrongAddresses(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for address, title := range map[string]string{
		server.GRPCAddr():           "The address names a gRPC port",
		server.Addr() + "/registry": "The server has another context path",
		behind(t, server, answering("/", http.StatusBadGateway, "Bad Gateway")):       "A proxy answers, but does not reach the server",
		behind(t, server, answering("/", http.StatusForbidden, "<h1>Forbidden</h1>")): "Something that does not answer like Nacos",
	} {
		o := at(address, server.GRPCAddr())
		o.Client = "1"
		r := examine(t, o)
		expect(t, r, "main-port", doctor.Problem, "")
		NewWithT(t).Expect(r.Findings[0].Title).To(HavePrefix(title))
	}
	onlyGRPC := at(closedAddress(t), server.GRPCAddr())
	onlyGRPC.Client = "2.3.0"
	expect(t, examine(t, onlyGRPC), "main-port", doctor.Note, "refused")
	onlyHTTP := at(server.Addr(), closedAddress(t))
	onlyHTTP.Client = "1.4.2"
	expectNoProblem(t, examine(t, onlyHTTP))
}

func TestAccounts(t *testing.T) {
	t.Parallel()
	server := shop(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	NewWithT(t).Expect(server.Apply(seed.Seed{
		Users: []seed.User{{Name: "app", Password: "app-pass"}}, Roles: []seed.Role{{Role: "team", User: "app"}},
		Permissions: []seed.Permission{{Role: "team", Resource: "8f1a:*:*", Action: "r"}},
	})).To(Succeed())
	o := optionsFor(server)
	o.Address.User, o.Address.Password = "app", "app-pass"
	r := examine(t, o)
	expectNoProblem(t, r)
	NewWithT(t).Expect(r.NotExamined).To(ContainElement(ContainSubstring("no rights in the namespace public")))

	o.Service, o.Config = api.Service{Name: "orders", Namespace: "8f1a"}, api.Config{DataID: "orders.yaml", Namespace: "8f1a"}
	expectNoProblem(t, examine(t, o))
	own := o
	own.App = application(t, "application.yml", "spring.application.name: orders")
	expect(t, examine(t, own), "permission", doctor.Problem, "InstanceRequest")
	old := o
	old.Client = "1.1.4"
	expect(t, examine(t, old), "client-version", doctor.Problem, "cannot log in")
	old.Client = "1.3.3" // this password has no special characters
	expectNoProblem(t, examine(t, old))
	o.Service.Namespace = ""
	expect(t, examine(t, o), "permission", doctor.Problem, "403")
	o.Address.Password = "wrong"
	expect(t, examine(t, o), "login", doctor.Problem, `user "app"`)

	open := refserver.RunT(t)
	o = at(behind(t, open, answering("/auth/", http.StatusForbidden, "unknown user!")), open.GRPCAddr())
	o.Address.User, o.Address.Password = "app", "app-pass"
	expect(t, examine(t, o), "login", doctor.Note, "unknown user")
}

// TestServicesAreReadAsClientsDo: the lists for administrators are closed, have pages, and lack namespaces.
func TestServicesAreReadAsClientsDo(t *testing.T) {
	t.Parallel()
	g, server := NewWithT(t), shop(t, refserver.WithLine(behaviour.Line30))
	for i := range 520 {
		g.Expect(server.Register(fmt.Sprint("service-", i), "10.0.0.1", 80)).To(Succeed())
	}
	g.Expect(server.Register("pay", "172.17.0.2", 80, refserver.InNamespace("stage"))).To(Succeed())
	o := optionsFor(server)
	for _, o.Service = range []api.Service{{Name: "orders", Namespace: "8f1a"}, {Name: "service-519"}, {Name: "service-99"}} {
		expectNoProblem(t, examine(t, o))
	}
	o.Service = api.Service{Name: "pay", Namespace: "stage"}
	expect(t, examine(t, o), "namespace", doctor.Note, "console")
	expect(t, examine(t, o), "local-address", doctor.Note, "172.17.0.2:80")

	o.Address.URL = behind(t, server, answering("/v3/admin/", http.StatusForbidden, "{}"))
	o.Service = api.Service{Name: "Orders", Namespace: "8f1a"}
	expect(t, examine(t, o), "no-instances", doctor.Problem, "Similar: orders (")
	o.Service = api.Service{Name: "service-7", Group: "shop"}
	expect(t, examine(t, o), "other-place", doctor.Problem, "service-7 (group DEFAULT_GROUP")
}

func TestConfigurations(t *testing.T) {
	t.Parallel()
	for _, line := range []behaviour.Line{behaviour.Line20, behaviour.Line25, behaviour.Line32} {
		o := optionsFor(shop(t, refserver.WithLine(line)))
		look := func(c api.Config) *doctor.Report {
			o.Config = c
			return examine(t, o)
		}
		expectNoProblem(t, look(api.Config{Namespace: "8f1a", DataID: "orders.yaml"}))
		expectNoProblem(t, look(api.Config{DataID: "common.properties"}))
		expect(t, look(api.Config{DataID: "orders.yaml"}), "other-place", doctor.Problem, "namespace 8f1a")
		expect(t, look(api.Config{Namespace: "8f1a", DataID: "db.yaml"}), "other-place", doctor.Problem, "group shared")
		expect(t, look(api.Config{Namespace: "8f1a", DataID: "orders.yml"}), "similar-config", doctor.Problem, `"orders.yaml"`)
		expect(t, look(api.Config{DataID: "bills.yaml"}), "no-config", doctor.Problem, "bills.yaml")
		expect(t, look(api.Config{DataID: "a b"}), "invalid-name", doctor.Problem, "a b")
		expect(t, look(api.Config{Namespace: "8f1a", Group: "shared", DataID: "db.yaml"}), "config-content", doctor.Note, "db.yaml:1")
		expect(t, look(api.Config{DataID: "job.yaml"}), "config-content", doctor.Note, "job.ip=")
		if line == behaviour.Line20 {
			o.Client = "3.0.1"
			expect(t, look(api.Config{DataID: "common.properties"}), "public-namespace", doctor.Problem, "empty namespace")
		}
	}
}

func TestConfigurationThatIsOnlyInTheDatabase(t *testing.T) {
	t.Parallel()
	server := shop(t)
	notServed := answering("/v1/cs/configs", http.StatusNotFound, "config data not exist")
	o := at(behind(t, server, func(w http.ResponseWriter, r *http.Request) bool {
		return !r.URL.Query().Has("search") && notServed(w, r)
	}), "")
	o.Client, o.Config.DataID = "1", "common.properties"
	expect(t, examine(t, o), "config-not-served", doctor.Problem, "Administrators see it")
}

func TestLongPolls(t *testing.T) {
	t.Parallel()
	server := shop(t, refserver.WithLine(behaviour.Line14))
	o := at(behind(t, server, answering("/listener", http.StatusGatewayTimeout, "Gateway Time-out")), "")
	o.Config.DataID = "common.properties"
	expect(t, examine(t, o), "long-poll", doctor.Problem, "504")
	o.Address.URL = behind(t, server, answering("/listener", http.StatusOK, ""))
	expect(t, examine(t, o), "long-poll", doctor.Problem, "200")
	o.Address.URL = server.Addr()
	r := examine(t, o)
	expectNoProblem(t, r)
	NewWithT(t).Expect(r.Examined).To(ContainElement("long poll of 10s"))
}

func TestClusters(t *testing.T) {
	t.Parallel()
	const list = `{"code":200,"data":[{"address":"10.0.0.1:8848","state":"UP","extendInfo":{"version":"2.0.3",` +
		`"raftMetaData":{"metaDataMap":{"naming_persistent_service":{"term":3%s}}}}}%s]}`
	const leader, old = `,"leader":"10.0.0.1:7848"`, `,{"address":"10.0.0.2:8848","state":"UP","extendInfo":{"version":"1.4.1"}}`
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line20))
	with := func(members, metrics string) *doctor.Report {
		nodes, mode := answering("/cluster/node", http.StatusOK, members), answering("/upgrade/ops/metrics", http.StatusOK, metrics)
		address := behind(t, server, func(w http.ResponseWriter, r *http.Request) bool { return nodes(w, r) || mode(w, r) })
		return examine(t, at(address, server.GRPCAddr()))
	}
	expectNoProblem(t, with(fmt.Sprintf(list, leader, ""), "{}"))
	expect(t, with(fmt.Sprintf(list, "", ""), "{}"), "raft-leader", doctor.Problem, "naming_persistent_service has no leader")
	expect(t, with(fmt.Sprintf(list, leader, old), `{"upgraded":false}`), "upgrade-mode", doctor.Note, "of 1.x: 10.0.0.2:8848")

	first, second := shop(t), refserver.RunT(t)
	o := at(first.Addr()+","+second.Addr(), "")
	o.Client, o.Service = "1", api.Service{Name: "orders", Namespace: "8f1a"}
	NewWithT(t).Expect(examine(t, o).Text()).To(And(
		ContainSubstring("problem  The servers of the list are not one cluster"),
		ContainSubstring("problem  "+second.Addr()+": The service has no instances")))
}

func TestCertificateThatEndsSoon(t *testing.T) {
	t.Parallel()
	ca := testcert.New(t)
	config := ca.Server(testcert.Options{Names: []string{"nacos.test"}, NotAfter: time.Now().Add(time.Hour)}).ServerConfig(nil)
	o := at("https://"+refserver.RunT(t, refserver.WithHTTPS(config)).Addr(), "")
	o.Client, o.Address.TLS = "1", fixtures.TLS{CACert: ca.File, ServerName: "nacos.test"}
	expect(t, examine(t, o), "certificate", doctor.Note, "valid until")
	o.Address.TLS.ServerName = "other.test"
	expect(t, examine(t, o), "tls", doctor.Problem, "another name")
}

func TestReportSaysWhatItDoesNotKnow(t *testing.T) {
	t.Parallel()
	r := examine(t, optionsFor(refserver.RunT(t)))
	g := NewWithT(t)
	g.Expect(r.Text()).To(MatchRegexp(`not examined: .*--service.*--data-id.*--hold`))
	g.Expect(r.KnownDefects).To(And(Not(BeEmpty()), HaveEach(HaveField("Remedy", Not(BeEmpty())))))
}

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
		starter   = "spring-cloud-starter-alibaba-nacos-config"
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
			files: []string{"src/main/resources/bootstrap.yml", common + config, "build.gradle", "'" + starter + ":2021.0.4.0'"},
			id:    "app-dependency", level: doctor.Note, evidence: "spring-cloud-starter-bootstrap",
		},
		"a release without bootstrap": {
			files: []string{"src/main/resources/bootstrap.yml", common + config, "pom.xml",
				"<sca>2023.0.1.3</sca><artifactId>" + starter + "</artifactId>\n<version>${sca}</version>"},
			id: "app-import", level: doctor.Note, evidence: "2023.0.1.3",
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
