package sweep

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// verdictWith runs one check against a reference server whose route has a fault.
func verdictWith(t *testing.T, subject judge.Subject, check string, serve func(operations.Request, send.Transport) send.Response) (result reports.Result) {
	options := fullSweep("2.5").options
	options.Subject = subject
	s := New(options)
	s.intercept = mutant{cases: s.standard.ByCheck[check], serve: serve}.intercept

	checks := s.Suite().Checks
	c := checks[slices.IndexFunc(checks, func(c engine.Check) bool { return c.ID == check })]

	synctest.Test(t, func(t *testing.T) {
		log := &reports.Log{Ends: []reports.TimelineEnd{{Timeline: c.Scenarios[0], Outcome: reports.OutcomeRecorded}}}
		rec := engine.NewRecorder(c.Scenarios[0], time.Now(), func(e reports.Event) { log.Append(e) })
		if err := s.record(t.Context(), protected.Start(t, "2.5"), s.standard.ByCheck[check], rec); err != nil {
			t.Fatal(err)
		}
		result = engine.Evaluate([]engine.Check{c}, log, engine.LatenessPolicy{})[0]
	})
	return result
}

func withStatus(status int) send.Response {
	return send.Response{Answer: api.Answer{Status: status, Body: "no"}}
}

func TestWhichFaultsFailWhichBuilds(t *testing.T) {
	const update = "naming.sweep.update-service.v1"
	dropOne := func() func(operations.Request, send.Transport) send.Response {
		var count atomic.Int32
		return func(r operations.Request, next send.Transport) send.Response {
			if len(r.FieldsIn("")) == 5 && r.FieldsIn("")["protectThreshold"] == "1" && count.Add(1) == 1 {
				return success(r)
			}
			return next(r)
		}
	}

	for name, test := range map[string]struct {
		check string
		// serve returns the fault for one run.
		serve func() func(operations.Request, send.Transport) send.Response
		// says is a part of the reason. A SNAPSHOT gets only a warning if the fault may be intended.
		says          string
		mayBeIntended bool
	}{
		"one write is lost": {check: update, serve: dropOne, says: "the same write has worked later"},
		"all writes are lost": {check: update, says: "afterwards", serve: always(func(r operations.Request, _ send.Transport) send.Response {
			return success(r)
		})},
		"a client error is a server error": {check: update, says: "the status is 500", serve: always(func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			if answer.Status == http.StatusBadRequest {
				return withStatus(http.StatusInternalServerError)
			}
			return answer
		})},
		"a refused write has an effect": {check: update, says: "later reads show a change", serve: always(func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			if strings.Contains(r.FieldsIn("")["metadata"], "zone=b") {
				return withStatus(http.StatusBadRequest)
			}
			return answer
		})},
		"a read finds nothing": {check: "config.sweep.get-beta.v1", mayBeIntended: true, says: "it shows nothing", serve: always(func(operations.Request, send.Transport) send.Response {
			return send.Response{Answer: api.Answer{Status: http.StatusOK, Body: `{"code":200,"data":null}`}}
		})},
		"a read finds what does not exist": {check: "config.sweep.get-beta.v1", mayBeIntended: true, says: "it shows the item", serve: always(func(r operations.Request, next send.Transport) send.Response {
			answer := next(r)
			answer.Body = strings.Replace(answer.Body, `"data":null`, `"data":{"content":"beta"}`, 1)
			return answer
		})},
		"a valid value is refused": {check: update, mayBeIntended: true, says: "on Nacos it is accepted", serve: always(func(r operations.Request, next send.Transport) send.Response {
			if r.FieldsIn("")["protectThreshold"] == "1" {
				return withStatus(http.StatusBadRequest)
			}
			return next(r)
		})},
	} {
		t.Run(name, func(t *testing.T) {
			onRelease := verdictWith(t, judge.Subject{Release: "2.5.1"}, test.check, test.serve())
			if onRelease.Verdict != reports.Fail || !strings.Contains(onRelease.Reason, test.says) {
				t.Errorf("expected a failure with %q, found %s: %s", test.says, onRelease.Verdict, onRelease.Reason)
			}

			onSnapshot := verdictWith(t, judge.Subject{Release: "2.5.1", MayDiffer: true}, test.check, test.serve())
			isWarning := onSnapshot.Verdict == reports.Pass && onSnapshot.Code == judge.MayBeIntended
			if isWarning != test.mayBeIntended || (!isWarning && onSnapshot.Verdict != reports.Fail) {
				t.Errorf("SNAPSHOT: expected only a warning: %t, found %s: %s", test.mayBeIntended, onSnapshot.Verdict, onSnapshot.Reason)
			}
		})
	}
}

func always(serve func(operations.Request, send.Transport) send.Response) func() func(operations.Request, send.Transport) send.Response {
	return func() func(operations.Request, send.Transport) send.Response { return serve }
}

func TestLateWriteIsNoLoss(t *testing.T) {
	var count atomic.Int32
	result := verdictWith(t, judge.Subject{Release: "2.5.1"}, "naming.sweep.update-service.v1", func(r operations.Request, next send.Transport) send.Response {
		if r.FieldsIn("")["protectThreshold"] == "1" && count.Add(1) == 1 {
			time.AfterFunc(2*time.Second, func() { next(r) })
			return success(r)
		}
		return next(r)
	})

	if result.Verdict != reports.Pass {
		t.Errorf("expected a pass, found %s: %s", result.Verdict, result.Reason)
	}
}

func TestSlowReadsMeetTheirInstancesOnAServerThatIgnoresLongTimeouts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target := protected.Start(t, "2.5")
		answersAfter := func(delay time.Duration) map[string]baseline.Attempt {
			s := fullSweep("2.5")
			s.options.Answers = baseline.New()
			s.intercept = func(next send.Transport) send.Transport {
				return func(r operations.Request) send.Response {
					if strings.Contains(r.FieldsIn("")["metadata"], "preserved.") {
						r.Fields = maps.Clone(r.Fields)
						delete(r.Fields, "metadata")
					}
					if !r.Route.IsWrite() {
						time.Sleep(delay)
					}
					return next(r)
				}
			}

			isOther := func(c *testcase.Case) bool { return c.Input != testcase.Variation || c.Expects == testcase.SameWording }
			answers := map[string]baseline.Attempt{}
			for c, a := range observe(t, s, target, slices.DeleteFunc(s.casesOf("naming.sweep.list-cluster.v1"), isOther), send.BriefWaits) {
				if a.Discarded == send.Usable { // a run repeats the others
					answers[c.ID()] = a.Whole
				}
			}
			return answers
		}

		quick, slow := answersAfter(0), answersAfter(time.Second)
		for id, answer := range slow {
			if body := string(answer.Answer.Body); len(body) != len(quick[id].Answer.Body) && !answer.Answer.IsPage {
				t.Errorf("%s: expected %s, found %s", id, quick[id].Answer.Body, body)
			}
		}
	})
}

func TestAnErrorCountsUnlessItsInstanceMayHaveExpired(t *testing.T) {
	const late = 15 * time.Second
	missingInstance := withStatus(http.StatusInternalServerError) // as r-nacos 0.8.5 answers

	for name, test := range map[string]struct {
		check  string
		delay  time.Duration
		answer send.Response
		counts bool
	}{
		"in time":         {"naming.sweep.update.v1", 0, missingInstance, true},
		"late":            {"naming.sweep.update.v1", late, missingInstance, false},
		"late, no answer": {"naming.sweep.update.v1", late, send.Response{}, true},
		"late, a service": {"naming.sweep.update-service.v1", late, missingInstance, true},
	} {
		t.Run(name, func(t *testing.T) {
			found := errorsAfterSlowWrite(t, test.check, test.delay, test.answer)
			if len(found) != 1 || found[0].MayComeFromSlowness() == test.counts {
				t.Errorf("expected one error that counts: %t, found %+v", test.counts, found)
			}
		})
	}
}

// errorsAfterSlowWrite delays the first write of an ordinary case, as the queue of a busy run does. The next request gets an answer.
func errorsAfterSlowWrite(t *testing.T, check string, delay time.Duration, answer send.Response) []baseline.Error {
	s := fullSweep("2.5")
	s.options.Answers = baseline.New()
	ordinary := s.casesOf(check)[0]

	var writes atomic.Int32
	var isNext atomic.Bool
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response {
			if r.Route == ordinary.Route && writes.Add(1) == 1 {
				time.Sleep(delay)
				isNext.Store(true)
			}
			if !r.Route.IsWrite() && isNext.Swap(false) {
				return answer
			}
			return next(r)
		}
	}

	var events []reports.Event
	synctest.Test(t, func(t *testing.T) {
		rec := engine.NewRecorder("", time.Now(), func(e reports.Event) { events = append(events, e) })
		if err := s.record(t.Context(), protected.Start(t, "2.5"), []*testcase.Case{ordinary}, rec); err != nil {
			t.Fatal(err)
		}
	})
	return slices.DeleteFunc(ErrorsIn(events), func(e baseline.Error) bool { return e.Kind == baseline.WrongData })
}
