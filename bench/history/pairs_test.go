package history

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

func pairOf(before, after float64, outcome compare.Outcome) *Pair {
	figure := PairFigure{Scenario: "reads", Name: "CPU time", Old: before, New: after, Outcome: outcome, Main: true}
	return &Pair{Schema: 1, Scenario: "all", Outcome: outcome, Figures: []PairFigure{figure}}
}

func TestARegressionOfAPairStaysOpen(t *testing.T) {
	same := pairOf(100, 100, compare.Same)
	worse := pairOf(100, 150, compare.Worse)
	loss := &Pair{Schema: 1, Scenario: "all", Outcome: compare.Worse, Reasons: []string{"it has no gRPC"}}
	worseWithLoss := pairOf(100, 150, compare.Worse)
	worseWithLoss.Losses = loss.Reasons
	start := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

	for name, c := range map[string]struct {
		pairs    []*Pair
		accepted time.Time
		outcome  compare.Outcome
		says     string
	}{
		"one pass":            {pairs: []*Pair{same}, outcome: compare.Same, says: "no change"},
		"one regression":      {pairs: []*Pair{same, worse}, outcome: compare.Worse, says: "worse since c1 (2030-01-02): reads: CPU time"},
		"a slower base":       {pairs: []*Pair{worse, pairOf(150, 150, compare.Same)}, outcome: compare.Worse, says: "worse since c0"},
		"a recovery":          {pairs: []*Pair{worse, pairOf(150, 101, compare.Better)}, outcome: compare.Same, says: "undone later"},
		"accepted":            {pairs: []*Pair{worse, pairOf(150, 150, compare.Same)}, accepted: start, outcome: compare.Same, says: "accepted"},
		"after an acceptance": {pairs: []*Pair{worse, pairOf(150, 200, compare.Worse)}, accepted: start, outcome: compare.Worse, says: "since c1"},
		"a lost API":          {pairs: []*Pair{loss, same}, outcome: compare.Worse, says: "it has no gRPC"},
		"a loss and recovery": {pairs: []*Pair{worseWithLoss, pairOf(150, 101, compare.Better)}, outcome: compare.Worse, says: "it has no gRPC"},
		"unresolved":          {pairs: []*Pair{same, pairOf(100, 104, compare.Unresolved)}, outcome: compare.Unresolved, says: "unknown"},
	} {
		g := NewWithT(t)
		directory := t.TempDir()
		for i, p := range c.pairs {
			p.Start = start.AddDate(0, 0, i)
			g.Expect(AddPair(directory, p, fmt.Sprint("c", i))).Error().To(Succeed())
		}

		read, err := ReadPairs(directory)
		g.Expect(err).To(Succeed())
		summaries := SummarizePairs(read, c.accepted)

		var text strings.Builder
		g.Expect(WriteSummaries(&text, summaries)).To(Succeed())
		g.Expect(summaries).To(ConsistOf(HaveField("Outcome", c.outcome)), name)
		g.Expect(text.String()).To(ContainSubstring(c.says), name)
		g.Expect(Read(directory)).Error().To(MatchError(ErrNoResults))
	}
}

func TestJunkIsNoPair(t *testing.T) {
	for _, content := range []string{"<html>", "{}", `{"schema": 1}`, `{"schema": 99, "outcome": "same"}`, "[1]"} {
		g := NewWithT(t)
		directory := t.TempDir()
		g.Expect(os.WriteFile(filepath.Join(directory, "a.pairs"), []byte(content), 0o600)).To(Succeed())

		g.Expect(ReadPairs(directory)).Error().To(MatchError(ContainSubstring("a.pairs")), content)
	}
}
