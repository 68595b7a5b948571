package readback

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/javahash"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// requestTime is the time limit of a request. A node that has just started needs seconds for its first answer on a route.
const requestTime = 10 * time.Second

// mostRequests is how many writes and reads a node gets at one time. On a slow machine the run then takes longer, and the requests of
// other clients stay quick.
const mostRequests = 3

// node sends requests to one server.
type node struct {
	*fixtures.Target
	index                    int
	http, console, anonymous *wire.HTTPClient
	// turns has an element for each write and read that the node is serving.
	turns chan struct{}
	// readers has the connections for the reads over gRPC.
	readers connections
}

func newNode(index int, t *fixtures.Target) *node {
	console := t.HTTPOptions()
	console.Address = t.Console
	console.ContextPath = t.ConsoleContextPath

	anonymous := t.HTTPOptions()
	anonymous.Credentials = nil

	return &node{
		Target: t, index: index, turns: make(chan struct{}, mostRequests),
		http: wire.NewHTTPClient(t.HTTPOptions()), console: wire.NewHTTPClient(console), anonymous: wire.NewHTTPClient(anonymous),
	}
}

// takeTurn waits until the node may get a further request, or until ctx ends.
func (n *node) takeTurn(ctx context.Context) (end func()) {
	select {
	case n.turns <- struct{}{}:
		return func() { <-n.turns }
	case <-ctx.Done():
		return func() {}
	}
}

func (n *node) close() {
	n.readers.close()
	n.http.Close()
	n.console.Close()
	n.anonymous.Close()
}

// response is an answer with its request and its times.
type response struct {
	api.Answer
	header         map[string]string
	exchange       exchange
	sent, received time.Time
}

func (n *node) inForm(r operations.Request) operations.Request {
	r.Form = n.Ways.Form
	return r
}

func (n *node) sendHTTP(ctx context.Context, r operations.Request) response {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()

	client := n.http
	switch {
	case r.Route.API == operations.Console:
		client = n.console
	case r.Route.Name == "login":
		client = n.anonymous // with a token, Nacos does not look at the password
	}

	x := client.Do(ctx, n.inForm(r).HTTP())
	return response{
		Answer: api.HTTPAnswer(x), header: x.ResponseHeader, sent: x.Sent, received: x.Received,
		exchange: exchange{Method: x.Method, URL: x.URL, RequestBody: x.RequestBody, Status: x.Status, Body: x.Body, Err: x.Err},
	}
}

// connections are the gRPC connections of one client to one node, by their names.
type connections struct {
	mu     sync.Mutex
	byName map[string]*session.Conn
}

// open returns the connection with a name. It replaces a connection that is lost. clientIP can be empty.
func (c *connections) open(ctx context.Context, n *node, name, module, clientIP string) (*session.Conn, error) {
	c.mu.Lock()
	known := c.byName[name]
	c.mu.Unlock()
	if known != nil && !isLost(known) {
		return known, nil
	}

	// No mutex is held meanwhile, because virtual time stands still while a goroutine waits for a mutex.
	o := n.GRPCOptions()
	o.ClientIP = clientIP
	conn, err := session.Open(ctx, o, session.Setup("nacos-tck", module), requestTime)
	if err != nil {
		return nil, err
	}
	conn.AwaitModules(ctx)

	kept, dropped := c.keep(name, conn)
	if dropped != nil {
		dropped.Close()
	}
	return kept, nil
}

// keep stores a new connection, unless another reader has been quicker. It also returns the connection that is not needed, or nil.
func (c *connections) keep(name string, conn *session.Conn) (kept, dropped *session.Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()

	other := c.byName[name]
	if other != nil && !isLost(other) {
		return other, conn
	}

	if c.byName == nil {
		c.byName = map[string]*session.Conn{}
	}
	c.byName[name] = conn
	return conn, other
}

func isLost(conn *session.Conn) bool {
	select {
	case <-conn.Lost():
		return true
	default:
		return false
	}
}

func (c *connections) all() (all []*session.Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, conn := range c.byName {
		all = append(all, conn)
	}
	return all
}

func (c *connections) close() {
	c.mu.Lock()
	open := c.byName
	c.byName = nil
	c.mu.Unlock()

	for _, conn := range open {
		conn.Close()
	}
}

func call(ctx context.Context, conn *session.Conn, r operations.Request) response {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()

	x := conn.Call(ctx, r.Path, r.Payload(), r.FieldsIn(operations.Header))
	return response{
		Answer: api.GRPCAnswer(x), sent: x.Sent, received: x.Received,
		exchange: exchange{Type: x.Type, RequestBody: x.RequestBody, Body: x.Body, Err: x.Err},
	}
}

// notConnected returns the response to a request that was not sent.
func notConnected(since time.Time, err error) response {
	return response{Answer: api.Answer{Err: err.Error()}, exchange: exchange{Err: err.Error()}, sent: since, received: time.Now()}
}

// ownerOf returns the node that is responsible for the address of an instance, or nil if the run does not know that node.
func ownerOf(address string, nodes []*node) *node {
	known := nodes[0].Cluster
	if known == nil || len(known.Members) < len(nodes) {
		return nodes[javahash.Owner(address, len(nodes))]
	}

	owner := javahash.Owner(address, len(known.Members))
	at := slices.IndexFunc(nodes, func(n *node) bool {
		return n.HTTP == known.Members[owner] || (n.Cluster != nil && n.Cluster.Node == known.Members[owner])
	})
	if at < 0 {
		return nil
	}
	return nodes[at]
}
