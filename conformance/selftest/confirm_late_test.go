package selftest

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// damagedAfter returns a build whose servers fail one early read. They refuse all reads after some number, but only if they have
// also got a read without a data id. So the repetitions of one case on a fresh server work.
func damagedAfter(workingReads int64) *faultyBuild {
	const failedRead = 2

	var reads, hasInvalidRead sync.Map
	isMet := func(server *fixtures.Target, r *http.Request) bool {
		if isRoute(r, "GET /v1/cs/configs") && !r.URL.Query().Has("dataId") {
			hasInvalidRead.Store(server, true)
		}
		return readsExistingConfig(server, r)
	}

	serve := func(server *fixtures.Target, w http.ResponseWriter, _ *http.Request) bool {
		counter, _ := reads.LoadOrStore(server, new(atomic.Int64))
		number := counter.(*atomic.Int64).Add(1)
		_, isDamaged := hasInvalidRead.Load(server)

		switch {
		case number == failedRead:
			w.WriteHeader(http.StatusInternalServerError)
		case isDamaged && number > workingReads:
			w.WriteHeader(http.StatusConflict)
		default:
			return false
		}
		return true
	}
	return &faultyBuild{fault: fault{readCheck, isMet, serve}, every: 1}
}

// After an intermittent error, the other cases of its check get a second attempt. That is the last round of the sweep.
func TestAFreshServerClearsNoDamageThatOnlyTheLastRoundShows(t *testing.T) {
	_, good := new(faultyBuild).gate(t, readCheck, nil, nil)

	undamaged := damagedAfter(1_000_000)
	run, _ := undamaged.gate(t, readCheck, good, &faultyBuild{})
	expectExit(t, run, reports.ExitExpected)

	run, _ = damagedAfter(undamaged.met.Load()-1).gate(t, readCheck, good, &faultyBuild{})
	expectExit(t, run, reports.ExitFailed)
	NewWithT(t).Expect(run.Findings).To(ContainElement(HaveField("Title", HavePrefix("Earlier requests cause this: "))))
}
