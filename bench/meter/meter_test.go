package meter_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
)

func serve(t *testing.T, pathEnd, body string) *httptest.Server {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, pathEnd) {
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprint(w, body)
	}))
	t.Cleanup(s.Close)
	return s
}

// read returns the usage or the error as text.
func read(t *testing.T, open func(string) (*meter.Meter, error), name string) string {
	m, err := open(name)
	if err != nil {
		return err.Error()
	}
	u, err := m.Read(t.Context())
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(u)
}

func TestPrometheus(t *testing.T) {
	for body, want := range map[string]string{
		"# TYPE process_cpu_seconds_total counter\nprocess_cpu_seconds_total 1.5\nprocess_resident_memory_bytes 2e3":  "{1.5s 2000 { 0 0}}",
		"process_cpu_time_ns_total 2.0E9\njvm_memory_used_bytes{id=\"a\",} 1.0\njvm_memory_used_bytes{id=\"b\",} 2.0": "{2s 3 { 0 0}}",
		"process_cpu_usage NaN\nsystem_cpu_count 2": "{0s 0 { 0 0}}",
		"process_cpu_usage much":                    "read the metrics",
		"<html>":                                    "expected the metric process_cpu_seconds_total",
	} {
		if got := read(t, meter.Prometheus, serve(t, "/", body).URL); !strings.Contains(got, want) {
			t.Errorf("%q: expected %s, found %s", body, want, got)
		}
	}
	if got := read(t, meter.Prometheus, serve(t, "/other", "").URL); !strings.Contains(got, "found status 404: Nacos needs") {
		t.Errorf("expected how to turn metrics on, found %s", got)
	}
}

// TestShareOfProcessors: a quarter of four processors is as much CPU time as has passed.
func TestShareOfProcessors(t *testing.T) {
	start := time.Now()
	m, err := meter.Prometheus(serve(t, "/", "process_cpu_usage 0.25\nsystem_cpu_count 4").URL)
	if err != nil {
		t.Fatal(err)
	}
	if u, err := m.Read(t.Context()); err != nil || u.CPU <= 0 || u.CPU > time.Since(start) {
		t.Errorf("expected up to %v, found %v, %v", time.Since(start), u.CPU, err)
	}
}

func TestContainer(t *testing.T) {
	t.Setenv("DOCKER_API_VERSION", "1.44")
	t.Setenv("DOCKER_CERT_PATH", "")
	for _, c := range []struct{ name, body, want string }{
		{"nacos", `{"cpu_stats":{"cpu_usage":{"total_usage":3000}},"memory_stats":{"usage":900,"stats":{"inactive_file":200}}}`, "{3µs 700 { 0 0}}"},
		{"nacos", `{}`, "expected a running container"},
		{"other", `No such container`, "No such container"},
		{"a/b", ``, "expected the name or id of a container"},
	} {
		t.Setenv("DOCKER_HOST", "tcp://"+serve(t, "/containers/nacos/stats", c.body).Listener.Addr().String())
		if got := read(t, meter.Container, c.name); !strings.Contains(got, c.want) {
			t.Errorf("%+v: found %s", c, got)
		}
	}
}
