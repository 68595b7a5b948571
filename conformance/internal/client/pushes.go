package client

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Pushes returns the lists of instances that the server has pushed to the connection so far, the oldest first.
func (c *Connection) Pushes() []api.Answer {
	c.mu.Lock()
	defer c.mu.Unlock()
	var pushes []api.Answer
	for _, m := range c.received {
		if pushName(m) == "push" {
			pushes = append(pushes, api.Answer{Type: m.Type, Body: m.Body})
		}
	}
	return pushes
}

// Pushes returns the datagrams that the port has received so far, the oldest first.
func (r *Receiver) Pushes() []api.Answer { return r.pushes.all() }

// Pushes returns the lists of instances that the client library has given to the application so far, the oldest first.
func (a *Application) Pushes() []api.Answer { return a.pushes.all() }

// pushLog keeps pushes, which arrive while the scenario runs.
type pushLog struct {
	mu     sync.Mutex
	pushes []api.Answer
}

func (l *pushLog) add(push api.Answer) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pushes = append(l.pushes, push)
}

func (l *pushLog) all() []api.Answer {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.pushes)
}
