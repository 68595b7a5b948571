package watch_test

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// rehearseWithWrongReads hides an instance that the operator writes on the new version. Right reads of its update come first, and then
// wrong reads, or all further reads for a negative number.
func rehearseWithWrongReads(t *testing.T, right, wrong int64) *reports.Run {
	const written, other = "127.61.1.4", "127.61.9.9"
	var reads atomic.Int64

	hide := func(r *http.Request, answer *reply) {
		isUpdated := strings.Contains(answer.body, written) && strings.Contains(answer.body, `"weight":7`) && strings.Contains(answer.body, `"enabled":false`)
		if r.Method != http.MethodGet || !isUpdated {
			return
		}
		if number := reads.Add(1); number > right && (wrong < 0 || number <= right+wrong) {
			answer.body = strings.ReplaceAll(answer.body, written, other)
		}
	}

	c := &rehearsed{throughProxy: func(ctx context.Context, nodes []*fixtures.Target) []*fixtures.Target {
		s := &site{t: t, ctx: ctx, nodes: nodes}
		s.behindGateway(hide)
		return s.nodes
	}}
	run, _ := c.rehearse(t, inprocess.Options{Nodes: 1, Line: "2.2", Upgrade: "2.5"})
	return run
}

func TestAWrongReadThatHealsIsReportedWithItsDuration(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	run := rehearseWithWrongReads(t, 1, 1)

	NewWithT(t).Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
	NewWithT(t).Expect(inOneLine(run)).To(MatchRegexp(`had acknowledged.*on 2.5.1, for up to [\d.]+ s: missing: persistent instance 127.61.1.4`))
}

func TestAWrongReadThatStaysIsALoss(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	run := rehearseWithWrongReads(t, 1, -1)

	expectVerdict(t, run, "own-data", reports.Fail, "lost")
	NewWithT(t).Expect(inOneLine(run)).To(MatchRegexp(`Do not upgrade this way. A node has lost or changed data.* A move to a new cluster`))
}
