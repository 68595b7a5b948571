package operation

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Cluster is a source whose nodes the tool has started.
type Cluster interface {
	// RestartEmpty kills a node and starts it without its data. It does not wait until the node answers.
	RestartEmpty(ctx context.Context, node int) error
}

// ErrNoCluster means that an operation has no node that it may kill.
var ErrNoCluster = errors.New("expected a cluster of at least 3 nodes that nacos-tck has started, because one of them is killed")

// KillsNode reports whether an operation needs a Cluster.
func KillsNode(name string) bool { return BootsNode(name) || name == "failover/grpc" }

// BootsNode reports whether an operation measures the start of a node, which must have no clients.
func BootsNode(name string) bool { return name == "boot/grpc" || name == "boot-and-sync/grpc" }

// bootGRPC takes until the node answers a query, with whatever instances.
func (s *Session) bootGRPC(ctx context.Context) (Operation, error) {
	return s.boot(ctx, func(context.Context, route) error { return nil })
}

// bootAndSyncGRPC takes until each service and configuration has been read from the node.
func (s *Session) bootAndSyncGRPC(ctx context.Context) (Operation, error) {
	return s.boot(ctx, func(ctx context.Context, node route) error {
		query, err := s.queryFrom(node)
		if err := s.awaitAnswers(ctx, query, err); err != nil {
			return fmt.Errorf("a new node did not get all instances: %w", err)
		}
		read, err := s.readFrom(node)
		if err := s.awaitAnswers(ctx, read, err); err != nil {
			return fmt.Errorf("a new node did not get all configurations: %w", err)
		}
		return nil
	})
}

// boot returns an operation that replaces the last node, and calls then as soon as that answers.
func (s *Session) boot(ctx context.Context, then func(context.Context, route) error) (Operation, error) {
	last := len(s.target.Nodes) - 1
	if s.cluster == nil || last < 2 {
		return Operation{}, ErrNoCluster
	}
	return Operation{Send: func(ctx context.Context, _ int, _ plan.Arrival) (load.Traffic, error) {
		if err := s.boots.take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer s.boots.end()
		if err := s.cluster.RestartEmpty(ctx, last); err != nil {
			return load.Traffic{}, err
		}
		c, err := s.awaitNode(ctx, last)
		if err != nil {
			return load.Traffic{}, err
		}
		defer c.current.Close()
		return load.Traffic{}, then(ctx, func(plan.Arrival, int) *connection { return c })
	}}, s.prepareConfigs(ctx, configs, s.publishOverGRPC(configs))
}

// awaitNode is tryNode for a node that is starting.
func (s *Session) awaitNode(ctx context.Context, node int) (c *connection, err error) {
	err = retry(ctx, time.Now().Add(s.timeout), func() (err error) {
		c, err = s.tryNode(ctx, node)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("a new node did not answer in time: %w", err)
	}
	return c, nil
}

// tryNode returns a connection on which a node has answered a query.
func (s *Session) tryNode(ctx context.Context, node int) (*connection, error) {
	const timeout = 5 * time.Second // a node that is starting may never answer on this connection
	conn, err := client.DialGRPC(ctx, s.target.Nodes[node].GRPCOptions(), timeout)
	if err != nil {
		return nil, err
	}
	c := &connection{current: conn}
	if _, err := s.call(ctx, c, api.GRPC.ListInstances(s.service("grpc", 0)).Payload); err != nil {
		conn.Close()
		return nil, err
	}
	return c, nil
}
