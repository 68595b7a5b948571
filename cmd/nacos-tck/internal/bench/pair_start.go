package bench

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

// starts has the times that the two servers of a pair have needed until they were ready.
type starts struct {
	times [2][]time.Duration
	// stop ends the servers of the test. again starts and stops another server of one side.
	stop  func() error
	again func(ctx context.Context, side int) (time.Duration, error)
}

func newStarts(servers [2]*target.Servers, first [2]time.Duration) *starts {
	s := &starts{times: [2][]time.Duration{{first[0]}, {first[1]}}}
	s.stop = func() error { return errors.Join(servers[1].Close(), servers[0].Close()) }

	s.again = func(ctx context.Context, side int) (time.Duration, error) {
		began := time.Now()
		another, err := servers[side].OpenAnother(ctx, fmt.Sprintf("start-%d", len(s.times[side])+1))
		if err != nil {
			return 0, err
		}

		took := time.Since(began)
		return took, another.Close()
	}
	return s
}

// addTo returns a comparison with the time until the servers are ready. If the new server seems slower, it ends both servers, because
// the commands of a user can share ports and files. Then it repeats the starts. Its error is that of ending the servers.
func (s *starts) addTo(ctx context.Context, c compare.Comparison, rules compare.Rules, notify func(string)) (compare.Comparison, error) {
	level := rules.Start(s.times[0], s.times[1])
	if !level.Exceeds() {
		return c.WithLevel(level), nil
	}

	notify("the new server has started more slowly, so both servers start again")
	errStop := s.stop()
	err := s.repeat(ctx, rules)
	if err == nil {
		return c.WithLevel(rules.Start(s.times[0], s.times[1])), errStop
	}

	reason, _, _ := strings.Cut(err.Error(), "\n")
	level.Limit = 0
	c = c.WithLevel(level)

	if hasOnlyOldStarted := len(s.times[0]) > len(s.times[1]); hasOnlyOldStarted {
		return c.WithDoubts("the new server has started more slowly, and a further start has failed: " + reason), errStop
	}
	return c.WithNotes("not compared: the time until the server is ready: a further start has failed: " + reason), errStop
}

func (s *starts) repeat(ctx context.Context, rules compare.Rules) error {
	for len(s.times[1]) < compare.StartsToConfirm && rules.Start(s.times[0], s.times[1]).Exceeds() {
		for side := range s.times {
			took, err := s.again(ctx, side)
			if err != nil {
				return err
			}
			s.times[side] = append(s.times[side], took)
		}
	}
	return nil
}
