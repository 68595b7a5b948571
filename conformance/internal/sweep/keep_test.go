package sweep

import (
	"cmp"
	"maps"
	"math"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// keep sends the cases of some checks to a reference server, and returns their answers and how they differ from a baseline.
func keep(t *testing.T, old *baseline.File, serve func(operations.Request, send.Transport) send.Response, checks ...string) (*baseline.File, []reports.Difference) {
	return keepInRound(t, Round{}, old, serve, checks...)
}

// keepInRound is keep for a run that repeats suspects.
func keepInRound(
	t *testing.T, round Round, old *baseline.File, serve func(operations.Request, send.Transport) send.Response, checks ...string,
) (*baseline.File, []reports.Difference) {
	s := fullSweep("2.5")
	s.options.Answers = baseline.New()
	s.oracle.Baseline = old
	s.oracle.Round = round
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response { return serve(r, next) }
	}

	var cases []*testcase.Case
	for _, check := range checks {
		cases = append(cases, s.casesOf(check)...)
	}
	cases = slices.DeleteFunc(cases, s.oracle.IsLeftOut)

	var differences []reports.Difference
	synctest.Test(t, func(t *testing.T) {
		rec := engine.NewRecorder("", time.Now(), func(e reports.Event) {
			if strings.HasSuffix(e.Name, judge.ComparedEvent("")) {
				differences = append(differences, judge.Decode[reports.BaselineComparison](e).Differences...)
			}
		})
		if err := s.record(t.Context(), protected.Start(t, "2.5"), cases, rec); err != nil {
			t.Fatal(err)
		}
	})
	return s.options.Answers, differences
}

func TestSubscriptionWithoutANamespaceSpoilsNoOtherCase(t *testing.T) {
	var isSpoiled atomic.Bool
	asNacos := func(r operations.Request, next send.Transport) send.Response {
		if _, hasNamespace := r.FieldsIn("")["namespace"]; r.Route.ID() == "subscribe.grpc" && !hasNamespace {
			isSpoiled.Store(true)
		}

		answer := next(r)
		if r.Route.Name == "list-subscribers" && isSpoiled.Load() {
			answer.Body = `{"subscribers":[],"count":0}`
		}
		return answer
	}

	answers, _ := keep(t, nil, asNacos, "naming.sweep.subscribe.grpc", "naming.sweep.harmful.subscribe-grpc")
	reads := answers.Cases["subscribe.grpc with header:app=tck-app"].Attempts[0].Reads
	if !isSpoiled.Load() || !strings.Contains(string(reads[0].Body), "{address}") {
		t.Errorf("expected the subscriber, and later a subscription without a namespace; found %s and %t", reads[0].Body, isSpoiled.Load())
	}

	s := fullSweep("2.5")
	s.options.Answers = baseline.New()
	if slices.ContainsFunc(s.casesOf("naming.sweep.subscribe.grpc"), (*testcase.Case).SpoilsLists) {
		t.Error("expected such a subscription only after the other scenarios")
	}
}

func TestSubscriptionsWithoutANamespaceDoNotSpoilEachOther(t *testing.T) {
	var mu sync.Mutex
	var sent []time.Time
	keep(t, nil, func(r operations.Request, next send.Transport) send.Response {
		if _, hasNamespace := r.FieldsIn("")["namespace"]; r.Path == "SubscribeServiceRequest" && !hasNamespace {
			mu.Lock()
			sent = append(sent, time.Now())
			mu.Unlock()
		}
		return next(r)
	}, "naming.sweep.harmful.subscribe-grpc", "naming.sweep.harmful.unsubscribe-grpc")

	if len(sent) < 4 || len(slices.CompactFunc(slices.Clone(sent), time.Time.Equal)) < len(sent) {
		t.Errorf("expected several subscriptions, one after the other; found them at %v", sent)
	}
}

func TestExtraCasesHaveAnAbsentLabelAndNullInAnObject(t *testing.T) {
	s := fullSweep("2.5")
	s.options.Answers = baseline.New()

	lacksLabel := func(c *testcase.Case) bool {
		request := c.Route.Request(c.ForRequestAndReads.And(c.ForRequest))
		_, hasLabel := send.SetupFor(request, c.Origin).Labels["AppName"]
		return !hasLabel && strings.TrimSpace(request.FieldsIn(operations.Header)["app"]) != ""
	}
	if !slices.ContainsFunc(s.casesOf("naming.sweep.subscribe.grpc"), lacksLabel) {
		t.Error("expected a subscription with the header app and without the label AppName")
	}

	hasNull := func(c *testcase.Case) bool {
		return c.ForRequest["metadata"] == `{"unset":null,"zone":"new","added":"1"}`
	}
	if !slices.ContainsFunc(s.casesOf("naming.sweep.harmful.update-v1"), hasNull) {
		t.Error("expected an update with null in its metadata")
	}
}

func TestWhatOtherCallersHaveStoredIsNoDifference(t *testing.T) {
	const check = "auth.sweep.callers.list-configs-v1"
	listing := func(entries string) func(operations.Request, send.Transport) send.Response {
		return func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			if r.Route.ID() == "list-configs.v1" && answer.Status == 200 {
				answer.Body = entries
			}
			return answer
		}
	}

	old, _ := keep(t, nil, listing(`[{"dataId":"of-another-case"}]`), check)
	if _, differences := keep(t, old, listing(`[]`), check); len(old.Cases) == 0 || len(differences) > 0 {
		t.Errorf("expected cases without a difference, found %d cases and %v", len(old.Cases), differences)
	}
}

func TestNoOtherValueHidesWhatAnInputDoesInAState(t *testing.T) {
	for check, names := range map[string][]string{
		"config.sweep.get-config.v1-client": {"header:Vipserver-Tag", "header:X-Real-IP", "header:X-Forwarded-For"},
		"config.sweep.publish.v2":           {"srcUser"},
	} {
		old, _ := keep(t, nil, func(r operations.Request, next send.Transport) send.Response { return next(r) }, check)

		for _, name := range names {
			_, differences := keep(t, old, func(r operations.Request, next send.Transport) send.Response {
				r.Fields = maps.Clone(r.Fields)
				delete(r.Fields, name)
				return next(r)
			}, check)

			isInState := func(d reports.Difference) bool {
				return strings.Contains(d.Case, "in the state") || strings.Contains(d.Case, "again,")
			}
			if !slices.ContainsFunc(differences, isInState) {
				t.Errorf("%s: expected a difference if the server ignores %s for an item that exists, found %v", check, name, differences)
			}
		}
	}
}

func TestCasesWithBlankAccountsComeInAFixedOrder(t *testing.T) {
	var mu sync.Mutex
	var created []string
	keep(t, nil, func(r operations.Request, next send.Transport) send.Response {
		key := "role"
		if r.Route.Name == "create-user" {
			key = "username"
		}

		if strings.HasPrefix(r.Route.Name, "create-") && r.FieldsIn("")[key] == " " {
			mu.Lock()
			created = append(created, r.Route.Name)
			mu.Unlock()
		}
		return next(r)
	}, "auth.sweep.harmful.create-role-v1", "auth.sweep.harmful.create-permission-v1", "auth.sweep.harmful.create-user-v1")

	if expected := []string{"create-user", "create-permission", "create-role"}; !slices.Equal(slices.Compact(created), expected) {
		t.Errorf("expected the order %v, found %v", expected, created)
	}
}

// No recording shows that a read on a further server was too early, so its answer would become the baseline.
func TestCasesThatRunAloneWaitForTheirData(t *testing.T) {
	for _, line := range testenv.Some(t, recordedLines(), 2) {
		s := fullSweep(line)
		s.options.Answers = baseline.New()
		cases := slices.DeleteFunc(s.line.AllCases(), func(c *testcase.Case) bool { return c.Schedule != testcase.Alone })
		for _, c := range cases {
			c.Name += " without a recording"
		}

		var first, repeated map[*testcase.Case]*send.Attempt
		synctest.Test(t, func(t *testing.T) { first = observe(t, s, protected.Start(t, line), cases, send.BriefWaits) })
		synctest.Test(t, func(t *testing.T) { repeated = observe(t, s, protected.Start(t, line), cases, send.LongWaits) })

		for _, c := range cases {
			found := slices.Concat(first[c].Observed.Before, first[c].Observed.Reads)
			expected := slices.Concat(repeated[c].Observed.Before, repeated[c].Observed.Reads)
			if !reflect.DeepEqual(found, expected) {
				t.Errorf("line %s, %s: expected %v as after a long wait, found %v", line, c.ID(), expected, found)
			}
		}
	}
}

// forgetRoles returns a server that forgets the first roles for which it gets a permission with a blank resource.
func forgetRoles(count int) func(operations.Request, send.Transport) send.Response {
	var requests atomic.Int32
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name != "create-permission" || r.FieldsIn("")["resource"] != " " {
			return next(r)
		}

		number := int(requests.Add(1))
		if number > count {
			return next(r)
		}
		return send.Response{Answer: api.Answer{Status: http.StatusBadRequest, Body: "caused: role " + r.FieldsIn("")["role"] + " not found!;"}}
	}
}

func TestOneReloadOfRolesDoesNotBecomeTheBaseline(t *testing.T) {
	const check = "auth.sweep.harmful.create-permission-v1"
	old, _ := keep(t, nil, forgetRoles(2), check)

	if _, differences := keep(t, old, forgetRoles(0), check); len(differences) > 0 {
		t.Errorf("expected no change on a server that finds its roles, found %v", differences)
	}
	if _, differences := keep(t, old, forgetRoles(math.MaxInt), check); len(differences) == 0 {
		t.Error("expected a change on a server that always forgets its roles")
	}
}

// withSharedState returns a server with one log level and a default namespace that can be renamed, as gonacos has them.
func withSharedState() func(operations.Request, send.Transport) send.Response {
	var mu sync.Mutex
	state := map[string]string{}

	return func(r operations.Request, next send.Transport) send.Response {
		time.Sleep(rand.N(20 * time.Millisecond))
		answer := next(r)
		fields := r.FieldsIn("")

		mu.Lock()
		defer mu.Unlock()
		switch {
		case r.Route.Name == "set-log-level":
			state["level"] = cmp.Or(strings.TrimSpace(fields["logLevel"]), state["level"])
			answer.Answer = api.Answer{Status: http.StatusOK, Body: state["level"]}
		case r.Route.Name == "rename-namespace" && fields["namespaceId"] == "public":
			state["name"] = fields["namespaceName"]
		case r.Route.Name == "get-namespace" && fields["namespaceId"] == "public":
			answer.Answer = api.Answer{Status: http.StatusOK, Body: `{"namespaceShowName":"` + state["name"] + `"}`}
		}
		return answer
	}
}

func TestCasesDoNotMeetAtSharedState(t *testing.T) {
	checks := []string{"ops.sweep.set-log-level.v1", "namespace.sweep.harmful.rename-namespace-v2", "namespace.sweep.harmful.delete-namespace-v2"}
	old, _ := keep(t, nil, withSharedState(), checks...)

	if _, differences := keep(t, old, withSharedState(), checks...); len(old.Cases) == 0 || len(differences) > 0 {
		t.Errorf("expected cases without a difference, found %d cases and %v", len(old.Cases), differences)
	}
}

func TestAnAttemptThatOutlastsItsLockIsDiscarded(t *testing.T) {
	s := fullSweep("3.2")
	s.options.Answers = baseline.New()
	ordinary := s.casesOf("ops.sweep.unlock.grpc")[0]

	for delay, expected := range map[time.Duration]send.DiscardReason{0: send.Usable, 31 * time.Second: "expired-data"} {
		s.intercept = func(next send.Transport) send.Transport {
			return func(r operations.Request) send.Response {
				if r.Route.Name == "unlock" {
					time.Sleep(delay) // as in the queue of a busy run
				}
				return next(r)
			}
		}

		synctest.Test(t, func(t *testing.T) {
			attempts := observe(t, s, protected.Start(t, "3.2"), []*testcase.Case{ordinary}, send.BriefWaits)
			if found := attempts[ordinary].Discarded; found != expected {
				t.Errorf("expected the reason %q after %s, found %q", expected, delay, found)
			}
		})
	}
}

func TestListThatOnlyAParameterBringsIsSampledForItsOrder(t *testing.T) {
	const check = "naming.sweep.summarize-services.v1"

	// Only the third answer shows that the list has no fixed order.
	reversedFrom := func(first int32) server {
		var count atomic.Int32
		return func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			if r.FieldsIn("")["withInstances"] != "true" {
				return answer
			}

			answer.Body = `{"further":["a","b"]}`
			if count.Add(1) >= first {
				answer.Body = `{"further":["b","a"]}`
			}
			return answer
		}
	}

	for name, row := range map[string]struct {
		old        server
		hasSuspect bool
	}{
		"a list without an order": {reversedFrom(3), false},
		"a list with an order":    {reversedFrom(math.MaxInt32), true},
	} {
		old, _ := keep(t, nil, row.old, check)
		_, differences := keep(t, old, reversedFrom(1), check)
		_, ofFirstOrder := keep(t, old, reversedFrom(math.MaxInt32), check)

		if len(differences) > 0 != row.hasSuspect || len(ofFirstOrder) > 0 {
			t.Errorf("%s: expected a suspect to be %t, found %d and %d", name, row.hasSuspect, len(differences), len(ofFirstOrder))
		}
	}
}
