package watch

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Observer reads the state of the nodes. It never writes.
type Observer struct {
	nodes   []*fixtures.Target
	options served.Options
	freeze  bool
	// before, endpoints, settings and tokens are what ReadData has found.
	before    snapshot.Snapshot
	endpoints []Endpoint
	settings  settings
	tokens    map[*fixtures.Target]heldToken
	// readingTime is how long ReadData has needed for the data.
	readingTime time.Duration
	// hadDefaultMetrics is true if the old release serves metrics without a property.
	hadDefaultMetrics bool
	// stopped are the Raft groups that did not work before.
	stopped map[string]string
	// working are the Raft groups that did.
	working workingGroups
	// keepsContents is true if the data from before is saved. began is when ReadData began to read it.
	keepsContents bool
	began         compare.Moment
	// written is nil unless a rehearsal has written the data. wrongBefore has what the read before the upgrade has not shown of it.
	written     *restore.Acknowledged
	wrongBefore []compare.Change
	// operator is nil unless a rehearsal has begun to change data.
	operator *operator
}

// Observe reads what the nodes say about themselves before an upgrade.
func Observe(ctx context.Context, run options, notify func(string)) (*Observer, State) {
	o := &Observer{nodes: run.Nodes, written: run.Written, freeze: run.Freeze, keepsContents: run.SnapshotDir != "", options: served.Options{
		Options:     capture.Options{Rate: run.Rate, Skip: redact.IsOfTests, Progress: notify},
		Unsupported: run.Unsupported, AllRequests: true,
	}}
	state := State{Nodes: o.Nodes(ctx)}
	state.Groups, o.working = o.readGroups(ctx)
	o.stopped = state.Groups.Stopped
	o.hadDefaultMetrics = slices.ContainsFunc(state.Nodes, Node.servesMetricsByDefault)
	return o, state
}

// ReadData reads the data with which each stop is compared. It returns the items that clients do not get as they are stored.
func (o *Observer) ReadData(ctx context.Context) (mismatches []string, wrong *WrongRead) {
	o.endpoints = readEndpoints(ctx, o.nodes)
	o.settings = readSettings(ctx, o.nodes)

	o.began = compare.Now(ctx, o.nodes)
	wrong, o.wrongBefore = awaitRightRead(ctx, secondReading, func() compare.Diff {
		began := time.Now()
		o.before = o.take(ctx, o.nodes, o.keepsContents)
		o.readingTime = time.Since(began)

		if o.written == nil {
			return compare.Diff{}
		}
		return o.written.Losses(o.before)
	})

	o.options.Also = o.before.NamespaceIDs()
	for _, u := range o.before.Unread() {
		o.options.Progress("cannot compare " + snapshot.DescribeUnread(u))
	}
	o.tokens = holdTokens(ctx, o.nodes)
	return first(o.before.Mismatches()), wrong
}

func (o *Observer) take(ctx context.Context, nodes []*fixtures.Target, withContents bool) snapshot.Snapshot {
	options := o.options
	options.Contents = withContents
	s, _ := capture.Take(ctx, nodes, options.Options) // the run notices that ctx has ended
	options.InDoubt = o.servicesInDoubt(s)
	served.Read(ctx, s, nodes, options)

	return s
}

// servicesInDoubt returns the services with a persistent instance that is not as before, or not the same at all nodes.
func (o *Observer) servicesInDoubt(now snapshot.Snapshot) map[snapshot.Key]bool {
	services := map[snapshot.Key]bool{}
	for _, d := range now.About().Disagreements {
		services[snapshot.KeyOfDisagreement(d).Owner()] = true
	}

	before := snapshot.Snapshot{Seed: seed.Seed{Services: o.before.Services}}.Items()
	for key, is := range (snapshot.Snapshot{Seed: seed.Seed{Services: now.Services}}).Items() {
		if was, existed := before[key]; existed && key.Kind == snapshot.Instance && !maps.Equal(was.Attributes, is.Attributes) {
			services[key.Owner()] = true
		}
	}

	return services
}

// Addresses returns the options of a client for each node.
func (o *Observer) Addresses() []wire.HTTPOptions { return fixtures.HTTPOptionsOf(o.nodes) }

// Nodes asks each node. If the cluster has more members than were named, the member list of the first node stands for all.
func (o *Observer) Nodes(ctx context.Context) (nodes []Node) {
	for i, t := range o.nodes {
		n := Node{Name: history.NodeName(i), Version: members.Version(ctx, t.HTTPOptions()), Mode: upgradefacts.ModeOf(ctx, t.HTTPOptions())}
		if n.Mode != nil && n.Mode.Upgraded && !n.Mode.DoubleWrite { // the old model is gone, so the node names all services
			n.Mode.OnlyV1 = nil
			n.Mode.OnlyV2 = nil
		}
		n.HidesMode = n.Mode == nil && release.Matches(n.Version, "2.0")
		n.Down = n.Version == "" && isDown(ctx, t)
		nodes = append(nodes, n)
	}
	listed := members.List(ctx, o.nodes[0].HTTPOptions())
	if len(listed) <= len(nodes) || slices.ContainsFunc(listed, func(m api.Member) bool { return m.Version == "" && m.State == "UP" }) {
		return nodes
	}
	asked := map[string]Node{}
	for i, t := range o.nodes {
		self, _ := members.Self(ctx, t.HTTPOptions())
		asked[self.Address] = nodes[i]
	}
	nodes = nil
	for _, m := range listed {
		own := asked[m.Address]
		nodes = append(nodes, Node{Name: m.Address, Version: m.Version, Down: m.State == "DOWN", Mode: own.Mode, HidesMode: own.HidesMode})
	}
	return nodes
}

func isDown(ctx context.Context, t *fixtures.Target) bool {
	return fixtures.NewRemote(t).Alive(ctx) != nil
}

// secondReading is the time after which a failure must show again.
const secondReading = 10 * time.Second

// Stop reads the state after a step. It confirms losses by a second reading, because clients of the user may be on their way back.
func (o *Observer) Stop(ctx context.Context) Stop {
	const mostChanges = 100
	began := time.Now()

	s := o.compare(ctx)
	if s.isInDoubt() && workload.Sleep(ctx, secondReading) {
		wrong := s.Edited.Changes
		s = o.compare(ctx)
		if len(wrong) > 0 && len(s.Edited.Changes) == 0 {
			s.WrongRead = &WrongRead{Items: wrongItems(wrong), Lasted: time.Since(began), HasHealed: true}
		}
	}
	s.State = State{Nodes: o.Nodes(ctx), Groups: o.Groups(ctx)}
	s.Stranded = stranded(s.Nodes, s.Data)
	s.DataSymptoms = symptomsIn(s.Data.Of(isData))
	s.Data = s.Data.Shortened(mostChanges)
	return s
}

// isInDoubt reports whether a comparison has found something that a check would not pass.
func (s Stop) isInDoubt() bool {
	isDataInDoubt := s.Data.HasLoss() || len(s.Data.DisagreedAfter) > 0 || !s.Data.IsComplete() || s.hasLostEdits()
	refusesTokens := s.Tokens != nil && len(s.Tokens.Refused) > 0
	lacksAnswers := len(s.UnansweredReads)+len(s.UnknownEndpoints) > 0 || (s.Tokens != nil && len(s.Tokens.Untried) > 0)
	return isDataInDoubt || refusesTokens || lacksAnswers || len(s.noLongerServed()) > 0
}

// compare leaves out nodes that are down. They fail another check, and say nothing about the data.
func (o *Observer) compare(ctx context.Context) Stop {
	running := slices.DeleteFunc(slices.Clone(o.nodes), func(t *fixtures.Target) bool { return isDown(ctx, t) })
	if len(running) == 0 {
		running = o.nodes[:1]
	}
	after := o.take(ctx, running, false)
	d := compare.InUse(ctx, o.before, after, compare.Deployment{Node: running[0], Rate: o.options.Rate, IsFrozen: o.freeze, Began: o.began})
	d = o.againstWritten(d, after)
	endpoints := o.requiredEndpoints(ctx, running)
	_, unknownEndpoints := noLongerRead(o.endpointsInUse(), endpoints, running)
	unreadRoutes, unreadEndpoints := noLongerRead(o.endpoints, endpoints, running)
	isLostEphemeral := func(c compare.Change) bool { return c.Kind == snapshot.Ephemeral && c.IsLoss() && c.Count > 0 }

	return Stop{
		Data: d, Edited: o.operator.losses(ctx, running), ClientAPIs: served.APIs(o.before, after),
		Tokens:    tryTokens(ctx, o.tokens, running),
		Endpoints: endpoints, UnreadEndpoints: unreadEndpoints, UnreadRoutes: unreadRoutes, UnknownEndpoints: unknownEndpoints,
		UnansweredReads: unansweredReads(o.before, after),
		ChangedSettings: readSettings(ctx, running).changesSince(o.settings),
		Lost:            d.Losses(snapshot.Missing), Changed: d.Losses(snapshot.Changed), Kept: snapshot.Counts(d.Kept()),
		KeptItems: d.Kept(), HasLostEphemeral: slices.ContainsFunc(d.Changes, isLostEphemeral),
		Republished: d.Republished(), ManyRepublished: d.HasManyRepublished(), NoLongerShown: compare.NoLongerShown(o.before, after),
	}
}

// unansweredReads returns the reads without a login that the first snapshot shows as refused, and for which the second has no result.
func unansweredReads(before, after snapshot.Snapshot) []string {
	was, is := before.About().Anonymous, after.About().Anonymous
	return slices.DeleteFunc(slices.Sorted(maps.Keys(was)), func(read string) bool { return was[read] != seed.Refused || is[read] != "" })
}

// stranded returns the services that have lost persistent instances, and that a node still has in its model of 1.x.
func stranded(nodes []Node, d compare.Diff) (services []string) {
	inV1 := map[string]bool{}
	for _, n := range nodes {
		if n.Mode != nil {
			for _, name := range n.Mode.OnlyV1 {
				inV1[name] = true
			}
		}
	}
	for _, c := range d.Changes {
		if name := c.Namespace + "##" + c.Name; c.Kind == snapshot.Instance && c.How == snapshot.Missing && inV1[name] {
			services = append(services, name)
		}
	}
	return slices.Compact(services)
}
