package operation

import (
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/nacossdk"
)

// prepareSDK starts the official Go clients, one for each instance of a service.
func (s *Session) prepareSDK(ctx context.Context) error {
	if err := s.requireGRPC(); err != nil {
		return err
	}
	if err := s.deleteServicesLater("sdk"); err != nil {
		return err
	}
	library := nacossdk.SDK{Timeout: s.timeout}
	s.sdk = make([]fixtures.SDKClient, s.population.Instances)
	return s.each(ctx, len(s.sdk), func(_, number int) (err error) {
		if s.sdk[number], err = library.Connect(s.node(number)); err != nil {
			return err
		}
		// A client whose first attempt to connect was too slow connects in the background.
		return retry(ctx, time.Now().Add(s.timeout), func() error { return s.registerWithSDK(number * s.population.Services) })
	})
}

func (s *Session) registerSDK(context.Context) (Operation, error) {
	return Operation{Send: func(_ context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
		return load.Traffic{}, s.registerWithSDK(inTurn(a, s.size()))
	}}, nil
}

func (s *Session) registerWithSDK(number int) error {
	return s.sdk[number/s.population.Services].Register(s.instance("sdk", number))
}

func (s *Session) closeSDK() {
	for _, c := range s.sdk {
		if c != nil {
			c.Close()
		}
	}
}
