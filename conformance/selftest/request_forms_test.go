package selftest

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const requestForms = "naming.lifecycle.request-forms.all"

// received is a request as a server sees it.
type received struct {
	*http.Request
	query, form url.Values
}

func (r received) lacks(name string) bool {
	return strings.Contains(r.URL.Path, "/ns/") && !r.query.Has(name) && !r.form.Has(name)
}

// oddity is a form of requests that a server refuses.
type oddity struct {
	remedy api.Adjustment
	// places are the routes or methods at which the start of a run meets it.
	places    []string
	isRefused func(received) bool
}

const (
	registration   = "POST /v1/ns/instance"
	deregistration = "DELETE /v1/ns/instance"
	beat           = "PUT /v1/ns/instance/beat"
	list           = "GET /v1/ns/instance/list"
	publication    = "POST /v1/cs/configs"
)

var (
	namingWrites = []string{registration, deregistration, beat, "POST /v2/ns/instance", "POST /v1/ns/service", "DELETE /v1/ns/service", "POST", "PUT", "DELETE"}
	everywhere   = slices.Concat(namingWrites, []string{list, "GET"})
)

var oddities = []oddity{
	{api.OnlyInForm, namingWrites, func(r received) bool { return len(r.query) > 0 && len(r.form) == 0 }},
	{api.OnlyInQuery, []string{publication}, func(r received) bool { return len(r.query) == 0 }},
	{api.WithNamespace, everywhere, func(r received) bool { return r.lacks("namespaceId") }},
	{api.WithType, []string{registration, deregistration}, func(r received) bool { return r.lacks("ephemeral") }},
	{api.WithCluster, []string{registration, deregistration}, func(r received) bool { return r.lacks("clusterName") }},
	{api.WithWeight, []string{registration}, func(r received) bool { return r.lacks("weight") }},
	{api.WithoutMetadata, []string{registration}, func(r received) bool { return cmp.Or(r.query.Get("metadata"), r.form.Get("metadata")) == "{}" }},
	{api.WithoutModule, everywhere, func(r received) bool { return r.Header.Get("Request-Module") != "" }},
	{api.WithoutUserAgent, append(everywhere, publication), func(r received) bool { return strings.HasPrefix(r.UserAgent(), "Nacos-Go-Client") }},
}

// oddServer refuses one or two forms at a route, or at all routes of a method.
type oddServer struct {
	place    string
	oddities []oddity
}

func oddServers() (all []oddServer) {
	for i, first := range oddities {
		for _, place := range first.places {
			all = append(all, oddServer{place, []oddity{first}})

			for _, second := range oddities[i+1:] {
				if slices.Contains(second.places, place) {
					all = append(all, oddServer{place, []oddity{first, second}})
				}
			}
		}
	}
	return all
}

func (s oddServer) remedies() (all []api.Adjustment) {
	for _, o := range s.oddities {
		if o.remedy == api.OnlyInForm && strings.HasPrefix(s.place, http.MethodDelete) {
			o.remedy = api.AlsoInForm
		}
		all = append(all, o.remedy)
	}
	return all
}

func (s oddServer) String() string { return fmt.Sprint(s.place, s.remedies()) }

const oddRefusal = "not in this form"

// start returns the server. It shows each request to the function, which may be nil.
func (s oddServer) start(t *testing.T, see func(received)) *fixtures.Target {
	direct := *startInMemory(t, line).Target()

	target := behindFilter(t, direct, func(w http.ResponseWriter, request *http.Request) bool {
		body, _ := io.ReadAll(request.Body)
		request.Body = io.NopCloser(bytes.NewReader(body))

		r := received{Request: request, query: request.URL.Query()}
		r.form, _ = url.ParseQuery(string(body))
		if see != nil {
			see(r)
		}

		route := r.Method + " " + strings.TrimPrefix(r.URL.Path, direct.ContextPath)
		isAtPlace := route == s.place || r.Method == s.place
		isRefused := isAtPlace && slices.ContainsFunc(s.oddities, func(o oddity) bool { return o.isRefused(r) })
		if isRefused {
			http.Error(w, oddRefusal, http.StatusBadRequest)
		}

		// The reference server reads no form of a DELETE.
		if r.Method == http.MethodDelete && len(r.form) > 0 {
			request.URL.RawQuery = string(body)
			request.Body = http.NoBody
			request.ContentLength = 0
		}
		return isRefused
	})
	return &target
}

// afterSetUps are checks that are not about a form, and together need each of the places.
var afterSetUps = []string{
	"naming.lifecycle.deregistration-visible.v1", "naming.lifecycle.registration-answer.v2", "naming.lifecycle.service-create.v1",
	"naming.metadata.update-overrides-weight.v1", "naming.heartbeat.late-beats-keep-healthy.v1", "config.published.v1",
}

func TestTheFirstFindingNamesTheRefusedForm(t *testing.T) {
	testenv.Long(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())

	for _, server := range testenv.Some(t, oddServers(), 4) {
		t.Run(server.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				target := server.start(t, nil)
				target.Undo = undo.NewLog(t.Name())

				selection := engine.Options{Select: append(slices.Clone(afterSetUps), requestForms), Tiers: usualTiers}
				log := record(t, conformance.Options{Source: fixtures.NewRemote(target), Options: selection})
				run := decision.Assemble(log)

				g := NewWithT(t)
				g.Expect(notPassed(run)).To(ConsistOf(requestForms))
				g.Expect(run.Exit).To(Equal(reports.ExitFailed))
				g.Expect(run.Cleanup.Failures()).To(BeEmpty())
				g.Expect(fmt.Sprint(run.Cleanup)).NotTo(ContainSubstring(string(undo.InvalidItems)))

				differences := log.Header.Ways.Differences
				g.Expect(differences).To(HaveEach(HaveField("Route", HavePrefix(server.place))))
				g.Expect(differences[0].Adjustments).To(HaveLen(len(server.oddities)))

				for _, remedy := range server.remedies() {
					refused, accepted := api.Difference{Adjustments: []api.Adjustment{remedy}}.Describe()
					g.Expect(run.Findings[0].Title).To(And(ContainSubstring(refused), ContainSubstring(accepted)))
				}
				g.Expect(run.Findings[0].Items).To(ContainElements(HavePrefix("Refused: curl"), ContainSubstring(oddRefusal), HavePrefix("Accepted: curl")))
			})
		})
	}
}

func TestAllChecksThatMeetARefusedFormAreOneFinding(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		target := oddServer{"POST", oddities[:1]}.start(t, nil)
		selected := []string{"naming.lifecycle", "naming.compat.official-clients.java1-register", "naming.compat.content-type-optional"}
		selection := engine.Options{Select: selected, Tiers: usualTiers}
		run := decision.Assemble(record(t, conformance.Options{Source: fixtures.NewRemote(target), Options: selection}))

		g := NewWithT(t)
		g.Expect(titlesOf(run)).To(ConsistOf(ContainSubstring("parameters in the query are refused")))
		g.Expect(run.Findings[0].Items).To(ContainElement("Clients that send the refused form: Java 1.x"))
		g.Expect(notPassed(run)).To(HaveEach(MatchRegexp(`request-forms|^naming\.compat\.`)))
	})
}

// findWith searches a server with all kinds of writes, and returns the requests that it has got.
func findWith(t *testing.T, server oddServer, o ways.Options) (found api.Ways, requests []received) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		target := server.start(t, func(r received) {
			mu.Lock()
			defer mu.Unlock()
			requests = append(requests, r)
		})

		o.Instances, o.Configs, o.Services, o.Namespaces = true, true, true, true
		found = ways.Find(t.Context(), target, o)
	})
	return found, requests
}

func TestAServerLikeNacosGetsNoSearch(t *testing.T) {
	found, requests := findWith(t, oddServer{}, ways.Options{})

	g := NewWithT(t)
	g.Expect(found.Form).To(Equal(api.ClientForm))
	g.Expect(requests).NotTo(ContainElement(HaveField("Request.Method", http.MethodPut)), "only a search renews and updates")

	searched, requests := findWith(t, oddServer{}, ways.Options{HasMetRefusal: true})
	g.Expect(requests).To(ContainElement(HaveField("Request.Method", http.MethodPut)))
	g.Expect(searched.Differences).To(BeEmpty())
	g.Expect(searched.Form.Adjustments).To(BeEmpty())
}

func TestARunningServerThatIgnoresAFormGetsNoWriteWithoutAQuery(t *testing.T) {
	refusesQuery := oddServer{registration, []oddity{{isRefused: func(r received) bool { return len(r.query) > 0 }}}}

	g := NewWithT(t)
	found, requests := findWith(t, refusesQuery, ways.Options{})
	g.Expect(found.Differences).To(BeEmpty())
	g.Expect(len(requests)).To(BeNumerically("<", 300), "the search is bounded")

	for _, r := range requests {
		if r.Method != http.MethodGet && !strings.HasSuffix(r.URL.Path, "/cs/configs") { // a publication has its names in the form anyway
			g.Expect(r.URL.RawQuery).To(ContainSubstring("tck-ways-"), "%s %s", r.Method, r.URL)
		}
	}

	found, _ = findWith(t, refusesQuery, ways.Options{IsDisposable: true})
	g.Expect(found.Differences).To(ConsistOf(HaveField("Adjustments", ConsistOf(api.OnlyInForm))))
}

// The server reads only the query. Its answer changes with the namespace, which a large set of adjustments adds together with a copy.
func TestAnAnswerThatAnAdditionChangesAllowsNoMove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var nameless atomic.Int32
		target := behindFilter(t, *startInMemory(t, line).Target(), func(w http.ResponseWriter, r *http.Request) bool {
			if !isRoute(r, registration) {
				return false
			}
			if r.URL.RawQuery == "" {
				nameless.Add(1)
			}

			http.Error(w, fmt.Sprint("has a namespace: ", r.URL.Query().Has("namespaceId")), http.StatusBadRequest)
			return true
		})

		ways.Find(t.Context(), &target, ways.Options{Instances: true})
		NewWithT(t).Expect(nameless.Load()).To(BeZero())
	})
}

func TestARequestWithoutItsEffectIsNotAccepted(t *testing.T) {
	ignoresQuery := oddServer{registration, []oddity{{isRefused: func(r received) bool { return len(r.form) == 0 }}}}

	synctest.Test(t, func(t *testing.T) {
		// A form gets a success that the server behind the filter never sees, unless the query has the type of the instance.
		target := behindFilter(t, *ignoresQuery.start(t, nil), func(w http.ResponseWriter, r *http.Request) bool {
			isIgnored := r.Method == http.MethodPost && r.ContentLength > 0 && !r.URL.Query().Has("ephemeral")
			if isIgnored {
				fmt.Fprint(w, "ok")
			}
			return isIgnored
		})

		found := ways.Find(t.Context(), &target, ways.Options{Instances: true})
		NewWithT(t).Expect(found.Differences).To(ConsistOf(HaveField("Adjustments", ConsistOf(api.AlsoInForm, api.WithType))))
	})
}

func TestAReadThatNeedsTheOlderNameOfAParameterIsFound(t *testing.T) {
	const read = "GET /v3/client/cs/config"

	synctest.Test(t, func(t *testing.T) {
		target := behindFilter(t, *startInMemory(t, "3.2").Target(), func(w http.ResponseWriter, r *http.Request) bool {
			isRefused := isRoute(r, read) && !r.URL.Query().Has("group")
			if isRefused {
				http.Error(w, oddRefusal, http.StatusBadRequest)
			}
			return isRefused
		})
		target.API = api.V3

		found := ways.Find(t.Context(), &target, ways.Options{Configs: true})
		NewWithT(t).Expect(found.Form.Adjustments).To(Equal(map[string][]api.Adjustment{read: {api.GroupAsInV1}}))
	})
}

func TestAGivenFormIsKept(t *testing.T) {
	needsForm := oddServer{registration, oddities[:1]}
	old, _ := findWith(t, needsForm, ways.Options{})

	g := NewWithT(t)
	repaired, _ := findWith(t, oddServer{}, ways.Options{Form: &old.Form})
	g.Expect(repaired.Form).To(Equal(old.Form))

	worse, _ := findWith(t, needsForm, ways.Options{Form: &api.ClientForm})
	g.Expect(worse.Form).To(Equal(api.ClientForm))
	g.Expect(ways.Options{Instances: true}.Lost(old, worse)).To(ContainElement(HaveField("Task", api.Register)))
}

// The old build needs the parameters of a registration in a form. A build that ignores a form would register without any name.
func TestARunningBuildGetsTheMovesOfABaselineOnlyIfItNeedsThem(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	needsForm := oddServer{registration, oddities[:1]}

	run := func(server oddServer, o conformance.Options) (exit int, moved int32) {
		synctest.Test(t, func(t *testing.T) {
			var count atomic.Int32
			target := server.start(t, func(r received) {
				if isRoute(r.Request, registration) && len(r.query) == 0 {
					count.Add(1)
				}
			})
			target.Undo = undo.NewLog(t.Name())

			o.Source = fixtures.NewRemote(target)
			o.Header.Line = line
			o.Options = engine.Options{Select: afterSetUps[:1], Tiers: usualTiers}
			exit = decision.Assemble(record(t, o)).Exit
			moved = count.Load()
		})
		return exit, moved
	}

	kept := conformance.NewBaseline()
	run(needsForm, conformance.Options{Keep: kept})
	baseline := writeAndRead(t, kept, t.TempDir())

	g := NewWithT(t)
	exit, moved := run(needsForm, conformance.Options{Baseline: baseline})
	g.Expect(exit).To(BeZero())
	g.Expect(moved).To(BeNumerically(">", 0))

	exit, moved = run(oddServer{}, conformance.Options{Baseline: baseline})
	g.Expect(exit).To(BeZero())
	g.Expect(moved).To(BeZero())
}

func TestAllChecksThatMeetARefusedNullAreOneFinding(t *testing.T) {
	const nulls, cells = "naming.lifecycle.null-properties.grpc", "naming.compat.official-clients."
	selected := []string{
		nulls, "config.null-properties.grpc", cells + "go-register", cells + "rust-register", cells + "rust-publish", cells + "java2-register",
	}

	// The server takes a request with one of these values for a request about another item, and acknowledges it.
	ignoring := func(b *behaviour.Behaviour) {
		b.Mutation.Rewrites = []behaviour.Rewrite{
			{When: `^InstanceRequest.*"(instanceId|metadata)":null`, Old: `"serviceName":"tck`, New: `"serviceName":"other`},
			{When: `^ConfigPublishRequest.*"casMd5":null`, Old: `"dataId":"tck`, New: `"dataId":"other`},
		}
	}

	g := NewWithT(t)
	g.Expect(runChanged(t, func(*behaviour.Behaviour) {}, selected[:2]...).Summary.Verdicts[reports.Pass]).To(Equal(2))

	run := runChanged(t, ignoring, selected...)
	g.Expect(notPassed(run)).To(ConsistOf(selected[:5]))
	g.Expect(titlesOf(run)).To(ConsistOf(HavePrefix("`null` in casMd5 or instance.instanceId or instance.metadata of 2 types of requests")))
	g.Expect(run.Findings[0].Items).To(ContainElements(ContainSubstring(`"casMd5":null`), "Clients that send the refused form: Go and Rust"))
}
