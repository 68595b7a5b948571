package client

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Names of the events with which listeners learn of changes: the answer to a long poll, and a push over gRPC.
const (
	PollAnswer   = "poll-answer"
	ConfigChange = "ConfigChangeNotifyRequest"
)

// Listen listens to configurations as the clients of the version do: over gRPC, or with a long poll of 30 s.
func (c *Configs) Listen(step string, known ...api.KnownConfig) {
	if c.Connection != nil {
		answer := c.Send(step, api.Listen(true, known...))
		if answer.Type == errorResponse { // no notification will come
			c.session.gaveUpOnConfigs.Store(true)
		}
		return
	}
	const hold = 30 * time.Second
	c.Poll(step, api.LongPoll(hold, known...))
}

// Poll sends a long poll and returns at once. Its answer is recorded as a message of the server, because a response that takes long
// would put the speed of the server in doubt.
func (c *Configs) Poll(step string, r api.Request) {
	s := c.session
	s.yield()
	now := time.Now()
	s.rec.Record(reports.KindSend, c.name+"."+step, now, now, wire.StreamMessage{Type: r.Method + " " + r.Path, Body: r.Form.Encode()})
	if s.rehearsal != nil {
		s.rehearsal.require(r.Feature)
		return
	}
	ctx, cancel := context.WithCancel(s.ctx)
	polled := make(chan struct{})
	c.polled = polled
	s.Cleanup(func(context.Context) {
		cancel()
		<-polled
	})
	go func() {
		defer close(polled)
		if x := s.http.Do(ctx, s.withDefaults(r).HTTPRequest); ctx.Err() == nil {
			answer := wire.StreamMessage{Type: fmt.Sprintf("HTTP %d", x.Status), Body: x.Body, End: x.Err}
			s.rec.Record(reports.KindPush, c.name+"."+PollAnswer, x.Received, x.Received, answer)
		}
	}()
}

// AwaitChange runs cause, and then waits until the listener has been notified.
func (c *Configs) AwaitChange(cause func()) {
	s := c.session
	if c.Connection != nil {
		before := c.Connection.count(ConfigChange)
		cause()

		if !c.Connection.AwaitCount(ConfigChange, before+1, c.patience()) {
			s.gaveUpOnConfigs.Store(true)
		}
		return
	}

	cause()
	d := c.patience()
	if s.rehearsal != nil {
		s.Sleep(d)
		return
	}
	ctx, cancel := context.WithTimeout(s.ctx, stretch(d))
	defer cancel()
	select {
	case <-c.polled:
	case <-ctx.Done():
	}
}
