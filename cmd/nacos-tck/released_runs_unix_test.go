//go:build unix

package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/klauspost/compress/zstd"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/report"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestReleasedDefaultRunsStillPass(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()

	for _, r := range testenv.Some(t, releases, 1) {
		t.Run(r.commit, func(t *testing.T) {
			g := NewWithT(t)
			log := r.defaultRun(g)
			judged := judgeLog(t, log)
			g.Expect(judged.Findings).To(BeEmpty())
			g.Expect(judged.Exit).To(Equal(reports.ExitExpected))

			passedThen := map[string]bool{}
			for _, found := range storedPass.FindAllSubmatch(log, -1) {
				passedThen[string(found[1])] = true
			}

			var lacking []string
			for _, c := range judged.Checks {
				if passedThen[c.ID] != (c.Verdict == reports.Pass) {
					g.Expect(c.Code).To(Equal(engine.NotRecorded), c.ID)
					lacking = append(lacking, c.ID)
				}
			}
			g.Expect(lacking).To(ConsistOf(withLaterSteps[r.commit]))
		})
	}
}

var storedPass = regexp.MustCompile(`"record":"result","check":"([^"]+)","verdict":"pass"`)

// withLaterSteps has the checks that a release has passed, and that now read a step which it has not recorded.
var withLaterSteps = map[string][]string{
	"360dfed": {"naming.lifecycle.default-namespace-and-group.v1", "naming.lifecycle.default-namespace-and-group.v2"},
}

func TestReleasedLogFailsIfItShowsAFailure(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)
	log, err := os.ReadFile(filepath.Join(releases[0].file(t, "conformance"), reports.LogFile))
	g.Expect(err).To(Succeed())

	withErrors := bytes.ReplaceAll(log, []byte(`"status":200`), []byte(`"status":500`))

	g.Expect(judgeLog(t, withErrors).Exit).To(Equal(reports.ExitFailed))
}

// defaultRun returns the event log of "nacos-tck conformance".
func (r released) defaultRun(g *WithT) []byte {
	compressed, err := os.ReadFile(filepath.Join("testdata", r.commit, "default-run.ndjson.zst"))
	g.Expect(err).To(Succeed())

	decoder, err := zstd.NewReader(nil)
	g.Expect(err).To(Succeed())
	defer decoder.Close()

	log, err := decoder.DecodeAll(compressed, nil)
	g.Expect(err).To(Succeed())
	return log
}

func judgeLog(t *testing.T, log []byte) (judged *reports.Run) {
	keep := func(run *reports.Run) error {
		judged = run
		return nil
	}
	NewWithT(t).Expect(report.Judge(writeFile(t, string(log)), io.Discard, keep)).To(Succeed())
	return judged
}
