package preflight

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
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

// getter reads the first of some paths that the server has.
type getter func(into any, query url.Values, paths ...string)

// ReadNode asks a server.
func ReadNode(ctx context.Context, t *fixtures.Target) Node {
	client := wire.NewHTTPClient(t.HTTPOptions())
	defer client.Close()
	get := func(into any, query url.Values, paths ...string) {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		for _, path := range paths {
			x := client.Do(ctx, wire.HTTPRequest{Method: http.MethodGet, Path: path, Query: query})
			if x.Status == http.StatusOK && json.Unmarshal([]byte(x.Body), into) == nil {
				return
			}
		}
	}
	var members struct{ Data []Member }
	var switches struct{ DoubleWriteEnabled bool }
	var metrics struct{ InstanceCount, EphemeralIPPortClientCount int }
	get(&members, nil, "/v1/core/cluster/nodes", "/v3/admin/core/cluster/node/list")
	get(&switches, nil, "/v1/ns/operator/switches")
	get(&metrics, url.Values{"onlyStatus": {"false"}}, "/v1/ns/operator/metrics")
	n := Node{Address: t.HTTP, Version: t.Version, Members: members.Data, DoubleWrite: switches.DoubleWriteEnabled, HTTPClients: metrics.EphemeralIPPortClientCount}
	if strings.HasPrefix(t.Version, "1.") {
		n.HTTPClients, n.EmptyServices = metrics.InstanceCount, emptyServices(get)
	}
	return n
}

func emptyServices(get getter) (names []string) {
	const pageSize = 500
	var namespaces struct{ Data []struct{ Namespace string } }
	get(&namespaces, nil, "/v1/console/namespaces")
	for _, n := range namespaces.Data {
		for page, count := 0, 1; page*pageSize < count; page++ {
			var list struct {
				Count       int
				ServiceList []struct {
					Name, GroupName string
					IPCount         int
				}
			}
			get(&list, url.Values{"namespaceId": {n.Namespace}, "pageNo": {strconv.Itoa(page + 1)}, "pageSize": {strconv.Itoa(pageSize)}}, "/v1/ns/catalog/services")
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
