package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// The limits for the crashes of one target. A target that hangs counts as crashed.
const (
	// After mostNarrowingCrashes or narrowingTime, scenarios that were running at a crash get no further recording.
	mostNarrowingCrashes = 15
	narrowingTime        = 15 * time.Minute
	// After mostCrashes, the target is not started again.
	mostCrashes = 20
)

// afterCrash and a number end the id of a recording that replaces a spoiled recording, and the name of a target that replaces a
// crashed target.
const afterCrash = "after-crash-"

// serverWork is the schedule of one target, which each of its crashes changes.
type serverWork[E any] struct {
	// server has no name for the first target.
	server Server
	// phases have all scenarios, also the finished scenarios, with the ids of their last recordings.
	phases [][]Scenario[E]

	crashes    int
	firstCrash time.Duration
	// suspects are the scenarios that were running at a crash.
	suspects map[string]bool
	// needsNewServer is true if a crash has kept a scenario from undoing a change of the whole target.
	needsNewServer bool

	// unconfirmed are the recordings that have ended since the last answer between two phases. run.mu guards it.
	unconfirmed []reports.TimelineEnd
}

func newServerWork[E any](server Server, phases [][]Scenario[E]) *serverWork[E] {
	return &serverWork[E]{server: server, phases: phases, suspects: map[string]bool{}}
}

// confirmRecordings returns when the target answers, or ctx ends. Without this step between two phases, a crash would spoil the
// recordings of both, and a scenario that runs alone would never be the only suspect.
func (r serverRun[E]) confirmRecordings(ctx context.Context) {
	for r.RestartAfterCrash != nil && ctx.Err() == nil {
		r.mu.Lock()
		ended := len(r.work.unconfirmed)
		r.mu.Unlock()

		if err := r.probe(ctx); err == nil {
			r.mu.Lock()
			r.work.unconfirmed = r.work.unconfirmed[ended:]
			r.mu.Unlock()
			return
		}
		pause(ctx, probeEvery)
	}
}

// recordOnFirst records the scenarios of the first target, across its crashes.
func (r serverRun[E]) recordOnFirst(ctx context.Context) {
	defer r.allowLoad()

	var problem error
	for problem == nil && !r.work.needsNewServer {
		goesOn := r.recordAndWatch(ctx)
		if !goesOn {
			return
		}

		if !r.work.needsNewServer {
			problem = r.RestartAfterCrash(ctx)
		}
	}

	if problem != nil && ctx.Err() == nil {
		r.noteLimit("the crashed server has not started again: %v", problem)
	}

	r.allowLoad() // further targets may hold the room that a new target needs
	r.recordOnReplacements(ctx, r.work)
}

// recordOnReplacements records the rest of the work of a crashed target on new targets.
func (r *run[E]) recordOnReplacements(ctx context.Context, work *serverWork[E]) {
	for goesOn := true; goesOn && ctx.Err() == nil; {
		goesOn = false

		server := work.server
		server.Name = strings.TrimPrefix(fmt.Sprint(server.Name, "-", afterCrash, work.crashes), "-")
		err := r.withServer(ctx, server, func(ctx context.Context, env Environment[E]) {
			goesOn = serverRun[E]{run: r, env: env, work: work, name: server.Name}.recordAndWatch(ctx)
		})

		if err != nil && ctx.Err() == nil {
			r.noteLimit("the remaining scenarios of a crashed server need a new server: %v", err)
		}
	}
}

// planAfterCrash discards the spoiled recordings, and plans new recordings. It returns false if the target must not start again.
func (r serverRun[E]) planAfterCrash(lost *targetLost) (goesOn bool) {
	w := r.work
	w.crashes++
	if w.crashes == 1 {
		w.firstCrash = time.Since(r.start)
	}

	// A scenario that is alone at its second crash would only cause more crashes.
	lost.isIsolated = len(lost.running) == 1 && w.suspects[lost.running[0]]
	for _, id := range lost.running {
		w.suspects[id] = true
	}

	spoiled := r.discardRecordings(lost)
	w.reschedule(lost, spoiled, r.Plan.options)

	budget := r.Plan.options.Budget
	switch {
	case budget > 0 && time.Since(r.start) > budget:
		r.noteLimit("the budget of %s had no time for another start", reports.Duration(budget))
		return false
	case w.crashes == mostCrashes:
		r.noteLimit("a server was not started again after its %dth crash", mostCrashes)
		return false
	case w.crashes >= mostNarrowingCrashes || time.Since(r.start)-w.firstCrash > narrowingTime:
		r.noteLimit("after %d crashes of a server or %s, scenarios that were running at a crash got no further recording",
			mostNarrowingCrashes, reports.Duration(narrowingTime))
		r.dropSuspects()
	}

	r.observe(func(o Observer) {
		if interested, is := o.(CrashObserver); is {
			interested.Restarting(lost.Error())
		}
	})
	return true
}

// CrashObserver is an Observer that learns why a target is started again.
type CrashObserver interface{ Restarting(reason string) }

// discardRecordings ends the recordings again that a crash may have spoiled, now as stopped. It returns their scenarios.
func (r serverRun[E]) discardRecordings(lost *targetLost) (spoiled map[string]bool) {
	r.mu.Lock()
	ends := r.work.unconfirmed
	r.work.unconfirmed = nil
	r.crashes = append(r.crashes, lost)
	r.mu.Unlock()

	spoiled = map[string]bool{}
	for _, end := range ends {
		if end.Ended < lost.trusted {
			continue
		}

		spoiled[firstRecording(end.Timeline)] = true
		r.write(reports.TimelineEnd{
			Timeline: end.Timeline, Started: end.Started, Ended: end.Ended,
			Outcome: reports.OutcomeStopped, Code: string(reports.CauseTargetLost), Reason: lost.Error(),
		})
	}
	return spoiled
}

// reschedule gives the spoiled scenarios the ids of new recordings. The suspects among them move to smaller phases at the end of their
// stage, so that the largest phases run first, and each further crash has fewer suspects.
func (w *serverWork[E]) reschedule(lost *targetLost, spoiled map[string]bool, o Options) {
	var phases, smaller [][]Scenario[E]
	for _, phase := range w.phases {
		var staying, suspects []Scenario[E]
		for _, t := range phase {
			id := firstRecording(t.ID)
			wasRunning := slices.Contains(lost.running, id)
			if spoiled[id] && t.Class.ChangesWholeTarget() && t.RestartsAfter == 0 {
				w.needsNewServer = true
			}
			if spoiled[id] && (!wasRunning || !lost.isIsolated) {
				t.ID = fmt.Sprint(id, "#", afterCrash, w.crashes)
			}

			if wasRunning && stageOf(t, o) != destructiveStage { // the order of destructive scenarios matters
				suspects = append(suspects, t)
			} else {
				staying = append(staying, t)
			}
		}

		phases = append(phases, staying)
		smaller = append(smaller, splitSuspects(suspects, lost, o)...)
	}

	w.phases = slices.DeleteFunc(append(phases, smaller...), func(phase []Scenario[E]) bool { return len(phase) == 0 })
	slices.SortStableFunc(w.phases, func(a, b []Scenario[E]) int { return cmp.Compare(stageOf(a[0], o), stageOf(b[0], o)) })
}

// splitSuspects returns the phases for the scenarios of one phase that were running at a crash. Some of them may be empty.
func splitSuspects[E any](suspects []Scenario[E], lost *targetLost, o Options) [][]Scenario[E] {
	// Scenarios in the background would be suspects of each further crash. They take minutes, so at first they stay together.
	if len(suspects) > 0 && stageOf(suspects[0], o) == waitingStage {
		for i := range suspects {
			suspects[i].Need = NeedsCPU
		}
		return [][]Scenario[E]{suspects}
	}

	// A request that has caused the crash got no answer, so its scenario is among few.
	var unanswered, others []Scenario[E]
	for _, t := range suspects {
		if lost.unanswered[firstRecording(t.ID)] {
			unanswered = append(unanswered, t)
		} else {
			others = append(others, t)
		}
	}

	if len(unanswered) > len(others) {
		unanswered = nil
		others = suspects
	}

	half := len(others) / 2
	return [][]Scenario[E]{others[:half], others[half:], unanswered}
}

// dropSuspects removes the suspects that wait for a recording.
func (r serverRun[E]) dropSuspects() {
	isDropped := func(t Scenario[E]) bool { return r.work.suspects[firstRecording(t.ID)] && !r.hasStarted(t) }
	for i, phase := range r.work.phases {
		r.work.phases[i] = slices.DeleteFunc(phase, isDropped)
	}

	r.work.phases = slices.DeleteFunc(r.work.phases, func(phase []Scenario[E]) bool { return len(phase) == 0 })
}

// hasStarted reports whether the run has begun the recording with the id of the scenario.
func (r *run[E]) hasStarted(t Scenario[E]) bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	_, hasStarted := r.states[t.ID]
	return hasStarted
}

// isSpoiled reports whether a crash has discarded a recording.
func isSpoiled(end reports.TimelineEnd) bool {
	return end.Outcome == reports.OutcomeStopped && end.Code == string(reports.CauseTargetLost)
}

// recordingsAfterCrashes returns the recording that the checks read, for each scenario that has several because of crashes. That is
// the last complete recording, or else the last recording.
func recordingsAfterCrashes(log *reports.Log) map[string]string {
	last := map[string]reports.TimelineEnd{}
	for _, end := range log.Ends {
		id := firstRecording(end.Timeline)
		earlier, hasEarlier := last[id]
		keepsEarlier := hasEarlier && earlier.Outcome != reports.OutcomeStopped && end.Outcome == reports.OutcomeStopped
		if end.Timeline == repeatedRecording(end.Timeline) && !keepsEarlier {
			last[id] = end
		}
	}

	recordings := map[string]string{}
	for id, end := range last {
		if end.Timeline != id {
			recordings[id] = end.Timeline
		}
	}
	return recordings
}

// afterCrashes returns the check as it reads the recordings that have replaced spoiled recordings.
func (b *evaluation) afterCrashes(c Check) Check {
	c.Scenarios = slices.Clone(c.Scenarios)
	for i, id := range c.Scenarios {
		c.Scenarios[i] = cmp.Or(b.replacements[id], id)
	}
	return c
}

// repeatedRecording returns the id of the recording that a second recording, a third recording or a copy repeats. Other ids stay.
func repeatedRecording(id string) string {
	scenario, rest, _ := strings.Cut(id, "#")
	if !strings.HasPrefix(rest, afterCrash) {
		return scenario
	}

	number, _, _ := strings.Cut(rest, "#")
	return scenario + "#" + number
}
