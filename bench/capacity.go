package bench

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// CapacityOptions describe the search for the largest fleet that a server holds. Sizes are numbers of applications.
type CapacityOptions struct {
	// Source is the server for a fleet in this process. Otherwise Workers are connections to calls of ServeFleet, which share the fleet.
	Source  fixtures.Source
	Workers []io.ReadWriter

	Shape result.Shape
	// Notes say how the shape differs from the deployment. The result repeats them.
	Notes []string
	// FitClients gives all applications a client of 1.x if the server has no gRPC port.
	FitClients bool
	// From is the first size, by default the deployment of the shape or DefaultFleet. UpTo is the largest size, 0 for any.
	From, UpTo int
	// Kill kills a node, and returns how to start it again. By default, only nodes that the source has started are killed.
	Kill func(ctx context.Context, node int) (cluster.Undo, error)
	// Thresholds are limits such as capacity>=5000.
	Thresholds []string

	// Meter, Tool, Command and Out are as in Options.
	Meter   *meter.Meter
	Tool    reports.Tool
	Command string
	Out     string
	// Notify gets lines of progress. It may be nil.
	Notify func(string)
}

const (
	// DefaultFleet is the first size of a fleet.
	DefaultFleet = 500
	// SmallestFleet is the smallest size for each load generator.
	SmallestFleet = 10
)

const (
	// mostSteps ends the search for a limit that keeps moving.
	mostSteps = 40

	// settleLimit is the time for a server to catch up after a growth.
	settleLimit = 30 * time.Second
)

// Check returns an error for options that cannot work on any server.
func (o CapacityOptions) Check() error {
	return cmp.Or(o.Shape.Check(), threshold.CheckCapacity(o.Thresholds, o.Shape))
}

// capacityTest is a call of Capacity.
type capacityTest struct {
	CapacityOptions
	parts  []fleetPart
	search sizeSearch
	run    *result.Run
	// ceiling says why the load generators can carry no larger fleet.
	ceiling string
}

// Capacity grows a fleet until the server breaks a promise to its clients, narrows that limit down to a range, and confirms both
// ends. It overloads the server on purpose.
func Capacity(ctx context.Context, o CapacityOptions) (*result.Run, error) {
	if err := o.Check(); err != nil {
		return nil, err
	}

	t := newCapacityTest(o)
	if err := t.open(ctx); err != nil {
		t.close(ctx)
		return nil, &PreparationError{err}
	}

	run := t.run
	unfinished := t.findLimit(ctx)
	run.Stop = stopped(ctx.Err())
	if run.Stop != nil {
		unfinished = errors.New("the search was interrupted")
	}
	run.Load.Duration = time.Since(run.Start).Seconds()
	t.close(ctx)

	run.Verdict = t.search.conclude(run.Capacity, t.ceiling, unfinished)
	run.Thresholds = threshold.JudgeCapacity(o.Thresholds, run)
	if o.Out == "" {
		return run, nil
	}
	return run, atomicfile.Write(filepath.Join(o.Out, ResultFile), 0o644, run.Write)
}

// nodeKiller is a source that has started its nodes.
type nodeKiller interface {
	KillNode(ctx context.Context, node int) (cluster.Undo, error)
}

func newCapacityTest(o CapacityOptions) *capacityTest {
	o.From = cmp.Or(o.From, o.Shape.Deployment, DefaultFleet)
	o.From = max(SmallestFleet, min(o.From, cmp.Or(o.UpTo, o.From)))
	o.Meter = cmp.Or(o.Meter, meterOf(o.Source))
	if killer, canKill := o.Source.(nodeKiller); canKill && o.Kill == nil {
		o.Kill = killer.KillNode
	}
	if o.Notify == nil {
		o.Notify = func(string) {}
	}

	t := &capacityTest{CapacityOptions: o, run: &result.Run{Schema: result.Schema, Tool: o.Tool, Command: o.Command, Start: time.Now()}}
	for _, worker := range o.Workers {
		t.parts = append(t.parts, newRemotePart(worker))
	}
	if len(t.parts) == 0 {
		t.parts = append(t.parts, &localPart{source: o.Source, meter: o.Meter})
	}
	return t
}

// open prepares the parts, and describes the test.
func (t *capacityTest) open(ctx context.Context) error {
	replies, err := t.tell(ctx, order{Action: openFleet, Shape: t.Shape, FitClients: t.FitClients})
	if err != nil {
		return err
	}

	if slices.ContainsFunc(replies, func(r reply) bool { return r.Setup.FleetVersion != operation.FleetVersion }) {
		return errors.New("expected load generators with the same fleet, found another version: use the same nacos-tck on all machines")
	}

	weakest := slices.MinFunc(replies, func(a, b reply) int { return a.Setup.Largest - b.Setup.Largest }).Setup
	largest := weakest.Largest * len(t.parts)
	t.ceiling = fmt.Sprintf("a load generator may open %d files, which is enough for %d applications: "+
		"for more, raise ulimit -n, or add load generators with --worker or --pods", weakest.Files, weakest.Largest)
	if weakest.Largest < SmallestFleet {
		return errors.New(t.ceiling)
	}
	if t.UpTo == 0 || t.UpTo > largest {
		t.Notify(t.ceiling)
	}

	smallest := SmallestFleet * len(t.parts)
	t.search = sizeSearch{first: t.From, smallest: smallest, largest: max(smallest, min(largest, cmp.Or(t.UpTo, largest)))}
	t.describe(replies[0].Setup)
	return nil
}

func (t *capacityTest) describe(s fleetSetup) {
	run := t.run
	run.Target = s.Target
	run.Environment = s.Environment
	run.Problems = slices.Concat(t.Notes, s.Assumptions)
	run.Load = result.Load{Fleet: s.Shape.String(), Nodes: s.Nodes}
	run.Capacity = &result.Capacity{FleetVersion: s.FleetVersion, Shape: s.Shape, From: t.From, UpTo: t.UpTo}

	if s.Nodes < 3 || t.Kill == nil {
		t.Kill = nil
		run.Problems = append(run.Problems, "the loss of a node was not tested: that needs at least 3 nodes that nacos-tck may kill")
	}

	shape, _ := json.Marshal(s.Shape) // a shape that has passed its check can be encoded
	run.Scenario = result.Scenario{
		Name: "capacity", Description: "The largest fleet for which the server keeps its promises to clients",
		Content: fmt.Sprintf("capacity shape=%.4x upTo=%d nodeLoss=%t", sha256.Sum256(shape), t.UpTo, t.Kill != nil),
	}
}

// close ends the fleet and cleans up, also after an interruption.
func (t *capacityTest) close(ctx context.Context) {
	replies, err := t.tell(context.WithoutCancel(ctx), order{Action: closeFleet})
	if err != nil {
		t.run.Problems = append(t.run.Problems, "a clean-up was not confirmed: "+err.Error())
	}
	for _, r := range replies {
		t.run.Cleanup = t.run.Cleanup.Join(r.Cleanup)
	}
}

// findLimit runs the steps. It returns why it could not confirm a limit.
func (t *capacityTest) findLimit(ctx context.Context) error {
	for range mostSteps {
		step, err := t.try(ctx, t.search.next())
		if err != nil {
			return err
		}

		t.search.steps = append(t.search.steps, step)
		t.Notify(fmt.Sprintf("%4.0f s  %d applications: %s", time.Since(t.run.Start).Seconds(), step.Applications, step.Outcome()))
		if t.search.next() == 0 {
			return nil
		}

		if err := t.recoverFrom(ctx, step); err != nil {
			return fmt.Errorf("after %d applications, %w", step.Applications, err)
		}
	}
	return fmt.Errorf("it was still moving after %d steps", mostSteps)
}

// try tests one size.
func (t *capacityTest) try(ctx context.Context, size int) (result.FleetStep, error) {
	step, err := t.measure(ctx, order{Action: resizeFleet, Size: size})
	if err != nil || !step.Held() {
		return step, err
	}

	// If the fleet does not settle, the observation shows which promise is broken.
	_, _ = t.tell(ctx, order{Action: settleFleet, Limit: settleLimit})
	if t.search.isFarFromLimit(size) {
		step, err = t.measure(ctx, order{Action: observeShortly})
		step.Short = true
		return step, err
	}

	step, err = t.measure(ctx, order{Action: observeFleet})
	if err != nil || !step.Held() || t.Kill == nil {
		return step, err
	}

	loss, err := t.loseNode(ctx)
	step.Promises[result.NodeLoss] = loss.Promises[result.NodeLoss]
	step.Disturbance = loss.Disturbance
	return step, err
}

// loseNode observes the fleet without the last node, and starts that node again.
func (t *capacityTest) loseNode(ctx context.Context) (result.FleetStep, error) {
	start, err := t.Kill(ctx, t.run.Load.Nodes-1)
	if err != nil {
		return result.FleetStep{}, fmt.Errorf("kill a node: %w", err)
	}

	step, err := t.measure(ctx, order{Action: observeLoss})
	_, notStarted := start(context.WithoutCancel(ctx))
	return step, errors.Join(err, notStarted)
}

// tell gives an order to all parts at once, and waits for them.
func (t *capacityTest) tell(ctx context.Context, o order) ([]reply, error) {
	replies := make([]reply, len(t.parts))
	var parts errgroup.Group
	for i, part := range t.parts {
		own := o
		own.Part = plan.Part{Index: i, Of: len(t.parts)}
		parts.Go(func() (err error) {
			replies[i], err = part.do(ctx, own)
			return err
		})
	}

	err := parts.Wait()
	return replies, cmp.Or(ctx.Err(), err)
}

// measure is tell for an order whose replies are parts of a step. A promise is broken if it is broken to any part.
func (t *capacityTest) measure(ctx context.Context, o order) (result.FleetStep, error) {
	before := usageNow(ctx, t.Meter, DefaultTimeout)
	replies, err := t.tell(ctx, o)
	after := usageNow(ctx, t.Meter, DefaultTimeout)

	step := result.FleetStep{Promises: map[result.Promise]result.Checks{}}
	if used, isKnown := after.serverSince(before); isKnown {
		step.Server = result.Resources{Cores: cores(used.CPU, after.at.Sub(before.at)), Memory: used.Memory}
	}
	for _, r := range replies {
		addPart(&step, r.Step)
	}
	return step, err
}

func addPart(step *result.FleetStep, part result.FleetStep) {
	step.Applications += part.Applications
	step.Instances += part.Instances
	step.Disturbance = cmp.Or(step.Disturbance, part.Disturbance)
	if part.Generator.Cores > step.Generator.Cores {
		step.Generator = part.Generator
	}

	for p, checks := range part.Promises {
		sum := step.Promises[p]
		sum.Total += checks.Total
		sum.Violated += checks.Violated
		sum.Longest = max(sum.Longest, checks.Longest)
		sum.Broken = sum.Broken || checks.Broken
		sum.Example = cmp.Or(sum.Example, checks.Example)
		step.Promises[p] = sum
	}
}
