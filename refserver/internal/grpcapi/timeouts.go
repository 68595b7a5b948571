package grpcapi

import (
	"container/list"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// responseTimeouts end requests that are not answered in time. Requests with the same timeout expire in the order in which they
// were sent, so they need only one queue and one clock task.
type responseTimeouts struct {
	clock *clock.Clock

	mu     sync.Mutex
	queues map[time.Duration]*queue
}

// queue has the pending requests with one timeout, oldest first.
type queue struct {
	list.List
	scheduled bool // a clock task will call expire
}

func newResponseTimeouts(c *clock.Clock) *responseTimeouts {
	return &responseTimeouts{clock: c, queues: map[time.Duration]*queue{}}
}

// set makes a request expire after a timeout.
func (d *responseTimeouts) set(q *pendingRequest, timeout time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	in := d.queues[timeout]
	if in == nil {
		in = &queue{}
		d.queues[timeout] = in
	}
	q.due = d.clock.Now().Add(timeout)
	q.in = in
	q.place = in.PushBack(q)
	if !in.scheduled {
		in.scheduled = true
		d.clock.After(timeout, func() { d.expire(in) })
	}
}

// drop cancels the timeout of a request.
func (d *responseTimeouts) drop(q *pendingRequest) {
	d.mu.Lock()
	defer d.mu.Unlock()
	q.in.Remove(q.place)
}

// expire ends the requests of a queue that are due, and schedules itself for the next.
func (d *responseTimeouts) expire(in *queue) {
	d.mu.Lock()
	now := d.clock.Now()
	var late []*pendingRequest
	in.scheduled = false
	for first := in.Front(); first != nil; first = in.Front() {
		q := first.Value.(*pendingRequest)
		if q.due.After(now) {
			in.scheduled = true
			d.clock.After(q.due.Sub(now), func() { d.expire(in) })
			break
		}
		in.Remove(first)
		late = append(late, q)
	}
	d.mu.Unlock()
	for _, q := range late {
		q.connection.take(q.id)
		q.done(errResponseTimeout)
	}
}
