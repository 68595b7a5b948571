//go:build unix

package main

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// tryLoad runs a load whose pods cannot start. The file job then has the Job, if one was created.
func (k *standIn) tryLoad(t *testing.T, flags ...string) result {
	k.use("job-pods.json", "no-image.json")
	return k.run(t, append([]string{"bench", "--kube=nacos", "--rate=1"}, flags...)...)
}

func TestPodsArePlacedLikeNacos(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	const (
		secrets     = `"imagePullSecrets":[{"name":"registry"}]`
		tolerations = `"tolerations":[{"key":"dedicated"}]`
		user        = `"securityContext":{"runAsUser":1000680000}`
		affinity    = `"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{}}`
	)
	k.edit("pods.json", `"nodeName"`, secrets+","+tolerations+","+user+`,"affinity":{`+affinity+`},"nodeSelector":{"pool":"a"},"nodeName"`)

	k.tryLoad(t, "--kube-image=nacos-tck")

	for _, part := range []string{secrets, tolerations, user, affinity, `"pool":"a"`, `"sidecar.istio.io/inject":"false"`} {
		k.Expect(k.read("job")).To(ContainSubstring(part))
	}
}

func TestPodsAcceptWhatAdmissionAdds(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.write("dry-run.json", `{"spec":{"containers":[{"name":"agent","securityContext":{"runAsUser":1000680000}},{"name":"istio-proxy"}]}}`)
	k.use("resourcequotas.err", "forbidden.err")

	k.tryLoad(t, "--kube-image=nacos-tck").check(t, reports.ExitTarget, "the pods get the sidecar istio-proxy")

	k.Expect(k.read("job")).To(ContainSubstring("runAsNonRoot"))
	k.Expect(k.read("job")).NotTo(ContainSubstring("runAsUser"))
}

func TestOverridesCannotHideAPodFromItsRun(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	const overrides = `{"metadata":{"labels":{"team":"a","nacos-tck/run":"other"}},"spec":{}}`
	k.write("patched.json", overrides)
	file := writeFile(t, overrides)

	k.tryLoad(t, "--kube-image=nacos-tck", "--kube-overrides="+file)

	k.Expect(k.read("calls")).To(ContainSubstring("--patch-file=" + file))
	k.Expect(k.read("job")).To(MatchRegexp(`"nacos-tck/run":"\w{8}","team":"a"`))
}

func TestWhatCannotWorkCreatesNoJob(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.write("resourcequotas.json", `{"items":[{"status":{"hard":{"pods":"5"},"used":{"pods":"3"}}}]}`)

	k.tryLoad(t, "--kube-image=nacos-tck", "--pods=3").check(t, reports.ExitTarget, "room for pods=3", "found 2")
	k.tryLoad(t, "--kube-binary="+writeFile(t, "an archive")).check(t, reports.ExitTarget, "expected the unpacked nacos-tck for Linux")
	k.tryLoad(t, "--kube-overrides="+writeFile(t, "tolerations: []")).check(t, reports.ExitUsage, "field tolerations not found")

	k.Expect(k.read("job")).To(BeEmpty())
}

func TestADeletionCountsOnlyIfAReadConfirmsIt(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.write("jobs.json", `{"items":[{"metadata":{"name":"nacos-tck-abcd"}}]}`)
	k.write("deletes-nothing", "")

	r := k.run(t, "chaos", "undo", "--kube", "nacos")

	k.Expect(r.code).NotTo(BeZero())
	k.Expect(r.stderr).To(ContainSubstring("the Job is still there"))
	k.Expect(r.stdout).NotTo(ContainSubstring("done: delete the Job"))
}
