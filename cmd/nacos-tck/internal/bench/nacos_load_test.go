package bench

import (
	"maps"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// TestLoadOfNacosBench compares what a server sees with what the source of nacos-group/nacos-bench sends for 20 clients with 3
// instances each and 10 requests per second. One more connection, and two more requests per second, are for reading back.
func TestLoadOfNacosBench(t *testing.T) {
	type seen struct {
		connections, instances, subscriptions int
		// requests are those of the last five seconds.
		requests map[string]int
	}
	for api, want := range map[string]seen{
		"namingReg":       {connections: 21, instances: 55, requests: map[string]int{"InstanceRequest": 55}},
		"namingSubscribe": {connections: 21, instances: 55, subscriptions: 180, requests: map[string]int{"InstanceRequest": 55}},
		"namingQuery":     {connections: 41, instances: 60, requests: map[string]int{"ServiceQueryRequest": 55}},
		"configPub":       {connections: 20, requests: map[string]int{"ConfigPublishRequest": 55}},
		"configGet":       {connections: 20, requests: map[string]int{"ConfigQueryRequest": 55}},
	} {
		o := nacosBenchOptions{
			Mode: "naming", API: api, Rate: 10, Seconds: 11, Clients: 20, Services: 15_000, Instances: 3, Configs: 5, Metadata: 8, Content: 128,
		}
		s, err := o.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		synctest.Test(t, func(t *testing.T) {
			source, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
			if err != nil {
				t.Fatal(err)
			}
			defer source.Close()
			server, found := source.Server(), seen{requests: map[string]int{}}
			r, err := bench.Run(t.Context(), bench.Options{Scenario: s, Source: source, Progress: func(second result.Second) {
				synctest.Wait()
				for operation := range maps.Keys(want.requests) {
					if int(second.End) == 5 || int(second.End) == 10 {
						found.requests[operation] = server.RequestCount(operation) - found.requests[operation]
					}
				}
				if int(second.End) == 10 {
					found.connections, found.instances = len(server.Connections()), instancesOf(server)
					found.subscriptions = server.RequestCount("SubscribeServiceRequest")
				}
			}})
			if err != nil || r.Total.OK != 110 || r.Verdict.Value != result.Valid {
				t.Fatalf("%s: expected 110 answers, found %+v, %v", api, r, err)
			}
			// The last deregistration may be before or after its registration.
			near := found.instances >= want.instances-1 && found.instances <= want.instances+1
			clients := found.connections == want.connections && found.subscriptions == want.subscriptions
			if !near || !clients || !maps.Equal(found.requests, want.requests) {
				t.Errorf("%s: expected %+v, found %+v", api, want, found)
			}
		})
	}
}

// instancesOf counts the instances that are not there to be read back.
func instancesOf(server *refserver.Server) (count int) {
	for _, service := range server.Services() {
		for _, i := range server.Instances(service.Key) {
			if !strings.HasPrefix(i.IP, "10.255.") {
				count++
			}
		}
	}
	return count
}
