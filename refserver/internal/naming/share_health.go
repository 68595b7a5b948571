package naming

import (
	"hash/fnv"
	"strconv"
)

// Nacos 1.x does not store the health of persistent instances. The member that is responsible for a service probes them, and the
// others copy its results. Source: nacos 1.4.8 naming/healthcheck/HealthCheckTask.java:80, naming/core/ServiceManager.java:1107

// eachPersistent visits the persistent instances of a service, each with a key that is the same on all members.
func (s *service) eachPersistent(visit func(key string, in *published)) {
	for c, p := range s.publishers {
		if c.kind != Persistent {
			continue
		}
		for i := range p.instances {
			in := &p.instances[i]
			visit(in.ip+"#"+strconv.Itoa(int(in.port))+"#"+in.cluster, in)
		}
	}
}

// persistentHealth returns the health by the keys of eachPersistent.
func (s *service) persistentHealth() map[string]bool {
	health := map[string]bool{}
	s.eachPersistent(func(key string, in *published) { health[key] = in.healthy })
	return health
}

// acceptHealth copies the health that the responsible member has found.
func (r *Registry) acceptHealth(s *service, health map[string]bool) {
	s.eachPersistent(func(key string, in *published) {
		if healthy, known := health[key]; known && healthy != in.healthy {
			in.healthy = healthy
			r.changed(s, r.pushesHealth(healthy))
		}
	})
}

// hashOfHealth is 0 if all instances are healthy.
func hashOfHealth(health map[string]bool) (sum uint64) {
	for key, healthy := range health {
		if !healthy {
			h := fnv.New64a()
			writeTexts(h, key)
			sum += h.Sum64()
		}
	}
	return sum
}
