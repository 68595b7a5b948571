package doctor_test

import (
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

// forwarded returns the address of a TCP tunnel to a port.
func forwarded(t *testing.T, address string) string {
	proxy, err := wire.StartProxy(address, nil)
	NewWithT(t).Expect(err).To(Succeed())
	t.Cleanup(proxy.Close)
	return proxy.Address()
}

// inTurn sends each request to the next of the servers, as a load balancer does.
func inTurn(addresses ...string) func(http.ResponseWriter, *http.Request) bool {
	var requests atomic.Int64
	return func(w http.ResponseWriter, r *http.Request) bool {
		next := addresses[int(requests.Add(1))%len(addresses)]
		httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: next}).ServeHTTP(w, r)
		return true
	}
}

func TestATunnelToTheMainPortAlone(t *testing.T) {
	t.Parallel()
	for _, line := range []behaviour.Line{behaviour.Line20, behaviour.Line25, behaviour.Line32} {
		server := refserver.RunT(t, refserver.WithLine(line))
		_, port, _ := net.SplitHostPort(server.Addr())
		own, _ := strconv.Atoi(port)
		closed := testenv.ClosedAddress(t)
		_, local, _ := net.SplitHostPort(closed)
		r := examine(t, at(forwarded(t, server.Addr()), closed))
		expect(t, r, "grpc-port", doctor.Problem, "refused")
		NewWithT(t).Expect(r.Findings[0].Next).To(And(
			ContainSubstring("port-forward"), ContainSubstring("%s:%d", local, own+wire.GRPCOffset), Not(ContainSubstring("firewall"))))
	}
}

func TestHealthyDeploymentsHaveNoProblem(t *testing.T) {
	t.Parallel()
	const byName = `{"code":200,"data":[{"address":"nacos-0.nacos-hs:8848","state":"UP"},{"address":"nacos-1.nacos-hs:8848","state":"UP"}]}`
	single := refserver.RunT(t)
	nodes := refserver.RunCluster(t, 3)
	var asked atomic.Int64
	losingRequests := func(w http.ResponseWriter, r *http.Request) bool {
		return strings.HasSuffix(r.URL.Path, "/self") && asked.Add(1)%4 == 0 && answering("/", http.StatusBadGateway, "")(w, r)
	}
	for name, o := range map[string]doctor.Options{
		"a tunnel":                    at(forwarded(t, single.Addr()), forwarded(t, single.GRPCAddr())),
		"a tunnel to a node":          at(forwarded(t, nodes.Node(1).Addr()), forwarded(t, nodes.Node(1).GRPCAddr())),
		"a load balancer":             at(behind(t, single, inTurn(nodes.Addrs()...)), forwarded(t, nodes.Node(2).GRPCAddr())),
		"members by name":             at(behind(t, single, answering("/cluster/node", http.StatusOK, byName)), single.GRPCAddr()),
		"a proxy that loses requests": at(behind(t, single, losingRequests), single.GRPCAddr()),
	} {
		t.Run(name, func(t *testing.T) { expectNoProblem(t, examine(t, o)) })
	}
}

func TestSingleServersBehindOneAddress(t *testing.T) {
	t.Parallel()
	first, second := refserver.RunT(t), refserver.RunT(t)
	r := examine(t, at(behind(t, first, inTurn(first.Addr(), second.Addr())), first.GRPCAddr()))
	expect(t, r, "load-balancer", doctor.Problem, "list only themselves")
}

func TestDataOfTestsIsNotThatOfTheUser(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	const ofTest = "tck-literal-0a1b2c3dad44"
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line20))
	registerServiceOverGRPC(t, server, "", ofTest)
	g.Expect(server.Register("orders", "10.0.0.1", 80, refserver.InGroup("tck-group-0a1b2c3dad44"))).To(Succeed())
	o := optionsFor(server)
	g.Expect(examine(t, o).Findings).To(BeEmpty())
	o.Service.Name = "orders"
	expect(t, examine(t, o), "no-instances", doctor.Problem, "")
	o.Service.Name = ofTest
	g.Expect(examine(t, o).Findings).To(ContainElement(HaveField("ID", "empty-namespace")), "the user has asked for it")
}

func TestDefectsOfClustersDoNotConcernASingleServer(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	ofClusters := ContainElement(HaveField("ID", "cas-loser-served"))
	g.Expect(examine(t, optionsFor(refserver.RunT(t))).KnownDefects).To(And(Not(BeEmpty()), Not(ofClusters)))
	g.Expect(examine(t, optionsFor(refserver.RunCluster(t, 3).Node(0))).KnownDefects).To(ofClusters)
}
