package refserver_test

import (
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/wrk"
	"github.com/nacos-tck/nacos-tck/wire"
)

// BenchmarkWrk measures the reads per second that wrk gets from the reference server, from a bare net/http server that sends the
// same bytes, and from r-nacos. The servers take turns of a second.
func BenchmarkWrk(b *testing.B) {
	wrk.Require(b)
	ours := startChild(b, reference)
	rivals := rival(b)
	fillForReads(b, ours.http)
	for _, server := range rivals {
		fillForReads(b, server.http)
	}
	for _, read := range []struct {
		name    string
		request wire.HTTPRequest
	}{{"list", listOfTen}, {"configuration", smallConfig}} {
		b.Run(read.name, func(b *testing.B) {
			bare := startChild(b, bareHTTP, answersVariable+"="+answerOf(b, client(b, ours.http), read.request))
			servers := []rated{{name: "ours", http: ours.http, cpu: ours.cpu}, {name: bareName, http: bare.http, cpu: bare.cpu}}
			compareUnderWrk(b, append(servers, rivals...), read.request)
		})
	}
}

const bareName = "bare"

var (
	listOfTen   = wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/ns/instance/list", Query: url.Values{"serviceName": {"ten"}}}
	smallConfig = wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/cs/configs", Query: url.Values{"dataId": {"a"}, "group": {"G"}}}
)

// fillForReads creates what listOfTen and smallConfig read.
func fillForReads(b *testing.B, address string) {
	b.Helper()
	c := client(b, address)
	form := url.Values{"dataId": {"a"}, "group": {"G"}, "content": {"timeout=3000"}}
	if x := c.Do(b.Context(), wire.HTTPRequest{Method: http.MethodPost, Path: "/v1/cs/configs", Form: form}); x.Status != http.StatusOK {
		b.Fatalf("%+v", x)
	}
	for c.Do(b.Context(), smallConfig).Status != http.StatusOK {
		time.Sleep(time.Millisecond)
	}
	registerTen(b, c)
}

// compareUnderWrk reports the medians of all turns, and those of the ratios of the first server to each other one.
func compareUnderWrk(b *testing.B, servers []rated, request wire.HTTPRequest) {
	b.Helper()
	rates := make([][]float64, len(servers))
	costs := make([][]float64, len(servers))
	for b.Loop() {
		for i, server := range servers {
			if server.name != bareName {
				registerTen(b, client(b, server.http)) // without heartbeats, the instances would expire
			}
			before := server.cpu()
			result := wrk.Run(b, "http://"+server.http+"/nacos"+request.Path+"?"+request.Query.Encode())
			rates[i] = append(rates[i], result.Rate)
			costs[i] = append(costs[i], (server.cpu()-before)/result.Requests)
		}
	}
	b.ReportMetric(0, "ns/op")
	for i, server := range servers {
		b.ReportMetric(wrk.Median(rates[i]), "1/s-"+server.name)
		b.ReportMetric(wrk.Median(costs[i]), "ns-CPU/"+server.name)
		if i > 0 {
			b.ReportMetric(wrk.MedianRatio(rates[0], rates[i]), "ratio/"+server.name)
		}
	}
	b.ReportMetric(0.9, "min:ratio/"+bareName)
}
