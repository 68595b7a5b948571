package sweep

import (
	"maps"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// attemptsOnSlowServer makes one attempt at each case, on a server that takes some time for each request.
func attemptsOnSlowServer(t *testing.T, latency time.Duration, cases []*testcase.Case) (all []*send.Attempt) {
	s := gateOf("2.5")
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response {
			time.Sleep(latency)
			return next(r)
		}
	}

	synctest.Test(t, func(t *testing.T) {
		all = slices.Collect(maps.Values(observe(t, s, protected.Start(t, "2.5"), cases, send.BriefWaits)))
	})
	return all
}

func copiesOf(c *testcase.Case, count int) (all []*testcase.Case) {
	for range count {
		all = append(all, new(*c))
	}
	return all
}

// Together, these life cycles take longer than Nacos keeps an empty service.
func TestLifeCyclesOnASlowServerEndBeforeTheirDataExpires(t *testing.T) {
	c := gateOf("2.5").properties()["naming.sweep.life-cycle.service"][0]

	attempts := attemptsOnSlowServer(t, 400*time.Millisecond, copiesOf(c, 50))
	NewWithT(t).Expect(attempts).To(HaveEach(HaveField("Discarded", send.Usable)))
}

func TestALifeCycleThatOutlastsAnEmptyServiceIsDiscarded(t *testing.T) {
	c := gateOf("2.5").properties()["naming.sweep.life-cycle.service"][0]
	latency := time.Minute / time.Duration(len(c.Requests()))

	attempts := attemptsOnSlowServer(t, latency, []*testcase.Case{c})
	NewWithT(t).Expect(attempts).To(ConsistOf(HaveField("Discarded", BeEquivalentTo("expired-data"))))
}

// withFullQueue refuses the first requests of an operation, as Nacos does while many searches wait.
func withFullQueue(operation string, times int32) server {
	var refused atomic.Int32
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name == operation && refused.Add(1) <= times {
			return send.Response{Answer: api.Answer{Status: 503, Body: `{"code":30000,"data":"errCode: 503, errMsg: server limit match. "}`}}
		}
		return next(r)
	}
}

func TestAFullQueueOfSearchesIsAChangeOnlyIfItLasts(t *testing.T) {
	g := NewWithT(t)
	c := gateOf("2.5").properties()["config.sweep.life-cycle.configuration"][0]
	old, _ := sendCases(t, "2.5", nil, passOn, c)

	for _, operation := range []string{"publish", "list-configs"} {
		ofBusyServer, _ := sendCases(t, "2.5", nil, withFullQueue(operation, 2), c)
		g.Expect(ofBusyServer.Cases).To(Equal(old.Cases), operation)

		_, differences := sendCases(t, "2.5", old, withFullQueue(operation, 2), c)
		g.Expect(differences).To(BeEmpty(), operation)
	}

	_, differences := sendCases(t, "2.5", old, withFullQueue("list-configs", 1000), c)
	g.Expect(differences).To(ContainElement(HaveField("Detail", "the status was 200, and is 503")))
}

// A full queue refuses at once. Nacos gives the same text after 8 s if the search itself has failed.
func TestASearchThatHasFailedIsNotSentAgain(t *testing.T) {
	c := gateOf("2.5").casesOf("config.sweep.list-configs.v1")[0]
	searches := func(serve server) int32 {
		var count atomic.Int32
		sendCases(t, "2.5", nil, func(r operations.Request, next send.Transport) send.Response {
			if r.Route != c.Route {
				return next(r)
			}
			count.Add(1)
			return serve(r, next)
		}, c)
		return count.Load()
	}

	refusing := withFullQueue(c.Route.Name, 1000)
	ofFullQueue := searches(refusing)
	ofFailure := searches(func(r operations.Request, next send.Transport) send.Response {
		time.Sleep(8 * time.Second)
		return refusing(r, next)
	})
	NewWithT(t).Expect(ofFailure).To(BeNumerically("<", ofFullQueue/2))
}

func TestTriesThatAllAreDiscardedShowNoEqualAnswers(t *testing.T) {
	c := gateOf("2.5").properties()["config.sweep.at-once.configuration"][0]
	old, _ := sendCases(t, "2.5", nil, passOn, c)

	kept, _ := sendCases(t, "2.5", old, withFullQueue(c.Reads[0].Route.Name, 1_000_000), c)
	NewWithT(t).Expect(old.Cases).To(HaveKey(c.ID()))
	NewWithT(t).Expect(kept.Cases).To(BeEmpty())
}
