package benchdiff

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/report"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestALossFailsInEveryOutput(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []compare.Comparison{{}, {Doubts: []string{"noise"}}, {Figures: []compare.Figure{{Old: 1, New: 1, Verdict: compare.Same}}}} {
		c = c.WithLosses("no gRPC port")
		summary := report.Summary{Comparison: &c}

		var console, markdown, junit strings.Builder
		g.Expect(Judge(Printer{Writer: &console}, c)).To(Equal(exit.With(reports.ExitFailed, nil)))
		g.Expect(summary.WriteMarkdown(&markdown)).To(Succeed())
		g.Expect(summary.WriteJUnit(&junit)).To(Succeed())

		g.Expect(console.String()).To(ContainSubstring("Verdict: worse.\n  no gRPC port"))
		g.Expect(markdown.String()).To(MatchRegexp("worse than before\n\n- .*no gRPC port"))
		g.Expect(junit.String()).To(ContainSubstring(`<failure message="no gRPC port`))
	}
}
