// Package compat has the examples that the documentation of the first release showed, unchanged: programs that were
// written like them still compile and do the same.
package compat_test

import (
	"net"
	"net/url"
	"strconv"
	"testing"
	"time"

	"github.com/onsi/ginkgo/v2"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
)

func TestDiscovery(t *testing.T) {
	server := refserver.RunT(t) // ready in a millisecond; gRPC on the port + 1000
	client := newNacosClient(t, server.Host(), server.Port())

	client.Register("orders", "10.0.0.1", 8080)
	server.Advance(21 * time.Second) // no beats: unhealthy after 15 s

	for _, instance := range server.Instances(server.Key("orders")) {
		if instance.Healthy {
			t.Errorf("%s is still healthy", instance.IP)
		}
	}
}

func TestAccountsAndConfigurations(t *testing.T) {
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.AuthenticationFor("change-me")),
		refserver.WithSeed(refserver.Seed{Configs: []seed.Config{{DataID: "app.yaml", Content: "port: 8080"}}}))
	server.PutUser("alice", "alices-password", "reader")
	server.PutPermission(accounts.Permission{Role: "reader", Resource: ":*:*", Action: "r"})
	server.PutConfig(config.Publication{Key: server.ConfigKey("app.yaml"), Content: "port: 8081"}) // its listeners hear of it

	if found := server.Configs()[0].Content; found != "port: 8081" {
		t.Errorf("found %q", found)
	}
}

// What the documentation names without an example.
var (
	_ = []refserver.Option{refserver.WithData("dir"), refserver.WithRequestLog(1), refserver.WithConsole(0), refserver.WithPackets(nil)}
	_ = (*refserver.Server).Existing

	_ func(testing.TB, ...refserver.Option) *refserver.Server = func(t testing.TB, o ...refserver.Option) *refserver.Server { return refserver.RunT(t, o...) }
	_ refserver.T                                             = ginkgo.GinkgoTInterface(nil)
	_ func(*refserver.Server) []config.Listening              = (*refserver.Server).ConfigListeners
)

// client stands for the client of whoever reads the documentation.
type client struct {
	t *testing.T
	*wire.HTTPClient
}

func newNacosClient(t *testing.T, host string, port int) client {
	c := wire.NewHTTPClient(wire.HTTPOptions{Address: net.JoinHostPort(host, strconv.Itoa(port)), ContextPath: "/nacos"})
	t.Cleanup(c.Close)
	return client{t, c}
}

func (c client) Register(service, ip string, port int) {
	c.t.Helper()
	x := c.Do(c.t.Context(), wire.HTTPRequest{Method: "POST", Path: "/v1/ns/instance", Form: url.Values{
		"serviceName": {service}, "ip": {ip}, "port": {strconv.Itoa(port)},
	}})
	if x.Status != 200 {
		c.t.Fatalf("register: answered %d %s", x.Status, x.Body)
	}
}
