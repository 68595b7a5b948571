package naming

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/probe"
)

// checkTask probes the persistent instances of a client or cluster periodically. Each run reads their number, addresses and
// checkers again, because they may change.
type checkTask struct {
	// client publishes the instances; nil for the task of a cluster.
	client *client
	// service and cluster contain the instances, on release lines with one task per cluster.
	service *service
	cluster string

	// made is when the task of a cluster was made, counted from the start of the registry.
	made time.Duration
	// interval is the time, in milliseconds, between two runs.
	interval int64
	// best and worst are the shortest and the longest response time, in milliseconds.
	best, worst int64
	// next is the next run, nil when the task has ended or is paused.
	next *clock.Task
	// pausedAt is the last run of a client's task that had nothing to probe, counted from the start of the registry. It is 0 for other
	// tasks. Without the pause, 100,000 instances with the checker NONE would keep a core busy.
	pausedAt time.Duration
}

// checkState is what is known of an instance from its probes.
type checkState struct {
	// passes and failures count answers in a row.
	passes, failures int
	// running is true while a probe waits for its answer.
	running bool
	// announced is true after enough passes to announce a healthy instance.
	announced bool
}

// SetDialer gives probes the network that they reach their targets by. Without, nothing is probed and persistent
// instances keep the health that they were registered with. It must be called at most once.
func (r *Registry) SetDialer(dial probe.Dial) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.probes = probe.NewPool(probe.New(r.b.HealthChecks, dial))
}

// watch starts the health checks of what a persistent client has just published in place of old, which may be nil.
func (r *Registry) watch(c *client, old, p *publication) {
	for i := range p.instances {
		in := &p.instances[i]
		in.check = &checkState{}
		if old != nil && r.b.HealthChecks.CountsSurvive {
			if was := old.find(in.ip, int(in.port), in.cluster); was != nil && was.check != nil {
				// What was announced belongs to the registration, counts do not.
				in.check = &checkState{passes: was.check.passes, failures: was.check.failures, running: was.check.running}
			}
		}
		if r.b.HealthChecks.TaskPerCluster {
			r.watchCluster(p.service, in.cluster)
		}
	}
	if c.healthCheck == nil && !r.b.HealthChecks.TaskPerCluster {
		c.healthCheck = &checkTask{client: c, interval: r.firstDelay(), best: math.MaxInt64}
		r.scheduleCheck(c.healthCheck, millis(c.healthCheck.interval))
	}
	r.resumeChecks(c.healthCheck)
}

// resumeChecks lets a paused task run when it would have run without the pause. t may be nil.
func (r *Registry) resumeChecks(t *checkTask) {
	if t == nil || t.pausedAt == 0 {
		return
	}
	interval := max(millis(t.interval), time.Millisecond)
	r.scheduleCheck(t, interval-(r.uptime()-t.pausedAt)%interval)
	t.pausedAt = 0
}

// nameTask makes the task of a cluster, which exists from the moment when the cluster does, but runs only once there is
// something to probe. It goes on until the service ends.
func (r *Registry) nameTask(s *service, cluster string) *checkTask {
	if t := s.healthChecks[cluster]; t != nil {
		return t
	}
	if s.healthChecks == nil {
		s.healthChecks = map[string]*checkTask{}
	}
	t := &checkTask{service: s, cluster: cluster, made: r.uptime(), interval: r.firstDelay(), best: math.MaxInt64}
	s.healthChecks[cluster] = t
	return t
}

// watchCluster lets the task of a cluster run, on the grid that it is on since it was made.
func (r *Registry) watchCluster(s *service, cluster string) {
	t := r.nameTask(s, cluster)
	if t.next == nil {
		interval := millis(t.interval)
		r.scheduleCheck(t, interval-(r.uptime()-t.made)%interval)
	}
}

// firstDelay is the first interval of a task, in milliseconds. Its random part is the same after each start.
func (r *Registry) firstDelay() int64 {
	delay := r.b.HealthChecks.FirstDelay.Milliseconds()
	if spread := r.b.HealthChecks.FirstSpread.Milliseconds(); spread > 0 {
		delay += r.random.Int64N(spread)
	}
	return delay
}

func (r *Registry) scheduleCheck(t *checkTask, wait time.Duration) {
	t.next = r.clock.After(wait, func() { r.runChecks(t) })
}

func (t *checkTask) stop() {
	if t == nil {
		return
	}
	t.pausedAt = 0
	if t.next != nil {
		t.next.Stop()
		t.next = nil
	}
}

// stopHealthChecks ends the probes of the persistent instances in a service's clusters.
func (s *service) stopHealthChecks() {
	for _, t := range s.healthChecks {
		t.stop()
	}
	s.healthChecks = nil
}

// runChecks starts a probe of each instance of a task, and schedules the next run with the current interval: the responses
// come later. It runs as a task of the clock.
func (r *Registry) runChecks(t *checkTask) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if t.next == nil {
		return
	}
	if t.client != nil && !r.hasProbedInstance(t) {
		t.next = nil
		t.pausedAt = r.uptime()
		return
	}
	if r.checksHealth() && r.probes != nil && r.ownsTask(t) {
		t.each(func(c *client, p *publication, in *published) { r.check(t, c, p, in) })
	}
	r.scheduleCheck(t, millis(t.interval))
}

// hasProbedInstance reports whether an instance of the task has another checker than NONE.
func (r *Registry) hasProbedInstance(t *checkTask) (has bool) {
	t.each(func(_ *client, p *publication, in *published) {
		_, isProbed := r.probePace(r.clusterOf(p.service, in.cluster).Checker.Type)
		has = has || isProbed
	})
	return has
}

// ownsTask reports whether this member of a cluster probes the instances of a task.
// Source: nacos 2.5.1 naming/healthcheck/interceptor/HealthCheckResponsibleInterceptor.java
func (r *Registry) ownsTask(t *checkTask) bool {
	if t.client == nil {
		return r.ownsService(t.service)
	}
	return r.sharing == nil || r.owns(OwnerTag(t.client.id))
}

// checksHealth reports whether probes run and their results have an effect.
func (r *Registry) checksHealth() bool {
	return r.b.HealthChecks.Probes && (r.switches.HealthCheckEnabled || !r.b.HealthChecks.ObeysCheckSwitch)
}

// each visits the persistent instances of a task.
func (t *checkTask) each(visit func(*client, *publication, *published)) {
	if t.client != nil {
		for _, p := range t.client.publications {
			for i := range p.instances {
				visit(t.client, p, &p.instances[i])
			}
		}
		return
	}
	for c, p := range t.service.publishers {
		if c.kind != Persistent {
			continue
		}
		for i := range p.instances {
			if p.instances[i].cluster == t.cluster {
				visit(c, p, &p.instances[i])
			}
		}
	}
}

// check starts the probe of an instance. One that still waits for its last answer is not probed again, and its task
// slows down.
func (r *Registry) check(t *checkTask, c *client, p *publication, in *published) {
	cluster := r.clusterOf(p.service, in.cluster)
	kind := cluster.Checker.Type
	if _, probed := r.probePace(kind); !probed || r.skipsInJob(behaviour.HealthCheck, p.service, in.cluster) {
		return
	}
	if in.check.running {
		r.adapt(t, kind, probe.Result{Response: probe.Doubled})
		return
	}
	in.check.running = true
	s := p.service
	ip := in.ip
	port := int(in.port)
	name := in.cluster
	r.probes.Submit(r.target(p.service, in, cluster), func(result probe.Result) {
		r.applyProbeResult(t, probedInstance{c, s, ip, port, name, kind}, result)
	})
}

// clusterOf are the settings of a cluster now.
func (r *Registry) clusterOf(s *service, name string) Cluster {
	if s.metadata != nil {
		if r.b.HealthChecks.SharesSettings && len(s.metadata.Clusters) > 0 {
			name = slices.Sorted(maps.Keys(s.metadata.Clusters))[0]
		}
		if c, ok := s.metadata.Clusters[name]; ok {
			if c.Checker.Type == "NONE" && r.b.HealthChecks.ProbesNone {
				c.Checker.Type = probe.TCP
			}
			return c
		}
	}
	return DefaultCluster()
}

// target is what an instance is probed by. Databases listen at the instance's port, whatever the cluster says.
func (r *Registry) target(s *service, in *published, c Cluster) probe.Target {
	port := int(in.port)
	if c.Checker.Type != probe.MySQL && !c.UseInstancePort && r.b.HealthChecks.ObeysCheckPort {
		port = c.CheckPort
	}
	return probe.Target{
		Kind: c.Checker.Type, Host: in.ip, Port: port,
		Path: c.Checker.Path, Headers: c.Checker.Headers, ExpectedCode: c.Checker.ExpectedCode,
		User: c.Checker.User, Password: c.Checker.Password, Command: c.Checker.Command,
		Owner: s.key.Grouped() + ":" + in.cluster + ":" + in.ip + ":" + strconv.Itoa(int(in.port)),
	}
}
