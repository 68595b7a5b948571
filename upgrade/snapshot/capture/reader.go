package capture

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// reader reads one node.
type reader struct {
	*client.Client
	options Options
	node    *fixtures.Target
	isFirst bool
	wanted  map[snapshot.Key]bool

	state snapshot.Snapshot
	about seed.Snapshot
	// The two searches and the list of namespaces count the items of each namespace.
	serviceSearch, configSearch, configCounts counter
	// listedServices includes those that are skipped. reported is the time of the last line of progress.
	listedServices counts
	reported       time.Time
	// position ends each line of progress.
	position string
	types    typeReader
	// staleViews, unless it is nil, says why the node may list persistent instances as ephemeral.
	staleViews error

	// shared guards reported, and what workers add to state and about.
	shared sync.Mutex
}

func newReader(c *client.Client, node *fixtures.Target, o Options) *reader {
	r := &reader{Client: c, node: node, options: o, listedServices: counts{}}
	r.serviceSearch.read = r.searchServices
	r.configSearch.read = r.searchConfigs
	r.configCounts.read = r.countConfigs

	return r
}

func newState(about *seed.Snapshot) snapshot.Snapshot {
	return snapshot.Snapshot{Seed: seed.Seed{Snapshot: about}, Modified: map[snapshot.Key]int64{}, CheckPasswords: map[snapshot.Key]string{}}
}

func (r *reader) read(ctx context.Context) snapshot.Snapshot {
	r.state = newState(&r.about)
	r.about.Format = snapshot.CurrentFormat
	r.about.Contents = r.options.Contents
	r.about.DataKeys = true
	r.reported = time.Now()
	if err := r.ChooseVersion(ctx); err != nil {
		r.about.Nodes = []seed.Node{{Address: r.node.HTTP}}
		r.unread(seed.Unread{Part: snapshot.PartAll}, err)
		return r.state
	}
	r.about.Nodes = []seed.Node{{Address: r.node.HTTP, Version: r.readVersion(ctx)}}
	r.Version = r.state.Version()
	r.readRaftGroups(ctx)
	if !r.options.OnlyServices {
		r.readAnonymous(ctx)
		r.readSwitches(ctx)
		r.readUsers(ctx, nil)
		r.readRoles(ctx, nil)
		r.readPermissions(ctx, nil)
	}

	namespaces := r.readNamespaces(ctx)
	r.refreshViews(ctx)
	for i, namespace := range namespaces {
		r.position = fmt.Sprintf(" (namespace %d of %d)", i+1, len(namespaces))
		r.readServices(ctx, namespace)
		if r.options.OnlyServices {
			continue
		}

		r.readConfigs(ctx, namespace)
		if namespace == api.DefaultNamespace && snapshot.IsBefore(r.state.Version(), "3.0.0") {
			r.readConfigs(ctx, snapshot.TenantPublic)
		}
	}
	r.position = ""
	if r.IsV3() && r.about.OnlyNamespaces == nil && r.wanted == nil {
		r.readServicesOfClients(ctx)
	}

	r.checkEmptySearch(ctx, &r.serviceSearch, snapshot.PartUnlistedServices, len(r.state.Services))
	r.checkEmptySearch(ctx, &r.configSearch, snapshot.PartUnlistedConfigs, len(r.state.Configs))
	if r.mayLackNamespaces() {
		r.about.OnlyNamespaces = namespaces
	}

	r.explainUnreadBetas(ctx)
	return r.state
}

// readVersion tells a server that reports no version from a server that has failed to answer.
func (r *reader) readVersion(ctx context.Context) string {
	if version := members.Version(ctx, r.node.HTTPOptions()); version != "" {
		return version
	}

	version, _ := client.Decode(ctx, r.Client, r.API.GetState(), func(a api.Answer, _ map[string]string) (string, error) {
		shown, _ := a.Content()["version"].(string)
		return shown, client.Require(len(a.Content()) > 0, "a state")
	}).AbsentIf(api.Answer.LacksRoute).Get(r.record(seed.Unread{Part: snapshot.PartVersion}))

	return version
}

func (r *reader) skips(names ...string) bool {
	return r.options.Skip != nil && slices.ContainsFunc(names, r.options.Skip)
}

// leavesOut is skips for an item, and records its name.
func (r *reader) leavesOut(names ...string) bool {
	if !r.skips(names...) {
		return false
	}
	r.state.Skipped = append(r.state.Skipped, names[slices.IndexFunc(names, r.options.Skip)])
	return true
}

// record returns an argument for client.Result.Get that records an unknown in the snapshot.
func (r *reader) record(u seed.Unread) func(error) { return func(cause error) { r.unread(u, cause) } }

// unread records that a part could not be read, unless err is nil.
func (r *reader) unread(u seed.Unread, err error) {
	if err != nil {
		r.addUnread(withCause(u, r.state.Version(), err))
	}
}

func (r *reader) addUnread(u seed.Unread) {
	r.shared.Lock()
	defer r.shared.Unlock()
	if !isRecorded(r.about.Unread, u) {
		r.about.Unread = append(r.about.Unread, u)
	}
}

// isRecorded reports whether an entry for the first node says all that u says. An API that is lacking does not stand for a failure.
func isRecorded(all []seed.Unread, u seed.Unread) bool {
	return slices.ContainsFunc(all, func(other seed.Unread) bool {
		return other.Node == "" && snapshot.Covers(other, u.Part, u.Namespace, u.Name) && (snapshot.Hides(other) || !snapshot.Hides(u))
	})
}

type namespaceJSON struct {
	Namespace, NamespaceShowName string
	NamespaceDesc                *string
	ConfigCount                  int
}

func (r *reader) listNamespaces(ctx context.Context) client.Result[[]namespaceJSON] {
	return client.ReadData(ctx, r.Client, r.API.ListNamespaces(), func(listed []namespaceJSON) error {
		if snapshot.IsNacos(r.state.Version()) {
			return client.Require(len(listed) > 0, "the default namespace")
		}

		return requireList(listed)
	})
}

// readListedNamespaces adds the namespaces that were created to the state, and reports whether the server has listed them. Unless only
// is empty, it adds only the namespace with that id.
func (r *reader) readListedNamespaces(ctx context.Context, only string) bool {
	listed, areListed := r.listNamespaces(ctx).Get(r.record(seed.Unread{Part: snapshot.PartNamespaces}))
	r.configCounts.latest = r.configCountsIn(listed)

	for _, row := range listed {
		n := seed.Namespace{ID: row.Namespace, Name: row.NamespaceShowName, Description: row.NamespaceDesc}
		if snapshot.NamespaceID(n.ID) == api.DefaultNamespace || (only != "" && n.ID != only) || r.leavesOut(n.ID) {
			continue
		}

		// Old releases answer with status 500 for a namespace that was deleted after the list.
		problem := r.readDescription(ctx, &n)
		if problem != nil && r.isDeleted(ctx, n.ID) {
			continue
		}

		r.unread(seed.Unread{Part: snapshot.PartNamespaces, Name: n.ID}, problem)
		r.state.Namespaces = append(r.state.Namespaces, n)
	}

	return areListed
}

func (r *reader) isDeleted(ctx context.Context, namespace string) bool {
	remaining, areListed := r.listNamespaces(ctx).Get(r.record(seed.Unread{Part: snapshot.PartNamespaces, Name: namespace}))

	return areListed && !slices.ContainsFunc(remaining, func(n namespaceJSON) bool { return n.Namespace == namespace })
}

// readNamespaces returns the ids of all namespaces to read. Clients can also use those that were never created.
func (r *reader) readNamespaces(ctx context.Context) []string {
	areListed := r.readListedNamespaces(ctx, "")
	ids := append([]string{""}, r.options.Also...)
	for _, n := range r.state.Namespaces {
		ids = append(ids, n.ID)
	}

	switch {
	case len(r.options.Only) > 0:
		ids = slices.Clone(r.options.Only)
	case r.wanted != nil:
		for key := range r.wanted {
			ids = append(ids, snapshot.RealNamespace(key.Namespace))
		}
	default:
		ids = append(ids, r.serviceSearch.update(ctx, r.record(seed.Unread{Part: snapshot.PartUnlistedServices}))...)
		if !r.options.OnlyServices {
			ids = append(ids, r.configSearch.update(ctx, r.record(seed.Unread{Part: snapshot.PartUnlistedConfigs}))...)
		}
	}
	for i, id := range ids {
		ids[i] = snapshot.NamespaceID(id)
	}
	ids = slices.DeleteFunc(generic.SortedSet(ids), func(id string) bool { return r.skips(id) })
	if !areListed || len(r.options.Only) > 0 {
		r.about.OnlyNamespaces = ids
	}
	return ids
}

func (r *reader) readDescription(ctx context.Context, n *seed.Namespace) error {
	if n.Description != nil || !snapshot.IsBefore(r.state.Version(), snapshot.FirstListingDescriptions) {
		return nil
	}

	var err error
	check := func(details namespaceJSON) error { return client.Require(details.Namespace != "", "a namespace") }
	details, _ := client.Read(ctx, r.Client, r.API.GetNamespace(n.ID), check).Get(client.Into(&err))
	n.Description = details.NamespaceDesc

	return err
}

// entry is a service or a configuration in the list of a namespace.
type entry struct{ group, name string }

func (e entry) String() string { return e.group + "@@" + e.name }

// readEach lists the services or configurations of a namespace, and reads each of them. Those that are removed meanwhile are no error.
func readEach[T any](ctx context.Context, r *reader, in snapshot.Key, listEntries func() ([]entry, error), read func(entry) ([]T, error)) []T {
	const mostFailures = 10
	whole := seed.Unread{Part: in.Kind.Part(), Namespace: in.Namespace}
	entries, err := listEntries()
	r.unread(whole, err)
	entries = slices.DeleteFunc(entries, func(e entry) bool {
		key := snapshot.Key{Kind: in.Kind, Namespace: in.Namespace, Name: e.String()}
		return r.leavesOut(e.group, e.name) || (r.wanted != nil && !r.wanted[key])
	})
	slices.SortFunc(entries, compareEntries)

	results := make([][]T, len(entries))
	problems := map[entry]error{}
	failures := 0
	err = client.InParallel(ctx, len(entries), func(i int) (err error) {
		r.progress("%s of %s: %d of %d", whole.Part, in.Namespace, i, len(entries))
		if results[i], err = read(entries[i]); err == nil {
			return nil
		}
		r.shared.Lock()
		defer r.shared.Unlock()
		problems[entries[i]] = err
		if a := client.AnswerIn(err); !a.IsNotFound() && a.Status != http.StatusOK && !client.IsShort(err) {
			failures++
		}
		if failures < mostFailures {
			return nil
		}
		return err
	})
	r.unread(whole, err)
	if len(problems) > 0 {
		remaining, err := listEntries()
		r.unread(whole, err)
		slices.SortFunc(remaining, compareEntries)
		for _, e := range remaining {
			if client.IsShort(problems[e]) { // the list has a newer count now
				at, _ := slices.BinarySearchFunc(entries, e, compareEntries)
				results[at], problems[e] = read(e)
			}
			r.unread(seed.Unread{Part: whole.Part, Namespace: in.Namespace, Name: e.String()}, problems[e])
		}
	}
	return slices.Concat(results...)
}

func compareEntries(a, b entry) int {
	return cmp.Or(strings.Compare(a.group, b.group), strings.Compare(a.name, b.name))
}

func (r *reader) progress(format string, args ...any) {
	const period = 2 * time.Second
	r.shared.Lock()
	defer r.shared.Unlock()
	if r.isFirst && r.options.Progress != nil && time.Since(r.reported) >= period {
		r.reported = time.Now()
		r.options.Progress("reading the " + fmt.Sprintf(format, args...) + r.position)
	}
}

func (r *reader) readSwitches(ctx context.Context) {
	check := func(found map[string]json.RawMessage) error {
		return client.Require(snapshot.HasSwitches(found), "switches")
	}
	found, _ := client.Read(ctx, r.Client, r.API.GetSwitches(), check).Get(r.record(seed.Unread{Part: snapshot.PartSwitches}))
	r.state.Switches = snapshot.ChangedSwitches(found)
}
