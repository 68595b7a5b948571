package selftest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// lacking returns a server without a route: "POST /v1/ns/service", or a payload type.
func lacking(route string) func(*behaviour.Behaviour) {
	hide := behaviour.Rewrite{When: `^` + route, Old: `^` + route, New: "NoSuchRequest"}
	if method, path, isHTTP := strings.Cut(route, " "); isHTTP {
		hide = behaviour.Rewrite{When: overHTTP("", route), Old: `^` + method + ` (\S*)` + path, New: method + ` ${1}` + path + "-gone"}
	}
	return func(b *behaviour.Behaviour) { b.Mutation.Rewrites = append(b.Mutation.Rewrites, hide) }
}

func mutated(t *testing.T, id string) func(*behaviour.Behaviour) {
	mutant, err := mutants.Find(id)
	NewWithT(t).Expect(err).To(Succeed())

	changed, err := mutant.On(line)
	NewWithT(t).Expect(err).To(Succeed())
	return func(b *behaviour.Behaviour) { *b = changed }
}

var usualTiers = []string{"core", "complete"}

// runChanged runs scenarios without the sweep.
func runChanged(t *testing.T, change func(*behaviour.Behaviour), selected ...string) *reports.Run {
	b, _ := behaviour.ForLine(line)
	change(&b)

	server := embedded.Options{Line: line, Options: []refserver.Option{refserver.WithBehaviour(b)}}
	return decision.Assemble(recordChecks(t, server, engine.Options{Select: selected, Tiers: usualTiers}))
}

// failsSweep runs the rest of a default run. Only the sweep notices the lack of a route whose scenarios expect errors, or fail on Nacos too.
func failsSweep(t *testing.T, change func(*behaviour.Behaviour)) (fails bool) {
	b, _ := behaviour.ForLine(line)
	change(&b)

	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: []refserver.Option{refserver.WithBehaviour(b)}})
		NewWithT(t).Expect(err).To(Succeed())
		defer source.Close()

		log := record(t, conformance.Options{Source: source, Sweep: true, Options: engine.Options{Select: []string{"sweep"}, Tiers: usualTiers}})
		fails = decision.Assemble(log).Exit == reports.ExitFailed
	})
	return fails
}

// notPassed returns the checks that have run, and do not pass.
func notPassed(run *reports.Run) (ids []string) {
	for _, c := range run.Checks {
		if !slices.Contains([]reports.Verdict{reports.Pass, reports.Inapplicable, reports.NotRun}, c.Verdict) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// scenariosByRoute returns the scenarios that send each route in a run on the reference server, apart from their clean-ups.
func scenariosByRoute(log *reports.Log) map[string][]string {
	path := regexp.MustCompile(`"method":"(\w+)","url":"[^"?]*?(/v\d/[\w/]+)[?"]|^\{"type":"(\w+Request|POST /v\d/[\w/]+)"`)

	byRoute := map[string][]string{}
	for _, e := range log.Events {
		found := path.FindSubmatch(e.Data)
		if found == nil || e.Name == match.CleanupStep {
			continue
		}

		isLongPoll := e.Kind == reports.KindSend && strings.HasPrefix(string(found[3]), "POST ")
		if e.Kind != reports.KindRequest && e.Kind != reports.KindSample && !isLongPoll {
			continue
		}

		route := strings.TrimSpace(fmt.Sprintf("%s %s%s", found[1], found[2], found[3]))
		if !slices.Contains(byRoute[route], e.Timeline) {
			byRoute[route] = append(byRoute[route], e.Timeline)
		}
	}
	return byRoute
}

// aboutBoth matches the checks over gRPC whose requirements are also about HTTP: about its instances, its beats or its administrators.
var aboutBoth = regexp.MustCompile(`^naming\.(heartbeat|health|metadata|protection|exclusivity|operator|service)\.|^(auth|ops|namespace)\.|` +
	`^naming\.lifecycle\.(deregistration-of-others|apis-stand-apart|one-kind-per-service|connection-close-unsubscribes|reset-keeps-client|` +
	`disabled-not-listed)|^naming\.discovery\.(subscriber|enabled-state-pushed)|^config\.(beta|tag|unknown-tag|listeners-listed|listened-listed)|` +
	`^naming\.(selection\.updated-weight|connection\.client-data|redo\.uninterrupted)|http-cannot|grpc-updated|` +
	`persistent-grpc|reset|grpc-list$|-to-|^naming\.cluster\.`)

// TestALackingRouteStopsOnlyTheChecksThatNeedIt takes away each route in turn that a scenario sends.
func TestALackingRouteStopsOnlyTheChecksThatNeedIt(t *testing.T) {
	testenv.Long(t)

	// Without these, a server has no v1, no v2 or no gRPC at all.
	transports := []string{"GET /v1/ns/instance/list", "GET /v2/ns/instance/list", "ServerCheckRequest", "HealthCheckRequest"}
	recorded := recordChecks(t, embedded.Options{Line: line}, engine.Options{Tiers: usualTiers})

	byRoute := scenariosByRoute(recorded)
	for route, scenarios := range byRoute {
		isRare := len(scenarios) < 3 // some scenarios ask for what Nacos lacks too
		if isRare || slices.Contains(transports, route) {
			delete(byRoute, route)
		}
	}

	for route, scenarios := range testenv.SomeNamed(t, byRoute, 1) {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			run := runChanged(t, lacking(route))
			if run.Exit != reports.ExitFailed && !failsSweep(t, lacking(route)) {
				t.Errorf("expected exit code 1, found %d", run.Exit)
			}

			for _, c := range run.Checks {
				sendsRoute := slices.ContainsFunc(c.Timelines, func(id string) bool { return slices.Contains(scenarios, id) })
				if !sendsRoute && slices.Contains(notPassed(&reports.Run{Checks: []reports.CheckResult{c}}), c.ID) {
					t.Errorf("%s does not send the route, but is %s: %s", c.ID, c.Verdict, c.Reason)
				}
			}
		})
	}
}

func TestSetUpsUseAWayThatWorks(t *testing.T) {
	testenv.Long(t)

	for route, c := range testenv.SomeNamed(t, map[string]struct{ subject, needsAnotherWay string }{
		"POST /v1/ns/instance":        {"naming.lifecycle.registration-answer.v1", "naming.lifecycle.subscriptions-add-up.grpc,naming.push.datagram-content"},
		"DELETE /v1/ns/instance":      {"naming.lifecycle.deregistration-answer.v1", "naming.lifecycle.deregistration-pushed.grpc"},
		"POST /v1/ns/service":         {"naming.lifecycle.service-create.v1", "naming.health.check-port,naming.service.search.v1"},
		"POST /v1/cs/configs":         {"config.published.v1", "config.notified.update-v1,config.search.v1"},
		"ConfigPublishRequest":        {"config.published.grpc", "config.notified.update-grpc"},
		"POST /v1/console/namespaces": {"namespace.created.v1", "namespace.isolation.naming-v1"},
	}, 6) {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			run := runChanged(t, lacking(route), c.subject, c.needsAnotherWay)

			g := NewWithT(t)
			g.Expect(notPassed(run)).To(ConsistOf(c.subject))
			g.Expect(run.Summary.Verdicts[reports.Pass]).To(BeNumerically(">", 0))
			g.Expect(run.Statements).To(ContainElement(HaveField("Topic", reports.TopicWays)))
		})
	}
}

func TestARegistrationCreatesTheServiceOfASetUp(t *testing.T) {
	testenv.Long(t)
	withoutCreation := func(b *behaviour.Behaviour) {
		lacking("POST /v1/ns/service")(b)
		lacking("POST /v2/ns/service")(b)
	}

	run := runChanged(t, withoutCreation, "naming.health.check-port,naming.service.search.v1,naming.lifecycle.service-create.v1")
	NewWithT(t).Expect(notPassed(run)).To(ConsistOf("naming.lifecycle.service-create.v1"))
}

func TestACheckOverGRPCNeedsNoHTTP(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		target := behindProxy(t, *startInMemory(t, line).Target(), "/v1/", "/v2/")
		overGRPC := engine.Options{Tiers: usualTiers, Labels: "transport:grpc || area:push"}
		run := decision.Assemble(record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: overGRPC}))

		g := NewWithT(t)
		g.Expect(run.Exit).To(Equal(reports.ExitFailed))

		for _, c := range run.Checks {
			needsHTTP := c.Verdict == reports.Undeclared && strings.Contains(c.ID, "grpc") && !aboutBoth.MatchString(c.ID)
			if needsHTTP || c.Verdict == reports.Fail || c.Verdict == reports.Untestable {
				t.Errorf("%s is %s: %s", c.ID, c.Verdict, c.Reason)
			}
		}
	})
}

func TestAFormThatAServerNeedsFailsItsOwnCheck(t *testing.T) {
	testenv.Long(t)

	for mutant, title := range testenv.SomeNamed(t, map[string]string{
		"compat.content-type-needed":     "Content-Type",
		"compat.client-header-needed":    "Request-Module",
		"compat.metadata-needed":         "metadata",
		"compat.namespace-needed":        "namespaceId",
		"compat.type-needed":             "ephemeral",
		"compat.group-parameter-ignored": "groupName",
	}, 1) {
		t.Run(mutant, func(t *testing.T) {
			t.Parallel()
			run := runChanged(t, mutated(t, mutant))

			g := NewWithT(t)
			g.Expect(run.Exit).To(Equal(reports.ExitFailed))
			g.Expect(titlesOf(run)).To(ContainElement(ContainSubstring(title)))
			g.Expect(notPassed(run)).To(HaveEach(MatchRegexp(`^naming\.compat\.|\.default-|\.request-forms`)), "only checks of the forms of requests")
		})
	}
}

func TestALostWayIsAChangeWhateverIsSelected(t *testing.T) {
	g := NewWithT(t)
	const overGRPC = "naming.lifecycle.registration-pushed.grpc"
	const overV1 = "naming.lifecycle.weight-kept.v1"

	_, old := build{}.test(t, nil, overGRPC, overV1)
	same, _ := build{}.test(t, old, overGRPC, overV1)
	g.Expect(same.Exit).To(Equal(reports.ExitExpected))

	// Neither check registers over v2.
	run, _ := build{change: lacking("POST /v2/ns/instance")}.test(t, old, overGRPC, overV1)
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(causesOf(run)).To(ConsistOf("behaviour: The server no longer lets a client register and deregister over v2"))

	run, _ = build{change: func(b *behaviour.Behaviour) { b.HTTP.ServesV2 = false }}.test(t, old, overGRPC, overV1)
	g.Expect(causesOf(run)).To(ContainElement(ContainSubstring("register and deregister over v2")), "without all of v2")

	// A new form would have hidden this change.
	run, _ = build{change: mutated(t, "compat.namespace-needed")}.test(t, old, overGRPC, overV1)
	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(notPassed(run)).To(ContainElement(overV1))
}

func TestTheSweepSendsItsCasesToAServerWithoutServices(t *testing.T) {
	testenv.Long(t)
	const lists = "naming.sweep.list-instances.v1-client"

	small := func(b *behaviour.Behaviour) {
		for _, route := range []string{"POST /v1/ns/service", "POST /v2/ns/service", "PUT /v1/ns/service", "GET /v1/ns/instance"} {
			lacking(route)(b)
		}
	}
	worse := func(b *behaviour.Behaviour) {
		small(b)
		b.Mutation.Rewrites = append(b.Mutation.Rewrites, behaviour.Rewrite{When: `/instance/list`, InResponse: true, Old: `"metadata"`, New: `"other"`})
	}

	g := NewWithT(t)
	first, old := build{change: small}.test(t, nil, lists)
	g.Expect(notPassed(first)).To(BeEmpty())

	changed, _ := build{change: worse}.test(t, old, lists)
	g.Expect(changed.Exit).To(Equal(reports.ExitFailed))
}

func TestACaseThatWasNeverSentIsNotCompared(t *testing.T) {
	testenv.Long(t)
	const reads = "config.sweep.get-config.v1-client"

	withoutPublications := build{change: func(b *behaviour.Behaviour) {
		for _, route := range []string{"POST /v1/cs/configs", "POST /v2/cs/config", "ConfigPublishRequest"} {
			lacking(route)(b)
		}
	}}
	_, old := withoutPublications.test(t, nil, reads)
	run, _ := withoutPublications.test(t, old, reads)

	g := NewWithT(t)
	compared := run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == reads })].Baseline
	g.Expect(compared.NotSent).To(BeNumerically(">", compared.Compared))
	g.Expect(run.Statements).To(ContainElement(HaveField("Text", ContainSubstring("%d requests that could not be sent", compared.NotSent))))
}

func TestAMissingReadHidesNoWrongList(t *testing.T) {
	change := func(b *behaviour.Behaviour) {
		rewriting(`/v1/ns/instance/list`, `"name":"[^"]*@@`, `"name":"`)(b)
		lacking("GET /v1/ns/instance")(b)
	}

	run := runChanged(t, change, "naming.lifecycle.view-names-service.v1")
	NewWithT(t).Expect(run.Findings).To(ConsistOf(And(HaveField("Blocks", BeEmpty()), HaveField("Title", ContainSubstring("name")))))
}

func TestTheSweepSendsItsCasesToAServerWithOneNamespace(t *testing.T) {
	testenv.Long(t)
	const statuses = "naming.sweep.list-statuses.v1"

	oneNamespace := func(b *behaviour.Behaviour) {
		b.Mutation.Rewrites = []behaviour.Rewrite{{When: `^POST \S*/ns/instance\?\S*namespaceId=tck`, Old: `serviceName=`, New: "unknown="}}
	}

	g := NewWithT(t)
	_, old := build{change: oneNamespace}.test(t, nil, statuses)
	run, _ := build{change: oneNamespace}.test(t, old, statuses)
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))

	compared := run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == statuses })].Baseline
	g.Expect(compared.Compared).To(BeNumerically(">", compared.NotSent))
}
