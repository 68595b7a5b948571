package cluster

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Remote connects a server to members in other processes, over their cluster ports. It implements Peers.
type Remote struct {
	self     string
	members  []string
	clock    *clock.Clock
	dial     Dial
	incoming *splitter
	http     http.Client
	running  sync.WaitGroup

	mu      sync.Mutex
	service *runningService
	// clients are the connections to other members by address, served those from other members.
	clients map[string]*rpc.Client
	served  []net.Conn
	closed  bool
}

// Dial connects to an address.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

var _ Peers = (*Remote)(nil)

// messages is the purpose of the connections for Call.
const messages = "messages"

// NewRemote returns the cluster of a server. It takes the connections of other members from the listener of the cluster port; the
// returned listener has the others.
func NewRemote(self string, members []string, l net.Listener, c *clock.Clock, dial Dial) (*Remote, net.Listener) {
	gob.Register(Report{})
	gob.Register(Load{})
	r := &Remote{
		self: self, members: slices.Sorted(slices.Values(members)), clock: c, dial: dial, incoming: split(l), clients: map[string]*rpc.Client{},
		http: http.Client{Transport: &http.Transport{DialContext: dial, MaxIdleConnsPerHost: maxIdle}},
	}
	server := rpc.NewServer()
	_ = server.RegisterName(messages, &receiver{r}) // fails only for types without methods
	own, _ := r.Listen(messages)                    // the first one
	r.running.Go(func() {
		for {
			conn, err := own.Accept()
			if err != nil {
				return
			}
			r.mu.Lock()
			r.served = append(r.served, conn)
			r.mu.Unlock()
			r.running.Go(func() { server.ServeConn(conn) })
		}
	})
	return r, r.incoming
}

// maxIdle is how many connections to a member stay open for forwarded requests.
const maxIdle = 64

// Close ends all connections to other members. The listener of the cluster port must be closed before.
func (r *Remote) Close() {
	r.mu.Lock()
	r.closed = true
	for _, c := range r.clients {
		c.Close()
	}
	for _, c := range r.served {
		c.Close()
	}
	r.clients = nil
	r.mu.Unlock()
	r.http.CloseIdleConnections()
	r.running.Wait()
}

// Self implements Peers.
func (r *Remote) Self() string { return r.self }

// Members implements Peers.
func (r *Remote) Members() []string { return slices.Clone(r.members) }

// Listen implements Peers.
func (r *Remote) Listen(purpose string) (net.Listener, error) { return r.incoming.listen(purpose) }

// Dial implements Peers.
func (r *Remote) Dial(ctx context.Context, to, purpose string) (net.Conn, error) {
	host, text, err := net.SplitHostPort(to)
	if err != nil {
		return nil, err
	}
	port, err := strconv.Atoi(text)
	if err != nil {
		return nil, err
	}
	conn, err := r.dial(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(port+wire.ClusterOffset)))
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(conn, greeting+purpose+"\n"); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return conn, nil
}

// Serve implements Peers. Other members forward requests to the HTTP port.
func (r *Remote) Serve(s Service) (stop func()) {
	running := &runningService{Service: s}
	r.mu.Lock()
	r.service = running
	r.mu.Unlock()
	return func() {
		r.mu.Lock()
		r.service = nil
		r.mu.Unlock()
		running.requests.Wait()
	}
}

// Envelope is a message or an answer.
type Envelope struct {
	From    string
	Message any
}

// receiver has the method that other members call.
type receiver struct{ remote *Remote }

// Receive handles a message as a task of the clock.
func (x *receiver) Receive(message Envelope, answer *Envelope) error {
	x.remote.mu.Lock()
	service := x.remote.service
	if service != nil {
		service.requests.Add(1)
		defer service.requests.Done()
	}
	x.remote.mu.Unlock()
	if service == nil {
		return errors.New("the member does not run")
	}
	result := make(chan error, 1)
	x.remote.clock.After(0, func() {
		var err error
		answer.Message, err = service.Receive(message.From, message.Message)
		result <- err
	})
	return <-result
}

// Call implements Peers.
func (r *Remote) Call(to string, message any, timeout time.Duration, answer func(any, error)) {
	var once sync.Once
	finish := func(response any, err error) { once.Do(func() { answer(response, err) }) }
	expiry := r.clock.After(timeout, func() { finish(nil, ErrTimeout) })
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return
	}
	r.running.Go(func() {
		response, err := r.call(to, message, timeout)
		if errors.Is(err, context.DeadlineExceeded) {
			return // expiry answers
		}
		expiry.Stop()
		r.clock.After(0, func() { finish(response, err) })
	})
}

func (r *Remote) call(to string, message any, timeout time.Duration) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	client, err := r.client(ctx, to)
	if err != nil {
		return nil, err
	}
	var response Envelope
	call := client.Go(messages+".Receive", Envelope{r.self, message}, &response, make(chan *rpc.Call, 1))
	select {
	case <-call.Done:
	case <-ctx.Done():
		r.forget(to, client)
		return nil, ctx.Err()
	}
	var refused rpc.ServerError
	if call.Error != nil && !errors.As(call.Error, &refused) {
		r.forget(to, client)
	}
	return response.Message, call.Error
}

// client returns the connection to a member.
func (r *Remote) client(ctx context.Context, to string) (*rpc.Client, error) {
	r.mu.Lock()
	client := r.clients[to]
	r.mu.Unlock()
	if client != nil {
		return client, nil
	}
	conn, err := r.Dial(ctx, to, messages)
	if err != nil {
		return nil, err
	}
	client = rpc.NewClient(conn)
	r.mu.Lock()
	defer r.mu.Unlock()
	switch other := r.clients[to]; {
	case r.closed:
		return nil, errors.Join(net.ErrClosed, client.Close())
	case other != nil:
		client.Close()
		return other, nil
	}
	r.clients[to] = client
	return client, nil
}

// forget closes a connection that does not answer.
func (r *Remote) forget(to string, client *rpc.Client) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.clients[to] == client {
		delete(r.clients, to)
	}
	client.Close()
}

// Forward implements Peers.
func (r *Remote) Forward(to string, request *http.Request, timeout time.Duration) (*Response, error) {
	ctx, cancel := context.WithTimeout(request.Context(), timeout)
	defer cancel()
	out := request.Clone(ctx)
	out.RequestURI = ""
	out.URL.Scheme = "http"
	out.URL.Host = to
	out.Host = to
	answer, err := r.http.Do(out)
	var dial *net.OpError
	switch {
	case errors.As(err, &dial) && dial.Op == "dial" && dial.Timeout():
		return nil, ErrConnectTimeout
	case errors.Is(err, context.DeadlineExceeded):
		return nil, ErrTimeout
	case err != nil:
		return nil, err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	return &Response{answer.StatusCode, body}, err
}
