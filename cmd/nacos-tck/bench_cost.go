package main

import (
	"context"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/internal/exit"
)

// costFlags say where to read the CPU time and the memory of a server.
type costFlags struct {
	pid                int
	container, metrics string

	meter *meter.Meter // nil without a flag
}

func (f *costFlags) register(flags *pflag.FlagSet) {
	flags.IntVar(&f.pid, "server-pid", 0, "`id` of its process on this machine (Linux); default: that of a server that the tool starts")
	flags.StringVar(&f.container, "server-container", "", "`name` or id of its Docker container")
	flags.StringVar(&f.metrics, "server-metrics", "", "`URL` of its Prometheus metrics: http://127.0.0.1:8848/nacos/actuator/prometheus")
}

// open creates the meter and tries it, so that a mistake shows before the test.
func (f *costFlags) open(ctx context.Context, target targetFlags) (err error) {
	var given []string
	if f.pid != 0 {
		given, f.meter = append(given, "--server-pid"), meter.Process(f.pid)
	}
	if f.container != "" {
		given = append(given, "--server-container")
		f.meter, err = meter.Container(f.container)
	}
	if f.metrics != "" {
		given = append(given, "--server-metrics")
		f.meter, err = meter.Prometheus(f.metrics)
	}
	switch {
	case len(given) == 0:
		return nil
	case len(given) > 1:
		return exit.Usage("expected one of %s and %s, found both", given[0], given[1])
	case target.IsReference():
		return exit.Usage("%s: expected a server that it belongs to, found none: name it with --target", given[0])
	case err == nil && target.URL != "" && target.Wait == 0: // other servers may not run yet
		ctx, cancel := context.WithTimeout(ctx, bench.DefaultTimeout)
		defer cancel()
		_, err = f.meter.Read(ctx)
	}
	if err != nil {
		return exit.Usage("%s: %w", given[0], err)
	}
	return nil
}
