package reports

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// changed returns a difference of the ordinary case of a request, which a read shows. A path in brackets is an entry.
func changed(request, read, path, before, after string) Difference {
	a := &AnswerChange{
		Operation: read, Route: read, Request: request, Part: PartProperty, Path: path, Property: path, IsOrdinary: true,
		Before: AnswerSide{Value: before, Class: AnswerSuccess}, After: AnswerSide{Value: after, Class: AnswerSuccess},
	}
	d := Difference{Case: request + ".v1 ordinary", Route: request, Kind: ChangedBehaviour, Cause: path, Value: "v", IsEffect: request != read, Answer: a}

	if strings.HasPrefix(path, "[") {
		a.Part = PartEntries
		d.Cause = read
	}
	if before == "" {
		d.Kind = NewProperty
	}
	return d
}

func given(write string, d Difference) Difference {
	d.Answer.Given = []string{write}
	return d
}

func renamed(name string, d Difference) Difference {
	d.RenamedTo = name
	return d
}

func sentencesOf(log *Log) (all []string) {
	for _, e := range Assemble(log).changes() {
		all = append(all, strings.Join(append([]string{e.Title}, e.Also(len(e.Differences))...), " + "))
	}
	return all
}

func TestAnEntryHidesNoFailedCheck(t *testing.T) {
	for name, row := range map[string]struct {
		part    AnswerPart
		kind    DeviationKind
		entries int
	}{
		"a lost entry explains a missing entry":   {PartEntries, MissingEntry, 1},
		"a lost entry explains no open access":    {PartEntries, Accepted, 2},
		"another order explains no missing entry": {PartOrder, MissingEntry, 2},
	} {
		t.Run(name, func(t *testing.T) {
			d := changed("List", "List", "[e]", "1", "0")
			d.Answer.Part = row.part
			log := gateLog(d)
			addFailure(log, "scenario", exchange{Type: "List"})
			log.Plan.Checks[1].Area = authArea
			log.Results[1].Deviation = &Deviation{Kind: row.kind, Text: "scenario"}

			g := NewWithT(t)
			entries := Assemble(log).changes()
			g.Expect(entries).To(HaveLen(row.entries))
			g.Expect(sentencesOf(log)).To(ContainElement(ContainSubstring("scenario")))
			g.Expect(strings.Contains(entries[0].AlsoAccepted(), "1 known failure")).To(Equal(row.entries == 1))
		})
	}
}

func TestEachDifferenceIsInOneEntryAndFailsUntilItIsCleared(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(3, 4))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }

	for range 200 {
		var all []Difference
		for range 1 + random.IntN(15) {
			d := changed(pick("A", "B", "R", "S"), pick("R", "S"), pick("a", "data", "[e]"), "1", pick("", "0", "2"))
			all = append(all, given(pick("A", "B"), d))
		}

		for len(all) > 0 {
			run := Assemble(gateLog(all...))
			var listed []*changes.Member
			for _, e := range run.changes() {
				listed = append(listed, e.Differences...)
			}
			g.Expect(listed).To(HaveLen(len(all)))

			cleared := run.FailingEntries()[0].Differences[0]
			all = slices.DeleteFunc(all, func(d Difference) bool { return d.Answer == cleared.Answer })
		}
	}
}

func TestEachPartOfATitleIsConfirmed(t *testing.T) {
	all := []Difference{changed("Put", "A", "a", "1", "")}
	for _, route := range []string{"A", "B", "C", "D"} {
		all = append(all, changed(route, route, "a", "1", ""), changed(route, route, "b", "1", ""))
	}

	var parts []string
	for _, e := range Assemble(gateLog(all...)).FailingEntries() {
		part := ""
		for _, d := range e.Differences {
			part += d.Route + d.Cause
		}
		parts = append(parts, part)
	}

	g := NewWithT(t)
	g.Expect(sentencesOf(gateLog(all...))).To(ConsistOf("A no longer returns a and b; also B and other endpoints"))
	g.Expect(parts).To(ConsistOf("Aa", "Ab", "Ba", "Bb", "CaDa", "CbDb"))
}

func TestTheCommandOfAnEntryRepeatsAllOfIt(t *testing.T) {
	many := "a.get.1 a.get.2 a.get.3 a.get.4 a.list.1 a.list.2 b.get.1"

	for name, row := range map[string]struct{ changed, leftOut, selection string }{
		"a few checks":                  {"a.get.1 b.get.1", "", "--select a.get.1,b.get.1"},
		"many checks":                   {many, "", "--select a.get,a.list,b.get"},
		"a neighbour that has not run":  {many, "a.list.3", "--select a.get,a.list.1,a.list.2,b.get"},
		"no parent that has run at all": {many, "a.get.5 a.list.3 b.get.2", "--select chosen"},
	} {
		log := gateLog()
		for id := range strings.FieldsSeq(row.changed) {
			compared := &BaselineComparison{Differences: []Difference{changed(id, id, "a", "1", "")}}
			log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: id})
			log.Results = append(log.Results, Result{Check: id, Verdict: Pass, Baseline: compared})
		}
		for id := range strings.FieldsSeq(row.leftOut) {
			log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: id, NotRun: notSelected})
		}

		run := Assemble(log)
		run.Selection.Select = []string{"chosen"}
		NewWithT(t).Expect(run.changes()[0].selection(run)).To(Equal(row.selection), name)
	}
}

func TestAnAcceptedNewNameAcceptsNoLoss(t *testing.T) {
	lost := changed("Get", "Get", "a", "1", "")
	moved := renamed("b", lost)
	exit := func(value string, all ...Difference) int {
		log := gateLog(all...)
		log.Header.Baseline.Accepted = []Acceptance{{Case: lost.Case, Cause: lost.Cause, Value: value, Reason: "intended"}}
		return Assemble(log).Exit
	}
	written := moved.ValueToAccept()

	g := NewWithT(t)
	g.Expect(exit(written, moved)).To(Equal(ExitExpected))
	g.Expect(exit(written, lost)).To(Equal(ExitFailed))
	g.Expect(exit(written, moved, changed("Put", "Get", "a", "1", ""))).To(Equal(ExitFailed))
	g.Expect(exit(lost.Value, moved)).To(Equal(ExitExpected), "a file of release 0.7.0")
}

func TestTheRepetitionsDecideOnANewName(t *testing.T) {
	lost := changed("Get", "Get", "a", "1", "")
	for name, title := range map[string]string{"b": "Get has renamed a to b", "": "Get no longer returns a"} {
		log := gateLog(renamed("c", lost))
		repeated := Suspect{Check: "cases", Case: lost.Case, Cause: lost.Cause, Value: lost.Value, RenamedTo: name, Decision: DecisionFailed}
		log.End.Confirmation = &Confirmation{Suspects: []Suspect{repeated}}
		NewWithT(t).Expect(sentencesOf(log)).To(ConsistOf(title))
	}
}

func TestOnlyAnOpenAPIIsAChangeOfAccess(t *testing.T) {
	for obstacle, expected := range map[Obstacle]changes.Impact{ObstacleOpenAPI: changes.AccessAllowed, "": changes.OtherChange} {
		log := gateLog()
		log.Results[0] = Result{Check: "cases", Verdict: Inapplicable, Code: "setting", Obstacle: obstacle}
		NewWithT(t).Expect(Assemble(log).changes()[0].Impact).To(Equal(expected))
	}
}

func TestTheTitleOfAnOpenAPINamesARoute(t *testing.T) {
	log := gateLog()
	log.Results[0] = Result{Check: "cases", Verdict: Inapplicable, Code: "setting", Obstacle: ObstacleOpenAPI, OpenRoute: "GET /a"}
	NewWithT(t).Expect(Assemble(log).Findings[0].Title).To(Equal("A whole API no longer asks for a login, for example at GET /a"))
}

func TestAnExcuseCanNameTheFormerKind(t *testing.T) {
	g := NewWithT(t)
	c := CheckResult{ID: "a", Verdict: Fail, Code: "never", Deviation: &Deviation{Kind: WrongContent}}
	earlier := Expecting("a", []Symptom{{Code: "never", Case: string(MissingProperty)}})
	g.Expect(Unexcused(c, earlier)).To(HaveLen(1))

	c.Deviation.FormerKind = MissingProperty
	g.Expect(Unexcused(c, earlier)).To(BeEmpty())
}

func TestTheListFollowsTheVerdict(t *testing.T) {
	log := gateLog(changed("GET /a", "GET /a", "b", "1", ""))
	log.Header.Baseline.Accepted = []Acceptance{{Case: "x", Cause: "c", Value: "1"}, {Case: "y", Cause: "c", Value: "1"}}
	run := Assemble(log)

	g := NewWithT(t)
	g.Expect(gateMarkdown(run)).To(And(
		HavePrefix("### Failed: 1 change\n\n#### Lost or wrong data\n\n1\\. `GET /a` no longer returns b (1 request to 1 endpoint)"),
		ContainSubstring("\nThe expectations file has 1 accepted change with 2 cases")))

	var page strings.Builder
	g.Expect(WriteHTML(&page, run)).To(Succeed())
	g.Expect(page.String()).To(MatchRegexp(`(?s)<h1>Failed: 1 change</h1>.*Old build.*New build.*</header>\s*<section[^>]*><div[^>]*><h2>Lost or wrong data`))
}

func TestProseHasNoMarkup(t *testing.T) {
	pieces := strings.Split("a|b| | | |`|`|(|)|\"|.|:|1|-|@|#|<|[|*|_|\\|\n|&|~|$|www.|http://|GET /|abcdef12|GH-1", "|")
	code := regexp.MustCompile("`[^`]+`")
	markup := regexp.MustCompile("[`@#<[*_\n&~$/]|www\\.\\w|abcdef12|GH-1|:\\pL+:|^-|^\\d+[.)] ")
	random := rand.New(rand.NewPCG(5, 6))

	for range 3000 {
		text := ""
		for range random.IntN(12) {
			text += pieces[random.IntN(len(pieces))]
		}

		shown := prose(text)
		if markup.MatchString(code.ReplaceAllString(shown, "…")) || strings.Contains(shown, "``") {
			t.Fatalf("expected %q as text, found %s", text, shown)
		}
	}
}

func TestAStoppedRunSaysThatItsChangesAreNotConfirmed(t *testing.T) {
	g := NewWithT(t)
	doubt := ContainSubstring("before it could confirm all changes")

	log := gateLog(changed("GET /a", "GET /a", "b", "1", ""))
	g.Expect(gateMarkdown(Assemble(log))).NotTo(doubt)

	log.Stop = &Stop{Reason: "the server stopped responding"}
	g.Expect(gateMarkdown(Assemble(log))).To(doubt)
}

// One check alone has too few errors to fail a run.
func TestTheCommandOfIntermittentErrorsRepeatsTheWholeRun(t *testing.T) {
	run := &Run{}
	run.Selection.Select = []string{"chosen"}

	var errors entry
	errors.Differences = []*changes.Member{{Difference: Difference{Case: "GET /a", Check: "a.get.1", Count: 3}}}
	NewWithT(t).Expect(errors.selection(run)).To(Equal("--select chosen"))
}
