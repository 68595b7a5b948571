package v658cf973

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/preflight"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// problems takes the findings of the doctor and those of a plan, which have one type.
func problems(findings []doctor.Finding) (ids []string) {
	for _, f := range findings {
		if f.Level == doctor.Problem {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

func TestDoctor(t *testing.T) {
	g := NewWithT(t)
	o := doctor.Options{Address: fixtures.Address{URL: refserver.RunT(t).Addr()}}
	report, err := doctor.Examine(t.Context(), o)
	g.Expect(err).To(Succeed())
	g.Expect(problems(report.Findings)).To(BeEmpty())

	o.Config = api.Config{DataID: "missing.yaml"}
	report, err = doctor.Examine(t.Context(), o)
	g.Expect(err).To(Succeed())
	g.Expect(problems(report.Findings)).To(HaveLen(1))
}

// deploymentWithoutSecret has a running node, and properties that turn authentication on without the secret that 3.x needs.
func deploymentWithoutSecret(t *testing.T, g *WithT) preflight.Deployment {
	dir := t.TempDir()
	g.Expect(os.Mkdir(filepath.Join(dir, "conf"), 0o700)).To(Succeed())
	properties := []byte("nacos.core.auth.enabled=true\n")
	g.Expect(os.WriteFile(filepath.Join(dir, "conf", "application.properties"), properties, 0o600)).To(Succeed())
	home, err := preflight.ReadHome(dir)
	g.Expect(err).To(Succeed())

	source, err := fixtures.StartEmbedded(fixtures.Embedding{Line: "2.5"})
	g.Expect(err).To(Succeed())
	defer source.Close()
	return preflight.Deployment{Home: home, Nodes: []preflight.Node{preflight.ReadNode(t.Context(), source.Target())}}
}

func TestPlanOfAnUpgrade(t *testing.T) {
	g := NewWithT(t)
	d := deploymentWithoutSecret(t, g)
	from, err := preflight.ParseRelease(d.Nodes[0].Version)
	g.Expect(err).To(Succeed())
	var to preflight.Release
	g.Expect(to.UnmarshalText([]byte("3.0.3"))).To(Succeed())

	plan := preflight.NewPlan(d, from, to)
	g.Expect(plan.Steps).To(HaveExactElements(And(HaveField("From", from), HaveField("To", to))))
	g.Expect(plan.HasProblems()).To(BeTrue())
	g.Expect(plan.Text()).To(ContainSubstring("2.5.1"))
	var findings []doctor.Finding
	for _, f := range plan.Findings {
		findings = append(findings, f.Finding)
	}

	line, err := preflight.ParseVersion("2.5")
	g.Expect(line, err).To(Equal(preflight.Version(205)))
	g.Expect(problems(preflight.Check(d, line, 300))).To(ContainElements(problems(findings)))
}

func TestSchema(t *testing.T) {
	g := NewWithT(t)
	file := filepath.Join(t.TempDir(), "schema.sql")
	g.Expect(os.WriteFile(file, []byte("CREATE TABLE `config_info` (`ID` bigint);\n"), 0o600)).To(Succeed())
	g.Expect(preflight.ReadSchema(file)).To(HaveKeyWithValue("config_info", ContainSubstring("id bigint")))
}
