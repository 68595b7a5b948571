package work

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// lineOf writes a thread as HotSpot does.
func lineOf(id int, bytes int64) string {
	rounded := bytes
	unit := 0
	for ; rounded >= 100<<10 && unit < 3; unit++ {
		rounded >>= 10
	}
	return fmt.Sprintf("\"pool\" #%d daemon prio=5 os_prio=0 cpu=%d,50ms elapsed=100.00s allocated=%d%c defined_classes=3 tid=0x7f nid=%#x runnable\n",
		id, bytes, rounded, "BKMG"[unit], id)
}

func TestTheUncertaintyCoversTheRounding(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		var before, after string
		var total int64
		for id := range 1 + random.IntN(20) {
			earlier := random.Int64N(1 << random.IntN(40))
			added := random.Int64N(1 << 30)
			before += lineOf(id, earlier)
			after += lineOf(id, earlier+added)
			total += added
		}

		found := parseThreads(after, time.Unix(10, 0)).allocatedSince(parseThreads(before, time.Unix(0, 0)))

		NewWithT(t).Expect(found.Total).To(BeNumerically("~", total, 4*found.Uncertainty))
	}
}

func TestThreadsThatBeginAndEnd(t *testing.T) {
	g := NewWithT(t)
	before := parseThreads(lineOf(1, 100)+lineOf(2, 80_000), time.Unix(0, 0))
	after := parseThreads(lineOf(1, 300)+lineOf(3, 50), time.Unix(10, 0))

	found := after.allocatedSince(before)

	g.Expect(found.Total).To(Equal(250.0))
	g.Expect(found.Uncertainty).To(BeNumerically("~", 4000, 1))
}

func TestJava8HasNoCounts(t *testing.T) {
	found := parseThreads("java.lang.IllegalArgumentException: Unknown argument '-e' in diagnostic command.", time.Now())
	NewWithT(t).Expect(found.err).To(MatchError(errOldJava))
}

func TestAThreadCountsWhileItCarriesAVirtualThread(t *testing.T) {
	const (
		start    = `"worker-1" #23 [7489] daemon prio=5 os_prio=0 cpu=668.77ms elapsed=1.95s `
		idle     = start + "allocated=100B defined_classes=1 tid=0x00007f99302fc4c0 nid=7489 waiting on condition  [0x00007f99117fc000]\n"
		carrying = start + "allocated=500B defined_classes=1 tid=0x00007f99302fc4c0  [0x00007f99117fc000]\n   Carrying virtual thread #22\n"
	)
	g := NewWithT(t)

	found := parseThreads(carrying, time.Unix(10, 0)).allocatedSince(parseThreads(idle, time.Unix(0, 0)))

	g.Expect(found.Total).To(Equal(400.0))
	g.Expect(parseThreads(idle+`"other" allocated=3K`, time.Now()).err).To(MatchError(errOtherThreads))
}

func TestTheCleanUpOfNacosDoesNotCount(t *testing.T) {
	totalWith := func(bytes int64, names ...string) float64 {
		dump := lineOf(1, 100)
		for i, name := range names {
			dump += strings.Replace(lineOf(2+i, bytes), "pool", name, 1)
		}
		return parseThreads(dump, time.Unix(10, 0)).allocatedSince(threadReading{}).Total
	}
	g := NewWithT(t)

	g.Expect(totalWith(1000, cleanUpTimer+".0", commonPool+"-1")).To(Equal(100.0))
	g.Expect(totalWith(largestCleanUp, cleanUpTimer+".0", commonPool+"-1")).To(BeNumerically("~", largestCleanUp, 1<<21), "other work")
	g.Expect(totalWith(1000, commonPool+"-1")).To(Equal(1100.0), "another server")
}

func TestACountIsNotWholeIfThreadsTookMuchOfIt(t *testing.T) {
	virtual := strings.Replace(lineOf(9, 0), "pool", "VirtualThread-unblocker", 1)
	for name, c := range map[string]struct {
		before, after string
		isWhole       bool
	}{
		"the same threads":          {lineOf(1, 0), lineOf(1, 1000), true},
		"an idle thread has ended":  {lineOf(1, 0) + lineOf(2, 100), lineOf(1, 1000), true},
		"a busy thread has ended":   {lineOf(1, 0) + lineOf(2, 80_000), lineOf(1, 1000), false},
		"a thread for each request": {lineOf(1, 0), lineOf(1, 1000) + lineOf(5000, 0), false},
		"virtual threads":           {lineOf(1, 0), lineOf(1, 1000) + virtual + lineOf(5000, 0), true},
	} {
		before := parseThreads(c.before, time.Unix(0, 0))
		after := parseThreads(c.after, time.Unix(10, 0))

		NewWithT(t).Expect(after.isWhole(before, after.allocatedSince(before))).To(Equal(c.isWhole), name)
	}
}
