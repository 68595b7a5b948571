// Package tunnel connects to the ports of pods through the API server.
//
// Each connection has a port-forward of its own, which names the pod, and so follows it through restarts. "kubectl port-forward" carries
// all connections in one stream and ends when the pod refuses or resets one of them, which tests would take for a fault of the server. So
// this package runs "kubectl proxy" for the login, and opens the port-forwards through it as WebSockets.
package tunnel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/gorilla/websocket"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Tunnel leads to some pods. Its methods are safe for concurrent use.
type Tunnel struct {
	namespace string
	proxy     *proxy
	relay     *relay // nil for a direct connection
	opening   chan struct{}

	mu sync.Mutex
	// interruption is the first failure that was not that of a pod.
	interruption string
}

// Open starts the tunnel to the pods with these names. If kubectl has a proxy, Open tries a connection to the port of the first pod.
func Open(ctx context.Context, client *kubectl.Client, pods []string, port int) (*Tunnel, error) {
	route, err := client.Route(ctx)
	if err != nil || route.Proxy == nil { // kubectl accepts more forms of addresses than Route
		return start(ctx, client, pods, kubectl.Route{})
	}

	// The second attempt leaves the route to kubectl. That helps if a gateway refuses the address of the relay as a Host header.
	var failure error
	for _, attempt := range []kubectl.Route{route, {}} {
		t, err := start(ctx, client, pods, attempt)
		if err != nil {
			return nil, err
		}

		err = t.try(ctx, pods[0], port)
		if err == nil {
			return t, nil
		}
		failure = cmp.Or(failure, errors.Join(err, t.Close()))
	}
	return nil, fmt.Errorf("expected to reach the pods through the proxy %s, but %w; conformance --in-cluster and bench need no port-forwards",
		route.Proxy.Host, failure)
}

func start(ctx context.Context, client *kubectl.Client, pods []string, route kubectl.Route) (t *Tunnel, err error) {
	t = &Tunnel{namespace: client.Namespace, opening: make(chan struct{}, mostOpening)}

	var flags []string
	if route.Proxy != nil {
		t.relay, err = startRelay(route, t.interrupt)
		if err != nil {
			return nil, err
		}
		flags = t.relay.flags()
	}

	t.proxy, err = startProxy(ctx, client, pods, flags, t.interrupt)
	if err != nil {
		return nil, errors.Join(err, t.Close())
	}
	return t, nil
}

// try returns an error if the tunnel itself fails. The pod need not run.
func (t *Tunnel) try(ctx context.Context, pod string, port int) error {
	const answerTime = 20 * time.Second
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()

	conn, err := t.Dial(ctx, pod, port)
	if err == nil {
		return conn.Close()
	}
	if t.Interruption() != "" {
		return errors.New(t.Interruption())
	}
	return nil
}

// Close ends all connections.
func (t *Tunnel) Close() error {
	if t.relay != nil {
		defer t.relay.Close()
	}
	if t.proxy == nil {
		return nil
	}
	return t.proxy.close()
}

// Interruption returns a clause about the first failure of the tunnel itself, "" if it has always worked.
func (t *Tunnel) Interruption() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.interruption
}

// interrupt notes a failure of the tunnel, and returns it as the error of a connection.
func (t *Tunnel) interrupt(cause error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.interruption == "" {
		t.interruption = fmt.Sprintf("the port-forwards through the API server failed at %s (%v)", time.Now().Format(time.TimeOnly), cause)
	}
	return fmt.Errorf("port-forward: %w", cause)
}

// channelProtocol puts the number of a channel before each message.
// Source: k8s.io/kubelet, pkg/cri/streaming/portforward/websocket.go
const channelProtocol = "v4.channel.k8s.io"

const (
	// mostOpening limits the port-forwards that are being opened at a time. Each costs the API server two TLS handshakes.
	mostOpening = 32
	// slowOpening is how long that may take before a caller's timeout is the tunnel's fault. Nacos has no part in it.
	slowOpening = 2 * time.Second
)

// Dial connects to a port of a pod. If nothing listens there, the first read fails and not Dial.
func (t *Tunnel) Dial(ctx context.Context, pod string, port int) (net.Conn, error) {
	began := time.Now()
	socket, response, err := t.open(ctx, fmt.Sprintf("/api/v1/namespaces/%s/pods/%s/portforward?ports=%d", t.namespace, pod, port))
	if response != nil {
		defer response.Body.Close()
	}
	switch took := time.Since(began); {
	case err == nil:
		return &conn{socket: socket, tunnel: t, pod: pod}, nil
	case ctx.Err() != nil || isTimeout(err):
		if took > slowOpening {
			_ = t.interrupt(fmt.Errorf("one was not open after %s", took.Round(time.Second)))
		}
		return nil, cmp.Or(ctx.Err(), err)
	case t.proxy.isClosed():
		return nil, net.ErrClosed
	case response == nil:
		return nil, t.interrupt(err)
	}
	body, _ := io.ReadAll(response.Body) // it is in memory
	answer := fmt.Sprintf("%s %s", response.Status, plaintext.Cut(strings.Join(strings.Fields(string(body)), " "), 300))
	if missingPod.MatchString(answer) {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: fmt.Errorf("the pod %s does not run: %w", pod, syscall.ECONNREFUSED)}
	}
	return nil, t.interrupt(errors.New(answer))
}

func (t *Tunnel) open(ctx context.Context, path string) (*websocket.Conn, *http.Response, error) {
	select {
	case t.opening <- struct{}{}:
		defer func() { <-t.opening }()
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
	toProxy, err := t.proxy.dial(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer context.AfterFunc(ctx, func() { toProxy.Close() })() // the handshake heeds only a deadline
	dialer := websocket.Dialer{
		Subprotocols:    []string{channelProtocol},
		WriteBufferSize: frameSize,
		NetDialContext:  func(context.Context, string, string) (net.Conn, error) { return toProxy, nil },
	}
	return dialer.DialContext(ctx, "ws://localhost"+path, nil)
}

// missingPod matches the answers of the API server, the kubelet and the container runtime for a pod that is gone, or has not started yet.
var missingPod = regexp.MustCompile(`^(400|404|500) .*(pods? .*(not found|does not exist|does not have a host assigned)|sandbox)`)

func isTimeout(err error) bool {
	failure, isOfNetwork := errors.AsType[net.Error](err)
	return isOfNetwork && failure.Timeout()
}
