package selftest

import (
	"context"
	"encoding/json"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/reports"
)

// argument is a part of a command that a library can lose.
type argument struct {
	// words are those with which a check names it.
	words string
	drop  func(*adapter.Command)
}

func ofInstances(words string, drop func(*adapter.Instance)) argument {
	return argument{words, func(c *adapter.Command) {
		if c.Instance != nil {
			drop(c.Instance)
		}
		for i := range c.Instances {
			drop(&c.Instances[i])
		}
	}}
}

var (
	// wholeCall leaves a command that succeeds and does nothing.
	wholeCall = argument{"", func(c *adapter.Command) { *c = adapter.Command{ID: c.ID, Op: adapter.OpCPUTime} }}

	group     = argument{"group", func(c *adapter.Command) { c.Group = "" }}
	clusters  = argument{"DEFAULT|clusters|99", func(c *adapter.Command) { c.Clusters = nil }}
	cluster   = ofInstances("cluster", func(i *adapter.Instance) { i.Cluster = "DEFAULT" })
	weight    = ofInstances("weight", func(i *adapter.Instance) { i.Weight = 1 })
	metadata  = ofInstances("metadata", func(i *adapter.Instance) { i.Metadata = nil })
	ephemeral = ofInstances("ephemeral", func(i *adapter.Instance) { i.Ephemeral = true })
)

// argumentsOf has the arguments of each operation whose loss changes what a server does or what the application gets.
var argumentsOf = map[adapter.Op][]argument{
	adapter.OpRegister: {
		group, cluster, weight, metadata, ephemeral,
		ofInstances("enabled", func(i *adapter.Instance) { i.Enabled = true }),
		ofInstances("healthy", func(i *adapter.Instance) { i.Healthy = true }),
	},
	adapter.OpBatchRegister: {group, cluster, weight, metadata},
	adapter.OpDeregister:    {group, cluster, ephemeral},
	adapter.OpSubscribe:     {group, clusters},
	adapter.OpUnsubscribe:   {{"", group.drop}},
	adapter.OpInstances:     {group, clusters},
	adapter.OpSelect:        {group, clusters},
	adapter.OpPick:          {{"", group.drop}, clusters, {"count", func(c *adapter.Command) { c.Count = 1 }}},
	adapter.OpGet:           {group},
	adapter.OpPublish: {
		group,
		{"type", func(c *adapter.Command) { c.Type = "" }},
		{"casMd5", func(c *adapter.Command) { c.CasMD5 = "" }},
	},
	adapter.OpRemove:     {group},
	adapter.OpListen:     {group},
	adapter.OpUnlisten:   {{"", group.drop}},
	adapter.OpFuzzyWatch: {{"", group.drop}},
}

// withoutServer has the operations that ask no server for anything. The checks of failover files and of closing are about them.
var withoutServer = []adapter.Op{adapter.OpNamingFailover, adapter.OpConfigFailover, adapter.OpCPUTime, adapter.OpCreate, adapter.OpClose}

// losing returns a correct client that loses an argument of one operation.
func losing(over transport, op adapter.Op, lost argument) serveFunc {
	return func(ctx context.Context, env adapter.Environment, in io.Reader, out io.Writer) error {
		changed, to := io.Pipe()
		defer changed.Close()

		go func() {
			defer to.Close()
			for commands := json.NewDecoder(in); ; {
				var command adapter.Command
				if commands.Decode(&command) != nil {
					return
				}
				if command.Op == op {
					lost.drop(&command)
				}
				json.NewEncoder(to).Encode(command)
			}
		}()
		return over.client(defects{}).Serve(ctx, env, changed, out)
	}
}

func TestEachLostCallOrArgumentIsNamed(t *testing.T) {
	t.Parallel()
	type loss struct {
		over transport
		op   adapter.Op
		lost argument
	}

	var losses []loss
	for _, o := range adapter.Operations {
		if slices.Contains(withoutServer, o.Op) {
			continue
		}
		if argumentsOf[o.Op] == nil {
			t.Errorf("expected the arguments of the operation %s in argumentsOf", o.Op)
		}

		for _, over := range transports {
			library := adapter.Library{Hello: over.client(defects{}).Hello()}
			for _, lost := range append([]argument{wholeCall}, argumentsOf[o.Op]...) {
				// A connection has one instance in a service, so servers read no cluster from its deregistration.
				isHarmless := over == overGRPC && o.Op == adapter.OpDeregister && lost.words == cluster.words
				if library.Has(o.Capability) && !isHarmless {
					losses = append(losses, loss{over, o.Op, lost})
				}
			}
		}
	}

	for _, l := range sample(losses, 16) {
		t.Run(strings.Join([]string{string(l.op), string(l.over), l.lost.words}, ","), func(t *testing.T) {
			t.Parallel()
			selected := []string{"client.connection.calls-arrive", "client.connection.call-effect", "client.connection.optional-arguments"}

			var reasons []string
			for _, result := range run(t, losing(l.over, l.op, l.lost), "", selected...) {
				if result.Verdict != reports.Fail {
					continue
				}

				namesArgument := slices.ContainsFunc(strings.Split(l.lost.words, "|"), func(word string) bool { return strings.Contains(result.Reason, word) })
				if strings.Contains(result.Reason, "call "+string(l.op)) && namesArgument {
					t.Log(result.Reason)
					return
				}
				reasons = append(reasons, result.Reason)
			}
			t.Errorf("expected a failure that names the call and %q, found %q", l.lost.words, reasons)
		})
	}
}
