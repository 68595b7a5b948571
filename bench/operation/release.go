package operation

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// releasing is the kind of the services whose instances are replaced one after the other.
const releasing = "releasing"

// release is the rolling release of a service. One of its instances is always away.
type release struct {
	steps turns
	away  int // number of the instance that does not run
	state atomic.Pointer[released]
}

// released is the state after a step. It is nil during a step, and after one that failed.
type released struct {
	away string // address of the instance that does not run
	at   time.Time
}

// notice is how long an instance still runs after its deregistration, and how long a new one may be missing from lists.
const notice = time.Second

var errNoRelease = errors.New("expected at least 2 instances in each service, so that one is left during a release")

// prepareReleases registers all instances but the first of each service.
func (s *Session) prepareReleases(ctx context.Context) error {
	if s.releases != nil {
		return nil
	}
	if s.population.Instances < 2 {
		return errNoRelease
	}
	err := s.deleteServicesLater(releasing)
	if err != nil {
		return err
	}
	s.arrivals, err = s.payloads(s.size(), func(number int) any { return api.GRPC.Register(s.instance(releasing, number)).Payload })
	if err != nil {
		return err
	}
	s.releases = make([]release, s.population.Services)
	first := len(s.releases)
	err = s.create(ctx, s.size()-first, func(_, number int) error {
		owner := s.owner(plan.Arrival{}, first+number)
		return s.insist(ctx, func() error { return owner.establish(ctx, request{s.arrivals, first + number}) })
	})
	for service := range s.releases {
		s.releases[service].steps, s.releases[service].away = newTurns(), service
		s.releases[service].state.Store(&released{s.instance(releasing, service).IP, time.Now()})
	}
	return err
}

// releaseGRPC starts the instance that is away and stops the next one.
func (s *Session) releaseGRPC(ctx context.Context) (Operation, error) {
	if err := s.prepareReleases(ctx); err != nil {
		return Operation{}, err
	}
	deregister, err := s.payloads(s.size(), func(number int) any { return api.GRPC.Deregister(s.instance(releasing, number)).Payload })
	if err != nil {
		return Operation{}, err
	}
	return Operation{Send: func(ctx context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		r := &s.releases[inTurn(a, len(s.releases))]
		if err := r.steps.take(ctx); err != nil {
			return load.Traffic{}, err
		}
		defer r.steps.end()
		r.state.Store(nil)
		if err := s.owner(a, r.away).establish(ctx, request{s.arrivals, r.away}); err != nil {
			return load.Traffic{}, err
		}
		r.away = (r.away + len(s.releases)) % s.size()
		s.owner(a, r.away).restoreLater(request{s.arrivals, r.away}, false)
		message, err := deregister.get(r.away)
		if err != nil {
			return load.Traffic{}, err
		}
		traffic, err := s.owner(a, r.away).send(ctx, message, succeeded())
		if err == nil {
			r.state.Store(&released{s.instance(releasing, r.away).IP, time.Now()})
		}
		return traffic, err
	}}, nil
}

// probeGRPC reads lists as the callers of a service do. An instance that does not run, or that is missing, would be an error there.
func (s *Session) probeGRPC(ctx context.Context) (Operation, error) {
	if err := s.prepareReleases(ctx); err != nil {
		return Operation{}, err
	}
	all, err := s.payloads(s.population.Services, func(number int) any { return api.GRPC.ListInstances(s.service(releasing, number)).Payload })
	return Operation{Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		r := &s.releases[anyOf(a, len(s.releases))]
		before := r.state.Load()
		sent := time.Now()
		probe := s.overGRPC(all, anyOf, s.anyConnection, check{
			isRight: func([]byte) bool { return false },
			explain: func(answer api.Answer) error {
				if err := succeeded().explain(answer); err != nil {
					return err
				}
				settled := before != nil && before == r.state.Load() && sent.Sub(before.at) > notice
				return s.checkRelease(answer, before, settled)
			},
		})
		return probe.Send(ctx, worker, a)
	}}, err
}

func (s *Session) checkRelease(answer api.Answer, state *released, settled bool) error {
	hosts, _ := answer.Hosts()
	if len(hosts) == 0 {
		return errors.New("a service has no instance during its release")
	}
	if !settled {
		return nil
	}
	for _, host := range hosts {
		if host.Raw["ip"] == state.away {
			return fmt.Errorf("a list still has an instance that left more than %v ago", notice)
		}
	}
	if want := s.population.Instances - 1; len(hosts) != want {
		return fmt.Errorf("expected the %d instances that run during a release, found %d", want, len(hosts))
	}
	return nil
}
