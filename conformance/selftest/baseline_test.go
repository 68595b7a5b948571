package selftest

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// build is a reference server with some changes, and the options of its run.
type build struct {
	line     string
	change   func(*behaviour.Behaviour)
	tiers    []string
	accepted []reports.Acceptance

	operations *conformance.Operations
}

func rewriting(when, old, replacement string) func(*behaviour.Behaviour) {
	return func(b *behaviour.Behaviour) {
		b.Mutation.Rewrites = []behaviour.Rewrite{{When: when, InResponse: true, Old: old, New: replacement}}
	}
}

// test runs the selected checks. It returns the run, and its baseline as a file would give it.
func (b build) test(t *testing.T, baseline *conformance.Baseline, selected ...string) (run *reports.Run, kept *conformance.Baseline) {
	if b.line == "" {
		b.line = line
	}
	if b.tiers == nil {
		b.tiers = []string{"core", "complete"}
	}

	changed, _ := behaviour.ForLine(behaviour.Line(b.line))
	rewriting(`^GET`, "no such text", "")(&changed) // any rewrite adds a Content-Type to the errors of its routes
	if b.change != nil {
		b.change(&changed)
	}

	kept = conformance.NewBaseline()
	withServerOf(t, b.line, []refserver.Option{refserver.WithBehaviour(changed)}, func(t *testing.T, source *embedded.Source) {
		run = decision.Assemble(record(t, conformance.Options{
			Source: source, Sweep: true, Options: engine.Options{Select: selected, Tiers: b.tiers}, Header: reports.Header{Line: b.line},
			Keep: kept, Baseline: baseline, Accepted: b.accepted, Operations: b.operations,
		}))
	})
	return run, writeAndRead(t, kept, t.TempDir())
}

func writeAndRead(t *testing.T, kept *conformance.Baseline, dir string) *conformance.Baseline {
	g := NewWithT(t)
	g.Expect(kept.Write(dir)).To(Succeed())

	read, err := conformance.ReadBaseline(dir)
	g.Expect(err).To(Succeed())
	return read
}

func causesOf(run *reports.Run) (causes []string) {
	for _, c := range run.Checks {
		if c.Baseline == nil {
			continue
		}
		for _, d := range c.Baseline.Differences {
			if text := string(d.Kind) + ": " + d.Cause; !slices.Contains(causes, text) {
				causes = append(causes, text)
			}
		}
	}
	return causes
}

func TestWhichChangesFailARunWithABaseline(t *testing.T) {
	testenv.Repetitive(t)
	const check, route = "naming.sweep.get-service.v1", `^GET /nacos/v1/ns/service\?`
	_, baseline := build{}.test(t, nil, check)

	for name, test := range map[string]struct {
		change func(*behaviour.Behaviour)
		cause  string
		exit   int
	}{
		"nothing":        {},
		"a new property": {rewriting(route, `"groupName":`, `"owner":"x","groupName":`), "new-property: The property owner is new", reports.ExitExpected},
		"a new wording":  {rewriting(route, `not found`, `is unknown`), "new-wording: The wording of get-service has changed", reports.ExitExpected},
		"another value": {
			rewriting(route, `"protectThreshold":0\.125`, `"protectThreshold":0.1`), "behaviour: The property protectThreshold has another value",
			reports.ExitFailed,
		},
		"a value that no recording has": {
			rewriting(route, `"contextType":"NONE"`, `"contextType":"OTHER"`), "behaviour: The property contextType has another value", reports.ExitFailed,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			run, _ := build{change: test.change}.test(t, baseline, check)
			g.Expect(strings.Join(causesOf(run), "; ")).To(Equal(test.cause))
			g.Expect(run.Exit).To(Equal(test.exit))

			if test.cause != "" && test.exit == reports.ExitExpected {
				strict, _ := build{change: test.change, tiers: []string{"complete", "strict"}}.test(t, baseline, check)
				g.Expect(strict.Exit).To(Equal(reports.ExitFailed))
			}
		})
	}
}

func TestAChangeIsAcceptedCaseByCase(t *testing.T) {
	testenv.Repetitive(t)
	const check, route = "naming.sweep.get-service.v1", `^GET /nacos/v1/ns/service\?`
	g := NewWithT(t)
	_, baseline := build{}.test(t, nil, check)

	changed := build{change: rewriting(route, `"protectThreshold":0\.125`, `"protectThreshold":0.1`)}
	failing, next := changed.test(t, baseline, check)

	var console, summary strings.Builder
	g.Expect(reports.WriteConsole(&console, failing, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteMarkdown(&summary, failing)).To(Succeed())
	for _, text := range []string{console.String(), summary.String()} {
		g.Expect(text).To(MatchRegexp(`(?s)protectThreshold.*0\.125\W+0\.1\n.*--select ` + check))
	}

	file := filepath.Join(t.TempDir(), "known.yaml")
	g.Expect(fixtures.ExpectationsFrom(failing, nil).Write(file)).To(Succeed())
	known, err := fixtures.LoadExpectations(file)
	g.Expect(err).To(Succeed())
	g.Expect(known.Known).To(BeEmpty())

	changed.accepted = known.Acceptances()
	accepted, _ := changed.test(t, baseline, check)
	g.Expect(accepted.Exit).To(BeZero())

	// The failed run is a baseline too. Its failure is then known, and a return to the answer of Nacos is no failure.
	same, _ := changed.test(t, next, check)
	g.Expect(same.Exit).To(BeZero())
	g.Expect(same.Statements).To(ContainElement(HaveField("Topic", "unused-acceptances")))
	g.Expect(fixtures.ExpectationsFrom(same, known).Accepted).To(BeEmpty())

	// A baseline of another check shows nothing about the accepted cases.
	const otherCheck = "naming.sweep.get-instance.v1"
	_, small := build{}.test(t, nil, otherCheck)
	other, _ := changed.test(t, small, otherCheck)
	g.Expect(fixtures.ExpectationsFrom(other, known).Accepted).To(Equal(known.Accepted))

	repaired, _ := build{}.test(t, next, check)
	g.Expect(repaired.Exit).To(BeZero())
	g.Expect(causesOf(repaired)).To(ContainElement("towards-nacos: The property protectThreshold has another value"))

	changed.accepted = changed.accepted[1:]
	partly, _ := changed.test(t, baseline, check)
	g.Expect(partly.Exit).To(Equal(reports.ExitFailed))
}

func TestBaselineComparesTimesByTheirRelations(t *testing.T) {
	testenv.Repetitive(t)
	const check = "config.sweep.get-history.v3"
	checks := []string{"config.sweep.get-config-details.v3", check}
	_, baseline := build{line: "3.2"}.test(t, nil, checks...)

	run, _ := build{line: "3.2", change: func(b *behaviour.Behaviour) { b.V3.KeepsCreationTime = false }}.test(t, baseline, checks...)
	NewWithT(t).Expect(causesOf(run)).To(ConsistOf("behaviour: The property modifyTime has another value"))
}

func TestBaselineKnowsTheFailuresOfScenarios(t *testing.T) {
	const check = "config.search-pages"
	g := NewWithT(t)
	broken := build{change: func(b *behaviour.Behaviour) {
		b.Mutation.Rewrites = []behaviour.Rewrite{{When: `search=`, Old: `pageNo=2`, New: "pageNo=1"}}
	}}

	_, good := build{}.test(t, nil, check)
	worse, bad := broken.test(t, good, check)
	g.Expect(worse.Exit).To(Equal(reports.ExitFailed))

	same, _ := broken.test(t, bad, check)
	g.Expect(same.Exit).To(BeZero())

	better, _ := build{}.test(t, bad, check)
	g.Expect(better.Exit).To(BeZero())
	g.Expect(causesOf(better)).To(ConsistOf("failure-gone: A check no longer fails"))

	withoutV1, _ := build{line: "3.2"}.test(t, good, check)
	g.Expect(withoutV1.Exit).To(Equal(reports.ExitFailed))
	g.Expect(causesOf(withoutV1)).To(ConsistOf(
		"behaviour: A check that has passed no longer applies",
		"behaviour: The server no longer lets a client register and deregister over v1",
		"behaviour: The server no longer lets a client register and deregister over v2",
		"behaviour: The server no longer lets a client publish over v1",
		"behaviour: The server no longer lets a client publish over v2",
	))
}

// TestARunningServerEqualsItsOwnBaseline also looks for secrets and for the data of others in the file.
func TestARunningServerEqualsItsOwnBaseline(t *testing.T) {
	testenv.Long(t)
	const password, ofOthers = "the-password", "payroll"
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	dir := t.TempDir()
	options := []refserver.Option{refserver.WithAuthentication(refserver.PasswordAuthentication(password))}

	withServer(t, options, func(t *testing.T, source *embedded.Source) {
		g := NewWithT(t)
		g.Expect(source.Server().PutUser(ofOthers, ofOthers, ofOthers)).To(Succeed())

		target := source.Target()
		target.User, target.Password = "nacos", password
		target.Undo = undo.NewLog(t.Name())
		g.Expect(target.LogIn(t.Context())).To(Succeed())
		publication := api.V1.PublishConfig(api.Config{Group: ofOthers, DataID: ofOthers}, ofOthers)
		g.Expect(target.HTTPOptions().Send(t.Context(), publication.HTTPRequest, time.Second).Body).To(Equal("true"))

		o := conformance.Options{Source: fixtures.NewRemote(target), Sweep: true, Header: reports.Header{Line: line}, Keep: conformance.NewBaseline()}
		o.Select = []string{"config.sweep.list-", "config.sweep.export", "config.sweep.search-configs", "config.sweep.delete-config.v1", "auth.sweep.l"}
		g.Expect(decision.Assemble(record(t, o)).Exit).To(BeZero())

		o.Baseline = writeAndRead(t, o.Keep, dir)
		o.Keep = nil
		again := decision.Assemble(record(t, o))
		g.Expect(causesOf(again)).To(BeEmpty())
		g.Expect(again.Exit).To(BeZero())
		g.Expect(again.Statements).NotTo(ContainElement(HaveField("Topic", "not-compared")))
	})

	g := NewWithT(t)
	zipped, err := os.ReadFile(filepath.Join(dir, conformance.BaselineFile))
	g.Expect(err).To(Succeed())
	unzipped, err := gzip.NewReader(bytes.NewReader(zipped))
	g.Expect(err).To(Succeed())
	content, err := io.ReadAll(unzipped)
	g.Expect(err).To(Succeed())

	for _, secret := range []string{password, ofOthers, "eyJ", "$2a$"} {
		g.Expect(bytes.Contains(content, []byte(secret))).To(BeFalse(), "the baseline has %q", secret)
	}
}

func TestChangesOfSwitchesAndBuiltInItemsAreUndone(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, line := range []string{"1.4", "2.2", "3.2"} {
		withServerOf(t, line, nil, func(t *testing.T, source *embedded.Source) {
			target := source.Target()
			target.Undo = undo.NewLog(t.Name())

			o := conformance.Options{Source: fixtures.NewRemote(target), Sweep: true, Header: reports.Header{Line: line}, Keep: conformance.NewBaseline()}
			o.Destructive = true
			o.Select = []string{"ops.sweep.harmful", "namespace.sweep.harmful", "namespace.sweep.get-namespace"}
			run := decision.Assemble(record(t, o))
			NewWithT(t).Expect(run.Exit).To(BeZero(), "line %s: %v", line, run.Statements)
		})
	}
}
