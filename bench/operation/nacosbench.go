package operation

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// NacosBench is the API of the operations that send what nacos-group/nacos-bench sends over gRPC. For them, Population.Connections
// is the number of clients. Each client has Population.Instances instances and Population.Subscriptions subscriptions, in services
// that it draws from Population.Services.
const NacosBench = "nacos-bench"

// keepAlive is how long the official Go client lets a connection be idle before it sends a health check.
const keepAlive = 5 * time.Second

// prepareNacosBench opens the connections of the clients.
func (s *Session) prepareNacosBench(ctx context.Context) error {
	if err := s.openConnections(ctx, max(s.population.Connections, 1)); err != nil {
		return err
	}
	return s.checkWhenIdle(s.grpc)
}

// checkWhenIdle sends a health check on each connection that was not used since its last turn, until the session is closed.
func (s *Session) checkWhenIdle(connections []*connection) error {
	check, err := s.healthCheck()
	if err != nil {
		return err
	}
	for i, c := range connections {
		s.connections.Go(func() {
			for poll.Sleep(s.open, keepAlive*time.Duration(i+1)/time.Duration(len(connections))); s.open.Err() == nil; poll.Sleep(s.open, keepAlive) {
				if message, err := check.get(0); err == nil && !c.used.Load() {
					_, _ = c.send(s.open, message, succeeded()) // the load shows what is wrong with a connection
				}
				c.used.Store(false)
			}
		})
	}
	return nil
}

// drawServices returns the service of each instance, and that of each subscription. As in the original, a service that was drawn for
// an instance is more likely to be drawn again. The draws are always the same, so that results are comparable.
func (s *Session) drawServices() (ofInstances, ofSubscriptions []int) {
	random := rand.New(rand.NewPCG(1, 1))
	draw := func() int {
		number := random.IntN(s.population.Services + len(ofInstances))
		if number < s.population.Services {
			return number
		}
		return ofInstances[number-s.population.Services]
	}
	for range len(s.grpc) * s.population.Instances {
		ofInstances = append(ofInstances, draw())
	}
	for range len(s.grpc) * s.population.Subscriptions {
		ofSubscriptions = append(ofSubscriptions, draw())
	}
	return ofInstances, ofSubscriptions
}

// clientOf returns the connection of an instance or a subscription. Successive numbers belong to different clients.
func (s *Session) clientOf(number int) *connection { return s.grpc[number%len(s.grpc)] }

// clientInstance returns an instance in a service. It has the address of its client.
func (s *Session) clientInstance(number, service int) api.Instance {
	i := s.instance(NacosBench, number%len(s.grpc))
	i.Service = s.service(NacosBench, service)
	return i.With("metadata", fmt.Sprintf(`{"key":"%0*d"}`, s.population.MetadataLength, 0))
}

// populateNacosBench registers the instances and subscribes, once. It returns the service of each instance.
func (s *Session) populateNacosBench(ctx context.Context) (services []int, err error) {
	services, subscribed := s.drawServices()
	if s.prepared[NacosBench] {
		return services, nil
	}
	s.prepared[NacosBench] = true
	used := map[int]bool{}
	for number := range min(mostMarkers, s.population.Services) {
		used[number] = true
	}
	for _, number := range slices.Concat(services, subscribed) {
		used[number] = true
	}
	for _, number := range slices.Sorted(maps.Keys(used)) {
		if err := s.deleteServiceLater(s.service(NacosBench, number)); err != nil {
			return nil, err
		}
	}
	s.clientRegistrations, err = s.payloads(len(services), func(number int) any {
		return api.GRPC.Register(s.clientInstance(number, services[number])).Payload
	})
	if err != nil {
		return nil, err
	}
	subscribe, err := s.payloads(len(subscribed), func(number int) any {
		return api.Subscribe(s.service(NacosBench, subscribed[number]), true).Payload
	})
	if err != nil {
		return nil, err
	}
	for _, all := range []*requests{s.clientRegistrations, subscribe} {
		err := s.create(ctx, len(all.all), func(_, number int) error {
			return s.insist(ctx, func() error { return s.clientOf(number).establish(ctx, request{all, number}) })
		})
		if err != nil {
			return nil, err
		}
	}
	return services, nil
}

// rotateNacosBench keeps each instance away for a second: half of the requests are deregistrations.
func (s *Session) rotateNacosBench(ctx context.Context) error {
	services, err := s.populateNacosBench(ctx)
	if err != nil {
		return err
	}
	deregister, err := s.payloads(len(services), func(number int) any {
		return api.GRPC.Deregister(s.clientInstance(number, services[number])).Payload
	})
	absent := min(max(1, s.population.Rate/2), len(services)-1)
	s.newRotation(NacosBench, len(services), absent).overGRPC(s.clientRegistrations, deregister, s.clientOf)
	return err
}

// queryNacosBench lets each client read its own services, on a second connection.
func (s *Session) queryNacosBench(ctx context.Context) (Operation, error) {
	services, err := s.populateNacosBench(ctx)
	if err != nil {
		return Operation{}, err
	}
	readers := make([]*connection, len(s.grpc))
	err = s.each(ctx, len(readers), func(_, number int) (err error) {
		readers[number], err = s.connect(ctx, number, nil)
		return err
	})
	if err != nil {
		return Operation{}, err
	}
	queries, err := s.payloads(len(services), func(number int) any {
		return api.GRPC.ListInstances(s.service(NacosBench, services[number])).Payload
	})
	if err != nil {
		return Operation{}, err
	}
	clients := map[int]map[*connection]bool{} // of each service; a client has one instance in it
	for number, service := range services {
		if clients[service] == nil {
			clients[service] = map[*connection]bool{}
		}
		clients[service][s.clientOf(number)] = true
	}
	query := func(ctx context.Context, number int) (load.Traffic, error) {
		message, err := queries.get(number)
		if err != nil {
			return load.Traffic{}, err
		}
		return readers[number%len(readers)].send(ctx, message, listedOverGRPC(len(clients[services[number]])))
	}
	limit := time.Now().Add(s.timeout)
	err = s.each(ctx, len(services), func(_, number int) error {
		return retry(ctx, limit, func() error {
			_, err := query(ctx, number)
			return err
		})
	})
	if err != nil {
		return Operation{}, err
	}
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		return query(ctx, anyOf(a, len(services)))
	}}, s.checkWhenIdle(readers)
}

// publishNacosBench lets the clients publish random configurations in turns.
func (s *Session) publishNacosBench(ctx context.Context) (Operation, error) {
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		c := s.config(configs, anyOf(a, s.population.Services))
		traffic, err := s.call(ctx, s.grpc[inTurn(a, len(s.grpc))], publication(c, s.content(a.Ordinal+1)))
		return traffic, s.countHistory(err)
	}}, s.prepareConfigs(ctx, configs, s.publishOverGRPC(configs))
}

func (s *Session) healthCheck() (*requests, error) {
	return s.payloads(1, func(int) any { return wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)} })
}
