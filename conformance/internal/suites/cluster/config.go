package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// config is a configuration of a scenario. Such scenarios are destructive, because no client can remove its history.
type config struct {
	api *api.Version
	id  string
}

// newConfig returns a configuration with a unique id, which it records under the name. It is removed when the scenario has ended.
func newConfig(s *client.Session, name string) config {
	c := config{s.API, s.Name(strings.ReplaceAll(name, "@", "-"))}
	s.RecordValue(name, c.id)
	err := s.UndoAtEnd("remove a configuration of a test", c.remove())
	s.Require(err == nil, "%v", err)
	return c
}

func (c config) read() api.Request   { return c.api.GetConfig(api.Config{DataID: c.id}) }
func (c config) remove() api.Request { return c.api.DeleteConfig(api.Config{DataID: c.id}) }

func (c config) publish(content string) api.Request {
	return c.api.PublishConfig(api.Config{DataID: c.id}, content)
}

func (c config) ref() wire.ConfigRef { return api.Config{DataID: c.id}.Ref() }

// codeNotFound is the code of v3 for a configuration that does not exist.
const codeNotFound = 20004

// contentOf returns the content in the answer to a read, which is empty if the configuration does not exist. It returns false for
// errors.
func contentOf(a api.Answer) (string, bool) {
	var v3 struct {
		Code int
		Data struct{ Content string }
	}
	switch {
	case a.Status != http.StatusOK:
		return "", a.Status == http.StatusNotFound
	case json.Unmarshal([]byte(a.Body), &v3) == nil:
		return v3.Data.Content, v3.Code == 0 || v3.Code == codeNotFound
	}
	return a.Body, true
}

func hasContent(expected string) func(api.Answer) bool {
	return func(a api.Answer) bool {
		content, known := contentOf(a)
		return known && content == expected
	}
}

// served matches if a read of the series has the content in time.
func served(series, since, content string) *match.MessageMatcher {
	return match.ReceiveMessage(series).Since(since).
		Where(fmt.Sprintf("with the content %q", content), func(a match.Answer) bool { return hasContent(content)(a.Answer) })
}

func configs() scenario {
	return scenario{
		ID:          "cluster.configs",
		Description: "At each node, a configuration is published and removed.",
		APIs:        suites.AnyHTTP,
		Class:       engine.Destructive,
		Repeatable:  true,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			all.each(func(n int, s *client.Session) {
				c := newConfig(s, at("config", n))
				s.Send(at("publish", n), c.publish(at("content", n)))
				all.await(at("config", n), c.read(), patience, hasContent(at("content", n)))
				s.Send(at("remove", n), c.remove())
				all.await(at("config", n), c.read(), patience, hasContent(""))
			})
		},
		Checks: []suites.Check{
			perPair("config-replicated.publish-remove", func(g gomega.Gomega, h engine.History, writer, reader int) {
				series := at(at("config", writer), reader)
				g.Expect(h).To(match.HaveResponse(at("publish", writer)).WithStatus(http.StatusOK))
				g.Expect(h).To(served(series, at("publish", writer), at("content", writer)))
				g.Expect(h).To(match.HaveResponse(at("remove", writer)).WithStatus(http.StatusOK))
				g.Expect(h).To(served(series, at("remove", writer), ""))
			}),
		},
	}
}

func configOrder() scenario {
	return scenario{
		ID:          "cluster.config-order",
		Description: "A configuration is published at one node after the other, each time with a higher number.",
		APIs:        suites.AnyHTTP,
		Class:       engine.Destructive,
		Repeatable:  true,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			c := newConfig(s, "config")
			all.writeVersions(c.read(), func(s *client.Session, version string) { s.Send("publish", c.publish(version)) })
		},
		Checks: []suites.Check{
			perNode("writes-in-order.config", func(g gomega.Gomega, h engine.History, n int) {
				g.Expect(h).To(match.HaveResponse("publish").WithStatus(http.StatusOK))
				g.Expect(h).To(match.ReceiveInOrder(at("version", n), "content", func(a match.Answer) (int, bool) {
					content, _ := contentOf(a.Answer)
					version, err := strconv.Atoi(content)
					return version, err == nil
				}))
			}),
		},
	}
}

func listeners() scenario {
	const notice = "ConfigChangeNotifyRequest"
	return scenario{
		ID:          "cluster.listeners",
		Description: "At each node, a configuration is published that has listeners at all nodes.",
		APIs:        suites.GRPC,
		Class:       engine.Destructive,
		Repeatable:  true,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			conns := all.connect()
			all.each(func(n int, s *client.Session) {
				c := newConfig(s, at("config", n))
				for _, conn := range conns {
					conn.Request("listen", wire.ConfigBatchListenRequest{
						Request: wire.NewRequest(wire.ModuleConfig), Listen: true,
						ConfigListenContexts: []wire.ConfigListenContext{{ConfigRef: c.ref(), MD5: new(wire.Text(""))}},
					})
				}
				s.Send(at("publish", n), c.publish("new"))
			})
			all.each(func(n int, _ *client.Session) { conns[n].AwaitCount(notice, len(all), patience) })
			all.each(func(n int, _ *client.Session) { conns[n].Close() })
		},
		Checks: []suites.Check{
			perPair("remote-config-notified", func(g gomega.Gomega, h engine.History, writer, reader int) {
				id := match.Fact(h, at("config", writer))
				g.Expect(h).To(match.HaveResponse(at("publish", writer)).WithStatus(http.StatusOK))
				g.Expect(h).To(match.ReceiveMessage(overGRPC(notice, reader)).Since(at("publish", writer)).
					Where("for "+id, func(a match.Answer) bool { return a.JSON()["dataId"] == id }))
			}),
		},
	}
}

func compareAndSet() scenario {
	const old, oldMD5 = "old", "149603e6c03516362a8da23f624db945"
	return scenario{
		ID:          "cluster.compare-and-set",
		Description: "At all nodes at once, clients replace a configuration on the condition that it has not changed.",
		APIs:        suites.GRPC,
		Class:       engine.Destructive,
		Repeatable:  true,
		Run: func(s *client.Session) {
			all := nodes(s.Nodes())
			c := newConfig(s, "config")
			conns := all.connect()
			all[0].Send("publish", c.publish(old))
			all.await("before", c.read(), patience, hasContent(old))
			won := make([]bool, len(all))
			all.each(func(n int, _ *client.Session) {
				won[n] = conns[n].Request("replace", wire.ConfigPublishRequest{
					Request: wire.NewRequest(wire.ModuleConfig), ConfigRef: c.ref(),
					Content: new(wire.Text(at("content", n))), CASMD5: new(wire.Text(oldMD5)),
				}).Acknowledged()
			})
			all.await("after", c.read(), patience, hasContent(at("content", max(slices.Index(won, true), 0))))
		},
		Checks: []suites.Check{
			suites.NewCheck("one-compare-and-set", func(g gomega.Gomega, h engine.History) {
				winner := append(accepting(h, overGRPC, "replace"), 0)[0]
				g.Expect(h).To(match.HaveResponse("publish").WithStatus(http.StatusOK))
				g.Expect(h).To(succeed(overGRPC("replace", winner)))
				for n := range size(h) {
					if n != winner {
						g.Expect(h).To(match.HaveResponse(overGRPC("replace", n)).WithProperty("resultCode", 500))
					}
				}
				for n := range size(h) {
					g.Expect(h).To(served(at("after", n), overGRPC("replace", winner), at("content", winner)))
				}
			}),
		},
	}
}
