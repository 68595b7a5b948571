package history_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

func TestEarlierResultsDoNotHideTheWork(t *testing.T) {
	g := NewWithT(t)
	withLog := func(laterBytes float64) string {
		return text(t, func(i int, r *result.Run) {
			r.Server.CPU = 100
			bytes := 1000.0
			if i >= 20 {
				bytes = laterBytes
			}
			if i >= 8 && i != 25 {
				r.Work = result.Work{result.LogBytes: {Total: 6000 * bytes, Requests: 6000, Seconds: 60}}
			}
		})
	}

	g.Expect(withLog(1700)).To(ContainSubstring("worse since c20 (2026-01-21): Bytes written to logs per request: +70.0 %"))
	g.Expect(withLog(1000)).To(ContainSubstring("Verdict: no change"))
}
