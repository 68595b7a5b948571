package leak

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// model is a server whose figures are a function of the items that it has got.
type model struct {
	holds   func(*model) reading
	refuses string
	batches []batch
}

type batch struct {
	kind  traffic.Kind
	count int
	at    time.Time
}

func (*model) Obstacle(traffic.Kind) string { return "" }
func (*model) Close()                       {}

func (m *model) Send(_ context.Context, k traffic.Kind, count int) error {
	if k.Item == m.refuses {
		return errors.New("refused")
	}
	m.batches = append(m.batches, batch{k, count, time.Now()})
	return nil
}

const forever = 24 * time.Hour

// count returns the number of recent items. An empty way stands for all ways.
func (m *model) count(item, way string, age time.Duration) (sum float64) {
	for _, b := range m.batches {
		if b.kind.Item == item && (way == "" || b.kind.Way() == way) && time.Since(b.at) < age {
			sum += float64(b.count)
		}
	}
	return sum
}

func keeping(f figure, amount float64, item, way string, age time.Duration) model {
	return model{holds: func(m *model) reading { return reading{f: amount * m.count(item, way, age)} }}
}

func caching(size float64) model {
	return model{holds: func(m *model) reading { return reading{"Entry": min(size, m.count("connection", "", forever))} }}
}

func searchModels(t *testing.T, a, b model) (found compare.Leaks) {
	synctest.Test(t, func(t *testing.T) {
		s := &Search{clients: [2]sender{&a, &b}, notify: func(string) {}, cleanUp: cleanUpTime, isSameRelease: true}
		s.read = func(context.Context) (readings, error) { return readings{a.holds(&a), b.holds(&b)}, nil }

		s.doubt(s.sendFirstRound(t.Context(), traffic.Kinds()))
		found = s.Finish(t.Context())
	})
	return found
}

var keepsNothing = caching(0)

func TestALeakOfEachKindIsNamed(t *testing.T) {
	g := NewWithT(t)
	all := traffic.Kinds()
	for _, k := range all {
		if float64(k.Count) <= noiseOfClass.fixed { // such kinds share their ways with other kinds
			continue
		}

		// The old server forgets the item at once, or after minutes.
		for _, age := range []time.Duration{0, 3 * time.Minute} {
			found := searchModels(t, keeping("Entry", 1, k.Item, k.Way(), age), keeping("Entry", 1, k.Item, k.Way(), forever))

			g.Expect(found.Found).To(Equal([]compare.Leak{{What: "Entry", Item: k.Item, New: 1, Where: nameKinds([]traffic.Kind{k}, all)}}))
		}
	}
}

func TestALeakOfTwoWaysIsNamedByThoseWays(t *testing.T) {
	leaking := model{holds: func(m *model) reading {
		kept := m.count("instance", "gRPC, updated, disconnected", forever) + m.count("instance", "batch, updated, disconnected", forever)
		return reading{"Entry": kept}
	}}

	NewWithT(t).Expect(searchModels(t, keepsNothing, leaking).Found).To(HaveExactElements(HaveField("String()",
		"keeps 1 Entry for each instance (old build: 0); seen with: instance (batch, updated, disconnected; gRPC, updated, disconnected)")))
}

func TestOneWayStandsForAllItsKinds(t *testing.T) {
	all := traffic.Kinds()
	chosen := slices.DeleteFunc(slices.Clone(all), func(k traffic.Kind) bool {
		isChosen := slices.Contains(k.Ways(), "partly updated") || k.Way() == "batch, expired" || k.Item == "role"
		return !isChosen
	})

	NewWithT(t).Expect(nameKinds(chosen, all)).To(Equal("role, instance (partly updated; batch, expired)"))
}

func TestALeakMakesTheSetWorse(t *testing.T) {
	g := NewWithT(t)
	var set compare.Set

	set.AddLeaks(searchModels(t, keeping("Entry", 1, "listened key", "", forever), keeping("Entry", 3, "listened key", "", forever)))

	g.Expect(set.Comparison().Outcome()).To(Equal(compare.Worse))
	g.Expect(set.Comparison().Reasons()).To(Equal([]string{"leaks: keeps 3 Entry for each listened key (old build: 1)"}))
	g.Expect(set.Comparison().MainRows()).To(HaveLen(1))
}

func TestEachCauseHasOneSentence(t *testing.T) {
	healthy := model{holds: func(*model) reading { return reading{"java.lang.String": 1e5} }}
	leaking := model{holds: func(m *model) reading {
		keys := m.count("listened key", "gRPC, disconnected", forever)
		roles := m.count("role", "", forever)
		return reading{"java.lang.String": 1e5 + keys + roles, "Key": keys, "Role": 2 * roles}
	}}

	NewWithT(t).Expect(searchModels(t, healthy, leaking).Found).To(HaveExactElements(
		HaveField("String()", "keeps 1 Key for each listened key (old build: 0); seen with: listened key (gRPC, disconnected); also java.lang.String"),
		HaveField("String()", "keeps 2 Role for each role (old build: 0)"),
	))
}

func TestOnlyGrowthWithTheItemsIsALeak(t *testing.T) {
	leaking := keeping("Entry", 1, "connection", "", forever)
	byTime := func(sign float64) model {
		return model{holds: func(m *model) reading { return reading{"Entry": 1e4 + sign*10*float64(len(m.batches))} }}
	}

	for name, pair := range map[string][2]model{
		"a small cache":                   {keepsNothing, caching(500)},
		"a cache that fills in round 2":   {keepsNothing, caching(2500)},
		"a cache that fills in round 3":   {keepsNothing, caching(4500)},
		"a later clean-up":                {keepsNothing, keeping("Entry", 1, "connection", "", 3*time.Minute)},
		"the same leak":                   {leaking, leaking},
		"the same leak, in another class": {leaking, keeping("Renamed", 1, "connection", "", forever)},
		"a mended leak":                   {leaking, keepsNothing},
		"growth with each round":          {byTime(0), byTime(1)},
		"an old server that shrinks":      {byTime(-1), byTime(0)},
	} {
		found := searchModels(t, pair[0], pair[1])

		NewWithT(t).Expect(found).To(And(HaveField("Found", BeEmpty()), HaveField("Doubts", BeEmpty())), name)
	}
}

func TestLimitsAreNamedOnlyIfTheyHold(t *testing.T) {
	g := NewWithT(t)
	limits := ContainElement(ContainSubstring("no new leak above"))
	byRound := func(f figure) model {
		return model{holds: func(m *model) reading { return reading{f: 10 * float64(len(m.batches))} }}
	}

	g.Expect(searchModels(t, keepsNothing, keepsNothing).Notes).To(limits)

	objects := searchModels(t, keepsNothing, byRound("Entry"))
	g.Expect(objects.Notes).To(ConsistOf(HavePrefix("could have gone unseen")))

	for _, f := range []figure{threads, sockets, files} {
		found := searchModels(t, keepsNothing, byRound(f))
		g.Expect(found.Notes).NotTo(limits)
		g.Expect(found.Doubts).To(ConsistOf(HaveSuffix(string(f))))
	}
}

func TestAPoolThatVariesIsNoLeak(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pool := model{holds: func(*model) reading { return reading{"Buffer": 5000 * random.Float64()} }}

	for range 300 {
		NewWithT(t).Expect(searchModels(t, pool, pool).Found).To(BeEmpty())
	}
}

func TestRefusedItemsNeverPassSilently(t *testing.T) {
	g := NewWithT(t)
	refusing := keepsNothing
	refusing.refuses = "role"

	g.Expect(searchModels(t, keepsNothing, refusing).Doubts).To(ConsistOf(HavePrefix("the new server: role")))

	both := searchModels(t, refusing, refusing)
	g.Expect(both.Doubts).To(BeEmpty())
	g.Expect(both.Notes).To(ContainElement(HavePrefix("not compared: leaks for each role")))
}

func TestOnlyAnUnboundedQueueOfPushesIsALeak(t *testing.T) {
	for limit, expected := range map[float64]string{
		0: "[]", 30_000: "[]", 50_000: "[]",
		1e9: "[keeps 130 kB of direct memory for each push to a client that does not read (old build: 0)]",
	} {
		queued := 0.0
		s := &Search{read: func(context.Context) (readings, error) {
			return readings{{direct: 0}, {direct: min(limit, queued)}}, nil
		}}

		s.judgeStall(t.Context(), func(changes int) failures {
			queued += float64(130 * changes * traffic.StalledClients)
			return failures{}
		})

		g := NewWithT(t)
		g.Expect(fmt.Sprint(s.outcome.Found)).To(Equal(expected))

		s.first.from, _ = s.read(t.Context())
		g.Expect(s.judge(t.Context())).To(Succeed())
		g.Expect(strings.Contains(fmt.Sprint(s.outcome.Notes), "no new leak")).To(Equal(limit <= 30_000))
	}
}
