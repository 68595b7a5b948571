//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestCapacityRefusesWrongUsageBeforeAnyRequest(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t)
	for flags, says := range map[string]string{
		"--target " + server.Addr():             "--disposable",
		"--against http://" + server.Addr():     "--disposable",
		"--from 3":                              "--from: expected at least 10",
		"--from 100 --up-to 50":                 "--up-to: expected at least 100",
		"--old-clients 0.5":                     "expected a percentage",
		"--threshold p99<20ms":                  "such as capacity>=5000",
		"--threshold capacity>2x":               "--like",
		"--worker true":                         "--target",
		"--subscriptions 0":                     "--subscriptions: expected at least 1",
		"--pods 2":                              "--kube",
		"--like " + writeFile(t, "configs: []"): "ephemeral instances",
	} {
		run(t, strings.Fields("bench capacity "+flags)...).check(t, reports.ExitUsage, says)
	}
	NewWithT(t).Expect(server.Requests()).To(BeEmpty())
}

func TestCapacityAsksAboutHarm(t *testing.T) {
	t.Parallel()
	clusterOf20 := withRaftGroup("nacos_config")
	clusterOf20["/cluster/node/list"] = strings.ReplaceAll(clusterOf20["/cluster/node/list"], "2.5.1", "2.0.3")

	for says, answers := range map[string]map[string]string{
		"hundreds of new services":  clusterOf20,
		"finish that upgrade first": {"/upgrade/ops/metrics": `{"upgraded":false}`},
	} {
		server := startFragile(t, answers)
		server.run(t, "bench", "capacity", "--disposable").check(t, reports.ExitTarget, says)
		NewWithT(t).Expect(server.writes.Load()).To(BeZero())
	}
}

// TestCapacityChecksTheFilesOfAWorker also shows that a worker gets the address and the login, and cleans up.
func TestCapacityChecksTheFilesOfAWorker(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("s3cret")))
	worker := "echo Welcome; ulimit -n 100; " + asCommand + "=1 " + plaintext.ShellWord(os.Args[0])

	r := run(t, "bench", "capacity", "--target", server.Addr(), "--user=nacos", "--password=s3cret", "--disposable", "--worker", worker)

	r.check(t, reports.ExitTarget, "may open 100 files")
	NewWithT(t).Expect(server.Configs()).To(BeEmpty())
}

// TestCapacityGivesOrdersToPods uses a server that refuses the first order, because a step takes a minute.
func TestCapacityGivesOrdersToPods(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1, refserver.WithLine("3.2"))
	k.runPodsHere()
	k.use("job-pods.json", "two-job-pods.json")

	r := k.run(t, "bench", "capacity", "--kube=nacos", "--kube-image=nacos-tck", "--pods=2", "--disposable", "--old-clients=50%")

	r.check(t, reports.ExitTarget, "expected the HTTP API v1 for clients of 1.x")
	k.Expect(filepath.Join(k.dir, "job-exists")).NotTo(BeAnExistingFile())
}
