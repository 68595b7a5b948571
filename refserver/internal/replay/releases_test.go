package replay

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

// neighbours returns the pairs of recorded releases that testdata/releases.md compares: within a minor version, and the two newest.
func (l *Library) neighbours() (pairs [][2]string) {
	versions := l.Versions()
	for i := 1; i < len(versions); i++ {
		if lineOf(versions[i-1]) == lineOf(versions[i]) || i == len(versions)-1 {
			pairs = append(pairs, [2]string{versions[i-1], versions[i]})
		}
	}
	return pairs
}

const releasesHead = `# What changed between recorded releases

Generated from the recordings by ` + "`make generate`" + `. Each row is a scenario in which two real servers differ, with the first difference,
older ≠ newer. The reference server takes no part in this comparison, and the times of events are not compared.

2.5.2 and the versions from 3.1.1 on were built from the last commits with that version in public forks, and can differ slightly from the
releases. The snapshot is three months older than 3.3.0.

One change is left out, because it concerns almost every response: 3.2.1 and 3.2.2 add charset=UTF-8 to content types, and 3.2.0 and the
snapshot do not. A release is not compared in scenarios that have no recording of it, such as those with authentication for 3.2.1.
`

func TestReleasesPageIsCurrent(t *testing.T) {
	library, _ := open(t)
	page := releasesHead
	for _, pair := range library.neighbours() {
		page += releaseChanges(t, library, pair[0], pair[1])
	}
	golden.Check(t, filepath.Join("testdata", "releases.md"), []byte(page))
}

func TestEveryRecordedVersionIsCompared(t *testing.T) {
	library, _ := open(t)
	for version := range library.recordings {
		if !slices.Contains(library.Versions(), version) {
			t.Errorf("nothing reads the recordings of %s: add its row to internal/release/table.go", version)
		}
	}
}

// releaseChanges returns the section of the page about two releases.
func releaseChanges(t *testing.T, library *Library, older, newer string) string {
	var rows []string
	compared := 0
	for _, s := range library.Recorded(older, Selection{}) {
		later := library.Recording(newer, s.Name)
		if later == nil {
			continue
		}
		compared++
		differences, err := Compare(library.Recording(older, s.Name), later)
		if err != nil {
			t.Fatal(err)
		}
		differences = slices.DeleteFunc(differences, isAboutRun)
		differences = slices.DeleteFunc(differences, isAboutCharset)
		if len(differences) > 0 {
			rows = append(rows, changeRow(differences))
		}
	}
	if compared == 0 {
		t.Errorf("expected scenarios that were recorded for both %s and %s, found none", older, newer)
	}
	section := fmt.Sprintf("\n## From %s to %s\n\n%d of %d scenarios differ.\n", older, newer, len(rows), compared)
	if len(rows) == 0 {
		return section
	}
	return section + "\n| scenario | steps that differ | first step | difference |\n|---|---|---|---|\n" + strings.Join(rows, "")
}

// aboutRun has the steps whose answers depend on how a server was run or recorded, as patterns by scenario.
var aboutRun = map[string]string{
	"auth-token-use":              "nodes-*",                 // the ports of the server
	"idle-but-answering":          "5",                       // whether the recording client connects again
	"namespace-delete-keeps-data": "list",                    // whether the first health check has run
	"plain-sweep-v3":              "post_v3_auth_user_admin", // whether an earlier run has created the administrator
	"persistent":                  "16",                      // the addresses at which the server listens
}

// isAboutRun reports whether a difference lies between two runs, not between two releases.
func isAboutRun(d Difference) bool {
	timed := matches("time *", d.What) || matches("push time *", d.What) || matches("took *", d.What)
	steps, listed := aboutRun[d.Scenario]
	return timed || listed && matches(steps, d.Step)
}

// isAboutCharset reports whether two content types differ only in the charset, which would put almost every scenario on the page.
func isAboutCharset(d Difference) bool {
	_, values, _ := strings.Cut(strings.ReplaceAll(d.What, ";charset=UTF-8", ""), ": ")
	older, newer, _ := strings.Cut(values, " ≠ ")
	return strings.Contains(d.What, ";charset=UTF-8") && older == newer
}

// inCell keeps a text inside one piece of code in one cell of a table.
var inCell = strings.NewReplacer("|", `\|`, "`", "'", "\n", " ")

// changeRow describes the differences of one scenario.
func changeRow(differences []Difference) string {
	steps := map[string]bool{}
	for _, d := range differences {
		steps[d.Step] = true
	}
	first := differences[0]
	return fmt.Sprintf("| %s | %d | %s | `%s` |\n", first.Scenario, len(steps), first.Step, inCell.Replace(first.What))
}
