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
	// Kind is chaos or upgrade. It is absent from conformance runs.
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
	// CommandEnd follows the selection.
	CommandEnd  string      `json:"commandEnd,omitempty"`
	Environment Environment `json:"environment"`
	Start       time.Time   `json:"start"`
	// Seed is that of the random numbers of the run.
	Seed uint64 `json:"seed"`
	// Stop says why the recording is incomplete. It is absent from complete ones.
	Stop *RunStop `json:"stop,omitempty"`
	// Statements are what readers must know besides the verdicts.
	Statements []Statement      `json:"statements,omitempty"`
	Summary    Summary          `json:"summary"`
	Checks     []CheckResult    `json:"checks"`
	Timelines  []TimelineResult `json:"timelines"`
	// Requirements are those of the checks. Older reports lack them.
	Requirements []Requirement `json:"requirements,omitempty"`
	// Canaries are the self-checks of nacos-tck.
	Canaries []Canary `json:"canaries"`
	// Unmatched are the patterns of expectations that match no check.
	Unmatched []string `json:"unmatchedExpectations"`
	// WorstLateness is how late the test machine ran nacos-tck at worst.
	WorstLateness float64 `json:"worstLateness"`
	// Cleanup is absent if the run has left nothing on the server.
	Cleanup *Cleanup `json:"cleanup,omitempty"`
	// Exit is the exit code of the run.
	Exit int `json:"exit"`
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

// label is the verdict, or "not examined" for inapplicable checks with that reason.
func (c CheckResult) label() string {
	if c.Code == NotExamined {
		return "not examined"
	}
	return string(c.Verdict)
}
