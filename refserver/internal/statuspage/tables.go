package statuspage

import (
	"cmp"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Limits that keep the page of a large server small: the rows of a table, and the bytes of a configuration.
const (
	maxRows    = 200
	maxContent = 4096
)

// status is the data of the page.
type status struct {
	Title, Search, Time string
	// User is set if the page has only what this user may read.
	User        string
	Services    table[service]
	Instances   table[instance]
	Unhealthy   int
	Subscribers table[subscriber]
	Configs     table[configuration]
	Members     table[member]
}

// table has the first rows, and the number of all.
type table[Row any] struct {
	Rows  []Row
	Total int
}

func (t *table[Row]) add(row Row) {
	if t.Total++; len(t.Rows) < maxRows {
		t.Rows = append(t.Rows, row)
	}
}

// Omitted returns the number of rows that are not shown.
func (t table[Row]) Omitted() int { return t.Total - len(t.Rows) }

type service struct {
	naming.ServiceKey
	Healthy, Instances, Subscribers int
}

type instance struct {
	naming.InstanceStatus
	Service           naming.ServiceKey
	Address, LastBeat string
	Pairs             []string
}

type subscriber struct {
	naming.Subscription
	Address string
}

type configuration struct {
	config.Key
	Type, Modified, Content string
	Size, Listeners         int
	Cut                     bool
}

type member struct {
	cluster.Member
	Leads bool
}

func (p Page) collect(v visitor) *status {
	s := &status{Search: v.search, User: v.user, Time: p.Registry.Now().Format(time.DateTime + " MST")}
	for _, state := range p.Registry.ServiceStates() {
		if key := state.Key; v.mayRead("naming", key.Namespace, key.Group, key.Name) {
			s.addService(v, state, p.Registry.Statuses(key))
		}
	}
	for _, sub := range p.Registry.Subscribers(func(naming.ServiceKey) bool { return true }) {
		key, who := sub.Service, sub.Subscriber
		row := subscriber{Subscription: sub, Address: who.IP}
		if who.Port != 0 {
			row.Address = net.JoinHostPort(who.IP, strconv.Itoa(who.Port))
		}
		if v.mayRead("naming", key.Namespace, key.Group, key.Name) && v.finds(key.Namespace, key.Grouped(), row.Address, who.App, who.Agent) {
			s.Subscribers.add(row)
		}
	}
	s.addConfigs(v, p.Configs)
	if p.Members != nil && v.user == "" {
		all, leader := p.Members()
		for _, m := range all {
			if v.finds(m.Address, string(m.State), m.Version) {
				s.Members.add(member{Member: m, Leads: m.Address == leader})
			}
		}
	}
	return s
}

// addService adds the instances that the search finds, and their service if it finds that or one of them.
func (s *status) addService(v visitor, state naming.ServiceState, instances []naming.InstanceStatus) {
	key := state.Key
	row := service{ServiceKey: key, Instances: len(instances), Subscribers: state.Subscribers}
	found := v.finds(key.Namespace, key.Grouped())
	for _, in := range instances {
		if in.Healthy {
			row.Healthy++
		}
		shown := newInstance(key, in)
		if !v.finds(key.Namespace, key.Grouped(), shown.Address, in.Cluster, strings.Join(shown.Pairs, "\n")) {
			continue
		}
		found = true
		s.Instances.add(shown)
		if !in.Healthy {
			s.Unhealthy++
		}
	}
	if found {
		s.Services.add(row)
	}
}

func newInstance(key naming.ServiceKey, in naming.InstanceStatus) instance {
	row := instance{InstanceStatus: in, Service: key, Address: net.JoinHostPort(in.IP, strconv.Itoa(in.Port))}
	for _, name := range slices.Sorted(maps.Keys(in.Metadata)) {
		row.Pairs = append(row.Pairs, name+"="+in.Metadata[name])
	}
	switch {
	case in.Kind == naming.Persistent:
		row.LastBeat = "persistent"
	case in.Copy:
		row.LastBeat = "at another member"
	case in.Kind == naming.Connection:
		row.LastBeat = "connected"
	default:
		row.LastBeat = in.Silent.Round(time.Second).String() + " ago"
	}
	return row
}

func (s *status) addConfigs(v visitor, store *config.Store) {
	listeners := map[config.Key]int{}
	for _, l := range store.AllListeners() {
		listeners[l.Key]++
	}
	all := store.Configs(nil)
	slices.SortFunc(all, func(a, b config.Config) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Group, b.Group), cmp.Compare(a.DataID, b.DataID))
	})
	for _, c := range all {
		row := configuration{
			Key: c.Key, Type: c.Type, Modified: time.UnixMilli(c.Modified).Format(time.DateTime), Listeners: listeners[c.Key],
			Size: len(c.Content), Content: c.Content, Cut: len(c.Content) > maxContent,
		}
		row.Namespace = cmp.Or(c.Namespace, "public")
		if row.Cut {
			row.Content = strings.ToValidUTF8(c.Content[:maxContent], "")
		}
		if v.mayRead("config", c.Namespace, c.Group, c.DataID) && v.finds(row.Namespace, c.Group, c.DataID, c.Content) {
			s.Configs.add(row)
		}
	}
}
