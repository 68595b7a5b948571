package workload

import (
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func (a answer) asAPI() api.Answer { return api.Answer{Status: a.Status, Body: a.Body, Err: a.Err} }

// refusesRequest reports whether a node has refused a request for what it is, and not for the state of its data or of its cluster.
func (a answer) refusesRequest() bool { return isFinal(a.Status) && undo.RefusesRequest(a.asAPI()) }

// constantRefusal ends a wait of the set-up. The nodes have been ready before it, so they will not get over such a refusal.
type constantRefusal struct {
	status, inARow int
}

func (c *constantRefusal) note(a answer) {
	switch {
	case !a.refusesRequest():
		c.inARow = 0
	case a.Status == c.status:
		c.inARow++
	default:
		c.inARow = 1
	}
	c.status = a.Status
}

func (c *constantRefusal) isConstant() bool {
	const enough = 4
	return c.inARow >= enough
}
