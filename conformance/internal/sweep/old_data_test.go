package sweep

import (
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/aging"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// agingServer is a reference server on which an item ages.
type agingServer struct {
	line, mutant string
	// uptime is its age at the start of the scenario, and latency the longest time of a request.
	uptime, latency time.Duration
	// change may replace an answer, at a time since the start of the test.
	change func(route string, age time.Duration, answer *send.Response)
	// widespread has the changes that the other scenarios have found.
	widespread []changes.Replacement
}

func (server agingServer) run(t *testing.T, check string, old *baseline.File) (_ *baseline.File, result reports.BaselineComparison) {
	s := fullSweep(server.line)
	s.deployment.HasConsole = false
	s.options.Answers = baseline.New()
	s.oracle.Baseline = old
	s.oracle.AssumeWidespread(server.widespread)
	s.planned = map[string]bool{check: true}

	var began time.Time
	s.intercept = func(next send.Transport) send.Transport {
		return func(r operations.Request) send.Response {
			time.Sleep(rand.N(server.latency + 1))
			answer := next(r)
			if server.change != nil {
				server.change(r.Route.Name, time.Since(began), &answer)
			}
			return answer
		}
	}

	synctest.Test(t, func(t *testing.T) {
		began = time.Now()
		source := must(embedded.StartInMemory(embedded.Options{Line: server.line, Mutant: server.mutant}))
		defer source.Close()

		target, stop, err := source.StartWithStorage(t.Context())
		NewWithT(t).Expect(err).To(Succeed())
		defer stop()
		time.Sleep(server.uptime)

		rec := engine.NewRecorder("", time.Now(), func(e reports.Event) {
			if e.Name == judge.ComparedEvent(check) {
				result = judge.Decode[reports.BaselineComparison](e)
			} else if doubt := judge.Decode[judge.AgedEvent](e).Doubt; doubt != "" {
				t.Log(doubt)
			}
		})
		for _, scenario := range s.oldDataScenarios() {
			if strings.Contains(check, scenario.ID+".") {
				NewWithT(t).Expect(scenario.Run(t.Context(), target, rec)).To(Succeed())
			}
		}
	})
	return s.options.Answers, result
}

func TestOldDataPassesOnASlowServerWhoseJobsRunAtOtherTimes(t *testing.T) {
	type row struct{ line, check string }
	rows := map[string]row{}
	for _, line := range []string{"1.4", "2.5", "3.2"} {
		for _, item := range aging.Items() {
			if line == "2.5" || aging.AsCase(testcase.NewLine(line), item) != nil {
				rows[line+" "+item.Check()] = row{line, item.Check()}
			}
		}
	}

	for name, row := range testenv.SomeNamed(t, rows, 2) {
		t.Run(name, func(t *testing.T) {
			old, _ := agingServer{line: row.line, uptime: 15 * time.Second}.run(t, row.check, nil)
			_, result := agingServer{line: row.line, uptime: 31 * time.Second, latency: 600 * time.Millisecond}.run(t, row.check, old)

			g := NewWithT(t)
			g.Expect(result.Compared).To(BeNumerically(">", 0))
			g.Expect(result).To(Equal(reports.BaselineComparison{Compared: result.Compared}))
		})
	}
}

func TestEachDefectOfABackgroundJobFailsABaseline(t *testing.T) {
	testenv.Long(t)
	baselines := map[string]*baseline.File{}
	for _, m := range testenv.Some(t, mutants.OfJobs(), 2) {
		for _, check := range m.Kills {
			t.Run(m.ID+" "+check, func(t *testing.T) {
				server := agingServer{line: "2.5", uptime: 31 * time.Second} // the cleaner of services then comes as late as it can
				if baselines[check] == nil {
					baselines[check], _ = server.run(t, check, nil)
				}

				server.mutant = m.ID
				_, result := server.run(t, check, baselines[check])
				NewWithT(t).Expect(result.Differences).To(ContainElement(HaveField("Kind", reports.ChangedBehaviour)))
			})
		}
	}
}

func TestOnlyFrequentPingsEndAConnection(t *testing.T) {
	for name, state := range map[string]string{"pings": "open", "frequent-pings": "closed with too_many_pings"} {
		answers, _ := agingServer{line: "2.5"}.run(t, "naming.sweep.old-data."+name, nil)

		endOf := func(c baseline.Case) string { return c.Attempts[0].Answer.String() }
		NewWithT(t).Expect(slices.Collect(maps.Values(answers.Cases))).To(HaveEach(WithTransform(endOf, ContainSubstring(state))))
	}
}

func TestOldDataOnAnOverloadedServerProvesNothing(t *testing.T) {
	const check = "naming.sweep.old-data.silent-client"
	old, _ := agingServer{line: "2.5"}.run(t, check, nil)
	kept, result := agingServer{line: "2.5", latency: 20 * time.Second}.run(t, check, old)

	g := NewWithT(t)
	g.Expect(result.Differences).To(BeEmpty())
	g.Expect(kept.Cases).To(BeEmpty())
}

func TestALateChangeOfOldDataIsNotHidden(t *testing.T) {
	const check, late = "naming.sweep.old-data.disabled-instance", 2 * time.Minute
	g := NewWithT(t)
	server := agingServer{line: "2.5"}
	old, _ := server.run(t, check, nil)

	server.change = func(route string, age time.Duration, answer *send.Response) {
		if route == "get-service" && age > late {
			*answer = send.Failed(io.EOF)
		}
	}
	_, result := server.run(t, check, old)
	g.Expect(result.Undecided).To(Equal(1), "a read without answers")

	server.change = func(_ string, age time.Duration, answer *send.Response) {
		answer.Body = strings.Replace(answer.Body, `"protectThreshold":0`, fmt.Sprint(`"protectThreshold":`, int(1+age/late)), 1)
	}
	_, result = server.run(t, check, old)
	g.Expect(result.Differences).To(ContainElements(
		HaveField("Value", HavePrefix("protectThreshold is 1")), HaveField("Value", HavePrefix("protectThreshold is 2"))))
}

func TestOldConfigurationsOutlastAStalledSetup(t *testing.T) {
	stall := func(route string, age time.Duration, answer *send.Response) {
		if route == "publish" && age < 10*time.Second {
			*answer = send.Failed(io.EOF)
		}
	}

	kept, _ := agingServer{line: "2.5", change: stall}.run(t, "config.sweep.old-data.abandoned-listener", nil)
	NewWithT(t).Expect(kept.Cases).NotTo(BeEmpty())
}

func TestARunWarnsAboutItsIncompleteBaseline(t *testing.T) {
	run := &reports.Run{Line: "2.5", Checks: []reports.CheckResult{{ID: "a", Area: Area, Code: judge.AnswersNotKept, Reason: "late"}}}
	NewWithT(t).Expect(Statements(run)).To(ContainElement(HaveField("Details", ConsistOf("a: late"))))
}

func TestARecordedRunKeepsItsChecksOfOldData(t *testing.T) {
	planned := reports.PlannedCheck{Applies: true, Reads: []string{aging.Scenario}}
	log := &reports.Log{Header: reports.Header{Line: "2.5"}, Plan: reports.Plan{Checks: []reports.PlannedCheck{planned}}}
	NewWithT(t).Expect(New(OptionsOf(log)).oldDataChecks()).To(HaveEach(HaveField("Rule.Applies", true)))
}

// With Derby, the history of a first publication has the id of its configuration only by chance.
func TestOldDataAsksOnlyForTheIDsOfUpdatedConfigurations(t *testing.T) {
	for _, item := range aging.Items() {
		publications := 0
		for _, step := range item.AllSteps() {
			switch strings.Fields(step)[0] {
			case "publish":
				publications++
			case "get-config-details":
				NewWithT(t).Expect(publications).To(BeNumerically(">", 1), item.Name)
			}
		}
	}
}

func TestAChangeThatOnlyOneCopyCanShowIsUndecided(t *testing.T) {
	const check = "naming.sweep.old-data.disabled-instance"
	old, _ := agingServer{line: "2.5"}.run(t, check, nil)

	var hasStalled atomic.Bool
	change := func(route string, _ time.Duration, answer *send.Response) {
		switch {
		case route == "update-service" && !hasStalled.Swap(true):
			*answer = send.Failed(io.EOF)
		case route == "list-instances":
			answer.Body = strings.Replace(answer.Body, `"cacheMillis":`, `"cacheMillis":1`, 1)
		}
	}

	_, result := agingServer{line: "2.5", change: change}.run(t, check, old)
	NewWithT(t).Expect(result.Undecided).To(BeNumerically(">", 0))
}

func TestABaselineAsksForARepetitionOfOldDataWhoseSetupGotNoAnswer(t *testing.T) {
	stall := func(route string, _ time.Duration, answer *send.Response) {
		if route == "register" {
			*answer = send.Failed(io.EOF)
		}
	}

	_, result := agingServer{line: "2.5", change: stall}.run(t, "naming.sweep.old-data.disabled-instance", nil)
	NewWithT(t).Expect(result.NotKept).To(BeNumerically(">", 0))
}
