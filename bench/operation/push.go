package operation

import (
	"cmp"
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// changing is the kind of the services whose instances change.
const changing = "changing"

// changeKey is the metadata of an instance with the number of its last change.
const changeKey = "change"

// prepareChanges registers the instances that change, and subscribes the connections to their services in turns.
func (s *Session) prepareChanges(ctx context.Context) error {
	if s.prepared[changing] {
		return nil
	}
	s.prepared[changing] = true
	if _, err := s.populate(ctx, changing); err != nil {
		return err
	}
	services := s.population.Services
	each := min(cmp.Or(s.population.Subscriptions, services), services)
	all := each * len(s.grpc)
	for number := range s.size() {
		s.subscribers.add(s.instance(changing, number).IP, plan.Part{Index: number % services, Of: services}.Share(all))
	}
	subscribe, err := s.payloads(services, func(number int) any { return api.Subscribe(s.service(changing, number), true).Payload })
	if err != nil {
		return err
	}
	return s.each(ctx, all, func(_, number int) error {
		return s.grpc[number/each].establish(ctx, request{subscribe, number % services})
	})
}

// changeGRPC has requests that take until the last subscriber knows of the change.
func (s *Session) changeGRPC(ctx context.Context) (Operation, error) {
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		number := inTurn(a, s.size())
		i := s.instance(changing, number)
		return s.deliver(ctx, i.IP, func(change int64) (load.Traffic, error) {
			return s.call(ctx, s.owner(a, number), api.GRPC.Register(i.With("metadata", fmt.Sprintf(`{%q:"%d"}`, changeKey, change))).Payload)
		})
	}}, s.prepareChanges(ctx)
}

// restartGRPC deregisters an instance before each change.
func (s *Session) restartGRPC(ctx context.Context) (Operation, error) {
	deregister, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Deregister(s.instance(changing, number)).Payload })
	if err != nil {
		return Operation{}, err
	}
	change, err := s.changeGRPC(ctx)
	return both(s.overGRPC(deregister, inTurn, s.owner, succeeded()), change), err
}

// deliver sends the next change of an instance or a configuration, and waits until all subscribers know of it.
func (s *Session) deliver(ctx context.Context, key string, send func(change int64) (load.Traffic, error)) (traffic load.Traffic, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	err = s.subscribers.deliver(ctx, key, func(change int64) (err error) {
		traffic, err = send(change)
		return err
	})
	return traffic, err
}

// call sends a request that is not encoded yet.
func (s *Session) call(ctx context.Context, c *connection, payload any) (load.Traffic, error) {
	message, err := client.EncodeGRPC(s.target.GRPCOptions(), payload)
	if err != nil {
		return load.Traffic{}, err
	}
	return c.send(ctx, message, succeeded())
}
