package workload

import (
	"context"
	"crypto/md5"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// config identifies a configuration. As a subject it has one key, its id.
type config struct{ namespace, group, id string }

func (w *Workload) config(name string) config { return config{id: w.prefix + "-" + name} }

// request returns a request about the configuration.
func (c config) request(build func(*api.Version, api.Config) api.Request) variants {
	return inV1AndV3(func(v *api.Version) api.Request { return build(v, c.key()) })
}

func (c config) key() api.Config {
	return api.Config{Namespace: c.namespace, Group: c.group, DataID: c.id}
}

func (c config) publish(content string, header map[string]string) variants {
	return inV1AndV3(func(v *api.Version) api.Request {
		r := v.PublishConfig(c.key(), content)
		r.Header = header
		return r
	})
}

func (c config) remove() variants { return c.request((*api.Version).DeleteConfig) }

// reader reads the content. No content of the workload is JSON, so JSON is the envelope of v3.
func (c config) reader() reader {
	return reading(c.request((*api.Version).GetConfig), func(body string) items {
		var envelope struct{ Data struct{ Content string } }
		if json.Unmarshal([]byte(body), &envelope) == nil {
			body = envelope.Data.Content
		}
		return items{c.id: contentValue(body)}
	})
}

// contentValue is what the history keeps of a content.
func contentValue(content string) string {
	if len(content) > 64 {
		return "md5 " + checksum(content)
	}
	return content
}

// checksum returns the checksum by which servers compare contents, "" for none.
func checksum(content string) string {
	if content == history.Absent {
		return ""
	}
	return fmt.Sprintf("%x", md5.Sum([]byte(content)))
}

// listen starts the listeners of a configuration.
func (w *Workload) listen(ctx context.Context, s history.Subject, c config) {
	if w.lacks(fixtures.Configurations) {
		return
	}
	if w.has(fixtures.HTTPv1) {
		w.listenOverHTTP(ctx, s, c)
	}
	if w.has(fixtures.GRPC) {
		w.listenOverGRPC(ctx, s, c)
	}
}

// recordListening records the answer to a listener that knows the content, if that never changes.
func (w *Workload) recordListening(listener history.Operation, a answer) {
	if listener.Subject != changing && a.outcome == history.OK {
		listener.Subject = history.Subject{Kind: history.Notifications, Name: "listening to the " + listener.Name}
		w.record(reports.KindSample, listener, a)
	}
}

// listenOverGRPC starts a listener at each node. As in the official clients, a push makes it send its checksum again, and it reads only
// if the answer names the configuration.
func (w *Workload) listenOverGRPC(ctx context.Context, s history.Subject, c config) {
	for node := range w.nodes {
		listener := history.Operation{Subject: s, Client: fmt.Sprint("grpc listener ", node)}
		learn := w.cache(ctx, listener)
		content := history.Absent
		session := func(conn *connection) {
			for connected := true; connected; {
				a := conn.call(ctx, api.Listen(true, c.known(content)).Payload)
				if content != history.Absent {
					w.recordListening(listener, a)
				}
				if a.outcome != history.OK {
					return
				}
				if !c.isNamedIn(a.Body) {
					connected = c.awaitPush(ctx, conn)
					continue
				}
				var response struct{ Content string }
				a = conn.call(ctx, api.GRPC.GetConfig(c.key()).Payload)
				if a.outcome == history.OK && json.Unmarshal([]byte(a.Body), &response) == nil {
					content = response.Content
					learn(items{c.id: content}, a.Body)
				}
				connected = Sleep(ctx, reconnectDelay)
			}
		}
		w.running.Go(func() { w.stayConnected(ctx, wire.ModuleConfig, node, session) })
	}
}

// known returns what a listener with a content tells the server.
func (c config) known(content string) api.KnownConfig {
	return api.KnownConfig{Config: c.key(), MD5: checksum(content)}
}

// awaitPush ignores pushes about other configurations. It returns false when the connection is lost.
func (c config) awaitPush(ctx context.Context, conn *connection) bool {
	for {
		push, connected := conn.await(ctx, "ConfigChangeNotifyRequest")
		if !connected || c.isNamedIn(push) {
			return connected
		}
	}
}

// isNamedIn reports whether a push, or the answer to a listener, says that the configuration has changed.
func (c config) isNamedIn(body string) bool {
	return slices.ContainsFunc(api.Answer{Body: body}.ChangedConfigs(), func(changed api.Config) bool { return changed.DataID == c.id })
}

// longPoll is how long a server holds the request of a listener.
const longPoll = javaclient.LongPoll

// listenOverHTTP starts a listener of Nacos 1.x. It reads only if the answer to its poll names the configuration.
func (w *Workload) listenOverHTTP(ctx context.Context, s history.Subject, c config) {
	listener := history.Operation{Subject: s, Client: "v1 listener"}
	learn := w.cache(ctx, listener)
	read := c.reader()
	w.running.Go(func() {
		content := history.Absent
		for node, more := 0, true; more; more = Sleep(ctx, reconnectDelay) {
			poll := api.LongPoll(longPoll, c.known(content))
			a := w.node(node).send(ctx, longPoll+requestTime, variants{poll})
			if content != history.Absent {
				w.recordListening(listener, a)
			}
			if a.outcome != history.OK {
				node++
				continue
			}
			if !c.isNamedIn(a.Body) {
				continue
			}
			if found, a := read(ctx, w.node(node)); a.outcome == history.OK {
				content = found[c.id]
				learn(found, a.Body)
			}
		}
	})
}
