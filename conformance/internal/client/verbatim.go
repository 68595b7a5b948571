package client

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file has what a scenario needs to send the requests of a real client as they are written.

// CallWithHeaders is Call with headers in the metadata of the payload.
func (c *Connection) CallWithHeaders(name, payloadType, body string, headers map[string]string) api.Answer {
	if change := (wire.InstanceRequest{}); c.session.rehearsal != nil && payloadType == wire.TypeOf(change) {
		c.session.rehearsal.send(api.Request{Payload: change})
	}

	return c.record(reports.KindRequest, name, payloadType, func(ctx context.Context) wire.GRPCExchange {
		return c.conn.Call(ctx, payloadType, []byte(body), headers)
	})
}

// StayConnected sends health checks until the scenario has ended. They are not recorded.
func (c *Connection) StayConnected() { c.keepAliveUnrecorded() }

// Notifications returns the notifications about configurations that the connection has received so far, the oldest first.
func (c *Connection) Notifications() (all []api.Answer) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, m := range c.received {
		if m.Type == ConfigChange {
			all = append(all, api.Answer{Type: m.Type, Body: m.Body})
		}
	}
	return all
}

// DeleteConfigAtEnd deletes a configuration that the connection is about to publish, when the scenario has ended.
func (c *Connection) DeleteConfigAtEnd(config api.Config) {
	if c.conn == nil {
		return
	}

	c.session.DeleteConfigAtEnd(config)
	(&Configs{Connection: c, session: c.session}).removeAtEnd(config)
	c.session.target.Undo.LeavesQuotaRow(config)
}

// AwaitTurnToPublish is for the first publication of a scenario that does not use Configs. It returns the function that ends the turn.
func (s *Session) AwaitTurnToPublish() (end func()) { return s.awaitTurn(firstWrites) }

// LongPoll is a request that the server may hold.
type LongPoll struct {
	// ended is closed when answer is set. It is nil in a rehearsal.
	ended  chan struct{}
	answer api.Answer
}

// StartPoll sends a long poll and returns at once. Its answer is recorded as the message PollAnswer of the named client, because a
// response that takes long would put the speed of the server in doubt.
func (s *Session) StartPoll(client, step string, r api.Request) *LongPoll {
	s.yield()
	now := time.Now()
	s.rec.Record(reports.KindSend, client+"."+step, now, now, wire.StreamMessage{Type: r.Method + " " + r.Path, Body: r.Form.Encode() + r.Body})
	if s.rehearsal != nil {
		s.rehearsal.require(r.Feature)
		return &LongPoll{}
	}

	ctx, cancel := context.WithCancel(s.ctx)
	p := &LongPoll{ended: make(chan struct{})}
	s.Cleanup(func(context.Context) {
		cancel()
		<-p.ended
	})

	go func() {
		defer close(p.ended)

		x := s.http.Do(ctx, s.withDefaults(r).HTTPRequest)
		p.answer = api.HTTPAnswer(x)
		if ctx.Err() == nil {
			answer := wire.StreamMessage{Type: fmt.Sprintf("HTTP %d", x.Status), Body: x.Body, End: x.Err}
			s.rec.Record(reports.KindPush, client+"."+PollAnswer, x.Received, x.Received, answer)
		}
	}()
	return p
}

// Answer returns false while the server holds the request.
func (p *LongPoll) Answer() (a api.Answer, hasEnded bool) {
	select {
	case <-p.ended:
		return p.answer, true
	default:
		return a, false
	}
}
