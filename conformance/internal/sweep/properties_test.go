package sweep

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
	"github.com/nacos-tck/nacos-tck/wire"
)

// notes keeps the items of a user in configurations.
const notes = `
parameters:
  note: {as: {all: dataId}, ordinary: "tck-note-{id}"}
  content: {ordinary: new, valid: [changed]}
  pattern: {as: {all: dataId}, ordinary: "*{id}*"}
  pageNo: {ordinary: "1"}
  pageSize: {ordinary: "10"}
states:
  saved: [acme-save-note content=old]
  several: [acme-save-note, acme-save-note note=$-x, acme-save-note note=$-y]
operations:
  - {name: acme-save-note, routes: {http: "POST /v3/admin/cs/config?groupName=notes"}, parameters: [note, content], reads: [acme-get-note]}
  - {name: acme-delete-note, routes: {http: "DELETE /v3/admin/cs/config?groupName=notes"}, parameters: [note], given: saved, reads: [acme-get-note]}
  - {name: acme-get-note, routes: {http: "GET /v3/admin/cs/config?groupName=notes"}, parameters: [note], given: saved}
  - {name: acme-list-notes, routes: {http: "GET /v3/admin/cs/config/list?groupName=notes&search=blur"}, parameters: [pattern, pageNo, pageSize], given: several}
`

func gateOf(line string) *Sweep {
	s := fullSweep(line)
	s.options.Answers = baseline.New()
	s.options.Described = must(operations.ParseCustom("notes.yaml", []byte(notes)))
	s.deployment.HasOwnStorage = true
	return s
}

// propertyCases returns the cases of a property that the reference server can get.
func propertyCases(line string, p testcase.Property) []*testcase.Case {
	return slices.DeleteFunc(allPropertyCases(line, p), isOfAIRegistry)
}

func isOfAIRegistry(c *testcase.Case) bool { return c.Route.Area.Name == "ai" }

func allPropertyCases(line string, p testcase.Property) []*testcase.Case {
	s := gateOf(line)

	var all []*testcase.Case
	for _, byCheck := range []map[string][]*testcase.Case{s.properties(), s.standard.Unjudged(), s.unrecorded()} {
		for _, check := range slices.Sorted(maps.Keys(byCheck)) {
			all = append(all, byCheck[check]...)
		}
	}
	return lists.Filter(all, func(c *testcase.Case) bool { return c.Property == p })
}

// sendCases returns the answers of the reference server, and how they differ from a baseline.
func sendCases(t *testing.T, line string, old *baseline.File, serve server, cases ...*testcase.Case) (answers *baseline.File, differences []reports.Difference) {
	synctest.Test(t, func(t *testing.T) {
		answers, differences = sendCasesTo(t, protected.Start(t, line), old, serve, cases...)
		time.Sleep(2 * time.Second) // for the delayed writes of a mutant
	})
	return answers, differences
}

func sendCasesTo(t *testing.T, target *fixtures.Target, old *baseline.File, serve server, cases ...*testcase.Case) (*baseline.File, []reports.Difference) {
	s := gateOf(target.Line)
	s.oracle.Baseline = old
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response { return serve(r, next) }
	}

	var differences []reports.Difference
	rec := engine.NewRecorder("", time.Now(), func(e reports.Event) {
		if strings.HasSuffix(e.Name, judge.ComparedEvent("")) {
			differences = append(differences, judge.Decode[reports.BaselineComparison](e).Differences...)
		}
	})
	NewWithT(t).Expect(s.record(t.Context(), target, cases, rec)).To(Succeed())
	return s.options.Answers, differences
}

// withLateWrites acknowledges the writes of a route, and carries them out later.
func withLateWrites(route *operations.Route, delay time.Duration) server {
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route != route {
			return next(r)
		}

		time.AfterFunc(delay, func() { next(r) })
		return success(r)
	}
}

var randomID = regexp.MustCompile(`[0-9a-f]{12}`)

// attemptOf returns a text that is the same for all requests of one attempt.
func attemptOf(r operations.Request) string {
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(randomID.FindAllString(r.Command(), -1)))), " ")
}

// ignoringKey takes each value of a part of the key for the first value that it has seen.
func ignoringKey(key string) server {
	var first sync.Map // a request, by the route, the field and the attempt
	return func(r operations.Request, next send.Transport) send.Response {
		r.Fields = maps.Clone(r.Fields)
		for name := range r.Fields {
			isOfKey := slices.Contains(r.Route.FixedFieldsWith("{"+key+"}"), name) || slices.ContainsFunc(r.Route.Parameters, func(p string) bool {
				return r.Route.NameOf(p) == name && (p == key || strings.Contains(r.Route.Area.Parameters[p].OrdinaryValue(), "{"+key+"}"))
			})
			if isOfKey {
				earlier, _ := first.LoadOrStore(r.Route.ID()+name+attemptOf(r), r)
				r.Fields[name] = earlier.(operations.Request).Fields[name]
			}
		}
		return next(r)
	}
}

// restoringContent gives a new item the content of the item that had its name before.
func restoringContent(creation *operations.Route) server {
	var first sync.Map // a request, by the attempt
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route != creation {
			return next(r)
		}

		earlier, _ := first.LoadOrStore(attemptOf(r), r)
		return next(earlier.(operations.Request))
	}
}

// withoutLaterPages answers each page but the first as a page beyond the end.
func withoutLaterPages(c *testcase.Case) server {
	number, _, _ := c.Route.PageKeys()
	beyond := c.Route.Request(operations.Variables{number: "99"}).Fields["pageNo"]

	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route == c.Route && r.FieldsIn("")["pageNo"] != "1" {
			r.Fields = maps.Clone(r.Fields)
			r.Fields["pageNo"] = beyond
		}
		return next(r)
	}
}

func withoutEffect(route *operations.Route) server {
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Operation != route.Operation {
			return next(r)
		}
		return success(r)
	}
}

// breaking returns a server that breaks the property of a case.
func breaking(c *testcase.Case) server {
	writes := lists.Filter(c.Reads, testcase.Step.IsWrite)

	switch c.Property {
	case testcase.AtOnce:
		return withLateWrites(c.Route, 200*time.Millisecond)
	case testcase.Apart:
		_, key, _ := strings.Cut(strings.TrimSuffix(c.Name, ")"), ", another ")
		return ignoringKey(key)
	case testcase.Pages:
		return withoutLaterPages(c)
	case testcase.NoRemains:
		if creation := writes[0]; creation.With["content"]+creation.With["weight"]+creation.With["protectThreshold"] != "" {
			return restoringContent(creation.Route)
		}
		return withoutEffect(c.Route)
	}
	return withoutEffect(c.Route)
}

// showsBroken leaves out the effect of a mutant on the acknowledgement.
func showsBroken(p testcase.Property, differences []reports.Difference) bool {
	return slices.ContainsFunc(differences, func(d reports.Difference) bool {
		isOfRead := d.Answer.Step > 0 || d.Answer.IsBlocked || p == testcase.Pages || p == testcase.Apart
		return isOfRead && (p != testcase.AtOnce || d.Answer.Part == changes.PartDelay) && strings.Contains(d.Case, string(p))
	})
}

// TestEachBrokenPropertyIsNoticed breaks each property for each kind of item. Some of its cases must then differ.
func TestEachBrokenPropertyIsNoticed(t *testing.T) {
	testenv.Repetitive(t)
	const line = "3.2"

	for _, p := range slices.Concat(testcase.PropertiesOfItems, []testcase.Property{testcase.Pages}) {
		byCheck := lists.GroupBy(propertyCases(line, p), (*testcase.Case).Check)

		for _, cases := range testenv.Some(t, byCheck, 2) {
			t.Run(cases[0].Check(), func(t *testing.T) {
				old, _ := sendCases(t, line, nil, passOn, cases...)
				_, differences := sendCases(t, line, old, passOn, cases...)
				NewWithT(t).Expect(differences).To(BeEmpty(), "an unchanged server")

				isNoticed := func(c *testcase.Case) bool {
					_, differences := sendCases(t, line, old, breaking(c), c)
					return showsBroken(p, differences)
				}
				NewWithT(t).Expect(slices.ContainsFunc(cases, isNoticed)).To(BeTrue(), "a server that breaks the property")
			})
		}
	}
}

func TestPropertyThatTheOldBuildLacksFailsNothing(t *testing.T) {
	g := NewWithT(t)
	c := propertyCases("2.5", testcase.AtOnce)[0]
	lateWrites := withLateWrites(c.Route, 200*time.Millisecond)

	old, _ := sendCases(t, "2.5", nil, lateWrites, c)
	_, differences := sendCases(t, "2.5", old, lateWrites, c)
	g.Expect(differences).To(BeEmpty())

	_, differences = sendCases(t, "2.5", old, passOn, c)
	g.Expect(differences).NotTo(ContainElement(HaveField("Answer.Part", changes.PartDelay)), "a build that has become quicker")
}

// longDelay is longer than the pauses of a main run, and within the limit of the catalogue.
const longDelay = 1500 * time.Millisecond

func TestLongDelayBreaksOnlyThePropertyAtOnce(t *testing.T) {
	g := NewWithT(t)
	const line = "2.5"
	byCheck := gateOf(line).properties()

	atOnce := byCheck["config.sweep.at-once.configuration"][0]
	lateWrites := withLateWrites(atOnce.Route, longDelay)
	old, _ := sendCases(t, line, nil, passOn, atOnce)
	_, differences := sendCases(t, line, old, lateWrites, atOnce)
	g.Expect(differences).To(ContainElement(HaveField("Answer.Part", changes.PartDelay)))

	lifeCycle := byCheck["config.sweep.life-cycle.configuration"][0]
	readsWith := func(serve server) (reads []baseline.Answer) {
		s := gateOf(line)
		s.intercept = func(next send.Transport) send.Transport {
			return func(r operations.Request) send.Response { return serve(r, next) }
		}

		synctest.Test(t, func(t *testing.T) {
			repeated := observe(t, s, protected.Start(t, line), []*testcase.Case{lifeCycle}, send.LongWaits)
			reads = lists.Filter(repeated[lifeCycle].Whole.Reads, func(a baseline.Answer) bool { return strings.HasPrefix(a.Route, "get-config.") })
		})
		return reads
	}
	g.Expect(readsWith(lateWrites)).To(And(Not(BeEmpty()), Equal(readsWith(passOn))))
}

func TestEachReleaseDeletesATagReleaseInItsOwnWay(t *testing.T) {
	for line, tag := range map[string]string{"1.4": "", "2.2": "", "2.5": "tag_blue", "3.2": "tag_blue"} {
		var tags []string
		for _, p := range testcase.PropertiesOfItems {
			for _, c := range propertyCases(line, p) {
				for _, s := range lists.Filter(c.Requests(), func(s testcase.Step) bool { return s.Route.Name == "delete-tagged" }) {
					tags = append(tags, s.With["tag"])
				}
			}
		}
		NewWithT(t).Expect(tags).To(HaveEach(tag), line)
	}
}

func TestWhatADeletionLeavesInAnotherAreaIsNoticed(t *testing.T) {
	g := NewWithT(t)
	cases := gateOf("2.5").properties()["naming.sweep.no-remains.service"][:1]
	publish := operations.Find("publish.v1-client")[0]

	old, _ := sendCases(t, "2.5", nil, passOn, cases...)
	_, differences := sendCases(t, "2.5", old, func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name == "delete-service" {
			next(publish.Request(operations.Variables{"namespace": r.FieldsIn("")["namespaceId"], "id": "0"}))
		}
		return next(r)
	}, cases...)

	g.Expect(differences).To(ContainElement(HaveField("Cause", "list-configs lists other entries")))
}

func TestWatchWithoutAMatchKeepsItsLastPush(t *testing.T) {
	for _, check := range []string{"naming.sweep.harmful.watch-services-grpc", "config.sweep.harmful.watch-configs-grpc"} {
		cases := lists.Filter(gateOf("3.2").casesOf(check), func(c *testcase.Case) bool { return c.Form == testcase.UntilPush })
		old, _ := sendCases(t, "3.2", nil, passOn, cases...)

		// A server ends only the first synchronization with that push.
		_, differences := sendCases(t, "3.2", old, func(r operations.Request, next send.Transport) send.Response {
			r.Fields = maps.Clone(r.Fields)
			delete(r.Fields, "initializing")
			return next(r)
		}, cases...)
		NewWithT(t).Expect(differences).To(ConsistOf(HaveField("Detail", "followed by "+wire.FuzzyFinish+" was true, and is false")), check)
	}
}

func TestPropertiesWriteOnlyToStorageThatEndsWithTheRun(t *testing.T) {
	g := NewWithT(t)
	for _, line := range release.Lines() {
		s := gateOf(line)
		s.deployment.HasOwnStorage = false
		s.deployment.IsStarted = true

		g.Expect(s.properties()).NotTo(BeEmpty())
		for _, c := range slices.Concat(slices.Collect(maps.Values(s.properties()))...) {
			g.Expect(s.deployment.ObstacleTo(c)).To(Equal(testcase.NoOwnStorage), "line %s, %s", line, c.ID())
		}
	}
}

func TestEachTypeOfItemHasItsProperties(t *testing.T) {
	// A user costs a hash in each try, and the read of a lock takes that lock.
	lacking := []string{"auth.sweep.at-once.user", "ops.sweep.at-once.lock"}

	s := gateOf("3.2")
	for _, a := range s.areasOfItems() {
		for _, item := range a.ItemTypes {
			for _, p := range testcase.PropertiesOfItems {
				check := p.CheckOf(a, item)
				NewWithT(t).Expect(len(s.properties()[check]) == 0).To(Equal(slices.Contains(lacking, check)), check)
			}
		}
	}
}
