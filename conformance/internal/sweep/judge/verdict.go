// Package judge compares answers with recordings and baselines, and decides the checks of the sweep. It sends nothing.
// Verdict shows the steps.
//
// Against a recording, lists count in any order, and only with the properties that clients and operators read. Ids and times must only
// be present, and further properties are allowed. A server with any database may answer as Nacos does with Derby or with MySQL.
package judge

import (
	"fmt"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The reason codes of checks that pass, but not with all their cases.
const (
	MayBeIntended      = "may-be-intended"
	PassedWhenRepeated = "passed-when-repeated"
)

// Verdict decides the check that the example belongs to. It reads only the event log, so a stored run can be judged again.
// The standard holds for a log that does not name its subject.
func Verdict(h engine.History, s *Standard, example *testcase.Case) {
	// The run has logged a view of each answer, and has repeated each case for which Oracle.Differs.
	found := readEvidence(h, example.Check(), s)

	// The comparison with Nacos is loose, to be fair to other implementations: differenceByClass has the rules.
	// A difference counts only if it has outlasted the repetitions, because a first attempt may have read too early.
	e := evaluate(found)

	// The comparison with a baseline needs whole answers, which the log lacks. So the run has made it, with Results.Comparisons.
	// Its changes do not decide the verdict. They are suspects, which the function confirm of package conformance repeats on both builds.
	var compared reports.BaselineComparison
	if found.comparison != nil {
		compared = *found.comparison
		h.ReportComparison(compared)
	}

	count := fmt.Sprintf("%d of %d requests differ", e.differing, e.planned)
	undecided := max(e.planned-e.decided, compared.Undecided)

	switch {
	// Without the answer of the old build, a difference from Nacos may be a change. A known failure of another case must not hide that.
	case e.lacking != nil:
		h.Decide(reports.Inconclusive, reports.LacksBaseline, fmt.Sprintf(lacksBaseline, e.lacking.headline(), e.lacking.difference.Proof))

	// A baseline without any answer of a route would let every change of that route pass.
	case compared.NotKept > 0 && compared.NotKept == compared.NotInBaseline && compared.Compared+compared.Undecided == 0:
		h.Decide(reports.Inconclusive, reports.NoUsableCase, fmt.Sprintf(noUsableCase, compared.NotKept))

	// One confirmed failure is enough, whatever has become of the other cases.
	case e.failed != nil:
		h.ReportSymptoms(e.symptoms)
		h.AddEvidence(e.failed.evidence(h)...)
		h.Decide(reports.Fail, reports.CaseDiffers, fmt.Sprintf("%s (%s)", e.failed.difference.Proof, count))

	// A case without a usable answer must not pass.
	case undecided > 0:
		total := max(e.planned, compared.Compared+compared.Undecided)
		h.Decide(reports.Inconclusive, "undecided", fmt.Sprintf("the server was too slow for %d of %d requests", undecided, total))

	// A known failure comes after the undecided cases, because such a case could be a change.
	case e.known != nil:
		h.Decide(reports.Fail, reports.DiffersFromNacos, fmt.Sprintf("%s: %s (%s)", e.known.headline(), e.known.difference.Proof, count))

	// A check that has compared nothing must not pass either.
	case e.planned+compared.Compared == 0 && example.Class == testcase.ByCaller && e.hasRecording:
		h.DecideAs(reports.Result{
			Verdict: reports.Inapplicable, Code: "setting", Reason: "the server does not check logins for this API",
			Obstacle: reports.ObstacleOpenAPI, OpenRoute: example.Route.String(),
		})
	case e.planned+compared.Compared == 0:
		h.Decide(reports.Inapplicable, reports.AnswersKept, keptForBaseline)

	// The check passes. Its code lets the report name the remaining doubts.
	case e.warning != nil:
		h.Decide(reports.Pass, MayBeIntended, fmt.Sprintf("%s: %s (%s)", e.warning.headline(), e.warning.difference.Proof, count))
	case e.repeated > 0:
		h.Decide(reports.Pass, PassedWhenRepeated, fmt.Sprintf("%d cases, %d of them only when repeated", e.planned, e.repeated))
	default:
		h.Decide(reports.Pass, "", fmt.Sprintf("%d cases", max(e.planned, compared.Compared)))
	}
}

const (
	keptForBaseline = "neither a recording nor a baseline has answers for them; the answers of this run can be a baseline"
	lacksBaseline   = "%s: %s; the baseline lacks this case, so name the old build with --base, or make a new baseline"
	noUsableCase    = "the server was too slow for all %d cases, so a baseline of this run has no answer of the route"
)

// Diagnose returns the cause of the first case that has failed a check. Its arguments are as for Verdict.
func Diagnose(h engine.History, s *Standard, example *testcase.Case) (_ engine.Diagnosis, found bool) {
	e := evaluate(readEvidence(h, example.Check(), s))
	if e.failed == nil {
		return engine.Diagnosis{}, false
	}

	cause := e.failed.difference.cause
	cause.Step = e.failed.headline()
	return engine.Diagnosis{Deviation: cause, Event: e.failed.evidence(h)[0].Ref()}, true
}

// VerifyLog fails if the log of the server has errors of SQL.
func VerifyLog(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(SQLErrorsEvent).First()
	g.Expect(exists).To(gomega.BeTrue())

	if errors := Decode[[]string](event); len(errors) > 0 {
		h.ReportSymptoms([]reports.Symptom{{Code: "sql-error", Count: len(errors)}})
		h.AddEvidence(event)
		h.Decide(reports.Fail, "sql-error", fmt.Sprintf("%s (different errors: %d)", errors[0], len(errors)))
	}
}

// VerifyFirstWrites decides whether a further server has accepted writes.
func VerifyFirstWrites(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(FirstWritesEvent).First()
	g.Expect(exists).To(gomega.BeTrue())

	if refusal := Decode[string](event); refusal != "" {
		h.AddEvidence(event)
		h.Decide(reports.Untestable, "prerequisite", "a server that accepts writes is needed, but "+refusal)
	}
}
