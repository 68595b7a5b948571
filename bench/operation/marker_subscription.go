package operation

import (
	"context"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// subscriptionMarker is an instance that is read from pushes. Each write has a new subscriber, because an old subscription would hide
// a server that begins to drop subscriptions under load.
func (s *Session) subscriptionMarker(ctx context.Context, kind string, number int) (marker, error) {
	changed, err := s.separateMarker(ctx, kind, number)
	if err != nil {
		return marker{}, err
	}
	instance := s.markerInstance(kind, number, removed)

	var current *subscriber
	return marker{
		write: func(ctx context.Context, version int64) (err error) {
			current.close()
			current, err = s.newSubscriber(ctx, number+1, instance.Service)
			if err != nil {
				return err
			}
			return changed.write(ctx, version)
		},
		read:  func(context.Context) (int64, error) { return current.versionOf(instance) },
		close: func() { current.close() },
	}, nil
}

// subscriber is a connection with one subscription.
type subscriber struct {
	conn     *client.GRPC
	lastPush atomic.Pointer[api.Answer]
}

func (s *Session) newSubscriber(ctx context.Context, node int, service api.Service) (*subscriber, error) {
	sub := &subscriber{}
	options := s.node(node).GRPCOptions()
	options.Received = func(m wire.StreamMessage) {
		if m.Type == "NotifySubscriberRequest" {
			sub.lastPush.Store(&api.Answer{Type: m.Type, Body: m.Body})
		}
	}

	conn, err := client.DialGRPC(ctx, options, s.timeout)
	if err != nil {
		return nil, err
	}
	conn.AwaitModules(ctx)

	if _, err := s.call(ctx, &connection{current: conn}, api.Subscribe(service, true).Payload); err != nil {
		conn.Close()
		return nil, err
	}

	sub.conn = conn
	return sub, nil
}

// versionOf returns the version of a marker in the last push.
func (sub *subscriber) versionOf(instance api.Instance) (int64, error) {
	select {
	case <-sub.conn.Lost(): // the subscription has rightly ended with the connection
		return 0, client.ErrLost
	default:
	}

	push := sub.lastPush.Load()
	if push == nil {
		return unknown, nil
	}
	return versionInList(api.GRPC, *push, instance)
}

// close does nothing for a nil subscriber.
func (sub *subscriber) close() {
	if sub != nil {
		sub.conn.Close()
	}
}
