package serve

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/accounts"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Ports of the console.
const (
	DefaultConsole = 8080
	noConsole      = -1
)

// start starts the server. If the default port of the console is taken, the server starts without a console.
func (o *Options) start(ctx context.Context, e embedded.Options) (*served, error) {
	if len(o.Members) > 0 {
		fmt.Fprintf(o.Stderr, "Waiting until a majority of the members %s runs.\n", strings.Join(o.Members, ", "))
	}
	server, err := o.startServers(ctx, e)
	problem := (*refserver.ConsoleError)(nil)
	data := (*refserver.DataError)(nil)
	taken := (*refserver.PortError)(nil)
	refused := (*refserver.SeedError)(nil)
	guard := (*accounts.SettingError)(nil)
	members := (*refserver.MembersError)(nil)
	switch {
	case err == nil:
		return server, nil
	case ctx.Err() != nil:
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
		return nil, exit.Usage("--host: expected an address of this machine, or 0.0.0.0 for all of them; found %s: %w", o.Host, err)
	case errors.As(err, &taken):
		return nil, exit.Usage("--port: expected %s, could not open the %s %d (%w): choose another, or 0 for any",
			o.ports(), taken.What, taken.Port, taken.Err)
	case !errors.As(err, &problem):
		return nil, exit.Usage("--line or --tls-cert: %w", err)
	case o.ConsoleGiven:
		return nil, exit.Usage("--console-port: expected a free port, could not open %d (%w): "+
			"choose another, 0 for any, or -1 for no console", problem.Port, problem.Err)
	}
	fmt.Fprintf(o.Stderr, "No console: could not open its port %d (%v). "+
		"Choose another with --console-port, or leave it out with --console-port -1.\n", problem.Port, problem.Err)
	e.Console = nil
	if server, err = o.startServers(ctx, e); err != nil {
		return nil, exit.Usage("--port, --line or --tls-cert: %w", err)
	}
	return server, nil
}

// ports describes the ports that --port requires.
func (o *Options) ports() string {
	if !slices.Contains(fixtures.LinesWith(fixtures.GRPC), o.Line) {
		return "a free port"
	}
	return "three free ports, for HTTP, 1000 above it for gRPC, and 1001 above it for servers"
}

// served are the running servers.
type served struct {
	targets []*fixtures.Target
	first   *refserver.Server
	close   func() error
}

func (o *Options) startServers(ctx context.Context, e embedded.Options) (*served, error) {
	if o.Nodes > 1 {
		c, err := embedded.StartCluster(ctx, o.Nodes, e)
		if err != nil {
			return nil, err
		}
		return &served{c.Targets, c.Node(0), c.Close}, nil
	}
	s, err := embedded.StartContext(ctx, e)
	if err != nil {
		return nil, err
	}
	return &served{[]*fixtures.Target{s.Target()}, s.Server(), s.Close}, nil
}
