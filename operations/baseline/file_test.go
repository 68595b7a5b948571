package baseline

import (
	"bytes"
	"compress/gzip"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestABaselineNeedsItsFormatItsLineAndAResult(t *testing.T) {
	const verdict, oneCase = `"verdicts":{"a":"pass"}`, `"cases":{"a":{"attempts":[{}]}}`

	for content, isValid := range map[string]bool{
		`"format":1,"line":"2.5",` + verdict + "," + oneCase:        true,
		`"format":1,"line":"2.5",` + verdict:                        true,
		`"format":1,"line":"2.5"`:                                   false,
		`"format":1,` + verdict:                                     false,
		`"format":0,"line":"2.5",` + verdict:                        false,
		`"format":1,"line":"2.5","rules":{"edition":-1},` + verdict: false,
	} {
		err := decode(strings.NewReader("{"+content+"}"), New())
		NewWithT(t).Expect(err == nil).To(Equal(isValid), "%s: %v", content, err)
	}
}

func TestABaselineAboveItsLimitIsRefusedWithLittleMemory(t *testing.T) {
	g := NewWithT(t)
	var mebibyte bytes.Buffer
	zipped := gzip.NewWriter(&mebibyte)
	g.Expect(zipped.Write(bytes.Repeat([]byte(" "), inputfile.MiB))).To(Equal(inputfile.MiB))
	g.Expect(zipped.Close()).To(Succeed())

	file := filepath.Join(t.TempDir(), FileName)
	g.Expect(os.WriteFile(file, bytes.Repeat(mebibyte.Bytes(), largestContent/inputfile.MiB+1), 0o644)).To(Succeed())

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := Read(file)
	runtime.ReadMemStats(&after)

	g.Expect(err).To(MatchError(inputfile.ErrLimit))
	g.Expect(after.TotalAlloc - before.TotalAlloc).To(BeNumerically("<", largestContent/4))
}

func TestACaseIsLackingUntilItsCheckIsCompleted(t *testing.T) {
	g := NewWithT(t)
	f := New()
	f.Add("known", Case{})

	g.Expect(f.Lacks("check", "known")).To(BeFalse())
	g.Expect(f.Lacks("check", "other")).To(BeTrue())
	g.Expect(f.Completed(New(), []string{"check"}).Lacks("check", "other")).To(BeFalse())
}

func TestOnlyARestoredFailureHasSymptoms(t *testing.T) {
	earlier := New()
	earlier.Verdicts = map[string]reports.Verdict{"passed": reports.Pass, "failed": reports.Fail}
	earlier.Symptoms = map[string][]reports.Symptom{"failed": {{Code: "lost"}}}

	f := New()
	f.Symptoms = map[string][]reports.Symptom{"passed": {{Code: "late"}}}
	f.Restore(earlier, "passed", "")
	f.Restore(earlier, "failed", "")

	NewWithT(t).Expect(f.Symptoms).To(Equal(earlier.Symptoms))
}

func TestTheEditionChoosesTheSetUpsAndTheRules(t *testing.T) {
	for e := edition1; e <= currentEdition; e++ {
		g := NewWithT(t)
		f := New().withRules(Rules{Edition: e})

		g.Expect(f.Rules.HasEarlierSetUps()).To(Equal(e < edition4), "edition %d", e)
		g.Expect(f.HasFirstRules(nil)).To(Equal(e == edition1), "edition %d", e)
	}
}
