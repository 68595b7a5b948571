package operation

import (
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Nacos 2 and 3 remove the instances of an address after three minutes without a request, whatever their metadata says. Two periods and
// a round must take less time than that.
const keepAlivePeriod, keepAliveRound = 70 * time.Second, 30 * time.Second

// keepAlive sends heartbeats for the instances over HTTP beside the load, until the session is closed. It sends none after a period in
// which the load has sent one for each.
func (s *Session) keepAlive() {
	sender := s.extraHTTP(0)
	s.connections.Go(func() {
		for next := time.Now(); s.open.Err() == nil; {
			next = next.Add(keepAlivePeriod)
			poll.Sleep(s.open, time.Until(next))
			if s.beats.Swap(0) < int64(s.size()) {
				s.beatAll(sender)
			}
		}
	})
}

// beatAll sends one heartbeat for each instance, spread over a round.
func (s *Session) beatAll(sender *client.HTTP) {
	due := time.Now()
	pause := keepAliveRound / time.Duration(s.size())
	for number := 0; number < s.size() && s.open.Err() == nil; number++ {
		_, _ = s.askHTTP(s.open, sender, s.api.Beat(s.instance("http", number))) // the load notices an instance that is gone
		due = due.Add(pause)
		poll.Sleep(s.open, time.Until(due))
	}
}
