package selftest

import (
	"net/http"
	"slices"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// countingBuild counts the publications that each of its servers gets.
type countingBuild struct {
	hasOtherHeader bool

	mu           sync.Mutex
	servers      []*fixtures.Target
	publications []int
}

func (b *countingBuild) build() *faultyBuild {
	always := func(*fixtures.Target, *http.Request) bool { return true }
	return &faultyBuild{fault: fault{isMet: always, serve: b.serve}, every: 1}
}

func (b *countingBuild) serve(server *fixtures.Target, w http.ResponseWriter, r *http.Request) bool {
	if b.hasOtherHeader {
		w.Header().Set("Content-Type", "text/x-other")
	}

	b.mu.Lock()
	defer b.mu.Unlock()

	if !slices.Contains(b.servers, server) {
		b.servers = append(b.servers, server)
		b.publications = append(b.publications, 0)
	}
	if isRoute(r, "POST /v1/cs/configs") {
		b.publications[slices.Index(b.servers, server)]++
	}
	return false
}

func TestALaterRunKnowsTheWidespreadChangesOfTheMainRun(t *testing.T) {
	testenv.Repetitive(t)
	const checks = readCheck + ",ops.sweep.get-liveness,ops.sweep.get-readiness,ops.sweep.get-metrics"
	g := NewWithT(t)

	// The baseline lacks the reads of configurations, so a second server gets that one route again.
	_, lacking := (&faultyBuild{fault: slowPublication, every: 1}).gate(t, checks, nil, nil)

	equal := &countingBuild{}
	run, _ := equal.build().gate(t, checks, lacking, &faultyBuild{})
	expectExit(t, run, reports.ExitExpected)

	changed := &countingBuild{hasOtherHeader: true}
	run, _ = changed.build().gate(t, checks, lacking, &faultyBuild{})
	expectExit(t, run, reports.ExitFailed)

	g.Expect(changed.publications[1]).To(Equal(equal.publications[1]))
	g.Expect(changed.servers).To(HaveLen(3), "the suspects get a fresh server")
}
