package judge

import (
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// listOf returns a list of two instances with further properties.
func listOf(first, second string) baseline.Answer {
	body := `{"code":0,"data":[{"ip":"a","port":1,` + first + `},{"ip":"b","port":1,` + second + `}]}`
	return baseline.Answer{Route: "list-instances.v3", Status: http.StatusOK, Outcome: compare.Accepted, Body: []byte(body)}
}

func TestARenamedPropertyKeepsEachValue(t *testing.T) {
	const renamed, lost = "has renamed weight to load", "no longer returns weight"

	g := NewWithT(t)
	for _, row := range []struct{ before, after, title string }{
		{`"weight":3`, `"load":3`, renamed},
		{`"weight":3`, `"load":0`, lost},
		{`"weight":3`, `"other":3`, lost},
		{`"weight":3`, `"weight":3,"load":3`, renamed},
		{`"other":3`, `"other":3,"load":1`, renamed},
	} {
		kept := realAnswers{Rules: baseline.CurrentRules("3.2.2", true), Cases: []realCase{{
			ID:  "list-instances.v3 in its ordinary form",
			Old: []baseline.Attempt{{Answer: listOf(`"weight":2`, row.before)}},
			New: baseline.Attempt{Answer: listOf(`"load":2`, row.after)},
		}}}
		g.Expect(kept.entries(g)).To(ConsistOf(HaveSuffix(row.title)), "%+v", row)
	}
}

func TestARenamedPropertyKeepsItsValueOverTime(t *testing.T) {
	timeline := func(first, early, late string) baseline.Timeline {
		return baseline.Timeline{Spans: []baseline.Span{
			{Answer: listOf(first, early), Until: time.Minute}, {Answer: listOf(first, late), From: time.Minute, Until: 2 * time.Minute},
		}}
	}

	old := timeline(`"weight":2`, `"weight":3`, `"weight":3`)
	file := baseline.New()
	file.Add("edited", baseline.Case{Attempts: []baseline.Attempt{old.End()}, Timelines: []baseline.Timeline{old}})

	for late, expected := range map[string]string{`"load":3`: "load", `"load":1`: "", `"other":3`: ""} {
		now := StageResult{Timelines: []baseline.Timeline{timeline(`"load":2`, `"load":3`, late)}}
		var result reports.BaselineComparison
		AgedStage{Cases: []AgedCase{{ID: "edited"}}, Copies: []StageResult{now}}.Compare(file, &result)

		loss := And(HaveField("Cause", "The property weight is gone"), HaveField("RenamedTo", expected))
		NewWithT(t).Expect(result.Differences).To(ContainElement(loss), late)
	}
}
