package plan

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

func findingAt(step int, level finding.Level, title, evidence string, names ...string) Finding {
	f := Finding{Finding: finding.Finding{Level: level, Title: title, Evidence: evidence}, Step: step, Consequence: Other}
	f.isProven = level != finding.Note
	if names != nil {
		f.Names = &names
	}
	return f
}

// planThrough returns a plan without findings, with a step from each version to the next.
func planThrough(t *testing.T, versions ...string) Plan {
	var p Plan
	for i, to := range versions[1:] {
		p.Steps = append(p.Steps, Step{From: mustParse(t, versions[i]), To: mustParse(t, to), Rehearsed: true})
	}
	return p
}

func TestAddedFindingsKeepTheOrderOfTheSteps(t *testing.T) {
	var p Plan

	p.AddFinding(findingAt(2, finding.Note, "c", ""))
	p.AddFinding(findingAt(1, finding.Note, "a", ""))
	p.AddFinding(findingAt(1, finding.Note, "b", ""))
	NewWithT(t).Expect(p.HasProblems()).To(BeFalse())

	p.AddFinding(Finding{Finding: finding.Finding{Level: finding.Problem, Title: "d"}, Step: 2})
	NewWithT(t).Expect(p.HasProblems()).To(BeTrue())

	NewWithT(t).Expect(p.Findings).To(Equal([]Finding{
		findingAt(1, finding.Note, "a", ""), findingAt(1, finding.Note, "b", ""), findingAt(2, finding.Note, "c", ""),
		{Finding: finding.Finding{Level: finding.Problem, Title: "d"}, Step: 2, isProven: true},
	}))
}

func TestThePlanOfAnotherServerIsIncluded(t *testing.T) {
	p := planThrough(t, "1.4.8", "2.0.4", "2.5.1")
	p.Findings = []Finding{
		findingAt(0, finding.Problem, "stop", "first"),
		findingAt(1, finding.Problem, "secret", "early"),
		findingAt(2, finding.Problem, "secret", "A", "A"),
		findingAt(2, finding.Note, "port", "likely"),
	}

	other := planThrough(t, "1.4.8", "2.5.1")
	other.Findings = []Finding{
		findingAt(0, finding.Problem, "stop", "second"),
		findingAt(1, finding.Problem, "secret", "B", "B"),
		findingAt(1, finding.Note, "port", "likely"),
		findingAt(1, finding.Problem, "port", "certain"),
	}

	p.include(other, "n1")

	NewWithT(t).Expect(p.Findings).To(Equal([]Finding{
		findingAt(0, finding.Problem, "stop", "first; n1: second"),
		findingAt(1, finding.Problem, "secret", "early"),
		findingAt(2, finding.Problem, "secret", "A; n1: B", "A", "B"),
		findingAt(2, finding.Note, "port", "likely"),
		findingAt(2, finding.Problem, "port", "n1: certain"),
	}))
}

func TestTheConclusion(t *testing.T) {
	open := findingAt(1, finding.Problem, "a", "")

	solvable := open
	withEdits := open
	derby := open
	solvable.IsSolvedByRunbook = true
	withEdits.hasEdits = true
	derby.ID = "derby"

	inRunbook := findingAt(1, InRunbook, "a", "")
	inRunbook.Consequence = DoesNotStart

	for _, c := range []struct {
		plan     Plan
		from     string
		expected string
	}{
		{Plan{}, "2.4.3", "^No problem was found"},
		{Plan{Findings: []Finding{inRunbook}}, "2.4.3", "^Follow the runbook"},
		{Plan{Unresolved: []string{"a"}}, "2.4.3", "what was not resolved"},
		{Plan{StartDependsOn: []string{"a"}}, "2.4.3", "what the verdict names"},
		{Plan{Findings: []Finding{open}, Unresolved: []string{"a"}, StartDependsOn: []string{"a"}}, "2.4.3", "before the upgrade.$"},
		{Plan{Findings: []Finding{derby}}, "2.4.3", "Move to new servers"},
		{Plan{Findings: []Finding{withEdits}}, "2.4.3", "lists the lines to change"},
		{Plan{Findings: []Finding{solvable}}, "2.4.3", "solve these problems"},
		{Plan{Findings: []Finding{solvable}}, "3.0.3", "before the upgrade.$"},
		{Plan{Findings: []Finding{solvable, withEdits}}, "2.4.3", "solve some of these problems"},
	} {
		c.plan.Steps = planThrough(t, c.from, "2.5.1").Steps

		NewWithT(t).Expect(c.plan.conclusion()).To(MatchRegexp(c.expected))
	}
}

// examplePlan has each part of a plan. It does not follow from the rules, so that a new rule does not change its text.
func examplePlan(t *testing.T) Plan {
	p := planThrough(t, "1.4.8", "2.0.4", "2.5.1")
	p.Move = "Or move."
	p.NotExamined = []string{"the health: name the servers", "the Java version"}
	p.Unresolved = []string{"the file a.env, for the mode"}
	p.StartDependsOn = []string{"the file a.env"}
	p.Changes = []Entry{{ID: "C-1", Text: "First change."}, {ID: "C-2", Text: "Second change."}, {ID: "C-3", Text: "Third change."}}
	p.Defects = []Entry{{ID: "D-1", Text: "First defect."}, {ID: "D-2", Text: "Second defect."}}

	p.Steps[0].Old = &deployment.Facts{
		Mode:           deployment.Fact{Value: "cluster", DependsOn: "the file a.env"},
		Storage:        deployment.Fact{Value: "mysql"},
		Port:           deployment.Fact{Value: "8848"},
		Authentication: deployment.Fact{Value: "off"},
	}
	p.Steps[0].Before = []string{strings.Repeat("Make a backup. ", 12)}

	p.Steps[1].Rehearsed = false
	p.Steps[1].Settings = []Setting{
		{Name: "b.same", Verdict: Unchanged},
		{Name: "a.same", Verdict: Unchanged},
		{Name: "a.old", Verdict: Renamed, Detail: "its new name is a.new", matters: maybe},
		{Name: "b.old", Verdict: Renamed, File: "a.env", matters: yes},
		{Name: "a.key", Verdict: NoLongerRead},
		{Name: "a.key", Verdict: Refused},
	}

	p.Findings = []Finding{
		findingAt(0, InRunbook, "The path needs a stop.", "a change"),
		findingAt(1, finding.Note, "A guess without files.", "no home"),
		findingAt(1, finding.Note, "A note with names.", "three files", "a.jar", "b.jar", "c.jar"),
		findingAt(1, finding.Note, "A note that the problem covers.", "the same key", "a.key"),
		findingAt(2, finding.Problem, "A key is refused.", "too short", "a.key"),
	}
	p.Findings[1].lacksHome = true
	p.Findings[4].Consequence = DoesNotStart

	for i := range p.Findings {
		p.Findings[i].Next = "Do this."
		p.Findings[i].Source = "measured"
	}
	return p
}

func TestTheTextsOfAPlanAreCurrent(t *testing.T) {
	p := examplePlan(t)

	golden.Check(t, "testdata/plan.txt", []byte(p.VerboseText()))
	golden.Check(t, "testdata/plan-short.txt", []byte(p.Text()))
}

func TestTheFirstScreenFillsItsRoom(t *testing.T) {
	p := planThrough(t, "2.4.3", "2.5.1")
	for _, title := range numbered(3) {
		p.Findings = append(p.Findings, findingAt(1, finding.Note, title, ""))
	}

	for room, end := range map[int]string{
		4: "Notes: 3. note Further notes: 3. next",
		5: "n1 note Further notes: 2. next",
		6: "n3 next",
	} {
		screen := p.firstScreen(room)

		NewWithT(t).Expect(countLines(screen)).To(Equal(room), screen)
		NewWithT(t).Expect(strings.Join(strings.Fields(screen), " ")).To(ContainSubstring(end))
	}
}

func TestOnlyAProblemHasMoreNamesThanFitOnALine(t *testing.T) {
	g := NewWithT(t)
	long := strings.Repeat("a", lineLength)

	g.Expect(findingAt(1, finding.Problem, "Title.", "", long, "second").line()).To(HaveSuffix("second"))
	g.Expect(findingAt(1, finding.Note, "Title.", "", long, "second").line()).To(And(ContainSubstring(long), Not(ContainSubstring("second"))))
}

func TestAFindingListsAHundredItems(t *testing.T) {
	for count, end := range map[int]string{100: "n100\n", 102: "n100\n  found  and 2 more, which --json lists\n"} {
		var b strings.Builder

		writeEvidence(&b, Finding{Items: new(numbered(count))})

		NewWithT(t).Expect(b.String()).To(HaveSuffix(end))
	}
}

func TestAFindingHasTheNamesOfItsCertainCauses(t *testing.T) {
	g := NewWithT(t)

	g.Expect(namesOf([]cause{{name: "a", holds: maybe}, {name: "b", holds: yes}, {holds: yes}})).To(Equal([]string{"b"}))
	g.Expect(namesOf([]cause{{name: "a", holds: maybe}, {holds: maybe}})).To(Equal([]string{"a"}))
}
