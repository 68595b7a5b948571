package leak

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// withLeftovers adds what the scenarios leave, and what the server forgets some time after their end.
func withLeftovers(server model, amount float64, delay time.Duration) model {
	return model{holds: func(m *model) reading {
		r := server.holds(m)
		if age := time.Since(m.batches[0].at); age > 0 && age < cleanUpTime+delay {
			r["Entry"] += amount
		}
		return r
	}}
}

// delaysOfCleanUp has pairs of delays, for the old and the new server. With the last pair, the clean-up falls into the second round.
var delaysOfCleanUp = [][2]time.Duration{
	{0, 40 * time.Second}, {40 * time.Second, 0}, {time.Minute, time.Minute}, {20 * time.Second, 70 * time.Second},
	{70 * time.Second, 20 * time.Second}, {3 * time.Minute, 3 * time.Minute},
}

func TestTheCleanUpAfterTheScenariosHidesNoLeak(t *testing.T) {
	g := NewWithT(t)
	for _, delays := range delaysOfCleanUp {
		for _, amount := range []float64{700, 9000} {
			old := withLeftovers(keepsNothing, amount, delays[oldSide])

			leaking := withLeftovers(keeping("Entry", 1, "connection", "", forever), amount, delays[newSide])
			leak := HaveField("String()", "keeps 1 Entry for each connection (old build: 0)")
			g.Expect(searchModels(t, old, leaking).Found).To(ConsistOf(leak), "%v, %v", delays, amount)

			for _, size := range []float64{500, 2500, 4500} {
				g.Expect(searchModels(t, old, withLeftovers(caching(size), amount, delays[newSide])).Found).To(BeEmpty(), "%v, %v", delays, amount)
			}
		}
	}
}

func TestDataThatOnlyTheOldServerKeepsIsNamed(t *testing.T) {
	old := withLeftovers(keepsNothing, 9000, forever)

	found := searchModels(t, old, keeping("Entry", 1, "connection", "", forever))

	NewWithT(t).Expect(found.Notes).To(ContainElement(MatchRegexp("^could have gone unseen: .*: Entry$")))
}

func TestTimersOfEqualServersCauseNoSecondRound(t *testing.T) {
	healthy := keeping("Entry", 1, "connection", "", time.Minute)

	for _, delays := range delaysOfCleanUp {
		batches := 0
		tested := model{holds: func(m *model) reading {
			batches = len(m.batches)
			return withLeftovers(healthy, 1400, delays[newSide]).holds(m)
		}}

		searchModels(t, withLeftovers(healthy, 1400, delays[oldSide]), tested)

		NewWithT(t).Expect(batches).To(Equal(2*len(traffic.Kinds())), "a trial and one round, with %v", delays)
	}
}

// limited is a server that accepts only a number of locks at once.
type limited struct {
	model
	locks int
}

func (l *limited) Send(_ context.Context, k traffic.Kind, count int) error {
	if k.Item == "lock" && count > l.locks {
		return errors.New("no answer")
	}
	return nil
}

func searchOfTwoReleases(b sender) *Search {
	read := func(context.Context) (readings, error) { return readings{}, nil }
	return &Search{clients: [2]sender{&model{}, b}, read: read, notify: func(string) {}}
}

func TestAnotherReleaseMustGoOnServingWhatItHasAccepted(t *testing.T) {
	g := NewWithT(t)

	lacking := searchOfTwoReleases(&limited{})
	g.Expect(lacking.sendFirstRound(t.Context(), traffic.Kinds())).To(Succeed())
	g.Expect(lacking.outcome.Doubts).To(BeEmpty())

	exhausted := searchOfTwoReleases(&limited{locks: trialItems})
	g.Expect(exhausted.sendFirstRound(t.Context(), traffic.Kinds())).To(Succeed())
	g.Expect(exhausted.outcome.Doubts).To(ContainElement(HavePrefix("the new server: lock")))
}

func TestStalledClientsMustNotBlockAnotherRelease(t *testing.T) {
	g := NewWithT(t)
	failed := failures{newSide: errors.New("no answer")}

	lacking := searchOfTwoReleases(nil)
	lacking.pushToStalled(t.Context(), failed, nil)
	g.Expect(lacking.outcome.Doubts).To(BeEmpty())

	blocked := searchOfTwoReleases(nil)
	blocked.pushToStalled(t.Context(), failures{}, func(int) failures { return failed })
	g.Expect(blocked.outcome.Doubts).To(ConsistOf("clients that stop reading: no answer"))
}
