package naming

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// client is one publisher and subscriber.
type client struct {
	id   string
	kind Kind
	// copied is true if another server has the connection.
	copied bool
	// ownedHere is true if this server sends the beats itself, and so is responsible whatever the hash says.
	ownedHere     bool
	attributes    *Attributes // nil if unknown
	updated       time.Time
	publications  []*publication
	subscriptions map[*service]Subscriber
	// beatCheck is the pending beat check of an ephemeral HTTP client.
	beatCheck *clock.Task
	// healthCheck is the health check of a persistent client, where each client has its own.
	healthCheck *checkTask
}

// publication is what a client publishes for a service: one instance, or a batch of any number.
type publication struct {
	service *service
	// place is the index among the client's publications.
	place     int32
	batch     bool
	sequence  uint64
	instances []published
}

// published is an instance with the time of its last beat or registration, counted from the start of the registry.
type published struct {
	record
	beat time.Duration
	// check is the result of probes of a persistent instance; nil for ephemeral ones.
	check *checkState
}

// publication returns what the client publishes for a service, or nil.
func (c *client) publication(s *service) *publication {
	if c == nil || s == nil {
		return nil
	}
	return s.publishers[c]
}

// replace adds p to the client's publications, or replaces old with it if old is not nil.
func (c *client) replace(old, p *publication) {
	if old != nil {
		p.place = old.place
		c.publications[p.place] = p
		return
	}
	p.place = int32(len(c.publications))
	c.publications = append(c.publications, p)
}

// drop removes a publication of the client.
func (c *client) drop(p *publication) {
	last := c.publications[len(c.publications)-1]
	last.place = p.place
	c.publications[p.place] = last
	c.publications[len(c.publications)-1] = nil
	c.publications = c.publications[:len(c.publications)-1]
}

// AddressID returns the id of the HTTP client of an address.
func AddressID(ip string, port int, ephemeral bool) string {
	var room [64]byte // so that only the id is allocated
	id := append(append(room[:0], ip...), ':')
	id = append(strconv.AppendInt(id, int64(port), 10), '#')
	return string(strconv.AppendBool(id, ephemeral))
}

// Connect creates the client of a gRPC connection, unless it exists.
func (r *Registry) Connect(id string, a Attributes) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.connect(strings.Clone(id), Connection, a)
}

func (r *Registry) connect(id string, kind Kind, a Attributes) *client {
	if c := r.clients[id]; c != nil {
		return c
	}
	c := &client{id: id, kind: kind, updated: r.clock.Now()}
	if a != (Attributes{}) {
		c.attributes = &a
	}
	r.clients[c.id] = c
	if !r.b.Heartbeat.ChecksServices && kind == Ephemeral || kind == Connection && r.b.Heartbeat.ChecksConnections {
		c.beatCheck = r.clock.After(r.b.Heartbeat.CheckInitial, func() { r.checkBeats(c) })
	}
	return c
}

// Disconnect removes a client with its publications and subscriptions. It ignores unknown ids.
func (r *Registry) Disconnect(id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.watches.RemoveClient(id)
	if c := r.clients[id]; c != nil {
		r.disconnect(c)
	}
}

func (r *Registry) disconnect(c *client) {
	delete(r.clients, c.id)
	c.stopBeatCheck()
	c.healthCheck.stop()
	for s := range c.subscriptions {
		delete(s.subscribers, c)
		r.release(s)
	}
	if len(c.publications) > 0 {
		defer r.touched(c)
	}
	for n, p := range c.publications {
		if (n > 0 || p.batch) && c.kind == Connection && !r.b.Connections.EndsEverything {
			continue
		}
		r.expireInstanceMetadata(p)
		r.dropPublisher(p.service, c)
		if r.b.Connections.EndsItsAddresses {
			for _, in := range p.instances {
				r.withdrawAddress(p.service, in.ip, int(in.port))
			}
		}
		r.changed(p.service, r.b.Push.OnDisconnect)
	}
	c.publications = nil
	c.subscriptions = nil
}

func (c *client) stopBeatCheck() {
	if c.beatCheck != nil {
		c.beatCheck.Stop()
		c.beatCheck = nil
	}
}

// HasClient reports whether a client has this id.
func (r *Registry) HasClient(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.clients[id] != nil
}

// Client returns a snapshot of a client.
func (r *Registry) Client(id string) (ClientInfo, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.clients[id]
	if c == nil {
		return ClientInfo{}, false
	}
	return c.info(), true
}

func (c *client) info() ClientInfo {
	info := ClientInfo{ID: c.id, Kind: c.kind, Updated: c.updated}
	if c.attributes != nil {
		info.Attributes = *c.attributes
	}
	return info
}

// Clients returns snapshots of all clients, by id.
func (r *Registry) Clients() []ClientInfo {
	r.mu.Lock()
	defer r.mu.Unlock()
	infos := make([]ClientInfo, 0, len(r.clients))
	for _, c := range r.clients {
		infos = append(infos, c.info())
	}
	slices.SortFunc(infos, func(a, b ClientInfo) int { return strings.Compare(a.ID, b.ID) })
	return infos
}

// dropSilentClients removes the ephemeral HTTP clients whose last request is too old.
func (r *Registry) dropSilentClients() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.jobs.Skips(behaviour.ClientCleaner, clock.JobKey{}) {
		return
	}

	now := r.clock.Now()
	for _, c := range r.clients {
		if c.kind != Ephemeral && !c.copied || !r.b.Cluster.CopiesExpire && !r.ownsClient(c) {
			continue
		}
		silent := now.Sub(c.updated)
		idle := len(c.publications) == 0 && silent > r.b.Cleaning.IdleClientExpiry &&
			(len(c.subscriptions) == 0 || silent > r.switches.pushCache())
		if idle || silent > r.b.Cleaning.ClientExpiry && r.b.Cleaning.ClientExpiry > 0 {
			r.disconnect(c)
		}
	}
}
