package until_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var (
	orders = api.Service{Name: "orders"}
	first  = api.Instance{Service: orders, IP: "127.0.0.2", Port: 1}
	second = api.Instance{Service: orders, IP: "127.0.0.2", Port: 2}
)

// list returns a list of the service in which the instances are healthy and have the weight 2.
func list(service string, instances ...api.Instance) api.Answer {
	hosts := []map[string]any{}
	for _, i := range instances {
		hosts = append(hosts, map[string]any{"ip": i.IP, "port": i.Port, "weight": 2, "healthy": true})
	}
	body, _ := json.Marshal(map[string]any{"name": service, "hosts": hosts}) // texts and numbers can be encoded
	return api.Answer{Status: http.StatusOK, Body: string(body)}
}

func answering(a api.Answer) until.Reader {
	return func(string, api.Service, ...string) api.Answer { return a }
}

type pushes []api.Answer

func (p pushes) Pushes() []api.Answer { return p }

func TestConditions(t *testing.T) {
	empty := list("orders")
	one := list("orders", first)
	both := list("orders", first, second)
	failure := api.Answer{Status: http.StatusInternalServerError}
	never := func() bool { return false }
	tests := []struct {
		name      string
		condition until.Condition
		want      bool
	}{
		{"all listed", until.Listed(answering(both), first, second), true},
		{"one not listed", until.Listed(answering(one), first, second), false},
		{"all gone", until.Gone(answering(empty), first, second), true},
		{"one not gone", until.Gone(answering(one), second, first), false},
		{"an error is no removal", until.Gone(answering(failure), first), false},
		{"new weight", until.ListedWith(answering(one), first, until.Weight(2)), true},
		{"old weight", until.ListedWith(answering(one), first, until.Weight(3)), false},
		{"a missing instance is not unhealthy", until.ListedWith(answering(empty), first, until.Unhealthy), false},
		{"only these", until.ListedOnly(answering(both), orders, second, first), true},
		{"one too many", until.ListedOnly(answering(both), orders, first), false},
		{"an address once in place of twice", until.ListedOnly(answering(one), orders, first, first), false},
		{"an error is no empty list", until.ListedOnly(answering(failure), orders), false},

		{"no push", until.Pushed(pushes{}, first), false},
		{"pushed", until.Pushed(pushes{empty, one, list("other")}, first), true},
		{"pushed with the group in the name", until.Pushed(pushes{list("group@@orders", first)}, first), true},
		{"pushed for another service", until.Pushed(pushes{list("other", first)}, first), false},
		{"weight pushed", until.PushedWith(pushes{one}, first, until.Weight(2)), true},
		{"weight only in an earlier push", until.PushedWith(pushes{one, empty}, first, until.Weight(2)), false},
		{"removal pushed", until.RemovalPushed(pushes{one, empty}, first), true},
		{"removal not pushed yet", until.RemovalPushed(pushes{empty, one}, first), false},
		{"a push before the registration is no removal", until.RemovalPushed(pushes{empty}, first), false},

		{"refused write", until.RefusedOr(failure, never), true},
		{"accepted write", until.RefusedOr(api.Answer{Status: http.StatusOK, Body: "ok"}, never), false},
		{"an unanswered write may take effect", until.RefusedOr(api.Answer{Err: "timeout"}, never), false},
	}
	for _, test := range tests {
		if found := test.condition(); found != test.want {
			t.Errorf("%s: expected %t, found %t", test.name, test.want, found)
		}
	}
}

func TestEachListIsReadOnceWithItsCluster(t *testing.T) {
	var reads [][]string
	read := func(_ string, _ api.Service, clusters ...string) api.Answer {
		reads = append(reads, clusters)
		return list("orders", first, second)
	}
	until.Listed(read, first, second, first.With("clusterName", "east"))()
	if want := [][]string{nil, {"east"}}; !slices.EqualFunc(reads, want, slices.Equal) {
		t.Errorf("expected reads of the clusters %q, found %q", want, reads)
	}
}

// TestConditionsOfAdministrators proves that each condition is false before its write, and true after it.
func TestConditionsOfAdministrators(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		unrecorded := engine.NewRecorder("until", time.Now(), func(reports.Event) {})
		err = client.Run(t.Context(), source.Target(), unrecorded, api.V1, func(s *client.Session) {
			expectChange := func(name string, condition until.Condition, write func()) {
				before := condition()
				write()
				s.AwaitVisible(condition)
				if after := condition(); before || !after {
					t.Errorf("%s: expected false and then true, found %t and %t", name, before, after)
				}
			}
			service := s.NewServiceIn("public", "until")
			disabled := s.NewInstance(s.NewService("disabled")).With("enabled", "false")
			update := s.API.UpdateService(service, map[string]string{"protectThreshold": "0.5"})
			c := s.Connect("a")
			overV2 := s.Over(api.V2).Connect("b") // v1 cannot read clients
			expectChange("Registered", until.Registered(s, disabled), func() { s.Register("write", disabled) })
			expectChange("ServicesListed", until.ServicesListed(s, service), func() { s.CreateService("write", service, nil) })
			expectChange("Threshold", until.Threshold(s, service, 0.5), func() { s.Send("write", update) })
			expectChange("Subscribers", until.Subscribers(s, service, 1), func() { c.Subscribe("write", service, true) })
			expectChange("Disconnected", until.Disconnected(overV2), overV2.Close)
			expectChange("ServiceDeleted", until.ServiceDeleted(s, service), func() { s.Send("write", s.API.DeleteService(service)) })
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}
