package naming

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// service holds all data of one service key. Subscribers and metadata can exist before the service is created and after it is
// removed, so the record outlives the service. It is dropped when it holds nothing.
type service struct {
	key ServiceKey

	exists    bool
	ephemeral bool
	// ownedHere is true once this server has sent the beats of one of the instances itself. In a cluster, it is then responsible for
	// the service, whichever member the hash of the name selects.
	ownedHere bool
	// onlyInOldMode is true in 1.x mode for an empty service that 2.0 mode would have removed.
	onlyInOldMode bool
	// created is when the service was created, updated when it was created or last changed.
	created, updated time.Time

	publishers  map[*client]*publication
	subscribers map[*client]bool
	// multiClusterPublishers are the ephemeral publishers whose address is or was in several clusters of the service.
	multiClusterPublishers map[*client]bool
	// clusters are the names of its clusters in the order of their creation, on the lines that remember them.
	clusters []string

	// metadata is nil until it is written, which differs from empty metadata.
	metadata *ServiceMetadata
	// overlays is the metadata that operators have set for instances, by overlay id.
	overlays map[string]*InstanceMetadata

	// cache is the view that readers get, nil until the first read or push task.
	cache *snapshot
	push  *pushTask
	// assumesEphemeral makes the next view report all hosts as ephemeral.
	assumesEphemeral bool

	// beatCheck is the next check for ephemeral instances without a beat, on the lines that check them by service.
	beatCheck *clock.Task
	// healthChecks probe the persistent instances, on the lines that have one such task for each cluster. The key is its name.
	healthChecks map[string]*checkTask
	// emptyPasses is how often in a row the cleaner found the service empty.
	emptyPasses int
}

// record returns the record of a key. It creates a missing one.
func (r *Registry) record(key ServiceKey) *service {
	key = r.identity(key)
	if s := r.services[key]; s != nil {
		return s
	}
	key = ServiceKey{intern(key.Namespace), intern(key.Group), intern(key.Name)}
	s := &service{key: key}
	r.services[key] = s

	if r.byNamespace[key.Namespace] == nil {
		r.byNamespace[key.Namespace] = map[*service]bool{}
	}
	r.byNamespace[key.Namespace][s] = true
	return s
}

// release deletes a record if it is empty.
func (r *Registry) release(s *service) {
	hasClients := len(s.publishers) > 0 || len(s.subscribers) > 0
	hasMetadata := s.metadata != nil || len(s.overlays) > 0
	isInUse := s.exists || hasClients || hasMetadata || s.push != nil
	if isInUse {
		return
	}

	inNamespace := r.byNamespace[s.key.Namespace]
	delete(inNamespace, r.services[s.key])
	if len(inNamespace) == 0 {
		delete(r.byNamespace, s.key.Namespace)
	}
	delete(r.services, s.key)
}

// create returns the service of a key. It creates a missing one; an existing one keeps its kind.
func (r *Registry) create(key ServiceKey, ephemeral bool) *service {
	return r.createAt(key, ephemeral, r.clock.Now())
}

func (r *Registry) createAt(key ServiceKey, ephemeral bool, at time.Time) *service {
	s := r.record(key)
	if !s.exists {
		s.exists = true
		s.ephemeral = ephemeral
		s.created = at
		s.updated = at
		delete(r.marks, expiredMetadata{service: s})
		r.namespaces[s.key.Namespace] = true
		if r.b.Heartbeat.ChecksServices {
			s.beatCheck = r.clock.After(r.b.Heartbeat.CheckInitial, func() { r.checkService(s) })
		}
	}
	return s
}

// stopBeatCheck cancels the next check for ephemeral instances without a beat.
func (s *service) stopBeatCheck() {
	if s.beatCheck != nil {
		s.beatCheck.Stop()
		s.beatCheck = nil
	}
}

// dropPublisher removes what a client publishes for a service.
func (r *Registry) dropPublisher(s *service, c *client) {
	delete(s.publishers, c)
	delete(s.multiClusterPublishers, c)
	if len(s.publishers) == 0 {
		r.notifyWatchers(s, false)
	}
}

// identity returns the part of a key that identifies a service.
func (r *Registry) identity(key ServiceKey) ServiceKey {
	if !r.b.Services.NamespaceInIdentity && key.Namespace != "" {
		key.Namespace = r.b.Registration.DefaultNamespace
	}
	if r.b.Services.IgnoresCase {
		key.Name = strings.ToLower(key.Name)
	}
	return key
}

// existing returns the service of a key, or nil.
func (r *Registry) existing(key ServiceKey) *service {
	if s := r.services[r.identity(key)]; s != nil && s.exists {
		return s
	}
	return nil
}

// remove deletes a service. Its metadata, overlays, subscribers and publishers stay.
func (r *Registry) remove(s *service) {
	s.exists = false
	s.cache = nil
	s.clusters = nil
	s.emptyPasses = 0
	s.onlyInOldMode = false
	s.stopBeatCheck()
	s.stopHealthChecks()
	r.release(s)
}

// dropEmptyServices removes services that have no instances and did not change for long enough.
func (r *Registry) dropEmptyServices() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.b.Cleaning.EmptyServices || r.hasUnnamedService() {
		return
	}
	now := r.clock.Now()
	for _, s := range r.services {
		if !s.exists {
			continue
		}
		if r.hasInstances(s) {
			s.emptyPasses = 0
			continue
		}
		s.emptyPasses++
		emptyOftenEnough := s.emptyPasses >= r.b.Cleaning.EmptyServicePasses
		unchangedLongEnough := now.Sub(s.updated) >= r.b.Cleaning.EmptyServiceExpiry || r.expiresWithRestart(behaviour.ServiceCleaner, s)
		if !emptyOftenEnough || !unchangedLongEnough || r.skipsInJob(behaviour.ServiceCleaner, s, "") {
			continue
		}
		if r.b.Cleaning.SparesSubscribed && len(s.subscribers) > 0 {
			continue
		}
		if r.InOldMode() {
			s.onlyInOldMode = true
			continue
		}
		r.expireServiceMetadata(s)
		r.remove(s)
	}
}

// expireServiceMetadata starts the expiry of the metadata of a service that is being removed, or removes it immediately.
func (r *Registry) expireServiceMetadata(s *service) {
	switch {
	case !r.b.Metadata.OutlivesService:
		r.setMetadata(s, nil)
	case s.metadata != nil:
		r.startExpiry(expiredMetadata{service: s})
	}
}

// setMetadata replaces the settings of a service, which can give its instances a health checker.
func (r *Registry) setMetadata(s *service, m *ServiceMetadata) {
	s.metadata = m
	for c := range s.publishers {
		r.resumeChecks(c.healthCheck)
	}
}

// hasInstances reports whether a service has instances that prevent its removal.
func (r *Registry) hasInstances(s *service) bool {
	if !r.b.Cleaning.CountsServing {
		return len(s.publishers) > 0
	}
	for _, p := range s.publishers {
		if slices.ContainsFunc(p.instances, func(in published) bool { return in.healthy && in.enabled }) {
			return true
		}
	}
	return false
}

// hasUnnamedService reports whether a service without a name exists. It makes the cleaner of the real server fail.
func (r *Registry) hasUnnamedService() bool {
	if !r.b.Services.AcceptsNameless {
		return false
	}
	for key, s := range r.services {
		if s.exists && key.IsUnnamed() {
			return true
		}
	}
	return false
}

// ServiceState is a snapshot of a service for operators and tests.
type ServiceState struct {
	Key       ServiceKey
	Ephemeral bool
	// HasMetadata reports whether service metadata exists.
	HasMetadata bool
	Updated     time.Time
	Publishers  int
	Subscribers int
}

// ServiceStates are snapshots of all services that exist, by namespace, group and name.
func (r *Registry) ServiceStates() []ServiceState {
	r.mu.Lock()
	defer r.mu.Unlock()
	var states []ServiceState
	for _, s := range r.services {
		if s.exists {
			states = append(states, ServiceState{s.key, s.ephemeral, s.metadata != nil, s.updated, len(s.publishers), len(s.subscribers)})
		}
	}
	slices.SortFunc(states, func(a, b ServiceState) int { return compareKeys(a.Key, b.Key) })
	return states
}

func compareKeys(a, b ServiceKey) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Group, b.Group), cmp.Compare(a.Name, b.Name))
}

// Services are the keys of the services that exist in a namespace, by group and name.
func (r *Registry) Services(namespace string) []ServiceKey {
	return r.FindServices(namespace, func(ServiceKey) bool { return true })
}

// FindServices is Services for the keys that match. The registry is locked while match runs, but not while they are sorted.
func (r *Registry) FindServices(namespace string, match func(ServiceKey) bool) []ServiceKey {
	var keys []ServiceKey
	r.mu.Lock()
	now := r.clock.Now()
	for s := range r.byNamespace[namespace] {
		if match(s.key) && s.exists && now.Sub(s.created) >= r.b.Services.ListedAfter {
			keys = append(keys, s.key)
		}
	}
	r.mu.Unlock()
	slices.SortFunc(keys, compareKeys)
	return keys
}

// ServiceNames are the names, without group, of the services that exist in a group.
func (r *Registry) ServiceNames(namespace, group string) []string {
	var names []string
	for _, key := range r.FindServices(namespace, func(k ServiceKey) bool { return k.Group == group || r.b.Services.ListsAllGroups }) {
		names = append(names, key.Name)
	}
	return names
}

// Namespaces returns the sorted names of the namespaces that ever had a service.
func (r *Registry) Namespaces() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Sorted(maps.Keys(r.namespaces))
}
