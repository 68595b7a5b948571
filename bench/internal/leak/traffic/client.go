package traffic

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// workers is small, so that the pools of threads and buffers in the server stay small.
	workers = 4
	// usualPerConnection is the default of row.perConnection.
	usualPerConnection = 20
	// timeout is generous, because no request is timed.
	timeout = 30 * time.Second
)

// Client sends the traffic to one server. It is not safe for concurrent use.
type Client struct {
	source fixtures.Source
	target *fixtures.Target
	line   *testcase.Line
	prefix string
	used   int            // the number of items so far
	udp    net.PacketConn // nil if the server cannot reach a socket
	// lasting has the gRPC connections that stay open, by whether they ignore pushes.
	lasting map[bool]*connection
	changes []*undo.Entry

	open       context.Context // ends with Close
	stop       context.CancelFunc
	background sync.WaitGroup
}

// NewClient returns a client, which the caller must close.
func NewClient(source fixtures.Source) *Client {
	c := &Client{source: source, target: source.Target(), prefix: "nacos-tck-bench-" + redact.TestID(rand.Uint32()), lasting: map[bool]*connection{}}
	c.line = testcase.NewLine(c.target.Line)
	c.open, c.stop = context.WithCancel(context.Background())

	network := *c.target
	network.UseSystemNetwork()
	if network.ListenPacket == nil {
		return c
	}
	if socket, err := network.ListenPacket(netip.MustParseAddrPort("127.0.0.1:0")); err == nil {
		c.udp = socket
	}
	return c
}

// Close closes all connections, and removes what is left on a running server.
func (c *Client) Close() {
	c.stop()
	c.background.Wait()
	if c.udp != nil {
		c.udp.Close()
	}
	fixtures.Revert(c.changes, c.target.All()...)
}

// Obstacle returns why the server cannot get a kind, or "".
func (c *Client) Obstacle(k Kind) string {
	switch {
	case !c.Knows(k):
		return "the release of a server lacks an operation"
	case k.over == overGRPC && c.target.GRPC == "":
		return "a server has no gRPC port"
	case k.needsHTTP() && c.target.HTTP == "":
		return "a server has no HTTP port"
	case k.over == overV1 && c.source.Feature(api.V1.Client) != fixtures.Answered:
		return "a server has no HTTP API v1"
	case k.row.needsDisposable && !c.source.IsDisposable():
		return "they are not sent to a running server"
	case k.row.needsDisposable && hasDatabaseOfUser(c.source):
		return "they are not sent to a server with your database"
	case k.row.needsLogin && c.target.User == "":
		return "they need --user and --password for both servers"
	case k.row.needsUDP && c.udp == nil:
		return "there is no socket for UDP"
	case !c.canUndo(k): // last, because it sends requests
		return "the clean-up may not delete them over HTTP: name an administrator with --user"
	}
	return ""
}

func (k Kind) needsHTTP() bool {
	hasStepOverHTTP := k.row.described != nil && !k.row.described.isAllOver(overGRPC)
	return k.over != overGRPC || k.row.isStalled || hasStepOverHTTP
}

// canUndo reports whether the journal of a running server can delete the lasting data of a kind. It tries that with an item that does not
// exist. Nacos 3 by default lets anonymous clients publish over gRPC, but not delete over HTTP.
func (c *Client) canUndo(k Kind) bool {
	if c.target.Undo == nil { // the server ends with the run
		return true
	}

	conn := &connection{http: wire.NewHTTPClient(c.target.HTTPOptions()), journal: c.target.Undo, complete: c.target.Complete}
	defer conn.close()

	for _, change := range c.undoOf(c.newItems(k, 1)) {
		if change.Expires {
			continue
		}
		if c.target.HTTP == "" {
			return false
		}
		if answer := conn.exchange(c.open, api.Request{HTTPRequest: change.Undo}); answer.IsForbidden() {
			return false
		}
	}
	return true
}

// hasDatabaseOfUser reports whether the data of a started server outlasts the run.
func hasDatabaseOfUser(source fixtures.Source) (isOfUser bool) {
	if started, knows := source.(interface{ Database() (bool, bool) }); knows {
		isOfUser, _ = started.Database()
	}
	return isOfUser
}

// Send makes a number of new items come and go. Expiring items are still on the server when it returns.
func (c *Client) Send(ctx context.Context, k Kind, count int) error {
	items := c.newItems(k, count)
	if err := c.undoLater(c.undoOf(items)); err != nil {
		return err
	}

	endsWithConnection := k.leaving == disconnected || (k.leaving == expired && k.over == overGRPC)
	switch {
	case k.row.isHeld:
		return c.sendHeld(ctx, items)
	case k.row.isStalled:
		return c.sendUnread(ctx, count)
	case endsWithConnection:
		size := cmp.Or(k.row.perConnection, usualPerConnection)
		return each(ctx, (len(items)+size-1)/size, func(n int) error { return c.visit(ctx, k, items[n*size:min(len(items), (n+1)*size)]) })
	default:
		return c.sendOnLasting(ctx, k, items)
	}
}

// newItems returns the first item of each request.
func (c *Client) newItems(k Kind, count int) (items []item) {
	versions := map[transport]*api.Version{overHTTP: fixtures.HTTPAPI(c.source), overV1: api.V1, overGRPC: api.GRPC}
	size := max(1, k.row.perRequest)
	for index := 0; index < count; index += size {
		i := item{client: c, kind: k, api: versions[k.over], first: c.used, index: index}
		if k.row.described != nil {
			i.variables = k.row.described.variablesOf(i)
		}
		items = append(items, i)
	}

	c.used += size * len(items)
	return items
}

// visit creates items on a new connection, which then ends or falls silent.
func (c *Client) visit(ctx context.Context, k Kind, items []item) error {
	conn, err := c.connect(ctx, items[0])
	if err != nil {
		return err
	}

	err = conn.sendInOrder(ctx, items, k.row.create...)
	if err == nil && k.row.ignoresPushes {
		err = conn.awaitPushes(ctx, len(items))
	}
	err = cmp.Or(err, conn.sendInOrder(ctx, items, k.row.beforeEnd...))

	if err == nil && k.leaving == expired {
		conn.grpc.FallSilent()
		c.closeAfter(longestSilence, conn.close)
	} else {
		conn.close()
	}
	return err
}

// longestSilence is twice the time after which Nacos has ended a silent connection.
const longestSilence = time.Minute

func (c *Client) closeAfter(wait time.Duration, closeIt func()) {
	c.background.Go(func() {
		poll.Sleep(c.open, wait)
		closeIt()
	})
}

func (c *Client) sendOnLasting(ctx context.Context, k Kind, items []item) error {
	conn, err := c.lastingConnection(ctx, items[0])
	if err != nil {
		return err
	}
	if k.over != overGRPC { // a connection of HTTP has no state
		defer conn.close()
	}

	conn.pushes.Store(0)
	err = conn.sendAll(ctx, items, k.row.create...)
	if err == nil && k.row.ignoresPushes {
		err = conn.awaitPushes(ctx, len(items))
	}

	if k.leaving == deleted { // also after an error, so that no item disturbs the scenarios
		err = cmp.Or(err, conn.sendAll(ctx, items, k.row.remove...))
	}
	return err
}

// undoLater records the deletions for a running server, before the items are created.
func (c *Client) undoLater(changes []undo.Change) error {
	if c.target.Undo == nil || c.target.HTTP == "" {
		return nil
	}

	for _, change := range changes {
		entry, err := c.target.Undo.Record(change)
		if err != nil {
			return err
		}
		c.changes = append(c.changes, entry)
	}
	return nil
}

// undoOf returns the changes that delete some items of one kind.
func (c *Client) undoOf(items []item) (changes []undo.Change) {
	r := items[0].kind.row
	if r.described == nil {
		return c.deletionsOf(items, r.undo...)
	}

	for _, i := range items {
		changes = append(changes, r.described.undoOf(i)...)
	}
	return changes
}

// deletionsOf returns the changes that delete items over HTTP.
func (c *Client) deletionsOf(items []item, deletions ...step) (changes []undo.Change) {
	for _, deletion := range deletions {
		for _, i := range items {
			i.api = fixtures.HTTPAPI(c.source)
			request := deletion(i)
			if isNothing(request) {
				continue
			}

			change := undo.NewChange(fmt.Sprintf("delete an item of the search for leaks (%s)", request.Item), c.target.Complete(request))
			change.Expires = request.Item == api.ServiceItem || api.IsEphemeral(request)
			changes = append(changes, change)
		}
	}
	return changes
}

// each calls do for the numbers below count, until the first error. The number n belongs to the worker n % workers.
func each(ctx context.Context, count int, do func(n int) error) error {
	group, running := errgroup.WithContext(ctx)
	for worker := range workers {
		group.Go(func() (err error) {
			for n := worker; n < count && err == nil && running.Err() == nil; n += workers {
				err = do(n)
			}
			return err
		})
	}
	return cmp.Or(group.Wait(), ctx.Err())
}
