package client

import (
	"context"
	"sync"
	"time"
)

// Turns limits how many requests of some kind a server gets at once. Turns are short, because requests have time limits and end
// with the run.
type Turns struct {
	mu   sync.Mutex
	free int
	// waiting has the requests that wait for a turn, and newcomers the work that waits until no request does.
	waiting, newcomers []chan struct{}
}

// NewTurns returns the turns for a number of requests at once.
func NewTurns(most int) *Turns { return &Turns{free: most} }

// Take waits for a turn, and returns the function that ends it.
func (t *Turns) Take() (end func()) {
	t.takeIn(&t.waiting)
	return t.end
}

// firstRequestTime lets the work that has just begun queue its first request. Otherwise all newcomers would find room at once.
const firstRequestTime = time.Millisecond

// AwaitRoom waits until a turn is free that no request wants. Work that begins only then does not delay the work under way. So on a
// slow server, fewer sequences of requests run at once, and each of them still ends before its data expires.
func (t *Turns) AwaitRoom() {
	t.takeIn(&t.newcomers)
	time.Sleep(firstRequestTime)
	t.end()
}

func (t *Turns) takeIn(queue *[]chan struct{}) {
	t.mu.Lock()
	if t.free > 0 {
		t.free--
		t.mu.Unlock()
		return
	}

	granted := make(chan struct{})
	*queue = append(*queue, granted)
	t.mu.Unlock()
	<-granted
}

func (t *Turns) end() {
	t.mu.Lock()
	defer t.mu.Unlock()

	for _, queue := range []*[]chan struct{}{&t.waiting, &t.newcomers} {
		if len(*queue) > 0 {
			close((*queue)[0])
			*queue = (*queue)[1:]
			return
		}
	}
	t.free++
}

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

// SharedTurns returns the turns that the scenarios of a server share for a kind of request.
func SharedTurns(ctx context.Context, kind any, most int) *Turns {
	queues, hasQueues := ctx.Value(queuesKey{}).(*sync.Map)
	if !hasQueues {
		return NewTurns(most)
	}

	turns, _ := queues.LoadOrStore(kind, NewTurns(most))
	return turns.(*Turns)
}

func (s *Session) awaitTurn(q queue) (end func()) { return SharedTurns(s.ctx, q, q.places).Take() }
