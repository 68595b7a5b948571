package cost

import (
	"fmt"
	"net/http"
	"strconv"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/wrk"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const instances = 10

// BenchmarkQuery compares a whole load test of queries over HTTP, which checks and records each answer, with wrk, which asks for
// a list of the same length and checks only the status. Both have the same number of connections to a reference server.
func BenchmarkQuery(b *testing.B) {
	wrk.Require(b)
	address, rpc := start(b, reference)
	server, err := fixtures.Connect(b.Context(), fixtures.Address{URL: address, GRPC: rpc})
	if err != nil {
		b.Fatal(err)
	}
	defer server.Close()
	queries, err := scenario.Parse("queries", fmt.Appendf(nil,
		"description: x\nworkers: %d\nduration: 1s\nservices: 100\ninstances: %d\noperations:\n- {send: query, over: http}\n",
		wrk.Connections, instances))
	if err != nil {
		b.Fatal(err)
	}
	url := registerForWrk(b, server.Target())
	var ours, theirs []float64
	for b.Loop() {
		run, err := bench.Run(b.Context(), bench.Options{Scenario: queries, Source: server})
		if err != nil || run.Total.Failed > 0 {
			b.Fatalf("expected that all queries succeed, found %v, %+v", err, run)
		}
		ours = append(ours, run.Generator.CPU*float64(time.Microsecond))
		result := wrk.Run(b, url)
		theirs = append(theirs, float64(result.CPU)/result.Requests)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(wrk.Median(ours), "ns-CPU/ours")
	b.ReportMetric(wrk.Median(theirs), "ns-CPU/wrk")
	b.ReportMetric(wrk.MedianRatio(ours, theirs), "ratio/wrk")
	b.ReportMetric(2, "max:ratio/wrk")
}

// registerForWrk registers a service like those of a load test, and returns the URL of its list.
func registerForWrk(b *testing.B, server *fixtures.Target) string {
	b.Helper()
	c := wire.NewHTTPClient(server.HTTPOptions())
	defer c.Close()
	service := api.Service{Namespace: server.DefaultNamespace, Group: server.DefaultGroup, Name: "nacos-tck-bench-for-wrk-http-10"}
	for number := range instances {
		i := api.Instance{Service: service, IP: "10.0.1." + strconv.Itoa(100+number), Port: 8080}
		i = i.With("metadata", `{"preserved.heart.beat.timeout":"999000","preserved.ip.delete.timeout":"999000"}`)
		if x := c.Do(b.Context(), api.V1.Register(i).HTTPRequest); x.Status != http.StatusOK {
			b.Fatalf("%+v", x)
		}
	}
	list := api.V1.ListInstances(service)
	return "http://" + server.HTTP + "/nacos" + list.Path + "?" + list.Query.Encode()
}
