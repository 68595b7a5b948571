package judge

import (
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

func oracleWith(old baseline.Attempt) (*Oracle, *testcase.Case) {
	s := StandardFor(Subject{Release: "2.5.1"})
	c := s.Ordinary[0]
	oracle := &Oracle{Standard: s, Baseline: baseline.New(), Deployment: &testcase.Deployment{}}
	oracle.Baseline.Add(c.ID(), baseline.Case{Steps: oracle.StepsOf(c), Attempts: []baseline.Attempt{old}})
	return oracle, c
}

func TestARunStopsWaitingOnlyForAWidespreadChange(t *testing.T) {
	attempt := func(body string) baseline.Attempt {
		a := baseline.Answer{Status: 200, Outcome: compare.Accepted, Body: []byte(body)}
		return baseline.Attempt{Answer: a, Reads: []baseline.Answer{a}}
	}
	oracle, c := oracleWith(attempt(`{"api":1,"weight":1}`))
	common, late := attempt(`{"api":2,"weight":1}`), attempt(`{"api":2,"weight":2}`)

	g := NewWithT(t)
	for route := range changes.ManyRoutes {
		g.Expect(oracle.EffectDiffers(c, view.Observation{}, common)).To(BeTrue())
		for _, path := range []string{"api", "weight"} {
			oracle.widespread.note([]baseline.Change{{Kind: baseline.OfValue, Path: path, Old: "1", New: "2", After: baseline.Answer{Route: strconv.Itoa(route)}}})
		}
	}

	g.Expect(oracle.Differs(c, view.Observation{}, common)).To(BeTrue())
	g.Expect(oracle.EffectDiffers(c, view.Observation{}, common)).To(BeFalse())
	g.Expect(oracle.HasOnlyWidespreadChanges(c, common)).To(BeTrue())
	g.Expect(oracle.EffectDiffers(c, view.Observation{}, late)).To(BeTrue())
	g.Expect(oracle.HasOnlyWidespreadChanges(c, late)).To(BeFalse())

	once := []AttemptResult{{Whole: common, Differs: true, IsWidespread: true}}
	g.Expect(DecideCompared(oracle.Baseline, baseline.Case{}, once).Answers).To(ConsistOf(common))
}

func isNeverWidespread(baseline.Change) bool { return false }

func TestAWidespreadHeaderIsReportedInAStageThatIsShorterThanItsTolerance(t *testing.T) {
	timeline := func(header string) []baseline.Timeline {
		a := baseline.Answer{Status: 200, Outcome: compare.Accepted, Header: map[string]string{"Content-Type": header}}
		return []baseline.Timeline{{Spans: []baseline.Span{{Answer: a, Until: 40 * time.Second}}, Tolerance: 17 * time.Second}}
	}
	old := timeline("old")
	oracle := &Oracle{Baseline: baseline.New()}
	oracle.Baseline.Add("read", baseline.Case{Attempts: []baseline.Attempt{old[0].End()}, Timelines: old})
	oracle.AssumeWidespread([]changes.Replacement{{Property: changes.ContentType, From: `"old"`, To: `"new"`}})

	var result reports.BaselineComparison
	stage := AgedStage{Cases: []AgedCase{{ID: "read", IsWatched: true}}, Copies: []StageResult{{Timelines: timeline("new")}}}
	stage.Compare(oracle.Baseline, oracle.IsWidespread, &result)
	NewWithT(t).Expect(result).To(And(HaveField("Differences", HaveLen(1)), HaveField("Compared", 1), HaveField("Undecided", 0)))
}

func TestANewHeaderDecidesNoOtherDoubtAboutOldData(t *testing.T) {
	timeline := func(header string) []baseline.Timeline {
		a := baseline.Answer{Status: 200, Outcome: compare.Accepted, Header: map[string]string{"Content-Type": header}}
		return []baseline.Timeline{{Spans: []baseline.Span{{Answer: a, Until: time.Minute}}}}
	}
	old := timeline("old")
	file := baseline.New()
	file.Add("read", baseline.Case{Attempts: []baseline.Attempt{old[0].End()}, Timelines: old})

	// A span can be too short for a change, and then only its end is compared.
	NewWithT(t).Expect(file.HasSameData(file.Cases["read"], timeline("new")[0], nil)).To(BeTrue())

	for mustReach, undecided := range map[time.Duration]int{time.Minute: 0, time.Hour: 1} {
		stage := AgedStage{MustReach: mustReach, Cases: []AgedCase{{ID: "read", IsWatched: true}}, Copies: []StageResult{{Timelines: timeline("new")}}}
		var result reports.BaselineComparison
		stage.Compare(file, isNeverWidespread, &result)
		NewWithT(t).Expect(result).To(And(HaveField("Differences", HaveLen(1)), HaveField("Undecided", undecided)))
	}
}
