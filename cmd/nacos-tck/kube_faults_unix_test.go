//go:build unix

package main

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// threePods makes the pods the members of the reference cluster, which all have the same address.
func threePods(t *testing.T) *standIn {
	k := newStandIn(t, 3)
	k.edit("pods.json", `"podIPs":[`, `"podIPs":[{"ip":"127.0.0.1"},`)
	return k
}

var disposable = target.Spec{Kube: "nacos", KubeImage: "nacos-tck", Disposable: true}

func (k *standIn) open(t *testing.T, s target.Spec) cluster.Cluster {
	servers, err := target.Open(k.ctx, s, target.Options{Use: target.Faults})
	k.Expect(err).To(Succeed())
	t.Cleanup(func() { k.Expect(servers.Close()).To(Succeed()) })
	return servers.Cluster
}

func TestKubeCallsEachFaultWhatItIs(t *testing.T) {
	t.Parallel()
	k := threePods(t)
	c := k.open(t, disposable)
	for _, each := range []struct {
		fault        cluster.Fault
		call, effect string
	}{
		{cluster.Fault{Kind: cluster.Kill}, `"action":"kill"`, "the container of the pod nacos-1 was killed"},
		{cluster.Fault{Kind: cluster.Stop}, `"action":"terminate"`, "the container of the pod nacos-1 shut down"},
		{cluster.Fault{Kind: cluster.Pause}, `"action":"pause"`, "the container of the pod nacos-1 was paused"},
		{cluster.Fault{Kind: cluster.Partition, OneWay: true, Port: cluster.RaftPort}, `"oneWay":true,"port":7848`, "the pod nacos-1 dropped 7 packets"},
		{cluster.Fault{Kind: cluster.Erase}, "delete pods/nacos-1 --wait=false", "the pod nacos-1 was deleted, and its data with it"},
	} {
		k.Expect(k.read("calls")).NotTo(ContainSubstring(each.call))
		each.fault.Nodes = []int{1}
		undo, err := c.Inject(t.Context(), each.fault)
		k.Expect(err).To(Succeed())
		k.Expect(undo(t.Context())).To(BeEquivalentTo(each.effect))
		k.Expect(k.read("calls")).To(ContainSubstring(each.call))
	}
}

func TestKubeRefusesToRemoveAMemberThatItCannotTellFromTheOthers(t *testing.T) {
	t.Parallel()
	k := threePods(t)
	_, err := k.open(t, disposable).Inject(t.Context(), cluster.Fault{Kind: cluster.Remove, Nodes: []int{2}})
	k.Expect(err).To(MatchError(ContainSubstring("expected a member for each of the 2 pods that stay")))
	k.Expect(k.read("calls")).NotTo(ContainSubstring("members 127"))
}

func TestKubeWithoutAContextAsksNoServer(t *testing.T) {
	k := threePods(t)
	k.write("no-context", "")
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	k.run(t, "conformance", "--kube", "nacos").check(t, reports.ExitTarget, "expected a current context of kubectl")
	k.Expect(k.read("calls")).NotTo(ContainSubstring("create"))
}

func TestKubeRefusesFaultsWithTheReason(t *testing.T) {
	t.Parallel()
	baseline := func(k *standIn) {
		k.use("dry-run.err", "no-host-pid.err")
		k.use("ephemeral-container.err", "no-net-admin.err")
	}
	withCommand := disposable
	withCommand.Faults = []string{"kill=true {node}"}
	for name, c := range map[string]struct {
		spec   target.Spec
		change func(*standIn)
		// reasons has "" for a fault that is possible.
		reasons map[cluster.Kind]string
	}{
		"not disposable": {target.Spec{Kube: "nacos"}, func(*standIn) {}, map[cluster.Kind]string{cluster.Erase: "add --disposable"}},
		"Pod Security": {disposable, baseline, map[cluster.Kind]string{
			cluster.Kill: "hostPID=true", cluster.Loss: "NET_ADMIN", cluster.Stop: "would erase its data", cluster.Erase: "",
			cluster.Delay: "needs a command",
		}},
		"claims": {withCommand, func(k *standIn) { baseline(k); k.keepData() }, map[cluster.Kind]string{
			cluster.Stop: "", cluster.Erase: "--kube-delete-claims", cluster.Kill: "",
		}},
		"no volume, few rights": {disposable, func(k *standIn) {
			k.edit("statefulsets.json", "/home/nacos/data", "/elsewhere")
			k.deny(`"pods".*"delete"`)
		}, map[cluster.Kind]string{cluster.Kill: "on no volume", cluster.Erase: "rights to delete pods", cluster.Pause: ""}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := threePods(t)
			c.change(k)
			nodes := k.open(t, c.spec)
			for kind, reason := range c.reasons {
				if err := nodes.CanInject(cluster.Fault{Kind: kind, Nodes: []int{0}}); reason == "" {
					k.Expect(err).To(Succeed())
				} else {
					k.Expect(err).To(MatchError(ContainSubstring(reason)))
				}
			}
		})
	}
}

func TestKubeRefusesAnUnhealthyCluster(t *testing.T) {
	t.Parallel()
	s := disposable
	s.Wait = time.Nanosecond
	for says, change := range map[string]func(*standIn){
		"nacos-0 is not ready":  func(k *standIn) { k.edit("pods.json", `"ready":true`, `"ready":false`) },
		"does not list nacos-0": func(k *standIn) { k.edit("pods.json", "127.0.0.1", "10.0.0.1") },
	} {
		t.Run(says, func(t *testing.T) {
			t.Parallel()
			k := threePods(t)
			change(k)
			_, err := target.Open(k.ctx, s, target.Options{Use: target.Faults})
			k.Expect(err).To(MatchError(ContainSubstring(says)))
		})
	}
}

func TestUndoFindsTheJobsOfOtherMachines(t *testing.T) {
	t.Parallel()
	k := newStandIn(t, 1)
	k.write("jobs.json", `{"items":[{"metadata":{"name":"nacos-tck-abcd-signals-0"}}]}`)
	r := k.run(t, "chaos", "undo", "--kube", "nacos")
	r.check(t, reports.ExitExpected)
	k.Expect(r.stdout).To(ContainSubstring("done: delete the Job nacos-tck-abcd-signals-0"))
	k.Expect(k.read("calls")).To(ContainSubstring("get jobs --output=json --selector=nacos-tck/run"))
}
