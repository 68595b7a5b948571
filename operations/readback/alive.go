package readback

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	beatPeriod = javaclient.HealthCheckInterval
	// longestSilence is less than the time after which Nacos takes an instance without heartbeats for unhealthy.
	longestSilence = 12 * time.Second
)

// stayAlive does what a client does to keep its data. A client that fails would register its data again, which is a further write.
// So the item ends at the last moment at which the server has certainly heard of its client.
func (c *client) stayAlive(ctx context.Context, aliveAt time.Time) {
	endsWithFault := c.item.needsHeartbeats() && c.item.phase() == Before
	for poll.Sleep(ctx, beatPeriod) {
		began := time.Now()
		if endsWithFault && c.parent.hasBegun(During) {
			aliveAt = c.parent.faultAt
			break
		}

		isAlive := c.sendHeartbeats(ctx) && c.checkConnections(ctx) && time.Since(aliveAt) < longestSilence
		if ctx.Err() != nil {
			return
		}
		if !isAlive {
			break
		}
		aliveAt = began
	}
	if ctx.Err() != nil {
		return
	}

	c.parent.fact(eventEnd, aliveAt, ended{Item: c.number})
	c.connections.close()

	c.mu.Lock()
	defer c.mu.Unlock()
	c.hasEnded = true
	c.isReadable = false
}

// repeatRegistration sends the last write of a reconnected client again and again, which must change no answer.
//
// Nacos can delete an operator's metadata a minute after a reconnection, without computing its lists again. The loss would then show
// only with the next change of the service. Source: nacos 2.5.1 naming/core/v2/metadata/InstanceMetadataProcessor.java
func (c *client) repeatRegistration(ctx context.Context, s testcase.Step) {
	const period = 13 * time.Second

	for poll.Sleep(ctx, period) {
		open := c.connections.all()
		if len(open) == 0 || isLost(open[0]) {
			return
		}
		call(ctx, open[0], s.Route.Request(c.variablesOf(s)))
	}
}

// sendHeartbeats reports whether the server has answered them all. It may not know an instance, because a later write has deleted it.
func (c *client) sendHeartbeats(ctx context.Context) bool {
	c.mu.Lock()
	steps := slices.DeleteFunc(slices.Clone(c.registered), func(s testcase.Step) bool { return !needsHeartbeats(s) })
	n := c.writer
	c.mu.Unlock()

	for _, s := range steps {
		beat := c.parent.line.Parse(s.Route.Heartbeats)[0]
		beat.With = s.With

		to := c.nodeFor(beat, n)
		if to == nil {
			return false
		}

		answer := to.sendHTTP(ctx, beat.Route.Request(c.variablesOf(beat)))
		if answer.Status != http.StatusOK && !answer.IsNotFound() {
			return false
		}
	}
	return true
}

func (c *client) checkConnections(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()

	for _, conn := range c.connections.all() {
		x := conn.Request(ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
		if isLost(conn) || !api.GRPCAnswer(x).Acknowledged() {
			return false
		}
	}
	return true
}
