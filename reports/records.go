package reports

import (
	"runtime"
	"slices"
	"time"
)

// LogSchema is the version of the event log that this package writes and reads.
const LogSchema = 1

// Record is one line of an event log. Durations are nanoseconds; times within a run count from its start.
type Record interface{ kind() string }

// Header opens a log: where the recording comes from.
type Header struct {
	Schema int `json:"schema"`
	// Kind is empty for a conformance run.
	Kind   RunKind `json:"kind,omitempty"`
	Tool   Tool    `json:"tool"`
	Target Target  `json:"target"`
	// Line is the release line of Nacos that the server is tested against: "2.5".
	Line string `json:"line"`
	// Mode says how time passed: "real-time" or "virtual-time".
	Mode      string    `json:"mode"`
	Selection Selection `json:"selection"`
	// Command repeats the run when a selection is added to it: "nacos-tck conformance --target http://…".
	Command string `json:"command"`
	// CommandEnd follows the selection: "-- ./upgrade.sh".
	CommandEnd  string      `json:"commandEnd,omitempty"`
	Environment Environment `json:"environment"`
	Start       time.Time   `json:"start"`
	Seed        uint64      `json:"seed"`
	// Preparation is how long the command has worked before Start, if that belongs to the length of the run.
	Preparation time.Duration `json:"preparation,omitempty"`
	// Statements are those that are known before the run. Later ones are records of their own.
	Statements []Statement `json:"statements,omitempty"`
	// Baseline is the earlier run that this run is compared with, or nil.
	Baseline *Baseline `json:"baseline,omitempty"`
	// Ways says how the run has made its set-ups and observations. It is nil in logs up to release 0.8.0.
	Ways *Ways `json:"ways,omitempty"`
	// Routes are the routes that the build declares. Only a sweep of a distribution has them.
	Routes []Route `json:"routes,omitempty"`
}

// Tool is the program that made the recording.
type Tool struct {
	Name     string `json:"name"`
	Version  string `json:"version"`
	Revision string `json:"revision,omitempty"`
	// Requirements is the version of the catalogue that the checks come from.
	Requirements string `json:"requirements,omitempty"`
}

// Target is the server under test, as read from the server itself.
type Target struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	// Release is the release of Nacos that the server was tested as. It is empty if that is the one of the line.
	Release string `json:"release,omitempty"`
	// Addresses are keyed by port: "http", "grpc".
	Addresses map[string]string `json:"addresses,omitempty"`
	// Notes are sentences about how the server is tested, such as why a release line was chosen.
	Notes []string `json:"notes,omitempty"`
	// IsReference is true if a chaos run or a rehearsal has started reference servers.
	IsReference bool `json:"reference,omitempty"`
	// InCluster is true if the server was tested as a node of a cluster.
	InCluster bool `json:"inCluster,omitempty"`
	// MissingTransports are the transports of official clients that the line lacks, and that the server has not answered either.
	MissingTransports []Transport `json:"missingTransports,omitempty"`
	// Doubt says why a failure on this server proves nothing. It is empty as a rule.
	Doubt string `json:"doubt,omitempty"`
}

// Selection is what the user asked for.
type Selection struct {
	Select      []string `json:"select,omitempty"`
	Labels      string   `json:"labels,omitempty"`
	Levels      []Level  `json:"levels,omitempty"`
	Tiers       []string `json:"tiers,omitempty"`
	All         bool     `json:"all"`
	Destructive bool     `json:"destructive"`
	Defects     bool     `json:"defects,omitempty"`
	// Budget is a length of time as Go writes it: "1m0s".
	Budget string `json:"budget,omitempty"`
}

// Environment is a fingerprint of the machine that the tool ran on.
type Environment struct {
	OS   string `json:"os"`
	Arch string `json:"arch"`
	CPUs int    `json:"cpus"`
	Go   string `json:"go"`
}

// ThisEnvironment is the fingerprint of the running process.
func ThisEnvironment() Environment {
	return Environment{OS: runtime.GOOS, Arch: runtime.GOARCH, CPUs: runtime.GOMAXPROCS(0), Go: runtime.Version()}
}

// Plan says what will run, how long it will take, and what is skipped and why.
type Plan struct {
	Checks       []PlannedCheck    `json:"checks"`
	Requirements []Requirement     `json:"requirements,omitempty"`
	Timelines    []PlannedTimeline `json:"timelines"`
	// Lasts is the planned length of the recording.
	Lasts time.Duration `json:"lasts"`
}

// PlannedCheck is one check with its requirement.
type PlannedCheck struct {
	ID          string   `json:"id"`
	Area        string   `json:"area"`
	Requirement string   `json:"requirement"`
	Level       Level    `json:"level"`
	Sentence    string   `json:"sentence"`
	Violation   string   `json:"violation,omitempty"`
	Expected    string   `json:"expected,omitempty"`
	Window      Window   `json:"window,omitzero"`
	Reads       []string `json:"reads"`
	Labels      []string `json:"labels,omitempty"`
	Applies     bool     `json:"applies"`
	// NotRun is why the check was left out, as a reason code; empty for a check that was chosen.
	NotRun string `json:"notRun,omitempty"`
	// Why is NotRun as a sentence, with what to do about it.
	Why string `json:"why,omitempty"`
	// Again has the arguments that repeat the check, if --select does not.
	Again string `json:"again,omitempty"`
}

// Requirement says how important a requirement is and where it comes from.
type Requirement struct {
	ID string `json:"id"`
	// Tier is core if clients depend on the requirement, strict if only exact texts or formats are at stake, and else complete.
	Tier    string   `json:"tier,omitempty"`
	Sources []Source `json:"sources"`
}

// Source is a document, code or measurement that a requirement comes from.
type Source struct {
	Text string `json:"text"`
	URL  string `json:"url,omitempty"`
}

// PlannedTimeline is one scenario, whose recording is called a timeline.
type PlannedTimeline struct {
	ID    string        `json:"id"`
	Area  string        `json:"area"`
	About string        `json:"about"`
	Class string        `json:"class"`
	Group string        `json:"group,omitempty"`
	Lasts time.Duration `json:"lasts"`
	// Server is the name of a further server. It is empty for the first server, and in logs up to release 0.8.0.
	Server string `json:"server,omitempty"`
}

// Lateness is a period in which the test machine ran nacos-tck late, by up to Worst.
type Lateness struct {
	From  time.Duration `json:"from"`
	To    time.Duration `json:"to"`
	Worst time.Duration `json:"worst"`
}

// Outcome says how a timeline ended.
type Outcome string

const (
	OutcomeRecorded    Outcome = "recorded"    // complete
	OutcomeUntestable  Outcome = "untestable"  // a step that the scenario depends on did not work
	OutcomeUnsupported Outcome = "unsupported" // the expectations file says that the server lacks a needed feature
	OutcomeUndeclared  Outcome = "undeclared"  // the server lacks a needed feature, and the expectations file does not say so
	OutcomeBroken      Outcome = "broken"      // the scenario has a defect
	OutcomeStopped     Outcome = "stopped"     // the run ended first, or a crash has spoiled the recording
)

// TimelineEnd closes the recording of one timeline. After a crash, a second end with OutcomeStopped can replace it.
type TimelineEnd struct {
	Timeline string        `json:"timeline"`
	Started  time.Duration `json:"started"`
	Ended    time.Duration `json:"ended"`
	Outcome  Outcome       `json:"outcome"`
	// Code is the reason for programs, Reason the one for people.
	Code   string `json:"code,omitempty"`
	Reason string `json:"reason,omitempty"`
	// Missing are features that the target lacks and that only some checks of the timeline need.
	Missing []MissingFeature `json:"missing,omitempty"`
}

// MissingFeature is a feature that a target lacks, with the outcome for the checks that need it.
type MissingFeature struct {
	Feature string  `json:"feature"`
	Outcome Outcome `json:"outcome"`
	Code    string  `json:"code"`
	Reason  string  `json:"reason"`
}

// Cause says why a recording is not complete.
type Cause string

const (
	CauseInterrupted Cause = "interrupted" // the user stopped the run
	CauseTargetLost  Cause = "target-lost" // the target stopped answering
	CauseLogCut      Cause = "log-cut"     // the stored log is incomplete
)

// Stop says that the recording ended before its plan did, or that it went on after a crash.
type Stop struct {
	Cause Cause         `json:"cause"`
	At    time.Duration `json:"at"`
	// LastAlive is when the server last responded. Recordings that ended later are not evaluated.
	LastAlive time.Duration `json:"trusted"`
	Reason    string        `json:"reason"`
}

// Result is the outcome of one check.
type Result struct {
	Check   string  `json:"check"`
	Verdict Verdict `json:"verdict"`
	// Code is the reason for programs: "too-late". Empty for a pass.
	Code string `json:"code,omitempty"`
	// Reason is the reason for people, one sentence or a few lines. For a pass it is what the check has measured, or empty.
	Reason string `json:"reason,omitempty"`
	// Obstacle is what has kept the check from passing or failing, if the code does not say that.
	Obstacle Obstacle `json:"obstacle,omitempty"`
	// OpenRoute is a route of the check that asks for no login. Only some checks with the obstacle "open-api" have it.
	OpenRoute string `json:"openRoute,omitempty"`
	// Took is the time that a passed check of a client has measured, or nil.
	Took *time.Duration `json:"took,omitempty"`
	// Evidence are the events that the verdict rests on.
	Evidence []EventRef `json:"evidence,omitempty"`
	// Allowed is the time of the requirement. It is nil for verdicts that do not depend on time.
	Allowed *Allowed `json:"allowed,omitempty"`
	// Deviation is the step that went wrong, nil if that is not known. A check that has passed has one if it has tolerated the step.
	Deviation *Deviation `json:"deviation,omitempty"`
	// Symptoms are all the ways in which the check has not passed. They are absent if the code and the deviation say everything.
	Symptoms []Symptom `json:"symptoms,omitempty"`
	// Baseline compares the cases of the check with a baseline. It is nil without one, and for a check without cases.
	Baseline *BaselineComparison `json:"baseline,omitempty"`
}

// Allowed is the time in which a change may come, or in which a state must last. It counts from an event.
type Allowed struct {
	Since  EventRef `json:"since"`
	Window Window   `json:"window"`
}

// Canary is a self-check: a check whose verdict is known.
type Canary struct {
	ID     string  `json:"id"`
	Want   Verdict `json:"want"`
	Got    Verdict `json:"got"`
	Reason string  `json:"reason,omitempty"`
}

// Expectation lists known failures of a server. The checks run, and must fail.
type Expectation struct {
	// Check is the id of a check or of a requirement; a "*" stands for any characters.
	Check string `json:"check"`
	// Verdict is the one that must come; empty stands for fail, undeclared and untestable. With pass, the check fails if it no
	// longer applies, and the other expectations decide about its failures.
	Verdict Verdict `json:"verdict,omitempty"`
	Reason  string  `json:"reason"`
	Link    string  `json:"link,omitempty"`
	// MayPass is true for a known defect of a release, which need not show in every run, and for a check that is newer than the
	// expectations file.
	MayPass bool `json:"mayPass,omitempty"`
	// Defect is the id of a known defect from the catalogue. It is empty for other expectations, and in logs up to release 0.9.0.
	Defect string `json:"defect,omitempty"`
	// Code limits an expectation with MayPass to the failures with this reason code.
	Code string `json:"code,omitempty"`
	// Symptom limits the expectation to one symptom. Each symptom of a check then needs an expectation.
	Symptom KnownSymptom `json:"symptom,omitzero"`
	// IsOnlyOrdinary is true if the expectation does not say how the check fails, and so allows no lost data and no open access.
	IsOnlyOrdinary bool `json:"onlyOrdinary,omitempty"`
	// Rate says how often a race has shown. Such an expectation holds only while the failure is not clearly more frequent.
	Rate Frequency `json:"rate,omitzero"`
	// Excuse is empty for a known failure, and in logs up to release 0.6.0.
	Excuse Excuse `json:"excuse,omitempty"`
	// Renewal is set if an earlier release has written the expectation without its symptoms. It says how to add them.
	Renewal string `json:"renewal,omitempty"`
	// Finding is set for an entry that nacos-tck has generated, since format 3 of expectations files. Such an entry can also expect
	// a check to be inconclusive or inapplicable.
	Finding string `json:"finding,omitempty"`
	// IsBlocked limits the expectation to the failures for which CheckResult.IsBlockedByStep.
	IsBlocked bool `json:"blocked,omitempty"`
	// IsEarlier is true for an entry about the requests of a release up to 0.8.0.
	IsEarlier bool `json:"earlier,omitempty"`
	// Unconfirmed is true if the check demands a value or a fix that was announced, and that no run has confirmed.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

// End is the last record of a complete log.
type End struct {
	// Lasted is the length of the run.
	Lasted time.Duration `json:"lasted"`
	// Exit is the exit code of the run.
	Exit int `json:"exit"`
	// Cleanup is absent if the run has left nothing on the server.
	Cleanup *Cleanup `json:"cleanup,omitempty"`
	// Doubt is Target.Doubt for a cause that arose during the run.
	Doubt string `json:"doubt,omitempty"`
	// Errors has a difference for each route with errors that the baseline lacks, counted over all checks. It can be nil.
	Errors *BaselineComparison `json:"errors,omitempty"`
	// Confirmation is absent from runs without a baseline, an old build or an expectations file, and from logs up to release 0.7.0.
	Confirmation *Confirmation `json:"confirmation,omitempty"`
}

func (Header) kind() string      { return "header" }
func (Expectation) kind() string { return "expectation" }
func (Plan) kind() string        { return "plan" }
func (Event) kind() string       { return "event" }
func (Lateness) kind() string    { return "lateness" }
func (TimelineEnd) kind() string { return "timeline-end" }
func (Stop) kind() string        { return "stop" }
func (Result) kind() string      { return "result" }
func (Canary) kind() string      { return "canary" }
func (Statement) kind() string   { return "statement" }
func (End) kind() string         { return "end" }

// Log is an event log in memory: the records by kind, in their order.
type Log struct {
	Header       Header
	Expectations []Expectation
	Plan         Plan
	Events       []Event
	Lateness     []Lateness
	Ends         []TimelineEnd
	Stop         *Stop
	Results      []Result
	Canaries     []Canary
	Statements   []Statement
	// End is nil during the run, and in an incomplete log.
	End *End

	lastEvent time.Duration // when the last event was received, if the events are not in memory
}

// Append adds one record. It is not safe for concurrent use.
func (l *Log) Append(record Record) {
	switch r := record.(type) {
	case Header:
		l.Header = r
	case Expectation:
		l.Expectations = append(l.Expectations, r)
	case Plan:
		l.Plan = r
	case Event:
		l.Events = append(l.Events, r)
	case Lateness:
		l.Lateness = append(l.Lateness, r)
	case TimelineEnd:
		if r.Outcome == OutcomeStopped { // copies of the log keep their ends
			l.Ends = slices.DeleteFunc(slices.Clone(l.Ends), func(e TimelineEnd) bool { return e.Timeline == r.Timeline })
		}
		l.Ends = append(l.Ends, r)
	case Stop:
		l.Stop = &r
	case Result:
		l.Results = append(l.Results, r)
	case Canary:
		l.Canaries = append(l.Canaries, r)
	case Statement:
		l.Statements = append(l.Statements, r)
	case End:
		l.End = &r
	}
}

// Records returns the records of the log, in an order in which a file can have them.
func (l *Log) Records() []Record {
	all := appendRecords([]Record{l.Header}, l.Expectations)
	all = append(all, l.Plan)
	all = appendRecords(all, l.Events)
	all = appendRecords(all, l.Lateness)
	all = appendRecords(all, l.Ends)
	if l.Stop != nil {
		all = append(all, *l.Stop)
	}
	all = appendRecords(all, l.Statements)
	all = appendRecords(all, l.Results)
	all = appendRecords(all, l.Canaries)
	if l.End != nil {
		all = append(all, *l.End)
	}
	return all
}

func appendRecords[R Record](all []Record, more []R) []Record {
	for _, record := range more {
		all = append(all, record)
	}
	return all
}
