package chaos_test

import (
	"net/http"
	"regexp"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// withGap returns one server that lists no instance of the v1 providers for a time, which counts from its first such list. It calls
// onList for each list.
func withGap(from, length time.Duration, onList func(at time.Duration)) inprocess.Options {
	list := regexp.MustCompile(`^GET \S+/ns/instance/list .*tck-chaos-[^-]+-v1(&|$)`)
	firstList := sync.OnceValue(time.Now)

	filter := func(r refserver.IncomingRequest) *refserver.Failure {
		if !list.MatchString(r.Operation + " " + r.Query) {
			return nil
		}

		at := time.Since(firstList())
		onList(at)
		if at < from || at >= from+length {
			return nil
		}
		return &refserver.Failure{Status: http.StatusNotFound, Message: "service not found"}
	}
	return inprocess.Options{Nodes: 1, Line: "2.5", Servers: func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(filter)} }}
}

func TestAScenarioDoesNotEndInAGapThatHasJustBegun(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	// runWithGap returns the codes of the symptoms of live instances, and the time of the last list.
	runWithGap := func(from, length time.Duration) (codes []string, end time.Duration) {
		var mu sync.Mutex
		servers := withGap(from, length, func(at time.Duration) {
			mu.Lock()
			defer mu.Unlock()
			end = at
		})

		for _, c := range simulate(t, servers, scenario.Scenario{Name: "gap"}).Checks {
			if c.ID == "chaos.live-instances.gap" && c.Verdict == reports.Fail {
				for _, s := range c.Symptoms {
					codes = append(codes, s.Code)
				}
			}
		}
		return codes, end
	}

	codes, usualEnd := runWithGap(0, 0)
	g.Expect(codes).To(BeEmpty())

	codes, end := runWithGap(usualEnd-3*time.Second, 7*time.Second)
	g.Expect(codes).To(ContainElement("missing"))
	g.Expect(codes).NotTo(ContainElement(invariant.Lost))
	g.Expect(end).To(BeNumerically(">", usualEnd))

	codes, _ = runWithGap(usualEnd-3*time.Second, forever)
	g.Expect(codes).To(ContainElement(invariant.Lost))

	codes, end = runWithGap(usualEnd-15*time.Second, forever)
	g.Expect(codes).To(ContainElement(invariant.Lost))
	g.Expect(end).To(Equal(usualEnd), "an older gap needs no further reads")
}
