package client

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/fixtures/ways"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The group and the namespace of configurations are the same in all runs, because Nacos keeps a row with the capacity of each.
const (
	ConfigGroup     = ways.ConfigGroup
	ConfigNamespace = ways.ConfigGroup
)

// errorResponse is the payload type of the errors that no handler has made.
const errorResponse = "ErrorResponse"

// NewConfig returns a configuration with a unique data id, which it records under the name.
func (s *Session) NewConfig(name string) api.Config {
	c := api.Config{Namespace: ConfigNamespace, Group: ConfigGroup, DataID: s.Name(name)}
	s.RecordValue(name, c.DataID)
	return c
}

// Administration returns the session over the version of the API that the server has for administrators.
func (s *Session) Administration() *Session {
	if s.rehearsal != nil {
		return s.Over(api.AnyHTTP)
	}
	return s.Over(s.target.API)
}

// DeleteConfigAtEnd deletes the configuration when the scenario has ended. Call it before the configuration is created.
func (s *Session) DeleteConfigAtEnd(c api.Config) {
	if s.rehearsal == nil && s.target.HTTP == "" {
		return // see removeAtEnd
	}
	key := "config " + c.Namespace + " " + c.Group + " " + c.DataID
	_ = s.undoOnceAtEnd(key, "delete a configuration of a test", s.API.DeleteConfig(c)) // only a killed run would leave it
}

// LeavesHistory counts a write of a configuration that the clean-up does not see in the HTTP requests.
func (s *Session) LeavesHistory() { s.Leaves(undo.ConfigHistory) }

// Configs is a client that publishes, reads and listens over one version of the API. Its name is the prefix of the events that it
// records: "client.publish".
type Configs struct {
	API *api.Version
	// Connection is nil over HTTP.
	Connection *Connection

	session *Session
	name    string
	wrote   atomic.Bool
	// wasRefused is true if the server has certainly not applied the last write.
	wasRefused atomic.Bool
	// polled is closed when the last long poll has ended.
	polled chan struct{}
	// writer is nil unless the client is of a session of SetUp, and must write in another way. isSetUp is true in the rehearsal of a Publisher.
	writer  *Configs
	isSetUp bool
}

// Configs returns a client for configurations. Over gRPC it has a connection of its own.
func (s *Session) Configs(name string, version *api.Version) *Configs {
	c := &Configs{API: version, session: s, name: name}
	if version == api.GRPC {
		c.Connection = s.Dial(name)
		c.Connection.SetUp(session.Setup("nacos-tck", wire.ModuleConfig))
		c.Connection.keepAliveUnrecorded() // the client can wait longer than a connection may be idle
	}

	if s.isSetUp && s.rehearsal == nil && s.target.Ways.Version(api.Publish, version) != version {
		c.writer = s.Publisher(name)
	}
	return c
}

// Send sends a request over HTTP or gRPC, and records it.
func (c *Configs) Send(step string, r api.Request) api.Answer {
	s := c.session
	if c.Connection != nil {
		return c.Connection.exchange(reports.KindRequest, step, r)
	}
	if c.isSetUp {
		r.Feature = FeatureSetUp
	}
	if s.rehearsal != nil {
		s.rehearsal.require(r.Feature)
	}
	return s.Send(c.name+"."+step, r)
}

// Publish publishes content. The configuration is deleted when the scenario has ended.
func (c *Configs) Publish(step string, config api.Config, content string) api.Answer {
	return c.PublishWith(step, config, api.Publication{Content: content})
}

// PublishWith is Publish with further settings.
func (c *Configs) PublishWith(step string, config api.Config, p api.Publication) api.Answer {
	if c.writer != nil {
		return c.writer.PublishWith(step, config, p)
	}

	c.session.DeleteConfigAtEnd(config)
	if c.Connection != nil && c.Connection.conn != nil {
		c.removeAtEnd(config)
		c.session.target.Undo.LeavesQuotaRow(config) // Nacos 3 adds it over gRPC too
	}
	return c.Write(step, c.API.Publish(config, p))
}

// removeAtEnd uses the connection, because Nacos 3 by default lets anonymous clients publish over gRPC, but not delete over HTTP.
func (c *Configs) removeAtEnd(config api.Config) {
	s := c.session
	s.Cleanup(func(ctx context.Context) {
		if !s.isUnresponsive() && api.GRPCAnswer(c.Connection.conn.Request(ctx, api.GRPC.DeleteConfig(config).Payload)).Acknowledged() {
			s.LeavesHistory()
		}
	})
}

// RemoveFromCacheAtEnd is for configurations that the scenario deletes by their ids. Some clusters keep serving those from their cache,
// and ignore the deletion of what is no longer stored. So the clean-up stores such a configuration again, and deletes it by its name.
func (c *Configs) RemoveFromCacheAtEnd(configs ...api.Config) {
	s := c.session
	if s.rehearsal != nil {
		return
	}
	s.Cleanup(func(ctx context.Context) {
		send := s.cleanupSender(ctx)
		for _, config := range configs {
			if !c.isOnlyInCache(send, config) {
				continue
			}
			for _, r := range []api.Request{c.API.PublishConfig(config, "to be deleted"), c.API.DeleteConfig(config)} {
				s.noteWrite(r, api.HTTPAnswer(send(r.HTTPRequest)))
			}
		}
	})
}

func (c *Configs) isOnlyInCache(send undo.Send, config api.Config) bool {
	read := send(c.API.GetConfig(config).HTTPRequest)
	if c.API.ServedConfig(api.HTTPAnswer(read), read.ResponseHeader).Content == "" {
		return false
	}
	stored := api.HTTPAnswer(send(c.API.GetConfigDetails(config).HTTPRequest))
	return stored.ConfigID() == ""
}

// Remove deletes a configuration.
func (c *Configs) Remove(step string, config api.Config) api.Answer {
	if c.writer != nil {
		return c.writer.Remove(step, config)
	}
	return c.Write(step, c.API.DeleteConfig(config))
}

// Write sends a publication or a removal that the scenario has built. The scenario must prepare the clean-up.
func (c *Configs) Write(step string, r api.Request) api.Answer {
	if c.polled == nil && c.wrote.CompareAndSwap(false, true) { // a long poll could end while the write waits
		defer c.session.awaitTurn(firstWrites)()
	}
	a := c.Send(step, r)
	if c.Connection != nil && (a.Acknowledged() || a.IsMissing()) {
		c.session.LeavesHistory()
	}

	isClientError := a.Status >= http.StatusBadRequest && a.Status < http.StatusInternalServerError
	c.wasRefused.Store(isClientError || a.LacksRoute() || a.Type == errorResponse)

	c.session.Require(!a.IsMissing(), "a response to %q is needed: %s", c.name+"."+step, a.Err)
	return a
}

// Sample sends a read of a configuration as one sample of a series.
func (c *Configs) Sample(series string, r api.Request) api.ServedConfig {
	s := c.session
	if c.Connection != nil {
		return c.API.ServedConfig(c.Connection.exchange(reports.KindSample, series, r), nil)
	}

	x := s.exchange(s.ctx, reports.KindSample, c.name+"."+series, r)
	return c.API.ServedConfig(api.HTTPAnswer(x), x.ResponseHeader)
}

// Await reads until the configuration has the content. The empty content stands for "not found".
func (c *Configs) Await(series string, config api.Config, content string) {
	c.AwaitRead(series, c.API.GetConfig(config), content)
}

// AwaitRead is Await with a request of the scenario.
func (c *Configs) AwaitRead(series string, r api.Request, content string) {
	c.AwaitUntil(series, r, func(served api.ServedConfig) bool {
		isCached := served.MD5 == "" || served.MD5 == api.MD5(content) // 1.x has the content before the checksum
		return served.Is(content) && isCached
	})
}

// AwaitUntil is AwaitRead with a condition.
func (c *Configs) AwaitUntil(series string, r api.Request, holds func(api.ServedConfig) bool) {
	seen := c.session.waitFor(c.patience(), func() bool { return holds(c.Sample(series, r)) })
	if !seen && !c.wasRefused.Load() {
		c.session.gaveUpOnConfigs.Store(true)
	}
}

// patience returns how long the client waits for the effect of a write. It is short after a refusal, and after a wait in vain, so that
// the scenario ends.
func (c *Configs) patience() time.Duration {
	if c.wasRefused.Load() || c.session.gaveUpOnConfigs.Load() {
		return VisibleWithin()
	}
	return c.session.ConfigPatience()
}

// ConfigPatience returns how long to wait for the effect of a write. One thread of Nacos brings all writes into its cache, so a cold
// or busy server falls behind by many seconds, although it responds quickly. Plans have the usual time.
func (s *Session) ConfigPatience() time.Duration {
	if s.rehearsal != nil {
		return VisibleWithin()
	}
	return 22 * time.Second
}

// Put publishes content as the step, and awaits it in the series with the suffix "-read".
func (c *Configs) Put(step string, config api.Config, content string) {
	c.Publish(step, config, content)
	c.Await(step+"-read", config, content)
}

// ReadLater reads a configuration when earlier writes would show, to find that they had no effect on it.
func (c *Configs) ReadLater(step string, config api.Config) {
	c.session.WaitOutVisibilityLimit()
	c.Send(step, c.API.GetConfig(config))
}
