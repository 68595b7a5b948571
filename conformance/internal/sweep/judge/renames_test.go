package judge

import (
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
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

// compareAttempts compares attempts at a case that has an accepted change.
func compareAttempts(old baseline.Answer, attempts ...baseline.Attempt) reports.BaselineComparison {
	s := standardOf("3.2.2")
	c := findCase(s, "list-instances.v3 in its ordinary form")

	file := baseline.New()
	file.Add(c.ID(), baseline.Case{Attempts: []baseline.Attempt{{Answer: old}}})
	file = file.ForRun(baseline.CurrentRules("3.2.2", true), nil, reports.Acceptance{Case: c.ID()})

	oracle := &Oracle{Standard: s, Baseline: file}
	oracle.checksums.Store(c, "")
	res := NewResults(oracle, baseline.New())
	for _, a := range attempts {
		res.Attempts[c] = append(res.Attempts[c], AttemptResult{Whole: a, Differs: true, Commands: []string{""}})
	}

	var result reports.BaselineComparison
	res.compare(c, &result)
	return result
}

func lossOf(property, newName string) OmegaMatcher {
	return And(HaveField("Cause", "The property "+property+" is gone"), HaveField("RenamedTo", newName))
}

func TestARenamedListOrObjectKeepsItsContent(t *testing.T) {
	const list, object = `[{"name":"a","size":1},{"name":"b","size":2}]`, `{"size":1,"inner":{"size":2}}`

	for _, row := range []struct{ before, after, newName string }{
		{list, list, "new"},
		{list, `[{"name":"a","size":1,"more":0},{"name":"b","size":2}]`, "new"},
		{list, `[]`, ""},
		{list, `[{"name":"a","size":1}]`, ""},
		{list, `[{"name":"a","size":1},{"name":"b","size":3}]`, ""},
		{`[]`, `[]`, "new"},
		{`[]`, list, ""},
		{object, object, "new"},
		{object, `{}`, ""},
		{object, `{"size":1,"inner":{"size":3}}`, ""},
	} {
		now := baseline.Attempt{Answer: listOf(`"new":`+row.before, `"new":`+row.after)}
		result := compareAttempts(listOf(`"old":`+row.before, `"old":`+row.before), now)
		NewWithT(t).Expect(result.Differences).To(ContainElement(lossOf("old", row.newName)), "%+v", row)
	}
}

func TestOnlyTheFirstAttemptMayLackTheValueOfARenamedProperty(t *testing.T) {
	right := baseline.Attempt{Answer: listOf(`"load":2`, `"load":3`)}
	wrong := baseline.Attempt{Answer: listOf(`"load":2`, `"load":77`)}

	for wrongAt, newName := range []string{"load", "", "", ""} {
		attempts := []baseline.Attempt{right, right, right, right}
		attempts[wrongAt] = wrong

		result := compareAttempts(listOf(`"weight":2`, `"weight":3`), attempts...)
		NewWithT(t).Expect(result.Differences).To(ContainElement(lossOf("weight", newName)), "attempt %d", wrongAt)
	}
}

func TestAnotherStatusHidesWhetherAnAcceptedChangeIsGone(t *testing.T) {
	old := listOf(`"weight":2`, `"weight":3`)
	refusal := baseline.Answer{Route: old.Route, Status: http.StatusForbidden, Outcome: compare.Forbidden, Body: []byte(`{}`)}

	g := NewWithT(t)
	g.Expect(compareAttempts(old, baseline.Attempt{Answer: old}).AcceptedCases).To(HaveLen(1))
	g.Expect(compareAttempts(old, baseline.Attempt{Answer: refusal}).AcceptedCases).To(BeEmpty())
	g.Expect(compareAttempts(old, baseline.Attempt{Answer: refusal, IsBlocked: true}).AcceptedCases).To(BeEmpty())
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
		AgedStage{Cases: []AgedCase{{ID: "edited"}}, Copies: []StageResult{now}}.Compare(file, isNeverWidespread, &result)

		NewWithT(t).Expect(result.Differences).To(ContainElement(lossOf("weight", expected)), late)
	}
}
