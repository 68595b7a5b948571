package snapshot

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

var namingData = []string{"service", "cluster", "instance", "switches"}

func TestTheTableHasExactlyTheColumnsOfTheOfficialSchemas(t *testing.T) {
	g := NewWithT(t)
	text, err := os.ReadFile("testdata/columns.txt")
	g.Expect(err).To(Succeed())
	var official, listed []string
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		if words[0] == "#" {
			continue
		}
		for _, column := range words[1:] {
			official = append(official, words[0]+"."+column)
		}
	}
	for _, row := range stored() {
		g.Expect(row.Status).To(BeElementOf(statusCompared, statusUnreadable, statusMeaningless))
		g.Expect(row.Seed != nil).To(Equal(row.Status == statusCompared), "%v", row)
		g.Expect(row.Name != "").To(Equal(row.Status == statusUnreadable), "%v", row)
		for _, table := range row.Of {
			for _, column := range row.Fields {
				// A row for several tables can name a column that only some of them have.
				isShared := len(row.Of) > 1 && !slices.Contains(official, table+"."+column)
				if !slices.Contains(namingData, table) && !isShared {
					listed = append(listed, table+"."+column)
				}
			}
		}
	}
	g.Expect(generic.SortedSet(listed)).To(ConsistOf(official))
}

func TestTheTableHasTheSwitchesThatAreRead(t *testing.T) {
	var read []string
	for _, s := range switches {
		read = append(read, s.property)
	}
	row := slices.IndexFunc(stored(), func(row storedFields) bool { return row.Of[0] == "switches" && row.Status == statusCompared })
	NewWithT(t).Expect(stored()[row].Fields).To(ConsistOf(read))
}

const (
	statusCompared    = "compared"
	statusMeaningless = "meaningless"
)

func TestThePageOfTheTable(t *testing.T) {
	var page strings.Builder
	page.WriteString("# What Nacos stores\n\n<!-- Generated from upgrade/snapshot/stored.yaml by make generate. -->\n\n" +
		"Every column of the official schemas from 1.4 to 3.2, and every field of services, clusters, instances and switches, with what a\n" +
		"[snapshot](../upgrade.md#snapshots) does about it.\n")
	for _, part := range []struct{ status, title string }{
		{statusCompared, "Saved and compared"},
		{statusUnreadable, "Not readable: named in the output"},
		{statusMeaningless, "Without meaning to users"},
	} {
		fmt.Fprintf(&page, "\n## %s\n\n| table or item | columns or fields | note |\n|---|---|---|\n", part.title)
		for _, row := range stored() {
			if row.Status == part.status {
				fmt.Fprintf(&page, "| %s | `%s` | %s |\n", strings.Join(row.Of, ", "), strings.Join(row.Fields, "`, `"), noteOf(row))
			}
		}
	}
	golden.Check(t, "../../docs/reference/stored.md", []byte(page.String()))
}

func noteOf(row storedFields) string {
	name := row.Name
	switch {
	case name == "":
		return row.Note
	case row.Since != "":
		name += ", since " + row.Since
	case row.Before != "":
		name += ", before " + row.Before
	}
	return strings.TrimSpace(fmt.Sprintf("**%s.** %s", strings.ToUpper(name[:1])+name[1:], row.Note))
}
