package client

import (
	"context"
	"time"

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

// Poll sends a long poll and returns at once; see Session.StartPoll.
func (c *Configs) Poll(step string, r api.Request) {
	c.polled = c.session.StartPoll(c.name, step, r).ended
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
