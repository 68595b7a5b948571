package aging

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Steps and reads of old items that are no operations of the API.
const (
	holdPoll     = "hold-poll"
	openPort     = "open-port"
	subscribeUDP = "subscribe-over-udp"
	messages     = "messages"   // the last push or notification about each subject
	pingState    = "ping-state" // whether the connection with the pings is open
)

var errNoAddress = errors.New("the target has no address that the server can reach")

// clientActions are what the client of a twin does besides sending requests.
var clientActions = map[string]func(*oldClients, twin) error{
	"disconnect":  (*oldClients).disconnect,
	"fall-silent": (*oldClients).fallSilent,
	"ping":        (*oldClients).ping,
	holdPoll:      (*oldClients).holdPoll,
	subscribeUDP:  (*oldClients).subscribeOverUDP,
	openPort:      (*oldClients).openPort,
	"close-port":  (*oldClients).closePort,
}

// oldClients are the applications behind one copy of an item: their connections, and the ports for their health checks.
type oldClients struct {
	ctx     context.Context
	stop    context.CancelFunc
	running sync.WaitGroup
	run     *send.Run
	attempt *send.Attempt
	pinger  *pinger
	// ports and servers are by side.
	ports   map[string]netip.AddrPort
	servers map[string]*http.Server

	mu sync.Mutex
	// received has the last message by connection and subject.
	received map[string]map[string]any
}

func newOldClients(ctx context.Context, r *send.Run, a *send.Attempt) *oldClients {
	c := &oldClients{
		run: r, attempt: a,
		ports: map[string]netip.AddrPort{}, servers: map[string]*http.Server{}, received: map[string]map[string]any{},
	}
	c.ctx, c.stop = context.WithCancel(ctx)
	return c
}

func (c *oldClients) close() {
	c.stop()
	for _, conn := range c.attempt.Connections {
		conn.Close()
	}
	for _, server := range c.servers {
		server.Close()
	}
	if c.pinger != nil {
		c.pinger.close()
	}
	c.running.Wait()
}

// connect opens a connection of the attempt, unless it exists. The connection sends health checks, as the official clients do.
func (c *oldClients) connect(name, module string) error {
	a := c.attempt
	if a.Connections[name] != nil {
		return nil
	}

	o := c.run.Target.GRPCOptions()
	o.ClientIP = a.Variables["address"]
	o.ConfigMetrics = send.EchoKeys
	o.Received = func(m wire.StreamMessage) {
		if m.Type == "NotifySubscriberRequest" || m.Type == "ConfigChangeNotifyRequest" {
			c.receive(name, compare.Decode(m.Body))
		}
	}

	endTurn := c.run.TakeTurn()
	conn, err := session.Open(c.ctx, o, session.Setup("nacos-tck", module), longestSteps)
	endTurn()
	if err != nil {
		return err
	}

	conn.AwaitModules(c.ctx)
	a.Connections[name] = conn
	if name == alikeSide {
		a.Variables["connectionId"] = conn.ID
	}

	c.running.Go(func() {
		for c.ctx.Err() == nil && !send.IsClosed(conn) {
			conn.Request(c.ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
			poll.Sleep(c.ctx, roundTime)
		}
	})
	return nil
}

func (c *oldClients) receive(connection string, message map[string]any) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.received[connection] == nil {
		c.received[connection] = map[string]any{}
	}
	c.received[connection][compare.Identify(message)] = message
}

// observation returns messages or pingState in the form of an answer.
func (c *oldClients) observation(kind, connection string) send.Response {
	c.mu.Lock()
	defer c.mu.Unlock()

	body := map[string]any{messages: slices.AppendSeq([]any{}, maps.Values(c.received[connection]))}
	if kind == pingState {
		if c.pinger == nil {
			return send.Response{}
		}
		body = map[string]any{"connection": c.pinger.state()}
	}

	encoded, _ := json.Marshal(body) // it was JSON
	return send.Response{Answer: api.Answer{Status: http.StatusOK, Body: string(encoded)}}
}

func (c *oldClients) disconnect(t twin) error {
	if conn := c.attempt.Connections[t.with["connection"]]; conn != nil {
		conn.Close()
	}
	delete(c.attempt.Connections, t.with["connection"])
	return nil
}

func (c *oldClients) fallSilent(t twin) error {
	if conn := c.attempt.Connections[t.with["connection"]]; conn != nil {
		conn.FallSilent()
	}
	return nil
}

func (c *oldClients) ping(twin) (err error) {
	ctx, cancel := context.WithTimeout(c.ctx, longestSteps)
	defer cancel()

	if c.pinger == nil {
		c.pinger, err = dialPinger(ctx, c.run.Target.GRPCOptions())
	}
	if err != nil {
		return err
	}
	return c.pinger.ping(ctx)
}

// holdPoll sends long polls until the server names a change.
func (c *oldClients) holdPoll(t twin) error {
	const held = 2 * time.Minute // longer than the stages, because the next poll would make up for a lost notification
	a := c.attempt
	request := c.run.InForm(routeOf(c.run.Line, holdPoll).Request(a.Variables.And(t.with))).HTTP()
	request.Header["Long-Pulling-Timeout"] = fmt.Sprint(held.Milliseconds())

	c.running.Go(func() {
		for c.ctx.Err() == nil {
			x := c.run.Target.HTTPOptions().Send(c.ctx, request, held+client.RequestTimeout)
			if x.Status == http.StatusOK && strings.TrimSpace(x.Body) != "" {
				c.receive(t.with["connection"], map[string]any{"changed": x.Body})
				return
			}
			if x.Received.Sub(x.Sent) < time.Second { // the server holds no poll
				poll.Sleep(c.ctx, time.Second)
			}
		}
	})
	return nil
}

// choosePorts finds a free port for each side, at the address of the instances.
func (c *oldClients) choosePorts() error {
	a := c.attempt
	for _, side := range []string{alikeSide, otherSide} {
		l, err := c.listenOnAnyPort()
		if err != nil {
			return err
		}
		defer l.Close() // only at the end, so that the ports differ

		c.ports[side] = netip.MustParseAddrPort(l.Addr().String())
		a.Variables["endpoint_"+side] = fmt.Sprint(c.ports[side].Port())
	}
	return nil
}

// listenOnAnyPort avoids the ports that the system gives to other programs, because the port must stay free while it is closed.
func (c *oldClients) listenOnAnyPort() (l net.Listener, err error) {
	const first, count, tries = 30000, 2700, 10
	if c.run.Target.Listen == nil {
		return nil, errNoAddress
	}

	host := netip.MustParseAddr(c.attempt.Variables["address"])

	for range tries {
		l, err = c.run.Target.Listen(netip.AddrPortFrom(host, uint16(first+rand.N(count))))
		if err == nil {
			break
		}
	}
	return l, err
}

// withoutPorts replaces the chosen ports in properties such as defaultCheckPort and defCkport.
func (c *oldClients) withoutPorts(body string) string {
	for side, address := range c.ports {
		body = strings.ReplaceAll(body, fmt.Sprintf(`ort":%d`, address.Port()), `ort":"{port `+side+`}"`)
	}
	return body
}

func (c *oldClients) openPort(t twin) error {
	address, isChosen := c.ports[t.side]
	if !isChosen || c.servers[t.side] != nil {
		return nil
	}

	l, err := c.run.Target.Listen(address)
	if err != nil {
		return err
	}

	server := &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), ReadHeaderTimeout: time.Minute}
	c.servers[t.side] = server
	c.running.Go(func() { _ = server.Serve(l) }) // it ends with an error when it is closed
	return nil
}

func (c *oldClients) closePort(t twin) error {
	server := c.servers[t.side]
	if server == nil {
		return nil
	}

	delete(c.servers, t.side)
	return server.Close()
}
