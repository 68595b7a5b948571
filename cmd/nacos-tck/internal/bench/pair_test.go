package bench

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestTheBaseIsTheOldServer(t *testing.T) {
	g := NewWithT(t)
	var f benchFlags
	g.Expect(f.serversOfPair("", "", "old.zip")).Error().To(MatchError(HavePrefix("expected two servers")))

	f.target.Dist = "new.zip"
	f.target.JVMOptions = []string{"-Xmx1g"}
	servers, err := f.serversOfPair("", "", "old.zip")
	g.Expect(err).To(Succeed())
	g.Expect(servers).To(HaveExactElements(HaveField("Dist", "old.zip"), HaveField("Dist", "new.zip")))
	g.Expect(servers).To(HaveEach(HaveField("JVMOptions", ConsistOf("-Xmx1g"))))

	g.Expect(f.serversOfPair("", "", "")).Error().To(MatchError(HavePrefix("expected two servers")))
	g.Expect(f.serversOfPair("a.zip", "b.zip", "")).Error().To(MatchError(HaveSuffix("found both")))

	f.target.Spec = runningServer
	g.Expect(f.serversOfPair("", "", runningServer.URL)).Error().To(MatchError(HavePrefix("--base: expected another server")))
}

func TestAnAcceptedRegressionReachesTheComparison(t *testing.T) {
	g := NewWithT(t)
	file := filepath.Join(t.TempDir(), "known.yaml")
	g.Expect(os.WriteFile(file, []byte("regressions: [{figures: [Live heap*], limit: 70%, reason: An index.}]"), 0o600)).To(Succeed())

	var f benchFlags
	g.Expect(f.readExpectations(file)).To(Succeed())

	var output strings.Builder
	c := newPair()
	c.SetContext(t.Context())
	c.SetOut(&output)
	server := fixtures.NewRemote(&fixtures.Target{})

	g.Expect(f.judgePair(c, server, server, func(o bench.Options) (compare.Pairs, error) {
		passed := compare.Comparison{Figures: []compare.Figure{{Verdict: compare.Same}}}
		return compare.Pairs{Comparison: passed.WithLevel(compare.Rules{Accepted: o.Accepted}.LiveHeap(58, 94))}, nil
	})).To(Succeed())
	g.Expect(output.String()).To(MatchRegexp("accepted up to 70 %: Live heap.*: An index."))
}

func TestAHistoryTakesTheResultOfAPair(t *testing.T) {
	g := NewWithT(t)
	f := benchFlags{out: t.TempDir()}
	c := newPair()
	c.SetContext(t.Context())
	c.SetOut(io.Discard)
	server := fixtures.NewRemote(&fixtures.Target{})
	f.judgePair(c, server, server, func(bench.Options) (compare.Pairs, error) {
		return compare.Pairs{Comparison: compare.Comparison{}.WithLevel(compare.Rules{}.LiveHeap(58, 94)).WithLosses("it has no gRPC")}, nil
	})

	directory := t.TempDir()
	g.Expect(benchdiff.AddToHistory(t.Context(), io.Discard, directory, f.out, "abcdef12")).To(Succeed())

	var output strings.Builder
	o := benchdiff.HistoryOptions{Fail: true, Page: filepath.Join(t.TempDir(), "history.html")}
	g.Expect(exit.Code(benchdiff.History(&output, directory, o))).To(Equal(reports.ExitFailed))
	g.Expect(output.String()).To(MatchRegexp("worse since abcdef12 .*Live heap"))
	g.Expect(os.ReadFile(o.Page)).To(ContainSubstring("Live heap"))

	o.Accept = "abcdef12"
	g.Expect(benchdiff.History(io.Discard, directory, o)).To(Succeed())
}

func TestAMissingDistributionIsRefusedBeforeTheOldServerStarts(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	started := filepath.Join(dir, "started")

	c := newPair()
	c.SetOut(io.Discard)
	c.SetErr(io.Discard)
	c.SetArgs([]string{"--base", "touch " + started + " # {port}", "--dist", filepath.Join(dir, "new.zip")})
	err := c.ExecuteContext(t.Context())

	g.Expect(err).To(MatchError(ContainSubstring("new.zip")))
	g.Expect(exit.Code(err)).To(Equal(reports.ExitUsage))
	g.Expect(started).NotTo(BeAnExistingFile())
}
