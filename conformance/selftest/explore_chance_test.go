package selftest

import (
	"net/http"
	"slices"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// refusing answers some registrations with the weight 500 with a status. isRefused gets their number, which begins with 0.
func refusing(status int, isRefused func(number int64) bool) []refserver.Option {
	var count atomic.Int64

	return []refserver.Option{refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if r.Value("weight") != "500" || !isRefused(count.Add(1)-1) {
			return nil
		}
		return &refserver.Failure{Status: status, Message: "no"}
	})}
}

func eachTime(int64) bool { return true }

func only(numbers ...int64) func(int64) bool {
	return func(number int64) bool { return slices.Contains(numbers, number) }
}

func except(numbers ...int64) func(int64) bool {
	return func(number int64) bool { return !slices.Contains(numbers, number) }
}

func registering(t *testing.T, target, other []refserver.Option) exploration {
	x := exploring(line, short)
	x.Files = []string{sequenceFile(t, `{do: register, api: v1, with: {weight: "500"}}`)}
	x.server.Options = target
	x.other = other
	return x
}

func TestExplorationTellsChanceFromADefect(t *testing.T) {
	const bad, forbidden = http.StatusBadRequest, http.StatusForbidden

	for name, c := range map[string]struct {
		target, other []refserver.Option
		// decided is empty for a difference that has not come again.
		decided string
		exit    int
	}{
		"each time":               {refusing(bad, eachTime), nil, "failed: 3 of 3 times; other server 0 of 3", reports.ExitFailed},
		"nearly each time":        {refusing(bad, except(1, 5, 9)), nil, "failed: 14 of 17 times; other server 0 of 17", reports.ExitFailed},
		"once":                    {refusing(bad, only(0)), nil, "", reports.ExitExpected},
		"seldom":                  {refusing(bad, only(0, 1, 2)), nil, "flaky: 2 of 17 times; other server 0 of 17", reports.ExitExpected},
		"open access, once":       {refusing(forbidden, except(0)), refusing(forbidden, eachTime), "failed: 0 of 16 times; other server 0 of 16", reports.ExitFailed},
		"the other is late, once": {nil, refusing(forbidden, only(0)), "", reports.ExitExpected},
	} {
		t.Run(name, func(t *testing.T) {
			run := registering(t, c.target, c.other).run(t)
			expectExit(t, run, c.exit)

			decided := ""
			for _, s := range run.Suspects {
				decided += s.Evidence()
			}
			NewWithT(t).Expect(decided).To(Equal(c.decided))
		})
	}
}

func TestAKnownDifferenceCoversNoOpenAccessUnlessItSaysSo(t *testing.T) {
	refused := func() exploration { return registering(t, refusing(http.StatusBadRequest, eachTime), nil) }
	open := func() exploration { return registering(t, nil, refusing(http.StatusForbidden, eachTime)) }

	var known *fixtures.Expectations
	renew := func(x exploration, exit int) {
		t.Helper()
		if known != nil {
			x.Expectations = known.Reports()
		}

		run := x.run(t)
		expectExit(t, run, exit)
		known = fixtures.ExpectationsFrom(run, known)
	}

	renew(refused(), reports.ExitFailed)
	renew(open(), reports.ExitFailed)
	renew(refused(), reports.ExitExpected)
	renew(open(), reports.ExitExpected)
}
