package naming

import (
	"net/http"
	"slices"
)

// Deregister removes what an address publishes for a service, if anything.
func (r *Registry) Deregister(key ServiceKey, ip string, port int, cluster string, ephemeral bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	id := AddressID(ip, port, ephemeral)
	if !ephemeral {
		defer r.writes.LockKey(publicationKey{key, id})()
	}
	c, s := r.clients[id], r.existing(key)
	if s != nil {
		if err := r.addCluster(s, cluster); err != nil {
			return err
		}
	}
	if s != nil && r.b.Deregister.AnyPublisher {
		r.withdrawAddress(s, ip, port)
	}
	if c != nil && r.b.Deregister.Namesakes {
		for _, p := range c.sameNamedServices(key.Name) {
			r.withdraw(c, p, r.b.Push.OnDeregistration)
		}
	}
	if ephemeral {
		r.mergeClusterBeats(s)
	}
	if s != nil && r.b.Deregister.VainChanges {
		r.changed(s, r.b.Push.OnDeregistration)
	}
	p := c.publication(s)
	if p == nil {
		return r.nothingToDeregister()
	}
	if r.b.Deregister.ComparesCluster {
		return r.withdrawCluster(c, p, ip, port, cluster)
	}
	if err := r.unpublishAddress(c, s, ip, port); err != nil {
		return err
	}
	r.removeOtherPublishers(s)
	return nil
}

// nothingToDeregister returns the result of deregistering an unknown instance.
func (r *Registry) nothingToDeregister() error {
	if r.b.Deregister.UnknownIsError {
		return checked(http.StatusNotFound, CodeResourceNotFound, "no matched ip found!")
	}
	return nil
}

// unpublishAddress removes what an HTTP client publishes for a service.
func (r *Registry) unpublishAddress(c *client, s *service, ip string, port int) error {
	if c.kind == Ephemeral {
		r.unpublish(c, s)
		return nil
	}
	if !r.b.Deregister.Removes {
		return nil
	}
	return r.writes.Commit(PersistentRemoved{Service: s.key, IP: ip, Port: port})
}

// removeOtherPublishers removes the other instances of a service, on release lines where each deregistration does so.
func (r *Registry) removeOtherPublishers(s *service) {
	if r.b.Deregister.SparesOthers {
		return
	}
	for c, p := range s.publishers {
		r.withdraw(c, p, r.b.Push.OnDeregistration)
	}
}

// withdrawAddress removes what connections publish for a service if it contains an address.
func (r *Registry) withdrawAddress(s *service, ip string, port int) {
	for c, p := range s.publishers {
		if c.kind == Connection && slices.ContainsFunc(p.instances, func(in published) bool { return in.is(ip, port) }) {
			r.withdraw(c, p, r.b.Push.OnDeregistration)
		}
	}
}

// DeregisterPersistent removes a persistent instance for a connection. It creates the service if necessary.
func (r *Registry) DeregisterPersistent(key ServiceKey, ip string, port int) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	id := AddressID(ip, port, false)
	defer r.writes.LockKey(publicationKey{key, id})()
	s := r.create(key, false)
	c := r.clients[id]
	if c.publication(s) == nil {
		return r.nothingToDeregister()
	}
	return r.unpublishAddress(c, s, ip, port)
}

// withdrawCluster removes the instances of a publication in a cluster.
func (r *Registry) withdrawCluster(c *client, p *publication, ip string, port int, cluster string) error {
	kept := slices.DeleteFunc(slices.Clone(p.instances), func(in published) bool { return in.cluster == cluster })
	switch len(kept) {
	case len(p.instances):
		return nil
	case 0:
		if err := r.unpublishAddress(c, p.service, ip, port); err != nil {
			return err
		}
		r.removeOtherPublishers(p.service)
		return nil
	}
	return r.writes.Commit(r.republish(c, p, kept)...)
}
