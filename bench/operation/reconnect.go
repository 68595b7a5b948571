package operation

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/bench/load"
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

// reconnectGRPC closes all connections each time. Each client has a subscription and its instances.
func (s *Session) reconnectGRPC(ctx context.Context) (Operation, error) {
	subscribe, err := s.subscriptions()
	if err != nil {
		return Operation{}, err
	}
	err = s.each(ctx, len(s.grpc), func(_, number int) error {
		return s.grpc[number].establish(ctx, request{subscribe, number % s.population.Services})
	})
	storms := newTurns()
	return Operation{Send: func(ctx context.Context, _ int, _ plan.Arrival) (load.Traffic, error) {
		if err := storms.take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer storms.end()
		ctx, cancel := context.WithTimeout(ctx, s.timeout)
		defer cancel()
		var restored []<-chan struct{}
		for _, c := range s.grpc {
			conn, opened := c.state()
			restored = append(restored, opened)
			conn.Close()
		}
		for _, opened := range restored {
			select {
			case <-opened:
			case <-ctx.Done():
				return load.Traffic{}, errNotRestored
			}
		}
		return load.Traffic{}, nil
	}}, err
}
