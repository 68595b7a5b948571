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
	"github.com/nacos-tck/nacos-tck/internal/neterror"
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
	if console, isTaken := errors.AsType[*refserver.ConsoleError](err); isTaken && !o.ConsoleGiven {
		// The user has not asked for this port, so it must not keep the server from starting.
		fmt.Fprintf(o.Stderr, "No console: could not open its port %d (%v). "+
			"Choose another with --console-port, or leave it out with --console-port -1.\n", console.Port, console.Err)
		e.Console = nil
		server, err = o.startServers(ctx, e)
	}
	switch {
	case err == nil:
		return server, nil
	case ctx.Err() != nil && len(o.Members) == 0:
		return nil, exit.With(reports.ExitInterrupted, errors.New("stopped before the server was ready"))
	case ctx.Err() != nil:
		return nil, exit.With(reports.ExitInterrupted, errors.New("stopped while it waited for the other members"))
	default:
		return nil, o.explainFailedStart(err)
	}
}

// explainFailedStart names the flag that has caused an error, if the error shows which one it is.
func (o *Options) explainFailedStart(err error) error {
	if members, found := errors.AsType[*refserver.MembersError](err); found {
		return exit.Usage("--members: %w", members)
	}
	if data, found := errors.AsType[*refserver.DataError](err); found {
		return exit.Usage("--data: %w", data)
	}
	if seed, found := errors.AsType[*refserver.SeedError](err); found {
		return exit.Usage("%w", seed)
	}
	if auth, found := errors.AsType[*accounts.SettingError](err); found {
		if o.Auth.switches != nil {
			return exit.Usage("%s: %w", authVariables[string(auth.Setting)], auth)
		}
		return exit.Usage("--auth-%s: %w", auth.Setting, auth)
	}
	// A wrong host also makes a port fail to open, so this comes before the errors of ports.
	if neterror.Is(err, syscall.EADDRNOTAVAIL) {
		return exit.Usage("--host: expected an address of this machine, or 0.0.0.0 for all of them; found %s: %w", o.Host, err)
	}
	if port, found := errors.AsType[*refserver.PortError](err); found {
		return exit.Usage("--port: expected %s, could not open the %s %d (%w): choose another, or 0 for any",
			o.ports(), port.What, port.Port, port.Err)
	}
	if console, found := errors.AsType[*refserver.ConsoleError](err); found {
		return exit.Usage("--console-port: expected a free port, could not open %d (%w): "+
			"choose another, 0 for any, or -1 for no console", console.Port, console.Err)
	}
	return exit.Usage("the server could not start: %w", err)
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
