package chaos

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
)

// withCluster calls use with a running cluster. If nacos-tck starts the servers, it replaces a cluster that fails its start, and the
// options get a supply of further clusters.
func (f *Flags) withCluster(c *cobra.Command, o chaos.Options, use func(chaos.Options) error) error {
	switch {
	case f.parallel < 0:
		return exit.Usage("--parallel: expected at least 1, found %d", f.parallel)
	case f.parallel > 1 && !f.Target.IsOwned():
		return exit.Usage("--parallel: expected servers that nacos-tck starts, found %s: leave the flag out", f.Target.Noun())
	}
	o.MaxLive = f.parallel

	startsServers := f.Target.IsOwned() && !f.Target.IsReference()
	var failedStarts []string
	for {
		hasStarted := false
		err := f.WithServers(c, o, target.Faults, func(o chaos.Options, servers *target.Servers) error {
			hasStarted = true
			if !startsServers {
				return use(o)
			}

			if len(failedStarts) > 0 {
				o.Header.Statements = slices.Concat(o.Header.Statements, []reports.Statement{chaos.FailedStarts(failedStarts)})
			}

			o.Supply = f.supplyOf(c, servers)
			if f.Target.Wait == 0 {
				o.Wait = max(o.Wait, o.Supply.RestartLimit())
			}
			return use(o)
		})

		hasFailedStart := startsServers && !hasStarted && exit.Code(err) == reports.ExitTarget
		if !hasFailedStart || len(failedStarts)+1 == chaos.MostStarts {
			return err
		}

		reason := cmp.Or(errors.Unwrap(err), err).Error()
		failedStarts = append(failedStarts, reason)
		cli.Notifier(c)("replacing a cluster that has failed its start: " + reason)
	}
}

func (f *Flags) supplyOf(c *cobra.Command, first *target.Servers) *chaos.Supply {
	remover := func(servers *target.Servers) func() {
		return func() {
			if err := servers.Close(); err != nil {
				cli.Notifier(c)("a cluster was not removed; run nacos-tck chaos undo: " + err.Error())
			}
		}
	}

	s := &chaos.Supply{RemoveFirst: remover(first), Start: func(ctx context.Context, name string) (cluster.Cluster, func(), error) {
		servers, err := first.OpenAnother(ctx, name)
		if err != nil {
			return nil, nil, err
		}
		return servers.Cluster, remover(servers), nil
	}}
	s.Fit(c.Context(), first.Cluster)
	s.Parallel = cmp.Or(f.parallel, s.Parallel)
	return s
}
