//go:build unix

package main

import (
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

// fragile is a reference server behind a proxy that makes it look like a deployment of the table of harm.
type fragile struct {
	flags []string
	// writes counts the requests that change something, betas those that publish one, and slashes those with one in a service name.
	writes, betas, slashes atomic.Int64
}

// startFragile replaces the answers to the reads whose URL has one of some texts.
func startFragile(t *testing.T, answers map[string]string) *fragile {
	f, server := &fragile{}, refserver.RunT(t)
	address := inFront(t, server, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodGet {
			f.writes.Add(1)
		}
		if r.Method == http.MethodPost && strings.Contains(r.URL.Query().Get("serviceName"), "/") {
			f.slashes.Add(1)
		}
		if r.Header.Get("betaIps") != "" {
			f.betas.Add(1)
		}
		for part, answer := range answers {
			if r.Method == http.MethodGet && strings.Contains(r.URL.String(), part) {
				io.WriteString(w, answer)
				return true
			}
		}
		return false
	})
	f.flags = []string{"--target", address, "--grpc", server.GRPCAddr()}
	return f
}

func (f *fragile) run(t *testing.T, args ...string) result {
	t.Helper()
	return run(t, append(args, f.flags...)...)
}

// withRaftGroup returns the member list of a cluster of one node, which has this group beside those that 2.x must have.
func withRaftGroup(name string) map[string]string {
	var groups []string
	for _, group := range append(members.RequiredGroups("2.5.1", nil), name) {
		groups = append(groups, `"`+group+`":{"leader":"nacos-0:7848"}`)
	}

	return map[string]string{"/cluster/node/list": `{"code":0,"data":[{"address":"nacos-0:8848","state":"UP","extendInfo":` +
		`{"version":"2.5.1","raftMetaData":{"metaDataMap":{` + strings.Join(groups, ",") + `}}}}]}`}
}

func TestNoCommandPublishesABetaOnEmbeddedStorage(t *testing.T) {
	t.Parallel()
	const reason = "its nodes do not start while one exists"
	seed := writeFile(t, "configs: [{dataId: a, content: formal}, {dataId: a, content: beta, beta: 192.0.2.1}]")
	for name, c := range map[string]struct {
		args []string
		code int
	}{
		"conformance": {[]string{"conformance", "--select", "config.beta-stopped.v1,config.published.v1"}, reports.ExitExpected},
		"bench":       {[]string{"bench", "run", smallScenario(t, "publish-gray/http"), "--rate", "20"}, reports.ExitTarget},
		"restore":     {[]string{"snapshot", "restore", seed, "--apply"}, reports.ExitFailed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, embedded, external := NewWithT(t), startFragile(t, withRaftGroup("nacos_config")), startFragile(t, withRaftGroup("naming"))
			r := embedded.run(t, c.args...)
			g.Expect(r.code).To(Equal(c.code), r.stdout+r.stderr)
			g.Expect(strings.Join(strings.Fields(r.stdout+r.stderr), " ")).To(ContainSubstring(reason))
			g.Expect(embedded.betas.Load()).To(BeZero())

			r = external.run(t, c.args...)
			g.Expect(external.betas.Load()).NotTo(BeZero(), r.stdout+r.stderr)
		})
	}
}

func TestDestructiveRunsPublishBetasAndSaySo(t *testing.T) {
	t.Parallel()
	g, server := NewWithT(t), startFragile(t, withRaftGroup("nacos_config"))
	r := server.run(t, "conformance", "--select", "config.beta-stopped.v1", "--destructive")
	g.Expect(server.betas.Load()).NotTo(BeZero())
	g.Expect(r.stdout).To(ContainSubstring("This run may have damaged the server"))
}

func TestNoCommandWritesHalfwayFrom1x(t *testing.T) {
	t.Parallel()
	seed := writeFile(t, "configs: [{dataId: a, content: formal}]")
	for _, args := range [][]string{{"conformance"}, {"bench", "--rate", "20"}, {"snapshot", "restore", seed, "--apply"}} {
		g, server := NewWithT(t), startFragile(t, map[string]string{"/upgrade/ops/metrics": `{"upgraded":false}`})
		r := server.run(t, args...)
		g.Expect(r.code).NotTo(Equal(reports.ExitExpected))
		g.Expect(r.stderr).To(ContainSubstring("finish that upgrade first"), "%s", args[0])
		g.Expect(server.writes.Load()).To(BeZero(), "%s", args[0])
	}
}

func TestBenchCreatesNoHundredsOfServicesOnAClusterOf20(t *testing.T) {
	t.Parallel()
	for version, isRefused := range map[string]bool{"2.0.3": true, "2.1.0": false} {
		g, answers := NewWithT(t), withRaftGroup("nacos_config")
		answers["/cluster/node/list"] = strings.ReplaceAll(answers["/cluster/node/list"], "2.5.1", version)
		server := startFragile(t, answers)
		scenario := writeFile(t, "{description: many, rate: 20, duration: 1s, services: 101, instances: 1, operations: [{send: query, over: http}]}")
		r := server.run(t, "bench", "run", scenario, "--rate", "20")
		g.Expect(strings.Contains(r.stderr, "at most 100 services")).To(Equal(isRefused), r.stderr)
		g.Expect(server.writes.Load() == 0).To(Equal(isRefused), r.stderr)
	}
}

func TestNoCommandWritesANameWithASlashToAClusterOf20(t *testing.T) {
	t.Parallel()
	seed := writeFile(t, "services: [{name: a/b, protectThreshold: 0.5}]")
	for _, args := range [][]string{
		{"snapshot", "restore", seed, "--apply"},
		{"conformance", "--line", "1.4", "--select", "naming.details.invalid-service,naming.errors.other-characters.v1", "--tier", "strict"},
	} {
		for version, isSent := range map[string]bool{"2.0.3": false, "2.2.0": true} {
			answers := withRaftGroup("nacos_config")
			answers["/cluster/node/list"] = strings.ReplaceAll(answers["/cluster/node/list"], "2.5.1", version)
			server := startFragile(t, answers)
			r := server.run(t, args...)
			NewWithT(t).Expect(server.slashes.Load() > 0).To(Equal(isSent), "%s on %s: %s", args[0], version, r.stdout+r.stderr)
		}
	}
}

func TestSnapshotNamesTheDefectThatHidesBetas(t *testing.T) {
	t.Parallel()
	for group, namesDefect := range map[string]bool{"nacos_config": true, "naming": false} {
		g, answers := NewWithT(t), withRaftGroup(group)
		answers["/v1/cs/configs?beta=true"] = `{"code":500,"message":"query beta data error","data":null}`
		server := startFragile(t, answers)
		server.run(t, "snapshot", "restore", writeFile(t, "configs: [{dataId: a, content: formal}]"), "--apply")
		r := server.run(t, "snapshot", "--out", filepath.Join(t.TempDir(), "snapshot.yaml"))
		g.Expect(r.code).To(Equal(reports.ExitInconclusive), r.stdout+r.stderr)
		output := strings.Join(strings.Fields(r.stdout+r.stderr), " ")
		g.Expect(strings.Contains(output, capture.UnreadableBetas)).To(Equal(namesDefect), output)
	}
}

func TestDoctorWarnsOnlyIfTheServerCannotReadBetas(t *testing.T) {
	t.Parallel()
	g, answers := NewWithT(t), withRaftGroup("nacos_config")
	g.Expect(startFragile(t, answers).run(t, "doctor", "--json").stdout).NotTo(ContainSubstring("gray-releases"))

	answers = withRaftGroup("nacos_config")
	answers["/v1/cs/configs?beta=true"] = `{"code":500,"message":"query beta data error","data":null}`
	r := startFragile(t, answers).run(t, "doctor", "--json")
	g.Expect(r.code).To(Equal(reports.ExitExpected))
	g.Expect(r.stdout).To(And(ContainSubstring(`"gray-releases"`), ContainSubstring("2.5.2")))
}

func TestBenchPublishesNothingWhereARestartCouldHideConfigurations(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		operation string
		flags     []string
		isRefused bool
	}{
		"publications":                   {operation: "publish-config/http", isRefused: true},
		"publications with --disposable": {operation: "publish-config/http", flags: []string{"--disposable"}},
		"queries of instances":           {operation: "query/http"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, answers := NewWithT(t), withRaftGroup("nacos_config")
			answers["/cluster/node/list"] = strings.ReplaceAll(answers["/cluster/node/list"], "2.5.1", "2.5.2")
			answers["dataId=%2A&group=%2A"] = `{"totalCount":1,"pageItems":[{"dataId":"orders.yaml"}]}`

			r := startFragile(t, answers).run(t, append([]string{"bench", "run", smallScenario(t, c.operation), "--rate", "20"}, c.flags...)...)
			g.Expect(strings.Contains(r.stderr, "can hide the other configurations")).To(Equal(c.isRefused), r.stderr)
			g.Expect(r.code == reports.ExitTarget).To(Equal(c.isRefused), r.stderr)
		})
	}
}
