// Package watch runs an unchanged application against reference servers. It records what the application does, injects faults one
// after the other, and evaluates the checks of the suite that need nothing but the traffic.
package watch

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Config says what to watch.
type Config struct {
	Start Starter
	// GetsList says that the application certainly has the addresses of all servers.
	GetsList bool
	// Seed is the data of the servers, and Port the HTTP port of the first one, 0 for any.
	Seed refserver.Seed
	Port int
	// Settle is how long the application must do nothing new before the first fault.
	Settle time.Duration
	// Limit is the time for the whole run. The application has half of it for its first request.
	Limit time.Duration
	// Progress gets a sentence for each step.
	Progress func(string)
}

// Marks of the trace. The name of a step or an item follows those that end with a space.
const (
	// stepMark is the start of a step. skippedMark has the obstacle of a step that would not affect the application.
	stepMark    = "step "
	skippedMark = "skipped "
	// overMark ends the observation of a step before the next one begins.
	overMark = "observation over"
	// endedMark is the end of an application that was not asked to end, and has its status. outputMark has its last lines.
	endedMark  = "application ended"
	outputMark = "last output"
	// silentMark says that the application has sent no request in time.
	silentMark = "no request"
	// startingMark says that the application was still busy, and had not registered, when the faults had to begin.
	startingMark = "still starting"
	// lostMark has the condition of an item that was lost before the faults. comparedMark ends the search for such items.
	lostMark     = "lost "
	comparedMark = "compared"
	// givenUpMark names an item that the application seems to have ended on purpose.
	givenUpMark = "given up "
	// budgetMark says that a step has run out of time, and has the limit of the run.
	budgetMark = "time over"
	// killedMark says that the application got no chance to shut down.
	killedMark = "killed"
	// listedMark has the listing of a moment, as JSON. portsMark has the ports on which the application listens.
	listedMark = "listed "
	portsMark  = "listening ports"
	// shutdownMark is the moment of SIGTERM.
	shutdownMark = "shutdown"
	// createdMark names a configuration that the run has created. hintMark has what the seed says about a missing item.
	createdMark = "created "
	hintMark    = "hint "
)

// run is the state of the scenario.
type run struct {
	*harness.Env
	Config
	checks  *checks
	cluster *refserver.Cluster
	servers []*refserver.Server
	app     *Application
	// deadline is the time at which the last step must have ended.
	deadline time.Duration
}

// watch is the scenario. Its error says that the servers or the application could not be started.
func watch(e *harness.Env, c Config, checks *checks) (err error) {
	r := &run{Env: e, Config: c, checks: checks, deadline: c.Limit - shutdownTime - 2*time.Second}
	e.Redact(new(redactor).hide)
	if err := r.startServers(); err != nil {
		return fmt.Errorf("start the servers: %w", err)
	}
	r.note(stepMark+startStep.name, "")
	addresses := harness.Addresses(r.servers...)
	c.Progress(fmt.Sprintf("Starting the application. The servers of line %s are %s.", e.Line, strings.Join(addresses, ", ")))
	if r.app, err = c.Start(addresses, e.Network()); err != nil {
		return fmt.Errorf("start the application: %w", err)
	}
	e.Defer(r.app.Stop)

	if r.awaitStart() {
		r.handOver()
		r.awaitVerdicts(startStep)
		r.compare()
		r.noteFirstListing()

		firstFault := slices.IndexFunc(laterSteps, func(s *step) bool { return s.isFault })
		for i, s := range laterSteps {
			if i == firstFault { // a listener can have ended with its first poll or its first change
				r.compare()
			}
			r.take(s)
		}
	}
	if r.Now() >= r.deadline {
		r.noteTimeOver()
	}

	r.noteHints()
	r.shutDown()
	return nil
}

// notRecovered is the obstacle of a step that would have affected the application before the faults.
const notRecovered = "the application had not recovered from an earlier fault"

// lostBefore is the obstacle of a step that would have affected an item which the application has lost by itself.
const lostBefore = "what they affect was lost before the first fault"

// take takes a step, unless it is not selected, would not affect the application, or does not fit into the time that is left.
func (r *run) take(s *step) {
	if !r.checks.isSelected(s) || r.hasEnded() {
		return
	}
	var obstacle string
	r.read(func(t *trace.Trace) { obstacle = r.obstacleOf(s, t) })
	isRecoveryCutShort := obstacle == notRecovered && r.Now() >= r.deadline
	if obstacle != "" && !isRecoveryCutShort {
		r.note(skippedMark+s.name, obstacle)
		return
	}
	if r.Now()+s.takes > r.deadline {
		r.noteTimeOver()
		return
	}

	r.Progress(s.title + ".")
	r.Sleep(time.Millisecond) // in virtual time, the step before would otherwise end at its own start
	if s.isFault {
		r.noteListing(beforeStep(s))
	}
	r.Mark(stepMark + s.name)
	s.inject(r, s)

	isWell := r.awaitVerdicts(s)
	if isWell && s.isFault {
		r.awaitRest(s)
	}
	if s.isFault {
		r.noteListingAfter(s)
	}
	r.clearFaults()
}

// obstacleOf tells a step that does not concern the application from one that finds nothing left to disturb.
func (r *run) obstacleOf(s *step, t *trace.Trace) string {
	obstacle := s.obstacle(r, t)
	if obstacle == "" {
		return ""
	}
	if len(t.Faults) > 0 && s.obstacle(r, upTo(t, t.Faults[0].At-1)) == "" {
		return notRecovered
	}

	for _, l := range lossesIn(t) {
		withItem := s.obstacle(r, &trace.Trace{Wire: []*trace.Event{l.request}, End: l.request.At})
		if withItem == "" {
			return lostBefore
		}
		if withItem == oneServer {
			return oneServer
		}
	}
	return obstacle
}

func (r *run) noteTimeOver() { r.note(budgetMark, r.Limit.String()) }

// steadyTime is longer than servers take to list a change.
const steadyTime = 1500 * time.Millisecond

// awaitVerdicts waits until the checks of a step are decided, and still are a moment later: a client that connects twice can lose
// again what it has restored. It reports whether none of them has failed.
func (r *run) awaitVerdicts(s *step) (isWell bool) {
	isDecided := func(t *trace.Trace) bool {
		results := r.checks.ofStep(t, s)
		isWell = !slices.ContainsFunc(results, trace.Result.Failed)
		return !slices.ContainsFunc(results, isPending)
	}
	if !r.await(r.deadline, isDecided) {
		return false
	}
	if s.isFault && isWell {
		r.Sleep(steadyTime)
		return r.await(r.deadline, isDecided) && isWell
	}
	return isWell
}

// awaitRest waits for the items that no selected check is about, so that the next step finds the application whole. A selected check
// can build on a reconnection, and so become undecided only now.
func (r *run) awaitRest(s *step) {
	const restTime = 30 * time.Second

	r.await(r.Now()+restTime, func(t *trace.Trace) bool {
		_, lost := recovery(viewOf(t, s), s)
		return len(lost) == 0
	})
	r.await(r.deadline, func(t *trace.Trace) bool { return !slices.ContainsFunc(r.checks.ofStep(t, s), isPending) })
}

// await waits until a condition holds, and reports whether it did before a time and before the end of the application.
func (r *run) await(until time.Duration, condition func(*trace.Trace) bool) bool {
	// Verdicts use the times in the trace, so this interval only delays the next step.
	const interval = 250 * time.Millisecond
	for {
		hasEnded := r.hasEnded()
		if r.Holds(condition) {
			return true
		}
		if hasEnded || r.Now() >= min(until, r.deadline) {
			return false
		}
		r.Sleep(interval)
	}
}

func (r *run) hasEnded() bool {
	select {
	case <-r.app.Done:
		return true
	default:
		return false
	}
}

func (r *run) clearFaults() {
	for _, server := range r.servers {
		server.ClearFaults()
	}
}

func (r *run) note(name, value string) { r.Note(r.Now(), name, value) }

// read calls a function with the trace so far.
func (r *run) read(use func(*trace.Trace)) {
	r.Holds(func(t *trace.Trace) bool {
		use(t)
		return true
	})
}
