// Package client sends the requests of snapshots to one node, at a limited rate.
//
// Each read returns a Result: found, absent or unknown. A caller gets the value only by saying what becomes of an unknown.
// internal/test/failing generates the servers that test this.
package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"golang.org/x/time/rate"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// AnswerTime limits each request.
	AnswerTime = 30 * time.Second
	// RetryTime is how long a request that fails is repeated.
	RetryTime  = 2 * time.Second
	RetryPause = time.Second
	// ReplicationTime is enough for a change to reach all nodes of a healthy cluster.
	ReplicationTime = 5 * time.Second
)

// Client sends requests to one node at a limited rate.
type Client struct {
	HTTP *wire.HTTPClient
	GRPC wire.GRPCOptions
	// API is the version of the API for administrators.
	API *api.Version
	// Version is the release of the node. If it is set, reads also check that their answers have all properties of that release.
	Version string
	// Interval is the shortest time between two requests.
	Interval time.Duration

	limiter *rate.Limiter
}

// New returns a client that sends at most perSecond requests per second. 0 is no limit.
func New(node *fixtures.Target, perSecond int) *Client {
	c := withOptions(node.HTTPOptions(), perSecond)
	c.GRPC = node.GRPCOptions()
	c.GRPC.Address = session.Address(node.HTTP, node.GRPC) // commands that mostly need no gRPC do not look for its port

	return c
}

// NewAnonymous returns a client for HTTP without a login.
func NewAnonymous(node *fixtures.Target, perSecond int) *Client {
	options := node.HTTPOptions()
	options.Credentials = nil

	return withOptions(options, perSecond)
}

func withOptions(options wire.HTTPOptions, perSecond int) *Client {
	c := &Client{HTTP: wire.NewHTTPClient(options), API: api.V1}
	if perSecond > 0 {
		c.Interval = time.Second / time.Duration(perSecond)
	}
	c.limiter = rate.NewLimiter(rate.Every(c.Interval), 1)

	return c
}

// Close closes the connections.
func (c *Client) Close() { c.HTTP.Close() }

// ChooseVersion finds the API for administrators. It asks each time, because an upgrade changes it.
func (c *Client) ChooseVersion(ctx context.Context) error {
	v3 := c.Send(ctx, api.V3.ListNamespaces())
	if v3.Namespaces() != nil {
		c.API = api.V3
		return nil
	}
	v1 := c.Send(ctx, api.V1.ListNamespaces())
	if v1.IsMissing() {
		return AnswerError{Answer: v1}
	}
	if v1.LacksRoute() && !v3.LacksRoute() {
		c.API = api.V3
	}
	return nil
}

// IsV3 reports whether the node has the API of Nacos 3.
func (c *Client) IsV3() bool { return c.API == api.V3 }

// Send waits for its turn, and sends one request.
func (c *Client) Send(ctx context.Context, r api.Request) api.Answer {
	a, _ := c.Ask(ctx, r)
	return a
}

// Ask is Send that also returns the headers of an answer over HTTP.
func (c *Client) Ask(ctx context.Context, r api.Request) (api.Answer, map[string]string) {
	c.AwaitTurn(ctx)
	ctx, cancel := context.WithTimeout(ctx, AnswerTime)
	defer cancel()

	if r.Payload != nil {
		return c.sendOverGRPC(ctx, r), nil
	}

	x := c.HTTP.Do(ctx, r.HTTPRequest)

	return api.HTTPAnswer(x), x.ResponseHeader
}

// AwaitTurn waits until the rate allows the next request.
func (c *Client) AwaitTurn(ctx context.Context) {
	if err := c.limiter.Wait(ctx); err != nil { // ctx ends before that, and then fails the request
		<-ctx.Done()
	}
}

func (c *Client) unmarshal(a api.Answer, into any) bool {
	if c.IsV3() {
		return unmarshalData(a, into)
	}
	return Unmarshal([]byte(a.Body), into) == nil
}

func unmarshalData(a api.Answer, into any) bool {
	envelope := struct {
		Code int
		Data any
	}{Code: -1, Data: into}
	return Unmarshal([]byte(a.Body), &envelope) == nil && (envelope.Code == 0 || envelope.Code == http.StatusOK)
}

// Request returns a GET request for a route that package api does not have.
func Request(path string, query url.Values) api.Request {
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: path, Query: query}}
}

// sendOverGRPC opens a connection for one request, because few configurations need one.
func (c *Client) sendOverGRPC(ctx context.Context, r api.Request) api.Answer {
	conn, err := session.Open(ctx, c.GRPC, session.Setup("nacos-tck", wire.ModuleConfig), AnswerTime)
	if err != nil {
		return api.Answer{Err: err.Error()}
	}
	defer conn.Close()
	return api.GRPCAnswer(conn.Request(ctx, r.Payload))
}
