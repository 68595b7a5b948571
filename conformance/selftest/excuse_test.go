package selftest

import (
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// mutantPair has two mutants that fail one check for different reasons.
type mutantPair struct {
	check          string
	excused, other mutants.Mutant
}

// mutantPairs has each mutant at most once as the second defect.
func mutantPairs() (pairs []mutantPair) {
	firstOf := map[string]mutants.Mutant{}
	for _, m := range mutants.All() {
		isPaired := false
		for _, check := range killsOn(line, m) {
			first, exists := firstOf[check]
			isMilder := first.Reason == match.Never && m.Reason == match.TooLate // a file excuses that on purpose
			switch {
			case !exists:
				firstOf[check] = m
			case first.Reason != m.Reason && !isMilder && !isPaired:
				pairs = append(pairs, mutantPair{check, first, m})
				isPaired = true
			}
		}
	}
	return pairs
}

func TestAnExcusedMutantHidesNoOtherMutant(t *testing.T) {
	pairs := mutantPairs()
	if testing.Short() {
		testenv.FixedSample().Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
		pairs = pairs[:2]
	}

	for _, p := range pairs {
		t.Run(p.excused.ID+" then "+p.other.ID, func(t *testing.T) {
			g := NewWithT(t)
			kept := conformance.NewBaseline()
			first := decision.Assemble(p.record(t, p.excused, conformance.Options{Keep: kept}))
			baseline := writeAndRead(t, kept, t.TempDir())

			file := filepath.Join(t.TempDir(), "known.yaml")
			g.Expect(fixtures.ExpectationsFrom(first, nil).Write(file)).To(Succeed())
			known, err := fixtures.LoadExpectations(file)
			g.Expect(err).To(Succeed())

			for exit, m := range map[int]mutants.Mutant{reports.ExitExpected: p.excused, reports.ExitFailed: p.other} {
				log := p.record(t, m, conformance.Options{Baseline: baseline})
				expectExit(t, decision.Assemble(log), exit)

				log.Header.Baseline = nil
				log.Expectations = known.Reports()
				expectExit(t, decision.Assemble(log), exit)
			}
		})
	}
}

func (p mutantPair) record(t *testing.T, m mutants.Mutant, o conformance.Options) (log *reports.Log) {
	changed, _ := behaviour.ForLine(behaviour.Line(line))
	m.Change(&changed)

	withServerOf(t, line, []refserver.Option{refserver.WithBehaviour(changed)}, func(t *testing.T, source *embedded.Source) {
		o.Source = source
		o.Options = everything
		o.Select = []string{p.check}
		o.Header.Line = line
		log = record(t, o)
	})
	return log
}
