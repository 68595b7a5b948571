package chaos

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file chooses the form of the requests. Two builds both get the requests of the old build. A run that adjusted them to the new
// build would hide that the clients of the old build no longer work.

// trial has what package ways needs for the first node of a cluster.
type trial struct {
	node    *fixtures.Target
	options ways.Options
}

// newTrial returns nil if the cluster can get no trial writes.
func (o Options) newTrial(ctx context.Context) *trial {
	// With StartNew, the run can be in virtual time, from where it cannot reach Cluster.
	if o.StartNew != nil || o.Cluster == nil {
		return nil
	}

	nodes := o.Cluster.Nodes()
	if harm.Examine(ctx, fixtures.HTTPOptionsOf(nodes)).RiskOf(harm.PersistentNaming, harm.EphemeralNaming) != nil {
		return nil
	}

	server := fixtures.NewRemote(nodes[0], o.Unsupported...)
	first := *nodes[0]
	first.API = fixtures.HTTPAPI(server)

	has := func(feature string) bool {
		return feature != fixtures.HTTPv2 && server.Feature(feature) == fixtures.Answered
	}
	options := ways.Options{Instances: true, Administration: true, IsDisposable: first.Undo == nil, Has: has}
	options.Configs = o.configRisk == nil
	return &trial{node: &first, options: options}
}

// FindWaysOfBase returns the value of Options.WaysOfBase for the cluster of an old build. It searches all routes, so that the new build
// is not blamed for a refusal that the old build shares.
func FindWaysOfBase(ctx context.Context, o Options) *api.Ways {
	t := o.newTrial(ctx)
	if t == nil {
		return &api.Ways{Form: api.ClientForm}
	}

	t.options.HasMetRefusal = true
	return new(ways.Find(ctx, t.node, t.options))
}

// findWays returns the ways for the scenarios without an upgrade, false if the run has none of those. refused are the requests of the
// old build that the new build does not take.
func (o Options) findWays(ctx context.Context, plan reports.Plan) (_ api.Ways, refused []reports.Difference, areNeeded bool) {
	hasUpgrade := false
	for _, s := range o.Scenarios {
		if slices.ContainsFunc(plan.Timelines, func(t reports.PlannedTimeline) bool { return t.Area == s.Name }) {
			hasUpgrade = hasUpgrade || replacesNodes(s)
			areNeeded = areNeeded || !replacesNodes(s)
		}
	}

	found := api.Ways{Form: api.ClientForm}
	if o.WaysOfBase != nil {
		found.Form = o.WaysOfBase.Form
	}
	if o.Cluster != nil && o.Cluster.Nodes()[0].Undo != nil { // until a trial shows that they are safe on a cluster that stays
		found.Form = found.Form.WithoutMoves(found.Form.RoutesWithMoves())
	}
	if !areNeeded || hasUpgrade {
		return found, nil, areNeeded
	}

	t := o.newTrial(ctx)
	if t == nil {
		return found, nil, true
	}

	if o.WaysOfBase != nil {
		form := o.WaysOfBase.Form
		t.options.Form = new(form.WithoutMoves(ways.UnprovenMoves(ctx, t.node, t.options, form)))
	}
	found = ways.Find(ctx, t.node, t.options)

	// The further runs of both builds have no Base.
	if o.WaysOfBase != nil && o.Base != nil {
		refused = t.newlyRefused(ctx, *o.WaysOfBase, found)
	}
	return found, refused, true
}

// newlyRefused returns only the refusals that it has seen twice, because a new cluster can refuse a request for a moment.
func (t *trial) newlyRefused(ctx context.Context, old, found api.Ways) (all []reports.Difference) {
	t.node.Ways = api.Ways{Form: found.Form, Tried: old.Tried}
	search := func(routes []string) []api.Difference {
		differences, _ := ways.Search(ctx, t.node, t.options, routes)
		return lists.Filter(differences, func(d api.Difference) bool { return !isOfOldBuild(d, old) })
	}

	differences := search(ways.Routes(t.node, t.options))
	if len(differences) > 0 {
		differences = search(lists.Distinct(differences, func(d api.Difference) string { return d.Route }))
	}
	for _, d := range ways.Record(api.Ways{Differences: differences}).Differences {
		all = append(all, reports.Difference{Case: d.Route, Kind: reports.ChangedBehaviour, Cause: d.Title, Detail: d.Route})
	}

	lost := t.options.Lost(old, found)
	if len(lost) > 0 {
		again := ways.Find(ctx, t.node, t.options)
		lost = slices.DeleteFunc(lost, func(way api.Way) bool { return again.Works(way.Task, way.Name) })
	}
	for _, way := range lost {
		cause := "The server no longer lets a client " + ways.Describe(way)
		all = append(all, reports.Difference{Case: ways.Describe(way), Kind: reports.ChangedBehaviour, Cause: cause, Detail: way.Problem})
	}
	return all
}

// isOfOldBuild reports whether the old build has needed all adjustments of a difference at that route too.
func isOfOldBuild(d api.Difference, old api.Ways) bool {
	isNew := func(a api.Adjustment) bool { return !slices.Contains(old.Form.Adjustments[d.Route], a) }
	return !slices.ContainsFunc(d.Adjustments, isNew)
}

// failingFor returns a last step of a run that also fails it for some refused requests. They belong to no scenario, so they count for one
// check of availability, or else for the first selected check. They come last, because no further run can clear them.
func failingFor(refused []reports.Difference, confirm func(*reports.Log)) func(*reports.Log) {
	if len(refused) == 0 {
		return confirm
	}

	return func(log *reports.Log) {
		confirm(log) // a run with an old build has such a step

		selected := lists.Filter(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.Applies && c.NotRun == "" })
		at := slices.IndexFunc(selected, func(c reports.PlannedCheck) bool { return c.Requirement == "chaos.availability" })
		for i := range refused {
			refused[i].Check = selected[max(at, 0)].ID
		}
		log.End.Errors = &reports.BaselineComparison{Differences: refused}
	}
}
