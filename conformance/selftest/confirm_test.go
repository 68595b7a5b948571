package selftest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
)

// fault is a defect of a route. isMet reports whether a request would show it, and serve returns false to pass that request on.
type fault struct {
	check string
	isMet func(server *fixtures.Target, r *http.Request) bool
	serve func(server *fixtures.Target, w http.ResponseWriter, r *http.Request) bool
}

const readCheck, scenarioCheck = "config.sweep.get-config.v1-client", "config.search-pages"

func readsExistingConfig(server *fixtures.Target, r *http.Request) bool {
	if !isRoute(r, "GET /v1/cs/configs") || r.URL.Query().Has("search") || r.URL.Query().Has("show") {
		return false
	}
	read := wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/cs/configs", Query: r.URL.Query()}
	return server.HTTPOptions().Send(r.Context(), read, time.Second).Status == http.StatusOK
}

func readAnswers(status int, body string) fault {
	return fault{readCheck, readsExistingConfig, func(_ *fixtures.Target, w http.ResponseWriter, _ *http.Request) bool {
		w.WriteHeader(status)
		io.WriteString(w, body)
		return true
	}}
}

var (
	garbage     = readAnswers(http.StatusOK, "garbage")
	refusedRead = readAnswers(http.StatusConflict, "no")

	openPublication = fault{
		"auth.sweep.callers.publish-v1-client",
		func(_ *fixtures.Target, r *http.Request) bool {
			isAdministrator := r.Header.Get("Accesstoken") != "" || r.Header.Get("Authorization") != ""
			token := r.URL.Query().Get("accessToken")
			return isRoute(r, "POST /v1/cs/configs") && !isAdministrator && (token == "" || token == "forged")
		},
		func(server *fixtures.Target, _ http.ResponseWriter, r *http.Request) bool {
			r.URL.RawQuery = strings.ReplaceAll(r.URL.RawQuery, "accessToken=", "unused=")
			server.Credentials.SignHTTP(r, "")
			return false
		},
	}
	wrongPage = fault{
		scenarioCheck,
		func(_ *fixtures.Target, r *http.Request) bool { return r.URL.Query().Get("pageNo") == "2" },
		func(_ *fixtures.Target, _ http.ResponseWriter, r *http.Request) bool {
			r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "pageNo=2", "pageNo=1", 1)
			return false
		},
	}
	slowPublication = fault{
		readCheck,
		func(_ *fixtures.Target, r *http.Request) bool { return isRoute(r, "POST /v1/cs/configs") },
		func(*fixtures.Target, http.ResponseWriter, *http.Request) bool {
			time.Sleep(3200 * time.Millisecond)
			return false
		},
	}
)

// faultyBuild is a reference server with a fault in every nth request that can show it. The zero value has no fault.
type faultyBuild struct {
	fault fault
	every int64
	// faultyStarts and workingStarts limit the starts that have the fault, and the starts that succeed. 0 is no limit.
	faultyStarts, workingStarts int

	starts        int
	requests, met atomic.Int64
}

func (b *faultyBuild) starter(t *testing.T, check string) conformance.Build {
	return func(ctx context.Context) (fixtures.Source, error) {
		b.starts++
		if b.workingStarts != 0 && b.starts > b.workingStarts {
			return nil, errors.New("the port is in use")
		}

		source := startInMemory(t, line)
		server := source.Target()
		if strings.HasPrefix(check, "auth.") {
			var err error
			server, _, err = source.(fixtures.AuthenticationSource).StartWithAuthentication(ctx, 0)
			NewWithT(t).Expect(err).To(Succeed())
		}

		hasFault := b.every > 0 && (b.faultyStarts == 0 || b.starts <= b.faultyStarts)
		target := behindFilter(t, *server, func(w http.ResponseWriter, r *http.Request) bool {
			isUncounted := b.every > 1 && strings.Contains(r.URL.RawQuery, "tck-ways") // so the same cases meet the fault, whatever ways a run tries
			if !hasFault || isUncounted || !b.fault.isMet(server, r) || (b.requests.Add(1)-1)%b.every != 0 {
				return false
			}
			b.met.Add(1)
			return b.fault.serve(server, w, r)
		})
		return fixtures.NewRemote(&target), nil
	}
}

// gate tests the build. The baseline and the old build may be nil.
func (b *faultyBuild) gate(t *testing.T, check string, baseline *conformance.Baseline, old *faultyBuild) (run *reports.Run, kept *conformance.Baseline) {
	kept = conformance.NewBaseline()
	synctest.Test(t, func(t *testing.T) {
		o := conformance.Options{Sweep: true, Header: reports.Header{Line: line}, Keep: kept, Baseline: baseline, Fresh: b.starter(t, check)}
		o.Select = []string{check}
		o.Tiers = []string{"core", "complete"}
		o.Source, _ = o.Fresh(t.Context())
		if old != nil {
			o.Base = old.starter(t, check)
		}
		run = decision.Assemble(record(t, o))
	})
	return run, writeAndRead(t, kept, t.TempDir())
}

func TestASuspectCountsOnlyIfItIsConfirmed(t *testing.T) {
	testenv.Repetitive(t)
	for _, f := range []fault{refusedRead, wrongPage} {
		_, baseline := new(faultyBuild).gate(t, f.check, nil, nil)
		always := func() *faultyBuild { return &faultyBuild{fault: f, every: 1} }

		for name, test := range map[string]struct {
			build, old *faultyBuild
			decision   reports.Decision
			exit       int
		}{
			"the new build has it":         {always(), &faultyBuild{}, reports.DecisionFailed, reports.ExitFailed},
			"the same without a base":      {always(), nil, reports.DecisionFailed, reports.ExitFailed},
			"both builds have it":          {always(), always(), reports.DecisionKnown, reports.ExitExpected},
			"one start has it":             {&faultyBuild{fault: f, every: 1, faultyStarts: 1}, nil, reports.DecisionFlaky, reports.ExitExpected},
			"the new build starts once":    {&faultyBuild{fault: f, every: 1, workingStarts: 1}, nil, reports.DecisionUndecided, reports.ExitInconclusive},
			"the old build does not start": {always(), &faultyBuild{workingStarts: -1}, reports.DecisionUndecided, reports.ExitInconclusive},
		} {
			t.Run(f.check+": "+name, func(t *testing.T) {
				run, next := test.build.gate(t, f.check, baseline, test.old)
				expectExit(t, run, test.exit)
				NewWithT(t).Expect(run.Suspects).To(HaveEach(HaveField("Decision", test.decision)))

				if test.decision == reports.DecisionFlaky { // the accident is not part of the next baseline
					run, _ = always().gate(t, f.check, next, nil)
					expectExit(t, run, reports.ExitFailed)
				}
			})
		}
	}
}

func TestARunRepeatsOnlyWhatItNeeds(t *testing.T) {
	g := NewWithT(t)
	_, baseline := new(faultyBuild).gate(t, readCheck, nil, nil)

	var same, old faultyBuild
	run, _ := same.gate(t, readCheck, baseline, &old)
	expectExit(t, run, reports.ExitExpected)
	g.Expect([]int{same.starts, old.starts}).To(Equal([]int{1, 0}))

	changed := faultyBuild{fault: refusedRead, every: 1}
	run, _ = changed.gate(t, readCheck, baseline, &old)
	g.Expect([]int{changed.starts, old.starts}).To(Equal([]int{2, 1}))
	g.Expect(len(run.Suspects)).To(BeNumerically("<", len(run.FailingEntries()[0].Differences)))
}

func TestAnotherChangeOfTheOldBuildExcusesNothing(t *testing.T) {
	testenv.Repetitive(t)
	_, outdated := new(faultyBuild).gate(t, readCheck, nil, nil)

	build := faultyBuild{fault: garbage, every: 1}
	run, _ := build.gate(t, readCheck, outdated, &faultyBuild{fault: readAnswers(http.StatusOK, "other"), every: 1})
	expectExit(t, run, reports.ExitFailed)
}

func TestARouteThatRefusesRequestsInSeveralWaysOrOftenFails(t *testing.T) {
	testenv.Repetitive(t)
	_, good := new(faultyBuild).gate(t, readCheck, nil, nil)

	var answers atomic.Int64
	inTurn := fault{readCheck, readsExistingConfig, func(_ *fixtures.Target, w http.ResponseWriter, _ *http.Request) bool {
		w.WriteHeader([]int{http.StatusBadRequest, http.StatusConflict, http.StatusTooManyRequests}[answers.Add(1)%3])
		return true
	}}
	run, _ := (&faultyBuild{fault: inTurn, every: 1}).gate(t, readCheck, good, nil)
	expectExit(t, run, reports.ExitFailed)

	run, _ = (&faultyBuild{fault: refusedRead, every: 4}).gate(t, readCheck, good, &faultyBuild{})
	expectExit(t, run, reports.ExitFailed)
}

func TestAQuietRepetitionOfAScenarioClearsNoUnwrittenContent(t *testing.T) {
	testenv.Repetitive(t)
	const check = "config.published.v1"
	_, good := new(faultyBuild).gate(t, check, nil, nil)

	for exit, old := range map[int]*faultyBuild{
		reports.ExitFailed: {}, reports.ExitExpected: {fault: garbage, every: 1}, reports.ExitInconclusive: {workingStarts: -1},
	} {
		run, _ := (&faultyBuild{fault: garbage, every: 1, faultyStarts: 1}).gate(t, check, good, old)
		expectExit(t, run, exit)
	}
}

func TestARouteThatIsWrongNowAndThenFailsUnlessTheOldBuildIsToo(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	type row struct {
		fault fault
		every int64
	}
	rows := map[string]row{}
	for name, f := range map[string]fault{
		"open access": openPublication, "garbage": garbage,
		"stale": readAnswers(http.StatusOK, "old=0"), "missing": readAnswers(http.StatusNotFound, "config data not exist\n"),
	} {
		for _, every := range []int64{2, 4, 10} {
			rows[fmt.Sprint(name, " 1 in ", every)] = row{f, every}
		}
	}

	for name, row := range testenv.SomeNamed(t, rows, 1) {
		t.Run(name, func(t *testing.T) {
			check := row.fault.check
			faulty := func() *faultyBuild { return &faultyBuild{fault: row.fault, every: row.every} }
			_, good := new(faultyBuild).gate(t, check, nil, nil)

			for _, old := range []*faultyBuild{{}, nil} {
				run, _ := faulty().gate(t, check, good, old)
				expectExit(t, run, reports.ExitFailed)
			}

			underLoad := faulty()
			underLoad.faultyStarts = 1
			run, _ := underLoad.gate(t, check, good, &faultyBuild{})
			if underLoad.met.Load() >= 3 {
				expectExit(t, run, reports.ExitFailed)
			}

			_, bad := faulty().gate(t, check, nil, nil)
			for _, baseline := range []*conformance.Baseline{bad, good} {
				run, _ = faulty().gate(t, check, baseline, faulty())
				expectExit(t, run, reports.ExitExpected)
			}
		})
	}
}

func TestACaseThatTheBaselineLacksDoesNotPassByItself(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	// The baseline knows that the read has worked, so garbage in the trial of the ways would be a change by itself.
	inCases := garbage
	inCases.isMet = func(target *fixtures.Target, r *http.Request) bool {
		return !strings.Contains(r.URL.RawQuery, "tck-ways") && garbage.isMet(target, r)
	}
	broken := func() *faultyBuild { return &faultyBuild{fault: inCases, every: 1} }
	_, kept := (&faultyBuild{fault: slowPublication, every: 1}).gate(t, readCheck, nil, nil)

	for name, test := range map[string]struct {
		build, old *faultyBuild
		exit       int
	}{
		"it fits the recording":        {&faultyBuild{}, nil, reports.ExitExpected},
		"it contradicts the recording": {broken(), nil, reports.ExitInconclusive},
		"the old build is right":       {broken(), &faultyBuild{}, reports.ExitFailed},
		"the old build is wrong too":   {broken(), broken(), reports.ExitExpected},
	} {
		t.Run(name, func(t *testing.T) {
			run, _ := test.build.gate(t, readCheck, kept, test.old)
			expectExit(t, run, test.exit)
		})
	}
}

func TestABaselineRunRepeatsWhatItCouldNotKeep(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	run, kept := (&faultyBuild{fault: slowPublication, every: 1, faultyStarts: 1}).gate(t, readCheck, nil, nil)
	expectExit(t, run, reports.ExitExpected)

	run, _ = (&faultyBuild{fault: garbage, every: 1}).gate(t, readCheck, kept, nil)
	expectExit(t, run, reports.ExitFailed)

	run, _ = (&faultyBuild{fault: slowPublication, every: 1}).gate(t, "config.sweep.publish.v1-client", nil, nil)
	expectExit(t, run, reports.ExitInconclusive)
	NewWithT(t).Expect(run.Checks).To(ContainElement(HaveField("Code", reports.NoUsableCase)))
}

func TestARunningServerIsNoControlForACrash(t *testing.T) {
	_, baseline := new(faultyBuild).gate(t, readCheck, nil, nil)

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		running := &faultyBuild{fault: garbage, every: 1}
		o := conformance.Options{Sweep: true, Baseline: baseline, Base: running.starter(t, readCheck)}
		o.Select = []string{readCheck}

		_, err := conformance.RunControl(t.Context(), o, reports.Stop{At: time.Second})

		g.Expect(err).To(MatchError(ContainSubstring("running server")))
		g.Expect(running.requests.Load()).To(BeZero())
	})
}

// afterClusterUpdate gives a server a fault from the first update of a cluster on.
func afterClusterUpdate(f fault) *faultyBuild {
	var damaged sync.Map
	isMet := func(server *fixtures.Target, r *http.Request) bool {
		if isRoute(r, "PUT /v1/ns/cluster") {
			damaged.Store(server, true)
		}

		_, isDamaged := damaged.Load(server)
		return isDamaged && f.isMet(server, r)
	}
	return &faultyBuild{fault: fault{f.check, isMet, f.serve}, every: 1}
}

func TestAFreshServerClearsNoDamageByEarlierRequests(t *testing.T) {
	testenv.Repetitive(t)
	for _, f := range []fault{refusedRead, wrongPage} {
		g := NewWithT(t)
		checks := f.check + ",naming.sweep.update-cluster.v1"
		_, good := new(faultyBuild).gate(t, checks, nil, nil)

		run, _ := afterClusterUpdate(f).gate(t, checks, good, &faultyBuild{})
		expectExit(t, run, reports.ExitFailed)
		g.Expect(run.Findings).To(HaveEach(HaveField("Title", HavePrefix("Earlier requests cause this: "))))

		run, _ = afterClusterUpdate(f).gate(t, checks, good, afterClusterUpdate(f))
		expectExit(t, run, reports.ExitExpected)
		g.Expect(run.Suspects).To(HaveEach(HaveField("Decision", reports.DecisionKnown)))

		run, _ = afterClusterUpdate(f).gate(t, checks, good, &faultyBuild{workingStarts: 1})
		expectExit(t, run, reports.ExitInconclusive)
	}
}
