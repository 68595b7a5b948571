package sweep

import (
	"net/http"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/protected"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// runAgainst runs the cases of the mutant with a baseline, which may be nil. It returns the run, and the baseline that the run leaves.
func (m mutant) runAgainst(t *testing.T, old *baseline.File, accepted []reports.Acceptance) (*reports.Run, *baseline.File) {
	s := fullSweep("2.5")
	s.options.Answers = baseline.New()
	s.oracle.Baseline = old
	s.intercept = m.intercept
	check := s.newCheck(m.cases[0])

	log := &reports.Log{Ends: []reports.TimelineEnd{{Timeline: check.Scenarios[0], Outcome: reports.OutcomeRecorded}}, End: &reports.End{}}
	synctest.Test(t, func(t *testing.T) {
		rec := engine.NewRecorder(check.Scenarios[0], time.Now(), func(e reports.Event) { log.Append(e) })
		if err := s.record(t.Context(), protected.Start(t, "2.5"), m.cases, rec); err != nil {
			t.Fatal(err)
		}
	})

	s.options.Answers.Errors = append([]baseline.Error{}, ErrorsIn(log.Events)...)
	s.options.Answers.Errors = slices.DeleteFunc(s.options.Answers.Errors, func(e baseline.Error) bool { return e.Change != "" }) // no suspect is cleared here
	if old != nil {
		log.Header.Baseline = &reports.Baseline{Verdicts: old.Verdicts, Symptoms: old.Symptoms, Accepted: accepted}
		log.End.Errors = &reports.BaselineComparison{Differences: old.NewErrors(s.options.Answers.Errors, old.Errors, reports.Tool{}, nil)}
	}

	log = engine.EvaluateLog([]engine.Check{check}, log, engine.LatenessPolicy{})
	s.options.Answers.Verdicts[check.ID] = log.Results[0].Verdict
	s.options.Answers.Symptoms = map[string][]reports.Symptom{check.ID: log.Results[0].Observed()}
	return decision.Assemble(log), s.options.Answers
}

func (m mutant) expectExit(t *testing.T, exit int, old *baseline.File, accepted []reports.Acceptance) {
	t.Helper()
	if run, _ := m.runAgainst(t, old, accepted); run.Exit != exit {
		t.Errorf("%s: expected the exit code %d, found %d: %s; accepted: %v", m.name, exit, run.Exit, run.Checks[0].Reason, accepted)
	}
}

// acceptAll returns the entries of the file that --write-expectations writes.
func acceptAll(t *testing.T, run *reports.Run) []reports.Acceptance {
	file := filepath.Join(t.TempDir(), "known.yaml")
	if err := fixtures.ExpectationsFrom(run, nil).Write(file); err != nil {
		t.Fatal(err)
	}
	return must(fixtures.LoadExpectations(file)).Acceptances()
}

func healthy(cases []*testcase.Case) mutant {
	return mutant{"no defect", cases, func(r operations.Request, next send.Transport) send.Response { return next(r) }}
}

// worseningMutants returns pairs of defects at one place: two values of a property, or a refused write and a lost write.
func worseningMutants(ordinary *testcase.Case) (pairs [][2]mutant) {
	cases := []*testcase.Case{ordinary}
	if all := mutantsOfRequests(cases, func(string) bool { return false }); len(all) == 2 && ordinary.Route.Name != "renew" {
		pairs = append(pairs, [2]mutant(all))
	}

	for _, name := range propertiesOf(standardOf("2.5"), ordinary) {
		// Without its name, an entry counts as the data of others, which a baseline does not keep.
		isOnlyName := slices.Contains([]string{"describe-service.v1 serviceName", "list-users.v1 username"}, ordinary.Route.ID()+" "+name)
		if !isOnlyName && ordinary.Route.Shows == nil && name != "files" && name != "accessToken" {
			pairs = append(pairs, [2]mutant{
				editProperty(cases, "changes", name, func(object map[string]any) { object[name] = "new: 'a' #\n" }),
				editProperty(cases, "garbles", name, func(object map[string]any) { object[name] = -7 }),
			})
		}
	}
	return pairs
}

func TestAnExcusedMutantPassesAndAWorseMutantFails(t *testing.T) {
	testenv.Repetitive(t)
	var pairs [][2]mutant
	for _, ordinary := range standardOf("2.5").Ordinary {
		pairs = append(pairs, worseningMutants(ordinary)...)
	}

	for _, pair := range sampleOf(testenv.Sample(t), pairs, 2) {
		excused, worse := pair[0], pair[1]
		_, good := healthy(excused.cases).runAgainst(t, nil, nil)
		changed, bad := excused.runAgainst(t, good, nil)

		accepted := acceptAll(t, changed)
		excused.expectExit(t, reports.ExitExpected, good, accepted)
		worse.expectExit(t, reports.ExitFailed, good, accepted)

		excused.expectExit(t, reports.ExitExpected, bad, nil)
		worse.expectExit(t, reports.ExitFailed, bad, nil)
	}
}

// sometimes returns the mutant with another answer to every nth request.
func (m mutant) sometimes(n int32, answer func(operations.Request) send.Response) mutant {
	var count atomic.Int32
	return mutant{m.name + ", and a rare defect", m.cases, func(r operations.Request, next send.Transport) send.Response {
		if count.Add(1)%n == 0 {
			return answer(r)
		}
		return m.serve(r, next)
	}}
}

func TestARefusalInTheBaselineExcusesNoOtherFailure(t *testing.T) {
	testenv.Repetitive(t)
	cases := standardOf("2.5").ByCheck["naming.sweep.update-service.v1"]
	refusing := mutant{"a refusal", cases, func(r operations.Request, next send.Transport) send.Response {
		if r.FieldsIn("")["protectThreshold"] == "1" {
			return withStatus(http.StatusBadRequest)
		}
		return next(r)
	}}
	drop := func(operations.Request) send.Response { return send.Failed(http.ErrAbortHandler) }

	first, bad := refusing.runAgainst(t, nil, nil)
	if first.Exit != reports.ExitFailed {
		t.Fatalf("expected a failure, found the exit code %d", first.Exit)
	}
	refusing.sometimes(int32(len(cases)), drop).expectExit(t, reports.ExitExpected, bad, nil)
	refusing.sometimes(5, drop).expectExit(t, reports.ExitFailed, bad, nil)
	refusing.sometimes(3, success).expectExit(t, reports.ExitFailed, bad, nil)
}

func TestWritesThatAreLostInCasesWithoutARecordingFail(t *testing.T) {
	testenv.Repetitive(t)
	m := healthy(slices.Clone(standardOf("2.5").Unjudged()["naming.sweep.update-service.v1"]))
	_, good := m.runAgainst(t, nil, nil)

	var count atomic.Int32
	losing := mutant{"each first write is lost", m.cases, func(r operations.Request, next send.Transport) send.Response {
		if int(count.Add(1)) <= len(m.cases) {
			return success(r)
		}
		return next(r)
	}}
	losing.expectExit(t, reports.ExitFailed, good, nil)
}

func TestAnAcceptedStatusHoldsTheEffect(t *testing.T) {
	cases := standardOf("2.5").ByCheck["naming.sweep.update-service.v1"][:1]
	refusing := mutant{"a refusal", cases, func(operations.Request, send.Transport) send.Response { return withStatus(http.StatusConflict) }}
	writing := mutant{"a refusal with an effect", cases, func(r operations.Request, next send.Transport) send.Response {
		next(r)
		return withStatus(http.StatusConflict)
	}}

	_, good := healthy(cases).runAgainst(t, nil, nil)
	changed, _ := refusing.runAgainst(t, good, nil)
	accepted := acceptAll(t, changed)
	writing.expectExit(t, reports.ExitFailed, good, accepted)

	// An entry of release 0.6.0 accepts both defects, until it is renewed.
	broad := slices.Clone(accepted)
	broad[0].Value = ""
	writing.expectExit(t, reports.ExitExpected, good, broad)

	run, _ := refusing.runAgainst(t, good, broad)
	isWarning := func(s reports.Statement) bool { return s.Topic == reports.TopicBroadExcuses }
	if renewed := acceptAll(t, run); !slices.Equal(renewed, accepted) || !slices.ContainsFunc(run.Statements, isWarning) {
		t.Errorf("expected a warning and %v, found %v and %v", accepted, run.Statements, renewed)
	}
}

func TestARunThatWritesAFileSeesBothOrdersOfARace(t *testing.T) {
	testenv.Repetitive(t)
	race := standardOf("2.5").CasesByID()[`publish.v1-client 0 ms before "publish content=b"`]

	// The defect shows only if the rival has ended before the request begins. In virtual time, no race without a delay has that order.
	var rivalEnded atomic.Pointer[time.Time]
	garbles := mutant{"garbles the later write", []*testcase.Case{race}, func(r operations.Request, next send.Transport) send.Response {
		content := r.FieldsIn("")["content"]
		if ended := rivalEnded.Load(); content == "a" && ended != nil && time.Since(*ended) > 0 {
			r.Fields["content"] = r.Fields["dataId"]
		}
		if content == "b" {
			rivalEnded.Store(new(time.Now()))
		}
		return next(r)
	}}

	differs := func(m mutant, triesBothOrders bool) (differs bool) {
		rivalEnded.Store(nil)
		s := fullSweep("2.5")
		s.options.TriesBothOrders = triesBothOrders
		s.intercept = m.intercept

		synctest.Test(t, func(t *testing.T) {
			differs = observe(t, s, protected.Start(t, "2.5"), m.cases, send.BriefWaits)[race].Differs(race)
		})
		return differs
	}

	if !differs(garbles, true) || differs(garbles, false) || differs(healthy(garbles.cases), true) {
		t.Error("expected a difference only for the defect, and only with both orders")
	}
}
