package operation

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The kinds of services whose instances are deregistered, and registered again by another operation.
const leavingHTTP, leavingGRPC = "leaving-http", "leaving-grpc"

// rotation has the numbers of instances that leave and return in the same order, so that each deregistration finds its instance.
type rotation struct {
	present, absent chan int
	leave, enter    func(ctx context.Context, worker, number int) (load.Traffic, error)
	timeout         time.Duration
}

var (
	errNonePresent = errors.New("no instance is left to deregister: add the operation reregister with the same share, or more instances")
	errNoneAbsent  = errors.New("no instance is left to register again: add the operation deregister with the same share")
)

// newRotation returns a rotation of instances that are all registered. Some of them count as absent if an operation brings them back.
func (s *Session) newRotation(protocol string, size, absent int) *rotation {
	r := &rotation{present: make(chan int, size), absent: make(chan int, size), timeout: s.timeout}
	if !slices.Contains(s.names, "reregister/"+protocol) {
		absent = 0
	}
	for number := range size {
		if number < absent {
			r.absent <- number
		} else {
			r.present <- number
		}
	}
	s.rotations[protocol] = r
	return r
}

func (r *rotation) deregister() Operation {
	return r.move(r.present, r.absent, r.leave, errNonePresent)
}
func (r *rotation) reregister() Operation { return r.move(r.absent, r.present, r.enter, errNoneAbsent) }

func (r *rotation) move(from, to chan int, send func(context.Context, int, int) (load.Traffic, error), none error) Operation {
	return Operation{Send: func(ctx context.Context, worker int, _ plan.Arrival) (load.Traffic, error) {
		select {
		case number := <-from:
			defer func() { to <- number }()
			return send(ctx, worker, number)
		case <-time.After(r.timeout):
			return load.Traffic{}, none
		case <-ctx.Done():
			return load.Traffic{}, ctx.Err()
		}
	}}
}

// rotating returns the builder of an operation on the rotation of a protocol, which is prepared once.
func rotating(protocol string, operation func(*rotation) Operation) func(*Session, context.Context) (Operation, error) {
	return func(s *Session, ctx context.Context) (Operation, error) {
		if s.rotations[protocol] == nil {
			prepare := map[string]func(context.Context) error{"http": s.rotateHTTP, "grpc": s.rotateGRPC, NacosBench: s.rotateNacosBench}
			if err := prepare[protocol](ctx); err != nil {
				return Operation{}, err
			}
		}
		return operation(s.rotations[protocol]), nil
	}
}

func (s *Session) rotateHTTP(ctx context.Context) error {
	register, err := s.requests(s.size(), func(number int) api.Request { return s.api.Register(s.instance(leavingHTTP, number)) })
	if err != nil {
		return err
	}
	deregister, err := s.requests(s.size(), func(number int) api.Request { return s.api.Deregister(s.instance(leavingHTTP, number)) })
	if err != nil {
		return err
	}
	accepted := s.accepted()
	sending := func(all *requests) func(context.Context, int, int) (load.Traffic, error) {
		return func(ctx context.Context, worker, number int) (load.Traffic, error) {
			request, err := all.get(number)
			if err != nil {
				return load.Traffic{}, err
			}
			return s.exchange(ctx, worker, request, accepted)
		}
	}
	r := s.newRotation("http", s.size(), s.size()/2)
	r.leave, r.enter = sending(deregister), sending(register)
	return s.populateHTTP(ctx, leavingHTTP)
}

func (s *Session) rotateGRPC(ctx context.Context) error {
	register, err := s.populate(ctx, leavingGRPC)
	if err != nil {
		return err
	}
	deregister, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Deregister(s.instance(leavingGRPC, number)).Payload })
	owner := func(number int) *connection { return s.owner(plan.Arrival{}, number) }
	s.newRotation("grpc", s.size(), s.size()/2).overGRPC(register, deregister, owner)
	return err
}

// overGRPC sets the requests of a rotation. A connection that is opened again restores only the instances that are present.
func (r *rotation) overGRPC(register, deregister *requests, owner func(number int) *connection) {
	sending := func(all *requests) func(context.Context, int, int) (load.Traffic, error) {
		return func(ctx context.Context, _, number int) (load.Traffic, error) {
			message, err := all.get(number)
			if err != nil {
				return load.Traffic{}, err
			}
			owner(number).restoreLater(request{register, number}, all == register)
			return owner(number).send(ctx, message, succeeded())
		}
	}
	r.leave, r.enter = sending(deregister), sending(register)
}
