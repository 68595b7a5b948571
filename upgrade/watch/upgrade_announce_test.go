package watch_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAnExpectedFailureIsNotAnnounced(t *testing.T) {
	t.Parallel()
	expectSuccesses(t, []upgradeCase{{
		name: "a new secret on purpose", login: true, from: "2.2", script: func(s *site) { s.upgrade("2.5", withTokens(otherSecret)) },
		expectations: []reports.Expectation{{Check: "chaos.tokens", Reason: "We replace the secret."}},
	}})
}

func TestALateRecoveryTakesTheFailureBack(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	c := upgradeCase{script: func(s *site) {
		recovery := time.Now().Add(time.Minute) // 40 s after the end of the script
		s.upgrade("2.5", refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if strings.Contains(r.Query, "dataId=db.yaml") && time.Now().Before(recovery) {
				return &refserver.Failure{Status: http.StatusNotFound, Message: "config data not exist"}
			}
			return nil
		}))
	}}

	run, seen := c.runWithProgress(t)

	g.Expect(seen.failure).To(ContainSubstring("db.yaml"))
	g.Expect(seen.lines).To(ContainElement(ContainSubstring("the check own-data no longer fails")))
	g.Expect(run.Exit).To(Equal(reports.ExitExpected), console(run))
}

func TestAFailedUpgradeDoesNotWaitForTheConformanceChecks(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	c := upgradeCase{conformance: true, from: "1.4", script: func(s *site) { s.upgrade("2.5") }}

	run, seen := c.runWithProgress(t)

	g.Expect(run.Exit).To(Equal(reports.ExitFailed))
	g.Expect(seen.lines).NotTo(ContainElement(HaveSuffix("running the conformance checks at node 0")))
	g.Expect(inOneLine(run)).To(ContainSubstring("The conformance checks were left out after this failure."))
	expectVerdict(t, run, "conformance", reports.Inapplicable, "not-run")
}
