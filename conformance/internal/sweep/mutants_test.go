package sweep

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// mutant breaks one route of the reference server, between the sweep and the network.
type mutant struct {
	name string
	// cases are the cases of the check that must notice it.
	cases []*testcase.Case
	serve func(r operations.Request, next send.Transport) send.Response
}

func success(r operations.Request) send.Response {
	if r.Route.API == operations.GRPC {
		return send.Response{Answer: api.Answer{Type: "Response", Body: `{"resultCode":200}`}}
	}
	return send.Response{Answer: api.Answer{Status: http.StatusOK, Body: "ok"}}
}

// mutantsOfRequests derives mutants from the description of a route. varies reports whether the cases give a parameter other values.
func mutantsOfRequests(cases []*testcase.Case, varies func(key string) bool) (all []mutant) {
	route := cases[0].Route
	add := func(name string, serve func(operations.Request, send.Transport) send.Response) {
		all = append(all, mutant{route.ID() + " " + name, cases, serve})
	}

	add("is missing", func(operations.Request, send.Transport) send.Response {
		return send.Response{Answer: api.Answer{Status: http.StatusNotFound}}
	})
	if route.IsWrite() {
		add("does nothing", func(r operations.Request, _ send.Transport) send.Response { return success(r) })
	}

	for _, key := range route.Parameters {
		// The labels of a connection are sent before a mutant sees the request.
		if name := route.NameOf(key); name != "" && !strings.HasPrefix(name, operations.Label) && varies(key) {
			add("ignores "+key, func(r operations.Request, next send.Transport) send.Response {
				r.Fields = maps.Clone(r.Fields)
				delete(r.Fields, name)
				return next(r)
			})
		}
	}
	return all
}

// editProperty returns a mutant that changes each property with a name in the answers of a route.
func editProperty(cases []*testcase.Case, title, name string, edit func(object map[string]any)) mutant {
	var walk func(value any)
	walk = func(value any) {
		inner, _ := value.([]any)
		if object, isObject := value.(map[string]any); isObject {
			if _, exists := object[name]; exists {
				edit(object)
			}
			inner = slices.Collect(maps.Values(object))
		}
		for _, part := range inner {
			walk(part)
		}
	}

	return mutant{cases[0].Route.ID() + " " + title + " " + name, cases, func(r operations.Request, next send.Transport) send.Response {
		answer := next(r)
		decoder := json.NewDecoder(strings.NewReader(answer.Body))
		decoder.UseNumber()

		var body any
		if json.Valid([]byte(answer.Body)) && decoder.Decode(&body) == nil {
			walk(body)
			answer.Body = string(must(json.Marshal(body)))
		}
		return answer
	}}
}

func lacksProperty(cases []*testcase.Case, name string) mutant {
	return editProperty(cases, "lacks", name, func(object map[string]any) { delete(object, name) })
}

// mutantsOf derives the mutants of a route from its description, and from the properties that its recorded answer has.
func mutantsOf(s *judge.Standard, ordinary *testcase.Case) []mutant {
	route := ordinary.Route
	cases := s.ByCheck[ordinary.Check()]
	all := mutantsOfRequests(cases, func(key string) bool {
		isSet := func(c *testcase.Case) bool { return c.ForRequestAndReads[key] != "" || c.ForRequest[key] != "" }
		return route.Area.Parameters[key].Ordinary != nil || slices.ContainsFunc(cases, isSet)
	})

	for _, name := range propertiesOf(s, ordinary) {
		all = append(all, lacksProperty(cases, name))
	}

	for _, c := range s.ByCheck[(&testcase.Case{Route: route, Class: testcase.ByCaller}).Check()] {
		if s.Recorded[c.ID()][0].Answer.Outcome == compare.Forbidden && !slices.Contains(c.Caller.Permitted, route.Access) {
			all = append(all, mutant{route.ID() + " is open " + c.Name, []*testcase.Case{c}, ignoreRefusal})
		}
	}
	return all
}

// propertiesOf returns the names of the properties of a recorded answer.
func propertiesOf(s *judge.Standard, ordinary *testcase.Case) []string {
	properties := map[string]bool{}
	for path, value := range s.Recorded[ordinary.ID()][0].Answer.Facts {
		if name := compare.PropertyOf(path); value != "" && !compare.IsEntry(path) && name != compare.WholeBody && name != compare.EntryValue {
			properties[name] = true
		}
	}
	return slices.Sorted(maps.Keys(properties))
}

func ignoreRefusal(r operations.Request, next send.Transport) send.Response {
	a := next(r)
	if a.IsRefused() {
		return success(r)
	}
	return a
}

func (m mutant) intercept(next send.Transport) send.Transport {
	return func(r operations.Request) send.Response {
		if r.Route != m.cases[0].Route {
			return next(r)
		}
		return m.serve(r, next)
	}
}

// isNoticed sends the ordinary case first, because it notices most mutants.
func (m mutant) isNoticed(t *testing.T, line string) (isNoticed bool) {
	s := fullSweep(line)
	s.intercept = m.intercept

	synctest.Test(t, func(t *testing.T) {
		r := s.newRun(protected.Start(t, line))
		defer r.CloseClients()
		differ := func(cases []*testcase.Case) bool {
			return len(r.Round(t.Context(), cases, send.BriefWaits, func(*testcase.Case, *send.Attempt) {})) > 0
		}
		isNoticed = differ(m.cases[:1]) || differ(m.cases[1:])
	})
	return isNoticed
}

// sampleOf returns all items, or a few in a short run.
func sampleOf[T any](random *rand.Rand, all []T, size int) []T {
	if !testing.Short() {
		return all
	}

	all = slices.Clone(all)
	random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:size]
}

// tally counts mutants, and demands a reason for each that is not noticed.
type tally struct {
	reasons      map[string]string
	isUsed       map[string]bool
	noticed, all int
}

func (c *tally) add(t *testing.T, line string, m mutant, isNoticed bool) {
	c.all++
	if isNoticed {
		c.noticed++
		return
	}

	t.Logf("line %s: not noticed: %s", line, m.name)
	hasReason := false
	for reason, pattern := range c.reasons {
		if regexp.MustCompile(pattern).MatchString(m.name) {
			c.isUsed[reason] = true
			hasReason = true
		}
	}
	if !hasReason {
		t.Errorf("line %s: no case notices that %s", line, m.name)
	}
}

func (c *tally) report(t *testing.T) {
	t.Logf("%d of %d mutants are noticed, and the others have a reason", c.noticed, c.all)
	for reason := range c.reasons {
		if !c.isUsed[reason] && !testing.Short() {
			t.Errorf("no mutant has the reason %q", reason)
		}
	}
}

func TestGeneratedMutantsAreNoticed(t *testing.T) {
	testenv.Repetitive(t)
	random := testenv.Sample(t)
	counts := &tally{reasons: unnoticed, isUsed: map[string]bool{}}
	for _, line := range recordedLines() {
		var all []mutant
		for _, c := range standardOf(line).Ordinary {
			all = append(all, mutantsOf(standardOf(line), c)...)
		}

		for _, m := range sampleOf(random, all, 12) {
			counts.add(t, line, m, m.isNoticed(t, line))
		}
	}
	counts.report(t)
}

// unnoticed has patterns for the mutants that no case notices, by the reason.
var unnoticed = map[string]string{
	"Nacos finds the instance without it": `^(deregister|beat|renew)\S+ ignores cluster|^deregister-own\S+ ignores (ip|port)|` +
		`^(register\.grpc|deregister-own|update\.|renew)\S* ignores ephemeral|ignores consistencyType`,
	"the route has the same value under another name": `^update-partly\.v2 ignores (group|cluster)|^rename-namespace\.v1 ignores namespace`,
	"it matters only in a cluster":                    `ignores aggregation|^list-(members|addresses)\S+ ignores`,
	"Nacos has a defect there":                        `^filter-instances\S+ ignores \w*[oO]nly|^list-instances\.v3-client ignores healthyOnly|ignores serviceSelector`,
	"scenarios test it":                               `^renew\S+ does nothing|^publish\.grpc ignores casMd5`,
	"since Nacos 2 it has no effect":                  `ignores (isCheck|patchedHealth)|^update\S+ ignores agent`,
	"it matters only for the scenarios of UDP pushes": `^list-instances\.v1-client ignores (agent|readerIP)`,
	"Nacos 3.2 with embedded storage never shows it":  `^publish\.grpc ignores schema|^publish-gray\S+ ignores encryptedDataKey`,
	"with authentication, Nacos 2 shows no copies":    `^get-client-copies\.v1-cluster ignores (namespace|group|dataId)`,
	"older lines lack the parameter, or do not show it": `^publish\S+ ignores (srcUser|encryptedDataKey|casMd5|schema)|ignores typeFilter|` +
		`^get-(history|previous)\.v1 ignores namespace|^list-(users|roles|permissions)\.v1 ignores|^get-metrics\.v1-client ignores`,
	"a gap: the recording of line 1.4 or 2.2 shows no entry": `^list-(subscribers|listeners|listened)\.v1 ignores|` +
		`^list-subscribing-clients\.v2 ignores|^list-(users|roles|permissions)\.v1 lacks|^get-push-state\.v1 ignores`,
}

// keepAnswers sends cases as a run with --out does. It returns the answers.
func keepAnswers(t *testing.T, s *Sweep, target *fixtures.Target, cases []*testcase.Case) *baseline.File {
	s.options.Answers = baseline.New()
	r := s.newRun(target)
	defer r.CloseClients()

	ignore := func(*testcase.Case, *send.Attempt) {}
	col := r.NewCollector(ignore, ignore)
	col.SendAll(t.Context(), cases)
	return s.options.Answers
}

// mutantsOfAnswers returns two mutants for each property of the answers of a route: it is gone, and it has another value.
func mutantsOfAnswers(cases []*testcase.Case, kept *baseline.File) (all []mutant) {
	examples := map[string][]*testcase.Case{} // by property
	var collect func(c *testcase.Case, value any)
	collect = func(c *testcase.Case, value any) {
		inner, _ := value.([]any)
		if object, isObject := value.(map[string]any); isObject {
			for name, member := range object {
				// The keys of some objects are data, and an archive has no properties.
				if !strings.ContainsAny(name, "{.") && name != "files" && examples[name] == nil {
					examples[name] = []*testcase.Case{c}
				}
				if name != "files" {
					inner = append(inner, member)
				}
			}
		}
		for _, part := range inner {
			collect(c, part)
		}
	}

	for _, c := range cases {
		if attempts := kept.Cases[c.ID()].Attempts; len(attempts) > 0 && !attempts[0].IsBlocked {
			var body any
			json.Unmarshal(attempts[0].Answer.Body, &body)
			collect(c, body)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(examples)) {
		garble := func(object map[string]any) { object[name] = "garbled" }
		all = append(all, lacksProperty(examples[name], name), editProperty(examples[name], "garbles", name, garble))
	}
	return all
}

// isNoticedWith reports whether an answer differs from a baseline. The ordinary case comes first, because it notices most mutants.
func (m mutant) isNoticedWith(t *testing.T, kept *baseline.File, line string, target *fixtures.Target) bool {
	for _, cases := range [][]*testcase.Case{m.cases[:1], m.cases[1:]} {
		s := fullSweep(line)
		s.oracle.Baseline = kept
		s.options.Answers = baseline.New()
		s.intercept = m.intercept

		r := s.newRun(target)
		differing := r.Round(t.Context(), cases, send.BriefWaits, func(*testcase.Case, *send.Attempt) {})
		r.CloseClients()
		if len(differing) > 0 {
			return true
		}
	}
	return false
}

func TestBaselineNoticesGeneratedMutants(t *testing.T) {
	testenv.Long(t)
	counts := &tally{reasons: unnoticedWithBaseline, isUsed: map[string]bool{}}
	for _, line := range recordedLines() {
		for _, ordinary := range sampleOf(testenv.FixedSample(), standardOf(line).Ordinary, 1) {
			synctest.Test(t, func(inner *testing.T) {
				s := fullSweep(line)
				s.options.Answers = baseline.New()
				cases := slices.DeleteFunc(s.casesOf(ordinary.Check()), func(c *testcase.Case) bool { return !c.HasWholeAnswers() })

				target := protected.Start(inner, line)
				kept := keepAnswers(inner, s, target, cases)
				unchanged := mutant{cases: cases, serve: func(r operations.Request, next send.Transport) send.Response { return next(r) }}
				differs := func() bool { return unchanged.isNoticedWith(inner, kept, line, target) }
				if !slices.Contains([]bool{differs(), differs(), differs()}, false) { // as in a run, a difference must repeat
					t.Errorf("line %s: %s differs without a mutant", line, ordinary.Route.ID())
				}

				for _, m := range slices.Concat(mutantsOfRequests(cases, func(string) bool { return true }), mutantsOfAnswers(cases, kept)) {
					counts.add(t, line, m, m.isNoticedWith(inner, kept, line, target))
				}
			})
		}
	}
	counts.report(t)
}

// unnoticedWithBaseline is unnoticed for a run with a baseline.
var unnoticedWithBaseline = map[string]string{
	"a baseline has no secrets": `garbles (accessToken|password)`,
	"the value differs between two healthy servers": `garbles (version|datasource_platform|checksum|requestId|raftMetaData|\w*[pP]ort)$|` +
		`^(get-metrics|get-push-state|get-load|list-connections|list-id-generators)\S+ garbles`,
	"Nacos finds the instance without it": `^(deregister|beat|renew)\S+ ignores cluster|^deregister-own\S+ ignores (ip|port)|` +
		`^update\.\S+ ignores ephemeral|ignores consistencyType`,
	"the route has the same value under another name":            `^update-partly\.v2 ignores (group|cluster)|^rename-namespace\.v1 ignores namespace`,
	"it matters only in a cluster":                               `ignores aggregation|^list-addresses\S+ ignores`,
	"it describes the caller, which no case shows":               `ignores (agent|app|clientApp|clientVersion|readerIP|notify)$`,
	"a gap: without gRPC, no state has subscribers or listeners": `^(list-subscribers|list-listene\w+)\.v1 ignores (namespace|group|page)`,
	"the reference server of the line does not use it": `ignores (casMd5|encryptedDataKey|schema|isCheck|patchedHealth|serviceSelector|typeFilter)|` +
		`ignores (updatedHealth|namedType|containedInstance)|^publish\.v1\S* ignores srcUser|^get-config\.(grpc|v3-client) ignores \w+Tag|` +
		`^(list-users|list-roles|list-permissions|get-history|get-previous|get-metrics)\.v1\S* ignores`,
}
