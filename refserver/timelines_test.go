package refserver_test

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

// replayed is a cluster that goes through the events of a recording, with the same clients.
type replayed struct {
	cluster
	line  behaviour.Line
	begin time.Time
	// victim is the node with the fault.
	victim int
	// lines are what the nodes show, in the format of the recording.
	lines []timelineLine
	// last is what each node showed last.
	last map[string]string
	// silent are the nodes that do not answer.
	silent map[int]bool
	// names are those of the instances by address, and connections those of the clients over gRPC.
	names       map[string]string
	connections map[string]*wire.GRPCConn
	// dying ends when a node is killed, and some clients with it.
	dying context.Context
	kill  context.CancelFunc
}

// replay repeats the events of a recording until a time, and returns what the nodes show.
func (c cluster) replay(recorded []timelineLine, line behaviour.Line, until time.Duration) []timelineLine {
	r := &replayed{
		cluster: c, line: line, begin: time.Now(), last: map[string]string{}, silent: map[int]bool{}, names: map[string]string{},
		connections: map[string]*wire.GRPCConn{},
	}
	first := recorded[slices.IndexFunc(recorded, func(l timelineLine) bool { return l.Event != "" })]
	r.victim = max(first.Node, first.Alone) - 1
	all, end := context.WithCancel(c.t.Context())
	defer end()
	r.dying, r.kill = context.WithCancel(all)
	for _, l := range recorded {
		r.watchUntil(l.at())
		switch {
		case l.Event != "":
			r.cause(l)
		case l.Op == "register":
			r.startBeats(all, l)
		case l.Op == "grpc register" && !strings.HasPrefix(l.Client, "grpc-new"): // those are for another service
			r.connectClient(l)
		case l.Op == "connection lost":
			r.connections[l.Client].Close()
		}
	}
	r.watchUntil(until)
	return r.lines
}

// watchUntil notes what the nodes show, twice a second as in the recordings.
func (r *replayed) watchUntil(at time.Duration) {
	const period = 500 * time.Millisecond
	for {
		now := time.Since(r.begin)
		next := now.Truncate(period) + period
		if next > at {
			time.Sleep(at - now) // not at all if an event took longer
			return
		}
		time.Sleep(next - now)
		synctest.Wait()
		for node := range r.Size() {
			if !r.silent[node] {
				r.watch(node)
			}
		}
	}
}

func (r *replayed) watch(node int) {
	var members []string
	for i, state := range strings.Fields(r.states(node)) {
		members = append(members, fmt.Sprintf("%d:%s", i+1, state))
	}
	r.note(timelineLine{Node: node + 1, Members: strings.Join(members, " ")}, fmt.Sprint(node, "members"), strings.Join(members, " "))
	for _, service := range replayedServices {
		var list []string
		for _, in := range r.Node(node).Instances(r.Node(node).Key(r.service(service))) {
			mark := "+"
			if !in.Healthy {
				mark = "-"
			}
			list = append(list, r.names[in.IP]+mark)
		}
		slices.Sort(list)
		shown := strings.Join(list, " ")
		if shown == "" {
			shown = "(empty)"
		}
		r.note(timelineLine{Node: node + 1, Service: service, List: shown}, fmt.Sprint(node, service), shown)
	}
}

// note adds a line if it shows something new.
func (r *replayed) note(l timelineLine, what, shown string) {
	if r.last[what] != shown {
		r.last[what], l.T = shown, time.Since(r.begin).Seconds()
		r.lines = append(r.lines, l)
	}
}

func (r *replayed) cause(l timelineLine) {
	l.T = time.Since(r.begin).Seconds()
	r.lines = append(r.lines, l)
	node := l.Node - 1
	switch l.Event {
	case "kill -9":
		r.kill()
		r.silent[node] = true
		r.must(r.Kill(node))
	case "HTTP open":
		r.must(r.Start(r.t.Context(), node))
		r.silent[node] = false
	case "partition":
		r.Partition(l.Alone - 1)
	case "heal":
		r.Heal()
	case "SIGSTOP":
		r.silent[node] = true
		r.Pause(node)
	case "SIGCONT":
		r.Resume(node)
		r.silent[node] = false
	case "restart": // HTTP open follows
	default:
		r.t.Fatalf("unknown event %q", l.Event)
	}
}

// service returns the full name of one of replayedServices.
func (r *replayed) service(name string) string {
	for n := 0; name == "hv" || name == "hs"; n++ {
		full := fmt.Sprint(name, "-", n)
		if (r.owner("DEFAULT_GROUP@@"+full) == r.victim) == (name == "hv") {
			return full
		}
	}
	return name
}

// startBeats registers an instance and sends a beat every five seconds. Its name says who is responsible for it and whom the client
// knows.
func (r *replayed) startBeats(ctx context.Context, l timelineLine) {
	survivors, nodes, service := strings.Contains(l.Client, "survivor-owned"), r.Size(), "h"
	b, err := behaviour.ForLine(r.line)
	r.must(err)
	switch {
	case b.Cluster.SharesServices && survivors:
		service = r.service("hs")
	case b.Cluster.SharesServices:
		service = r.service("hv")
	}
	if strings.Contains(l.Client, "sticks") || strings.Contains(l.Client, "dies") {
		nodes = 1
	}
	if strings.Contains(l.Client, "dies") {
		ctx = r.dying
	}
	owner := r.victim
	if survivors {
		owner = (r.victim + 1) % r.Size()
	}
	ip := r.address(l.Client, func(ip string) bool { return r.owner(ip+":80") == owner })
	r.register(l.Node-1, service, ip)
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(5 * time.Second):
			}
			for i := range nodes {
				node := (l.Node - 1 + i) % r.Size()
				x := r.send(node, "PUT", "/v1/ns/instance/beat", service, ip)
				if strings.Contains(x.Body, "20404") {
					x = r.send(node, "POST", "/v1/ns/instance", service, ip)
				}
				if x.Status == 200 {
					break
				}
			}
		}
	}()
}

// address returns a new address for an instance.
func (r *replayed) address(name string, fits func(ip string) bool) string {
	for n := 1; ; n++ {
		if ip := fmt.Sprintf("10.0.0.%d", n); r.names[ip] == "" && fits(ip) {
			r.names[ip] = name
			return ip
		}
	}
}

// connectClient registers an instance over a new connection. That of a client that registers again has a mark.
func (r *replayed) connectClient(l timelineLine) {
	name := l.Client
	if r.connections[name] != nil {
		name += "'"
	}
	ip := r.address(name, func(string) bool { return true })
	r.connections[l.Client] = r.at(l.Node - 1).connect()
	if x := r.connections[l.Client].Request(r.t.Context(), registration("g", ip)); errorCode(x) != 0 {
		r.t.Fatalf("register %s: %s", name, x.Body)
	}
}

// timelines are the recordings that are replayed.
var timelines = []struct {
	name string
	line behaviour.Line
	// until is the end of the part that is replayed.
	until time.Duration
	// uptime is the age of the cluster at the start. It decides when the periodic messages between nodes are due, and is the one
	// that fits the recording best.
	uptime time.Duration
	// differs has the changes that do not agree, as patterns of path.Match, and the reasons.
	differs map[string]string
}{
	{"1.4.8-kill-leader-node", behaviour.Line14, 90 * time.Second, 29 * time.Second, map[string]string{
		"HTTP open: node 1 shows member ? DOWN":                        answersLater,
		"HTTP open: node 1 lists hs:survivor-owned-sticks-to-victim *": answersLater,
	}},
	{"1.4.8-partition-leader-alone", behaviour.Line14, 90 * time.Second, 22 * time.Second, map[string]string{
		"partition: node ? lists *":              whileNodesDisagree,
		"heal: node ? lists *":                   whileNodesDisagree,
		"heal: node ? shows member ? SUSPICIOUS": "A report that was sent before the heal fails after it. Between real nodes, TCP sends it again in time.",
	}},
	{"2.5.1-kill-leader-node", behaviour.Line25, 230 * time.Second, 28 * time.Second, map[string]string{
		"kill -9: node ? lists h:alive-via-* *": "Live clients of the killed node are unhealthy for up to 4 s if the first check of their new owner " +
			"comes before their next beat. Here the beat comes first.",
	}},
	{"2.5.1-partition-leader-alone", behaviour.Line25, 95 * time.Second, 37 * time.Second, map[string]string{
		"partition: node ? lists h:*":      whileNodesDisagree,
		"heal: node ? lists h:*":           whileNodesDisagree,
		"heal: node 3 shows member 1 DOWN": "The state of a member can change several times after a heal, if reports sent before it still fail.",
	}},
	{"2.5.1-sigstop-25", behaviour.Line25, 45 * time.Second, 30 * time.Second, map[string]string{
		"SIGSTOP: node ? lists h:*": whileNodesDisagree,
		"SIGCONT: node ? lists h:*": whileNodesDisagree,
	}},
}

// answersLater is why the first seconds of a node that starts again are not seen.
const answersLater = "A real node answers while it gets to know the others. Here it answers three seconds later."

// whileNodesDisagree is why lists differ while a node is cut off or paused, and until all nodes agree again.
const whileNodesDisagree = "While nodes disagree about who is responsible, it depends on the moments of beats and checks which instances " +
	"are missing or unhealthy for a while. The last change and the lists in the end agree."

// tolerance returns how far the times of a change may be apart. Members report to each other every four seconds, so the best uptime
// leaves up to two, and the nodes were asked twice a second. Beats and copies are checked every five seconds.
func tolerance(change string) time.Duration {
	if strings.Contains(change, " shows member ") {
		return 3 * time.Second
	}
	return 5 * time.Second
}

// TestTimelines expects that nodes show the changes after a fault when those of a real cluster did.
func TestTimelines(t *testing.T) {
	t.Parallel()
	for _, test := range timelines {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			recorded := slices.DeleteFunc(readTimeline(t, test.name), func(l timelineLine) bool { return l.at() > test.until })
			clusterBubble(t, func(t *testing.T, c cluster) {
				time.Sleep(test.uptime)
				want, last := changes(recorded)
				got, end := changes(c.replay(recorded, test.line, test.until))
				compareChanges(t, want, got, test.differs)
				if !maps.Equal(last, end) {
					t.Errorf("in the end: expected %v, found %v", last, end)
				}
			}, refserver.WithLine(test.line), refserver.WithElectionTimeout(time.Hour)) // an election at a random time would change how long a start takes
		})
	}
}

func compareChanges(t *testing.T, want, got map[string]time.Duration, differs map[string]string) {
	t.Helper()
	all, used := maps.Clone(want), map[string]bool{}
	maps.Copy(all, got)
	for _, change := range slices.Sorted(maps.Keys(all)) {
		expected, recorded := want[change]
		found, replayed := got[change]
		if recorded && replayed && (expected-found).Abs() <= tolerance(change) {
			continue
		}
		declared := false
		for pattern := range differs {
			if matches, err := path.Match(pattern, change); err != nil {
				t.Fatalf("%s: %v", pattern, err)
			} else if matches {
				declared, used[pattern] = true, true
			}
		}
		switch {
		case declared:
		case !replayed:
			t.Errorf("%s: expected after %s, found no such change", change, expected)
		case !recorded:
			t.Errorf("%s: expected no such change, found one after %s", change, found)
		default:
			t.Errorf("%s: expected after %s, found after %s", change, expected, found)
		}
	}
	for pattern := range differs {
		if !used[pattern] {
			t.Errorf("%s: expected a difference as declared, found none", pattern)
		}
	}
}
