package doctor_test

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/anypb"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

func examine(t *testing.T, o doctor.Options) *doctor.Report {
	t.Helper()
	r, err := doctor.Examine(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func at(url, grpc string) doctor.Options {
	return doctor.Options{Address: fixtures.Address{URL: url, GRPC: grpc}}
}

func TestAnotherContextPathGetsANoteAboutThePythonSDK(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr(), Path: "/nacos"})
	front := httptest.NewServer(http.StripPrefix("/registry", proxy))
	defer front.Close()
	isAboutPython := func(f doctor.Finding) bool { return strings.Contains(f.Title, "Python") }
	o := optionsFor(server)
	o.Address.User = "nacos"
	o.Address.Password = "secret"
	if r := examine(t, o); slices.ContainsFunc(r.Findings, isAboutPython) {
		t.Errorf("expected no such note below /nacos, found %+v", r.Findings)
	}
	o.Address.URL = front.URL + "/registry"
	expect(t, examine(t, o), "client-version", doctor.Note, "the server answers below /registry")
	o.Client = "2.5.1"
	if r := examine(t, o); slices.ContainsFunc(r.Findings, isAboutPython) {
		t.Errorf("expected no such note for a Java client, found %+v", r.Findings)
	}
}

func TestOldStartersForSpringBootIgnoreTheContextPath(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr(), Path: "/nacos"})
	front := httptest.NewServer(http.StripPrefix("/registry", proxy))
	defer front.Close()
	with := func(version string) *doctor.Report {
		o := at("", server.GRPCAddr())
		o.App = application(t, "pom.xml", pomWith("", "", "com.alibaba.boot:nacos-config-spring-boot-starter:"+version),
			"src/main/resources/application.yml",
			"nacos.config: {server-addr: '"+front.Listener.Addr().String()+"', context-path: /registry, username: nacos, password: secret}")
		return examine(t, o)
	}
	expectIncomplete(t, with("0.2.10"), "client-version", "not below /registry")
	if r := with("0.3.0-RC"); len(r.Findings) > 0 {
		t.Errorf("expected no finding, also none about Python, found %+v", r.Findings)
	}
}

// expect looks for one finding, and for nothing else that is a problem.
func expect(t *testing.T, r *doctor.Report, id string, level doctor.Level, evidence string) {
	t.Helper()
	i := slices.IndexFunc(r.Findings, func(f doctor.Finding) bool { return f.ID == id })
	if i < 0 {
		t.Fatalf("expected the finding %s, found %+v", id, r.Findings)
	}
	if f := r.Findings[i]; f.Level != level || !strings.Contains(f.Evidence, evidence) || f.Next == "" || f.Title == "" {
		t.Errorf("expected a %s with the evidence %q and a next step, found %+v", level, evidence, f)
	}
	for _, f := range r.Findings {
		if f.ID != id && f.Level == doctor.Problem {
			t.Errorf("expected no other problem, found %+v", f)
		}
	}
}

func TestHealthyServers(t *testing.T) {
	for _, line := range behaviour.Lines() {
		t.Run(string(line), func(t *testing.T) {
			t.Parallel()
			server := refserver.RunT(t, refserver.WithLine(line))
			if err := server.Register("orders", "10.0.0.1", 8080); err != nil {
				t.Fatal(err)
			}
			o := at(server.Addr(), server.GRPCAddr())
			o.Service.Name = "orders"
			if r := examine(t, o); r.HasProblem() || r.Line != string(line) || !strings.Contains(r.Text(), "service orders over") {
				t.Errorf("expected no problem on line %s, found %+v", line, r)
			}
		})
	}
}

func TestVersionsOfClients(t *testing.T) {
	t.Parallel()
	old := refserver.RunT(t, refserver.WithLine(behaviour.Line14))
	o := at(old.Addr(), "")
	expect(t, examine(t, o), "client-version", doctor.Note, "1.4.8")
	o.Client = "2.3.0"
	expect(t, examine(t, o), "client-version", doctor.Problem, "1.4.8")

	newest := refserver.RunT(t, refserver.WithLine(behaviour.Line32))
	o = at(newest.Addr(), newest.GRPCAddr())
	o.Client = "1.4.2"
	expect(t, examine(t, o), "client-version", doctor.Problem, "/v1/ns/instance/list answered 501")

	if _, err := doctor.Examine(t.Context(), doctor.Options{Address: o.Address, Client: "latest"}); err == nil {
		t.Error("expected an error for a client without a version")
	}
}

func TestMainPort(t *testing.T) {
	t.Parallel()
	expect(t, examine(t, at(testenv.ClosedAddress(t), "")), "main-port", doctor.Problem, "connection refused")

	starting := refserver.RunT(t, refserver.WithStartupDelay(time.Hour))
	r := examine(t, at(starting.Addr(), starting.GRPCAddr()))
	expect(t, r, "main-port", doctor.Problem, "answered 503")
	if r.Findings[0].Title != "The server is not ready." || !strings.HasPrefix(r.Findings[0].Next, "Wait until it has started") {
		t.Errorf("expected that the server is starting, found %+v", r.Findings[0])
	}

	guarded := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	o := at(guarded.Addr(), guarded.GRPCAddr())
	r = examine(t, o)
	expect(t, r, "login", doctor.Problem, "403")
	if !strings.Contains(r.Findings[0].Next, "--user") {
		t.Errorf("expected to be told to log in, found %+v", r.Findings[0])
	}
	o.Address.User, o.Address.Password = "nacos", "secret"
	if r := examine(t, o); r.HasProblem() {
		t.Errorf("expected no problem after a login, found %+v", r.Findings)
	}
}

// port is a gRPC port behind a proxy, or of a server with a fault.
type port struct {
	grpcpb.UnimplementedRequestServer
	grpcpb.UnimplementedBiRequestStreamServer
	id func() string
	// health answers a HealthCheckRequest, stream serves the long connection.
	health any
	stream func(grpc.BidiStreamingServer[grpcpb.Payload, grpcpb.Payload]) error
}

func (p *port) Request(_ context.Context, in *grpcpb.Payload) (*grpcpb.Payload, error) {
	var answer any
	switch in.GetMetadata().GetType() {
	case "ServerCheckRequest":
		answer = wire.ServerCheckResponse{Response: wire.Response{ResultCode: wire.CodeSuccess, Success: true}, ConnectionID: wire.Text(p.id())}
	case "HealthCheckRequest":
		answer = p.health
	case "ServiceQueryRequest":
		return &grpcpb.Payload{
			Metadata: &grpcpb.Metadata{Type: "QueryServiceResponse"}, Body: &anypb.Any{Value: []byte(`{"serviceInfo":{"hosts":[]}}`)},
		}, nil
	default:
		answer = wire.ServiceListResponse{Response: wire.Response{ResultCode: wire.CodeSuccess, Success: true}}
	}
	return wire.Encode(answer, "", nil)
}

func (p *port) RequestBiStream(stream grpc.BidiStreamingServer[grpcpb.Payload, grpcpb.Payload]) error {
	if p.stream == nil {
		return p.UnimplementedBiRequestStreamServer.RequestBiStream(stream)
	}
	return p.stream(stream)
}

func open(stream grpc.BidiStreamingServer[grpcpb.Payload, grpcpb.Payload]) error {
	<-stream.Context().Done()
	return nil
}

func TestLongConnections(t *testing.T) {
	t.Parallel()
	healthy := wire.HealthCheckResponse{Response: wire.Response{ResultCode: wire.CodeSuccess, Success: true}}
	closedWhenIdle := func(grpc.BidiStreamingServer[grpcpb.Payload, grpcpb.Payload]) error {
		time.Sleep(3 * time.Second) // the time limit of the proxy
		return nil
	}
	unregistered := wire.ErrorResponse{Response: wire.Response{
		ResultCode: wire.CodeFail, ErrorCode: wire.CodeUnregistered, Message: new(wire.Text("Connection is unregistered.")),
	}}
	var count atomic.Int32
	next := func() string { return string('a' + count.Add(1)) }
	server := refserver.RunT(t)
	for _, c := range []struct {
		name     string
		port     *port
		id       string
		evidence string
	}{
		// The stream can end before or after the set-up is sent, so the error differs.
		{"a proxy forwards only single requests", &port{id: next, health: unregistered}, "long-connection", "stream"},
		{
			"a proxy sends all clients over one connection", &port{id: func() string { return "1" }, health: healthy, stream: open},
			"shared-connection", "same id",
		},
		{"requests reach different servers", &port{id: next, health: unregistered, stream: open}, "unregistered", "Connection is unregistered"},
		{"an idle connection is closed", &port{id: next, health: healthy, stream: closedWhenIdle}, "long-connection", "ended after"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			s := grpc.NewServer()
			grpcpb.RegisterRequestServer(s, c.port)
			grpcpb.RegisterBiRequestStreamServer(s, c.port)
			go s.Serve(l)
			defer s.Stop()
			o := at(server.Addr(), l.Addr().String())
			o.Hold = 20 * time.Second
			if c.id != "long-connection" {
				o.Hold = 0
			}
			expect(t, examine(t, o), c.id, doctor.Problem, c.evidence)
		})
	}
	expect(t, examine(t, at(server.Addr(), testenv.ClosedAddress(t))), "grpc-port", doctor.Problem, "connection refused")
	expect(t, examine(t, at(server.Addr(), server.Addr())), "grpc-port", doctor.Problem, "")
}

func TestConnectionLimit(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithConnectionLimits(refserver.ConnectionLimits{Total: 1}))
	expect(t, examine(t, at(server.Addr(), server.GRPCAddr())), "connection-limit", doctor.Problem, "closed a connection")
}

func TestClock(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	proxy.ModifyResponse = func(r *http.Response) error {
		r.Header.Set("Date", time.Now().Add(-time.Hour).UTC().Format(http.TimeFormat))
		return nil
	}
	front := httptest.NewServer(proxy)
	defer front.Close()
	r := examine(t, at(front.URL, server.GRPCAddr()))
	expect(t, r, "clock", doctor.Problem, "there and")
}

func TestServicesThatClientsDoNotSee(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithSeed(seed.Seed{
		Namespaces: []seed.Namespace{{ID: "8f1a", Name: "dev"}},
		Services:   []seed.Service{{Namespace: "8f1a", Group: "shop", Name: "orders", Ephemeral: true, ProtectThreshold: 0.5}},
	}))
	// The server's clock also runs in real time, so with the default timeout a slow test would lose the unhealthy instance.
	staysForAnHour := refserver.WithMetadata(map[string]string{"preserved.ip.delete.timeout": "3600000"})
	err := server.Register("orders", "10.0.0.1", 8080, refserver.InGroup("shop"), refserver.InNamespace("8f1a"), staysForAnHour)
	if err != nil {
		t.Fatal(err)
	}
	look := func(s api.Service) *doctor.Report {
		o := at(server.Addr(), server.GRPCAddr())
		o.Service = s
		return examine(t, o)
	}
	for _, s := range []api.Service{{Name: "orders"}, {Name: "shop@@orders"}, {Name: "orders", Namespace: "8f1a"}} {
		expect(t, look(s), "other-place", doctor.Problem, "orders (group shop, namespace 8f1a)")
	}
	expect(t, look(api.Service{Name: "bills"}), "no-instances", doctor.Problem, "bills (group DEFAULT_GROUP, namespace public)")
	if r := look(api.Service{Name: "shop@@orders", Namespace: "8f1a"}); r.HasProblem() {
		t.Errorf("expected no problem, found %+v", r.Findings)
	}
	named := look(api.Service{Name: "orders", Group: "shop", Namespace: "dev"})
	if len(named.Findings) == 0 || named.Findings[0].ID != "namespace" || !strings.Contains(named.Findings[0].Next, "the id 8f1a") {
		t.Errorf("expected the id of the namespace, found %+v", named.Findings)
	}

	server.StopBeats("orders", "10.0.0.1", 8080, refserver.InGroup("shop"), refserver.InNamespace("8f1a"))
	server.Advance(22 * time.Second) // 15 s without beats, up to 5 s until the next check, and the delay of lists
	expect(t, look(api.Service{}), "protection-threshold", doctor.Problem, "orders (group shop, namespace 8f1a)")
	expect(t, look(api.Service{Name: "orders", Group: "shop", Namespace: "8f1a"}), "protection-threshold", doctor.Problem, "0 of them healthy")
}

func TestEmptyNamespace(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line20))
	registerOverGRPC(t, server, "")
	expect(t, examine(t, at(server.Addr(), server.GRPCAddr())), "empty-namespace", doctor.Problem, "orders")
}

func TestRepeatedAddress(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	if err := server.Register("orders", "10.0.0.1", 80, refserver.WithWeight(2)); err != nil {
		t.Fatal(err)
	}
	registerOverGRPC(t, server, "public")
	o := at(server.Addr(), server.GRPCAddr())
	o.Service.Name = "orders"
	expect(t, examine(t, o), "repeated-address", doctor.Note, "Two clients")
}

// registerOverGRPC registers the instance 10.0.0.1:80 of the service orders until the end of the test.
func registerOverGRPC(t *testing.T, server *refserver.Server, namespace wire.Text) {
	t.Helper()
	registerServiceOverGRPC(t, server, namespace, "orders")
}

func registerServiceOverGRPC(t *testing.T, server *refserver.Server, namespace, name wire.Text) {
	t.Helper()
	conn, err := wire.DialGRPC(t.Context(), wire.GRPCOptions{Address: server.GRPCAddr()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	if err := conn.OpenStream(); err != nil {
		t.Fatal(err)
	}
	if err := conn.Send(wire.ConnectionSetupRequest{ClientIdentity: wire.ClientIdentity{
		Request: wire.NewRequest(wire.ModuleInternal), ClientVersion: new(wire.Text("2.0.4")), Labels: map[string]wire.Text{"module": "naming"},
	}}); err != nil {
		t.Fatal(err)
	}
	register := wire.InstanceRequest{
		Request:    wire.NewRequest(wire.ModuleNaming),
		ServiceRef: wire.ServiceRef{Namespace: &namespace, ServiceName: &name, GroupName: new(wire.Text("DEFAULT_GROUP"))},
		Type:       new(wire.Text(wire.VerbRegister)), Instance: new(api.Instance{IP: "10.0.0.1", Port: 80}.Payload()),
	}
	// The server registers a connection a moment after its set-up, and refuses requests until then.
	accepted := poll.Until(t.Context(), time.Minute, time.Millisecond, func() bool {
		x := conn.Request(t.Context(), register)
		var answer wire.Response
		if err := json.Unmarshal([]byte(x.Body), &answer); err != nil {
			t.Fatalf("register: %+v", x)
		}
		return answer.ErrorCode != wire.CodeUnregistered
	})
	if !accepted {
		t.Fatal("expected the server to register the connection within a minute")
	}
}
