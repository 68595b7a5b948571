package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// slowGroup is the group of scenarios of three minutes.
const slowGroup = "expire-180s"

// expirySeen is how long a scenario must watch to see whether the server removes a silent client.
const expirySeen = 188 * time.Second

func expiry(id, description, metadata string, renew bool, check suites.Check) scenario {
	return scenario{
		ID:          id,
		Description: description,
		APIs:        []*api.Version{api.V1, api.V3},
		Group:       slowGroup,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("expiry"))
			s.Register("register", i.With("metadata", metadata))
			s.Parallel(
				func() {
					start := s.Now()
					watch(s, i.Service, 3*time.Second, expirySeen-15*time.Second)
					watch(s, i.Service, time.Second, expirySeen-s.Now().Sub(start))
				},
				func() {
					if renew {
						s.Repeat(5*time.Second, expirySeen, func() { s.Beat("beat", i) })
					}
				},
			)
		},
		Checks: []suites.Check{check},
	}
}

func silentClient() scenario {
	s := expiry("heartbeat.expiry", "An instance whose delete timeout is 10 min registers and then sends nothing.",
		timeouts("", "", "600000"), false,
		expect("silent-client-expires", match.Disappear().Since("register").In("list")))
	s.APIs = suites.HTTP
	return s
}

func exemptClient() scenario {
	return expiry("heartbeat.expiry.exempt", "An instance that is exempt from the beat check registers and then sends nothing.",
		exemption, false,
		expect("silent-client-expires.exempt-*", match.Disappear().Since("register").In("list")))
}

func renewedClient() scenario {
	return expiry("heartbeat.expiry.renewed", "An instance registers and beats every 5 s, for more than three minutes.",
		"", true,
		expect("beats-keep-client", match.StayHealthy().Since("register").In("list")))
}
