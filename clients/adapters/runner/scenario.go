//go:build unix

package main

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

// scenario is what fixtures/clients/README.md describes for SDKs. Its steps do nothing after one of them has failed.
type scenario struct {
	setting
	publisher, subscriber *sdk
	// content is what the publisher has written last.
	content   string
	steps     int
	completed []string
	err       error
}

// published is the instance that the publisher registers.
var published = adapter.Instance{
	IP: instanceIP, Port: instancePort, Cluster: "DEFAULT", Weight: 2.5, Healthy: true, Enabled: true, Ephemeral: true,
	Metadata: map[string]string{"zone": "ö/1 &=%"},
}

// driveAdapters runs the scenario with an SDK, and returns the parts that were completed.
func (s setting) driveAdapters(ctx context.Context) ([]string, error) {
	publisher, err := s.startSDK(ctx, "publisher", administrator, s.server.namespace)
	if err != nil {
		return nil, err
	}
	defer publisher.conn.Close()
	subscriber, err := s.startSDK(ctx, "subscriber", reader, s.server.namespace)
	if err != nil {
		return nil, err
	}
	defer subscriber.conn.Close()

	play := &scenario{setting: s, publisher: publisher, subscriber: subscriber}
	play.namingBeforeRestart(ctx)
	play.configBeforeRestart(ctx)
	if s.server.authenticates {
		play.refusals(ctx)
	}
	play.step("restart the server", func() error { return s.server.restart(ctx) })
	play.namingAfterRestart(ctx)
	play.configAfterRestart(ctx)
	return play.completed, play.err
}

func (s *scenario) namingBeforeRestart(ctx context.Context) {
	s.do(ctx, s.subscriber, adapter.Naming, adapter.Command{Op: adapter.OpSubscribe})
	s.do(ctx, s.publisher, adapter.Naming, adapter.Command{Op: adapter.OpRegister, Instance: &published})
	s.expectSubscriberToHave(ctx, instanceAddress)
	s.expectServerToList(ctx, instanceAddress)
	s.seeNeighbour(ctx)
}

func (s *scenario) namingAfterRestart(ctx context.Context) {
	s.expectServerToList(ctx, instanceAddress)
	s.seeNeighbour(ctx)
	s.do(ctx, s.publisher, adapter.Naming, adapter.Command{Op: adapter.OpDeregister, Instance: &published})
	// An SDK without that option may always ignore empty lists.
	if s.subscriber.conn.Hello.Has(adapter.EmptyProtection) {
		s.expectSubscriberToHave(ctx, "")
	}
	s.expectServerToList(ctx, "")
	s.do(ctx, s.subscriber, adapter.Naming, adapter.Command{Op: adapter.OpUnsubscribe})
	s.complete("naming")
}

func (s *scenario) seeNeighbour(ctx context.Context) {
	s.step("register the neighbour", func() error { return s.server.registerInstance(ctx, s.service, neighbourAddress) })
	s.expectSubscriberToHave(ctx, instanceAddress+" "+neighbourAddress)
	s.step("deregister the neighbour", func() error { return s.server.deregisterInstance(ctx, s.service, neighbourAddress) })
	s.expectSubscriberToHave(ctx, instanceAddress)
}

func (s *scenario) configBeforeRestart(ctx context.Context) {
	s.do(ctx, s.subscriber, adapter.Config, adapter.Command{Op: adapter.OpListen})
	s.publish(ctx, "zone: ö/1 &=% 中文 😀", "")
	s.step("publish over HTTP", func() error { return s.server.publish(ctx, s.config, "over: http, ö") })
	s.expectListenerToHave(ctx, "over: http, ö")
	s.publish(ctx, strings.Repeat("ö", 51_200), "") // 100 KiB
	if s.publisher.conn.Hello.Has(adapter.CompareAndSwap) {
		s.compareAndSwap(ctx)
	}
	s.step("publish a beta", func() error { return s.server.publishGray(ctx, s.config, "for: this machine") })
	s.expectListenerToHave(ctx, "for: this machine")
	s.step("end the beta", func() error { return s.server.endGray(ctx, s.config) })
	s.expectListenerToHave(ctx, s.content)
	s.step("search", func() error {
		return s.await(ctx, "the result", s.config, func(ctx context.Context) (string, error) {
			all, err := s.server.search(ctx, s.config)
			return strings.Join(all, " "), err
		})
	})
}

func (s *scenario) compareAndSwap(ctx context.Context) {
	stale := digestOf(s.content)
	s.publish(ctx, "set: ö", stale)
	s.step("publish with a stale MD5", func() error {
		// The answer does not count: line 2.0 reports success.
		_, err := s.publisher.call(ctx, adapter.Config, adapter.Command{Op: adapter.OpPublish, Content: "stale: yes", CasMD5: stale})
		return err
	})
	s.expectServerToKeepContent(ctx)
	s.complete("cas")
}

func (s *scenario) configAfterRestart(ctx context.Context) {
	s.publish(ctx, "again: after the restart", "")
	s.do(ctx, s.publisher, adapter.Config, adapter.Command{Op: adapter.OpRemove})
	s.content = ""
	s.expectContentEverywhere(ctx)
	s.do(ctx, s.subscriber, adapter.Config, adapter.Command{Op: adapter.OpUnlisten})
	s.complete("config")
}

// refusals tries what the reader may not do: to write, and to read in the public namespace.
func (s *scenario) refusals(ctx context.Context) {
	s.step("write as the reader", func() error {
		return s.subscriber.expectRefusal(ctx, adapter.Config, adapter.Command{Op: adapter.OpPublish, Content: "refused: yes"})
	})
	s.expectServerToKeepContent(ctx)
	s.step("read the public namespace as the reader", func() error {
		outsider, err := s.startSDK(ctx, "outsider", reader, "")
		if err != nil {
			return err
		}
		defer outsider.conn.Close()
		if err := outsider.expectRefusal(ctx, adapter.Config, adapter.Command{Op: adapter.OpGet}); err != nil {
			return err
		}
		return outsider.expectRefusal(ctx, adapter.Naming, adapter.Command{Op: adapter.OpInstances, Subscribe: new(false)})
	})
	s.complete(refused)
}

func (s *scenario) publish(ctx context.Context, content, casMD5 string) {
	s.do(ctx, s.publisher, adapter.Config, adapter.Command{Op: adapter.OpPublish, Content: content, Type: "yaml", CasMD5: casMD5})
	s.content = content
	s.expectContentEverywhere(ctx)
}

func (s *scenario) expectContentEverywhere(ctx context.Context) {
	s.expectListenerToHave(ctx, s.content)
	s.step("read as the subscriber", func() error {
		return s.await(ctx, "the content", s.content, func(ctx context.Context) (string, error) {
			answer, err := s.subscriber.do(ctx, adapter.Config, adapter.Command{Op: adapter.OpGet})
			return answer.Content, err
		})
	})
	s.expectServerToKeepContent(ctx)
}

func (s *scenario) expectServerToKeepContent(ctx context.Context) {
	s.step("read over HTTP", func() error {
		return s.await(ctx, "the MD5 of the configuration", digestOf(s.content), func(ctx context.Context) (string, error) {
			return s.server.digest(ctx, s.config)
		})
	})
}

func (s *scenario) expectListenerToHave(ctx context.Context, content string) {
	s.step("wait for the listener", func() error {
		return s.subscriber.expectNotification(ctx, adapter.Config, content, func(m adapter.Message) string { return m.Content })
	})
}

func (s *scenario) expectServerToList(ctx context.Context, addresses string) {
	s.step("list over HTTP", func() error { return s.expectInstances(ctx, addresses) })
}

func (s *scenario) expectSubscriberToHave(ctx context.Context, addresses string) {
	s.step("wait for the subscriber", func() error {
		return s.subscriber.expectNotification(ctx, adapter.Naming, addresses, showInstances)
	})
}

// showInstances returns the sorted addresses. The publisher's instance is written in full if it is not as it was registered.
func showInstances(m adapter.Message) string {
	var shown []string
	for _, i := range m.Instances {
		if i.Address() == instanceAddress && !reflect.DeepEqual(i, published) {
			shown = append(shown, fmt.Sprintf("%+v", i))
		} else {
			shown = append(shown, i.Address())
		}
	}
	slices.Sort(shown)
	return strings.Join(shown, " ")
}

func (s *scenario) do(ctx context.Context, k *sdk, kind adapter.Capability, c adapter.Command) {
	s.step("call the SDK", func() error {
		_, err := k.do(ctx, kind, c)
		return err
	})
}

func (s *scenario) step(name string, run func() error) {
	if s.err != nil {
		return
	}
	s.steps++
	if err := run(); err != nil {
		s.err = fmt.Errorf("step %d, %s: %w", s.steps, name, err)
	}
}

func (s *scenario) complete(part string) {
	if s.err == nil {
		s.completed = append(s.completed, part)
	}
}
