package selftest

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// serversByName have the defects that decide whether a failure runs again.
var serversByName = map[string]func(*behaviour.Behaviour){
	"correct":       func(*behaviour.Behaviour) {},
	"late pushes":   func(b *behaviour.Behaviour) { b.Push.Delay = 2 * time.Second },
	"no pushes":     func(b *behaviour.Behaviour) { b.Push.Delay = time.Hour },
	"late removal":  func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 40 * time.Second },
	"late health":   func(b *behaviour.Behaviour) { b.Heartbeat.Timeout = 23 * time.Second },
	"early removal": func(b *behaviour.Behaviour) { b.Heartbeat.DeleteTimeout = 21 * time.Second },
	"lost data": func(b *behaviour.Behaviour) {
		b.Mutation.Rewrites = []behaviour.Rewrite{{When: `^POST \S*/ns/instance\?`, Old: `serviceName=`, New: `serviceName=other`}}
	},
}

// testServers makes the main run on one server, and its repetitions on another. It also returns whether there was a repetition.
func testServers(
	t *testing.T, check string, known *fixtures.Expectations, first, second string, changes ...func(*conformance.Options),
) (run *reports.Run, hasRepeated bool) {
	start := func(name string) (fixtures.Source, error) {
		build, _ := behaviour.ForLine(fixtures.DefaultLine)
		serversByName[name](&build)
		return embedded.StartInMemory(embedded.Options{Line: fixtures.DefaultLine, Options: []refserver.Option{refserver.WithBehaviour(build)}})
	}

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := start(first)
		g.Expect(err).To(Succeed())
		defer source.Close()

		o := conformance.Options{Source: source, Expectations: known.Reports(), Catalogue: known.Catalogue, Keep: conformance.NewBaseline()}
		o.Select = []string{check}
		for _, change := range changes {
			change(&o)
		}
		o.Fresh = func(context.Context) (fixtures.Source, error) {
			hasRepeated = true
			return start(second)
		}

		log, err := conformance.Run(t.Context(), o)
		g.Expect(err).To(Succeed())
		run = decision.Assemble(log)
	})
	return run, hasRepeated
}

func TestRepetitionsClearAllButSevereFailures(t *testing.T) {
	testenv.Repetitive(t)
	const (
		pushed  = "naming.push.change-pushed.registration-udp"
		removed = "naming.heartbeat.removed-after-delete-timeout.v1"
		staying = "naming.heartbeat.listed-while-unhealthy.v1"
		visible = "naming.lifecycle.registration-visible.v1-list"
	)

	type sequence struct {
		// written is the server that the file was written for.
		check, written, first, second string
		isRepeated                    bool
		exit                          int
	}

	for _, c := range testenv.Some(t, []sequence{
		{pushed, "correct", "late pushes", "correct", true, reports.ExitExpected},
		{pushed, "correct", "late pushes", "late pushes", true, reports.ExitFailed},
		{pushed, "correct", "late pushes", "no pushes", true, reports.ExitFailed},
		{pushed, "correct", "no pushes", "correct", true, reports.ExitExpected},
		{pushed, "late pushes", "no pushes", "late pushes", true, reports.ExitExpected},
		{pushed, "late pushes", "no pushes", "no pushes", true, reports.ExitFailed},
		{pushed, "no pushes", "correct", "no pushes", true, reports.ExitExpected},
		{pushed, "no pushes", "correct", "correct", true, reports.ExitStale},
		{removed, "correct", "late removal", "correct", true, reports.ExitExpected},
		{removed, "correct", "lost data", "correct", false, reports.ExitFailed},
		{staying, "correct", "late health", "correct", true, reports.ExitExpected},
		{staying, "correct", "late health", "late health", true, reports.ExitFailed},
		{staying, "correct", "early removal", "correct", true, reports.ExitExpected},
		{staying, "late health", "correct", "correct", false, reports.ExitExpected},
		{staying, "late health", "early removal", "early removal", true, reports.ExitFailed},
		{visible, "correct", "lost data", "correct", false, reports.ExitFailed},
	}, 4) {
		known := &fixtures.Expectations{Catalogue: checkid.Version()}
		if c.written != "correct" {
			first, _ := testServers(t, c.check, &fixtures.Expectations{}, c.written, "")
			known = fixtures.ExpectationsFrom(first, nil)
		}

		run, hasRepeated := testServers(t, c.check, known, c.first, c.second)
		if hasRepeated != c.isRepeated || run.Exit != c.exit {
			t.Errorf("%+v: found a repetition: %t, the exit code %d, and %v", c, hasRepeated, run.Exit, run.Suspects)
		}
	}
}

func TestTheCatalogueIsTheControlOfAnExaminedRelease(t *testing.T) {
	testenv.Repetitive(t)
	const pushed, visible = "naming.push.change-pushed.registration-udp", "naming.lifecycle.registration-visible.v1-list"

	for name, c := range map[string]struct {
		version, check, first, second string
		wantsDefects                  bool
		// decided is empty for an audit.
		decided string
		exit    int
	}{
		"chance":          {"2.5.1", pushed, "late pushes", "correct", false, "flaky: 0 of 24 times; no known defect explains it", reports.ExitExpected},
		"a defect":        {"2.5.1", pushed, "late pushes", "late pushes", false, "failed: 8 of 8 times; no known defect explains it", reports.ExitFailed},
		"a loss":          {"2.5.1", visible, "lost data", "correct", false, "failed: severe, so once is enough; no known defect explains it", reports.ExitFailed},
		"with --defects":  {"2.5.1", pushed, "late pushes", "correct", true, "", reports.ExitFailed},
		"a later release": {"2.5.99", pushed, "late pushes", "correct", false, "", reports.ExitFailed},
	} {
		run, _ := testServers(t, c.check, &fixtures.Expectations{}, c.first, c.second, func(o *conformance.Options) {
			o.MayUseCatalogue = true
			o.Defects = c.wantsDefects
			o.Source.Target().IsRelease = true
			o.Source.Target().Version = c.version
		})

		decided := ""
		for _, s := range run.Suspects {
			decided += s.Evidence()
		}
		if decided != c.decided || run.Exit != c.exit {
			t.Errorf("%s: found %q and the exit code %d", name, decided, run.Exit)
		}
	}
}
