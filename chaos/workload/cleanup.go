package workload

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire"
)

// lifetime says what happens to data that the workload does not remove.
type lifetime bool

const stays, expires lifetime = true, false

// cleanup removes a piece of data.
type cleanup struct {
	request variants
	life    lifetime
	// logged are the entries of the request in the undo log.
	logged []func(undo.Send)
}

// removeAtEnd is called before the data is made. The undo log gets the variants that the server may have when a later run finds
// that this one was killed.
func (w *Workload) removeAtEnd(request variants, life lifetime) {
	c := cleanup{request: request, life: life}
	if log := w.Nodes[0].Undo; life == stays && log != nil {
		if w.has(fixtures.HTTPv3) && !w.has(fixtures.HTTPv3Admin) { // it would stay in the log, for lack of a login
			request = request[:1]
		}
		for _, r := range request {
			entry, _ := log.Add(undo.Change{Description: "delete data whose name begins with " + w.prefix, Undo: r}) // without a file, the log still works in this run
			c.logged = append(c.logged, entry)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.cleanups = append(w.cleanups, c)
}

// done removes the cleanup from the undo log.
func (c cleanup) done() {
	for _, entry := range c.logged {
		entry(func(wire.HTTPRequest) wire.HTTPExchange { return wire.HTTPExchange{Status: http.StatusOK} })
	}
}

// cancelRemovals takes back the last calls of removeAtEnd, for data that was not made. No provider or writer runs yet.
func (w *Workload) cancelRemovals(count int) {
	kept := len(w.cleanups) - count
	for _, c := range w.cleanups[kept:] {
		c.done()
	}
	w.cleanups = w.cleanups[:kept]
}

// cleanupTime is how long cleanUp goes on without a success.
const cleanupTime = 10 * time.Second

// cleanUp removes the data, the newest first. It repeats what fails: a service is only deleted once its node has learned that the
// instances are gone.
func (w *Workload) cleanUp() {
	left, node, progress := w.cleanups, 0, time.Now()
	slices.Reverse(left)
	for len(left) > 0 && time.Since(progress) < cleanupTime {
		left = slices.DeleteFunc(left, func(c cleanup) bool {
			if time.Since(progress) >= cleanupTime {
				return false
			}
			a := w.node(node).send(context.Background(), durableTime, c.request)
			if a.outcome != history.OK && !a.isUnknown() {
				node++
				return a.outcome == history.Refused || c.life == expires && time.Since(progress) > requestTime
			}
			c.done()
			progress = time.Now()
			return true
		})
		time.Sleep(retryDelay)
	}
}
