package leak

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/heap"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
)

// jvm is a model whose figures have the form "holder class". A figure without a holder is in no dump.
type jvm struct{ model }

func holding(figures func(m *model) reading) jvm { return jvm{model{holds: figures}} }

func (j *jvm) histogram() reading {
	all := reading{}
	for f, amount := range j.holds(&j.model) {
		words := strings.Fields(string(f))
		all[figure(words[len(words)-1])] += amount
	}
	return all
}

func (j *jvm) census() heap.Census {
	census := heap.Census{}
	for f, amount := range j.holds(&j.model) {
		holder, class, isHeld := strings.Cut(string(f), " ")
		if !isHeld {
			continue
		}

		if census[holder] == nil {
			census[holder] = map[string]heap.Amount{}
		}
		census[holder][class] = heap.Amount{Objects: int64(amount), Bytes: 10 * int64(amount)}
	}
	return census
}

type searchOfJVMs struct {
	compare.Leaks
	readings, dumps int
	lists           string
}

// searchJVMs lets the dumps fail after a number of them.
func searchJVMs(t *testing.T, a, b jvm, mostDumps int) (found searchOfJVMs) {
	out := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s := &Search{Out: out, clients: [2]sender{&a.model, &b.model}, notify: func(string) {}, cleanUp: cleanUpTime}
		s.read = func(context.Context) (readings, error) {
			found.readings++
			return readings{a.histogram(), b.histogram()}, nil
		}
		s.dump = func(context.Context) (censuses, error) {
			found.dumps++
			if found.dumps > mostDumps {
				return censuses{}, errors.New("no room")
			}
			return censuses{a.census(), b.census()}, nil
		}

		s.doubt(s.sendFirstRound(t.Context(), traffic.Kinds()))
		found.Leaks = s.Finish(t.Context())
	})

	lists, _ := os.ReadFile(filepath.Join(out, listsFile))
	found.lists = string(lists)
	return found
}

func rolesOf(m *model) float64 { return m.count("role", "", forever) }

var emptyJVM = holding(func(*model) reading { return reading{} })

func TestEachHolderHasOneLine(t *testing.T) {
	g := NewWithT(t)
	old := holding(func(m *model) reading {
		return reading{"Both.names java.lang.String": rolesOf(m), "Former.name java.lang.String": 4 * rolesOf(m)}
	})
	leaking := holding(func(m *model) reading {
		n := rolesOf(m)
		return reading{
			"Both.names java.lang.String": n, "Renamed.name java.lang.String": 4 * n,
			"Roles.all java.lang.String": 3 * n, "Roles.all A": n, "Roles.all B": n, "Roles.all C": n, "Roles.all D": n,
			"Counters.byRole java.lang.String": n,
			"Pool.spare java.lang.String":      max(0, n-500),
		}
	})

	found := searchJVMs(t, old, leaking, 2)

	g.Expect(found.Found).To(HaveExactElements(
		HaveField("String()", "Roles.all keeps 70 bytes for each of 400 items (old build: 0): 1 A, 1 B, 1 C, 1 D and 1 more"),
		HaveField("String()", "Counters.byRole keeps 10 bytes for each of 400 items (old build: 0): 1 java.lang.String"),
	))
	g.Expect(found.readings).To(BeNumerically("<", len(traffic.Kinds())), "no reading after each kind")
	g.Expect(found.lists).To(And(ContainSubstring("1 D, 3 java.lang.String"), MatchRegexp(`A and 4 more.*\n +\+0 +\+200  A\n`)))
}

func TestOnlySuspectsOfTwoRoundsCauseDumps(t *testing.T) {
	g := NewWithT(t)
	cache := func(size float64) jvm {
		return holding(func(m *model) reading { return reading{"Cache.all Entry": min(size, rolesOf(m))} })
	}

	g.Expect(searchJVMs(t, emptyJVM, cache(200), 2).dumps).To(BeZero())
	g.Expect(searchJVMs(t, emptyJVM, cache(450), 2).Found).To(BeEmpty())
}

func TestALeakCountsWithoutItsHolder(t *testing.T) {
	g := NewWithT(t)
	held := holding(func(m *model) reading { return reading{"Roles.all Role": rolesOf(m)} })
	unseen := holding(func(m *model) reading { return reading{"Role": rolesOf(m)} })
	withoutCause := ConsistOf(HaveField("String()", MatchRegexp(`^keeps [\d.]+ Role for each item of any kind \(old build: 0\)$`)))

	measured := searchJVMs(t, emptyJVM, held, 0)
	g.Expect(measured.Found).To(ConsistOf(HaveField("String()", "keeps 1 Role for each role (old build: 0)")))
	g.Expect(measured.Notes).To(ContainElement(HaveSuffix("no room")))

	g.Expect(searchJVMs(t, emptyJVM, held, 1).Found).To(withoutCause)
	g.Expect(searchJVMs(t, emptyJVM, unseen, 2).Found).To(withoutCause)
}

func TestThreadsKeepTheirMeasuredCause(t *testing.T) {
	leaking := holding(func(m *model) reading { return reading{"Roles.all Role": rolesOf(m), threads: rolesOf(m)} })

	NewWithT(t).Expect(searchJVMs(t, emptyJVM, leaking, 2).Found).To(HaveExactElements(
		HaveField("Holder", "Roles.all"), HaveField("String()", "keeps 1 thread for each role (old build: 0)"),
	))
}

func TestTheLiveHeapIsJudgedAfterTheCleanUp(t *testing.T) {
	const large = 40 * mebibyte
	for name, c := range map[string]struct {
		amount    heap.Amount
		lasts     time.Duration
		isWorse   bool
		takesLong bool
	}{
		"a table":          {heap.Amount{Objects: 1, Bytes: large}, forever, true, false},
		"pooled buffers":   {heap.Amount{Objects: 100, Bytes: large, PooledBytes: large}, forever, false, false},
		"data of the test": {heap.Amount{Objects: 1e6, Bytes: large}, 3 * time.Minute, false, true},
		"data that stays":  {heap.Amount{Objects: 1e6, Bytes: large}, forever, true, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			began := time.Now()

			level, err := judgeLiveHeaps(t.Context(), compare.Rules{}, cleanUpTime, func(context.Context) (censuses, error) {
				usual := map[string]heap.Amount{"byte[]": {Objects: 1, Bytes: large}}
				both := censuses{{"A.usual": usual}, {"A.usual": usual}}
				if time.Since(began) < c.lasts {
					both[newSide]["A.more"] = map[string]heap.Amount{"byte[]": c.amount}
				}
				return both, nil
			})

			g.Expect(err).To(Succeed())
			g.Expect(level.Exceeds()).To(Equal(c.isWorse), name)
			g.Expect(level.Holder == "A.more").To(Equal(c.isWorse), name)
			g.Expect(time.Since(began) > 0).To(Equal(c.takesLong), name)
		})
	}
}

func TestTheLiveHeapWaitsOnlyForTheRestOfTheCleanUp(t *testing.T) {
	for rest, expectedDumps := range map[time.Duration]int{time.Minute: 2, 0: 1, -time.Minute: 1} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			began := time.Now()
			dumps := 0

			level, err := judgeLiveHeaps(t.Context(), compare.Rules{}, rest, func(context.Context) (censuses, error) {
				dumps++
				return censuses{{}, {"A.more": {"byte[]": {Objects: 1e6, Bytes: 100 * mebibyte}}}}, nil
			})

			g.Expect(err).To(Succeed())
			g.Expect(level.Exceeds()).To(BeTrue())
			g.Expect(dumps).To(Equal(expectedDumps))
			g.Expect(time.Since(began)).To(Equal(max(0, rest)))
		})
	}
}

func TestAHeapWithoutADumpIsInDoubtOnlyIfItHasGrown(t *testing.T) {
	errNoDump := errors.New("no dump")

	// Each look has the kB of both histograms. A look without them stands for dumps that exceed the limit, an empty one for a failure.
	for name, c := range map[string]struct {
		looks     [][]float64
		isInDoubt bool
	}{
		"far larger":            {[][]float64{{60_000, 520_000}, {60_000, 520_000}}, true},
		"a little larger":       {[][]float64{{490_000, 520_000}}, false},
		"smaller":               {[][]float64{{520_000, 60_000}}, false},
		"data of the test":      {[][]float64{{60_000, 120_000}, {60_000, 60_000}}, false},
		"no second histogram":   {[][]float64{{60_000, 520_000}, {}}, true},
		"only the first dumped": {[][]float64{nil, {120_000, 140_000}}, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			looks := c.looks

			_, err := judgeLiveHeaps(t.Context(), compare.Rules{}, cleanUpTime, func(context.Context) (censuses, error) {
				look := looks[0]
				looks = looks[1:]
				if look == nil {
					return censuses{{}, {"A.more": {"byte[]": {Objects: 1e6, Bytes: 100 * mebibyte}}}}, nil
				}
				if len(look) == 0 {
					return censuses{}, errors.Join(errNoHistogram, errNoDump)
				}
				return censuses{}, withoutDumps(compare.Rules{}, readings{{liveHeap: look[0]}, {liveHeap: look[1]}}, errNoDump)
			})

			g := NewWithT(t)
			g.Expect(err).To(MatchError(errNoDump), name)
			g.Expect(errors.Is(err, errMayHaveGrown)).To(Equal(c.isInDoubt), name)
			g.Expect(looks).To(BeEmpty(), name)
		})
	}
}

func TestAnOldReleaseNeedsNoReasonToRefuse(t *testing.T) {
	for version, isQuoted := range map[string]bool{"2.5.1": false, "3.2.2": true, "": true} {
		var lines []string
		s := &Search{clients: [2]sender{&model{refuses: "lock"}, &model{refuses: "lock"}}, releases: [2]string{version, version}}
		s.notify = func(line string) { lines = append(lines, line) }

		s.sendSupported(t.Context(), traffic.Kinds(), trial)

		g := NewWithT(t)
		g.Expect(len(lines) > 0).To(Equal(isQuoted), version)
		g.Expect(s.outcome.Notes).To(ConsistOf(HavePrefix("not compared: leaks for each lock")))
	}
}
