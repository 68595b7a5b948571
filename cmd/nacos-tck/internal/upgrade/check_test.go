package upgrade

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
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
	testenv.Repetitive(t)
	for _, path := range [][2]string{{"1.4.8", "2.0.4"}, {"2.0.4", "2.5.1"}, {"1.4.8", "2.5.1"}, {"1.4", "2.5"}} {
		g, dir := NewWithT(t), filepath.Join(t.TempDir(), "new")
		output, err := check(t, "--from", path[0], "--to", path[1])
		g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
		g.Expect(output).To(And(ContainSubstring("upgrade check --from "+path[0]+" --to "+path[1]+" --runbook plan"), ContainSubstring("Or move to a new cluster")))

		for range 2 {
			output, err = check(t, "--from", path[0], "--to", path[1], "--runbook", dir)
			g.Expect(exit.Code(err)).To(Equal(reports.ExitExpected), output)
		}
		g.Expect(strings.Count(output, "\n")).To(BeNumerically("<=", 26), output)
		g.Expect(os.ReadFile(dir + "/runbook-compose.md")).To(ContainSubstring("docker compose"))
		g.Expect(os.ReadFile(dir + "/functions-statefulset.sh")).To(ContainSubstring("kubectl"))
		g.Expect(os.ReadFile(dir + "/runbook-move.md")).To(ContainSubstring("finish_move"))
		g.Expect(os.ReadFile(dir + "/functions.sh")).To(ContainSubstring("copy_data 'protocol/raft/*/log'"))

		text, _ := os.ReadFile(dir + "/runbook.md")
		forward := regexp.MustCompile(`(?s)### Rollback.*?(\n## |$)`).ReplaceAllString(string(text), "")
		pastes := strings.Count(forward, "# Once\n") + strings.Count(forward, "# Once, in a second") + 3*strings.Count(forward, "# On each node")
		g.Expect(string(text)).To(ContainSubstring("NOT REHEARSED"))
		g.Expect(strings.Count(string(text), "\n")).To(BeNumerically("<=", 310))
		g.Expect(pastes).To(BeNumerically("<=", 20))
	}
}

func TestARunbookLeavesOtherProblemsAndOtherFiles(t *testing.T) {
	g, home := NewWithT(t), t.TempDir()
	g.Expect(os.MkdirAll(home+"/data/derby-data", 0o755)).To(Succeed())
	g.Expect(os.Mkdir(home+"/conf", 0o755)).To(Succeed())
	g.Expect(os.WriteFile(home+"/conf/application.properties", nil, 0o644)).To(Succeed())

	// The second plan knows that only a move fits, and removes the runbooks of the first.
	dir := t.TempDir()
	_, err := check(t, "--from", "2.0.4", "--to", "2.5.1", "--runbook", dir)
	g.Expect(exit.Code(err)).To(Equal(reports.ExitExpected))

	output, err := check(t, "--from", "2.0.4", "--to", "2.5.1", "--home", home, "--runbook", dir)
	g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
	g.Expect(output).To(And(ContainSubstring("problem  Embedded storage"), ContainSubstring(filepath.Join(dir, "runbook-move.md"))))
	g.Expect(filepath.Glob(dir + "/*")).To(ConsistOf(HaveSuffix("runbook-move.md"), HaveSuffix("functions-move.sh")))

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
		text := "services: {a: {image: 'nacos/nacos-server:v1.4.8', ports: ['8848:8848'], " +
			"environment: [MYSQL_SERVICE_HOST=db, MYSQL_SERVICE_DB_NAME=n, " + variables + "]}}"
		g.Expect(os.WriteFile(home+"/compose.yaml", []byte(text), 0o644)).To(Succeed())
	}

	write("SPRING_DATASOURCE_PLATFORM=mysql, NACOS_SERVERS=a, NACOS_AUTH_ENABLE")
	output, err := check(t, "--home", home, "--to", "2.5.1", "--runbook", t.TempDir())
	g.Expect(exit.Code(err)).To(Equal(reports.ExitExpected), output)
	g.Expect(strings.Count(output, "\n")).To(BeNumerically("<=", 24), output)
	g.Expect(output).To(MatchRegexp(`(?s)1.4.8 through.*NACOS_AUTH_ENABLE.*config_info_gray.*Changes for clients: [1-9].*\nnext `))
	g.Expect(output).NotTo(ContainSubstring("No problem was found"))

	output, _ = check(t, "--home", home, "--to", "2.5.1", "--json")
	g.Expect(output).To(MatchRegexp(`(?s)large-snapshot-not-loaded.*9848`))

	write("SPRING_DATASOURCE_PLATFORM=mysql, MODE=standalone")
	output, _ = check(t, "--home", home, "--to", "2.5.1", "--json")
	g.Expect(output).To(And(ContainSubstring(`"starts": "unknown"`), Not(ContainSubstring("large-snapshot-not-loaded"))))
}

func TestImagesOfTwoVersionsNeedTheOldVersion(t *testing.T) {
	g, file := NewWithT(t), filepath.Join(t.TempDir(), "compose.yaml")
	g.Expect(os.WriteFile(file, []byte("services: {a: {image: 'nacos-server:v2.3.2'}, b: {image: 'nacos-server:1.4.3'}}"), 0o644)).To(Succeed())

	_, err := check(t, "--home", file, "--to", "2.5.1")
	g.Expect(err).To(MatchError(ContainSubstring(`1.4.3 for "b"`)))

	_, err = check(t, "--home", file, "--from", "1.4.3", "--to", "2.5.1")
	g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed))
}

func TestTheRunbookHasTheNamesOfTheFiles(t *testing.T) {
	for book, c := range map[string]struct{ files, expected []string }{
		"runbook-compose.md": {
			[]string{
				"services: {registry: {image: 'mirror:5000/nacos-server:v2.2.3', ports: ['80:8848']}, db: {ports: ['3307:3306']}}",
				"services: {registry: {environment: [MODE=standalone, SPRING_DATASOURCE_PLATFORM=mysql, MYSQL_SERVICE_HOST=db, " +
					"MYSQL_SERVICE_DB_NAME=shop, MYSQL_SERVICE_USER=me, MYSQL_SERVICE_PASSWORD=hidden]}}",
			},
			[]string{
				"NAMES=registry ", "NODES=127.0.0.1:80 ", "-f 0.yaml -f 1.yaml", "NEW=mirror:5000/nacos-server:v3.0.3", "-h 127.0.0.1 -P 3307 -u me shop",
				"1.yaml, environment of registry: add `- NACOS_AUTH_TOKEN=<",
			},
		},
		"runbook-statefulset.md": {
			[]string{"kind: StatefulSet\nmetadata: {name: registry, namespace: shop}\n" +
				"spec: {replicas: 2, template: {spec: {containers: [{name: server, image: 'nacos-server:v2.2.3'}]}}}"},
			[]string{"NODES=shop/registry ", "CONTAINER=server ", "NAMES='registry-0 registry-1'", "0.yaml, line 3, image of registry"},
		},
	} {
		g, dir := NewWithT(t), t.TempDir()
		args := []string{"--to", "3.0.3", "--runbook", dir}
		for i, content := range c.files {
			file := filepath.Join(dir, fmt.Sprint(i, ".yaml"))
			g.Expect(os.WriteFile(file, []byte(content), 0o644)).To(Succeed())
			args = append(args, "--home", file)
		}

		output, err := check(t, args...)
		g.Expect(exit.Code(err)).To(Equal(reports.ExitFailed), "only the user can set the variables")
		g.Expect(output).To(ContainSubstring(book))
		g.Expect(filepath.Glob(dir + "/*.md")).To(HaveLen(1))
		g.Expect(os.ReadFile(dir + "/0.yaml")).To(BeEquivalentTo(c.files[0]))

		text, _ := os.ReadFile(filepath.Join(dir, book))
		g.Expect(string(text)).NotTo(MatchRegexp(`=hidden|Install that Java|/opt/nacos`))
		for _, phrase := range c.expected {
			g.Expect(string(text)).To(ContainSubstring(phrase))
		}
	}
}

func TestASignalEndsTheReading(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()

	_, err := untilInterrupted(ctx, func() (int, error) {
		interrupt()
		<-t.Context().Done()
		return 0, nil
	})
	NewWithT(t).Expect(exit.Code(err)).To(Equal(reports.ExitInterrupted))
}
