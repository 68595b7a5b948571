package bench_test

import (
	"bytes"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

var (
	program    = flag.String("tck", "", "path of nacos-tck for the benchmarks; by default it is built")
	atOnce     = flag.Int("at-once", 6, "number of slow servers that BenchmarkSlowServers tests at the same time")
	equalRuns  = flag.Int("equal-runs", 7, "number of tests in BenchmarkEqualServers, which compares all ordered pairs of them")
	equalFlags = flag.String("equal-flags", "", "flags of these tests, such as --duration=30s")
)

// serveSlowly runs a server of the catalogue until the process is killed.
func serveSlowly(port int, name string) {
	all := slices.Concat(slowServers, unusualServers)
	fault := all[slices.IndexFunc(all, func(s changedServer) bool { return s.name == name })].fault
	var mu sync.Mutex
	var leaked [][]byte
	p, err := newProxy(fault, func() {}, func(cpu time.Duration, memory int) {
		spin(cpu)
		mu.Lock()
		defer mu.Unlock()
		leaked = append(leaked, bytes.Repeat([]byte{1}, memory))
	})
	if err != nil {
		panic(err)
	}
	for _, port := range []int{port, port + 1000} {
		listener, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			panic(err)
		}
		go p.front.Serve(listener)
	}
	select {}
}

// command returns a function that runs nacos-tck in a directory, and returns its exit code and its last verdict.
func command(b *testing.B, directory string) func(args ...string) (code int, verdict string) {
	path := *program
	if path == "" {
		path = filepath.Join(b.TempDir(), "nacos-tck")
		if out, err := exec.CommandContext(b.Context(), "go", "build", "-o", path, "../cmd/nacos-tck").CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
	}
	logs := b.TempDir() // nacos-tck keeps those of servers that fail
	return func(args ...string) (int, string) {
		c := exec.CommandContext(b.Context(), path, append([]string{"bench"}, args...)...)
		c.Dir, c.Env = directory, append(os.Environ(), "TMPDIR="+logs)
		out, _ := c.CombinedOutput()
		verdict, _, _ := bytes.Cut(out[max(0, bytes.LastIndex(out, []byte("Verdict: "))):], []byte("\nfigure "))
		return c.ProcessState.ExitCode(), string(verdict)
	}
}

func serverCommand(b *testing.B, flags string) string {
	self, err := os.Executable()
	if err != nil {
		b.Fatal(err)
	}
	return fmt.Sprintf("exec %s -serve {port} %s", plaintext.ShellWord(self), flags)
}

// BenchmarkSlowServers counts the exit codes of gate and pair for the catalogue as processes. None may be 0.
func BenchmarkSlowServers(b *testing.B) {
	directory := b.TempDir()
	run, equal := command(b, directory), serverCommand(b, "-fault equal")
	if err := os.WriteFile(filepath.Join(directory, "load.yaml"), []byte(catalogueLoad), 0o600); err != nil {
		b.Fatal(err)
	}
	if code, verdict := run("run", "load.yaml", "--process", equal, "--out", "baseline"); code != 0 {
		fmt.Printf("the baseline has exit code %d: %s\n", code, verdict)
	}
	counts := map[string]float64{"gate-exit-0": 0, "pair-exit-0": 0}
	var mu sync.Mutex
	for b.Loop() {
		var tests sync.WaitGroup
		places := make(chan struct{}, *atOnce)
		for _, s := range slowServers {
			slow := serverCommand(b, "-fault "+s.name)
			for _, args := range [][]string{
				{"gate", "--baseline", "baseline", "--process", slow},
				{"pair", "load.yaml", "--a", equal, "--b", slow, "--duration", "12s", "--turns", "12"},
			} {
				places <- struct{}{}
				tests.Go(func() {
					defer func() { <-places }()
					code, verdict := run(args...)
					mu.Lock()
					defer mu.Unlock()
					counts[fmt.Sprintf("%s-exit-%d", args[0], code)]++
					if code == 1 && strings.Contains(verdict, s.cause) {
						counts[args[0]+"-names-cause"]++
					} else {
						fmt.Printf("%s of %s has exit code %d: %s\n", args[0], s.name, code, verdict)
					}
				})
			}
		}
		tests.Wait()
	}
	for name, count := range counts {
		b.ReportMetric(count, name)
	}
}

// BenchmarkEqualServers counts the exit codes of gate for new processes of the reference server, with the default settings.
func BenchmarkEqualServers(b *testing.B) {
	counts := map[string]float64{}
	for b.Loop() {
		run := command(b, b.TempDir())
		for i := range *equalRuns {
			run(append(strings.Fields(*equalFlags), "--out", fmt.Sprint(i))...)
			for j := range i {
				for _, order := range [][2]int{{i, j}, {j, i}} {
					code, verdict := run("gate", fmt.Sprint(order[0]), "--baseline", fmt.Sprint(order[1]))
					counts[outcomeOf(verdict)]++
					if code != 0 {
						fmt.Printf("tests %d and %d: %s\n", order[1], order[0], verdict)
					}
				}
			}
		}
	}
	for outcome, count := range counts {
		b.ReportMetric(count, outcome)
	}
}

// BenchmarkEqualPairs counts the verdicts of pair for two new processes of the reference server, with the default settings.
func BenchmarkEqualPairs(b *testing.B) {
	counts := map[string]float64{}
	run, server := command(b, b.TempDir()), serverCommand(b, "")
	for b.Loop() {
		start := time.Now()
		code, verdict := run("pair", "--a", server, "--b", server)
		counts[outcomeOf(verdict)]++
		fmt.Printf("exit code %d after %v\n", code, time.Since(start).Round(time.Second))
		if code != 0 {
			fmt.Println(verdict)
		}
	}
	for outcome, count := range counts {
		b.ReportMetric(count, outcome)
	}
}

// outcomeOf returns the first word of a verdict.
func outcomeOf(verdict string) string {
	outcome, _, _ := strings.Cut(strings.TrimPrefix(verdict, "Verdict: "), ".")
	return strings.Fields(outcome)[0]
}

// BenchmarkReadBack measures the CPU time that reading back needs in each second, whatever the rate of the load.
func BenchmarkReadBack(b *testing.B) {
	server, err := target.Open(b.Context(), target.Spec{Process: serverCommand(b, "")}, target.Options{Use: target.Load})
	if err != nil {
		b.Fatal(err)
	}
	defer server.Close()
	population := operation.Population{Services: 4, Instances: 10, Lifetime: time.Hour}
	session, _, err := operation.Open(b.Context(), server.Source, []string{"query/http", "query/grpc"}, population, 1, time.Minute)
	if err != nil {
		b.Fatal(err)
	}
	defer session.Close()
	before := meter.OwnTime()
	session.StartReadBack(b.Context())
	for b.Loop() {
		time.Sleep(time.Second)
	}
	b.ReportMetric(100*(meter.OwnTime()-before).Seconds()/b.Elapsed().Seconds(), "%-of-a-processor")
}
