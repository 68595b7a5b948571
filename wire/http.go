package wire

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"
)

// Dialer opens the transport of a client: TCP, or a connection in memory.
type Dialer func(ctx context.Context, address string) (net.Conn, error)

// TCP dials over the network.
func TCP(ctx context.Context, address string) (net.Conn, error) {
	var d net.Dialer
	return d.DialContext(ctx, "tcp", address)
}

// HTTPClient sends requests to one server and returns the responses byte for byte.
type HTTPClient struct {
	origin      string
	credentials Credentials
	client      *http.Client
}

// HTTPOptions configure an HTTPClient.
type HTTPOptions struct {
	// Address is host:port.
	Address string
	// ContextPath is the prefix of every path.
	ContextPath string
	// Dial is TCP if nil.
	Dial Dialer
	// TLS is nil for plain HTTP.
	TLS *tls.Config
	// Credentials authenticate every request. They are nil without authentication.
	Credentials Credentials
}

// maxIdlePerHost is enough to keep the connections of all scenarios that poll in parallel.
const maxIdlePerHost = 256

// NewHTTPClient returns a client. Close closes its connections.
func NewHTTPClient(o HTTPOptions) *HTTPClient {
	dialer := o.Dialer()
	dial := func(ctx context.Context, _, address string) (net.Conn, error) { return dialer(ctx, address) }
	transport := &http.Transport{
		DialContext:         dial,
		DialTLSContext:      dial,
		MaxIdleConnsPerHost: maxIdlePerHost,
		DisableCompression:  true,
	}
	return &HTTPClient{
		origin:      o.Origin() + o.ContextPath,
		credentials: o.Credentials,
		client: &http.Client{
			Transport:     transport,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
}

// Close closes the idle connections.
func (c *HTTPClient) Close() { c.client.CloseIdleConnections() }

// HTTPRequest is an HTTP request.
type HTTPRequest struct {
	Method string
	// Path follows the context path: "/v1/ns/instance".
	Path  string
	Query url.Values
	// Form is sent as a urlencoded body, Body unchanged. Only one of them may be set.
	Form   url.Values
	Body   string
	Header map[string]string
}

// Do sends the request, and again if the credentials had expired. Without a response, Status of the exchange is 0 and Err is the
// reason.
func (c *HTTPClient) Do(ctx context.Context, r HTTPRequest) HTTPExchange {
	target := c.origin + r.Path
	if len(r.Query) > 0 {
		target += "?" + r.Query.Encode()
	}
	header := maps.Clone(r.Header)
	body := r.Body
	if r.Form != nil {
		body = r.Form.Encode()
		if header == nil {
			header = map[string]string{}
		}
		header["Content-Type"] = "application/x-www-form-urlencoded"
	}
	request := HTTPExchange{Method: r.Method, URL: target, Header: header, RequestBody: body}
	x := c.exchange(ctx, request)
	if (x.Status == http.StatusUnauthorized || x.Status == http.StatusForbidden) && renewed(c.credentials, x.Sent) {
		x = c.exchange(ctx, request)
	}
	return x
}

func (c *HTTPClient) exchange(ctx context.Context, x HTTPExchange) HTTPExchange {
	x.Sent = time.Now()
	c.send(ctx, &x)
	x.Received = time.Now()
	return x
}

// maxBody is the longest body in bytes. Of a longer one, only the first shownOfTooLong bytes are kept.
const (
	maxBody        = 16 << 20
	shownOfTooLong = 4 << 10
)

func (c *HTTPClient) send(ctx context.Context, x *HTTPExchange) {
	req, err := http.NewRequestWithContext(ctx, x.Method, x.URL, strings.NewReader(x.RequestBody))
	if err != nil {
		x.Err = err.Error()
		return
	}
	for k, v := range x.Header {
		req.Header.Set(k, v)
	}
	if c.credentials != nil {
		c.credentials.SignHTTP(req, x.RequestBody)
	}
	if c.credentials != nil && !strings.HasSuffix(req.URL.Path, "/login") { // a login can return the same token again
		defer x.hideToken(strings.TrimPrefix(req.Header.Get("Authorization"), "Bearer "))
	}
	resp, err := c.client.Do(req)
	if err != nil {
		if e, ok := errors.AsType[*url.Error](err); ok {
			e.URL = x.URL // without the credentials
		}
		x.Err = err.Error()
		return
	}
	defer resp.Body.Close()
	x.Status = resp.StatusCode
	x.ResponseHeader = map[string]string{}
	for _, k := range slices.Sorted(maps.Keys(resp.Header)) {
		x.ResponseHeader[k] = strings.Join(resp.Header[k], ", ")
	}
	x.Body, err = readBody(resp.Body)
	if err != nil {
		x.Err = fmt.Sprintf("read the body: %v", err)
	}
}

func (x *HTTPExchange) hideToken(token string) {
	x.Body = hideToken(x.Body, token)
	x.Err = hideToken(x.Err, token)
	for name, value := range x.ResponseHeader {
		x.ResponseHeader[name] = hideToken(value, token)
	}
}

// bodyBuffers spares each response the growth of a new buffer.
var bodyBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// readBody returns what it has read, also with an error.
func readBody(body io.Reader) (string, error) {
	buffer, _ := bodyBuffers.Get().(*bytes.Buffer)
	defer bodyBuffers.Put(buffer)
	buffer.Reset()
	_, err := buffer.ReadFrom(io.LimitReader(body, maxBody+1))
	if err == nil && buffer.Len() > maxBody {
		buffer.Truncate(shownOfTooLong)
		err = fmt.Errorf("it is longer than %d MiB", maxBody>>20)
	}
	return buffer.String(), err
}

// Send sends one request on a connection of its own, so that a load balancer can choose another node each time. It waits for the
// response no longer than limit.
func (o HTTPOptions) Send(ctx context.Context, r HTTPRequest, limit time.Duration) HTTPExchange {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	client := NewHTTPClient(o)
	defer client.Close()
	return client.Do(ctx, r)
}
