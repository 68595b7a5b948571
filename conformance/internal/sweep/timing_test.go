package sweep

import (
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

const registerCheck = "naming.sweep.register.v1-client"

// repeatCase returns the differences in some repetitions of a case, compared with a baseline of that case.
func repeatCase(t *testing.T, check, id string, times int, serve func(operations.Request, send.Transport) send.Response) []reports.Difference {
	old, _ := keep(t, nil, func(r operations.Request, next send.Transport) send.Response { return next(r) }, check)
	NewWithT(t).Expect(old.Cases).To(HaveKey(id))

	round := Round{Cases: map[string][]string{check: {id}}, Times: times}
	_, differences := keepInRound(t, round, old, serve, check)
	return differences
}

func TestAHealthCheckChangesNoReadOfAMalformedRegistration(t *testing.T) {
	lateReads := func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name == "list-instances" {
			time.Sleep(time.Second)
		}
		return next(r)
	}

	differences := repeatCase(t, registerCheck, `register.v1-client with ephemeral="true a,b@@*"`, 1, lateReads)
	NewWithT(t).Expect(differences).To(BeEmpty())
}

// The old build is not read again, so nothing shows what it would answer after the same time.
func TestWaitingForALastingChangeFindsNoFurtherChange(t *testing.T) {
	var began time.Time
	serve := func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name == "register" {
			began = time.Now()
		}

		answer := next(r)
		answer.Body = strings.Replace(answer.Body, `"cacheMillis":`, `"cacheMillis":1`, 1)
		if time.Since(began) > 4*time.Second {
			answer.Body = strings.Replace(answer.Body, `"healthy":true`, `"healthy":false`, 1)
		}
		return answer
	}

	differences := repeatCase(t, registerCheck, "register.v1-client in its ordinary form", 1, serve)
	NewWithT(t).Expect(differences).To(ConsistOf(HaveField("Answer.Property", "cacheMillis")))
}

func TestOneBadMomentMeetsOnlyHalfOfTheRepetitions(t *testing.T) {
	firstRequest := sync.OnceValue(time.Now)
	serve := func(r operations.Request, next send.Transport) send.Response {
		answer := next(r)
		if r.Route.Name == "get-liveness" && time.Since(firstRequest()) < 2*time.Second {
			answer.Body = "DOWN"
		}
		return answer
	}

	differences := repeatCase(t, "ops.sweep.get-liveness.v1", "get-liveness.v1 in its ordinary form", 8, serve)
	NewWithT(t).Expect(differences).To(ConsistOf(HaveField("Attempts.Frequency", reports.Frequency{Shown: 4, Of: 8})))
}

var newProperty = changes.Replacement{Property: "api", From: changes.Absent, To: "{a number}"}

func addProperty(_ string, _ time.Duration, answer *send.Response) {
	if members, isObject := strings.CutPrefix(answer.Body, `{"`); isObject {
		answer.Body = `{"api":2,"` + members
	}
}

func TestOldDataAloneShowsThatAChangeIsWidespread(t *testing.T) {
	const check = "config.sweep.old-data.long-polls"
	old, _ := agingServer{line: "2.5"}.run(t, check, nil)

	// With this latency, the first stage is shorter than its tolerance.
	_, result := agingServer{line: "2.5", latency: 500 * time.Millisecond, change: addProperty}.run(t, check, old)

	g := NewWithT(t)
	g.Expect(result.Undecided).To(BeZero())
	g.Expect(result.Differences).To(ContainElement(HaveField("Case", HaveSuffix("held)"))))
}

func TestAWidespreadChangeLeavesNoOldDataOfASlowServerUndecided(t *testing.T) {
	const check = "naming.sweep.old-data.disabled-instance"
	g := NewWithT(t)
	old, _ := agingServer{line: "2.5"}.run(t, check, nil)

	// Each copy meets the pause, and so gets a doubt.
	pauseAnd := func(change func(string, time.Duration, *send.Response)) agingServer {
		server := agingServer{line: "2.5", widespread: []changes.Replacement{newProperty}}
		server.change = func(route string, age time.Duration, answer *send.Response) {
			if age > time.Minute {
				time.Sleep(85*time.Second - age)
			}
			change(route, age, answer)
		}
		return server
	}

	_, equal := pauseAnd(func(string, time.Duration, *send.Response) {}).run(t, check, old)
	kept, changed := pauseAnd(addProperty).run(t, check, old)
	g.Expect(kept.Cases).To(BeEmpty())
	g.Expect(changed.Differences).To(HaveEach(HaveField("Replacements", ConsistOf(newProperty))))
	g.Expect(changed).To(And(HaveField("Undecided", 0), HaveField("Compared", equal.Compared)))

	_, hiding := pauseAnd(func(route string, age time.Duration, answer *send.Response) {
		addProperty(route, age, answer)
		answer.Body = strings.Replace(answer.Body, `"protectThreshold":0`, `"protectThreshold":1`, 1)
	}).run(t, check, old)
	g.Expect(hiding.Undecided).To(BeNumerically(">", 0), "another change in the same answers")
}
