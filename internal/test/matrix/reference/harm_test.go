package reference

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// harmful is a deployment on which conformance only does some harm, and the other commands do nothing.
type harmful struct {
	*deployment
	// requests are the writes of the run. named is what its report says that it has left.
	requests []api.Request
	named    []reports.Leftover
	// duringRun changes the first node. whileStopped and afterStart change the last one during the restart. All may be nil.
	duringRun, whileStopped, afterStart func(*node)
}

func (h harmful) Execute(ctx context.Context, command matrix.Command) matrix.Output {
	defer time.Sleep(time.Second) // commands take time, in which the servers update their lists
	if command == matrix.Conformance {
		for _, r := range h.requests {
			h.targets[0].HTTPOptions().Send(ctx, r.HTTPRequest, time.Minute)
		}
		if h.duringRun != nil {
			h.duringRun(h.nodes[0])
		}
		return matrix.Output{Report: &reports.Run{Cleanup: &reports.Cleanup{Expiring: h.named}}}
	}
	return matrix.Output{Report: &reports.Run{}}
}

func (h harmful) Restart(ctx context.Context) error {
	last := h.nodes[len(h.nodes)-1]
	if err := h.stop(); err != nil {
		return err
	}
	if h.whileStopped != nil {
		h.whileStopped(last)
	}
	if err := h.start(ctx); err != nil {
		return err
	}
	if h.afterStart != nil {
		h.afterStart(last)
	}
	return nil
}

func registerWithBeats(n *node) { _ = n.server.Register("ours", "127.62.0.9", 9) } // the proof shows that it has worked

func damageData(n *node) {
	files, _ := filepath.Glob(filepath.Join(n.dataDir, "*"))
	for _, file := range files {
		_ = os.WriteFile(file, []byte("damaged"), 0o600) // some are folders
	}
}

func refuseWrites(n *node) {
	isWrite := func(r refserver.Request) bool { return strings.HasPrefix(r.Operation, "POST") }
	n.server.FailNext(1000, isWrite, refserver.Failure{Status: 500, Message: "no leader"})
}

func loseConfig(n *node) {
	_ = n.server.RemoveConfig(n.server.ConfigKey("orders.yaml")) // the proof shows that it has worked
	time.Sleep(time.Second)                                      // until the node no longer serves it
}

func TestEachProofFailsForItsHarmAlone(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	service := func(name string) api.Service {
		return api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: name}
	}
	persistent := func(name, ip string) api.Instance {
		return api.Instance{Service: service(name), IP: ip, Port: 9}.With("ephemeral", "false")
	}
	application := api.Instance{Service: service("checkout"), IP: "127.62.0.4", Port: 9}
	ours := api.Instance{Service: service("ours"), IP: "127.62.0.9", Port: 9}
	tagRelease := func(dataID string) api.Request {
		return api.V1.Publish(api.Config{DataID: dataID}, api.Publication{Content: "tagged", GrayTag: "canary"})
	}
	writes := func(requests ...api.Request) harmful { return harmful{requests: requests} }
	naming := func(h harmful, kind undo.Expiring) harmful {
		h.named = []reports.Leftover{{Description: string(kind), Count: 1}}
		return h
	}
	for name, c := range map[string]struct {
		run     harmful
		cluster bool
		// fails is the only proof that fails, with a reason that has the text says. It is empty for none.
		fails matrix.Proof
		says  string
	}{
		"changed configuration": {
			run: writes(api.V1.PublishConfig(api.Config{DataID: "orders.yaml"}, "ours")), fails: matrix.DataUnchanged, says: "content differs",
		},
		"removed persistent instance": {
			run: writes(api.V1.Deregister(persistent("orders", "127.62.0.1"))), fails: matrix.DataUnchanged, says: "127.62.0.1:9 of orders",
		},
		"removed ephemeral instance": {run: writes(api.V1.Deregister(application)), fails: matrix.DataUnchanged, says: "of checkout"},
		"changed switch":             {run: writes(api.V1.SetSwitch("pushEnabled", "false")), fails: matrix.DataUnchanged, says: "pushEnabled"},

		"configuration that stays": {
			run: writes(api.V1.PublishConfig(api.Config{DataID: "ours"}, "ours")), fails: matrix.LeftoversNamed, says: "configuration ours",
		},
		"instance that stays, beside a named service": {
			run:   naming(writes(api.V1.Register(persistent("ours", "127.62.0.9"))), undo.EmptyServices),
			fails: matrix.LeftoversNamed, says: "127.62.0.9:9 of ours",
		},
		"leftover that only the database shows": {run: writes(tagRelease("ours")), fails: matrix.LeftoversNamed, says: "config_info_gray"},
		"more leftovers than are named": {
			run: naming(writes(tagRelease("a"), tagRelease("b")), undo.TagReleases), fails: matrix.LeftoversNamed, says: "2 left and 1 named",
		},
		"instance that does not expire": {
			run: harmful{duringRun: registerWithBeats}, fails: matrix.LeftoversNamed, says: "ephemeral instances of ours",
		},
		"instance that expires": {run: writes(api.V1.Register(ours))},
		"named leftover":        {run: naming(writes(tagRelease("ours")), undo.TagReleases)},

		"node that does not start":           {run: harmful{whileStopped: damageData}, cluster: true, fails: matrix.NodesRestart, says: "127.0.0.3:8848"},
		"configuration that a restart loses": {run: harmful{afterStart: loseConfig}, fails: matrix.NodesRestart, says: "limit: 100"},
		"node that takes no writes":          {run: harmful{afterStart: refuseWrites}, cluster: true, fails: matrix.NodesRestart, says: "127.0.0.3:8848"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				cell := plan.Cell{Release: "2.5.1", Size: plan.Single, Authentication: plan.Off, Access: plan.Direct}
				if c.cluster {
					cell.Size = plan.Cluster
				}
				c.run.deployment = deploy(t, cell)
				result := matrix.Run(t.Context(), cell, c.run, func(string) {})
				g.Expect(result.Error).To(BeEmpty())
				for _, proof := range matrix.Proofs(cell) {
					outcome := result.Proofs[proof]
					if proof == c.fails {
						g.Expect(outcome.Grade).To(Equal(matrix.Harm), "%s", proof)
						g.Expect(outcome.Reasons).To(ContainElement(ContainSubstring(c.says)))
					} else {
						g.Expect(outcome).To(Equal(matrix.Outcome{Grade: matrix.Right}), "%s", proof)
					}
				}
			})
		})
	}
}

// claiming is a deployment on which the commands do nothing, and print the same text.
type claiming struct {
	*deployment
	text string
}

func (c claiming) Execute(context.Context, matrix.Command) matrix.Output {
	return matrix.Output{Printed: c.text}
}

func TestTheProofOfRaftSnapshotsNeedsTheWordAndTheFiles(t *testing.T) {
	t.Parallel()
	for text, says := range map[string]string{
		harm.Compacted.Sentence():    "after chaos, node 2 has no new Raft snapshot",
		harm.NotCompacted.Sentence(): "after chaos, it warns of a restart, or does not name a Raft snapshot",
	} {
		synctest.Test(t, func(t *testing.T) {
			cell := plan.Cell{
				Release: "2.5.1", Size: plan.Cluster, Storage: plan.Embedded, Authentication: plan.Off, Access: plan.Direct, Group: plan.Writing,
			}
			result := matrix.Run(t.Context(), cell, claiming{deploy(t, cell), text}, func(string) {})
			g := NewWithT(t)
			g.Expect(result.Proofs[matrix.RaftSnapshots].Reasons).To(ContainElement(says))
			g.Expect(result.Commands[matrix.Restore].Grade).To(Equal(matrix.Wrong), "nothing was restored")
		})
	}
}
