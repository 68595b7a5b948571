package client

import (
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ConfigApplication is a program that uses the client library of the run for the configurations of ConfigNamespace.
type ConfigApplication struct {
	application *Application
	client      fixtures.SDKConfigClient // nil in a rehearsal

	// got has the latest contents that the listener was called with.
	got chan string
}

// StartConfigApplication starts an application. Its name is the prefix of the events that it records.
func (s *Session) StartConfigApplication(name string) *ConfigApplication {
	const unread = 16
	a := &ConfigApplication{application: &Application{session: s, name: name}, got: make(chan string, unread)}
	if s.rehearsal != nil {
		s.rehearsal.require(api.GRPC.Client)
		s.rehearsal.plan.UsesSDK = true
		return a
	}
	sdk, hasConfigs := s.target.SDK.(fixtures.ConfigSDK)
	s.Assume(hasConfigs, "the client library of this program has no configurations")
	behind := *s.target
	behind.Dial = nil // the proxies use it
	behind.HTTP = a.application.proxy(behind.HTTP, s.target.Dial)
	behind.GRPC = a.application.proxy(behind.GRPC, s.target.Dial)
	client, err := sdk.ConnectConfigs(&behind, ConfigNamespace)
	s.Require(err == nil, "a connected client library is needed: %v", err)
	a.client = client
	s.Cleanup(func(context.Context) { client.Close() })
	s.RecordValue(LibraryFact, s.target.SDK.Version())
	return a
}

// Publish publishes content. It tries again after an error, for the reason given at Application.Register.
func (a *ConfigApplication) Publish(step string, c api.Config, content string) {
	s := a.application.session
	s.DeleteConfigAtEnd(c)
	a.call(step, func() (string, error) { return "", a.client.Publish(c, content) })
	s.LeavesHistory()
}

// Get reads a configuration, and records its content.
func (a *ConfigApplication) Get(step string, c api.Config) {
	a.call(step, func() (string, error) { return a.client.Get(c) })
}

// Listen records each content that the application gets as "changed".
func (a *ConfigApplication) Listen(step string, c api.Config) {
	a.call(step, func() (string, error) {
		return "", a.client.Listen(c, func(content string) {
			a.record("changed", content)
			select {
			case a.got <- content:
			default:
			}
		})
	})
}

// Await waits until the listener has got the content.
func (a *ConfigApplication) Await(content string) {
	s := a.application.session
	s.Watch(s.ConfigPatience(), func() bool {
		for len(a.got) > 0 {
			if <-a.got == content {
				return true
			}
		}
		return false
	})
}

// Interrupt is Application.Interrupt.
func (a *ConfigApplication) Interrupt(d time.Duration) { a.application.Interrupt(d) }

// call records the content that a call returns. If the library fails, the scenario is untestable, as with an Application.
func (a *ConfigApplication) call(step string, call func() (string, error)) {
	if a.client == nil {
		return
	}
	s := a.application.session
	var content string
	var err error
	s.WatchEvery(time.Second, s.ConfigPatience(), func() bool {
		content, err = call()
		return err == nil
	})
	s.Require(err == nil, "an application that can %s is needed: %v", step, err)
	a.record(step, content)
}

func (a *ConfigApplication) record(name, content string) {
	now := time.Now()
	a.application.session.rec.Record(reports.KindPush, a.application.name+"."+name, now, now, wire.StreamMessage{Type: "Content", Body: content})
}
