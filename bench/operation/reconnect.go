package operation

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// connectGRPC opens connections that stay until the session is closed.
func (s *Session) connectGRPC(context.Context) (Operation, error) {
	subscribe, err := s.subscriptions()
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		c, err := s.connect(ctx, int(a.Ordinal), nil)
		if err != nil {
			return load.Traffic{}, err
		}
		return load.Traffic{}, c.establish(ctx, request{subscribe, inTurn(a, s.population.Services)})
	}}, err
}

// joinGRPC adds clients with an instance each, which stay until the session is closed.
func (s *Session) joinGRPC(context.Context) (Operation, error) {
	const kind = "joining"
	var joined atomic.Int64
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		i := s.instance(kind, int(joined.Add(1)))
		register, err := s.payloads(1, func(int) any { return api.GRPC.Register(i).Payload })
		if err != nil {
			return load.Traffic{}, err
		}
		c, err := s.connect(ctx, int(a.Ordinal), nil)
		if err != nil {
			return load.Traffic{}, err
		}
		return load.Traffic{}, c.establish(ctx, request{register, 0})
	}}, s.deleteServicesLater(kind)
}

// subscriptions returns a subscription to each service.
func (s *Session) subscriptions() (*requests, error) {
	return s.payloads(s.population.Services, func(number int) any { return api.Subscribe(s.service("grpc", number), true).Payload })
}

var errNotRestored = errors.New("not all clients had restored their connections in time")

// subscribeEach subscribes each connection to a service.
func (s *Session) subscribeEach(ctx context.Context) error {
	subscribe, err := s.subscriptions()
	if err != nil {
		return err
	}
	return s.each(ctx, len(s.grpc), func(_, number int) error {
		return s.grpc[number].establish(ctx, request{subscribe, number % s.population.Services})
	})
}

// reconnectGRPC closes all connections each time. Each client has a subscription and its instances.
func (s *Session) reconnectGRPC(ctx context.Context) (Operation, error) {
	storms := newTurns()
	return Operation{Send: func(ctx context.Context, _ int, _ plan.Arrival) (load.Traffic, error) {
		if err := storms.take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer storms.end()
		return load.Traffic{}, s.reconnect(ctx, s.grpc)
	}}, s.subscribeEach(ctx)
}

// reconnect closes connections, and waits until they are restored.
func (s *Session) reconnect(ctx context.Context, connections []*connection) error {
	return s.awaitRestored(ctx, connections, func() error {
		for _, c := range connections {
			conn, _ := c.state()
			conn.Close()
		}
		return nil
	})
}

// awaitRestored calls a function that ends connections, and waits until their clients have restored them.
func (s *Session) awaitRestored(ctx context.Context, connections []*connection, end func() error) error {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	var restored []<-chan struct{}
	for _, c := range connections {
		_, opened := c.state()
		restored = append(restored, opened)
	}
	if err := end(); err != nil {
		return err
	}
	for _, opened := range restored {
		select {
		case <-opened:
		case <-ctx.Done():
			return errNotRestored
		}
	}
	return nil
}
