package refserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/domains"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// beatSender is the client of the instances that Server.Register adds.
type beatSender struct {
	log *slog.Logger

	mu    sync.Mutex
	clock *clock.Clock
	// domains belong to the running process. They are empty between two processes.
	domains domains.Domains
	all     map[instanceID]*registration
	// registered counts the registrations, so that they can be repeated in their order.
	registered int
}

// instanceID identifies an instance to its client. The cluster is empty on lines that have one instance at an address.
type instanceID struct {
	service naming.ServiceKey
	ip      string
	port    int
	cluster string
}

// registration is an instance with its beats.
type registration struct {
	id      instanceID
	number  int
	service seed.Service // with only this instance
	beat    naming.Beat
	// next is the task that sends the next beat.
	next *clock.Task
}

var (
	errNotRunning    = errors.New("the server is not running: call Start first")
	errNotRegistered = errors.New("Register did not add such an instance: pass the same group, namespace and cluster")
)

// registration converts the arguments of Server.Register.
func (b *beatSender) registration(service, ip string, port int, opts []InstanceOption) (*registration, error) {
	if b.domains.Registry == nil {
		return nil, errNotRunning
	}
	r := &registration{service: seed.Service{Name: service, Ephemeral: true}}
	in := seed.Instance{IP: ip, Port: port}
	for _, opt := range opts {
		opt(&r.service, &in)
	}
	r.service.Instances = []seed.Instance{in}
	line := b.domains.Registry.Behaviour().Registration
	r.beat = naming.Beat{IP: ip, Port: port, Cluster: cmp.Or(in.Cluster, line.DefaultCluster)}
	r.id = instanceID{ip: ip, port: port, service: naming.ServiceKey{
		Namespace: cmp.Or(r.service.Namespace, line.DefaultNamespace), Group: cmp.Or(r.service.Group, line.DefaultGroup), Name: service,
	}}
	if !line.ReplacesAcrossClusters {
		r.id.cluster = r.beat.Cluster
	}
	return r, nil
}

func (b *beatSender) register(service, ip string, port int, opts []InstanceOption) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	r, err := b.registration(service, ip, port, opts)
	if err == nil {
		err = b.add(r)
	}
	if err != nil {
		return fmt.Errorf("refserver: register %s %s:%d: %w", service, ip, port, err)
	}
	b.forget(r.id)
	b.registered++
	r.number = b.registered
	b.all[r.id] = r
	b.send(r)
	return nil
}

// add registers an instance as clients do over HTTP.
func (b *beatSender) add(r *registration) error {
	if err := b.domains.Apply(context.Background(), seed.Seed{Services: []seed.Service{r.service}}); err != nil {
		return err
	}
	b.domains.Registry.Keep(r.id.service, r.id.ip, r.id.port)
	return nil
}

// send sends a beat, registers the instance again if the server does not know it, and schedules the next beat.
func (b *beatSender) send(r *registration) {
	registry := b.domains.Registry
	code, err := registry.Beat(r.id.service, r.beat)
	if err != nil || code != registry.Behaviour().Heartbeat.CodeOK {
		err = b.add(r)
	}
	if err != nil {
		b.log.Warn("an instance could not be registered again", "service", r.id.service.Name, "ip", r.id.ip, "port", r.id.port, "error", err)
	}
	interval := time.Duration(registry.BeatInterval(r.id.service, r.id.ip, r.id.port, r.beat.Cluster)) * time.Millisecond
	r.next = b.clock.After(max(interval, time.Millisecond), func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.all[r.id] == r && b.domains.Registry != nil {
			b.send(r)
		}
	})
}

func (b *beatSender) stopBeats(service, ip string, port int, opts []InstanceOption) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	r, err := b.registration(service, ip, port, opts)
	if err == nil && !b.forget(r.id) {
		err = errNotRegistered
	}
	if err != nil {
		return fmt.Errorf("refserver: stop the beats of %s %s:%d: %w", service, ip, port, err)
	}
	return nil
}

// forget ends the beats of an instance. It reports whether the instance had beats.
func (b *beatSender) forget(id instanceID) bool {
	r := b.all[id]
	if r == nil {
		return false
	}
	r.next.Stop()
	delete(b.all, id)
	return true
}

func (b *beatSender) deregister(service, ip string, port int, opts []InstanceOption) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	r, err := b.registration(service, ip, port, opts)
	if err == nil {
		b.forget(r.id)
		err = b.domains.Registry.Deregister(r.id.service, ip, port, r.beat.Cluster, true)
	}
	if err != nil {
		return fmt.Errorf("refserver: deregister %s %s:%d: %w", service, ip, port, err)
	}
	return nil
}

// pause stops all beats until resume, because the process ends.
func (b *beatSender) pause() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.domains = domains.Domains{}
	for _, r := range b.all {
		r.next.Stop()
	}
}

// resume sends all beats to a new process, where they register their instances again.
func (b *beatSender) resume(c *clock.Clock, d domains.Domains) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.clock = c
	b.domains = d
	for _, r := range slices.SortedFunc(maps.Values(b.all), func(a, b *registration) int { return cmp.Compare(a.number, b.number) }) {
		b.send(r)
	}
}
