package workload

import (
	"context"
	"maps"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var health = history.Subject{Kind: history.Health, Name: "health of persistent instances"}

const (
	// checkTime is how long a node may take to notice a change: three checks, at most 5 s apart.
	checkTime = 15 * time.Second
	// provingChecks is the number of checks which show that a server reaches an instance, and checks it every few seconds.
	provingChecks = 2

	uncheckedCluster = "UNCHECKED"
)

// checkedInstances has the instances whose health is part of the history.
type checkedInstances struct {
	mu sync.Mutex
	// expected is history.Healthy, history.Unchecked, or history.Absent for an instance that has stopped answering.
	expected items
}

func (c *checkedInstances) expect(address, value string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.expected[address] = value
}

// parse returns the health of the expected instances. An instance that has stopped answering counts as removed once it is unhealthy.
func (c *checkedInstances) parse(body string) items {
	c.mu.Lock()
	defer c.mu.Unlock()
	found := hostsIn(body, func(h host) string {
		expected, isExpected := c.expected[h.address()]
		switch {
		case !isExpected:
			return history.Absent
		case h.Ephemeral:
			return history.Ephemeral
		case h.Healthy && expected == history.Unchecked:
			return history.Unchecked
		case h.Healthy:
			return history.Healthy
		case expected == history.Absent:
			return history.Absent
		}
		return history.Unhealthy
	})
	maps.DeleteFunc(found, func(_, value string) bool { return value == history.Absent })
	return found
}

// startHealthChecks registers two persistent instances for each node that answer their checks, of which one instance stops at the first
// fault, and an instance without checks. Nacos 1.x is left out: its nodes begin to exchange the health only a minute after their start.
func (w *Workload) startHealthChecks(ctx context.Context) error {
	if !w.Probes || release.Is1x(w.Nodes[0].Line) || w.lacks(fixtures.PersistentInstances) {
		return nil
	}

	s := w.service("checked")
	w.removeAtEnd("a service", deleteService(s), expires)
	c := &checkedInstances{expected: items{}}
	list := inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(s, api.DefaultCluster, uncheckedCluster) })
	read := reading(list, c.parse)

	registered := 0
	for number := range 2 * len(w.nodes) {
		port, i := w.listenForChecks(s, number)
		if port == nil {
			continue
		}
		context.AfterFunc(ctx, func() { port.Close() })

		w.removeAtEnd("a persistent instance", deregister(i), stays)
		a := w.nodes[0].send(context.WithoutCancel(ctx), durableTime, register(i))
		if a.outcome == history.OK {
			registered++
			w.running.Go(func() { w.answerChecks(port, i, c, number >= len(w.nodes)) })
		}
	}
	if registered == 0 {
		return nil
	}

	if !w.lacks(fixtures.UncheckedInstances) {
		w.storeUnchecked(ctx, s, c, read)
	}
	w.watch(ctx, health, w.durablePeriod(), read)
	return w.journalError()
}

// listenForChecks returns a port and its instance, which the given one of the sorted members owns. The port is nil if none can be opened.
func (w *Workload) listenForChecks(s api.Service, owner int) (net.Listener, api.Instance) {
	const tries = 40

	t := *w.Nodes[0]
	t.UseSystemNetwork()
	if t.Listen == nil {
		return nil, api.Instance{}
	}

	i := w.newPersistent(s, owner)
	ip := netip.MustParseAddr(i.IP)
	firstPort := 20000 + tries*uint16(ip.As4()[3])
	for try := range uint16(tries) {
		port, err := t.Listen(netip.AddrPortFrom(ip, firstPort+try))
		if err != nil {
			continue
		}

		address, err := netip.ParseAddrPort(port.Addr().String()) // a target can choose another host
		i.IP = address.Addr().String()
		i.Port = int(address.Port())
		if err == nil && javahash.Owner(i.Address(), len(w.nodes)) == owner%len(w.nodes) {
			return port, i
		}
		port.Close()
	}
	return nil, api.Instance{}
}

// answerChecks returns when the port is closed. The instance becomes a part of the history once the server has checked it.
func (w *Workload) answerChecks(port net.Listener, i api.Instance, c *checkedInstances, stopsAtFault bool) {
	o := history.Operation{Subject: health, Client: "checked instances", Key: i.Address(), Value: history.Healthy, Delay: checkTime}
	for checks := 1; ; checks++ {
		conn, err := port.Accept()
		if err != nil {
			break
		}
		conn.Close()

		// After the first fault, the time between two checks says nothing.
		if checks != provingChecks || w.doomed.Err() != nil {
			continue
		}
		w.write(o, noRequest())
		c.expect(o.Key, history.Healthy)
		if stopsAtFault {
			context.AfterFunc(w.doomed, func() { port.Close() })
			defer w.recordClosedPort(o, c)
		}
	}
}

func (w *Workload) recordClosedPort(o history.Operation, c *checkedInstances) {
	o.Value = history.Absent
	w.write(o, noRequest())
	c.expect(o.Key, history.Absent)
}

// storeUnchecked registers an instance at which nothing listens, if the server can turn the checks of a cluster off.
func (w *Workload) storeUnchecked(ctx context.Context, s api.Service, c *checkedInstances, read reader) {
	none := api.HealthChecks{Checker: `{"type":"NONE"}`}
	turnOff := inV1AndV3(func(v *api.Version) api.Request { return v.UpdateCluster(s, uncheckedCluster, none) })
	i := w.newPersistent(s, 0).With("clusterName", uncheckedCluster)
	w.removeAtEnd("a persistent instance", deregister(i), stays)

	c.expect(i.Address(), history.Unchecked)
	err := w.store(ctx, item{Subject: health, key: i.Address(), value: history.Unchecked, write: []variants{turnOff, register(i)}, read: read})
	if err != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.expected, i.Address())
		w.goOnWithout("a persistent instance without health checks", err, fixtures.UncheckedInstances)
	}
}
