package workload

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// effectTime is ample for a node of a quiet cluster to show a write.
	effectTime = 10 * time.Second
	// beatTimeout is the time without a beat after which an instance is unhealthy.
	beatTimeout = 15 * time.Second
	// largeContent is the size above which only the first node gets a content, because each stays in the history of configurations.
	largeContent = 256 << 10
)

// Sizes are those of the largest items of the user, which a new release or a new gateway can refuse.
type Sizes struct {
	// Content counts bytes, DataID characters, and Metadata the characters in the names and values of one instance.
	Content, DataID, Metadata int
}

// TryWrites takes a configuration and an instance from their creation to their removal, at each node and over each API with which the
// official clients write. It leaves out an API over which the node answers no read. Its writes are no part of the history.
// The items are as large as sizes says.
//
// Do not call it during an upgrade from 1.x, where instances that come and go keep the nodes in their old mode.
func (w *Workload) TryWrites(ctx context.Context, sizes Sizes) []seed.ClientAPI {
	name := fmt.Sprint("writes-", w.tries.Add(1))
	service := w.service(name)
	w.removeAtEnd("a service", deleteService(service), expires)

	versions := []*api.Version{api.V1, api.GRPC}
	found := make([][]seed.ClientAPI, len(w.nodes)*len(versions))
	var clients sync.WaitGroup
	for i := range found {
		c := &writingClient{Workload: w, at: w.nodes[i/len(versions)], version: versions[i%len(versions)], sizes: sizes}
		if c.at.index > 0 {
			c.sizes.Content = min(sizes.Content, largeContent)
		}
		if !slices.Contains(w.Unsupported, c.version.Client) {
			clients.Go(func() { found[i] = c.try(ctx, w.config(fmt.Sprint(name, "-", i)), w.newInstance(service, c.at.index)) })
		}
	}
	clients.Wait()
	return slices.Concat(found...)
}

// writingClient uses one API at one node.
type writingClient struct {
	*Workload
	at      *node
	version *api.Version
	sizes   Sizes
	// conn is nil for HTTP.
	conn *connection
}

func (c *writingClient) try(ctx context.Context, item config, i api.Instance) (found []seed.ClientAPI) {
	if c.version == api.GRPC {
		var err error
		if c.conn, err = c.connect(ctx, wire.ModuleNaming, c.at); err != nil {
			return nil
		}
		defer c.disconnect(c.conn)
	}
	add := func(request string, err error) {
		result := seed.ClientAPI{Request: request, Version: c.version.Name, Node: c.at.HTTP}
		if err != nil {
			result.Problem = err.Error()
		}
		found = append(found, result)
	}
	if !c.lacks(fixtures.Configurations) && c.servesContent(ctx, item, "") {
		add("publications", c.tryConfig(ctx, item))
	}
	if _, isList := c.listedWeight(ctx, i); isList {
		add("registrations", c.tryInstance(ctx, i))
	}
	return found
}

// send ignores the end of ctx, because a cancelled write could arrive after the data is removed.
func (c *writingClient) send(ctx context.Context, r api.Request) answer {
	ctx = context.WithoutCancel(ctx)
	if c.conn != nil {
		return c.conn.call(ctx, r.Payload)
	}
	return c.at.send(ctx, durableTime, variants{r})
}

func (c *writingClient) ask(ctx context.Context, r api.Request) api.Answer {
	a := c.send(ctx, r)
	return api.Answer{Status: a.Status, Type: a.Type, Body: a.Body, Err: a.Err}
}

// change sends a write, and waits for its effect. what names the write: "a deletion".
func (c *writingClient) change(ctx context.Context, what string, r api.Request, hasEffect func() bool) error {
	if a := c.send(ctx, r); a.outcome != history.OK {
		return fmt.Errorf("%s fails: %s", what, a.problem())
	}
	if !poll.Until(ctx, effectTime, effectTime/40, hasEffect) {
		return errors.New(what + " is accepted, but has no effect")
	}
	return nil
}

// servesContent takes "" for a configuration that does not exist.
func (c *writingClient) servesContent(ctx context.Context, item config, content string) bool {
	a := c.ask(ctx, c.version.GetConfig(item.key()))
	return c.version.ServedConfig(a, nil).Is(content) && !a.LacksRoute()
}

func (c *writingClient) tryConfig(ctx context.Context, item config) error {
	content := "name: 订单\r\nshare: 5 % + 1 & more\n"
	publication := "a publication"
	if c.sizes.Content > len(content) {
		content += strings.Repeat("x", c.sizes.Content-len(content))
		publication = fmt.Sprintf("a publication of %d bytes (one of yours is that large)", c.sizes.Content)
	}
	if c.sizes.DataID > len(item.id) {
		item.id += strings.Repeat("x", c.sizes.DataID-len(item.id))
		publication += fmt.Sprintf(" with a data id of %d characters (one of yours is that long)", c.sizes.DataID)
	}
	c.removeAtEnd("a configuration", item.remove(), stays)
	change := func(what string, r api.Request, served string) error {
		if c.conn != nil { // node.send counts only the writes over HTTP
			c.at.log.Leaves(undo.ConfigHistory)
			c.at.log.LeavesQuotaRow(item.key())
		}
		return c.change(ctx, what, r, func() bool { return c.servesContent(ctx, item, served) })
	}
	if err := change(publication, c.version.PublishConfig(item.key(), content), content); err != nil {
		return err
	}
	if c.conn != nil && len(c.nodes) > 1 {
		if err := c.tryRemoteChange(ctx, item, content); err != nil {
			return err
		}
	}
	return change("a deletion", c.version.DeleteConfig(item.key()), "")
}

// tryRemoteChange listens to a configuration that another node changes. The listeners of the workload cannot show that, because each
// node also has a publisher.
func (c *writingClient) tryRemoteChange(ctx context.Context, item config, content string) error {
	other := c.node(c.at.index + 1)
	listening := c.send(ctx, api.Listen(true, item.known(content)))
	publishing := other.send(context.WithoutCancel(ctx), durableTime, item.publish("changed at another node", nil))
	if listening.outcome != history.OK || publishing.outcome != history.OK { // other tries report that
		return nil
	}
	waiting, cancel := context.WithTimeout(ctx, effectTime)
	defer cancel()
	if !item.awaitPush(waiting, c.conn) {
		return errors.New("a listener is not notified of a publication at " + other.HTTP)
	}
	return nil
}

// listedWeight returns 0 for an instance that is not listed.
func (c *writingClient) listedWeight(ctx context.Context, i api.Instance) (weight float64, isList bool) {
	a := c.ask(ctx, c.version.ListInstances(i.Service))
	_, isList = a.Hosts()
	listed, _ := a.Host(i.Address())
	return listed.Weight, isList || a.IsNotFound()
}

func (c *writingClient) tryInstance(ctx context.Context, i api.Instance) error {
	hasWeight := func(want float64) func() bool {
		return func() bool {
			weight, isList := c.listedWeight(ctx, i)
			return isList && weight == want
		}
	}
	if c.conn == nil { // otherwise the instance ends with the connection
		c.removeAtEnd("an ephemeral instance", deregister(i), expires)
	}
	if err := c.change(ctx, "a registration", c.version.Register(i.With("weight", "2")), hasWeight(2)); err != nil {
		return err
	}
	changed := i.With("weight", "3")
	what := "a registration with another weight"
	if c.sizes.Metadata > 1 {
		changed = changed.With("metadata", `{"m":"`+strings.Repeat("x", c.sizes.Metadata-1)+`"}`)
		what = fmt.Sprintf("a registration with metadata of %d characters, the size of your largest,", c.sizes.Metadata)
	}
	if err := c.change(ctx, what, c.version.Register(changed), hasWeight(3)); err != nil {
		return err
	}
	if c.conn == nil {
		if err := c.tryBeat(ctx, i); err != nil {
			return err
		}
	}
	return c.change(ctx, "a deregistration", c.version.Deregister(i), hasWeight(0))
}

// tryBeat reads the interval in the answer, which the official clients obey.
func (c *writingClient) tryBeat(ctx context.Context, i api.Instance) error {
	var response struct{ ClientBeatInterval int64 }
	_ = json.Unmarshal([]byte(c.send(ctx, c.version.Beat(i)).Body), &response) // the providers show whether beats work
	if interval := time.Duration(response.ClientBeatInterval) * time.Millisecond; interval >= beatTimeout {
		return fmt.Errorf("the server asks for a beat every %s, but an instance is unhealthy after %s", interval, beatTimeout)
	}
	return nil
}
