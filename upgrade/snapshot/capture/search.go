package capture

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Clients can use namespaces that were never created. Only a search over all namespaces finds their items. Such a search and the list of
// a namespace also check each other, because an empty answer can hide an error.

// counts has the number of services or configurations in each namespace that has any, as the requests for these items spell it.
type counts map[string]int

// counter reads counts, and keeps the latest.
type counter struct {
	read func(context.Context) client.Result[counts]
	// latest is nil unless the last read has succeeded.
	latest counts
}

// update returns the namespaces that have items.
func (c *counter) update(ctx context.Context, onUnknown func(error)) []string {
	c.latest, _ = c.read(ctx).Get(onUnknown)

	return slices.Collect(maps.Keys(c.latest))
}

// listCounted reads the list of a namespace. An empty list is unknown if a counter has items there both before and after it.
func listCounted[T any](ctx context.Context, namespace string, list func() client.Result[[]T], counters ...*counter) (rows []T, err error) {
	poll.Until(ctx, client.RetryTime, client.RetryPause, func() bool {
		err = nil
		rows, _ = list().Get(client.Into(&err))
		for _, c := range counters {
			if err == nil && len(rows) == 0 && c.latest[namespace] > 0 {
				now, _ := c.read(ctx).Get(client.Into(&err))
				err = cmp.Or(err, client.CheckCount(0, now[namespace]))
			}
		}

		return !client.IsShort(err)
	})

	return rows, err
}

// errNoSearch stands for the answer of another implementation that takes the pattern for the name of a namespace.
var errNoSearch = client.AnswerError{Answer: api.Answer{Status: http.StatusNotImplemented, Body: "no search over all namespaces"}}

// checkEmptySearch records a search that finds nothing, although the lists of the namespaces have items.
func (r *reader) checkEmptySearch(ctx context.Context, search *counter, part string, listed int) {
	if search.latest == nil || len(search.latest) > 0 || listed == 0 {
		return
	}

	u := seed.Unread{Part: part}
	if !snapshot.IsNacos(r.state.Version()) {
		r.unread(u, errNoSearch)
		return
	}

	namespaces := search.update(ctx, r.record(u))
	if len(namespaces) == 0 {
		r.unread(u, client.CheckCount(0, listed))
	}
}

// mayLackNamespaces reports whether a search has failed.
func (r *reader) mayLackNamespaces() bool {
	return slices.ContainsFunc(r.about.Unread, func(u seed.Unread) bool {
		return (u.Part == snapshot.PartUnlistedConfigs || u.Part == snapshot.PartUnlistedServices) && snapshot.Hides(u)
	})
}

func (r *reader) searchConfigs(ctx context.Context) client.Result[counts] {
	var err error
	rows, isFound := client.List(ctx, r.Client, r.Search("blur", "*"), client.Itself[configRow]).Get(client.Into(&err))
	if client.AnswerIn(err).Status == http.StatusBadRequest && !snapshot.IsNacos(r.state.Version()) {
		err = errNoSearch
	}
	if !isFound {
		return client.Unknown[counts](err)
	}

	found := counts{}
	for _, row := range rows {
		if !r.skips(row.DataID) {
			found[cmp.Or(row.Tenant, row.NamespaceID)]++
		}
	}

	return client.Found(found)
}

// countConfigs takes the counts from the list of namespaces.
func (r *reader) countConfigs(ctx context.Context) client.Result[counts] {
	var err error
	listed, isFound := r.listNamespaces(ctx).Get(client.Into(&err))
	if !isFound {
		return client.Unknown[counts](err)
	}

	return client.Found(r.configCountsIn(listed))
}

// configCountsIn leaves out the ids with a wildcard of SQL. Source: nacos 2.5.1 ConfigInfoMapper.configInfoLikeTenantCount.
func (r *reader) configCountsIn(listed []namespaceJSON) counts {
	found := counts{}
	for _, n := range listed {
		if snapshot.IsNacos(r.state.Version()) && !strings.ContainsAny(n.Namespace, "_%") {
			found[n.Namespace] = n.ConfigCount
		}
	}

	return found
}

// searchServices needs v1. Its total counts the namespaces in 1.x, and the services since 2.0.
//
// Source: ServiceController.searchService of nacos 1.4.8, 2.0.4 and 2.5.1.
func (r *reader) searchServices(ctx context.Context) client.Result[counts] {
	if r.IsV3() {
		return client.Absent[counts]()
	}

	return client.Decode(ctx, r.Client, api.ListServicesByNamespace(), func(a api.Answer, _ map[string]string) (counts, error) {
		byNamespace := a.ServicesByNamespace()
		found := counts{}
		rows := 0
		for id, names := range byNamespace {
			rows += len(names)

			// Tests also try namespaces with invalid names, which an old release accepts and a newer one refuses to list.
			names = slices.DeleteFunc(names, func(name string) bool { return r.skips(name) })
			if len(names) > 0 {
				found[id] = len(names)
			}
		}

		if version := r.state.Version(); !snapshot.IsNacos(version) {
			rows = max(rows, len(byNamespace))
		} else if release.Is1x(version) {
			rows = len(byNamespace)
		}
		total, _ := a.Count()

		return found, cmp.Or(client.Require(byNamespace != nil, "services"), client.CheckCount(rows, total))
	})
}

// readServicesOfClients is for v3, which has no search for services. It reads the namespaces in which a client has registered an
// instance, and of which no service is listed yet. So it can miss an empty or a new service in a namespace that was never created.
func (r *reader) readServicesOfClients(ctx context.Context) {
	type published struct{ NamespaceID, ServiceName string }

	onUnknown := r.record(seed.Unread{Part: snapshot.PartUnlistedServices})
	clients := r.clientsToAsk(ctx, onUnknown)
	found := counts{}
	for i := 0; i < len(clients) && !r.mayLackNamespaces(); i++ {
		r.progress("clients, for services in namespaces that are not listed: %d of %d", i, len(clients))
		request := api.V3.InspectClients("/publish/list").With("clientId", clients[i])
		services, _ := client.Read(ctx, r.Client, request, requireList[published]).AbsentIf(client.IsAbsent).Get(onUnknown)
		for _, s := range services {
			if id := snapshot.NamespaceID(s.NamespaceID); r.listedServices[id] == 0 && !r.skips(id, s.ServiceName) {
				found[id]++
			}
		}
	}

	for _, id := range slices.Sorted(maps.Keys(found)) {
		r.readServices(ctx, id)
		if r.listedServices[id] == 0 {
			r.unread(seed.Unread{Part: snapshot.PartServices, Namespace: id}, client.CheckCount(0, found[id]))
		}
	}
}

// clientsToAsk returns all clients, unless the count of the services shows that all are listed. That count lags by some seconds, so
// the addresses of persistent instances, and those without an instance in the snapshot, always remain.
func (r *reader) clientsToAsk(ctx context.Context, onUnknown func(error)) []string {
	var metrics metricsJSON
	clients, _ := client.Read(ctx, r.Client, api.V3.InspectClients("/list"), func(ids []string) error {
		var err error
		metrics, _ = readMetrics(ctx, r.Client, r.state.Version()).Get(client.Into(&err))
		if len(ids) > 0 { // without the metrics, all of these clients are asked
			return nil
		}

		return cmp.Or(requireList(ids), err, client.CheckCount(0, metrics.ClientCount))
	}).Get(onUnknown)

	listed := 0
	for _, count := range r.listedServices {
		listed += count
	}
	if metrics.ServiceCount == 0 || metrics.ServiceCount > listed {
		return clients
	}

	seen := map[string]bool{}
	for _, s := range r.state.Services {
		for _, i := range s.Instances {
			seen[fmt.Sprint(i.IP, ":", i.Port)] = true
		}
	}

	return slices.DeleteFunc(clients, func(id string) bool {
		address, ephemeral, overHTTP := strings.Cut(id, "#")
		return !overHTTP || (ephemeral == "true" && seen[address])
	})
}

// requireList is the check of a list without a total.
func requireList[T any](list []T) error { return client.Require(list != nil, "a list") }

// metricsJSON has the counters of one node.
type metricsJSON struct {
	Status                                    string
	ServiceCount, ClientCount, SubscribeCount int
	EphemeralIPPortClientCount                *int
}

func readMetrics(ctx context.Context, c *client.Client, version string) client.Result[metricsJSON] {
	check := func(m metricsJSON) error { return client.Require(m.Status != "", "metrics") }
	hasNone := func(a api.Answer) bool { return a.LacksRoute() && !snapshot.IsNacos(version) }

	return client.Read(ctx, c, c.API.GetMetrics().With("onlyStatus", "false"), check).AbsentIf(hasNone)
}
