package operation

import (
	"context"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of services whose instances come and go.
const churningHTTP, churningGRPC, persistent = "churning-http", "churning-grpc", "persistent"

func (s *Session) churnHTTP(ctx context.Context) (Operation, error) {
	return s.churn(ctx, churningHTTP)
}

func (s *Session) churnPersistent(ctx context.Context) (Operation, error) {
	return s.churn(ctx, persistent)
}

// churn sends two requests over HTTP each time, and measures them together.
func (s *Session) churn(ctx context.Context, kind string) (Operation, error) {
	register, err := s.requests(s.size(), func(number int) api.Request { return s.api.Register(s.instance(kind, number)) })
	if err != nil {
		return Operation{}, err
	}
	remove := func(number int) api.Request { return s.api.Deregister(s.instance(kind, number)) }
	deregister, err := s.requests(s.size(), remove)
	if err != nil {
		return Operation{}, err
	}
	if err := s.deleteServicesLater(kind); err != nil {
		return Operation{}, err
	}
	// A test may end between the two requests.
	err = s.each(ctx, s.size(), func(_, number int) error { return s.undoLater("deregister an instance of a load test", remove(number)) })
	return both(s.overHTTP(register, inTurn, s.accepted()), s.overHTTP(deregister, inTurn, s.accepted())), err
}

// churnGRPC is churn on the connection that owns the instance.
func (s *Session) churnGRPC(context.Context) (Operation, error) {
	register, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Register(s.instance(churningGRPC, number)).Payload })
	if err != nil {
		return Operation{}, err
	}
	deregister, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Deregister(s.instance(churningGRPC, number)).Payload })
	if err != nil {
		return Operation{}, err
	}
	churn := both(s.overGRPC(register, inTurn, s.owner, succeeded()), s.overGRPC(deregister, inTurn, s.owner, succeeded()))
	return churn, s.deleteServicesLater(churningGRPC)
}

// both returns an operation that sends the requests of two, one after the other.
func both(first, second Operation) Operation {
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		x, err := first.Send(ctx, worker, a)
		if err != nil {
			return x, err
		}
		y, err := second.Send(ctx, worker, a)
		return load.Traffic{Out: x.Out + y.Out, In: x.In + y.In}, err
	}}
}
