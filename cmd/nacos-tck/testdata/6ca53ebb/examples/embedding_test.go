package orders_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

func TestCrash(t *testing.T) {
	server := refserver.RunT(t, refserver.WithLine(behaviour.Line30))
	if err := server.Register("orders", "10.0.0.1", 8080); err != nil {
		t.Fatal(err)
	}
	if err := server.StopBeats("orders", "10.0.0.1", 8080); err != nil {
		t.Fatal(err)
	}
	server.Advance(21 * time.Second)
	for _, instance := range server.Instances(server.Key("orders")) {
		if instance.Healthy {
			t.Errorf("%s is still healthy", instance.IP)
		}
	}
}

func TestConfigurations(t *testing.T) {
	server := refserver.RunT(t, refserver.WithSeed(refserver.Seed{
		Configs: []seed.Config{{DataID: "app.yaml", Content: "port: 8080"}},
	}))
	// … your client reads and listens …
	err := server.Apply(refserver.Seed{
		Configs: []seed.Config{{DataID: "app.yaml", Content: "port: 8081"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if content := server.Configs()[0].Content; content != "port: 8081" {
		t.Errorf("found %s", content)
	}
}

func TestUnavailable(t *testing.T) {
	server := refserver.RunT(t)
	registrations := func(r refserver.Request) bool { return r.Operation == "POST /nacos/v1/ns/instance" }
	server.FailNext(2, registrations, refserver.Failure{Status: http.StatusServiceUnavailable, Message: "server is DOWN now"})
	// … your client must try again …
	registerWithRetries(t, server.URL())
	if n := server.RequestCount("POST /nacos/v1/ns/instance"); n != 3 {
		t.Errorf("expected 3 registrations, found %d", n)
	}
}

func TestLogin(t *testing.T) {
	server := refserver.RunT(t,
		refserver.WithAuthentication(refserver.PasswordAuthentication("admin-password")),
		refserver.WithSeed(refserver.Seed{
			Users:       []seed.User{{Name: "alice", Password: "alices-password"}},
			Roles:       []seed.Role{{Role: "reader", User: "alice"}},
			Permissions: []seed.Permission{{Role: "reader", Resource: "*:*:*", Action: "r"}},
		}))
	// … your client logs in as alice …
	if status := publishAs(t, server.URL(), "alice", "alices-password"); status != http.StatusForbidden {
		t.Errorf("alice may only read, but publishing answered %d", status)
	}
}
