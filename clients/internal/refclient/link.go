package refclient

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// healthInterval is the time between two health checks of a connection.
	healthInterval = javaclient.HealthCheckInterval
	// setUpTimeout limits the set-up of a connection. It includes the 5 s for the abilities of the server.
	setUpTimeout = 11 * time.Second
)

// link keeps one gRPC connection to some server, and replaces it when it is lost.
type link struct {
	*core
	module string
	// onPush handles a request of the server, and reports whether it knows the type. It must not block.
	onPush func(wire.StreamMessage) bool
	// onConnect is called for each new connection. It must not block.
	onConnect func()

	// current is nil while the link has no connection.
	current atomic.Pointer[connection]
	// doubt is raised by a request that has failed, and causes a health check.
	doubt signal
	// wasSilent is set, for a defect, when a health check has got no answer.
	wasSilent atomic.Bool
}

// connection is a connection that is set up.
type connection struct {
	*session.Conn
	server    string
	abilities atomic.Pointer[map[string]wire.Bool]
	// deaf is set by defects.
	deaf atomic.Bool
}

// has reports whether the server has announced an ability on this connection.
func (c *connection) has(ability string) bool {
	table := c.abilities.Load()
	return table != nil && bool((*table)[ability])
}

// run keeps the link connected until the client is closed.
func (l *link) run() {
	conn := l.connect(l.servers.after(""), false)
	for conn != nil {
		l.current.Store(conn)
		l.onConnect()
		redirect := l.watch(conn)
		l.current.Store(nil)

		// The old connection stays until there is a new one, so that the server keeps the instances for as long as possible.
		old := conn
		if redirect != "" {
			conn = l.connect(redirect, l.defects.InsistsOnRedirect)
		} else {
			conn = l.connect(l.servers.after(old.server), false)
		}
		if conn != nil && l.defects.IgnoresPushesAfterReconnecting {
			conn.deaf.Store(true)
		}
		if l.defects.LeavesOldConnectionOpen {
			defer old.Close()
			continue
		}
		old.Close()
	}
}

// connect tries one server after the other. It returns nil when the client is closed.
func (l *link) connect(server string, onlyThisServer bool) *connection {
	const step, longest, attemptsOfDefect = 100 * time.Millisecond, 5 * time.Second, 5
	for attempt := 0; l.ctx.Err() == nil; attempt++ {
		conn, err := l.open(server)
		if err == nil {
			return conn
		}
		if l.defects.GivesUpConnecting && attempt == attemptsOfDefect {
			break
		}
		if !onlyThisServer {
			server = l.servers.after(server)
		}
		rounds := attempt / max(len(l.servers.all()), 1)
		wait := min(time.Duration(1+rounds)*step, longest)
		if l.defects.ReconnectsWithoutPause {
			wait = busyPause
		}
		poll.Sleep(l.ctx, wait)
	}
	return nil
}

// open opens a connection to a server and sets it up.
func (l *link) open(server string) (*connection, error) {
	conn := &connection{server: server}
	dialling, cancel := context.WithTimeout(l.ctx, requestTimeout)
	defer cancel()
	var err error
	conn.Conn, err = session.Dial(dialling, wire.GRPCOptions{
		Address:  grpcAddress(server),
		Dial:     l.network.Dial,
		Acks:     wire.AckNone,
		Received: func(m wire.StreamMessage) { l.receive(conn, m) },
	})
	if err != nil {
		return nil, err
	}
	if err := l.setUp(conn); err != nil {
		conn.Close()
		return nil, err
	}
	return conn, nil
}

func (l *link) setUp(conn *connection) error {
	ctx, cancel := context.WithTimeout(l.ctx, setUpTimeout)
	defer cancel()
	call := func(ctx context.Context, payload any) wire.GRPCExchange {
		if _, isCheck := payload.(wire.ServerCheckRequest); isCheck && l.defects.SkipsServerCheck {
			return wire.GRPCExchange{ResponseType: "ServerCheckResponse"}
		}
		ctx, cancel := context.WithTimeout(ctx, requestTimeout)
		defer cancel()
		return conn.Request(ctx, payload)
	}
	if l.habits.ChecksHealthFirst {
		call(ctx, wire.HealthCheckRequest{})
	}
	if err := conn.SetUp(ctx, session.Setup("refclient", l.module), call); err != nil {
		return err
	}
	if conn.LacksAck && !l.defects.DoesWithoutAbilities {
		return errors.New("the server has announced its abilities, and sent none")
	}
	conn.AwaitModules(ctx)
	return nil
}

// watch returns when the connection must be replaced, or the client is closed. It returns the listed server that a reset has named, if
// any.
func (l *link) watch(conn *connection) (redirect string) {
	lost := conn.Lost()
	for {
		select {
		case <-l.ctx.Done():
			return ""
		case <-lost:
			loss := conn.Loss()
			switch {
			case loss.End == "" && l.defects.StaysAfterReset:
				lost = nil
				continue
			case loss.End == "completed" && l.defects.StaysAfterEndOfStream, loss.End != "" && l.defects.NeverReconnects:
				<-l.ctx.Done()
			case loss.End == "" && !l.defects.IgnoresRedirect:
				return l.servers.withHost(text(decode[wire.ConnectResetRequest](loss.Body).ServerIP))
			}
			return ""
		case <-l.doubt:
		case <-time.After(healthInterval):
		}
		if !slices.Contains(l.servers.all(), conn.server) && !l.defects.StaysOnDroppedServer {
			return ""
		}
		if l.defects.ReplacesIdleConnection || !l.defects.NeverChecksHealth && !l.isHealthy(conn) {
			return ""
		}
	}
}

func (l *link) isHealthy(conn *connection) bool {
	ctx, cancel := context.WithTimeout(l.ctx, requestTimeout)
	defer cancel()
	answer := api.GRPCAnswer(conn.Request(ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}))
	switch {
	case answer.IsMissing():
		l.wasSilent.Store(true)
		return l.defects.StaysOnSilentConnection
	case api.GRPC.Result(answer).Code == wire.CodeUnregistered:
		return l.defects.StaysOnForgottenConnection
	}
	return answer.Acknowledged()
}

// receive handles a message on the stream, and acknowledges it if it is a request of a known type.
func (l *link) receive(conn *connection, m wire.StreamMessage) {
	if m.End != "" || conn.deaf.Load() {
		return
	}
	var acknowledge bool
	switch m.Type {
	case "SetupAckRequest":
		conn.abilities.Store(new(decode[wire.SetupAckRequest](m.Body).AbilityTable))
	case "ClientDetectionRequest":
		acknowledge = !l.defects.IgnoresDetection
	case "ConnectResetRequest": // watch learns of it from conn.Lost
		acknowledge = true
	default:
		acknowledge = l.onPush(m)
		conn.deaf.Store(!acknowledge && l.defects.StopsAtUnknownPush)
	}
	if !acknowledge {
		return
	}
	response := wire.OK()
	if !l.defects.AcknowledgesWithoutID {
		response.RequestID = decode[wire.Request](m.Body).RequestID
	}
	body, _ := wire.Marshal(response)                                        // texts and numbers always encode
	_ = conn.SendRaw(strings.TrimSuffix(m.Type, "Request")+"Response", body) // watch notices a stream that has ended
}

// await returns the current connection. If there is none, it waits for one until ctx ends.
func (l *link) await(ctx context.Context) (*connection, error) {
	const interval = 100 * time.Millisecond
	if l.defects.WaitsForConnectionForever {
		ctx = l.ctx
	}
	for {
		if conn := l.current.Load(); conn != nil {
			return conn, nil
		}
		if !poll.Sleep(ctx, interval) {
			return nil, errors.New("the client is not connected")
		}
	}
}

// send sends a request on the current connection. The error is nil if the server answers with success.
func (l *link) send(r api.Request) (api.Answer, error) {
	ctx, cancel := context.WithTimeout(l.ctx, requestTimeout)
	defer cancel()
	conn, err := l.await(ctx)
	if err != nil {
		return api.Answer{}, err
	}
	return l.sendOn(ctx, conn, r)
}

// sendOn is send on a given connection.
func (l *link) sendOn(ctx context.Context, conn *connection, r api.Request) (api.Answer, error) {
	body, err := wire.Marshal(r.Payload)
	if err != nil {
		return api.Answer{}, err
	}
	headers := map[string]string{}
	if token := l.token(r); token != "" {
		headers["accessToken"] = token
	}
	answer := api.GRPCAnswer(conn.Call(ctx, wire.TypeOf(r.Payload), body, headers))
	if answer.IsMissing() || answer.Type == "ErrorResponse" {
		l.doubt.raise()
	}
	switch {
	case answer.IsMissing():
		return answer, errors.New(answer.Err)
	case !answer.Acknowledged():
		result := api.GRPC.Result(answer)
		return answer, l.refused(result.Code, result.Text)
	}
	return answer, nil
}
