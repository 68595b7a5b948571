package conformance

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// restartable is a source that can start its server again after a crash.
type restartable interface {
	RestartAfterCrash(ctx context.Context) error
}

// restartsAfterCrash is false for repetitions and controls, which must show a crash to their caller.
func (o Options) restartsAfterCrash() bool {
	_, canRestart := o.Source.(restartable)
	return o.RestartAfterCrash && canRestart && o.round == nil && !o.isControl
}

// restarterFor returns the function for engine.Session.RestartAfterCrash, or nil. It must be called after the preparations of a run:
// a server that has crashed during them seems to lack features, which would give false verdicts after its restart.
func restarterFor(ctx context.Context, o Options, env environment) func(context.Context) error {
	if !o.restartsAfterCrash() {
		return nil
	}
	if err := env.checkAlive(ctx); err != nil {
		return nil
	}

	return func(ctx context.Context) error {
		if err := o.Source.(restartable).RestartAfterCrash(ctx); err != nil {
			return err
		}

		env.warmUp(ctx, env.withAPI(env.Target()))
		return env.checkAlive(ctx)
	}
}

func (e environment) checkAlive(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()

	return e.Alive(ctx)
}

// Control is what the old build has done under the load of a run that has lost its server.
type Control struct {
	// Runs is the number of runs on the old build, with the last run.
	Runs int
	// Crash says how the last run has lost its server. It is empty if the old build has survived all runs.
	Crash string
}

const (
	mostControlRuns = 6
	// No run of a control begins after timeForControl.
	timeForControl = 15 * time.Minute
	// timeAfterCrash is how much longer a run of a control lasts than the run that has lost its server.
	timeAfterCrash = time.Minute
)

// RunControl repeats a run that has lost its server on new servers of o.Base, until one of them crashes or hangs too.
// The options are those of that run. Base must start servers that may be discarded.
func RunControl(ctx context.Context, o Options, lost reports.Stop) (Control, error) {
	if o.Base == nil || o.Baseline == nil {
		return Control{}, errors.New("expected options with Base and Baseline")
	}

	var control Control
	end := time.Now().Add(timeForControl)

	for control.Crash == "" && control.Runs < mostControlRuns && time.Now().Before(end) {
		stop, err := newOldSide(o).runControl(ctx, lost.At+timeAfterCrash)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return control, err
		}

		control.Runs++
		if stop != nil && stop.Cause == reports.CauseTargetLost {
			control.Crash = stop.Reason
		}
	}
	return control, nil
}

// runControl makes a main run without repetitions on a new server. It returns nil if that run has ended in time.
func (s *side) runControl(ctx context.Context, length time.Duration) (*reports.Stop, error) {
	s.open(ctx)
	if s.err != nil {
		return nil, s.err
	}
	if !s.source.IsDisposable() {
		s.close()
		return nil, errors.New("the old build is a running server, which must not get a load that may crash it")
	}

	limited, cancel := context.WithTimeout(ctx, length)
	defer cancel()

	o := s.optionsOfRun(nil)
	o.isControl = true
	log, _, err := runPlan(limited, o)

	s.close()
	if err := cmp.Or(err, s.err); err != nil {
		return nil, err
	}
	return log.Stop, nil
}
