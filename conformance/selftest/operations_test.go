package selftest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// exampleOperations returns the example of the manual, and an operation that lacks its parameters.
func exampleOperations(t *testing.T) *conformance.Operations {
	g := NewWithT(t)
	page, err := os.ReadFile("../../docs/reference/operations.md")
	g.Expect(err).To(Succeed())

	_, rest, _ := strings.Cut(string(page), "```yaml")
	example, _, _ := strings.Cut(rest, "```")
	path := filepath.Join(t.TempDir(), "operations.yaml")
	g.Expect(os.WriteFile(path, []byte(example+"  - {name: acme-typo, routes: {http: GET /v3/admin/cs/config}}\n"), 0o600)).To(Succeed())

	operations, err := conformance.ReadOperations(path)
	g.Expect(err).To(Succeed())
	return operations
}

func TestADescriptionIsEnoughForAGate(t *testing.T) {
	const (
		write   = "custom.sweep.acme-save-note.http"
		refused = "custom.sweep.acme-typo.http"
		absent  = "ai.sweep.upload-skill.v3"
		probed  = "ai.sweep.list-mcp-servers.v3"
	)
	g := NewWithT(t)
	selected := []string{"custom", absent, probed}
	haveResult := func(id string, verdict reports.Verdict, reason string) OmegaMatcher {
		return ContainElement(And(HaveField("ID", id), HaveField("Verdict", verdict), HaveField("Reason", ContainSubstring(reason))))
	}

	b := build{line: "3.2", operations: exampleOperations(t)}
	first, kept := b.test(t, nil, selected...)

	narrower := first.Selection
	narrower.Select = []string{write}
	g.Expect(kept.CheckSelection(narrower)).To(Succeed())

	same, _ := b.test(t, kept, selected...)
	g.Expect(same.Exit).To(Equal(reports.ExitExpected))
	g.Expect(same.Suspects).To(BeEmpty())
	g.Expect(same.Checks).To(haveResult(write, reports.Pass, "7 cases"))
	g.Expect(same.Checks).To(haveResult(absent, reports.Inapplicable, "lacks this API"))
	g.Expect(conformance.NotTested(same)).To(ContainElement(HaveField("Details", ConsistOf(HavePrefix(refused)))))

	b.change = func(changed *behaviour.Behaviour) {
		changed.Mutation.Rewrites = []behaviour.Rewrite{
			{When: "^GET", InResponse: true, Old: `"new"`, New: `"old"`},
			{When: "^GET", InResponse: true, Old: `"code":10000`, New: `"code":10002`},
			{When: "^GET.*/mcp/list", InResponse: true, Old: `"code":0`, New: `"code":30000`},
		}
	}
	broken, _ := b.test(t, kept, selected...)
	g.Expect(broken.Exit).To(Equal(reports.ExitFailed))
	g.Expect(broken.Checks).To(haveResult(write, reports.Fail, `content was "new", and is "old"`))
	g.Expect(broken.Checks).To(haveResult(refused, reports.Fail, "10002"))
	g.Expect(broken.Checks).To(haveResult(probed, reports.Fail, "30000"))
	g.Expect(broken.Checks).To(haveResult("custom.sweep.acme-get-note.grpc", reports.Pass, ""))
}

func TestADescribedRouteThatLosesItsLoginFailsItsOwnCheck(t *testing.T) {
	const check = "custom.sweep.acme-get-note.http"
	g := NewWithT(t)
	operations := exampleOperations(t)

	gate := func(isProtected bool, baseline *conformance.Baseline) (run *reports.Run, kept *conformance.Baseline) {
		authentication := refserver.PasswordAuthentication("secret")
		authentication.Admin = isProtected
		kept = conformance.NewBaseline()

		withServerOf(t, "3.2", []refserver.Option{refserver.WithAuthentication(authentication)}, func(t *testing.T, source *embedded.Source) {
			target := source.Target()
			target.User = "nacos"
			target.Password = "secret"
			g.Expect(target.LogIn(t.Context())).To(Succeed())

			run = decision.Assemble(record(t, conformance.Options{
				Source: source, Sweep: true, Options: engine.Options{Select: []string{check}}, Header: reports.Header{Line: "3.2"},
				Keep: kept, Baseline: baseline, Operations: operations,
			}))
		})
		return run, kept
	}

	_, kept := gate(true, nil)
	same, _ := gate(true, kept)
	g.Expect(same.Exit).To(Equal(reports.ExitExpected))

	opened, _ := gate(false, kept)
	g.Expect(opened.Exit).To(Equal(reports.ExitFailed))
	g.Expect(causesOf(opened)).To(ContainElement("behaviour: The status 403 became 404"))
}
