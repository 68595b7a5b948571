package naming

// Subscribe subscribes a client to a service, which need not exist. It replaces an earlier subscription.
func (r *Registry) Subscribe(clientID string, key ServiceKey, sub Subscriber) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.clients[clientID]
	if c == nil {
		return errNoClient(clientID)
	}
	r.subscribe(c, key, sub)
	return nil
}

// SubscribeAddress subscribes the address of a client that polls a service.
func (r *Registry) SubscribeAddress(key ServiceKey, sub Subscriber, a Attributes) {
	r.mu.Lock()
	defer r.mu.Unlock()
	id := AddressID(sub.IP, sub.Port, true)
	kind := Ephemeral
	if r.b.Datagrams.Pollers {
		id = pollerID(key, sub)
		kind = Poller
	}
	r.subscribe(r.connect(id, kind, a), key, sub)
}

func (r *Registry) subscribe(c *client, key ServiceKey, sub Subscriber) {
	s := r.record(key)
	if r.b.Services.SubscriptionCreates {
		r.create(key, true)
	}
	if c.subscriptions == nil {
		c.subscriptions = map[*service]Subscriber{}
	}
	if s.subscribers == nil {
		s.subscribers = map[*client]bool{}
	}
	if !r.b.Push.ManySubscriptions {
		r.unsubscribeAll(c)
	}
	first := !s.subscribers[c]
	c.subscriptions[s], s.subscribers[c] = sub, true
	c.updated = r.clock.Now()
	if first && r.b.Push.OnFirstSubscribe || !first && r.b.Push.OnEverySubscribe {
		r.schedule(s, r.b.Push.Delay, c.id)
	}
}

// Unsubscribe ends a subscription, if it exists.
func (r *Registry) Unsubscribe(clientID string, key ServiceKey) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.clients[clientID]
	if c == nil {
		return errNoClient(clientID)
	}
	c.updated = r.clock.Now()
	s := r.services[r.identity(key)]
	if _, subscribed := c.subscriptions[s]; !subscribed && r.b.Push.EndNeedsSubscription {
		return unexpected("no such subscription")
	}
	if s != nil && r.b.Push.EndsWithSubscription {
		delete(c.subscriptions, s)
		delete(s.subscribers, c)
		if r.b.Push.EndsForAll {
			r.endSubscriptions(s)
		}
		if r.b.Push.EndsAllServices {
			r.unsubscribeAll(c)
		}
		r.release(s)
	}
	return nil
}

// endSubscriptions ends all subscriptions to a service.
func (r *Registry) endSubscriptions(s *service) {
	for c := range s.subscribers {
		delete(c.subscriptions, s)
	}
	clear(s.subscribers)
}

// unsubscribeAll ends all subscriptions of a client.
func (r *Registry) unsubscribeAll(c *client) {
	for s := range c.subscriptions {
		delete(s.subscribers, c)
	}
	clear(c.subscriptions)
}
