package operation

import (
	"context"
	"fmt"
	"math"
	"strconv"
	"sync"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
)

// subscribers notes which changes each client has seen. Keys are addresses of instances and ids of configurations.
type subscribers struct {
	mu       sync.Mutex
	subjects map[string]*subject
}

// subject is an instance or a configuration.
type subject struct {
	subscribers int
	sending     turns         // a change that overtook an earlier one would be overwritten, and look like a lost push
	newest      int64         // number of the last change
	seen        map[int]int64 // the last change that each client knows
	pending     map[int64]*delivery
}

// delivery is a change on its way to the subscribers.
type delivery struct {
	missing int
	done    chan struct{}
}

// add adds a subject with its number of subscribers.
func (s *subscribers) add(key string, subscribers int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.subjects[key] = &subject{subscribers: subscribers, sending: newTurns(), seen: map[int]int64{}, pending: map[int64]*delivery{}}
}

// deliver calls send with the number of the next change, and waits until all subscribers know that change or a later one.
func (s *subscribers) deliver(ctx context.Context, key string, send func(change int64) error) error {
	s.mu.Lock()
	of := s.subjects[key]
	s.mu.Unlock()
	if err := of.sending.take(ctx); err != nil {
		return client.ErrTimeout
	}
	s.mu.Lock()
	of.newest++
	change := of.newest
	d := &delivery{missing: of.subscribers, done: make(chan struct{})}
	of.pending[change] = d
	s.mu.Unlock()

	err := send(change)
	of.sending.end()
	if err == nil {
		select {
		case <-d.done:
		case <-ctx.Done():
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	delete(of.pending, change)
	if err == nil && d.missing > 0 {
		return fmt.Errorf("%d subscribers were not told of a change in time", d.missing)
	}
	return err
}

// told notes that a client knows all changes up to a number.
func (s *subscribers) told(key string, subscriber int, change int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	of := s.subjects[key]
	if of == nil {
		return
	}
	before := of.seen[subscriber]
	change = min(change, of.newest)
	for number, d := range of.pending {
		if before < number && number <= change {
			if d.missing--; d.missing == 0 {
				close(d.done)
			}
		}
	}
	of.seen[subscriber] = max(before, change)
}

// received reads a push on a connection.
func (s *subscribers) received(connection int, m wire.StreamMessage) {
	switch m.Type {
	case "ConfigChangeNotifyRequest": // it does not say which change it is about
		var push wire.ConfigChangeNotifyRequest
		if wire.Unmarshal([]byte(m.Body), &push) == nil && push.DataID != nil {
			s.told(string(*push.DataID), connection, math.MaxInt64)
		}
	case "NotifySubscriberRequest":
		var push wire.NotifySubscriberRequest
		if wire.Unmarshal([]byte(m.Body), &push) != nil || push.ServiceInfo == nil {
			return
		}
		for _, host := range push.ServiceInfo.Hosts {
			if change, err := strconv.ParseInt(string(host.Metadata[changeKey]), 10, 64); err == nil && host.IP != nil {
				s.told(string(*host.IP), connection, change)
			}
		}
	}
}
