package refserver_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// servicesAtOneAddress are like the interfaces of a Dubbo provider.
func servicesAtOneAddress(count int) (s refserver.Seed) {
	for i := range count {
		s.Services = append(s.Services, seed.Service{Name: fmt.Sprint("s", i), Ephemeral: true, Instances: []seed.Instance{{IP: "192.0.2.1", Port: 80}}})
	}
	return s
}

// The seeds are applied already, so each run only compares them with the state.
func TestSeedsAllocateLinearly(t *testing.T) {
	testenv.Repetitive(t)
	allocations := func(count int) float64 {
		services := servicesAtOneAddress(count)
		server := refserver.RunT(t, refserver.WithSeed(services))
		return testing.AllocsPerRun(1, func() { server.Apply(services) })
	}

	if few, many := allocations(100), allocations(400); many > 8*few {
		t.Errorf("expected about 4 times the allocations for 4 times the services, found %.0f and %.0f", few, many)
	}
}

func TestTheContextEndsTheLoadingOfASeed(t *testing.T) {
	server, err := refserver.New(refserver.WithSeed(servicesAtOneAddress(10)), refserver.WithMemoryNetwork(new(memnet.Network)))
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := server.Start(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("expected the error of the context, found %v", err)
	}
}
