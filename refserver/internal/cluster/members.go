package cluster

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// State is the state of a member as another one sees it.
type State string

const (
	Up         State = "UP"
	Suspicious State = "SUSPICIOUS"
	Down       State = "DOWN"
)

// Member is what a server knows of a member of its cluster.
type Member struct {
	Address string
	State   State
	// Failures is the number of failed reports since the last success.
	Failures int
	// Refreshed is the time of the last report in either direction, zero for none.
	Refreshed time.Time
	// Report is the last one of the member, empty until the first.
	Report
}

// Members watches the other members by reports to them. Each server has its own view; there is no agreement.
type Members struct {
	b     behaviour.Cluster
	peers Peers
	clock *clock.Clock

	mu  sync.Mutex
	own Report
	// onReport is called after each report of another member.
	onReport func()
	others   map[string]*other
	// owners are the addresses of the members that can be responsible for instances, in order.
	owners []string
	// next is the index of the member that gets the next report.
	next  int
	stops []func()
}

// other is another member.
type other struct {
	Member
	// silent counts the reports without an answer since the last one.
	silent int
}

// reportsUntilLost is how many reports stay without an answer until the connection counts as lost.
// Source: measured 2.5.1.
const reportsUntilLost = 2

// Report says that its sender runs.
type Report struct {
	Version string
	// Old is set for a member of 1.x. Ready is set for a later one that is in 2.0 mode, or ready for it.
	Old, Ready bool
}

// NewMembers starts to watch the members. Close ends that.
func NewMembers(b behaviour.Behaviour, peers Peers, c *clock.Clock) *Members {
	own := Report{Version: b.Server.Version, Old: b.Durable.IsOld(), Ready: !b.Durable.IsOld()}
	m := &Members{b: b.Cluster, own: own, onReport: func() {}, peers: peers, clock: c, others: map[string]*other{}}
	m.refresh()
	m.stops = append(m.stops, c.Every(m.b.ReportInitial, m.b.ReportPeriod, m.reportNext))
	if m.b.DownReportPeriod > 0 {
		m.stops = append(m.stops, c.Every(m.b.ReportInitial, m.b.DownReportPeriod, m.reportDown))
	}
	return m
}

// Close ends the reports.
func (m *Members) Close() {
	for _, stop := range m.stops {
		stop()
	}
}

// All returns all members in the order of their addresses. This server is UP.
func (m *Members) All() []Member {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := []Member{{Address: m.peers.Self(), State: Up, Refreshed: m.clock.Now(), Report: m.own}}
	for _, o := range m.others {
		all = append(all, o.Member)
	}
	slices.SortFunc(all, func(a, b Member) int { return strings.Compare(a.Address, b.Address) })
	return all
}

// Others returns the addresses of the other members that are UP, or of all others.
func (m *Members) Others(onlyUp bool) []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []string
	for address, o := range m.others {
		if !onlyUp || o.State == Up {
			all = append(all, address)
		}
	}
	slices.Sort(all)
	return all
}

// IsUp reports whether another member is UP, and whether it is in the list at all.
func (m *Members) IsUp(address string) (up, known bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	o := m.others[address]
	return o != nil && o.State == Up, o != nil
}

// Owner returns the address of the member that is responsible for an ip:port or for a grouped service name.
// Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/core/DistroMapper.java:78-138.
func (m *Members) Owner(tag string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.owners[javahash.Owner(tag, len(m.owners))]
}

// Heard notes a report of another member and returns that of this one.
func (m *Members) Heard(from string, r Report) Report {
	m.mu.Lock()
	m.succeeded(from, r)
	own, notify := m.own, m.onReport
	m.mu.Unlock()
	notify()
	return own
}

// OnReport sets the function that is called after each report of another member, as a task of the clock.
func (m *Members) OnReport(f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.onReport = f
}

// SetReady sets what further reports say about 2.0 mode.
func (m *Members) SetReady(ready bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.own.Ready = ready
}

// refresh takes over the list of members and returns it without this server.
func (m *Members) refresh() []string {
	listed := slices.DeleteFunc(m.peers.Members(), func(address string) bool { return address == m.peers.Self() })
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, address := range listed {
		if m.others[address] == nil {
			m.others[address] = &other{Member: Member{Address: address, State: Down}}
			if m.b.StartsUp {
				m.others[address].State = Up
			}
		}
	}
	for address := range m.others {
		if !slices.Contains(listed, address) {
			delete(m.others, address)
		}
	}
	m.distribute()
	return listed
}

// distribute decides again which members can be responsible for instances.
func (m *Members) distribute() {
	m.owners = append(m.owners[:0:0], m.peers.Self())
	for address, o := range m.others {
		if o.State != Down || !m.b.TakesOver {
			m.owners = append(m.owners, address)
		}
	}
	if m.b.SortsOwners {
		slices.Sort(m.owners)
	} else {
		slices.Sort(m.owners[1:])
	}
}

// reportNext reports to one member after the other.
func (m *Members) reportNext() {
	listed := m.refresh()
	if len(listed) == 0 {
		return
	}
	m.mu.Lock()
	m.next++
	to := listed[m.next%len(listed)]
	m.mu.Unlock()
	m.report(to)
}

// reportDown reports to all members that are not UP.
func (m *Members) reportDown() {
	for _, to := range m.Others(false) {
		if up, _ := m.IsUp(to); !up {
			m.report(to)
		}
	}
}

func (m *Members) report(to string) {
	m.mu.Lock()
	own := m.own
	timeout := m.b.ReportTimeout
	lost := false
	if o := m.others[to]; o != nil {
		lost = !m.b.TimeoutFails && o.silent >= reportsUntilLost
		if o.State != Up && m.b.ConnectTimeout > 0 {
			timeout = m.b.ConnectTimeout
		}
	}
	if lost {
		m.failed(to, false)
	}
	m.mu.Unlock()
	m.peers.Call(to, own, timeout, func(answer any, err error) {
		if err == nil {
			r, _ := answer.(Report)
			m.Heard(to, r)
			return
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		switch {
		case errors.Is(err, ErrTimeout) && !m.b.TimeoutFails:
			if o := m.others[to]; o != nil {
				o.silent++
			}
		case !lost:
			m.failed(to, neterror.Is(err, syscall.ECONNREFUSED))
		}
	})
}

func (m *Members) succeeded(address string, r Report) {
	if o := m.others[address]; o != nil {
		o.Member = Member{Address: address, State: Up, Refreshed: m.clock.Now(), Report: r}
		o.silent = 0
		m.distribute()
	}
}

func (m *Members) failed(address string, refused bool) {
	o := m.others[address]
	if o == nil {
		return
	}
	o.Failures++
	o.silent = max(o.silent, reportsUntilLost)
	o.State = Suspicious
	if o.Failures > m.b.MaxFailures || refused && m.b.RefusedIsDown {
		o.State = Down
	}
	m.distribute()
}
