package heartbeat

import (
	"encoding/json"
	"maps"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// pace is how often scenarios of half a minute read: the windows that they test are 5 s wide.
	pace = 500 * time.Millisecond
	// fine is how often scenarios read that wait for the effect of a request.
	fine = 100 * time.Millisecond
	// lastRead is the time of the last read that counts for a window of 40 s: the next one would be answered after its end.
	lastRead = 40*time.Second - pace
)

// watch reads the list of instances at the pace, for d.
func watch(s *client.Session, service api.Service, pace, d time.Duration) {
	s.WatchEvery(pace, d, func() bool { s.SampleList(service); return false })
}

// interval is a time of a watch, counted from its start.
type interval struct{ from, until time.Duration }

// pollDensely reads the list for d at the usual pace, and at the fine pace in the given intervals, which must be in order.
func pollDensely(s *client.Session, service api.Service, d time.Duration, intervals ...interval) {
	start := s.Now()
	for _, dense := range append(intervals, interval{d, d}) {
		watch(s, service, pace, dense.from-s.Now().Sub(start)-pace)
		s.SleepUntil(start, dense.from)
		if dense.until > dense.from {
			watch(s, service, fine, dense.until-s.Now().Sub(start))
		}
	}
}

// withHealthyPeer runs a part of the scenario, which lasts d, while another instance of the service beats. Without a healthy
// instance, the protection of the server could show all instances as healthy.
func withHealthyPeer(s *client.Session, service api.Service, d time.Duration, part func()) {
	companion := s.NewInstanceAs("companion", service)
	s.Register("register-companion", companion)
	s.Parallel(part, func() {
		s.Repeat(5*time.Second, d, func() { s.Beat("beat-companion", companion) })
	})
}

// unhealthyWait is how long a scenario waits until silent instances are unhealthy. It ends well before they are removed.
const unhealthyWait = 27 * time.Second

// untilUnhealthy reads the list until it shows all the instances as unhealthy, while another instance beats. Otherwise the
// scenario is untestable. Instances that register as unhealthy are unhealthy at once; on a server that ignores this, they
// become so because they are silent.
func untilUnhealthy(s *client.Session, instances ...api.Instance) {
	companion := s.NewInstanceAs("companion", instances[0].Service)
	s.Register("register-companion", companion)
	var answer api.Answer
	all, beaten := false, time.Time{}
	s.WatchEvery(pace, unhealthyWait, func() bool {
		if s.Now().Sub(beaten) >= 5*time.Second {
			beaten = s.Now()
			s.Beat("beat-companion", companion)
		}
		answer = s.SampleList(instances[0].Service)
		all = true
		for _, i := range instances {
			all = all && answer.State(i.Address()) == api.Unhealthy
		}
		return all
	})
	s.Require(all, "unhealthy instances are needed: %s after their registration the list shows %s", unhealthyWait, answer.Body)
}

// untilUnhealthyIn is untilUnhealthy for one address in several services.
func untilUnhealthyIn(s *client.Session, i api.Instance, services ...api.Service) {
	var parts []func()
	for _, service := range services {
		in := i
		in.Service = service
		parts = append(parts, func() { untilUnhealthy(s, in) })
	}
	s.Parallel(parts...)
}

// timeouts returns metadata with the three reserved keys, in milliseconds; empty ones are left out.
func timeouts(interval, timeout, deleteTimeout string) string {
	metadata := map[string]string{
		"preserved.heart.beat.interval": interval, "preserved.heart.beat.timeout": timeout, "preserved.ip.delete.timeout": deleteTimeout,
	}
	maps.DeleteFunc(metadata, func(_, value string) bool { return value == "" })

	text, _ := json.Marshal(metadata) // strings always encode
	return string(text)
}
