package operation

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

var errNoClientsToMove = errors.New("expected clients at the node that is killed: leave out oneNode, and the operations that boot a node")

// nodeOfConnection returns the node at which a client opens its connection. During a failover it is not the last one.
func (s *Session) nodeOfConnection(number int) *fixtures.Target {
	last := len(s.nodes) - 1
	if s.failedOver.Load() && number%len(s.nodes) == last {
		return s.nodes[number/len(s.nodes)%last]
	}
	return s.node(number)
}

// failoverGRPC kills the last node. It takes until the clients of that node have restored their instances and subscriptions at the
// others, and all lists there are complete. Bringing the node and its clients back is not measured.
func (s *Session) failoverGRPC(ctx context.Context) (Operation, error) {
	last := len(s.target.Nodes) - 1
	switch {
	case s.cluster == nil || last < 2:
		return Operation{}, ErrNoCluster
	case s.population.OneNode:
		return Operation{}, errNoClientsToMove
	}
	var moving []*connection
	for number := last; number < len(s.grpc); number += len(s.nodes) {
		moving = append(moving, s.grpc[number])
	}
	query, err := s.queryGRPC(ctx)
	if err != nil {
		return Operation{}, err
	}
	return Operation{Send: func(ctx context.Context, _ int, _ plan.Arrival) (load.Traffic, error) {
		began := time.Now()
		if err := s.boots.take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer s.boots.end()
		if err := s.failBack(ctx, last, moving, query); err != nil {
			return load.Traffic{}, err
		}
		traffic := load.Traffic{Preparation: time.Since(began)}
		s.failedOver.Store(true)
		err := s.awaitRestored(ctx, moving, func() error { return s.cluster.RestartEmpty(ctx, last) })
		return traffic, s.awaitAnswers(ctx, query, err)
	}}, s.subscribeEach(ctx)
}

// failBack returns the clients to a node that was killed, as soon as it answers.
func (s *Session) failBack(ctx context.Context, node int, moved []*connection, query Operation) error {
	if !s.failedOver.Load() {
		return nil
	}
	c, err := s.awaitNode(ctx, node)
	if err != nil {
		return err
	}
	c.current.Close()
	s.failedOver.Store(false)
	if err := s.awaitAnswers(ctx, query, s.reconnect(ctx, moved)); err != nil {
		return fmt.Errorf("return to the node that was killed: %w", err)
	}
	return nil
}
