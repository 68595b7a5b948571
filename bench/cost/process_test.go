// Package cost has the benchmarks of the reference server and of the load generator. Servers run in separate processes, so that each
// side has its own CPU time.
package cost

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"runtime/debug"
	"runtime/pprof"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// asServer makes this test binary a reference server.
	asServer = "NACOS_TCK_COST_SERVER"
	// profileVariable names a file for a CPU profile of that server.
	profileVariable = "REFSERVER_BENCHMARK_PROFILE"
)

func TestMain(m *testing.M) {
	if os.Getenv(asServer) == "" {
		os.Exit(m.Run())
	}
	if err := serve(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// serve prints the address of a reference server, which ends with the input.
func serve() error {
	if path := os.Getenv(profileVariable); path != "" {
		file, err := os.Create(path)
		if err != nil {
			return err
		}
		pprof.StartCPUProfile(file)
		defer pprof.StopCPUProfile()
	}

	debug.SetGCPercent(400) // nacos-tck serve also collects a small heap less often than Go does
	limits := refserver.DefaultHTTPLimits()
	limits.Connections = 1 << 16 // for the largest fleet
	s, err := refserver.New(refserver.WithHTTPLimits(limits))
	if err == nil {
		err = s.Start(context.Background())
	}
	if err != nil {
		return err
	}

	fmt.Println(s.Addr())
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}

// server is a process that ends with its benchmark.
type server struct {
	fixtures.Source
	name string
	cost *meter.Meter
}

func startReference(b *testing.B) server {
	c := exec.CommandContext(b.Context(), os.Args[0])
	c.Env = append(os.Environ(), asServer+"=1")
	c.Stderr = os.Stderr
	in, errIn := c.StdinPipe()
	out, errOut := c.StdoutPipe()
	check(b, errors.Join(errIn, errOut))
	c.Cancel = in.Close
	check(b, c.Start())

	var address string
	_, err := fmt.Fscan(out, &address)
	check(b, err)
	return connect(b, "ours", c, address)
}

func startRNacos(b *testing.B, program string) server {
	// A reference server finds a free pair of ports.
	finder, err := refserver.New()
	check(b, err)
	check(b, finder.Start(b.Context()))
	port := finder.Port()
	check(b, finder.Close())

	c := exec.CommandContext(b.Context(), program)
	c.Dir = b.TempDir()
	c.Env = append(os.Environ(), "RUST_LOG=warn", "RNACOS_SDK_HOST=127.0.0.1", "RNACOS_HTTP_CONSOLE_PORT=0", "RNACOS_DATA_DIR="+c.Dir,
		fmt.Sprint("RNACOS_HTTP_PORT=", port), fmt.Sprint("RNACOS_GRPC_PORT=", port+1000))
	check(b, c.Start())
	return connect(b, "r-nacos", c, fmt.Sprint("127.0.0.1:", port))
}

func connect(b *testing.B, name string, c *exec.Cmd, address string) server {
	b.Cleanup(func() { c.Wait() })
	source, err := fixtures.Await(b.Context(), time.Minute, fixtures.Address{URL: address, Line: "2.5"}, nil)
	check(b, err)
	source.Target().Undo = nil
	return server{Source: source, name: name, cost: meter.Process(c.Process.Pid)}
}

func check(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// await sends a request until its answer has a text a number of times, and returns its URL.
func (s server) await(b *testing.B, r api.Request, text string, count int) string {
	c := wire.NewHTTPClient(s.Target().HTTPOptions())
	defer c.Close()

	var x wire.HTTPExchange
	isRight := poll.Until(b.Context(), time.Minute, 100*time.Millisecond, func() bool {
		x = c.Do(b.Context(), r.HTTPRequest)
		return x.Status == http.StatusOK && strings.Count(x.Body, text) == count
	})
	if !isRight {
		b.Fatalf("%s: expected %q %d times, found %+v", s.name, text, count, x)
	}
	return "http://" + s.Target().HTTP + "/nacos" + r.Path + "?" + r.Query.Encode()
}

const instances = 10

// list registers a service like the services of a load test, and returns the URL of its list.
func (s server) list(b *testing.B) string {
	service := api.Service{Name: "nacos-tck-bench-for-wrk-http-10"}
	for number := range instances {
		i := api.Instance{Service: service, IP: fmt.Sprint("10.0.1.", 100+number), Port: 8080}
		i = i.With("metadata", `{"preserved.heart.beat.timeout":"999000","preserved.ip.delete.timeout":"999000"}`)
		s.await(b, api.V1.Register(i), "ok", 1)
	}
	return s.await(b, api.V1.ListInstances(service), `"ip"`, instances)
}

// configuration publishes a small configuration, and returns its URL.
func (s server) configuration(b *testing.B) string {
	const content = "timeout=3000"
	c := api.Config{DataID: "a", Group: "G"}
	s.await(b, api.V1.PublishConfig(c, content), "true", 1)
	return s.await(b, api.V1.GetConfig(c), content, 1)
}
