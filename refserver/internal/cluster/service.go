package cluster

import (
	"bytes"
	"context"
	"net/http"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// runningService is the service of a member from one start to the next stop.
type runningService struct {
	Service
	requests sync.WaitGroup
}

// Serve implements Peers.
func (n *Node) Serve(s Service) (stop func()) {
	running := &runningService{Service: s}
	n.network.mu.Lock()
	n.service = running
	n.network.mu.Unlock()
	return func() {
		n.network.mu.Lock()
		n.service = nil
		n.network.mu.Unlock()
		running.requests.Wait()
	}
}

// get returns a member with its service, which is nil while it does not run.
func (n *Network) get(address string) (*Node, *runningService) {
	n.mu.Lock()
	defer n.mu.Unlock()
	node := n.nodes[address]
	if node == nil {
		return nil, nil
	}
	return node, node.service
}

// beginRequest returns the service of a member, or nil if it does not run. The member does not stop before requests.Done.
func (n *Network) beginRequest(address string) *runningService {
	n.mu.Lock()
	defer n.mu.Unlock()
	node := n.nodes[address]
	if node == nil || node.service == nil {
		return nil
	}
	node.service.requests.Add(1)
	return node.service
}

// Call implements Peers.
func (n *Node) Call(to string, message any, timeout time.Duration, answer func(any, error)) {
	var once sync.Once
	finish := func(response any, err error) { once.Do(func() { answer(response, err) }) }
	expiry := n.clock.After(timeout, func() { finish(nil, ErrTimeout) })
	reply := func(response any, err error) {
		expiry.Stop()
		finish(response, err)
	}
	there, lost := n.network.links.message(route{n.address, to})
	if lost {
		return
	}
	back := func(response any, err error) {
		if took, lost := n.network.links.message(route{to, n.address}); !lost {
			n.clock.After(took, func() { reply(response, err) })
		}
	}
	node, service := n.network.get(to)
	if service == nil {
		back(nil, syscall.ECONNREFUSED)
		return
	}
	node.clock.After(there, func() {
		if _, now := n.network.get(to); now != service {
			back(nil, syscall.ECONNREFUSED)
			return
		}
		back(service.Receive(n.address, message))
	})
}

// Forward implements Peers. It uses real time, like the client that waits for the response.
func (n *Node) Forward(to string, r *http.Request, timeout time.Duration) (*Response, error) {
	ctx, cancel := context.WithTimeout(r.Context(), timeout)
	defer cancel()
	connected := n.setConnected(to, false)
	if err := n.reach(ctx, to); err != nil {
		if connected || n.network.links.isPaused(to) {
			return nil, ErrTimeout
		}
		return nil, ErrConnectTimeout
	}
	service := n.network.beginRequest(to)
	switch {
	case service == nil && connected:
		return nil, syscall.ECONNRESET
	case service == nil:
		return nil, syscall.ECONNREFUSED
	}
	r = r.WithContext(context.WithValue(ctx, http.LocalAddrContextKey, address(to)))
	r.RemoteAddr = n.address
	there := n.network.links.transit(route{n.address, to})
	back := n.network.links.transit(route{to, n.address})
	answered := make(chan *Response, 1)
	go func() {
		defer service.requests.Done()
		if !poll.Sleep(ctx, there) {
			return
		}
		rec := &recorder{header: http.Header{}, Response: Response{Status: http.StatusOK}}
		if rec.serve(service.HTTP, r) && poll.Sleep(ctx, back) {
			answered <- rec.response()
		}
	}()
	select {
	case response := <-answered:
		n.setConnected(to, true)
		return response, nil
	case <-ctx.Done():
		return nil, ErrTimeout
	}
}

// setConnected notes whether a connection to a member is open, and returns whether one was.
func (n *Node) setConnected(to string, open bool) (before bool) {
	n.network.mu.Lock()
	defer n.network.mu.Unlock()
	before = n.connected[to]
	n.connected[to] = open
	return before
}

// recorder records a response.
type recorder struct {
	Response
	header http.Header
	body   bytes.Buffer
}

func (r *recorder) Header() http.Header         { return r.header }
func (r *recorder) Write(b []byte) (int, error) { return r.body.Write(b) }
func (r *recorder) WriteHeader(status int)      { r.Status = status }

// serve reports whether the handler has responded. Otherwise it has ended the connection.
func (r *recorder) serve(h http.Handler, request *http.Request) (responded bool) {
	defer func() {
		if problem := recover(); problem != nil && problem != http.ErrAbortHandler { //nolint:errorlint // the documented way to compare
			panic(problem)
		}
	}()
	h.ServeHTTP(r, request)
	return true
}

func (r *recorder) response() *Response { return &Response{r.Status, r.body.Bytes()} }
