package client

import "context"

// queue names a kind of request that is expensive for a server.
type queue int

const (
	passwords   queue = iota // each takes a tenth of a second of CPU time
	firstWrites              // of configurations; a cold database takes seconds for each
)

// WithQueues returns the context for the scenarios of a run, in which they take turns with expensive requests. So a slow server
// gets them more slowly, and does not fall behind with the requests whose times are measured.
func WithQueues(ctx context.Context) context.Context {
	ctx = context.WithValue(ctx, passwords, make(chan struct{}, 1))
	return context.WithValue(ctx, firstWrites, make(chan struct{}, 2))
}

// awaitTurn returns the function that ends the turn. Turns are short, because requests have time limits and end with the run.
func (s *Session) awaitTurn(q queue) (end func()) {
	places, has := s.ctx.Value(q).(chan struct{})
	if !has {
		return func() {}
	}
	places <- struct{}{}
	return func() { <-places }
}
