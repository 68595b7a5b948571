package chaos

import (
	"context"
	"math"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
)

// Supply starts clusters like Options.Cluster, so that a failure does not spoil later scenarios.
type Supply struct {
	// Start returns a new cluster, and the function that removes it. name is unique in the run.
	Start func(ctx context.Context, name string) (_ cluster.Cluster, remove func(), _ error)
	// RemoveFirst removes Options.Cluster once it has been used. If it is nil, no scenario uses that cluster.
	RemoveFirst func()
	// Parallel is the number of clusters that may run at the same time.
	Parallel int
	// Reuses is true for costly clusters. They run one scenario after the other while they are sound.
	Reuses bool

	// nodeStart is the processor time that the start of a node takes, or 0 if it is not known.
	nodeStart time.Duration
}

// A node is costly above these figures. At its start, a node of Nacos takes more than 10 s of processor time and 300 MiB.
const (
	cheapStart  = 5 * time.Second
	cheapMemory = 200 << 20
)

// Fit sets Parallel and Reuses by what a cluster has cost until now. Call it right after the start of the cluster.
func (s *Supply) Fit(ctx context.Context, c cluster.Cluster) {
	var total cluster.Usage
	if m, knows := c.(cluster.Monitor); knows {
		for node := range c.Nodes() {
			u := m.Usage(ctx, node)
			total.CPU += u.CPU
			total.Memory += u.Memory
		}
	}

	free, _ := launch.FreeMemory(os.DirFS("/"), total.Memory) // 0 allows one cluster
	s.Parallel, s.Reuses = fit(total, len(c.Nodes()), runtime.GOMAXPROCS(0), free)
	s.nodeStart = total.CPU / time.Duration(len(c.Nodes()))

	// Without a network and a data directory of their own, the nodes of two clusters could share ports or files.
	_, hasOwnNetwork := c.(cluster.Capturer)
	if !hasOwnNetwork || !c.Nodes()[0].StoresData {
		s.Parallel = 1
	}
}

// RestartLimit returns how long a healthy node may take to restart on this machine, or 0 if Fit has measured nothing. The node shares
// the processors with other nodes and clusters: Nacos 3.2 has needed five times the processor time of its start.
func (s *Supply) RestartLimit() time.Duration {
	return (10 * s.nodeStart).Round(time.Minute)
}

// fit takes a cluster whose cost is unknown for costly.
func fit(total cluster.Usage, nodes, cores int, freeMemory int64) (parallel int, isCostly bool) {
	if total.Memory == 0 {
		return 1, true
	}

	isCostly = total.CPU > time.Duration(nodes)*cheapStart || total.Memory > int64(nodes)*cheapMemory
	parallel = cheapClusters(nodes, cores)
	if isCostly {
		parallel = costlyClusters(nodes, cores, total.CPU)
	}

	byMemory := freeMemory / (3 * total.Memory) // nodes grow, and their disks are in memory
	return max(min(parallel, int(byMemory)), 1), isCostly
}

// cheapClusters leaves half of the processors free: three nodes of r-nacos with their clients need a tenth of a core.
func cheapClusters(nodes, cores int) int {
	const nodesPerCore = 15
	return max(cores*nodesPerCore/max(nodes, 3), 1) // the clients cost as much for fewer nodes
}

// costlyClusters gives a core to three nodes. With their clients, they need more than half of it on average, and all of it while the
// read-back reads every item. The processor time of their start shows the speed of the machine: a fast machine takes 50 % more
// clusters, and a slow machine takes fewer.
//
// Measured on two cores of a virtual machine: with a third cluster, each scenario took twice as long, and more starts of nodes failed.
// Where the start of a cluster took two minutes of processor time, a second cluster made requests time out before any fault.
func costlyClusters(nodes, cores int, start time.Duration) int {
	const fastStart, slowStart = 50 * time.Second, 110 * time.Second

	clusters := 3 * float64(cores) / float64(max(nodes, 3)) // the clients cost as much for fewer nodes
	switch startOfThree := 3 * start / time.Duration(nodes); {
	case startOfThree <= fastStart:
		clusters *= 1.5
	case startOfThree > slowStart:
		clusters *= slowStart.Seconds() / startOfThree.Seconds()
	}
	return int(clusters)
}

// turns returns how many costly clusters may start nodes at the same time.
func (s *Supply) turns() int {
	const clustersPerTurn = 3
	return (max(s.Parallel, 1) + clustersPerTurn - 1) / clustersPerTurn
}

// lease is a cluster that one scenario uses at a time.
type lease struct {
	cluster.Cluster
	// remove is nil for a cluster that cannot be replaced.
	remove func()
	// isUsed is true if the cluster has served an earlier scenario.
	isUsed bool
}

// pool has the clusters that no scenario uses at the moment.
type pool struct {
	supply Supply
	// starting has an element for each costly cluster that is starting nodes, or getting its first requests. It is nil for cheap clusters.
	starting chan struct{}
	// waiting counts the scenarios that have not begun.
	waiting atomic.Int64
	// machine is shared by the running scenarios. repeated counts those that have asked for all of it.
	machine  *semaphore.Weighted
	repeated atomic.Int64

	mu   sync.Mutex
	idle []lease
}

func newPool(o Options) *pool {
	p := poolOf(o)
	p.machine = semaphore.NewWeighted(alone)
	return p
}

func poolOf(o Options) *pool {
	switch {
	case o.StartNew != nil:
		return &pool{supply: Supply{Start: func(ctx context.Context, _ string) (cluster.Cluster, func(), error) {
			c, err := o.StartNew(ctx)
			return c, func() { _ = c.Close() }, err // nothing of it is needed any more
		}}}
	case o.Supply == nil:
		return &pool{idle: []lease{{Cluster: o.Cluster}}}
	}

	p := &pool{supply: *o.Supply}
	if o.Supply.RemoveFirst != nil {
		p.idle = []lease{{Cluster: o.Cluster, remove: o.Supply.RemoveFirst}}
	}
	if o.Supply.Reuses {
		p.starting = make(chan struct{}, o.Supply.turns())
	}
	return p
}

// The shares of the machine that a scenario can ask for.
const (
	besideOthers = 1
	alone        = math.MaxInt32
)

// enter waits until a scenario gets its share of the machine, or ctx ends. Scenarios get their shares in the order in which they ask.
func (p *pool) enter(ctx context.Context, share int64) (leave func()) {
	if p.machine.Acquire(ctx, share) != nil {
		return func() {}
	}
	return func() { p.machine.Release(share) }
}

// longestTurn keeps a long fault, or a node that does not come back, from delaying other clusters.
const longestTurn = 90 * time.Second

// takeTurn waits until a cluster may start nodes. Many starts at once would make the running clusters late.
func (p *pool) takeTurn(ctx context.Context) (end func()) {
	if p.starting == nil {
		return func() {}
	}

	select {
	case p.starting <- struct{}{}:
	case <-ctx.Done():
		return func() {}
	}

	end = sync.OnceFunc(func() { <-p.starting })
	time.AfterFunc(longestTurn, end)
	return end
}

func (p *pool) canReplace() bool { return p.supply.Start != nil }

// needsUsedClusters reports whether a further scenario may run on a cluster that is given back.
func (p *pool) needsUsedClusters() bool { return p.supply.Reuses && p.waiting.Load() > 0 }

// take returns an idle cluster, or else a new cluster. With prefersNew, it replaces a cluster that has been used, if it can.
func (p *pool) take(ctx context.Context, name string, prefersNew bool) (l lease, err error) {
	if idle, isFound := p.takeIdle(); isFound {
		if !prefersNew || !idle.isUsed || idle.remove == nil {
			return idle, nil
		}
		idle.remove()
	}

	endTurn := p.takeTurn(ctx)
	defer endTurn()

	l.Cluster, l.remove, err = p.supply.Start(ctx, name)
	return l, err
}

func (p *pool) takeIdle() (l lease, isFound bool) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if len(p.idle) == 0 {
		return lease{}, false
	}
	l = p.idle[0]
	p.idle = p.idle[1:]
	return l, true
}

// giveBack removes a cluster, unless it is costly and sound, or cannot be replaced.
func (p *pool) giveBack(l lease, isSound bool) {
	if l.remove != nil && (!isSound || !p.supply.Reuses) {
		l.remove()
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	l.isUsed = true
	p.idle = append(p.idle, l)
}

func (p *pool) close() {
	for _, l := range p.idle {
		if l.remove != nil {
			l.remove()
		}
	}
	p.idle = nil
}
