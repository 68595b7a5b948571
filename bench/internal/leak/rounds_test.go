package leak

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// withLeftovers adds what the scenarios leave, and what the server forgets during the second round.
func withLeftovers(server model, amount float64) model {
	return model{holds: func(m *model) reading {
		r := server.holds(m)
		if age := time.Since(m.batches[0].at); age > 0 && age < cleanUpTime+time.Minute {
			r["Entry"] += amount
		}
		return r
	}}
}

func TestTheCleanUpAfterTheScenariosHidesNoLeak(t *testing.T) {
	g := NewWithT(t)
	old := withLeftovers(keepsNothing, 1400)

	leaking := withLeftovers(keeping("Entry", 1, "instance", "", forever), 1400)
	g.Expect(searchModels(t, old, leaking).Found).To(ConsistOf(HaveField("String()", "keeps 1 Entry for each instance (old build: 0)")))

	for _, size := range []float64{500, 2500, 4500} {
		g.Expect(searchModels(t, old, withLeftovers(caching(size), 1400)).Found).To(BeEmpty())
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
