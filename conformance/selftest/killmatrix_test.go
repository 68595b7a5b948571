package selftest

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	line       = "2.5"
	lineWithV3 = "3.0"
)

// everything selects all scenarios. The embedded server may be changed, and waiting takes no time in virtual time.
var everything = engine.Options{All: true, Destructive: true, Defects: true}

// recordings holds a function for each line that records its reference server once.
var recordings sync.Map

// recordLine returns a run of everything against the reference server of a line. Tests share it, so it must not be changed.
func recordLine(t *testing.T, line string) *reports.Log {
	once, _ := recordings.LoadOrStore(line, sync.OnceValue(func() *reports.Log {
		return recordChecks(t, embedded.Options{Line: line}, everything)
	}))
	return once.(func() *reports.Log)()
}

// recordChecks runs checks against the embedded server, or a mutant of it, in virtual time.
func recordChecks(t *testing.T, e embedded.Options, chosen engine.Options) (log *reports.Log) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(e)
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		log = record(t, conformance.Options{Source: source, Options: chosen})
	})
	return log
}

// TestEveryMutantIsKilled runs the areas of the checks that a mutant names against it. These checks must fail for the
// reason that it names. No other MUST check of the areas may fail, except those in MayAlsoFail.
// With -short, a sample of the mutants runs, and the other checks run only against every tenth of them.
func TestEveryMutantIsKilled(t *testing.T) {
	testenv.Long(t)
	all := mutants.All()
	for i, mutant := range testenv.Some(t, all, len(all)/6) {
		t.Run(mutant.ID, func(t *testing.T) {
			t.Parallel()
			checkMutant(t, mutant, !testing.Short() || i%10 == 0)
		})
	}
}

// TestKillMatrixHasEveryMutant also writes the table to the file that NACOS_TCK_KILL_MATRIX names.
func TestKillMatrixHasEveryMutant(t *testing.T) {
	matrix := killMatrix(t)
	for _, m := range mutants.All() {
		if !strings.Contains(matrix, "| `"+m.ID+"` |") {
			t.Errorf("expected a row for the mutant %s, found none", m.ID)
		}
	}

	if file := os.Getenv("NACOS_TCK_KILL_MATRIX"); file != "" {
		if err := os.WriteFile(file, []byte(matrix), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func checkMutant(t *testing.T, mutant mutants.Mutant, withOtherChecks bool) {
	for _, on := range provingLines {
		kills := killsOn(on, mutant)
		if len(kills) == 0 {
			continue
		}
		chosen := everything
		chosen.Select = kills
		if on == line && withOtherChecks {
			chosen.Select = slices.Concat(kills, mustPassBeside(kills, mutant))
		}
		log := recordChecks(t, embedded.Options{Line: on, Mutant: mutant.ID}, chosen)
		checkKills(t, mutant, kills, log)
		checkOthers(t, mutant, log)
	}
}

// mustPassBeside returns the MUST checks in the areas of the killed ones that must not depend on the mutant.
func mustPassBeside(kills []string, mutant mutants.Mutant) (checks []string) {
	areas := map[string]bool{}
	for _, check := range kills {
		areas[areaOf(check)] = true
	}
	for check, c := range checksByLine()[line] {
		if passesOn(line, check) && c.Rule.Level == reports.Must && areas[areaOf(check)] && !mayFail(mutant, check) {
			checks = append(checks, check)
		}
	}
	return checks
}

func areaOf(check string) string { return strings.Split(check, ".")[1] }

// killsOn returns the checks of the mutant that must fail on the line.
func killsOn(on string, mutant mutants.Mutant) []string {
	return slices.DeleteFunc(slices.Clone(mutant.Kills), func(check string) bool {
		if passesOn(string(mutant.Line), check) {
			return string(mutant.Line) != on
		}
		return provingLine(check) != on
	})
}

// provingLines are the lines on which checks are proven to fail: each check on the first one that passes it.
var provingLines = []string{line, lineWithV3, "1.4", "3.2", "2.0", "3.3"}

func provingLine(check string) string {
	for _, on := range provingLines {
		if passesOn(on, check) {
			return on
		}
	}
	return line
}

// passesOn reports whether the reference server of the line must pass the check.
func passesOn(on, check string) bool {
	return checksByLine()[on][check].Rule.Applies && !isDefect(on, check)
}

// isDefect reports whether the reference server of the line must fail the check, as real servers do.
func isDefect(on, check string) bool {
	return slices.Contains(checksByLine()[on][check].Labels, reports.LabelDefect)
}

// checksByLine returns the checks by line and id.
var checksByLine = sync.OnceValue(func() map[string]map[string]engine.Check {
	all := map[string]map[string]engine.Check{}
	for _, on := range fixtures.Lines() {
		suites, err := conformance.Suites(on)
		if err != nil {
			panic(err)
		}
		all[on] = map[string]engine.Check{}
		for _, suite := range suites {
			for _, check := range suite.Checks {
				all[on][check.ID] = check
			}
		}
	}
	return all
})

// checkOthers checks that no MUST check fails that the mutant does not name.
func checkOthers(t *testing.T, mutant mutants.Mutant, log *reports.Log) {
	levels := levelsOf(log)
	for _, r := range log.Results {
		named := slices.Contains(mutant.Kills, r.Check)
		switch {
		case r.Verdict == reports.HarnessError:
			t.Errorf("%s: %s", r.Check, r.Reason)
		case named || r.Verdict == reports.Pass || r.Verdict == reports.Inapplicable:
		case levels[r.Check] == reports.Must && !mayFail(mutant, r.Check):
			t.Errorf("%s gives %s (%s) though the mutant does not name it: %s", r.Check, r.Verdict, r.Code, r.Reason)
		}
	}
}

// checkKills checks that the checks fail for the reason that the mutant names.
func checkKills(t *testing.T, mutant mutants.Mutant, kills []string, log *reports.Log) {
	results := map[string]reports.Result{}
	for _, r := range log.Results {
		results[r.Check] = r
	}
	for _, id := range kills {
		r, known := results[id]
		switch {
		case !known:
			t.Errorf("the mutant names %s, which no suite has", id)
		case r.Verdict != reports.Fail:
			t.Errorf("%s gives %s, expected it to fail: %s", id, r.Verdict, r.Reason)
		case r.Code != mutant.Reason:
			t.Errorf("%s fails for the reason %q, expected %q: %s", id, r.Code, mutant.Reason, r.Reason)
		}
	}
}

// mayFail reports whether a mutant lists the check, or its requirement, in MayAlsoFail.
func mayFail(mutant mutants.Mutant, check string) bool {
	return slices.ContainsFunc(mutant.MayAlsoFail, func(id string) bool { return check == id || strings.HasPrefix(check, id+".") })
}

// levelsOf returns the levels of the checks that were selected.
func levelsOf(log *reports.Log) map[string]reports.Level {
	levels := map[string]reports.Level{}
	for _, c := range log.Plan.Checks {
		if c.NotRun == "" {
			levels[c.ID] = c.Level
		}
	}
	return levels
}

// TestEveryMustCheckIsKilled proves that each MUST check fails against some mutant, unless it fails without one on every line.
func TestEveryMustCheckIsKilled(t *testing.T) {
	killers := killersOf()
	for _, check := range allChecks(t, line) {
		if check.Rule.Level == reports.Must && len(killers[check.ID]) == 0 && passesOn(provingLine(check.ID), check.ID) {
			t.Errorf("%s is a MUST check and no mutant proves that it can fail; add one to refserver/mutants", check.ID)
		}
	}
}

// killersOf returns the mutants that name each check.
func killersOf() map[string][]string {
	killers := map[string][]string{}
	for _, mutant := range mutants.All() {
		for _, check := range mutant.Kills {
			killers[check] = append(killers[check], mutant.ID)
		}
	}
	return killers
}

func allChecks(t *testing.T, line string) (checks []engine.Check) {
	suites, err := conformance.Suites(line)
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range suites {
		checks = append(checks, suite.Checks...)
	}
	return checks
}

// killMatrix returns the mutants and the checks as tables in Markdown.
func killMatrix(t *testing.T) string {
	var b strings.Builder
	all, checks, killers := mutants.All(), allChecks(t, line), killersOf()
	b.WriteString("# Kill matrix\n\n")
	fmt.Fprintf(&b, "Each mutant is the reference server, mostly of line %s, with one decision changed. The checks in the last column must fail\n"+
		"against it for the given reason. No other MUST check of the same area may fail, except those that are\n"+
		"listed as such because they depend on the same decision. A check that this line does not pass must fail against the\n"+
		"first of the lines %s that passes it, with the same change.\n\n", line, strings.Join(provingLines[1:], ", "))
	fmt.Fprintf(&b, "%d mutants, %d checks. %d checks are proven to fail.\n\n## Mutants\n\n| Mutant | What is wrong | Reason | Checks that fail |\n|---|---|---|---|\n",
		len(all), len(checks), len(killers))
	for _, m := range all {
		kills := code(m.Kills)
		if len(m.MayAlsoFail) > 0 {
			kills += "<br>may also fail: " + code(m.MayAlsoFail)
		}
		fmt.Fprintf(&b, "| `%s` | %s | `%s` | %s |\n", m.ID, m.Description, m.Reason, kills)
	}
	b.WriteString("\n## Checks\n\n| Check | Level | Mutants |\n|---|---|---|\n")
	slices.SortFunc(checks, func(a, b engine.Check) int { return strings.Compare(a.ID, b.ID) })
	for _, c := range checks {
		by := code(killers[c.ID])
		if by == "" {
			by = "unproven"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", c.ID, c.Rule.Level, by)
	}
	return b.String()
}

func code(ids []string) string {
	set := map[string]bool{}
	for _, id := range ids {
		set["`"+id+"`"] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(set)), ", ")
}
