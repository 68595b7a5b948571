package traffic

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// StalledClients is the number of subscribers that stop reading and stay connected.
	StalledClients = 20
	// A push has about 130 kB. Newer releases allow 1,024 characters of metadata for an instance.
	stallInstances = 100
	stallMetadata  = 800
)

// Stall has a large service with subscribers that stay connected, but do not read their pushes.
type Stall struct {
	// reader is a healthy subscriber, which shows when the server has pushed a change.
	reader  *connection
	changed item
	changes int

	http      *connection
	instances []item
	stop      context.CancelFunc
}

// sendUnread makes subscribers disconnect while the server has pushes that they have not read.
func (c *Client) sendUnread(ctx context.Context, pushes int) error {
	const pushesForEach = 5 // more than fit into the window of flow control

	s, err := c.Stall(ctx, (pushes+pushesForEach-1)/pushesForEach)
	if err == nil {
		err = s.Push(ctx, min(pushes, pushesForEach))
	}

	s.Close(ctx)
	return err
}

// Stall creates the service and a number of subscribers that do not read. The caller must call Close, also after an error.
func (c *Client) Stall(ctx context.Context, subscribers int) (s *Stall, err error) {
	open, stop := context.WithCancel(c.open)
	s = &Stall{stop: stop, instances: c.newItems(Kind{over: overHTTP, row: &row{}}, stallInstances)}
	if c.target.GRPC == "" || c.target.HTTP == "" {
		return s, errors.New("it needs ports for gRPC and HTTP")
	}

	if err := c.undoLater(c.deletionsOf(s.instances, once(deleteService), deregisterLarge)); err != nil {
		return s, err
	}
	if s.http, err = c.connect(ctx, s.instances[0]); err != nil {
		return s, err
	}
	if err := s.http.sendAll(ctx, s.instances, sending(registerLarge)...); err != nil {
		return s, err
	}

	s.changed = s.instances[0]
	s.changed.api = api.GRPC
	return s, each(ctx, 1+subscribers, func(n int) error {
		conn, err := c.connect(ctx, s.changed)
		if err != nil {
			return err
		}

		if n == 0 {
			s.reader = conn
		} else {
			conn.stopReading()
		}
		c.background.Go(func() { conn.keepOpen(open) })
		return conn.send(ctx, subscribe(true)(s.changed), false)
	})
}

// Push changes the service several times. It waits for each push, because Nacos merges the changes of half a second.
func (s *Stall) Push(ctx context.Context, changes int) error {
	for range changes {
		s.changes++
		instance := s.changed.address().With("metadata", fmt.Sprintf(`{"change":"%d"}`, s.changes))
		instance.IP = "127.0.0.1"

		s.reader.pushes.Store(0)
		if err := s.reader.send(ctx, api.GRPC.Register(instance), false); err != nil {
			return err
		}
		if err := s.reader.awaitPushes(ctx, 1); err != nil {
			return err
		}
	}
	return nil
}

// Close disconnects the subscribers, and deregisters the instances.
func (s *Stall) Close(ctx context.Context) {
	s.stop()
	if s.http != nil {
		_ = s.http.sendAll(ctx, s.instances, sending(deregisterLarge)...) // otherwise they expire
		s.http.close()
	}
}

func registerLarge(i item) api.Request {
	const format = `{"preserved.heart.beat.timeout":"180000","preserved.ip.delete.timeout":"180000","data":%q}`
	return i.api.Register(inFirstService(i).With("metadata", fmt.Sprintf(format, strings.Repeat("0", stallMetadata))))
}

func deregisterLarge(i item) api.Request { return i.api.Deregister(inFirstService(i)) }

func inFirstService(i item) api.Instance {
	instance := i.address()
	instance.Service = i.withIndex(0).service()
	return instance
}
