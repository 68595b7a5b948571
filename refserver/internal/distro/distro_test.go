package distro

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

var web = naming.ServiceKey{Namespace: "public", Group: "DEFAULT_GROUP", Name: "web"}

// pair is a cluster of two members without any transport for clients.
type pair struct {
	t       *testing.T
	network *cluster.Network
	a, b    *Node
}

// withPair runs a test in virtual time, once the members see each other. The changes apply to the behaviour of both.
func withPair(t *testing.T, lineA, lineB behaviour.Line, test func(p pair), changes ...func(*behaviour.Cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		p := pair{t: t, network: cluster.NewNetwork()}
		c := clock.New(nil)
		t.Cleanup(c.Close)
		first, second := p.network.Join("a:8848", c), p.network.Join("b:8848", c)
		start := func(peers *cluster.Node, line behaviour.Line) *Node {
			b, err := behaviour.ForLine(line)
			if err != nil {
				t.Fatal(err)
			}
			b.Heartbeat.MarksUnhealthy, b.Heartbeat.Expires = false, false // no client beats
			for _, change := range changes {
				change(&b.Cluster)
			}
			r := naming.New(b, c)
			n := New(peers, r, c, func() bool { return false })
			t.Cleanup(r.Close)
			t.Cleanup(n.Close)
			t.Cleanup(peers.Serve(cluster.Service{Receive: n.Receive}))
			return n
		}
		p.a, p.b = start(first, lineA), start(second, lineB)
		time.Sleep(10 * time.Second)
		test(p)
	})
}

// register registers an instance at a member that is responsible for it, and returns that member, the other one, and the address.
func (p pair) register() (owner, other *Node, ip string) {
	p.t.Helper()
	owner, other, ip = p.a, p.b, "10.0.0.1"
	tag := ip + ":80"
	if p.a.registry.SharesServices() {
		tag = web.Grouped()
	}
	if !owner.Owns(tag) {
		owner, other = other, owner
	}
	in := naming.Instance{IP: ip, Port: 80, Weight: 1, Healthy: true, Enabled: true, Cluster: "DEFAULT"}
	if err := owner.registry.Register(web, in, true, naming.Attributes{}); err != nil {
		p.t.Fatal(err)
	}
	return owner, other, ip
}

// expect waits for a time, and compares the number of instances at a member.
func (p pair) expect(after time.Duration, n *Node, want int) {
	p.t.Helper()
	time.Sleep(after)
	synctest.Wait()
	if got := len(n.registry.Publishers(web)); got != want {
		p.t.Errorf("after %s: expected %d instances at %s, found %d", after, want, n.peers.Self(), got)
	}
}

func (p pair) cut() {
	p.network.Drop("a:8848", "b:8848", 1)
	p.network.Drop("b:8848", "a:8848", 1)
}

func TestEachTagHasOneOwner(t *testing.T) {
	withPair(t, "2.5", "2.5", func(p pair) {
		owned := 0
		for i := range 100 {
			tag := fmt.Sprintf("10.0.0.%d:80", i)
			if p.a.Owns(tag) == p.b.Owns(tag) {
				t.Errorf("%s: expected one owner", tag)
			}
			if p.a.Owns(tag) {
				owned++
			}
		}
		if owned == 0 || owned == 100 {
			t.Errorf("expected both members to own a part, found %d of 100 at the first", owned)
		}
		p.cut()
		time.Sleep(30 * time.Second)
		if !p.a.Owns("x") || !p.b.Owns("x") {
			t.Error("expected each member to own everything while the other one is DOWN")
		}
	})
}

func TestChangesArriveAfterTheDelayOfTheLine(t *testing.T) {
	for line, delay := range map[behaviour.Line]time.Duration{"1.4": 2 * time.Second, "2.5": time.Second} {
		withPair(t, line, line, func(p pair) {
			owner, other, ip := p.register()
			if waiting := owner.Waiting(); waiting != 1 {
				t.Errorf("line %s: expected 1 waiting change, found %d", line, waiting)
			}
			p.expect(delay-time.Millisecond, other, 0)
			p.expect(delay/10, other, 1)
			if err := owner.registry.Deregister(web, ip, 80, "DEFAULT", true); err != nil {
				t.Fatal(err)
			}
			p.expect(delay+delay/10, other, 0)
		})
	}
}

func TestALostChangeIsSentAgain(t *testing.T) {
	for retries, want := range map[bool]int{true: 1, false: 0} {
		withPair(t, "2.5", "2.5", func(p pair) {
			p.cut()
			_, other, _ := p.register()
			p.expect(2*time.Second, other, 0)
			p.network.Heal()
			p.expect(15*time.Second, other, want)
		}, func(c *behaviour.Cluster) { c.RetriesSync = retries })
	}
}

func TestALoadedMemberRepairsCopies(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.5"} {
		withPair(t, line, line, func(p pair) {
			owner, other, _ := p.register()
			p.expect(3*time.Second, other, 1)
			other.registry.Drop(func(string) bool { return true })
			p.expect(10*time.Second, other, 0)
			owner.HasLoaded()
			p.expect(6*time.Second, other, 1)
		})
	}
}

func TestLoadTriesAgainUntilAMemberAnswers(t *testing.T) {
	withPair(t, "2.5", "2.5", func(p pair) {
		p.cut()
		_, other, _ := p.register()
		asked := make(chan struct{})
		other.Load(func() { close(asked) })
		<-asked
		p.network.Heal()
		p.expect(29*time.Second, other, 0)
		p.expect(2*time.Second, other, 1)
	}, func(c *behaviour.Cluster) { c.RetriesSync = false })
}

func TestMembersOf14And25ShareNothing(t *testing.T) {
	withPair(t, "1.4", "2.5", func(p pair) {
		p.a.HasLoaded()
		p.b.HasLoaded()
		_, other, _ := p.register()
		other.Load(func() {})
		p.expect(20*time.Second, other, 0)
	})
}
