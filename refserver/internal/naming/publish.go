package naming

import "slices"

// Publish registers an instance of a client for a service. It replaces the earlier one.
func (r *Registry) Publish(clientID string, key ServiceKey, in Instance) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.publish(clientID, key, in)
}

// EnsureService creates a service like the registration of an ephemeral instance, with the same errors.
func (r *Registry) EnsureService(key ServiceKey) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, err := r.serviceFor(key, true, "register")
	return err
}

func (r *Registry) publish(clientID string, key ServiceKey, in Instance) error {
	if err := r.CheckLegal(in); err != nil {
		return err
	}
	s, err := r.serviceFor(key, true, "register")
	if err == nil {
		err = r.addCluster(s, in.Cluster)
	}
	if err != nil {
		return err
	}
	c := r.clients[clientID]
	if c == nil {
		return errNoClient(clientID)
	}
	r.store(c, s, in)
	return nil
}

// PublishBatch registers instances of a client for a service. They replace the earlier ones, even if the list is empty. For a nil
// list it fails after it has created the service.
func (r *Registry) PublishBatch(clientID string, key ServiceKey, ins []Instance) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	s, err := r.serviceFor(key, true, "batch register")
	if err != nil {
		return err
	}
	c := r.clients[clientID]
	if c == nil {
		return errNoClient(clientID)
	}
	if ins == nil {
		return unexpected(`Cannot invoke "java.util.List.iterator()" because "instances" is null`)
	}
	p := &publication{service: s, batch: true, instances: make([]published, len(ins))}
	for i, in := range ins {
		p.instances[i] = r.published(in)
	}
	if old := c.publication(s); old != nil && !r.b.Registration.BatchReplaces {
		p.instances = append(p.instances, old.instances...)
	}
	r.put(c, s, p)
	return nil
}

// Publishes reports whether the client publishes anything for a service.
func (r *Registry) Publishes(clientID string, key ServiceKey) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.clients[clientID].publication(r.existing(key)) != nil
}

// Withdraws reports whether deregistering an address removes what the client publishes for a service.
func (r *Registry) Withdraws(clientID string, key ServiceKey, ip string, port int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.clients[clientID].publication(r.existing(key))
	return p == nil || r.b.Deregister.WholePublication ||
		slices.ContainsFunc(p.instances, func(in published) bool { return in.is(ip, port) })
}

// Unpublish removes what the client publishes for a service, if anything.
func (r *Registry) Unpublish(clientID string, key ServiceKey) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.existing(key)
	if s == nil {
		return nil
	}
	c := r.clients[clientID]
	if c == nil {
		return errNoClient(clientID)
	}
	r.unpublish(c, s)
	if r.b.Deregister.AllServices {
		r.withdrawAll(c)
	}
	r.removeOtherPublishers(s)
	return nil
}

// UnpublishAddress removes the instances at an address that connections have registered.
func (r *Registry) UnpublishAddress(key ServiceKey, ip string, port int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.existing(key); s != nil {
		r.withdrawAddress(s, ip, port)
	}
}
