package plan

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Node is what a running server says. What it does not show stays empty.
type Node struct {
	Address, Version string
	ContextPath      string
	Members          []api.Member
	DoubleWrite      bool
	// HTTPClients counts the clients with beats or subscriptions over UDP. Nacos 1.x does not count them.
	HTTPClients int
	// EmptyServices are only read on 1.x.
	EmptyServices []string

	mode           string // standalone or cluster
	authentication bool
	// notUpgraded is the evidence that a node of 2.0 or 2.1 is in 1.X mode.
	notUpgraded string
	// A single server of 1.x has this many persistent instances and services with settings, or more unless all were counted.
	persistent, customized int
	counted                bool
	unread                 []string
}

// getter reads the JSON of an answer, and reports whether it could.
type getter func(into any, r api.Request) bool

// ReadNode asks a server.
func ReadNode(ctx context.Context, t *fixtures.Target) Node { return readNode(ctx, t, "") }

// ReadSingleServer asks a server that stands for a single server, even if it runs as a cluster of one node.
func ReadSingleServer(ctx context.Context, t *fixtures.Target) Node {
	return readNode(ctx, t, members.StandaloneMode)
}

// readNode takes the start mode from the server if mode is empty.
func readNode(ctx context.Context, t *fixtures.Target, mode string) Node {
	client := wire.NewHTTPClient(t.HTTPOptions())
	defer client.Close()
	get := func(into any, r api.Request) bool {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		x := client.Do(ctx, r.HTTPRequest)
		return x.Status == http.StatusOK && json.Unmarshal([]byte(x.Body), into) == nil
	}
	n := Node{Address: t.HTTP, Version: t.Version, ContextPath: t.ContextPath, Members: members.List(ctx, t.HTTPOptions())}
	n.expect("its members", len(n.Members) > 0)
	var state map[string]string
	get(&state, api.V1.GetState()) // Nacos 3 does not have it
	n.mode = cmp.Or(mode, state["startup_mode"], state["standalone_mode"])
	n.authentication = state["auth_enabled"] == "true"
	var metrics struct{ ServiceCount, EphemeralIPPortClientCount int }
	n.expect("its clients of HTTP v1", get(&metrics, api.V1.GetMetrics().With("onlyStatus", "false")))
	n.HTTPClients = metrics.EphemeralIPPortClientCount
	switch line, err := ParseVersion(t.Version); {
	case err != nil:
		n.expect("its version", false)
		n.readMode(get, upgradefacts.ModeOf(ctx, t.HTTPOptions()))
	case line < 200:
		count, complete := n.readServices(get)
		complete = complete && count >= metrics.ServiceCount // namespaces that were never created are not listed
		n.expect("all its services", complete)
		n.counted = complete && n.mode == "standalone"
	case line < 202:
		n.readMode(get, upgradefacts.ModeOf(ctx, t.HTTPOptions()))
	}
	return n
}

func (n *Node) expect(what string, shown bool) {
	if !shown {
		n.unread = append(n.unread, what)
	}
}

func (n *Node) readMode(get getter, mode *upgradefacts.Mode) {
	var switches struct{ DoubleWriteEnabled bool }
	n.expect("its switches", get(&switches, api.V1.GetSwitches()))
	n.DoubleWrite = switches.DoubleWriteEnabled
	n.expect("whether it has left 1.x mode", mode != nil)
	if mode != nil && !mode.Upgraded {
		n.notUpgraded = "upgraded is false, service.V1.not.in.V2 is " + cmp.Or(some(mode.OnlyV1, ", "), "empty")
	}
}

// readServices stops at the first request that fails.
func (n *Node) readServices(get getter) (count int, complete bool) {
	const pageSize = 500
	var namespaces struct{ Data []api.Namespace }
	if !get(&namespaces, api.V1.ListNamespaces()) {
		return 0, false
	}
	for _, namespace := range namespaces.Data {
		request := api.V1.SummarizeServices(api.Service{Namespace: namespace.ID}).Without("groupNameParam")
		for page, more := 1, true; more; page++ {
			var list struct {
				Count       int
				ServiceList []struct {
					Name, GroupName string
					IPCount         int
				}
			}
			if !get(&list, request.With("pageNo", strconv.Itoa(page)).With("pageSize", strconv.Itoa(pageSize))) {
				return count, false
			}
			for _, s := range list.ServiceList {
				service := api.Service{Namespace: namespace.ID, Group: s.GroupName, Name: s.Name}
				if s.IPCount == 0 {
					n.EmptyServices = append(n.EmptyServices, service.Grouped())
				}
				if n.mode == "standalone" && !n.countDurable(get, service, s.IPCount) {
					return count, false
				}
				count++
			}
			more = len(list.ServiceList) > 0 && page*pageSize < list.Count
		}
	}
	return count, true
}

// countDurable reads the catalog, because the list for clients leaves out disabled instances.
func (n *Node) countDurable(get getter, s api.Service, instances int) bool {
	var service struct {
		ProtectThreshold float64
		Metadata         map[string]any
		Clusters         []struct{ Name string }
	}
	s.Name = s.Grouped() // the catalog of 1.x has no parameter for the group
	if !get(&service, api.V1.GetService(s)) {
		return false
	}
	if service.ProtectThreshold > 0 || len(service.Metadata) > 0 {
		n.customized++
	}
	for _, cluster := range service.Clusters {
		var page struct{ List []struct{ Ephemeral bool } }
		if instances > 0 && !get(&page, api.V1.ListCluster(s, cluster.Name).With("pageSize", strconv.Itoa(instances))) {
			return false
		}
		for _, instance := range page.List {
			if !instance.Ephemeral {
				n.persistent++
			}
		}
	}
	return true
}
