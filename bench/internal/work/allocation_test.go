package work

import (
	"fmt"
	"math/rand/v2"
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
