package main

import (
	"errors"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/accounts"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Ports of the console.
const (
	defaultConsole = 8080
	noConsole      = -1
)

// serverOptions returns the options for the server from the flags.
func (f *serveFlags) serverOptions(c *cobra.Command) (embedded.Options, error) {
	e := embedded.Options{Line: f.line, Port: f.port, Data: f.data}
	if err := f.check(); err != nil {
		return e, err
	}
	for _, options := range []func() ([]refserver.Option, error){f.tls.options, f.auth.options, f.settings.options, f.state.options, f.memberOptions} {
		more, err := options()
		if err != nil {
			return e, err
		}
		e.Options = append(e.Options, more...)
	}
	chosen := c.Flags().Changed("console-port")
	switch hasConsole := embedded.HasConsole(f.line); {
	case chosen && f.console != noConsole && !hasConsole:
		return e, exit.Usage("--console-port: expected a line whose console has a separate port; line %s has it under --port: leave --console-port out", f.line)
	case hasConsole && f.console != noConsole:
		if !chosen && f.port == 0 {
			f.console = 0 // like the other ports
		}
		if err := f.checkConsole(chosen); err != nil {
			return e, err
		}
		e.Console = &f.console
	}
	if c.Flags().Changed("compat") {
		if slices.Contains(f.compat, "none") && len(f.compat) > 1 {
			return e, exit.Usage("--compat: expected client, admin and console, or none alone; found %s: leave out what is not meant", strings.Join(f.compat, ","))
		}
		e.Compat = slices.DeleteFunc(slices.Clone(f.compat), func(kind string) bool { return kind == "none" })
		if err := e.CheckCompat(); err != nil {
			return e, exit.Usage("--compat: %w", err)
		}
	}
	return e, nil
}

// start starts the server. If the default port of the console is taken, the server starts without a console.
func (f *serveFlags) start(c *cobra.Command, e embedded.Options) (*served, error) {
	if len(f.cluster.members) > 0 {
		c.PrintErrf("Waiting until a majority of the members %s runs.\n", strings.Join(f.cluster.members, ", "))
	}
	server, err := f.startServers(c.Context(), e)
	problem, data, taken := (*refserver.ConsoleError)(nil), (*refserver.DataError)(nil), (*refserver.PortError)(nil)
	refused, guard, members := (*refserver.SeedError)(nil), (*accounts.SettingError)(nil), (*refserver.MembersError)(nil)
	switch {
	case err == nil:
		return server, nil
	case c.Context().Err() != nil:
		return nil, exit.With(reports.ExitInterrupted, errors.New("stopped while it waited for the other members"))
	case errors.As(err, &members):
		return nil, exit.Usage("--members: %w", members)
	case errors.As(err, &data):
		return nil, exit.Usage("--data: %w", data)
	case errors.As(err, &refused):
		return nil, exit.Usage("%w", refused)
	case errors.As(err, &guard):
		return nil, exit.Usage("--auth-%s: %w", guard.Setting, guard)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return nil, exit.Usage("--host: expected an address of this machine, or 0.0.0.0 for all of them; found %s: %w", f.host, err)
	case errors.As(err, &taken):
		return nil, exit.Usage("--port: expected %s, could not open the %s %d (%w): choose another, or 0 for any", f.ports(), taken.What, taken.Port, taken.Err)
	case !errors.As(err, &problem):
		return nil, exit.Usage("--line or --tls-cert: %w", err)
	case c.Flags().Changed("console-port"):
		return nil, exit.Usage("--console-port: expected a free port, could not open %d (%w): choose another, 0 for any, or -1 for no console", problem.Port, problem.Err)
	}
	c.PrintErrf("No console: could not open its port %d (%v). Choose another with --console-port, or leave it out with --console-port -1.\n", problem.Port, problem.Err)
	e.Console = nil
	if server, err = f.startServers(c.Context(), e); err != nil {
		return nil, exit.Usage("--port, --line or --tls-cert: %w", err)
	}
	return server, nil
}

// ports describes the ports that --port requires.
func (f *serveFlags) ports() string {
	if !slices.Contains(fixtures.LinesWith(fixtures.GRPC), f.line) {
		return "a free port"
	}
	return "three free ports, for HTTP, 1000 above it for gRPC, and 1001 above it for servers"
}

// checkConsole rejects a console port that the server itself needs.
func (f *serveFlags) checkConsole(chosen bool) error {
	if !chosen || f.console <= 0 || f.port == 0 {
		return nil
	}
	if slices.Contains([]int{f.port, f.port + wire.GRPCOffset, f.port + wire.ClusterOffset}, f.console) {
		return exit.Usage("--console-port: expected a port beside those that --port %d takes (%[1]d, %d and %d), found %d: choose another, or 0 for any",
			f.port, f.port+wire.GRPCOffset, f.port+wire.ClusterOffset, f.console)
	}
	return nil
}
