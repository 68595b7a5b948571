package bench

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

func TestOnlyRepeatedStartsMakeAServerWorse(t *testing.T) {
	for name, c := range map[string]struct {
		seconds [2][]time.Duration // all starts that may happen; a further start fails
		outcome compare.Outcome
		says    string
	}{
		"equal":               {[2][]time.Duration{{10}, {12}}, compare.Same, ""},
		"always slower":       {[2][]time.Duration{{10, 9, 11}, {40, 30, 35}}, compare.Worse, "ready in s: from 9 to 30"},
		"slower once":         {[2][]time.Duration{{10, 10}, {40, 11}}, compare.Same, ""},
		"slower twice":        {[2][]time.Duration{{10, 10, 10}, {40, 40, 11}}, compare.Same, ""},
		"a busy machine":      {[2][]time.Duration{{10, 38}, {40, 40}}, compare.Same, ""},
		"no further start":    {[2][]time.Duration{{10}, {40}}, compare.Same, "not compared: the time until"},
		"only the old server": {[2][]time.Duration{{10, 10}, {40}}, compare.Unresolved, "a further start has failed: no port"},
		"a cold first start":  {[2][]time.Duration{{30, 10, 10}, {60, 40, 40}}, compare.Worse, "from 10 to 40"},
		"a few seconds later": {[2][]time.Duration{{1}, {5}}, compare.Same, ""},
	} {
		g := NewWithT(t)
		isStopped := false
		s := &starts{times: [2][]time.Duration{{c.seconds[0][0] * time.Second}, {c.seconds[1][0] * time.Second}}}
		s.stop = func() error {
			isStopped = true
			return nil
		}
		s.again = func(_ context.Context, side int) (time.Duration, error) {
			g.Expect(isStopped).To(BeTrue(), name)
			if next := len(s.times[side]); next < len(c.seconds[side]) {
				return c.seconds[side][next] * time.Second, nil
			}
			return 0, errors.New("no port")
		}

		passed := compare.Comparison{Figures: []compare.Figure{{Name: "CPU time", Verdict: compare.Same}}}
		found, err := s.addTo(t.Context(), passed, compare.Rules{}, func(string) {})

		g.Expect(err).To(Succeed())
		g.Expect(found.Outcome()).To(Equal(c.outcome), name)
		g.Expect(found.Reasons()).To(ContainElement(ContainSubstring(c.says)), name)
		g.Expect(found.MainRows()).To(ContainElement(HaveField("Name", ContainSubstring("ready"))), name)
		g.Expect(s.times[1]).To(HaveLen(len(c.seconds[1])), name)
	}
}
