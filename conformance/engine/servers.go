package engine

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"
)

// Server describes a further target. Scenarios that give the same name share one, and are scheduled there by their classes.
type Server struct {
	Name string
	// Properties and Files are the settings in which it differs from the first target. The engine only passes them on.
	Properties, Files map[string]string
	// OrdinaryStart asks for the start that users make, even if a faster one is possible.
	OrdinaryStart bool
}

// HasSettings reports whether the first target cannot stand in for the server. The receiver may be nil.
func (s *Server) HasSettings() bool { return s != nil && len(s.Properties)+len(s.Files) > 0 }

// ReplacesCrashed reports whether the server takes over the remaining scenarios of a crashed target.
func (s *Server) ReplacesCrashed() bool { return strings.Contains(s.name(), afterCrash) }

// name returns "" for the first target.
func (s *Server) name() string {
	if s == nil {
		return ""
	}
	return s.Name
}

// ServerStarter is an Environment that can start further targets.
type ServerStarter[E any] interface {
	// WithServer starts a target, calls use, and stops the target. It may first wait until the machine has room for it. An error
	// means that use was not called.
	WithServer(ctx context.Context, s Server, use func(context.Context, Environment[E])) error
}

// serverRun is the part of a run on one target.
type serverRun[E any] struct {
	*run[E]
	env  Environment[E]
	work *serverWork[E]
	// name is empty for the first target.
	name string
	// isFirst is false for a further target.
	isFirst bool
	// furtherEnded is closed when all further targets have ended. It is nil for those, and in a run without them.
	furtherEnded chan struct{}
}

// recordOnAllServers returns when the scenarios of all targets have ended.
func (r *run[E]) recordOnAllServers(ctx context.Context) {
	var further sync.WaitGroup
	defer further.Wait()

	all := byServer(r.Plan.phases)
	further.Go(func() {
		if r.Plan.options.Waits {
			r.startAfterTimedScenarios(ctx, all[1:], &further)
			return
		}

		for _, phases := range all[1:] {
			// While the first target measures time, the others start one after the other.
			started := make(chan struct{})
			further.Go(func() { r.recordOnFurther(ctx, phases, started) })
			select {
			case <-started:
			case <-r.loadAllowed:
			}
		}
	})

	first := serverRun[E]{run: r, env: r.Environment, work: newServerWork(Server{}, all[0]), isFirst: true}
	if len(all) > 1 {
		first.furtherEnded = make(chan struct{})
		go func() {
			further.Wait()
			close(first.furtherEnded)
		}()
	}
	first.recordOnFirst(ctx)
}

// startAfterTimedScenarios starts the further targets when the first target has measured its times. Targets that measure times
// themselves come last, so that no start is under way when their scenarios begin.
func (r *run[E]) startAfterTimedScenarios(ctx context.Context, targets [][][]Scenario[E], running *sync.WaitGroup) {
	<-r.loadAllowed

	for _, isTimed := range []bool{false, true} {
		var starts []chan struct{}
		for _, phases := range targets {
			if slices.ContainsFunc(slices.Concat(phases...), measuresTime) == isTimed {
				started := make(chan struct{})
				starts = append(starts, started)
				running.Go(func() { r.recordOnFurther(ctx, phases, started) })
			}
		}

		for _, started := range starts {
			<-started
		}
	}
}

// measuresTime is false for a scenario that restarts its target, and so needs no warm target.
func measuresTime[E any](t Scenario[E]) bool {
	return t.Need == "" && t.Repeatable && t.RestartsAfter == 0
}

// recordOnFurther starts the target of the phases, and records them. It closes started when the start has ended.
func (r *run[E]) recordOnFurther(ctx context.Context, phases [][]Scenario[E], started chan<- struct{}) {
	work := newServerWork(*phases[0][0].Server, phases)
	further := serverRun[E]{run: r, work: work, name: work.server.Name}

	goesOn := false
	err := r.withServer(ctx, work.server, func(ctx context.Context, env Environment[E]) {
		close(started)
		further.env = env
		goesOn = further.recordAndWatch(ctx)
	})
	if goesOn {
		r.recordOnReplacements(ctx, work)
	}
	if err == nil {
		return
	}

	close(started)
	if ctx.Err() == nil {
		r.reportFailedStart(phases, err)
	}

	further.env = unavailable[E]{r.Environment, err}
	for _, t := range slices.Concat(phases...) {
		further.runScenario(ctx, t)
	}
}

// StartObserver is an Observer that learns at once that a further target has not started, and what the run therefore leaves out.
type StartObserver interface {
	NotStarted(scenarios, cases int, reason string)
}

func (r *run[E]) reportFailedStart(phases [][]Scenario[E], err error) {
	observer, isInterested := r.Observer.(StartObserver)
	if !isInterested {
		return
	}

	scenarios := slices.Concat(phases...)
	cases := 0
	for _, t := range scenarios {
		if t.Cases != nil {
			cases += t.Cases()
		}
	}

	r.observe(func(Observer) { observer.NotStarted(len(scenarios), cases, err.Error()) })
}

// withServer is ServerStarter.WithServer for any environment.
func (r *run[E]) withServer(ctx context.Context, s Server, use func(context.Context, Environment[E])) error {
	starter, canStart := r.Environment.(ServerStarter[E])
	if !canStart {
		return Untestable("a further server is needed, which this run cannot start")
	}
	return starter.WithServer(ctx, s, use)
}

// unavailable is the environment of a target that has not started.
type unavailable[E any] struct {
	Environment[E]
	err error
}

func (u unavailable[E]) Lease(context.Context, string, Class) (none E, _ func(), _ error) {
	return none, nil, u.err
}

// recordAndWatch records the phases until their end, or until the target stops answering. That ends the whole run, unless it may go on
// after a crash. goesOn is true if the caller must then provide a target for the rest.
func (r serverRun[E]) recordAndWatch(ctx context.Context) (goesOn bool) {
	alive, end := context.WithCancel(ctx)
	defer end()

	recording, done := context.WithCancel(ctx)
	defer done()

	began := time.Since(r.start)
	var scenarios sync.WaitGroup
	scenarios.Go(func() {
		defer done()
		r.recordPhases(alive)
	})

	lost := r.watchTarget(ctx, recording, began)
	if lost == nil {
		scenarios.Wait()
		return false
	}

	end()
	scenarios.Wait()
	r.findRunning(lost)

	if r.RestartAfterCrash == nil {
		r.stop(lost)
		return false
	}
	return r.planAfterCrash(lost)
}

// recordPhases records the scenarios that have not started, in the order of their phases, and repeats the scenarios whose results prove
// nothing.
func (r serverRun[E]) recordPhases(ctx context.Context) {
	o := r.Plan.options
	var background sync.WaitGroup
	defer background.Wait()

	var last [][]Scenario[E]
	for _, planned := range r.work.phases {
		phase := slices.DeleteFunc(slices.Clone(planned), r.hasStarted)
		if len(phase) == 0 || ctx.Err() != nil {
			continue
		}

		stage := stageOf(phase[0], o)
		if stage > quietStage {
			r.allowLoad()
		}
		if stage >= exclusiveStage {
			background.Wait()
		}
		if !r.isFirst && needsCPU(phase) {
			await(ctx, r.loadAllowed)
		}

		switch {
		case stage == waitingStage:
			r.recordInBackground(ctx, phase, &background)
		case stage == destructiveStage && phase[0].Last:
			last = append(last, phase)
		case stage == restartStage:
			r.runSharingRestart(ctx, phase)
		default:
			r.runPhase(ctx, phase, o.maxLive())
		}
		r.confirmRecordings(ctx)
	}

	if ctx.Err() != nil { // after a crash, the first target still has times to measure
		return
	}

	r.allowLoad()
	if r.Confirm != nil && r.furtherEnded != nil { // the second recordings then meet no start and no load
		await(ctx, r.furtherEnded)
	}

	r.remedy(ctx)
	r.repeat(ctx)
	r.repeatAfterLoad(ctx)

	for _, phase := range last {
		r.confirmRecordings(ctx)
		r.runPhase(ctx, phase, 1)
	}
}

// await returns when the channel is closed, or ctx has ended.
func await(ctx context.Context, closed <-chan struct{}) {
	select {
	case <-closed:
	case <-ctx.Done():
	}
}

// allowLoad lets the scenarios of further targets begin that need CPU time. Only the first target decides that.
func (r serverRun[E]) allowLoad() {
	if r.isFirst {
		r.allowingLoad.Do(func() { close(r.loadAllowed) })
	}
}

// recordInBackground starts scenarios that mostly wait. Their second recordings run beside the first ones, because a repetition
// afterwards would take minutes.
func (r serverRun[E]) recordInBackground(ctx context.Context, phase []Scenario[E], background *sync.WaitGroup) {
	var seconds []Scenario[E]
	for _, t := range phase {
		if t.Repeatable {
			t.ID += secondRecording
			seconds = append(seconds, t)
		}
	}

	background.Go(func() { r.runPhase(ctx, phase, len(phase)) })
	if len(seconds) > 0 {
		background.Go(func() {
			pause(ctx, secondRecordingDelay)
			r.runPhase(ctx, seconds, len(seconds))
		})
	}
}
