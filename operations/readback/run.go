package readback

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// MostHistoryRows is the most rows of configuration history that a run causes.
const MostHistoryRows = 150

// Options describe a run.
type Options struct {
	// Nodes are those of one cluster. The first node has the journal of the run.
	Nodes []*fixtures.Target
	// Feature reports whether the cluster has a feature.
	Feature func(name string) fixtures.Support
	// ObstacleTo, if not nil, returns why the cluster must not get a step, or "".
	ObstacleTo func(testcase.Step) string
	// MayDamage allows the writes that change the whole server, or that no request undoes.
	MayDamage bool
	// OnlyReads writes only the data that the reads need, and sends all routes of the reads.
	OnlyReads bool
	// Replication is how long a write may take to reach all nodes.
	Replication time.Duration
	// MostRestarted is the largest number of nodes that one fault restarts.
	MostRestarted int
	// Seed chooses the routes, the situations, the pairs and the nodes.
	Seed uint64
	// Snapshot, if not nil, is the first Raft snapshot of the scenario.
	Snapshot *Snapshot
	// Copies, if not nil, replaces the items.
	Copies *Copies
}

// Snapshot says when the nodes write a Raft snapshot.
type Snapshot struct {
	// Phase is Before for a snapshot before the first fault, and During for a snapshot inside that fault.
	Phase Phase
	// After is the time from the start of the fault until a snapshot inside it.
	After time.Duration
}

// Run is a set of running clients.
type Run struct {
	options Options
	rec     Recorder
	line    *testcase.Line
	nodes   []*node
	clients []*client
	// masks has the rules by which answers are read.
	masks *baseline.File

	running sync.WaitGroup
	// confirming counts the delayed writes that must be read again before the first fault.
	confirming sync.WaitGroup
	// alive ends with Close.
	alive context.Context
	stop  context.CancelFunc
	// faultAt is when the phase During has begun.
	faultAt time.Time
	// begun has a channel for each phase, which is closed when that phase begins. begin closes it.
	begun [After + 1]chan struct{}
	begin [After + 1]func()
	// writing counts the clients that still have writes to send in each phase.
	writing [After + 1]sync.WaitGroup
	// writingFirst counts the clients of the phase Before that need not come last. lastTurn is closed when they are done.
	writingFirst sync.WaitGroup
	lastTurn     chan struct{}
	// settled is the time from which the nodes agree again on who is responsible for an instance. It is set before the phase After
	// begins, and stays zero if that is not certain. lastWrite is the time after which no write begins.
	settled, lastWrite time.Time

	mu         sync.Mutex
	changes    []*undo.Entry
	journalErr error
	// visibleAt is the time by which the writes so far must have reached all nodes.
	visibleAt time.Time
}

// Start begins with the writes of the phase Before. The clients run until Close or the end of ctx.
func Start(ctx context.Context, o Options, rec Recorder) *Run {
	r := newRun(o, rec)
	p := newPlanner(r.deployment(ctx), o.Seed, func(s testcase.Step) string {
		if o.ObstacleTo == nil {
			return ""
		}
		return o.ObstacleTo(s)
	})
	p.snapshot = o.Snapshot

	switch {
	case o.Copies != nil:
		r.start(ctx, p, p.copies(*o.Copies))
	case o.OnlyReads:
		r.start(ctx, p, p.itemsOfReads())
	default:
		r.start(ctx, p, append(p.sampleOfReads(), p.itemsOfWrites()...))
	}
	return r
}

func newRun(o Options, rec Recorder) *Run {
	r := &Run{options: o, rec: rec, line: testcase.NewLine(o.Nodes[0].Line), masks: baseline.New(), lastTurn: make(chan struct{})}
	for i, t := range o.Nodes {
		r.nodes = append(r.nodes, newNode(i, t))
	}

	for _, phase := range phases {
		r.begun[phase] = make(chan struct{})
		r.begin[phase] = sync.OnceFunc(func() {
			if phase == During {
				r.faultAt = time.Now()
			}
			close(r.begun[phase])
		})
	}
	return r
}

// deployment returns the facts that decide which cases the cluster may get.
func (r *Run) deployment(ctx context.Context) *testcase.Deployment {
	o := r.options
	d := &testcase.Deployment{
		Line: r.line, IsCluster: len(r.nodes) > 1, MayLeaveData: o.MayDamage, Feature: o.Feature, Forbidden: map[string]string{},
		HasConsole: !slices.ContainsFunc(o.Nodes, func(t *fixtures.Target) bool { return t.Console == "" }),
	}

	examined := harm.Examine(ctx, fixtures.HTTPOptionsOf(o.Nodes))
	for _, write := range append(harm.Writes(), harm.ManyServices) {
		risk := examined.RiskOf(write)
		if write == harm.GrayRelease && !o.MayDamage {
			risk = examined.WithAnyRelease().RiskOf(write) // a killed run leaves its betas, and an upgrade may follow
		}

		if risk.IsCertain() || (risk != nil && !o.MayDamage) {
			d.Forbidden[string(write)] = risk.Reason()
		}
	}
	return d
}

// awaitMembers waits for a new cluster. Until its nodes know each other, each takes itself for responsible for all services, and
// acknowledges writes that the responsible node later overwrites. A node that lists no members says nothing about that.
func (r *Run) awaitMembers(ctx context.Context) {
	const limit = 10 * time.Second

	lacksMembers := func(n *node) bool {
		known := len(members.Healthy(ctx, n.HTTPOptions()))
		return known > 0 && known < len(r.nodes)
	}
	poll.Until(ctx, limit, time.Second, func() bool { return !slices.ContainsFunc(r.nodes, lacksMembers) })
}

func (r *Run) start(ctx context.Context, p *planner, items []*item) {
	r.awaitMembers(ctx)

	ctx, r.stop = context.WithCancel(ctx)
	r.alive = ctx
	r.recordPlan(p)

	space := redact.TestID(rand.Uint32())
	secret := cryptorand.Text()
	add := func(it *item) *client {
		c := r.newClient(it, testcase.NewNames(space, secret), p.random)
		r.clients = append(r.clients, c)
		return c
	}

	shared := map[string]*client{}
	sharedItems := p.sharedItems(items)
	for _, name := range slices.Sorted(maps.Keys(sharedItems)) {
		shared[name] = add(sharedItems[name])
	}
	for _, it := range items {
		add(it).needed = shared[it.needs]
	}

	for _, c := range r.clients {
		for _, phase := range phases {
			r.writing[phase].Add(1)
		}
		if !c.item.comesLast() {
			r.writingFirst.Add(1)
		}
		r.running.Go(func() { c.run(ctx) })
	}

	r.running.Go(func() {
		r.writingFirst.Wait()
		close(r.lastTurn)
	})
	r.begin[Before]()
}

func (r *Run) recordPlan(p *planner) {
	names := func(cases []*testcase.Case) (all []string) {
		for _, c := range cases {
			all = append(all, c.Route.Name)
		}
		return slices.Compact(all)
	}

	plan := planned{Nodes: len(r.nodes), Reads: names(p.reads), Omitted: p.omitted, HasCopies: r.options.Copies != nil}
	if !r.options.OnlyReads {
		plan.Writes = names(p.writes)
	}
	r.fact(eventPlan, time.Now(), plan)
}

func (r *Run) fact(name string, at time.Time, data any) {
	r.rec.Record(reports.KindFact, name, at, at, data)
}

// ReadBeforeFaults waits until the writes of the phase Before must have reached all nodes, and then reads all items at every node.
// Afterwards, the nodes are read at a low rate until the end of the run.
func (r *Run) ReadBeforeFaults(ctx context.Context) {
	r.writing[Before].Wait()
	r.awaitReplication(ctx)

	// An item that gets a write during the faults is read at all nodes afterwards. Until then, only its writer counts.
	var others []*read
	var reading sync.WaitGroup
	for _, rd := range r.allReads() {
		switch writes := rd.client.item.writes; {
		case len(writes) == 0 || writes[0].phase == Before:
			others = append(others, rd)
		case rd.isLive() && rd.client.writer != nil:
			reading.Go(func() { rd.at(ctx, rd.client.writer) })
		}
	}
	r.readAll(ctx, others)
	reading.Wait()
	r.confirming.Wait()

	for _, c := range r.clients {
		c.keepAnswers()
	}
	r.watch()
}

// FaultHasBegun starts the writes of the phase During. It ends the items with heartbeats.
func (r *Run) FaultHasBegun() { r.begin[During]() }

// The writes of a phase are spread over some time, so that they meet the cluster in several states.
const (
	timeBefore = 3 * time.Second
	timeDuring = 20 * time.Second
	timeAfter  = 12 * time.Second
	// timeForLastWrites lets the items with heartbeats be written before the cluster must have recovered.
	timeForLastWrites = 8 * time.Second
)

// FaultsHaveEnded starts the writes of the phase After, all of which begin within the time of recovery. Without keepsOwners,
// the run cannot know which node is responsible for an instance, and writes no further items with heartbeats.
func (r *Run) FaultsHaveEnded(recovery time.Duration, keepsOwners bool) {
	r.lastWrite = time.Now().Add(recovery)
	if keepsOwners {
		r.settled = r.lastWrite.Add(-timeForLastWrites)
	}

	r.begin[During]()
	r.begin[After]()
}

// hasBegun reports whether a phase has begun.
func (r *Run) hasBegun(phase Phase) bool {
	select {
	case <-r.begun[phase]:
		return true
	default:
		return false
	}
}

// ReadAfterFaults is ReadBeforeFaults for all writes. It needs an earlier call of FaultsHaveEnded.
func (r *Run) ReadAfterFaults(ctx context.Context) {
	if !r.hasBegun(After) {
		return
	}

	r.writing[After].Wait()
	r.awaitReplication(ctx)
	r.readAll(ctx, r.allReads())
	r.refreshServices(ctx)
}

func (r *Run) awaitReplication(ctx context.Context) {
	r.mu.Lock()
	visibleAt := r.visibleAt
	r.mu.Unlock()

	poll.Sleep(ctx, time.Until(visibleAt))
}

// noteWrite lets the run wait for a write. In a run with faults, a delayed write need not reach all nodes before them.
func (c *client) noteWrite(acknowledgedAt time.Time) {
	r := c.parent
	if r.options.OnlyReads {
		acknowledgedAt = acknowledgedAt.Add(c.item.delay())
	}

	r.mu.Lock()
	defer r.mu.Unlock()

	// The limit must have passed for certain.
	if visibleAt := acknowledgedAt.Add(r.options.Replication + time.Millisecond); visibleAt.After(r.visibleAt) {
		r.visibleAt = visibleAt
	}
}

// record writes a change to the journal. It returns nil if a killed run would leave that change on the server.
func (r *Run) record(change undo.Change) *undo.Entry {
	entry, err := r.nodes[0].Undo.Record(change)

	r.mu.Lock()
	defer r.mu.Unlock()
	r.changes = append(r.changes, entry)
	r.journalErr = cmp.Or(r.journalErr, err)

	if r.journalErr != nil {
		return nil
	}
	return entry
}

// Close stops the clients. It returns the changes that the caller must undo, in the order in which they were made.
func (r *Run) Close() []*undo.Entry {
	r.stop()
	r.running.Wait()
	r.confirming.Wait()

	for _, n := range r.nodes {
		n.close()
	}
	return r.changes
}
