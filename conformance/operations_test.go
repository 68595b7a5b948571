package conformance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exampleOperations returns the example of the manual, and an operation that no server has.
func exampleOperations(t *testing.T) *Operations {
	g := gomega.NewWithT(t)
	page, err := os.ReadFile("../docs/reference/operations.md")
	g.Expect(err).To(gomega.Succeed())

	_, rest, _ := strings.Cut(string(page), "```yaml")
	example, _, _ := strings.Cut(rest, "```")
	path := filepath.Join(t.TempDir(), "operations.yaml")
	g.Expect(os.WriteFile(path, []byte(example+"  - {name: acme-typo, routes: {http: GET /none}}\n"), 0o600)).To(gomega.Succeed())

	operations, err := ReadOperations(path)
	g.Expect(err).To(gomega.Succeed())
	return operations
}

// runDescribed tests a reference server whose reads show a text in place of the content "new".
func runDescribed(t *testing.T, o Options, shown string) (run *reports.Run) {
	changed, _ := behaviour.ForLine("3.2")
	changed.Mutation.Rewrites = []behaviour.Rewrite{{When: "^GET", InResponse: true, Old: `"new"`, New: `"` + shown + `"`}}

	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: "3.2", Options: []refserver.Option{refserver.WithBehaviour(changed)}})
		g.Expect(err).To(gomega.Succeed())
		defer source.Close()

		o.Source = source
		o.Sweep = true
		o.Header.Line = "3.2"
		log, err := Run(t.Context(), o)
		g.Expect(err).To(gomega.Succeed())
		run = reports.Assemble(log)
	})
	return run
}

func resultWithID(run *reports.Run, id string) reports.CheckResult {
	return run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == id })]
}

func TestADescriptionIsEnoughForAGate(t *testing.T) {
	const write = "custom.sweep.acme-save-note.http"
	g := gomega.NewWithT(t)
	kept := NewBaseline()
	o := Options{Options: engine.Options{Select: []string{"custom", "ai.sweep.upload-skill"}}, Operations: exampleOperations(t), Keep: kept}
	runDescribed(t, o, "new")
	g.Expect(kept.file.Cases).To(gomega.HaveKey("acme-save-note.http in the state deleted"))
	g.Expect(kept.file.Cases).NotTo(gomega.HaveKey(gomega.ContainSubstring("skill")))
	g.Expect(kept.covers([]string{write})).To(gomega.BeTrue())
	g.Expect(kept.covers([]string{write, "config"})).To(gomega.BeFalse())

	o.Keep = nil
	o.Baseline = kept
	same := runDescribed(t, o, "new")
	g.Expect(same.Exit).To(gomega.Equal(reports.ExitExpected))
	g.Expect(same.Suspects).To(gomega.BeEmpty())
	g.Expect(resultWithID(same, write).Verdict).To(gomega.Equal(reports.Pass))
	g.Expect(resultWithID(same, "ai.sweep.upload-skill.v3").Reason).To(gomega.ContainSubstring("lacks this API"))
	g.Expect(NotTested(same)).To(gomega.ContainElement(gomega.HaveField("Details", gomega.ConsistOf(gomega.HavePrefix("custom.sweep.acme-typo.http")))))

	// A refusal that changes fails too, although its check did not apply before.
	kept.file.Cases["acme-typo.http in its ordinary form"].Attempts[0].Answer.Status++
	stale := runDescribed(t, o, "old")
	g.Expect(stale.Exit).To(gomega.Equal(reports.ExitFailed))
	g.Expect(resultWithID(stale, write).Reason).To(gomega.ContainSubstring(`content was "new", and is "old"`))
	g.Expect(resultWithID(stale, "custom.sweep.acme-typo.http").Verdict).To(gomega.Equal(reports.Fail))
	g.Expect(resultWithID(stale, "custom.sweep.acme-get-note.grpc").Verdict).To(gomega.Equal(reports.Pass))
}

// storingSource is a server that the test only plans for.
type storingSource struct {
	fixtures.Source
	isStarted, hasDirectory, hasUsersDatabase, hasOwnSchema bool
}

func (s storingSource) IsDisposable() bool                 { return s.isStarted }
func (s storingSource) Database() (isOfUser, isOfRun bool) { return s.hasUsersDatabase, s.hasOwnSchema }

func TestUnrecordedAreasNeedStorageOfTheRun(t *testing.T) {
	external := harm.Deployment{EmbeddedStorage: harm.No}
	for name, test := range map[string]struct {
		source  storingSource
		shown   harm.Deployment
		applies bool
	}{
		"embedded storage":      {source: storingSource{isStarted: true, hasDirectory: true}, applies: true},
		"a schema of the run":   {source: storingSource{isStarted: true, hasDirectory: true, hasOwnSchema: true}, shown: external, applies: true},
		"a running server":      {source: storingSource{hasDirectory: true}},
		"no data directory":     {source: storingSource{isStarted: true}},
		"a named database":      {source: storingSource{isStarted: true, hasDirectory: true, hasUsersDatabase: true}},
		"a database that shows": {source: storingSource{isStarted: true, hasDirectory: true}, shown: external},
		"a cluster":             {source: storingSource{isStarted: true, hasDirectory: true}, shown: harm.Deployment{Cluster: harm.Yes}},
	} {
		test.source.Source = fixtures.NewRemote(&fixtures.Target{Line: "3.2", StoresData: test.source.hasDirectory})
		o := Options{Options: engine.Options{Destructive: true}, Source: test.source, Sweep: true, Keep: NewBaseline()}

		checks := sweepFor(o, deployment{shown: test.shown}).Suite().Checks
		at := slices.IndexFunc(checks, func(c engine.Check) bool { return c.ID == "ai.sweep.upload-skill.v3" })
		gomega.NewWithT(t).Expect(checks[at].Rule.Applies).To(gomega.Equal(test.applies), name)
	}
}
