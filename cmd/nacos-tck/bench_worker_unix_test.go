//go:build unix

package main

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestBenchJob runs the pods of the Kubernetes manifest as processes. Together they send what one load generator sends.
func TestBenchJob(t *testing.T) {
	t.Parallel()
	var job struct {
		Spec struct {
			Completions int
			Template    struct {
				Spec struct{ Containers []struct{ Args []string } }
			}
		}
	}
	manifest, err := os.ReadFile("../../docs/examples/bench-job.yaml")
	if err == nil {
		err = yaml.Unmarshal(manifest, &job)
	}
	if err != nil {
		t.Fatal(err)
	}
	server := refserver.RunT(t)
	small := smallScenario(t, "beat/http", "churn-persistent/http", "query/grpc")
	start := time.Now().Add(2 * time.Second).Truncate(time.Second)
	logs := make([]string, job.Spec.Completions)
	var pods sync.WaitGroup
	for index := range logs {
		values := strings.NewReplacer("everyday", small, "$(TARGET)", server.Addr(), "$(RATE)", "200",
			"$(START)", start.Format(time.RFC3339), "$(JOB_COMPLETION_INDEX)", strconv.Itoa(index))
		pod := exec.CommandContext(t.Context(), os.Args[0])
		for _, arg := range append(job.Spec.Template.Spec.Containers[0].Args, "--grpc", server.GRPCAddr()) {
			pod.Args = append(pod.Args, values.Replace(arg))
		}
		pod.Env = append(os.Environ(), asCommand+"=1")
		pods.Go(func() {
			log, err := pod.CombinedOutput()
			if logs[index] = string(log); err != nil {
				t.Errorf("worker %d: %v: %s", index, err, log)
			}
		})
	}
	pods.Wait()

	all, one := t.TempDir(), t.TempDir()
	merged := checkBench(t, all, run(t, "bench", "merge", writeFile(t, strings.Join(logs, "")), "--out", all))
	single := checkBench(t, one, run(t, "bench", "run", small, "--target", server.Addr(), "--grpc", server.GRPCAddr(), "--rate", "200", "--seed", "1", "--out", one))
	for i, o := range single.Operations {
		if merged.Operations[i].Counts != o.Counts {
			t.Errorf("%s: expected %+v, found %+v", o.Name, o.Counts, merged.Operations[i].Counts)
		}
	}
	if merged.Load != single.Load || merged.Start.Before(start) {
		t.Errorf("expected %+v from %v, found %+v from %v", single.Load, start, merged.Load, merged.Start)
	}
	if services := server.Services(); len(services) > 0 {
		t.Errorf("expected no services, found %v", services)
	}
	run(t, "bench", "merge", writeFile(t, logs[0][:len(logs[0])/2]), "--out", t.TempDir()).check(t, reports.ExitUsage, "the result is not complete")
}
