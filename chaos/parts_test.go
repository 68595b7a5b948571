package chaos_test

import (
	"bytes"
	"context"
	"net"
	"net/http"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// allParts has every part of the workload, and no fault.
var allParts = scenario.Scenario{Name: "parts", Workload: []workload.Extra{workload.AllData, workload.Beta}}

var notAcceptable = refserver.Failure{Status: http.StatusNotAcceptable, Message: "not here"}

// refusing returns one server that gives an answer to the requests whose operation and query match, for a time after the first of them.
func refusing(requests string, answer refserver.Failure, lasts time.Duration) inprocess.Options {
	pattern := regexp.MustCompile(requests)
	end := sync.OnceValue(func() time.Time { return time.Now().Add(lasts) })

	filter := func(r refserver.IncomingRequest) *refserver.Failure {
		if pattern.MatchString(r.Operation+" "+r.Query) && time.Now().Before(end()) {
			return &answer
		}
		return nil
	}
	return inprocess.Options{Nodes: 1, Line: "2.5", Servers: func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(filter)} }}
}

const forever = 24 * time.Hour

func declaring(parts ...string) func(*chaos.Options) {
	return func(o *chaos.Options) { o.Unsupported = parts }
}

// requestsOfParts has the requests that a server without a part refuses. The first row also has the requests without a query, because
// a run moves refused parameters into a form.
var requestsOfParts = []struct{ part, requests string }{
	{fixtures.HTTPv1, `^POST \S+/ns/instance ($|.*(trial-v1|-v1|tck-ways|-registered))`},
	{fixtures.GRPC, `^InstanceRequest `},
	{fixtures.PersistentInstances, `^POST \S+/ns/instance .*ephemeral=false`},
	{fixtures.UncheckedInstances, `^PUT \S+/ns/cluster `},
	{fixtures.ServiceMetadata, `^PUT \S+/ns/service `},
	{fixtures.InstanceMetadata, `^PUT \S+/ns/instance `},
	{fixtures.Configurations, `^POST \S+/cs/configs `},
	{fixtures.LargeConfigurations, `^GET \S+/cs/configs .*-large`},
	{fixtures.BetaConfigurations, `beta=true`},
	{fixtures.ConfigurationHistory, `/cs/history `},
	{fixtures.Namespaces, `^POST \S+/namespaces `},
	{fixtures.Accounts, `^POST \S+/auth/users `},
}

func TestAMissingPartLeavesOnlyItsInvariantsUndecided(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	healthy := simulate(t, refusing("^$", notAcceptable, 0), allParts)
	NewWithT(t).Expect(healthy.Exit).To(Equal(reports.ExitExpected), console(healthy))

	for _, c := range testenv.Some(t, requestsOfParts, 1) {
		t.Run(c.part, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			run := simulate(t, refusing(c.requests, notAcceptable, forever), allParts)
			g.Expect(run.Exit).To(Equal(reports.ExitInconclusive), console(run))
			g.Expect(run.MissingParts).To(ConsistOf(HaveField("Part", c.part)))
			g.Expect(console(run)).To(ContainSubstring("- " + c.part + ": "))

			for at, i := range invariant.All() {
				expected := healthy.Checks[at].Verdict
				if slices.Contains(i.Parts(), c.part) && expected != reports.NotRun {
					expected = reports.Inconclusive
				}
				g.Expect(run.Checks[at].Verdict).To(Equal(expected), i.Name)
			}

			declared := simulate(t, refusing(c.requests, notAcceptable, forever), allParts, declaring(chaos.Unsupported(run)[0].Feature))
			g.Expect(declared.Exit).To(Equal(reports.ExitExpected), console(declared))

			for earlier, exit := range map[*reports.Run]int{healthy: reports.ExitFailed, run: reports.ExitInconclusive} {
				next := simulate(t, refusing(c.requests, notAcceptable, forever), allParts, func(o *chaos.Options) { o.Earlier = earlier })
				g.Expect(next.Exit).To(Equal(exit), console(next))
			}
		})
	}
}

func TestAServerWithOnlyGRPCGetsAVerdict(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	g := NewWithT(t)

	restart, err := scenario.Find("restart")
	g.Expect(err).To(Succeed())

	noRoute := refserver.Failure{Status: http.StatusNotFound, Message: "404 page not found"}
	onlyGRPC := refusing(`/v[12]/(ns|cs)/`, noRoute, forever)

	run := simulate(t, onlyGRPC, restart[0])
	g.Expect(run.Exit).To(Equal(reports.ExitInconclusive), console(run))

	var parts []string
	for _, missing := range chaos.Unsupported(run) {
		parts = append(parts, missing.Feature)
	}

	g.Expect(parts).To(ContainElement(fixtures.HTTPv1))

	declared := simulate(t, onlyGRPC, restart[0], declaring(parts...))
	g.Expect(declared.Exit).To(Equal(reports.ExitExpected), console(declared))

	withoutLists := refusing(`/v[12]/(ns|cs)/|^ServiceQueryRequest`, noRoute, forever)
	g.Expect(simulate(t, withoutLists, restart[0], declaring(parts...)).Exit).To(Equal(reports.ExitFailed))
}

func TestNoPartCanBeMissingUnseen(t *testing.T) {
	var needed []string
	for _, i := range invariant.All() {
		needed = append(needed, i.Parts()...)
	}

	for _, part := range fixtures.Parts() {
		if part != fixtures.Heartbeats && !slices.Contains(needed, part) {
			t.Errorf("expected an invariant that needs %s", part)
		}
	}
}

func TestWhatIsNoMissingPart(t *testing.T) {
	testenv.Long(t)
	const publications = `^POST \S+/cs/configs `
	busy := refserver.Failure{Status: http.StatusServiceUnavailable, Message: "server is DOWN now"}

	cases := map[string]struct {
		servers inprocess.Options
		exit    int
	}{
		"required data is refused for a while": {refusing(publications, notAcceptable, 40*time.Second), reports.ExitExpected},
		"other data is refused for a while":    {refusing(`^PUT \S+/ns/service `, busy, 40*time.Second), reports.ExitExpected},
		"instances are refused for a while":    {refusing(`^POST \S+/ns/instance `, notAcceptable, 40*time.Second), reports.ExitExpected},
		"the user may not create accounts":     {refusing(`/auth/users `, refserver.Failure{Status: http.StatusForbidden}, forever), reports.ExitExpected},
		"required data causes errors":          {refusing(publications, serverError, forever), reports.ExitFailed},
		"required data is lost":                {refusing(publications, acknowledged, forever), reports.ExitFailed},
	}

	for name, c := range testenv.SomeNamed(t, cases, 2) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, c.servers, allParts)
			if run.Exit != c.exit || len(run.MissingParts) > 0 {
				t.Errorf("expected exit code %d and no missing part, found\n%s", c.exit, console(run))
			}
		})
	}
}

// replacing is a connection that replaces a text in requests by another text of the same length.
type replacing struct {
	net.Conn
	old, next string
}

func (c replacing) Write(b []byte) (int, error) {
	return c.Conn.Write(bytes.ReplaceAll(b, []byte(c.old), []byte(c.next)))
}

func TestAServerThatChangesDataLacksAPart(t *testing.T) {
	t.Parallel()

	for part, c := range map[string]struct{ old, next, reason string }{
		fixtures.FractionalWeights:   {"weight=2.5", "weight=3.0", "node 0 lists an instance of weight 2.5 with weight 3"},
		fixtures.OuterWhitespace:     {"%2B1%0D%0A&", "%2B1&ab=cd&", "node 0 serves a configuration without the white space at its ends"},
		fixtures.PersistentInstances: {"ephemeral=false", "ignoredxx=false", "node 0 accepts a persistent instance, but lists it as ephemeral"},
	} {
		run := simulate(t, refusing("^$", notAcceptable, 0), allParts, func(o *chaos.Options) {
			node := o.Cluster.Nodes()[0]
			dial := node.Dial
			node.Dial = func(ctx context.Context, address string) (net.Conn, error) {
				conn, err := dial(ctx, address)
				return replacing{conn, c.old, c.next}, err
			}
		})

		g := NewWithT(t)
		g.Expect(run.MissingParts).To(Equal([]reports.MissingPart{{Part: part, Reason: c.reason}}))
		g.Expect(run.Exit).To(Equal(reports.ExitInconclusive), console(run))
		expectVerdict(t, run, "live-instances", reports.Pass, "")
	}
}

func TestAFailureCountsBesideAMissingPart(t *testing.T) {
	t.Parallel()
	servers := refusing(`^PUT \S+/ns/service |^DELETE \S+/cs/configs `, acknowledged, forever)

	run := simulate(t, servers, allParts)

	g := NewWithT(t)
	g.Expect(run.MissingParts).To(ConsistOf(HaveField("Part", fixtures.ServiceMetadata)))
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	expectVerdict(t, run, "configurations", reports.Fail, invariant.Resurrected)
}

func TestEarlierExpectationsTolerateOnlyThePartsThatWereOptional(t *testing.T) {
	t.Parallel()

	for requests, exit := range map[string]int{
		`^POST \S+/auth/users `:                   reports.ExitExpected,
		`^POST \S+/ns/instance .*ephemeral=false`: reports.ExitInconclusive,
	} {
		run := simulate(t, refusing(requests, notAcceptable, forever), allParts, func(o *chaos.Options) { o.HasEarlierExpectations = true })

		g := NewWithT(t)
		g.Expect(run.Exit).To(Equal(exit), console(run))
		g.Expect(run.MissingParts).To(HaveLen(1))
	}
}
