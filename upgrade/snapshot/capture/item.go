package capture

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ItemReader reads single items of one node, one at a time.
type ItemReader struct {
	reader  *reader
	version string
}

// NewItemReader sends its requests through a client that has chosen its API. version is that of the node, and expected is as in Options.
func NewItemReader(c *client.Client, node *fixtures.Target, version string, expected []seed.Service) *ItemReader {
	return &ItemReader{reader: newReader(c, node, Options{Expected: expected}), version: version}
}

// Close leaves the client open.
func (items *ItemReader) Close() { items.reader.types.close() }

// Read reads an item. A permission has its literal key.
func (items *ItemReader) Read(ctx context.Context, key snapshot.Key) client.Result[snapshot.Item] {
	r := items.reader
	r.about = seed.Snapshot{Nodes: []seed.Node{{Version: items.version}}}
	r.state = newState(&r.about)
	if err := r.readItem(ctx, key); err != nil {
		return client.Unknown[snapshot.Item](err)
	}

	found := r.state.Items()
	switch key.Kind {
	case snapshot.EphemeralSettings:
		found = r.state.EphemeralSettings()
	case snapshot.Permission:
		clear(found)
		for _, p := range r.state.Permissions {
			found[snapshot.LiteralKey(p)] = snapshot.Item{Count: 1}
		}
	}

	// The reader has asked for each expected instance that a list without disabled instances lacks.
	at := slices.IndexFunc(r.about.Unread, func(u seed.Unread) bool { return snapshot.Hides(u) && u.Part != snapshot.PartDisabled })
	if at >= 0 {
		return client.Unknown[snapshot.Item](errors.New(snapshot.DescribeUnread(r.about.Unread[at])))
	}
	if found[key].Count == 0 {
		return client.Absent[snapshot.Item]()
	}

	return client.Found(found[key])
}

// readItem adds an item to the state, and perhaps others.
func (r *reader) readItem(ctx context.Context, key snapshot.Key) error {
	switch key.Kind {
	case snapshot.Config, snapshot.Beta:
		return r.readOneConfig(ctx, key)
	case snapshot.Namespace:
		if !r.SaysAbsent(ctx, r.API.GetNamespace(key.Name)) {
			r.readListedNamespaces(ctx, key.Name)
		}
	case snapshot.User:
		r.readUsers(ctx, url.Values{"username": {key.Name}})
	case snapshot.Role:
		r.readRoles(ctx, url.Values{"username": {key.Name}})
	case snapshot.Permission:
		r.readPermissions(ctx, url.Values{"role": {key.Name}})
	case snapshot.Switch:
		r.readSwitches(ctx)
	default:
		r.readOneService(ctx, key)
	}

	return nil
}

func (r *reader) readOneConfig(ctx context.Context, key snapshot.Key) error {
	group, dataID, _ := strings.Cut(key.Name, "@@")
	id := api.Config{Namespace: r.Tenant(key.Namespace), Group: group, DataID: dataID}
	if key.Kind == snapshot.Beta {
		betas, err := r.readBeta(ctx, id)
		r.state.Configs = betas
		return err
	}

	// Before Nacos 3, the details of a configuration that does not exist are an empty answer.
	a := r.Send(ctx, r.Details(id))
	isEmpty := a.Status == http.StatusOK && a.Err == "" && !r.IsV3() && slices.Contains([]string{"", "null"}, strings.TrimSpace(a.Body))
	if isEmpty || client.IsAbsent(a) {
		return nil
	}
	if a.Status != http.StatusOK {
		return client.AnswerError{Answer: a}
	}

	c, _, err := r.readRelease(ctx, id)
	r.state.Configs = []seed.Config{c}

	return err
}

// readOneService asks the list of services if the server gives no definite answer about the service itself.
func (r *reader) readOneService(ctx context.Context, key snapshot.Key) {
	if snapshot.IsNacos(r.state.Version()) {
		group, name, _ := strings.Cut(key.Name, "@@")
		services, err := r.readService(ctx, api.Service{Namespace: key.Namespace, Group: group, Name: name}, unknownCount)
		if err == nil || client.IsAbsent(client.AnswerIn(err).Answer) {
			r.state.Services = services
			return
		}
	}

	r.wanted = map[snapshot.Key]bool{key.Owner(): true}
	r.readServices(ctx, key.Namespace)
}
