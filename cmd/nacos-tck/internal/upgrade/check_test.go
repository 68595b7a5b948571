package upgrade

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/reports"
)

func check(t *testing.T, args ...string) (output string, err error) {
	var out strings.Builder
	c := newCheck()
	c.SilenceUsage = true
	c.SilenceErrors = true
	c.SetArgs(args)
	c.SetOut(&out)
	c.SetErr(&out)
	err = c.ExecuteContext(t.Context())

	return out.String(), err
}

func TestTheRecommendedPathPassesWithItsRunbook(t *testing.T) {
	for _, path := range [][2]string{{"1.4.8", "2.0.4"}, {"2.0.4", "2.5.1"}, {"1.4.8", "2.5.1"}, {"1.4", "2.5"}} {
		g, dir := NewWithT(t), filepath.Join(t.TempDir(), "new")
		output, err := check(t, "--from", path[0], "--to", path[1])
		g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
		g.Expect(output).To(And(ContainSubstring("Add --runbook DIR"), ContainSubstring("Or move to a new cluster")))

		for range 2 {
			output, err = check(t, "--from", path[0], "--to", path[1], "--runbook", dir)
			g.Expect(exit.Code(err)).To(Equal(reports.ExitExpected), output)
		}
		g.Expect(strings.Count(output, "\n")).To(BeNumerically("<=", 26), output)
		g.Expect(os.ReadFile(dir + "/runbook-compose.md")).To(ContainSubstring("docker compose"))
		g.Expect(os.ReadFile(dir + "/functions-statefulset.sh")).To(ContainSubstring("kubectl"))
		g.Expect(os.ReadFile(dir + "/functions.sh")).To(ContainSubstring("copy_data 'protocol/raft/*/log'"))

		text, _ := os.ReadFile(dir + "/runbook.md")
		forward := regexp.MustCompile(`(?s)### Rollback.*?(\n## |$)`).ReplaceAllString(string(text), "")
		pastes := strings.Count(forward, "# Once\n") + strings.Count(forward, "# Once, in a second") + 3*strings.Count(forward, "# On each node")
		g.Expect(string(text)).To(ContainSubstring("NOT REHEARSED"))
		g.Expect(strings.Count(string(text), "\n")).To(BeNumerically("<=", 300))
		g.Expect(pastes).To(BeNumerically("<=", 20))
	}
}

func TestARunbookLeavesOtherProblemsAndOtherFiles(t *testing.T) {
	g, home := NewWithT(t), t.TempDir()
	g.Expect(os.MkdirAll(home+"/data/derby-data", 0o755)).To(Succeed())
	g.Expect(os.Mkdir(home+"/conf", 0o755)).To(Succeed())
	g.Expect(os.WriteFile(home+"/conf/application.properties", nil, 0o644)).To(Succeed())

	output, err := check(t, "--from", "2.0.4", "--to", "2.5.1", "--home", home, "--runbook", t.TempDir())
	g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
	g.Expect(output).To(ContainSubstring("problem  Embedded storage"))

	g.Expect(os.WriteFile(home+"/schema.sql", []byte("mine"), 0o644)).To(Succeed())
	_, err = check(t, "--from", "2.0.4", "--to", "2.5.1", "--runbook", home)
	g.Expect(exit.Code(err)).To(Equal(reports.ExitUsage))
	g.Expect(os.ReadFile(home + "/schema.sql")).To(BeEquivalentTo("mine"))
}

func TestAWatchWarnsOfKnownProblems(t *testing.T) {
	for path, warning := range map[[2]string]string{
		{"1.4.8", "2.5.1"}: "silently lost", {"1.4.8", "2.0.4"}: "cannot read the Raft log", {"2.4.3", "2.5.1"}: "^$",
	} {
		from, _ := plan.ParseRelease(path[0])
		to, _ := plan.ParseRelease(path[1])
		NewWithT(t).Expect(describeProblems(plan.NewPlan(plan.Deployment{}, from, to))).To(MatchRegexp(warning))
	}
}

func TestAComposeFileIsEnoughForAPlanOnOneScreen(t *testing.T) {
	g, home := NewWithT(t), t.TempDir()
	write := func(variables string) {
		text := "services: {a: {image: 'nacos/nacos-server:v1.4.8', ports: ['8848:8848'], environment: [" + variables + "]}}"
		g.Expect(os.WriteFile(home+"/compose.yaml", []byte(text), 0o644)).To(Succeed())
	}

	write("SPRING_DATASOURCE_PLATFORM=mysql, NACOS_SERVERS=a, NACOS_AUTH_ENABLE")
	output, err := check(t, "--home", home, "--to", "2.5.1", "--runbook", t.TempDir())
	g.Expect(exit.Code(err)).To(Equal(reports.ExitExpected), output)
	g.Expect(strings.Count(output, "\n")).To(BeNumerically("<=", 24), output)
	g.Expect(output).To(MatchRegexp(`(?s)1.4.8 through.*NACOS_AUTH_ENABLE.*9848.*one-publication-per-connection.*large-snapshot-not-loaded`))
	g.Expect(output).NotTo(ContainSubstring("No problem was found"))

	write("SPRING_DATASOURCE_PLATFORM=mysql, MODE=standalone")
	output, _ = check(t, "--home", home, "--to", "2.5.1")
	g.Expect(output).To(And(ContainSubstring("No problem was found"), Not(ContainSubstring("large-snapshot-not-loaded"))))
}

func TestImagesOfTwoVersionsNeedTheOldVersion(t *testing.T) {
	g, file := NewWithT(t), filepath.Join(t.TempDir(), "compose.yaml")
	g.Expect(os.WriteFile(file, []byte("services: {a: {image: 'nacos-server:v2.3.2'}, b: {image: 'nacos-server:1.4.3'}}"), 0o644)).To(Succeed())

	_, err := check(t, "--home", file, "--to", "2.5.1")
	g.Expect(err).To(MatchError(ContainSubstring(`1.4.3 for "b"`)))

	_, err = check(t, "--home", file, "--from", "1.4.3", "--to", "2.5.1")
	g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
}
