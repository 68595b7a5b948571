// Package engine plans, runs and evaluates conformance suites. Scenarios act on a target and record what happens; checks then
// evaluate the recording. The package does not depend on Nacos.
//
// All scenarios run in parallel, because most of their time is waiting. Scenarios that change the whole server run alone afterwards
// (schedule.go). A crash discards only the recordings that it has spoiled, and their scenarios run again in smaller groups (crash.go).
package engine

import (
	"context"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Suite is one area of behaviour: the scenarios that are recorded and the checks that read them.
// E is the type of the target that scenarios act on.
type Suite[E any] struct {
	Area      string
	Scenarios []Scenario[E]
	Checks    []Check
}

// Class describes how a scenario affects its target. It decides which scenarios can run at the same time.
type Class string

const (
	// Shared scenarios use unique names and run in parallel.
	Shared Class = "shared"
	// Quiet scenarios need a target with little load: they start when the shared ones have ended.
	Quiet Class = "quiet"
	// Exclusive scenarios change the whole target (a switch, a restart) and undo it: each runs alone, or on its own target. Those
	// that only restart it share a restart.
	Exclusive Class = "exclusive"
	// Destructive scenarios change the whole target and may leave damage behind.
	Destructive Class = "destructive"
)

// ChangesWholeTarget reports whether scenarios of the class affect other users of the target. They run only with
// Options.Destructive, which the caller also sets for targets that the tool started.
func (c Class) ChangesWholeTarget() bool { return c == Exclusive || c == Destructive }

// Need is the resource that a scenario mostly uses. A scenario without a Need measures time and needs prompt answers.
type Need string

const (
	// NeedsTime is for a scenario that mostly waits. With Options.Waits, it runs beside the others.
	NeedsTime Need = "time"
	// NeedsCPU is for a scenario that keeps its target busy. With Options.Waits or on a further target, it starts when the shared and
	// quiet scenarios of the first target have measured their times.
	NeedsCPU Need = "cpu"
)

// Optional is a group of scenarios that are left out like slow ones.
const Optional = "optional"

// Scenario acts on a target, with unique names, and records what happens. It evaluates nothing.
type Scenario[E any] struct {
	// ID is dotted and starts with the area: "heartbeat.never-renewed".
	ID string
	// FormerArea is set if the scenario has moved to another area. Its id then starts with the former one.
	FormerArea string
	// Description is one sentence for readers of plans and reports.
	Description string
	Class       Class
	Need        Need
	// Server is the further target of the scenario, nil for the first target. The environment must then be a ServerStarter.
	Server *Server
	// Cases returns how often the scenario plans to call Recorder.CountCase. It may be nil.
	Cases func() int
	// Group is the slow group of the scenario, empty if every run records it.
	Group string
	// Duration is the planned length, from which the plan calculates the length of the run.
	Duration time.Duration
	// Waiting is how much longer it may wait for something whose length cannot be planned, such as the start of a server.
	Waiting time.Duration
	// RestartsAfter is the planned time until an exclusive scenario calls Restart, 0 if it does not. It must change nothing else of the
	// whole target: all such scenarios run in parallel, and share one restart.
	RestartsAfter time.Duration
	// Last is true for a destructive scenario that can spoil the target for good. It also waits for the second recordings of the others.
	Last bool
	// Repeatable allows a second recording if the target or the test machine was too slow for the first.
	Repeatable bool
	// Features are the features that the target must have: "http.v2", "grpc".
	Features []string
	// Writes names the kinds of writes that the scenario makes, for Options.Forbidden.
	Writes []string
	// Run acts on the target. It must return soon after ctx ends. An error made by Untestable means that a
	// prerequisite was missing; any other error is a defect of the scenario, and its checks are harness-error.
	Run func(ctx context.Context, env E, rec *Recorder) error

	// delay comes before the start of a copy.
	delay time.Duration
}

// Check evaluates one or more recorded scenarios.
type Check struct {
	// ID is the id of its requirement, a dot and the variant: "naming.heartbeat.unhealthy-after-timeout.v1".
	ID string
	// Rule is the requirement for the line under test, from the catalogue.
	Rule Rule
	// Requirement is the id of the catalogue entry.
	Requirement string
	// Labels are labels in addition to those for level, area and class: "transport:v1".
	Labels []string
	// Scenarios are the ids of the scenarios whose events Verify reads.
	Scenarios []string
	// Features are features that the check needs in addition to those of its scenarios.
	Features []string
	// WithFaults says that slow and lost answers are part of its scenarios, so that they put no failure in doubt.
	WithFaults bool
	// ReadsLastRecording says that a further recording of its scenario knows more, and so also replaces a pass; see Remedy.
	ReadsLastRecording bool
	// Verify states its expectations on h through g. The same history must always give the same verdict.
	Verify func(g gomega.Gomega, h History)
	// Diagnose finds the step that went wrong when the check has failed or is untestable. It may be nil.
	Diagnose func(Failure) (Diagnosis, bool)
}

// Rule is a requirement for one line.
type Rule struct {
	Description string
	// Violation says what is wrong with a server that fails: "Anybody can create users".
	Violation string
	Level     reports.Level
	// Tier and Sources are those of the requirement.
	Tier    string
	Sources []reports.Source
	// Expected is the value for this line, in words.
	Expected string
	// Window is the time of the expected change, zero if the requirement has none.
	Window Window
	// Values are the values that differ between lines, by name: "status", "text".
	Values map[string]string
	// Applies is false when the requirement does not hold for this line, or cannot be tested on it.
	Applies bool
	// NotApplicableReason is the reason why the rule does not apply.
	NotApplicableReason string
	// Obstacle is that reason for programs. It may be empty.
	Obstacle reports.Obstacle
	// NotExamined is true when the rule does not apply because it is not known yet what servers of this line do.
	NotExamined bool
	// Doubt says why a failure proves nothing on this target, so that it is inconclusive. It is empty as a rule.
	Doubt string
}

// Window is an interval of time after a stimulus: open at After, closed at Until.
type Window = reports.Window
