//go:build unix

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

const quickCheck = "--select=naming.lifecycle.default-weight.v1"

func TestKubeReachesThePodsOfOneContext(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1, refserver.WithAuthentication(refserver.PasswordAuthentication("s3cret")))
	out := t.TempDir()
	r := k.run(t, "conformance", "--kube", "nacos", "--password-from", "nacos-admin/password", quickCheck, "--out", out)
	r.check(t, reports.ExitExpected)
	expectOutput(t, r, reports.ExitExpected, "StatefulSet nacos (context test, namespace nacos)")
	log, _ := os.ReadFile(filepath.Join(out, reports.LogFile))
	k.Expect(r.stdout + r.stderr + string(log)).NotTo(ContainSubstring("s3cret"))
	for _, call := range strings.Split(k.read("calls"), "\n")[1:] {
		if strings.HasPrefix(call, "--") {
			k.Expect(call).To(HavePrefix("--namespace=nacos --context=test "))
			k.Expect(call).NotTo(ContainSubstring("get secrets "))
		}
	}
}

func TestSnapshotsTakeKube(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1, refserver.WithSeed(refserver.Seed{Configs: []seed.Config{{DataID: "app.yaml", Content: "a: 1"}}}))
	file := filepath.Join(t.TempDir(), "before.yaml")
	saved := k.run(t, "snapshot", "--kube", "nacos", "--contents", "--out", file)
	saved.check(t, reports.ExitExpected)
	k.Expect(saved.stdout).To(ContainSubstring("1 configuration"))
	k.run(t, "snapshot", "diff", file, "kube://nacos", "--kube-context", "test").check(t, reports.ExitExpected)
	restored := k.run(t, "snapshot", "restore", file, "--kube", "nacos")
	restored.check(t, reports.ExitExpected)
	k.Expect(restored.stdout).To(ContainSubstring("Nothing to create"))
	k.run(t, "upgrade", "check", "--kube", "nacos", "--to", "2.5.2").check(t, reports.ExitExpected)
}

func TestKubeSaysWhyItCannotBegin(t *testing.T) {
	t.Parallel()
	for says, change := range map[string]func(*standIn){
		"was refused - did you specify the right host or port?": func(k *standIn) { k.use("statefulsets.err", "no-api-server.err") },
		"resources: [pods/portforward], verbs: [get, create]":   func(k *standIn) { k.deny("portforward") },
		"expected a StatefulSet, found none":                    func(k *standIn) { k.write("statefulsets.json", `{"items":[]}`) },
		"nacos-0 does not exist":                                func(k *standIn) { k.write("pods.json", `{"items":[]}`) },
		"403 Forbidden":                                         func(k *standIn) { k.refusal.Store(new("forbidden.http")) },
		"the pod nacos-0 does not run":                          func(k *standIn) { k.refusal.Store(new("no-pod.http")) },
		"connection refused":                                    func(k *standIn) { k.edit("statefulsets.json", `"value":"8848"`, `"value":"1"`) },
	} {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			k := newStandIn(t, 1)
			change(k)
			r := k.run(t, "conformance", "--kube", "nacos")
			k.Expect(r.stderr).To(ContainSubstring(says))
			k.Expect(r.code).To(Equal(reports.ExitTarget))
		})
	}
}

func TestOnlyAFailureOfTheTunnelIsAnInterruption(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	servers, err := target.Open(k.ctx, target.Spec{Kube: "nacos"}, target.Options{})
	k.Expect(err).To(Succeed())
	defer servers.Close()
	node := servers.Source.Target()
	k.Expect(node.ListenPacket).To(BeNil())

	k.refusal.Store(new("no-pod.http"))
	k.Expect(servers.Source.Alive(t.Context())).NotTo(Succeed())
	k.refusal.Store(nil)
	k.Expect(servers.Source.Alive(t.Context())).To(Succeed())
	k.Expect(node.Interruption()).To(BeEmpty())

	first := k.read("proxy.pid")
	pid, _ := strconv.Atoi(strings.TrimSpace(first))
	k.Expect(syscall.Kill(pid, syscall.SIGKILL)).To(Succeed())
	k.Eventually(node.Interruption, "1m").Should(ContainSubstring("kubectl proxy has ended"))
	k.Eventually(func() string { return k.read("proxy.pid") }, "1m").ShouldNot(Equal(first))
	k.Expect(servers.Source.Alive(t.Context())).To(Succeed())
}

func TestDoctorKnowsTheCausesOnKubernetes(t *testing.T) {
	t.Parallel()
	withProbe := func(k *standIn) { k.edit("statefulsets.json", `"startupProbe"`, `"readinessProbe"`) }
	for name, c := range map[string]struct {
		change func(*standIn)
		found  []string
	}{
		"the chart": {func(*standIn) {}, []string{"note kube-node-port", "note kube-storage", "note kube-readiness"}},
		"all repaired": {func(k *standIn) {
			withProbe(k)
			k.keepData()
			k.edit("services.json", `"nodePort":31140`, `"nodePort":32011`)
		}, nil},
		"no gRPC port": {func(k *standIn) {
			withProbe(k)
			k.edit("services.json", `"port":9848`, `"port":9000`)
		}, []string{"problem kube-service-port", "note kube-storage"}},
		"a pod is missing": {func(k *standIn) {
			withProbe(k)
			k.edit("statefulsets.json", `"replicas":1`, `"replicas":2`)
			k.edit("pods.json", `"name":"nacos-1"`, `"name":"other"`)
			k.edit("services.json", `"publishNotReadyAddresses":true`, `"publishNotReadyAddresses":false`)
		}, []string{"problem kube-pod", "problem kube-members", "note kube-node-port", "note kube-headless-service", "note kube-storage"}},
		"Services are hidden": {func(k *standIn) {
			withProbe(k)
			k.use("services.err", "forbidden.err")
		}, []string{"note kube-storage"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := newStandIn(t, 1)
			c.change(k)
			r := k.run(t, "doctor", "--kube", "nacos/nacos", "--json")
			var report doctor.Report
			k.Expect(json.Unmarshal([]byte(r.stdout), &report)).To(Succeed(), r.stderr)
			var found []string
			for _, f := range report.Findings {
				found = append(found, string(f.Level)+" "+f.ID)
			}
			k.Expect(found).To(Equal(c.found))
			k.Expect(r.code == reports.ExitFailed).To(Equal(report.HasProblem()))
		})
	}
}

func TestInClusterBringsTheFilesBack(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.runPodsHere()
	out := t.TempDir()
	known := filepath.Join(t.TempDir(), "known.yaml")
	r := k.run(t, "conformance", "--kube=nacos", "--in-cluster", "--kube-image=nacos-tck", quickCheck, "--out", out, "--write-expectations", known)
	r.check(t, reports.ExitExpected, "Written to "+out, "Written: "+known)
	k.Expect(known).To(BeARegularFile())
	k.Expect(os.ReadFile(filepath.Join(out, reports.LogFile))).To(ContainSubstring("nacos-tck conformance --kube nacos --in-cluster=true"))
	k.Expect(filepath.Join(k.dir, "job-exists")).NotTo(BeAnExistingFile())
}

func TestPodsShareALoad(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.runPodsHere()
	k.use("job-pods.json", "two-job-pods.json")
	k.write("dry-run.json", `{"spec":{"containers":[{"name":"agent"},{"name":"istio-proxy"}]}}`)
	out := t.TempDir()
	small := smallScenario(t, "query/http")
	checkBench(t, out, k.run(t, "bench", "run", small, "--kube=nacos", "--kube-image=nacos-tck", "--pods=2", "--rate=200", "--out", out))
	k.Expect(k.read("calls")).To(ContainSubstring(`"completionMode":"Indexed","completions":2`))
	k.Expect(os.ReadFile(filepath.Join(out, "report.html"))).To(ContainSubstring("also had istio-proxy"))
	k.Expect(k.servers[0].Services()).To(BeEmpty())
	k.Expect(filepath.Join(k.dir, "job-exists")).NotTo(BeAnExistingFile())
}

func TestAPodThatCannotStartEndsTheLoadAtOnce(t *testing.T) {
	t.Parallel()
	for recording, says := range map[string]string{"unschedulable.json": "Insufficient cpu", "no-image.json": "ErrImagePull"} {
		t.Run(recording, func(t *testing.T) {
			t.Parallel()
			k := newStandIn(t, 1)
			k.use("job-pods.json", recording)
			k.run(t, "bench", "--kube=nacos", "--kube-image=nacos-tck", "--rate=1").check(t, reports.ExitTarget, says)
			k.Expect(filepath.Join(k.dir, "job-exists")).NotTo(BeAnExistingFile())
		})
	}
}

func TestTheRoleHasOnlyWhatACommandNeeds(t *testing.T) {
	t.Parallel()
	NewWithT(t).Expect(run(t, "kube", "role", "snapshot", "--kube", "prod/nacos", "--password-from", "admin/password").stdout).To(HaveSuffix(`
metadata: {name: nacos-tck, namespace: "prod"}
rules:
- {apiGroups: ["apps"], resources: [statefulsets], verbs: [list]}
- {apiGroups: [""], resources: [pods], verbs: [get, list]}
- {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}
- {apiGroups: [""], resources: [secrets], resourceNames: ["admin"], verbs: [get]}
`))
}

func TestFilesGetOutThroughALog(t *testing.T) {
	t.Parallel()
	inPod, local := t.TempDir(), t.TempDir()
	os.WriteFile(filepath.Join(inPod, "report.html"), []byte("page"), 0o644)
	packed := run(t, "kube", "pack", inPod, "--", "no-such-command")
	g := NewWithT(t)
	g.Expect(packed.code).To(Equal(reports.ExitUsage))
	run(t, "kube", "unpack", writeFile(t, "earlier output\n"+packed.stdout), "--out", local).check(t, reports.ExitExpected)
	g.Expect(os.ReadFile(filepath.Join(local, "report.html"))).To(BeEquivalentTo("page"))
	cut := writeFile(t, packed.stdout[:len(packed.stdout)-9])
	run(t, "kube", "unpack", cut, "--out", t.TempDir()).check(t, reports.ExitUsage, "not complete")
}
