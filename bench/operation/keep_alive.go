package operation

import "time"

// Nacos 2 and 3 remove the instances of an address after three minutes without a request, whatever their metadata says. Two periods and
// a round must take less time than that.
const keepAlivePeriod, keepAliveRound = 70 * time.Second, 30 * time.Second

// keepAlive sends heartbeats for the instances over HTTP beside the load, until the session is closed. It sends none after a period in
// which the load has sent one for each.
func (s *Session) keepAlive() {
	sender, ticker := s.extraHTTP(0), time.NewTicker(keepAlivePeriod)
	pause := keepAliveRound / time.Duration(max(1, s.size()))
	s.connections.Go(func() {
		defer ticker.Stop()
		for s.await(ticker.C) {
			if s.beats.Swap(0) >= int64(s.size()) {
				continue
			}
			start := time.Now()
			for number := 0; number < s.size() && s.await(time.After(time.Until(start.Add(time.Duration(number)*pause)))); number++ {
				_, _ = s.askHTTP(s.open, sender, s.api.Beat(s.instance("http", number))) // the load notices an instance that is gone
			}
		}
	})
}

// await returns false if the session is closed first.
func (s *Session) await(moment <-chan time.Time) bool {
	select {
	case <-moment:
		return true
	case <-s.open.Done():
		return false
	}
}
