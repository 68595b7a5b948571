package main

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// serveFlags are the flags as given.
type serveFlags struct {
	line      string
	host      string
	port      int
	console   int
	compat    []string
	data      string
	readyFile string
	starting  time.Duration
	tls       tlsFlags
	auth      authFlags
	settings  propertyFlags
	logs      logFlags
	state     stateFlags
	cluster   clusterFlags
}

func newServe() *cobra.Command {
	var f serveFlags
	c := &cobra.Command{
		Use:   "serve",
		Short: "Run the reference server",
		Long: `Run the reference server until Ctrl-C or SIGTERM.

Ports: HTTP on --port, gRPC on --port + 1000 for clients and + 1001 for other servers, as in Nacos.

State: without --data it is lost when the server ends. With --data, the directory keeps what real servers keep:
configurations with their history, persistent instances, settings of services, clusters and instances, namespaces,
switches, users, roles and permissions. A write that was answered is on disk, even if the server is killed. Ephemeral
instances and subscriptions are not kept.

--seed loads a YAML file at the start, all of it or, if the server refuses an item, nothing. Items in the file replace
those in --data; other items stay. Ephemeral instances in the file get no heartbeats and expire unless their clients send
some. --dump writes such a file when the server ends, with passwords as bcrypt hashes.

Limits are those of real servers: 8192 connections, 100 requests on each, 100 headers of together 512 KiB, 10,000
parameters, forms of 2 MiB. A connection that is idle for a minute is closed.

Logs: the server logs to standard error (--log-level). --access-log writes a line per HTTP request in the pattern of Nacos:
%h %l %u %t "%r" %s %b %D %{User-Agent}i %{Request-Source}i, with %D in milliseconds (from line 3.0 on: microseconds).`,
		Example: `  nacos-tck serve
  nacos-tck serve --port 0 --ready-file ready       # use free ports; the file names them
  nacos-tck serve --host 0.0.0.0                    # accept clients from other machines
  nacos-tck serve --log-level info --access-log -   # show what happens
  nacos-tck serve --seed data.yaml                  # start with configurations, services and users
  nacos-tck serve --data dir --dump state.yaml      # write the state to a file at the end
  nacos-tck serve --nodes 3 --data dir              # run a cluster`,
		Args: noArguments("set the port with --port, and the state with --data or --seed"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	addFlags(c, "Server", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.line, "line", fixtures.DefaultLine, "`line` of Nacos to behave as ("+strings.Join(fixtures.Lines(), ", ")+")")
		flags.StringVar(&f.host, "host", "127.0.0.1", "`address` to listen on; 0.0.0.0 for all, as containers need")
		flags.IntVar(&f.port, "port", defaultPort, "`port` for HTTP; 0 for free ports")
		flags.IntVar(&f.console, "console-port", defaultConsole, "`port` for the console (lines 3.0 and 3.2); 0 for a free port, -1 for no console")
		flags.StringSliceVar(&f.compat, "compat", nil, "v1 and v2 APIs to serve (lines 3.0 and 3.2): `client,admin,console`, or none (default client on 3.0, none on 3.2)")
		f.settings.register(flags)
	})
	addFlags(c, "Cluster", f.cluster.register)
	addFlags(c, "State", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.data, "data", "", "`directory` for the state, created if missing; only one server can use it")
		f.state.register(flags)
	})
	addFlags(c, "Authentication", f.auth.register)
	addFlags(c, "TLS", f.tls.register)
	addFlags(c, "Logs and tests", func(flags *pflag.FlagSet) {
		f.logs.register(flags)
		flags.StringVar(&f.readyFile, "ready-file", "", "`file` with the addresses, written when the server is ready and removed when it ends")
		flags.DurationVar(&f.starting, "startup-delay", 0, "`time` during which the server answers that it is still starting")
	})
	return c
}

func (f *serveFlags) run(c *cobra.Command) error {
	e, err := f.serverOptions(c)
	if err != nil {
		return err
	}
	logs, closeLogs, err := f.logs.options(c)
	if err != nil {
		return err
	}
	e.Options = append(e.Options, logs...)
	e.Options = append(e.Options, refserver.WithHost(f.host), refserver.WithStartupDelay(f.starting))
	server, err := f.start(c, e)
	if err != nil {
		return errors.Join(err, closeLogs())
	}
	ctx := c.Context()
	for _, target := range server.targets {
		err = cmp.Or(err, f.checkReady(ctx, target))
	}
	if err == nil {
		err = f.announceAndWait(ctx, c, server.targets, server.first.Behaviour())
	}
	if ctx.Err() != nil {
		err = nil // the user has stopped the server
	}
	return exit.Defect(errors.Join(err, server.close(), f.state.write(server.first), closeLogs()))
}

// checkReady sends requests to every port, as clients do. Ports that need TLS or credentials are only connected to.
func (f *serveFlags) checkReady(ctx context.Context, t *fixtures.Target) error {
	if f.auth.mode != "off" {
		return fixtures.NewRemote(t).Alive(ctx)
	}
	if f.tls.only || f.starting > 0 {
		return nil
	}
	_, err := fixtures.Connect(ctx, fixtures.Address{URL: t.HTTP, GRPC: t.GRPC, Line: t.Line})
	return err
}

func (f *serveFlags) check() error {
	if err := fixtures.CheckLine(f.line); err != nil {
		return exit.Usage("--line: %w", err)
	}
	if _, err := netip.ParseAddr(f.host); err != nil && f.host != "localhost" {
		return exit.Usage("--host: expected an address of this machine, or 0.0.0.0 for all of them; found %q", f.host)
	}
	if f.port < 0 || f.port > refserver.MaxPort {
		return exit.Usage("--port: expected a port from 1 to %d, so that the gRPC ports fit above it, or 0; found %d", refserver.MaxPort, f.port)
	}
	if err := f.checkCluster(); err != nil {
		return err
	}
	if f.console < noConsole || f.console > 65535 {
		return exit.Usage("--console-port: expected a port from 1 to 65535, 0 or -1; found %d", f.console)
	}
	if f.starting < 0 {
		return exit.Usage("--startup-delay: expected a time such as 10s, found %s", f.starting)
	}
	if f.readyFile == "" {
		return nil
	}
	// With the file of an earlier run, a waiting script would assume that this server is ready.
	if err := os.Remove(f.readyFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return exit.Usage("--ready-file: expected a file that can be replaced: %w", err)
	}
	return nil
}
