package send

import (
	"context"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/testcase"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestOnlyAHangingRouteOfAStartedServerNeedsNoTurn(t *testing.T) {
	route := &description.Route{}
	timeout := Failed(context.DeadlineExceeded)
	answered := Response{Answer: api.Answer{Status: 200}}

	for name, c := range map[string]struct {
		isStarted, isHanging bool
		answers              []Response
		turns                int
	}{
		"the route hangs":          {true, true, []Response{timeout}, 0},
		"it has recovered":         {true, true, []Response{timeout, answered}, 1},
		"the whole server is slow": {true, false, []Response{timeout}, 1},
		"the server stays":         {false, true, []Response{timeout}, 1},
	} {
		r := NewRun(nil, &testcase.Deployment{IsStarted: c.isStarted}, nil, nil)
		for _, answer := range c.answers {
			r.noteHanging(route, c.isHanging, answer)
		}

		r.takeTurnFor(route)
		if len(r.turns) != c.turns {
			t.Errorf("%s: expected %d turns, found %d", name, c.turns, len(r.turns))
		}
	}
}
