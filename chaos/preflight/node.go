package preflight

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Node is what a running server says. What it does not show stays empty.
type Node struct {
	Address, Version string
	Members          []Member
	DoubleWrite      bool
	// HTTPClients counts the clients with beats or subscriptions over UDP.
	HTTPClients int
	// EmptyServices are only read on 1.x.
	EmptyServices []string
}

// Member is an entry of the member list.
type Member struct {
	Address, State string
	ExtendInfo     struct {
		RaftMetaData struct {
			MetaDataMap map[string]struct{ Leader, ErrMsg string }
		}
	}
}

func memberOf(m api.Member) Member {
	groups := map[string]struct{ Leader, ErrMsg string }{}
	for name, g := range m.RaftGroups {
		groups[name] = struct{ Leader, ErrMsg string }{g.Leader, g.ErrMsg}
	}
	member := Member{Address: m.Address, State: m.State}
	member.ExtendInfo.RaftMetaData.MetaDataMap = groups
	return member
}

// getter reads the JSON of an answer.
type getter func(into any, r api.Request)

// ReadNode asks a server.
func ReadNode(ctx context.Context, t *fixtures.Target) Node {
	client := wire.NewHTTPClient(t.HTTPOptions())
	defer client.Close()
	get := func(into any, r api.Request) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		if x := client.Do(ctx, r.HTTPRequest); x.Status == http.StatusOK {
			_ = json.Unmarshal([]byte(x.Body), into) // what it does not show stays empty
		}
	}
	var switches struct{ DoubleWriteEnabled bool }
	var metrics struct{ InstanceCount, EphemeralIPPortClientCount int }
	get(&switches, api.V1.GetSwitches())
	get(&metrics, api.V1.GetMetrics().With("onlyStatus", "false"))
	n := Node{Address: t.HTTP, Version: t.Version, DoubleWrite: switches.DoubleWriteEnabled, HTTPClients: metrics.EphemeralIPPortClientCount}
	for _, m := range members.List(ctx, t.HTTPOptions()) {
		n.Members = append(n.Members, memberOf(m))
	}
	if strings.HasPrefix(t.Version, "1.") {
		n.HTTPClients, n.EmptyServices = metrics.InstanceCount, emptyServices(get)
	}
	return n
}

func emptyServices(get getter) (names []string) {
	const pageSize = 500
	var namespaces struct{ Data []struct{ Namespace string } }
	get(&namespaces, api.V1.ListNamespaces())
	for _, n := range namespaces.Data {
		for page, count := 0, 1; page*pageSize < count; page++ {
			var list struct {
				Count       int
				ServiceList []struct {
					Name, GroupName string
					IPCount         int
				}
			}
			first := api.V1.SummarizeServices(api.Service{Namespace: n.Namespace}).With("groupNameParam")
			get(&list, first.With("pageNo", strconv.Itoa(page+1)).With("pageSize", strconv.Itoa(pageSize)))
			count = list.Count
			for _, s := range list.ServiceList {
				if s.IPCount == 0 {
					names = append(names, api.Service{Group: s.GroupName, Name: s.Name}.Grouped())
				}
			}
		}
	}
	return names
}
