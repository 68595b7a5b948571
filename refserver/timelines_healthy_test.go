package refserver_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// TestFormationTimelines expects that members see each other UP as long after their ports have opened as real ones did.
func TestFormationTimelines(t *testing.T) {
	t.Parallel()
	for name, line := range map[string]behaviour.Line{"1.4.8-formation": behaviour.Line14, "2.0.4-formation": behaviour.Line20} {
		first, opened, formed := map[int]string{}, map[int]time.Duration{}, map[int]time.Duration{}
		for _, l := range readTimeline(t, name) {
			if members, _ := l.Members.(string); strings.HasPrefix(members, "1:") {
				node := l.Node - 1
				if first[node] == "" {
					first[node], opened[node] = strings.NewReplacer("1:", "", "2:", "", "3:", "").Replace(members), l.at()
				}
				formed[node] = l.at() - opened[node]
			}
		}
		clusterBubble(t, func(t *testing.T, c cluster) {
			for node := range c.Size() {
				if found := c.states(node); found != first[node] {
					t.Errorf("%s: expected node %d to show %q at first, found %q", name, node, first[node], found)
				}
			}
			var took time.Duration
			for node := range c.Size() {
				took += c.when(node, "UP UP UP")
			}
			recorded := max(formed[0], formed[1], formed[2])
			between(t, name, took, recorded-2*time.Second, recorded+2*time.Second) // one period of the reports
		}, refserver.WithLine(line))
	}
}

// writeProbe has the kind of a recorded write, its operation, its node and maybe the node that is responsible.
var writeProbe = regexp.MustCompile(`^(\w+) (register|deregister|connection closed|publish) at n(\d)(?:, owner n(\d))?`)

// never is the time of a write that a node did not show while it was watched.
const never = 9 * time.Second

// writer repeats the writes of a recording. A removal is that of the registration before it.
type writer struct {
	cluster
	instance api.Instance
	conn     *wire.GRPCConn
	count    int
}

// choose makes a new instance for which a node is responsible on every line.
func (w *writer) choose(owner int) {
	w.instance = api.Instance{IP: w.ownedBy(owner), Port: 80}
	for w.instance.Service.Name == "" || w.owner(w.instance.Service.Grouped()) != owner {
		w.count++
		w.instance.Service.Name = fmt.Sprint("s", w.count)
	}
}

func (w *writer) do(node int, r api.Request) api.Answer {
	if r.Payload != nil {
		return api.GRPCAnswer(w.conn.Request(w.t.Context(), r.Payload))
	}
	client := w.at(node).http()
	defer client.Close()
	return api.HTTPAnswer(client.Do(w.t.Context(), r.HTTPRequest))
}

// write sends a write, and returns a function that reports whether a node shows it.
func (w *writer) write(kind, operation string, node, owner int) (shows func(node int) bool) {
	version := map[string]*api.Version{"v1": api.V1, "persistent": api.V1, "v3": api.V3, "gRPC": api.GRPC}[kind]
	switch operation {
	case "publish":
		id := fmt.Sprint("c", node)
		w.publish(node, id)
		return func(node int) bool { return w.serves(node, id) }
	case "register":
		w.choose(owner)
		w.instance = w.instance.With("ephemeral", strconv.FormatBool(kind != "persistent"))
		if version == api.GRPC {
			w.conn = w.at(node).connect()
		}
		w.do(node, version.Register(w.instance))
	case "deregister":
		w.do(node, version.Deregister(w.instance))
	default:
		w.conn.Close()
	}
	return func(node int) bool {
		return w.do(node, api.V1.ListInstances(w.instance.Service)).State(w.instance.Address()).IsPresent() == (operation == "register")
	}
}

// delays returns how long it takes until each node shows a write.
func (w *writer) delays(shows func(node int) bool) []time.Duration {
	all := slices.Repeat([]time.Duration{never}, w.Size())
	for begin := time.Now(); time.Since(begin) < never && slices.Contains(all, never); time.Sleep(125 * time.Millisecond) {
		for node := range all {
			if all[node] == never && shows(node) {
				all[node] = time.Since(begin)
			}
		}
	}
	return all
}

// TestReplicationTimelines expects each write to show within the range of the real times for its kind, at the node that applies
// it first and at the others.
func TestReplicationTimelines(t *testing.T) {
	t.Parallel()
	for name, line := range map[string]behaviour.Line{"1.4.8-replication": behaviour.Line14, "3.0.3-replication": behaviour.Line30} {
		clusterBubble(t, func(t *testing.T, c cluster) {
			c.must(c.WaitConverged(t.Context()))
			w, recorded, replayed := writer{cluster: c}, map[string][]time.Duration{}, map[string][]time.Duration{}
			for _, l := range readTimeline(t, name) {
				probe := writeProbe.FindStringSubmatch(l.Probe)
				if probe == nil {
					continue
				}
				node, owner := int(probe[3][0]-'1'), int((probe[4] + probe[3])[0]-'1')
				for reader, took := range w.delays(w.write(probe[1], probe[2], node, owner)) {
					kind, expected := fmt.Sprintf("%s: %s %s", name, probe[1], probe[2]), never
					if probe[1] != "persistent" && probe[1] != "config" {
						kind += fmt.Sprintf(", read at the owner %t", reader == owner)
					}
					if probe[1] == "v3" {
						kind += fmt.Sprintf(", written at the owner %t, read there %t", node == owner, reader == node)
					}
					if seconds, shown := l.VisibleAfter[fmt.Sprint("n", reader+1)].(float64); shown {
						expected = time.Duration(seconds * float64(time.Second))
					}
					recorded[kind], replayed[kind] = append(recorded[kind], expected), append(replayed[kind], took)
				}
			}
			if len(replayed) == 0 {
				t.Fatalf("%s: expected writes, found none", name)
			}
			const margin = 300 * time.Millisecond // two reads
			for kind, times := range replayed {
				for _, took := range times {
					between(t, kind, took, slices.Min(recorded[kind])-margin, slices.Max(recorded[kind])+margin)
				}
			}
		}, refserver.WithLine(line))
	}
}
