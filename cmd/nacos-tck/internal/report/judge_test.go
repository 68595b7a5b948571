package report

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestEveryKindOfRunCanBeEvaluatedAgain(t *testing.T) {
	for _, kind := range reports.RunKinds() {
		NewWithT(t).Expect(evaluators).To(HaveKey(kind))
	}
}

func TestRunsOfAnUnknownKindAreRefused(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	const run = `{%s"schema":%d,"kind":"plugin","tool":{"name":"nacos-tck"},"line":"2.5"}` + "\n"
	log, report := filepath.Join(dir, reports.LogFile), filepath.Join(dir, reports.JSONFile)
	g.Expect(os.WriteFile(log, fmt.Appendf(nil, run, `"record":"header",`, reports.LogSchema), 0o600)).To(Succeed())
	g.Expect(os.WriteFile(report, fmt.Appendf(nil, run, "", reports.ReportSchema), 0o600)).To(Succeed())

	refusal := MatchError(ContainSubstring(`found the kind "plugin"`))
	g.Expect(Judge(log, io.Discard, func(*reports.Run) error { return nil })).To(refusal)
	g.Expect(Read([]string{log})).Error().To(refusal)
	g.Expect(Read([]string{report})).Error().To(refusal)
}
