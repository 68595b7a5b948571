package doctor_test

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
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

// closing returns the address of a port that closes each connection, after the handshake if it has TLS.
func closing(t *testing.T, config *tls.Config) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			if config != nil {
				_ = tls.Server(conn, config).Handshake()
			}
			conn.Close()
		}
	}()
	return listener.Addr().String()
}

func TestPortWithTLSThatOnlyCloses(t *testing.T) {
	t.Parallel()
	ca := testcert.New(t)
	config := ca.Server(testcert.Options{}).ServerConfig(nil)
	config.ClientAuth = tls.RequestClientCert
	address := closing(t, config)
	expect(t, examine(t, at(address, testenv.ClosedAddress(t))), "tls", doctor.Problem, "expects TLS")
	o := at("https://"+address, testenv.ClosedAddress(t))
	o.Address.TLS.CACert = ca.File
	expect(t, examine(t, o), "tls", doctor.Problem, "client certificate")
}

func TestPermissionForPublicBefore23(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line20), refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	o := at(behind(t, server, answering("/v1/ns/instance/list", http.StatusForbidden, "authorization failed!")), "")
	o.Address.User, o.Address.Password, o.Client = "nacos", "secret", "1"
	expect(t, examine(t, o), "permission", doctor.Problem, "may read configurations")
}

func TestAnotherServerOnTheGRPCPort(t *testing.T) {
	t.Parallel()
	server, empty := shop(t), refserver.RunT(t)
	closed := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	expect(t, examine(t, at(server.Addr(), closed.GRPCAddr())), "grpc-port", doctor.Problem, "The main port serves the client")
	o := at(server.Addr(), empty.GRPCAddr())
	expectIncomplete(t, examine(t, o), "grpc-port", "does not list a connection")
	o.Config.DataID = "common.properties"
	expect(t, examine(t, o), "grpc-port", doctor.Problem, "exists over HTTP")
}

func TestServerWithoutWildcards(t *testing.T) {
	t.Parallel()
	server, nothing := shop(t), answering("/v1/cs/configs", http.StatusOK, `{"totalCount":0,"pageItems":[]}`)
	o := at(behind(t, server, func(w http.ResponseWriter, r *http.Request) bool {
		return strings.Contains(r.URL.Query().Get("dataId"), "*") && nothing(w, r)
	}), server.GRPCAddr())
	o.Config = api.Config{Namespace: "8f1a", DataID: "db.yaml"}
	expect(t, examine(t, o), "other-place", doctor.Problem, "group shared")
	o.Config = api.Config{DataID: "orders.yaml"}
	expect(t, examine(t, o), "other-place", doctor.Problem, "namespace 8f1a")
}

func TestWrongAddresses(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for address, title := range map[string]string{
		server.GRPCAddr():           "The address names a gRPC port",
		server.Addr() + "/registry": "The server has another context path",
		behind(t, server, answering("/", http.StatusBadGateway, "Bad Gateway")):         "A proxy answers, but does not reach the server",
		behind(t, server, answering("/", http.StatusForbidden, "<h1>Forbidden</h1>")):   "Something that does not answer like Nacos",
		behind(t, server, answering("/", http.StatusBadRequest, "<h1>HTTP Status 400")): "The web server of Nacos refuses",
		closing(t, nil): "The port ",
	} {
		o := at(address, server.GRPCAddr())
		o.Client = "1"
		r := examine(t, o)
		expect(t, r, "main-port", doctor.Problem, "")
		NewWithT(t).Expect(r.Findings[0].Title).To(HavePrefix(title))
	}
	onlyGRPC := at(testenv.ClosedAddress(t), server.GRPCAddr())
	onlyGRPC.Client = "2.3.0"
	expect(t, examine(t, onlyGRPC), "main-port", doctor.Note, "refused")
	onlyHTTP := at(server.Addr(), testenv.ClosedAddress(t))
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
	own.Client = "1.4.2"
	expect(t, examine(t, own), "permission", doctor.Problem, "DELETE")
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

	o.Address.URL = behind(t, server, answering("/service/names", http.StatusOK, `{"META-INF/services":{"stage":["DEFAULT_GROUP@@pay"]}}`))
	o.Service = api.Service{Name: "pay"}
	expect(t, examine(t, o), "other-place", doctor.Problem, "namespace stage")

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
	o.Address.URL = behind(t, server, answering("/listener", http.StatusTooManyRequests, ""))
	expect(t, examine(t, o), "rate-limit", doctor.Problem, "429")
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
		`"raftMetaData":{"metaDataMap":{"naming_persistent_service_v2":{"leader":"a"},"naming_service_metadata":{"leader":"a"},` +
		`"naming_instance_metadata":{"leader":"a"},"naming_persistent_service":{"term":3%s}}}}}%s]}`
	const leader, old = `,"leader":"10.0.0.1:7848"`, `,{"address":"10.0.0.2:8848","state":"UP","extendInfo":{"version":"1.4.1"}}`
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line20))
	with := func(members, metrics string) *doctor.Report {
		nodes, mode := answering("/cluster/node", http.StatusOK, members), answering("/upgrade/ops/metrics", http.StatusOK, metrics)
		address := behind(t, server, func(w http.ResponseWriter, r *http.Request) bool { return nodes(w, r) || mode(w, r) })
		return examine(t, at(address, server.GRPCAddr()))
	}
	expectNoProblem(t, with(fmt.Sprintf(list, leader, ""), "{}"))
	expect(t, with(fmt.Sprintf(list, "", ""), "{}"), "raft-leader", doctor.Problem, "naming_persistent_service has no leader")
	expectIncomplete(t, with(strings.Replace(fmt.Sprintf(list, leader, ""), "_v2", "_other", 1), "{}"), "no-answer", "naming_persistent_service_v2")
	const unreadableLog = leader + `,"errMsg":"Error [type=ERROR_TYPE_LOG, status=Status[EIO<1014>: Fail to append log entries]]"`
	expect(t, with(fmt.Sprintf(list, unreadableLog, ""), "{}"), "raft-format", doctor.Problem, "naming_persistent_service at 10.0.0.1:8848")
	newer := strings.Replace(fmt.Sprintf(list, unreadableLog, ""), "2.0.3", "2.2.3", 1)
	expect(t, with(newer, "{}"), "raft-leader", doctor.Problem, "ERROR_TYPE_LOG")
	expect(t, with(strings.Replace(newer, "2.2.3", "2.5.1", 1), "{}"), "raft-format", doctor.Problem, "Compaction number of input keys")
	const down = `,{"address":"10.0.0.2:8848","state":"DOWN"},{"address":"10.0.0.3:8848","state":"DOWN"}`
	NewWithT(t).Expect(with(fmt.Sprintf(list, leader, down), "{}").Findings).To(ContainElement(HaveField("ID", "raft-leader")))
	oneDown := strings.Replace(down, "DOWN", "UP", 1)
	expect(t, with(fmt.Sprintf(list, leader, oneDown), "{}"), "member-state", doctor.Problem, "")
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
