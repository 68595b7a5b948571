package client

import (
	"context"
	"encoding/json"
	"net"
	"net/netip"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// LibraryFact is the name of the event with the version of the client library that a scenario uses.
const LibraryFact = "client library"

// Application is a program that uses the client library of the run. Its connections go through a proxy.
type Application struct {
	session *Session
	name    string
	proxies []*wire.Proxy
	client  fixtures.SDKClient // nil in a rehearsal
	pushes  pushLog
}

// StartApplication starts an application. Its name is the prefix of the events that it records.
func (s *Session) StartApplication(name string) *Application {
	a := &Application{session: s, name: name}
	if s.rehearsal != nil {
		s.rehearsal.require(api.GRPC.Client)
		s.rehearsal.plan.UsesSDK = true
		return a
	}
	s.Require(s.target.SDK != nil, "a client library is needed")
	behind := *s.target
	behind.Dial = nil // the proxies use it
	behind.HTTP = a.proxy(behind.HTTP, s.target.Dial)
	behind.GRPC = a.proxy(behind.GRPC, s.target.Dial)
	sdk, err := s.target.SDK.Connect(&behind)
	s.Require(err == nil, "a connected client library is needed: %v", err)
	a.client = sdk
	s.Cleanup(func(context.Context) { sdk.Close() })
	s.RecordValue(LibraryFact, s.target.SDK.Version())
	return a
}

// proxy returns the address of a new proxy for the server at the address.
func (a *Application) proxy(address string, dial wire.Dialer) string {
	p, err := wire.StartProxy(address, dial)
	a.session.Require(err == nil, "a proxy is needed: %v", err)
	a.proxies = append(a.proxies, p)
	a.session.Cleanup(func(context.Context) { p.Close() })
	return p.Address()
}

// RequireDefaultPorts ends the scenario if an application that knows only the HTTP port of the server could not connect.
func (s *Session) RequireDefaultPorts() {
	if s.rehearsal != nil {
		return
	}
	s.Require(s.hasDefaultPorts(), "a server whose gRPC port is its HTTP port + %d is needed", wire.GRPCOffset)
}

func (s *Session) hasDefaultPorts() bool {
	host, text, _ := net.SplitHostPort(s.target.HTTP)
	port, _ := strconv.Atoi(text) // targets have valid addresses
	return s.target.GRPC == net.JoinHostPort(host, strconv.Itoa(port+wire.GRPCOffset))
}

// Reset makes the server ask the application to reconnect. The address that it names leads to a proxy, because the library could
// not reach a server with TLS, IPv6 or other ports by itself.
func (a *Application) Reset(name, connectionID string) {
	s, address := a.session, ""
	if a.client != nil {
		proxy := netip.MustParseAddrPort(a.proxy(s.target.GRPC, s.target.GRPCOptions().Dialer()))
		address = netip.AddrPortFrom(proxy.Addr(), proxy.Port()-wire.GRPCOffset).String()
	}
	s.resetClient(name, connectionID, address)
}

// Register registers the instance. It tries again after an error: nacos-sdk-go waits only 0.1 s for the setup of its connection,
// and reconnects if a busy server needs longer.
func (a *Application) Register(i api.Instance) {
	if a.client != nil {
		var err error
		a.session.WatchEvery(time.Second, RequestTimeout, func() bool {
			err = a.client.Register(i)
			return err == nil
		})
		a.session.Require(err == nil, "an application with an instance is needed: %v", err)
	}
	a.session.Mark(a.name + ".registered")
}

// Subscribe subscribes to the service. Every list that the application gets is recorded as "changed".
func (a *Application) Subscribe(service api.Service) {
	if a.client != nil {
		err := a.client.Subscribe(service, a.onChanged)
		a.session.Require(err == nil, "an application with a subscription is needed: %v", err)
	}
	a.session.Mark(a.name + ".subscribed")
}

func (a *Application) onChanged(instances []api.Instance) {
	hosts := []map[string]any{}
	for _, i := range instances {
		hosts = append(hosts, map[string]any{"ip": i.IP, "port": i.Port})
	}
	body, _ := json.Marshal(map[string]any{"hosts": hosts}) // texts and numbers can be encoded
	now := time.Now()
	a.session.rec.Record(reports.KindPush, a.name+".changed", now, now, wire.StreamMessage{Type: "Instances", Body: string(body), At: now})
	a.pushes.add(api.Answer{Type: "Instances", Body: string(body)})
}

// Interrupt makes the server unreachable for the application for d. It records the moments as "interrupted" and "reachable".
func (a *Application) Interrupt(d time.Duration) {
	a.session.Mark(a.name + ".interrupted")
	for _, p := range a.proxies {
		p.Interrupt()
	}
	a.session.Sleep(d)
	for _, p := range a.proxies {
		p.Resume()
	}
	a.session.Mark(a.name + ".reachable")
}
