package conformance

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// runWays has the ways of a run, and what is needed to find them again.
type runWays struct {
	// used is for the sweep, and for a baseline that the run makes.
	used  api.Ways
	forms forms
	// lost are the ways of the baseline that have not worked at the start of the run.
	lost    []api.Way
	options ways.Options
	// earlier is only set for a run with an expectations file up to release 0.8.0.
	earlier earlierSetUps
}

// waysForWarmUp returns the best guess before findWays, which needs a server that answers in its usual time.
func (o Options) waysForWarmUp() api.Ways {
	switch {
	case o.ways != nil:
		return o.ways.used
	case o.Baseline != nil:
		return o.Baseline.file.Ways
	}
	return api.Ways{Form: api.ClientForm}
}

// formOfComparison returns the form that the scenarios of both builds should get. It has no adjustments in a run that compares nothing.
func (o Options) formOfComparison() api.Form {
	switch {
	case o.Baseline == nil:
		return api.ClientForm
	case o.ways != nil:
		return o.ways.forms.current().Form
	}
	return o.Baseline.file.Ways.Form
}

// unprovenMoves returns the value for environment.unproven.
func unprovenMoves(ctx context.Context, env environment, allowed ways.Options, form api.Form) []string {
	allowed.Has = env.has
	allowed.IsDisposable = env.IsDisposable()
	return ways.UnprovenMoves(ctx, env.withAPI(env.Target()), allowed, form)
}

// findWays returns the ways for a main run. With a baseline they are the ways of the baseline, so that both builds get the same requests.
func findWays(ctx context.Context, env environment, o Options, plan *engine.Plan[*fixtures.Target], d deployment, warm warmth) *runWays {
	w := &runWays{options: allowedWrites(env, o, plan, d)}
	w.options.HasMetRefusal = warm.hasMetRefusal
	w.forms.known = knownRoutes(o)

	if o.Baseline == nil {
		w.options.ShowsLostWrites = !isPlanned(plan, requestForms) && !o.listsRefusedForms()
		w.used = w.find(ctx, env)
	} else {
		w.used = o.Baseline.file.Ways
		w.options.Form = &w.used.Form
	}

	if o.Baseline != nil && len(w.used.Tried) > 0 { // a baseline up to release 0.8.0 has none
		w.lost = w.options.Lost(w.used, w.find(ctx, env))
	}

	w.forms.ways = w.used
	w.searchKnownRoutes(ctx, env, o)
	return w
}

func (w *runWays) find(ctx context.Context, env environment) api.Ways {
	o := w.options
	o.Has = env.has
	if o.Form != nil {
		o.Form = new(o.Form.WithoutMoves(env.unproven))
	}
	return ways.Find(ctx, env.withAPI(env.Target()), o)
}

// allowedWrites returns the kinds of writes that the run makes anyway.
func allowedWrites(env environment, o Options, plan *engine.Plan[*fixtures.Target], d deployment) ways.Options {
	var labels []string
	var hasSweep, hasNamespaces bool
	for _, c := range plan.Record().Checks {
		if c.Applies && c.NotRun == "" {
			labels = append(labels, c.Labels...)
			hasSweep = hasSweep || (c.Area == sweep.Area && strings.HasPrefix(c.ID, "naming."))
			hasNamespaces = hasNamespaces || strings.HasPrefix(c.ID, "namespace.")
		}
	}

	made, _ := plan.Writes()
	_, isForbidden := d.risks.forbidden(o)[string(harm.PersistentNaming)]
	mode := env.Target().Settings.FunctionMode
	hasNaming := mode != "config" && !env.forbidsInstances

	// A running cluster gets only a part of the sweep.
	sweepCreatesServices := hasSweep && !isCluster(env.Target(), d.shown)
	createsServices := sweepCreatesServices || slices.Contains(made, string(harm.PersistentNaming))

	return ways.Options{
		Instances:  hasNaming,
		Services:   hasNaming && createsServices && !isForbidden,
		Configs:    mode != "naming" && slices.Contains(labels, suites.LabelHistory),
		Namespaces: hasNamespaces && slices.Contains(labels, suites.LabelHistory),

		UnknownNamespace: hasNaming && env.IsDisposable(),
		Administration:   (env.IsDisposable() || o.Names(requestForms)) && !isForbidden,
		IsDisposable:     env.IsDisposable(),
	}
}

// subjects has the requirement whose checks report the loss of a way, by its task.
var subjects = map[api.Task]string{
	api.Register:        "naming.lifecycle.registration-answer",
	api.ListInstances:   "naming.lifecycle.unknown-service-empty",
	api.Publish:         "config.published",
	api.ReadConfig:      "config.content-kept",
	api.CreateService:   "naming.lifecycle.service-create",
	api.CreateNamespace: "namespace.created",
}

// lostWays returns a change for each way of the baseline that the tested build lacks again, after all its scenarios have ended, and that
// the old build still has. It counts whatever the run has selected.
func (c *confirmation) lostWays(ctx context.Context) (changes []reports.Difference) {
	w := c.options.ways
	lost := slices.Clone(w.lost)
	isConfirmed := true

	for _, s := range []*side{c.newSide, c.oldSide} {
		if s == nil || len(lost) == 0 {
			break
		}

		s.open(ctx)
		if s.err == nil {
			s.fail(w.riskFor(ctx, s))
		}
		if s.err != nil {
			isConfirmed = false
			break
		}

		again := w.findAndCleanUp(ctx, s)
		if c.options.OneBuildAtATime {
			s.close()
		}

		if s == c.newSide {
			lost = slices.DeleteFunc(lost, func(way api.Way) bool { return again.Works(way.Task, way.Name) })
		} else {
			lost, isConfirmed = w.onlyOfNewBuild(lost, again)
		}
	}

	for _, way := range lost {
		changes = append(changes, reports.Difference{
			Case: fmt.Sprintf("way/%s.%s", way.Task, way.Name), Check: checkFor(way, c.log.Plan), Kind: reports.ChangedBehaviour,
			Cause: "The server no longer lets a client " + ways.Describe(way), Detail: way.Problem, Value: "lost",
		})
	}

	if !isConfirmed {
		c.noteNotRepeated(changes)
		return nil
	}
	return changes
}

// onlyOfNewBuild removes the lost ways that the old build lacks too. An old build that does not answer neither clears nor confirms a loss.
func (w *runWays) onlyOfNewBuild(lost []api.Way, ofOld api.Ways) (_ []api.Way, isConfirmed bool) {
	lostByOld := w.options.Lost(w.used, ofOld)
	lost = slices.DeleteFunc(lost, func(way api.Way) bool {
		isRefused := ofOld.Problem(way.Task, way.Name) != ""
		return isRefused || (way.Problem != ways.NoAnswer && slices.Contains(lostByOld, way))
	})

	return lost, slices.ContainsFunc(lost, func(way api.Way) bool { return ofOld.Works(way.Task, way.Name) })
}

// riskFor returns an error if the trial would harm the server of a side. Its writes were allowed only for the server of the main run.
func (w *runWays) riskFor(ctx context.Context, s *side) error {
	found := deploymentOf(ctx, s.source).risks
	if risk := found[harm.PersistentNaming]; risk != nil && w.options.Services && !s.options.Destructive {
		return risk
	}
	return found.refusal(s.options)
}

func (w *runWays) findAndCleanUp(ctx context.Context, s *side) api.Ways {
	cleaner := fixtures.NewCleaner(ctx, 0, s.source.Target().All()...)
	defer func() { s.noteCleanup(cleaner.Finish()) }()

	patient := runWays{options: w.options}
	patient.options.ShowTime = client.LoadTime // the server may have just started

	env := newEnvironment(s.source, nil)
	env.unproven = unprovenMoves(ctx, env, patient.options, w.used.Form)
	return patient.find(ctx, env)
}

// checkFor prefers the check for the version of the way.
func checkFor(way api.Way, plan reports.Plan) (id string) {
	for _, c := range plan.Checks {
		isOfVersion := c.ID == c.Requirement+"."+way.Name
		if c.Requirement == subjects[way.Task] && (id == "" || isOfVersion) {
			id = c.ID
		}
	}
	return id
}
