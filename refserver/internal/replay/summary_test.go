package replay

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
)

// outcome is the result of comparing a replayed scenario with its recording.
type outcome int

const (
	equalAsRecorded outcome = iota
	differsAsDeclared
	differs
)

// summary has the outcomes of all replayed scenarios.
type summary struct {
	mu   sync.Mutex
	rows []replayed
}

type replayed struct {
	version, area, scenario string
	outcome                 outcome
}

// compare compares results with the recordings of a version, each in a separate test.
func (all *summary) compare(t *testing.T, library *Library, declared *Declared, version string, results []Result) {
	for _, r := range results {
		t.Run(r.Scenario.Name, func(t *testing.T) {
			o := compareWith(t, library.Recording(version, r.Scenario.Name), declared, version, r)
			all.mu.Lock()
			defer all.mu.Unlock()
			all.rows = append(all.rows, replayed{version, r.Scenario.Area, r.Scenario.Name, o})
		})
	}
}

// compareWith fails with each difference that is not declared.
func compareWith(t *testing.T, expected *Recording, declared *Declared, version string, r Result) outcome {
	if r.Err != nil {
		t.Error(r.Err)
		return differs
	}
	differences, err := Compare(expected, r.Recording)
	if err != nil {
		t.Fatal(err)
	}
	undeclared := declared.Undeclared(version, differences)
	switch {
	case len(undeclared) > 0:
		t.Errorf("recorded ≠ found:%s", listed(undeclared))
		return differs
	case len(differences) > 0:
		return differsAsDeclared
	}
	return equalAsRecorded
}

// listed is the differences of one scenario, by step.
func listed(all []Difference) string {
	var text strings.Builder
	last := Difference{}
	for _, d := range all {
		if d.Step != last.Step || d.Request != last.Request {
			fmt.Fprintf(&text, "\n  step %s  %s", d.Step, d.Request)
		}
		fmt.Fprintf(&text, "\n    %s", d.What)
		last = d
	}
	return text.String()
}

// has reports whether a scenario was replayed for a line.
func (all *summary) has(line, scenario string) bool {
	return slices.ContainsFunc(all.rows, func(r replayed) bool { return r.scenario == scenario && covers([]string{line}, r.version) })
}

// print writes a row for each version and area, and the sum. It fails when nothing was replayed.
func (all *summary) print(t *testing.T) {
	if len(all.rows) == 0 {
		t.Error("nothing was replayed: expected a recording that LINES, AREAS, ONLY and PROFILE all select")
	}
	type row struct{ version, area string }
	counts, sum := map[row]*[differs + 1]int{}, [differs + 1]int{}
	for _, r := range all.rows {
		key := row{r.version, r.area}
		if counts[key] == nil {
			counts[key] = new([differs + 1]int)
		}
		counts[key][r.outcome]++
		sum[r.outcome]++
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "version\tarea\tequal\tdiffers as declared\tdiffers\t")
	for _, key := range slices.SortedFunc(maps.Keys(counts), func(a, b row) int {
		return cmp.Or(strings.Compare(a.version, b.version), strings.Compare(a.area, b.area))
	}) {
		n := counts[key]
		fmt.Fprintf(table, "%s\t%s\t%d\t%d\t%d\t\n", key.version, key.area, n[equalAsRecorded], n[differsAsDeclared], n[differs])
	}
	table.Flush()
	fmt.Printf("%d recordings replayed: %d equal, %d differ as declared, %d differ\n", len(all.rows), sum[equalAsRecorded], sum[differsAsDeclared], sum[differs])
}
