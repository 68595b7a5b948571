package requirements

import (
	"os"
	"slices"
	"testing"

	"github.com/onsi/gomega"
	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// TestDivergencesHaveTheLinesOfTheirDefects: a line differs from its recordings if they have a defect that it does not simulate.
func TestDivergencesHaveTheLinesOfTheirDefects(t *testing.T) {
	g := gomega.NewWithT(t)
	areas, err := Load()
	g.Expect(err).To(gomega.Succeed())

	differing := map[string][]string{} // by defect
	for _, d := range Defects(areas) {
		for _, line := range release.Lines() {
			simulated, _ := release.Find(line)
			if d.Affects(simulated.LastRecorded().Version) && !slices.Contains(d.SimulatedIn, line) {
				differing[d.ID] = append(differing[d.ID], line)
			}
		}
	}

	var file struct {
		Divergences []struct {
			Scenario, Defect string
			Lines            []string
		}
	}
	content, err := os.ReadFile(divergencesFile)
	g.Expect(err).To(gomega.Succeed())
	g.Expect(yaml.Unmarshal(content, &file)).To(gomega.Succeed())
	g.Expect(file.Divergences).To(gomega.ContainElement(gomega.HaveField("Defect", gomega.Not(gomega.BeEmpty()))))

	for _, entry := range file.Divergences {
		if entry.Defect != "" {
			g.Expect(entry.Lines).To(gomega.Equal(differing[entry.Defect]), "%s, with the defect %s", entry.Scenario, entry.Defect)
		}
	}
}
