package sweep

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// inputsRun is a run of the generated values for configurations.
type inputsRun struct {
	answers  *baseline.File
	changed  []string
	restarts int
}

// sendInputs lets each restart lose the configurations whose names have a part, unless that is empty.
func sendInputs(t *testing.T, old *baseline.File, lostPart string) (run inputsRun) {
	run.answers = baseline.New()
	s := fullSweep("2.5")
	s.options.Answers = run.answers
	s.oracle.Baseline = old
	s.deployment.HasOwnStorage = true

	var firstSeen sync.Map // the number of restarts, by name
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response {
			name := r.FieldsIn("")["dataId"]
			restarts, _ := firstSeen.LoadOrStore(name, run.restarts)

			answer := next(r)
			if lostPart != "" && strings.Contains(name, lostPart) && r.Route.Name == "get-config" && restarts != run.restarts {
				answer.Status = http.StatusGone
			}
			return answer
		}
	}

	synctest.Test(t, func(t *testing.T) {
		target := protected.Start(t, "2.5")
		target.Restart = func(context.Context) error {
			run.restarts++
			return nil
		}

		rec := engine.NewRecorder("", time.Now(), func(e reports.Event) {
			if strings.HasSuffix(e.Name, judge.ComparedEvent("")) {
				for _, d := range judge.Decode[reports.BaselineComparison](e).Differences {
					run.changed = append(run.changed, d.Case)
					NewWithT(t).Expect(d.Requests).To(ContainElement(ContainSubstring("Restart the server")))
				}
			}
		})

		cases := slices.Concat(s.casesOf("config.sweep.inputs.publish"), s.casesOf("naming.sweep.inputs.deregister"))
		cases = slices.DeleteFunc(cases, func(c *testcase.Case) bool { return c.Route.API != "v1" })
		NewWithT(t).Expect(s.newRun(target).RecordInputs(t.Context(), cases, rec)).To(Succeed())
	})
	return run
}

func TestWhatWasStoredIsReadBackAfterARestart(t *testing.T) {
	g := NewWithT(t)
	old := sendInputs(t, nil, "")
	g.Expect(old.restarts).To(Equal(1))

	for lostPart, want := range map[string][]string{
		"":         nil,
		"::":       {"publish.v1-client with the separator :: in dataId, and a restart"},
		"tck-same": {"deregister.v1-client beside other kinds of items with its name, and a restart"},
	} {
		run := sendInputs(t, old.answers, lostPart)
		g.Expect(run.changed).To(Equal(want))
		g.Expect(run.restarts).To(Equal(1 + len(want)))
	}
}

func TestGeneratedValuesNeedStorageThatEndsWithTheRun(t *testing.T) {
	for _, line := range release.Lines() {
		d := testcase.Deployment{Line: testcase.NewLine(line), HasConsole: true, MayLeaveData: true, IsStarted: true}
		cases := d.Line.InputCases()
		NewWithT(t).Expect(cases).NotTo(BeEmpty())

		for _, c := range cases {
			if reason := d.ObstacleTo(c); reason != testcase.NoOwnStorage {
				t.Fatalf("line %s, %s: expected no case for the user's storage, found the reason %q", line, c.ID(), reason)
			}
		}
	}
}

type server = func(operations.Request, send.Transport) send.Response

func passOn(r operations.Request, next send.Transport) send.Response { return next(r) }

// withOneBlankUser accepts only the first user with a blank name, as Nacos does with Derby.
func withOneBlankUser() server {
	var exists atomic.Bool
	return func(r operations.Request, next send.Transport) (answer send.Response) {
		if r.Route.Name != "create-user" || strings.TrimSpace(r.FieldsIn("")["username"]) != "" {
			return next(r)
		}

		answer.Status = http.StatusOK
		existed := exists.Swap(true)
		if existed {
			answer.Status = http.StatusBadRequest
		}
		return answer
	}
}

// spoiledByBlankService fails the search in all namespaces after a read with a blank name.
func spoiledByBlankService() server {
	var isSpoiled atomic.Bool
	return func(r operations.Request, next send.Transport) send.Response {
		fields := r.FieldsIn("")
		if r.Route.Name == "get-service" && fields["serviceName"] == "" {
			isSpoiled.Store(true)
		}

		searchesAll := r.Route.Name == "search-services" && strings.TrimSpace(fields["namespaceId"]) == ""
		if searchesAll {
			time.Sleep(time.Second)
		}

		answer := next(r)
		if searchesAll && isSpoiled.Load() {
			answer.Status = http.StatusBadRequest
		}
		return answer
	}
}

// withoutListeners gives its first lists of listeners no entry, after a time.
func withoutListeners(after time.Duration) server {
	var seen sync.Map
	return func(r operations.Request, next send.Transport) send.Response {
		answer := next(r)
		_, isRepeated := seen.LoadOrStore(r.Command(), true)
		if r.Route.Name == "list-listeners" && answer.Status == http.StatusOK && !isRepeated {
			time.Sleep(after)
			answer.Body = `{"collectStatus":200,"lisentersGroupkeyStatus":{}}`
		}
		return answer
	}
}

func TestAnUnchangedServerHasNoSuspects(t *testing.T) {
	for name, test := range map[string]struct {
		old, now   server
		checks     string
		hasSuspect bool
	}{
		"a shared blank user":          {withOneBlankUser(), withOneBlankUser(), "auth.sweep.harmful.create-user-v1", false},
		"a blank service":              {passOn, spoiledByBlankService(), "naming.sweep.get-service.v1 naming.sweep.search-services.v1", false},
		"a timeout within the server":  {passOn, withoutListeners(time.Second), "config.sweep.list-listeners.v1", false},
		"a quick list that lacks data": {passOn, withoutListeners(0), "config.sweep.list-listeners.v1", true},
	} {
		old, _ := keep(t, nil, test.old, strings.Fields(test.checks)...)
		_, differences := keep(t, old, test.now, strings.Fields(test.checks)...)

		if len(old.Cases) == 0 || (len(differences) > 0) != test.hasSuspect {
			t.Errorf("%s: expected suspects to be %t, found %d in %d cases", name, test.hasSuspect, len(differences), len(old.Cases))
		}
	}
}
