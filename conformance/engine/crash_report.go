package engine

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// mostNamedScenarios is how many of the running scenarios a message names. The log has all, as stopped recordings.
const mostNamedScenarios = 5

// targetLost is the cause of a recording that ended because its target stopped answering.
type targetLost struct {
	// server is empty for the first target.
	server string
	// trusted is when the target last answered a probe, and noticed when the next probe had failed.
	trusted, noticed time.Duration
	probes           int
	err              error

	// running are the scenarios that ran between those two moments. The scenarios in unanswered come first.
	running []string
	// unanswered are the scenarios that were waiting for an answer when the first request was lost.
	unanswered map[string]bool
	// isIsolated is true if one scenario was running, and has also been running at an earlier crash.
	isIsolated bool
}

func (e *targetLost) Error() string {
	server := "the server"
	if e.server != "" {
		server = "the further server " + e.server
	}

	const format = "%s stopped responding after %s (%d probes failed): %v; %s"
	return fmt.Sprintf(format, server, reports.Duration(e.trusted), e.probes, e.err, e.whatWasRunning())
}

func (e *targetLost) Unwrap() error { return e.err }

func (e *targetLost) whatWasRunning() string {
	switch len(e.running) {
	case 0:
		return "no scenario was running"
	case 1:
		return "only the scenario " + e.running[0] + " was running"
	}
	return fmt.Sprintf("%d scenarios were running: %s", len(e.running), plaintext.List(e.running, ", ", mostNamedScenarios))
}

// findRunning adds the scenarios to a crash. They must have ended.
func (r serverRun[E]) findRunning(lost *targetLost) {
	r.mu.Lock()
	defer r.mu.Unlock()

	recordings := map[string]bool{}
	scenarios := map[string]bool{}
	for _, end := range r.work.unconfirmed {
		if end.Ended >= lost.trusted && end.Started <= lost.noticed {
			recordings[end.Timeline] = true
			scenarios[firstRecording(end.Timeline)] = true
		}
	}

	var withoutAnswer []reports.Event
	firstLoss := time.Since(r.start)
	for _, e := range r.log.Events {
		if recordings[e.Timeline] && e.Received >= lost.trusted && isLost(e) {
			withoutAnswer = append(withoutAnswer, e)
			firstLoss = min(firstLoss, e.Received)
		}
	}

	lost.unanswered = map[string]bool{}
	for _, e := range withoutAnswer {
		if id := firstRecording(e.Timeline); e.Sent <= firstLoss {
			lost.unanswered[id] = true
			delete(scenarios, id)
		}
	}

	lost.running = slices.Concat(slices.Sorted(maps.Keys(lost.unanswered)), slices.Sorted(maps.Keys(scenarios)))
}

// noteLimit keeps a reason why scenarios have no recording after a crash.
func (r *run[E]) noteLimit(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if limit := fmt.Sprintf(format, args...); !slices.Contains(r.crashLimits, limit) {
		r.crashLimits = append(r.crashLimits, limit)
	}
}

// writeCrashes ends the recording of a run whose targets have crashed. interruption may be nil. The stop record gives the run the exit
// code of a crash, and keeps it from becoming a baseline.
func (r *run[E]) writeCrashes(interruption error) {
	if interruption != nil {
		r.noteLimit("%s", r.stopRecord(interruption).Reason)
	}

	text := fmt.Sprintf("Crashes and hangs: %d. No check has read a recording that they have spoiled. Scenarios without another recording: %d.",
		len(r.crashes), r.countUnrecorded())
	r.write(reports.Statement{
		Topic: reports.TopicRestarts, Kind: reports.StatementWarning, Text: text,
		Details: slices.Concat(r.crashLimits, describeCrashes(r.crashes)),
	})

	now := time.Since(r.start)
	r.write(reports.Stop{Cause: reports.CauseTargetLost, At: now, LastAlive: now, Reason: r.crashes[0].Error()})
}

// countUnrecorded returns the number of planned scenarios without a complete recording.
func (r *run[E]) countUnrecorded() int {
	recorded := map[string]bool{}
	for _, end := range r.log.Ends {
		if end.Outcome != reports.OutcomeStopped && end.Timeline == repeatedRecording(end.Timeline) {
			recorded[firstRecording(end.Timeline)] = true
		}
	}
	return len(r.log.Plan.Timelines) - len(recorded)
}

// describeCrashes returns one line for each cause, with the fewest scenarios that were running at it.
func describeCrashes(crashes []*targetLost) (lines []string) {
	var causes []string
	byCause := map[string][]*targetLost{}
	for _, lost := range crashes {
		cause := lost.err.Error()
		if byCause[cause] == nil {
			causes = append(causes, cause)
		}
		byCause[cause] = append(byCause[cause], lost)
	}

	for _, cause := range causes {
		same := byCause[cause]

		var isolated []string
		for _, lost := range same {
			if lost.isIsolated {
				isolated = append(isolated, lost.running[0])
			}
		}

		narrowest := slices.MinFunc(same, func(a, b *targetLost) int { return cmp.Compare(len(a.running), len(b.running)) })
		scenarios := fmt.Sprintf("at %s, %s", reports.Duration(narrowest.trusted), narrowest.whatWasRunning())
		if len(isolated) > 0 {
			scenarios = "it happened again with only one scenario running: " + strings.Join(isolated, ", ")
		}
		lines = append(lines, fmt.Sprintf("%d of %d: %s; %s", len(same), len(crashes), cause, scenarios))
	}
	return lines
}
