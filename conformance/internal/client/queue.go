package client

import (
	"context"
	"sync"
)

// queue names a kind of request that is expensive for a server.
type queue struct {
	name   string
	places int
}

var (
	passwords   = queue{"passwords", 1}    // each takes a tenth of a second of CPU time
	firstWrites = queue{"first writes", 2} // of configurations; a cold database takes seconds for each
)

type queuesKey struct{}

// WithQueues returns the context for the scenarios of a run, in which they take turns with expensive requests. So a slow server
// gets them more slowly, and does not fall behind with the requests whose times are measured.
func WithQueues(ctx context.Context) context.Context {
	return context.WithValue(ctx, queuesKey{}, &sync.Map{})
}

// AwaitTurn waits for one of the places that the scenarios of a server share for a kind of request, and returns the function that ends
// the turn. Turns are short, because requests have time limits and end with the run.
func AwaitTurn(ctx context.Context, kind any, places int) (end func()) {
	queues, hasQueues := ctx.Value(queuesKey{}).(*sync.Map)
	if !hasQueues {
		return func() {}
	}

	found, _ := queues.LoadOrStore(kind, make(chan struct{}, places))
	taken := found.(chan struct{})
	taken <- struct{}{}
	return func() { <-taken }
}

func (s *Session) awaitTurn(q queue) (end func()) { return AwaitTurn(s.ctx, q, q.places) }
