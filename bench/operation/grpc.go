package operation

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var errNoGRPC = errors.New("the server has no gRPC port: choose a scenario without gRPC")

func (s *Session) requireGRPC() error {
	if s.target.GRPC == "" {
		return errNoGRPC
	}
	return s.target.GRPCError
}

// openConnections opens the connections of the clients, unless they are open.
func (s *Session) openConnections(ctx context.Context, count int) error {
	if err := s.requireGRPC(); err != nil || s.grpc != nil {
		return err
	}
	s.grpc = make([]*connection, count)
	err := s.each(ctx, count, func(_, number int) (err error) {
		s.grpc[number], err = s.connect(ctx, number, func(m wire.StreamMessage) { s.subscribers.received(number, m) })
		return err
	})
	if err != nil {
		return err
	}
	for _, c := range s.grpc {
		c.awaitModules(ctx)
	}
	return nil
}

// prepareGRPC opens the connections and registers the instances.
func (s *Session) prepareGRPC(ctx context.Context) error {
	err := s.openConnections(ctx, max(s.population.Connections, s.population.Instances, len(s.nodes)))
	if err != nil || !s.needsInstances {
		return err
	}
	if s.registrations, err = s.populate(ctx, "grpc"); err != nil {
		return err
	}
	query, err := s.queryGRPC(ctx)
	return s.awaitAnswers(ctx, query, err)
}

// populate registers all instances of a kind on their connections, and returns these requests.
func (s *Session) populate(ctx context.Context, kind string) (*requests, error) {
	if err := s.deleteServicesLater(kind); err != nil {
		return nil, err
	}
	all, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Register(s.instance(kind, number)).Payload })
	if err != nil {
		return nil, err
	}
	return all, s.create(ctx, s.size(), func(_, number int) error {
		return s.insist(ctx, func() error { return s.owner(plan.Arrival{}, number).establish(ctx, request{all, number}) })
	})
}

// connect opens the connection of a client and keeps it open until the session is closed.
func (s *Session) connect(ctx context.Context, number int, received func(wire.StreamMessage)) (*connection, error) {
	dial := func(ctx context.Context) (*client.GRPC, error) {
		o := s.nodeOfConnection(number).GRPCOptions()
		o.Received = func(m wire.StreamMessage) {
			if m.End == "" {
				s.pushes.Add(1)
				s.pushedBytes.Add(int64(len(m.Body)))
			}
			if received != nil {
				received(m)
			}
		}
		return client.DialGRPC(ctx, o, s.timeout)
	}
	c := &connection{dial: dial, restore: map[request]bool{}, opened: make(chan struct{}), reopened: &s.reopened}
	if err := c.open(ctx); err != nil {
		return nil, err
	}
	s.clients.Add(1)
	s.connections.Go(func() { c.keepOpen(s.open) })
	return c, nil
}

// payloads encodes a message for each instance or service.
func (s *Session) payloads(count int, build func(number int) any) (*requests, error) {
	return s.newRequests(count, func(number int) ([]byte, error) { return client.EncodeGRPC(s.target.GRPCOptions(), build(number)) })
}

// route chooses the connection for a request with the number.
type route func(a plan.Arrival, number int) *connection

// owner returns the connection that an instance belongs to. Those of a service belong to different ones.
func (s *Session) owner(_ plan.Arrival, number int) *connection {
	service := number % s.population.Services
	instance := number / s.population.Services
	return s.grpc[(service*s.population.Instances+instance)%len(s.grpc)]
}

func (s *Session) anyConnection(a plan.Arrival, _ int) *connection {
	return s.grpc[a.Random>>32%uint64(len(s.grpc))]
}

var success = []byte(`"resultCode":200`)

// succeeded is the check for requests over gRPC.
func succeeded() check {
	return check{
		isRight: func(body []byte) bool { return bytes.Contains(body, success) },
		explain: func(a api.Answer) error {
			if a.Acknowledged() {
				return nil
			}
			return refused(api.GRPC, a)
		},
	}
}

func (s *Session) registerGRPC(context.Context) (Operation, error) {
	return s.overGRPC(s.registrations, inTurn, s.owner, succeeded()), nil
}

// batch is the kind of the services whose instances are registered together.
const batch = "batch"

// registerBatchGRPC registers all instances of a service with one request, always on the same connection.
func (s *Session) registerBatchGRPC(context.Context) (Operation, error) {
	all, err := s.payloads(s.population.Services, func(service int) any {
		var instances []api.Instance
		for number := service; number < s.size(); number += s.population.Services {
			instances = append(instances, s.instance(batch, number))
		}
		return api.RegisterBatch(s.service(batch, service), instances...).Payload
	})
	ofService := func(_ plan.Arrival, service int) *connection { return s.grpc[service%len(s.grpc)] }
	return s.overGRPC(all, inTurn, ofService, succeeded()), errors.Join(err, s.deleteServicesLater(batch))
}

func (s *Session) queryGRPC(context.Context) (Operation, error) { return s.queryFrom(s.anyConnection) }

func (s *Session) queryFrom(connection route) (Operation, error) {
	all, err := s.payloads(s.population.Services, func(number int) any { return api.GRPC.ListInstances(s.service("grpc", number)).Payload })
	return s.overGRPC(all, anyOf, connection, listedOverGRPC(s.population.Instances)), err
}

// listedOverGRPC is the check for a list with a number of instances.
func listedOverGRPC(instances int) check {
	complete := listed(instances)
	return check{
		isRight: func(body []byte) bool { return bytes.Contains(body, success) && complete.isRight(body) },
		explain: func(a api.Answer) error {
			if err := succeeded().explain(a); err != nil {
				return err
			}
			return complete.explain(a)
		},
	}
}

func (s *Session) subscribeGRPC(context.Context) (Operation, error) {
	all, err := s.payloads(s.population.Services, func(number int) any { return api.Subscribe(s.service("grpc", number), true).Payload })
	subscribe := s.overGRPC(all, inTurn, s.anyConnection, succeeded())
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		traffic, err := subscribe.Send(ctx, worker, a)
		if err == nil {
			number := inTurn(a, s.population.Services)
			s.anyConnection(a, number).restoreLater(request{all, number}, true)
		}
		return traffic, err
	}}, err
}

func (s *Session) beatGRPC(context.Context) (Operation, error) {
	all, err := s.healthCheck()
	return s.overGRPC(all, inTurn, s.anyConnection, succeeded()), err
}

func (s *Session) overGRPC(messages *requests, choose choice, connection route, c check) Operation {
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		number := choose(a, len(messages.all))
		message, err := messages.get(number)
		if err != nil {
			return load.Traffic{}, err
		}
		return connection(a, number).send(ctx, message, c)
	}}
}

func exchangeGRPC(ctx context.Context, conn *client.GRPC, message []byte, c check) (load.Traffic, error) {
	payloadType, body, err := conn.Do(ctx, message)
	traffic := load.Traffic{Out: len(message), In: len(body)}
	if err != nil {
		return traffic, err
	}
	err = c.of(func() api.Answer { return api.Answer{Type: string(payloadType), Body: string(body)} }, body)
	if err != nil {
		return traffic, fmt.Errorf("%s: %w", payloadType, err)
	}
	return traffic, nil
}
