package config

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Notifier notifies the listeners of connections.
type Notifier interface {
	// NotifyChange reports a changed configuration. It must not block.
	NotifyChange(key Key, listeners []Listener)
	// NotifyWatched reports that a configuration was added or removed to the clients whose patterns match. It must not block.
	NotifyWatched(key Key, exists bool, clients []string)
}

// Listener is a connection that listens to a configuration.
type Listener struct {
	// Client is the id of the connection.
	Client string
	// Unnamed is true if the client specified no namespace.
	Unnamed bool
	// MD5 is that of the client's content, IP its address, Tag the label of the connection that selects a variant.
	MD5, IP, Tag string
	// Labels are those of Query.
	Labels map[string]string
}

// watchers are the listeners of connections.
type watchers struct {
	notifier Notifier
	byKey    map[Key]map[string]Listener
	byClient map[string]map[Key]bool
	// observers are parts of the server that take their settings from a configuration.
	observers map[Key]func()
}

func newWatchers() watchers {
	return watchers{byKey: map[Key]map[string]Listener{}, byClient: map[string]map[Key]bool{}, observers: map[Key]func(){}}
}

// SetNotifier sets the notifier. Without one, connections are not notified.
func (c *Store) SetNotifier(n Notifier) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watchers.notifier = n
}

// Observe sets the function that is called after each change of a configuration. Unlike a listener, it shows in no list.
func (c *Store) Observe(key Key, changed func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watchers.observers[key] = changed
}

// Listen notifies a connection of changes of a key until Unlisten or Disconnect. It reports whether the md5 of the client is
// up to date; that of a missing configuration is empty. A second call for a key replaces the md5.
func (c *Store) Listen(key Key, l Listener, tag string) (upToDate bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.watchers.byKey[key] == nil {
		c.watchers.byKey[key] = map[string]Listener{}
	}
	c.watchers.byKey[key][l.Client] = l
	if c.watchers.byClient[l.Client] == nil {
		c.watchers.byClient[l.Client] = map[Key]bool{}
	}
	c.watchers.byClient[l.Client][key] = true
	return c.md5(key, l.IP, tag, l.Labels) == l.MD5
}

// Unlisten ends Listen for a key.
func (c *Store) Unlisten(key Key, client string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.watchers.byClient[client], key)
	c.watchers.drop(key, client)
}

// Disconnect ends all listening and watching of a connection.
func (c *Store) Disconnect(client string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for key := range c.watchers.byClient[client] {
		c.watchers.drop(key, client)
	}
	delete(c.watchers.byClient, client)
	c.watches.RemoveClient(client)
}

func (w *watchers) drop(key Key, client string) {
	delete(w.byKey[key], client)
	if len(w.byKey[key]) == 0 {
		delete(w.byKey, key)
	}
}

// Listeners returns the md5s of the listeners of a key, by address.
func (c *Store) Listeners(key Key) map[string]string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := map[string]string{}
	for _, l := range c.watchers.byKey[key] {
		all[l.IP] = l.MD5
	}
	for held := range c.polls.byKey[key] {
		all[held.poll.IP] = held.listened(key).MD5
	}
	return all
}

// ListenedBy returns the configurations that an address listens to, with the client's md5s.
func (c *Store) ListenedBy(ip string) map[Key]string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := map[Key]string{}
	for l := range c.listeners {
		if l.IP == ip {
			all[l.Key] = l.MD5
		}
	}
	return all
}

// concerns reports whether a change affects a listener.
func (e event) concerns(l Listener) bool {
	return (!e.beta || e.ips[l.IP]) && (e.tag == "" || e.tag == l.Tag)
}

// announce ends the long polls of changed configurations. It returns the notifications of connections; call them without
// the lock.
func (c *Store) announce(news []event) (calls []func()) {
	for _, about := range news {
		if !c.skipsInJob(behaviour.LongPollNotifier, about.key) {
			c.completePolls(about)
		}
		if changed := c.watchers.observers[about.key]; changed != nil {
			calls = append(calls, changed)
		}
		listeners := make([]Listener, 0, len(c.watchers.byKey[about.key]))
		for _, l := range c.watchers.byKey[about.key] {
			if !c.b.TellsMatching || about.concerns(l) {
				listeners = append(listeners, l)
			}
		}
		n := c.watchers.notifier
		if n != nil && len(listeners) > 0 && !c.skipsInJob(behaviour.ConfigNotifier, about.key) {
			slices.SortFunc(listeners, func(a, b Listener) int { return strings.Compare(a.Client, b.Client) })
			calls = append(calls, func() { n.NotifyChange(about.key, listeners) })
		}
		e := c.entries[about.key]
		exists := e != nil && e.item != nil
		if clients := c.watches.Change(about.key, about.key.name(), exists); len(clients) > 0 && n != nil {
			calls = append(calls, func() { n.NotifyWatched(about.key, exists, clients) })
		}
	}
	return calls
}

// ClientListener is a client that listens to a configuration.
type ClientListener struct {
	Key
	// Client is the id of the connection, empty for a long poll.
	Client string
	// IP is the address of the client, Tag the variant that it prefers, MD5 that of its content.
	IP, Tag, MD5 string
}

// listeners visits the listeners of connections, then those of pending long polls.
func (c *Store) listeners(yield func(ClientListener) bool) {
	for key, listeners := range c.watchers.byKey {
		for _, l := range listeners {
			if !yield(ClientListener{key, l.Client, l.IP, l.Tag, l.MD5}) {
				return
			}
		}
	}
	for key, holders := range c.polls.byKey {
		for held := range holders {
			if !yield(ClientListener{key, "", held.poll.IP, held.poll.Tag, held.listened(key).MD5}) {
				return
			}
		}
	}
}

// AllListeners returns all listeners by namespace, group, data id and client.
func (c *Store) AllListeners() []ClientListener {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.SortedFunc(c.listeners, func(a, b ClientListener) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Group, b.Group), cmp.Compare(a.DataID, b.DataID),
			cmp.Compare(a.Client, b.Client), cmp.Compare(a.IP, b.IP))
	})
}

// ListenerCount counts the listeners of connections.
func (c *Store) ListenerCount() int {
	c.mu.RLock()
	defer c.mu.RUnlock()
	n := 0
	for _, keys := range c.watchers.byClient {
		n += len(keys)
	}
	return n
}
