package reports

import (
	"encoding/json"
	"time"
)

// ReportSchema is the version of the JSON report.
const ReportSchema = 1

// Run is the outcome of a run, assembled from its log. Its JSON form is the report for programs. All times in it are
// seconds; those within the run count from its start.
type Run struct {
	// Schema is the version of this format.
	Schema int `json:"schema"`
	// Kind is chaos, upgrade, explore or client. It is absent from conformance runs.
	Kind   RunKind `json:"kind,omitempty"`
	Tool   Tool    `json:"tool"`
	Target Target  `json:"target"`
	// Line is the release line of Nacos that the server is tested against.
	Line string `json:"line"`
	// Mode says how time passed: real-time or virtual-time.
	Mode      string    `json:"mode"`
	Selection Selection `json:"selection"`
	// Command repeats the run when a selection is added to it.
	Command string `json:"command"`
	// Reproduction repeats the first finding with fewer steps than its check has. Only the console shows it, and it can be empty.
	Reproduction string `json:"-"`
	// CommandEnd follows the selection.
	CommandEnd  string      `json:"commandEnd,omitempty"`
	Environment Environment `json:"environment"`
	Start       time.Time   `json:"start"`
	// Preparation is the part of the run's length that lies before Start. Only the event log stores it.
	Preparation time.Duration `json:"-"`
	// Seed is that of the random numbers of the run.
	Seed uint64 `json:"seed"`
	// Stop says why the recording is incomplete. It is absent from complete ones.
	Stop *RunStop `json:"stop,omitempty"`
	// Upgrade is absent from other runs, and from reports of earlier releases.
	Upgrade *UpgradeResult `json:"upgrade,omitempty"`
	// Baseline is the earlier run that this run is compared with. It is absent if there is none.
	Baseline *BaselineRun `json:"baseline,omitempty"`
	// Suspects are the differences and the new failures that the run has repeated. Cleared differences are only in this list.
	Suspects []Suspect `json:"suspects,omitempty"`
	// Races are the failures that only some attempts have shown. Only a run that writes an expectations file counts them.
	Races []Race `json:"races,omitempty"`
	// Copies are the findings of a chaos run that were repeated on their own.
	Copies []CopiedFinding `json:"copies,omitempty"`
	// Routes are the routes that the build declares. Only a sweep of a distribution has them.
	Routes []Route `json:"routes,omitempty"`
	// MissingParts are the parts of the workload that a chaos run has left out. Other runs, and reports up to release 0.8.0, lack the list.
	MissingParts []MissingPart `json:"missingParts,omitzero"`
	// Statements are what readers must know besides the verdicts.
	Statements []Statement `json:"statements,omitempty"`
	Summary    Summary     `json:"summary"`
	// Clients say which official clients can use the server. They are absent if the run has tested none, and from older reports.
	Clients []ClientResult `json:"clients,omitempty"`
	// Findings group the checks with unexpected results by their cause. Older reports lack them.
	Findings  []Finding        `json:"findings,omitempty"`
	Checks    []CheckResult    `json:"checks"`
	Timelines []TimelineResult `json:"timelines"`
	// Requirements are those of the checks. Older reports lack them.
	Requirements []Requirement `json:"requirements,omitempty"`
	// Canaries are the self-checks of nacos-tck.
	Canaries []Canary `json:"canaries"`
	// Unmatched are the patterns of expectations that match no check.
	Unmatched []string `json:"unmatchedExpectations"`
	// UnusedAcceptances match no difference. Only the statements name them.
	UnusedAcceptances []Acceptance `json:"-"`
	// UntestedAcceptances match no difference, but the run may not have compared their cases.
	UntestedAcceptances []Acceptance `json:"untestedAcceptances,omitempty"`
	// WorstLateness is how late the test machine ran nacos-tck at worst.
	WorstLateness float64 `json:"worstLateness"`
	// Cleanup is absent if the run has left nothing on the server.
	Cleanup *Cleanup `json:"cleanup,omitempty"`
	// Exit is the exit code of the run.
	Exit int `json:"exit"`
}

// MissingPart is a part of a workload that the server cannot do.
type MissingPart struct {
	// Part is the name that declares it as unsupported.
	Part string `json:"part"`
	// Reason says what the server has done. It is absent for a part that was declared, and so was not tried.
	Reason string `json:"reason,omitempty"`
	// IsDeclared is true if the expectations declare the part as unsupported.
	IsDeclared bool `json:"declared,omitempty"`
}

// RunStop says why a run is not complete.
type RunStop struct {
	Cause  Cause   `json:"cause"`
	At     float64 `json:"at"`
	Reason string  `json:"reason"`
}

// Summary counts all checks, those that did not run included.
type Summary struct {
	Checks  int     `json:"checks"`
	Seconds float64 `json:"seconds"`
	// Verdicts has all nine verdicts as keys.
	Verdicts map[Verdict]int `json:"verdicts"`
	// NotExamined counts the inapplicable checks whose requirement has not been examined on the release line.
	NotExamined int `json:"notExamined,omitempty"`
	// Expectations has the three statuses as keys.
	Expectations map[Status]int `json:"expectations"`
	// Outcomes are the numbers of the first screen. Older reports lack them.
	Outcomes Outcomes `json:"outcomes,omitzero"`
}

// Outcomes divide the checks that were selected and apply to the server.
type Outcomes struct {
	Passed int `json:"passed"`
	// Failed counts unexpected violations of requirements.
	Failed int `json:"failed"`
	// Blocked counts the checks that a step has kept from examining their requirement.
	Blocked int `json:"blocked"`
	// NotExamined counts the checks for which the server lacks a feature or another prerequisite.
	NotExamined int `json:"notExamined"`
	// FailedAsExpected counts the checks of these three kinds that the expectations list.
	FailedAsExpected int `json:"failedAsExpected"`
	Inconclusive     int `json:"inconclusive"`
	// NotEvaluated counts internal errors.
	NotEvaluated int `json:"notEvaluated"`
}

// Finding is one thing to repair. Those that break the most clients, and then those with the most checks, come first, or with a baseline the worst.
type Finding struct {
	Title string `json:"title"`
	// Items are what the title sums up: routes, or the violations of several requirements.
	Items []string `json:"items,omitempty"`
	// Checks are the ids of its checks, without the blocked ones.
	Checks []string `json:"checks,omitempty"`
	// Blocks are the ids of the checks that it blocks.
	Blocks []string `json:"blocks,omitempty"`
}

// CheckResult is a check with its requirement and its verdict.
type CheckResult struct {
	ID          string  `json:"id"`
	Area        string  `json:"area"`
	Requirement string  `json:"requirement"`
	Level       Level   `json:"level"`
	Verdict     Verdict `json:"verdict"`
	// Sentence is the requirement in words.
	Sentence string `json:"sentence"`
	// Violation says what is wrong with a server that fails the check. Logs of earlier releases lack it.
	Violation string `json:"violation,omitempty"`
	// Expected is what the requirement asks of this release line.
	Expected string `json:"expected"`
	// Code is the reason for programs, Reason the one for people; both are empty for a pass.
	Code        string     `json:"code"`
	Reason      string     `json:"reason"`
	Expectation Standing   `json:"expectation"`
	Evidence    []Evidence `json:"evidence"`
	// Deviation is the step that went wrong, if that is known. A check that has passed has one if it has tolerated the step.
	Deviation *Deviation `json:"deviation,omitempty"`
	// RefusedForm is the cause of the failure, if the server accepts a request of the check in another form.
	RefusedForm *RefusedForm `json:"refusedForm,omitempty"`
	// Symptoms are all the ways in which the check has not passed. They are absent if the code and the deviation say everything.
	Symptoms []Symptom `json:"symptoms,omitempty"`
	// UnexcusedSymptoms are those that no expectation allows. Only chaos runs have them, and reports up to release 0.8.0 lack them.
	UnexcusedSymptoms []Symptom `json:"unexcusedSymptoms,omitempty"`
	// BaselineSymptoms are the ways in which a check with an unexpected result has failed in the baseline.
	BaselineSymptoms []Symptom `json:"baselineSymptoms,omitempty"`
	// Baseline has what differs from the baseline. It is absent without one.
	Baseline *BaselineComparison `json:"baseline,omitempty"`
	// Findings has each reason why the check changes the exit code. Runs without a baseline, and reports up to release 0.8.0, lack it.
	Findings []CheckFinding `json:"findings,omitempty"`
	// Obstacle is what has kept the check from passing or failing, if the code does not say that.
	Obstacle Obstacle `json:"obstacle,omitempty"`
	// OpenRoute is a route of the check that asks for no login. Only some checks with the obstacle "open-api" have it.
	OpenRoute string `json:"openRoute,omitempty"`
	// Took is the time in seconds that a passed check of a client has measured.
	Took *float64 `json:"took,omitempty"`
	// Blocked is true if that step has kept the check from examining its requirement. The verdict is then fail or untestable.
	Blocked bool `json:"blocked,omitempty"`
	// Allowed is the time of the requirement. It is absent from verdicts that do not depend on time.
	Allowed   *AllowedTime `json:"allowed,omitempty"`
	Timelines []string     `json:"timelines"`
	Labels    []string     `json:"labels"`
	// Unselected is true if the user did not select the check. Its verdict is then not-run, or inapplicable if it does not apply.
	Unselected bool `json:"unselected,omitempty"`
	// Select are the flags that make the command of the run run only this check.
	Select string `json:"select"`
}

// Standing compares a verdict with what was expected of the server.
type Standing struct {
	Status Status `json:"status"`
	// Reason and Link are those of the expectation that matches the check.
	Reason string `json:"reason,omitempty"`
	Link   string `json:"link,omitempty"`
	// Excuse says why a result that is no pass is expected: known-failure, known-outcome, new-check, newly-decided, unconfirmed,
	// failed-in-baseline, decided-by-baseline, no-result-in-baseline or cleared. Reports up to release 0.6.0 lack it.
	Excuse Excuse `json:"excuse,omitempty"`
	// NewSymptoms says for people how a failure goes beyond the known failure of its check.
	NewSymptoms string `json:"newSymptoms,omitempty"`
	// Decided says how the repetitions of the check have decided, with their counts. It is absent if there were none.
	Decided string `json:"decided,omitempty"`
	// KnownDefect is true if the failure is expected because the official release has it.
	KnownDefect bool `json:"knownDefect,omitempty"`
}

// AllowedTime is the time in which a change may come, or in which a state must last, counted from the start of a timeline.
type AllowedTime struct {
	Timeline string `json:"timeline"`
	// Since is the name of the event from which the requirement counts.
	Since string  `json:"since"`
	From  float64 `json:"from"`
	Until float64 `json:"until"`
}

// Evidence is an event that proves a verdict. Sent and received count from the start of its timeline.
type Evidence struct {
	Timeline string          `json:"timeline"`
	Seq      int             `json:"seq"`
	Kind     Kind            `json:"kind"`
	Name     string          `json:"name"`
	Sent     float64         `json:"sent"`
	Received float64         `json:"received"`
	Data     json.RawMessage `json:"data,omitempty"`
}

// TimelineResult says how a timeline went.
type TimelineResult struct {
	ID      string  `json:"id"`
	Area    string  `json:"area"`
	About   string  `json:"about"`
	Class   string  `json:"class"`
	Started float64 `json:"started"`
	Seconds float64 `json:"seconds"`
	// Outcome is "not-recorded" for a timeline that did not start or whose end is missing.
	Outcome Outcome `json:"outcome"`
	Reason  string  `json:"reason,omitempty"`
	// Copies is the number of items in a scenario that copies one item.
	Copies int `json:"copies,omitempty"`
	// Overview shows the faults and their consequences. It is absent from conformance runs.
	Overview *Overview `json:"overview,omitempty"`
	// Steps are the events of the timeline, if it has evidence. Only the HTML report shows them.
	Steps []Step `json:"-"`
}

// Step is an event without its data. Times count from the start of the timeline.
type Step struct {
	Kind           Kind
	Name           string
	Sent, Received float64
}

// OutcomeNotRecorded stands for a timeline that did not start or whose end is missing.
const OutcomeNotRecorded Outcome = "not-recorded"

// Ran counts the checks that say something about the server.
func (s Summary) Ran() int {
	return s.Verdicts[Pass] + s.Verdicts[Fail] + s.Verdicts[Undeclared] + s.Verdicts[Untestable] + s.Verdicts[Inconclusive]
}

// label is the verdict, "blocked", or "not examined" for inapplicable checks with that reason.
func (c CheckResult) label() string {
	switch {
	case c.Blocked:
		return "blocked"
	case c.Code == NotExamined:
		return "not examined"
	case c.Verdict == Inapplicable && c.Code == NotExercised:
		return "not exercised"
	}
	return string(c.Verdict)
}
