package refclient

import (
	"context"
	"errors"
	"maps"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// redoInterval is the pause before a request that has failed is sent again.
const redoInterval = javaclient.RedoInterval

// intent is the last request of the application about one thing that belongs to a connection: the instances of a service, a
// subscription, or a fuzzy watch.
type intent struct {
	request api.Request
	// withdraws is true if the request removes the thing. The intent then ends when the server has confirmed it.
	withdraws bool
	// once is true for defects: the request is not repeated on a new connection.
	once bool
	// onAnswer gets each successful answer. It may be nil.
	onAnswer func(api.Answer)

	// doneOn is the connection on which the server has confirmed the request.
	doneOn *connection
}

// redo sends each intent until the server has confirmed it on the current connection.
type redo struct {
	link *link
	// connected is raised for each new connection.
	connected signal
	// sending has an element while a request is on its way, so that an old intent cannot overtake a new one. It guards intent.doneOn.
	sending chan struct{}

	mu      sync.Mutex
	intents map[string]*intent
}

func newRedo(l *link) *redo {
	return &redo{link: l, connected: newSignal(), sending: make(chan struct{}, 1), intents: map[string]*intent{}}
}

// declare replaces the intent with a key, and sends it. If that fails, run sends it later.
func (r *redo) declare(key string, in *intent) error {
	r.mu.Lock()
	old := r.intents[key]
	r.intents[key] = in
	r.mu.Unlock()

	err := r.send(key, in)
	if old != nil && r.link.defects.keepsOldIntent(in, err) {
		r.mu.Lock()
		r.intents[key] = old
		r.mu.Unlock()
	}
	return err
}

func (r *redo) all() map[string]*intent {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.intents)
}

// run repeats the intents until the client is closed.
func (r *redo) run() {
	interval := redoInterval
	if r.link.defects.RedoesWithoutPause {
		interval = busyPause
	}
	for r.connected.wait(r.link.ctx, interval) {
		for key, in := range r.all() {
			if r.link.current.Load() != nil {
				_ = r.send(key, in) // the next round repeats what has failed
			}
		}
	}
}

// send sends an intent, unless it is confirmed already or has been replaced.
func (r *redo) send(key string, in *intent) error {
	ctx, cancel := context.WithTimeout(r.link.ctx, requestTimeout)
	defer cancel()
	conn, err := r.link.await(ctx)
	if err != nil {
		return err
	}
	select {
	case r.sending <- struct{}{}:
		defer func() { <-r.sending }()
	case <-ctx.Done():
		return errors.New("an earlier request has no answer yet")
	}
	isRedo := in.doneOn != nil
	skipsRedo := in.once || (r.link.defects.DoesNotRedoAfterSilence && r.link.wasSilent.Load())
	if r.all()[key] != in || in.doneOn == conn || (isRedo && skipsRedo) {
		return nil
	}

	request := in.request
	if isRedo && r.link.defects.RedoesWithoutMetadata {
		request = withoutMetadata(request)
	}
	answer, err := r.link.sendOn(ctx, conn, request)
	if err != nil {
		if isRedo && r.link.defects.abandonsRedo(answer) {
			in.doneOn = conn
		}
		return err
	}
	in.doneOn = conn
	if in.onAnswer != nil {
		in.onAnswer(answer)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if in.withdraws && r.intents[key] == in {
		delete(r.intents, key)
	}
	return nil
}
