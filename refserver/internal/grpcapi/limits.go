package grpcapi

import (
	"errors"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Limits limit the number of registered connections. Connections of other servers are always accepted.
type Limits struct {
	// Total limits all connections. 0 means no limit.
	Total int
	// PerClientIP limits the connections from each address that clients report. 0 means no limit.
	PerClientIP int
	// ByClientIP replaces PerClientIP for single addresses. 0 rejects all.
	ByClientIP map[string]int
	// ByApp replaces PerClientIP for applications, by the name that clients report. ByClientIP overrides it.
	ByApp map[string]int
}

// Check returns an error if the line does not support the limits.
func (l Limits) Check(b behaviour.Connections) error {
	if !b.LimitsClients && (l.PerClientIP != 0 || l.ByClientIP != nil || l.ByApp != nil) {
		return errors.New("this line has no limits per client: set only Total")
	}
	return nil
}

// ofClient returns the limit for the address of a client, negative for no limit.
func (l Limits) ofClient(m Meta) int {
	if limit, ok := l.ByClientIP[m.ClientIP]; ok && limit >= 0 {
		return limit
	}
	if limit, ok := l.ByApp[m.App]; ok && limit >= 0 {
		return limit
	}
	if l.PerClientIP > 0 {
		return l.PerClientIP
	}
	return -1
}

// isOver reports whether one more connection would exceed a limit.
// Source: nacos 2.0.4 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionManager.java:168-212, nacos 2.5.1
// plugin-default-impl/nacos-default-control-plugin/src/main/java/com/alibaba/nacos/plugin/control/impl/NacosConnectionControlManager.java:56-75.
func (s *Server) isOver(m Meta) bool {
	limits := s.limits.Load()
	if m.Cluster() || limits.isNone() {
		return false
	}
	counted := Meta.SDK
	if s.b.LimitCountsServers {
		counted = anyClient
	}
	if limits.Total > 0 && s.count(counted) >= limits.Total {
		return true
	}
	limit := limits.ofClient(m)
	return limit >= 0 && s.count(hasIP(m.ClientIP)) >= limit
}

// hasIP returns a match for the connections of clients that report an address.
func hasIP(clientIP string) func(Meta) bool {
	return func(m Meta) bool { return m.ClientIP == clientIP }
}

func (l Limits) isNone() bool {
	return l.Total <= 0 && l.PerClientIP <= 0 && len(l.ByClientIP) == 0 && len(l.ByApp) == 0
}

// rejectedLinger is how long the TCP connection of a rejected client stays open, so that it can read the end of its stream.
const rejectedLinger = 100 * time.Millisecond

// rejectOverLimit rejects a connection that exceeds a limit.
func (s *Server) rejectOverLimit(c *connection, on *stream) {
	s.log.Debug("connection rejected", "connection", c.id, "why", "over a limit")
	if !s.b.RefusalResets {
		s.closeStream(c, on)
		return
	}
	r := wire.ConnectResetRequest{Request: wire.NewRequest(wire.ModuleInternal)}
	r.RequestID = new(wire.Text(s.NextID()))
	e, err := encodeMessage(r, c.localIP)
	if err == nil {
		err = on.send(e)
	}
	if err != nil {
		s.log.Debug("reset not sent", "connection", c.id, "error", err)
	}
}

// closeStream ends a stream without a message, and then its connection.
func (s *Server) closeStream(c *connection, on *stream) {
	on.complete()
	s.clock.After(rejectedLinger, func() { c.Close() })
}

// ejectAllOverLimit asks all connections above an order or a limit to reconnect, and returns their ids. It removes the order.
// Source: nacos 2.0.4 core/src/main/java/com/alibaba/nacos/core/remote/ConnectionManager.java:289-420.
func (s *Server) ejectAllOverLimit() map[string]bool {
	limits := s.limits.Load()
	s.mu.Lock()
	order := s.ejecting
	s.ejecting = ejectOrder{}
	s.mu.Unlock()
	if !order.given && limits.isNone() {
		return nil
	}
	all := s.Connections()
	chosen := s.overLimitOfClient(all)
	excess := -len(chosen)
	if order.given && order.count >= 0 {
		excess += s.overLimit(order.count)
	} else if limits.Total > 0 {
		excess += s.overLimit(limits.Total)
	}
	limited := map[string]bool{}
	for _, c := range all {
		if chosen[c.ID] {
			limited[c.Meta.ClientIP] = true
		}
	}
	for _, c := range all {
		if excess > 0 && c.Meta.SDK() && !limited[c.Meta.ClientIP] {
			chosen[c.ID] = true
			excess--
		}
	}
	for id := range chosen {
		s.Reset(id, order.redirect, func(error) {})
	}
	return chosen
}

// overLimitOfClient returns the connections above the limit for the address of their client.
func (s *Server) overLimitOfClient(all []Connection) map[string]bool {
	limits := s.limits.Load()
	over := map[string]int{}
	for _, c := range all {
		ip := c.Meta.ClientIP
		if _, known := over[ip]; known || !c.Meta.SDK() {
			continue
		}
		if limit := limits.ofClient(c.Meta); limit >= 0 {
			over[ip] = s.count(hasIP(ip)) - limit
		}
	}
	chosen := map[string]bool{}
	for _, c := range all {
		if over[c.Meta.ClientIP] > 0 {
			over[c.Meta.ClientIP]--
			chosen[c.ID] = true
		}
	}
	return chosen
}
