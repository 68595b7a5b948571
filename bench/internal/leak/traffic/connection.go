package traffic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// connection is an HTTP client, with a gRPC connection if its items need one. It is safe for concurrent use.
type connection struct {
	grpc    *session.Conn
	http    *wire.HTTPClient
	journal *undo.Log
	// complete is fixtures.Target.Complete.
	complete func(api.Request) api.Request
	pushes   atomic.Int64
	// resume is nil while the client reads its pushes. Otherwise the client waits for this channel to be closed.
	resume atomic.Pointer[chan struct{}]
}

// connect opens a connection for the transport of an item, as an application with the name of that item.
func (c *Client) connect(ctx context.Context, i item) (conn *connection, err error) {
	conn = &connection{http: wire.NewHTTPClient(c.target.HTTPOptions()), journal: c.target.Undo, complete: c.target.Complete}
	if i.api != api.GRPC {
		return conn, nil
	}

	o := c.target.GRPCOptions()
	o.ClientIP = i.address().IP
	o.Received = conn.receive
	conn.grpc, err = session.Open(ctx, o, session.Setup(i.name(), wire.ModuleNaming), timeout)
	if err != nil {
		return nil, err
	}

	if !i.kind.row.mayBeRefused {
		conn.grpc.AwaitModules(ctx)
	}
	if i.kind.row.ignoresPushes {
		conn.grpc.SetAcks(wire.AckNone)
	}
	return conn, nil
}

// lastingConnection is connect, but a gRPC connection is shared, and stays open until the client is closed.
func (c *Client) lastingConnection(ctx context.Context, i item) (*connection, error) {
	if i.api != api.GRPC {
		return c.connect(ctx, i)
	}
	if conn := c.lasting[i.kind.row.ignoresPushes]; conn != nil && !conn.isLost() {
		return conn, nil
	}

	conn, err := c.connect(ctx, i)
	if err != nil {
		return nil, err
	}

	c.lasting[i.kind.row.ignoresPushes] = conn
	c.background.Go(func() { conn.keepOpen(c.open) })
	return conn, nil
}

// keepOpen sends health checks as the official clients do, and closes the connection when ctx ends.
func (c *connection) keepOpen(ctx context.Context) {
	const interval = 5 * time.Second
	defer c.close()

	for poll.Sleep(ctx, interval) {
		c.exchange(ctx, api.Request{Payload: wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}})
	}
}

func (c *connection) isLost() bool {
	select {
	case <-c.grpc.Lost():
		return true
	default:
		return false
	}
}

func (c *connection) close() {
	c.http.Close()
	if c.grpc == nil {
		return
	}

	if resume := c.resume.Load(); resume != nil {
		close(*resume)
	}
	c.grpc.Close()
}

// stopReading blocks the stream at its next push, so that its window of flow control fills. Requests still work.
func (c *connection) stopReading() { c.resume.Store(new(make(chan struct{}))) }

func (c *connection) receive(m wire.StreamMessage) {
	if m.Type != wire.TypeOf(wire.NotifySubscriberRequest{}) && m.Type != wire.TypeOf(wire.ConfigChangeNotifyRequest{}) {
		return
	}

	c.pushes.Add(1)
	if resume := c.resume.Load(); resume != nil {
		<-*resume
	}
}

func (c *connection) awaitPushes(ctx context.Context, count int) error {
	haveArrived := poll.Until(ctx, timeout, 20*time.Millisecond, func() bool { return c.pushes.Load() >= int64(count) })
	if !haveArrived {
		return fmt.Errorf("expected %d pushes within %s, found %d", count, timeout, c.pushes.Load())
	}
	return nil
}

// sendInOrder is sendAll with one request at a time.
func (c *connection) sendInOrder(ctx context.Context, items []item, actions ...action) error {
	for _, act := range actions {
		for _, i := range items {
			if err := act(ctx, c, i); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *connection) sendAll(ctx context.Context, items []item, actions ...action) error {
	r := items[0].kind.row
	var serial sync.Mutex

	for _, act := range actions {
		err := each(ctx, len(items), func(n int) error {
			if r.isSerial {
				serial.Lock()
				defer serial.Unlock()
			}
			return act(ctx, c, items[n])
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (c *connection) send(ctx context.Context, r api.Request, mayBeRefused bool) error {
	if isNothing(r) {
		return nil
	}

	return retry(ctx, func() (api.Answer, bool) {
		answer := c.exchange(ctx, r)
		return answer, isSuccess(r, answer) || hasTooManyPatterns(answer) || (mayBeRefused && !answer.IsMissing())
	})
}

// retry repeats a refused request, because Nacos applies some writes after it has answered them, and its database can deadlock.
func retry(ctx context.Context, send func() (_ api.Answer, isDone bool)) error {
	var answer api.Answer
	isDone := false
	attemptsLeft := 6
	poll.Until(ctx, timeout, 200*time.Millisecond, func() bool {
		answer, isDone = send()
		attemptsLeft--
		return isDone || attemptsLeft == 0
	})

	switch {
	case isDone:
		return nil
	case answer.IsMissing():
		return errors.New("no answer: " + client.Quote(answer.Err))
	default:
		return errors.New("refused: " + client.Quote(cmp.Or(answer.Body, http.StatusText(answer.Status))))
	}
}

// isSuccess knows that reads and long polls have no acknowledgement, and that those of accounts differ between releases.
func isSuccess(r api.Request, a api.Answer) bool {
	return a.Acknowledged() || (a.Status == http.StatusOK && (r.Method == http.MethodGet || a.JSON() == nil))
}

// hasTooManyPatterns reports the refusal of a fuzzy watch by a healthy server.
// Source: nacos 3.2.2 api/src/main/java/com/alibaba/nacos/api/model/v2/ErrorCode.java
func hasTooManyPatterns(a api.Answer) bool {
	const patternOverLimit = 50310
	return a.Type != "" && api.GRPC.Result(a).Code == patternOverLimit
}

func (c *connection) exchange(ctx context.Context, r api.Request) api.Answer {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	if c.grpc == nil {
		r = c.complete(r)
		answer := api.HTTPAnswer(c.http.Do(ctx, r.HTTPRequest))
		c.journal.Wrote(r.HTTPRequest, answer)
		return answer
	}

	switch r.Payload.(type) {
	case wire.ConfigPublishRequest, wire.ConfigRemoveRequest:
		c.journal.Leaves(undo.ConfigHistory)
	}
	return api.GRPCAnswer(c.grpc.Request(ctx, r.Payload))
}
