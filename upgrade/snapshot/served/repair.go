package served

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A starting node can cache the list of a service before it has loaded what operators have set for its instances: the known defect
// update-hidden-after-restart. For each push, a node computes that list again and keeps it. So a subscription repairs the list, and
// unlike an update, it cannot replace a newer value.
//
// Source: nacos 2.5.1 PushExecuteTask.generatePushData, ServiceStorage.getPushData.

// Repair makes a node list its persistent instances as it stores them, and returns the instances that it listed differently before.
func Repair(ctx context.Context, node *fixtures.Target, o capture.Options) (wereHidden []snapshot.Key, err error) {
	o.OnlyServices = true
	before := capture.ReadAll(ctx, []*fixtures.Target{node}, o, nil)[0]
	for _, u := range before.Unread() {
		if snapshot.Concerns(u, snapshot.Instance) {
			return nil, fmt.Errorf("expected %s to show its services, but could not read %s", node.HTTP, snapshot.DescribeUnread(u))
		}
	}

	wanted := map[snapshot.Key]bool{}
	byNamespace := map[string][]api.Service{}
	for key, s := range before.ServicesByKey() {
		if !s.Ephemeral && len(s.Instances) > 0 {
			wanted[key] = true
			byNamespace[key.Namespace] = append(byNamespace[key.Namespace], snapshot.IDOfService(s))
		}
	}
	if len(wanted) == 0 {
		return nil, ctx.Err()
	}

	c := client.New(node, o.Rate)
	defer c.Close()

	// A push does not name its namespace, so each namespace has a connection.
	namespaces := slices.Collect(maps.Values(byNamespace))
	if err := client.InParallel(ctx, len(namespaces), func(i int) error { return refresh(ctx, c, namespaces[i]) }); err != nil {
		return nil, fmt.Errorf("expected %s to push its lists over gRPC: %w", node.HTTP, err)
	}

	was := before.Items()
	for key, is := range capture.ReadAll(ctx, []*fixtures.Target{node}, o, wanted)[0].Items() {
		if key.Kind == snapshot.Instance && was[key].Count > 0 && !maps.Equal(was[key].Attributes, is.Attributes) {
			wereHidden = append(wereHidden, key)
		}
	}
	slices.SortFunc(wereHidden, snapshot.CompareKeys)

	return wereHidden, ctx.Err()
}

// refresh subscribes to services of one namespace, and waits until a query for each has the instances of its push.
func refresh(ctx context.Context, c *client.Client, services []api.Service) error {
	var pushes sync.Map // by the grouped name of the service
	o := c.GRPC
	o.Received = func(m wire.StreamMessage) {
		var push struct {
			ServiceInfo struct{ Name, GroupName string }
		}
		if m.Type == "NotifySubscriberRequest" && client.Unmarshal([]byte(m.Body), &push) == nil {
			pushes.Store(api.Service{Group: push.ServiceInfo.GroupName, Name: push.ServiceInfo.Name}.Grouped(), api.Answer{Type: m.Type, Body: m.Body})
		}
	}

	conn, err := session.Open(ctx, o, session.Setup("nacos-tck", wire.ModuleNaming), notificationTime)
	if err != nil {
		return err
	}
	defer conn.Close()

	conn.AwaitModules(ctx)
	r := &reader{Client: c, conn: conn}
	for _, s := range services {
		if a, _ := r.ask(ctx, api.Subscribe(s, true)); !a.Acknowledged() {
			return fmt.Errorf("subscribe to %s: %w", s.Grouped(), client.AnswerError{Answer: a})
		}
	}

	for _, s := range services {
		isRepaired := poll.Until(ctx, notificationTime, 100*time.Millisecond, func() bool {
			stored, _ := pushes.Load(s.Grouped())
			push, hasCome := stored.(api.Answer)
			if !hasCome {
				return false
			}

			listed, _ := r.ask(ctx, api.GRPC.ListInstances(s))
			return listed.Acknowledged() && slices.Equal(settingsIn(listed), settingsIn(push))
		})
		if !isRepaired {
			return fmt.Errorf("found no push for %s that a query confirms; is the switch pushEnabled off?", s.Grouped())
		}
	}

	return nil
}

// settingsIn is usableIn without the health, which can change at any time.
func settingsIn(a api.Answer) (all []string) {
	listed, _ := listedInstances(a)
	for _, i := range listed {
		if generic.Deref(i.Enabled, true) {
			all = append(all, client.ToJSON([]any{i.IP, i.Port, i.ClusterName, float32(i.Weight), i.Metadata}))
		}
	}

	return generic.SortedSet(all)
}

// serviceToSubscribe returns a service whose list a subscription does not repair, or nil. The run must not hide what clients would get.
func (r *reader) serviceToSubscribe(stored snapshot.Snapshot) *seed.Service {
	at := slices.IndexFunc(stored.Services, func(s seed.Service) bool {
		return len(s.Instances) > 0 && !r.options.InDoubt[snapshot.ServiceKey(snapshot.Service, s, "")]
	})
	if at < 0 {
		return nil
	}

	return &stored.Services[at]
}
