package serve

import (
	"cmp"
	"context"
	"errors"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Run starts the servers, prints their addresses and serves until ctx ends. Errors have exit codes.
func Run(ctx context.Context, o Options) error {
	e, err := o.serverOptions()
	if err != nil {
		return err
	}
	defer tuneCollector()()
	logs, closeLogs, err := o.Logs.options(o.Stdout, o.Stderr)
	if err != nil {
		return err
	}
	e.Options = append(e.Options, logs...)
	e.Options = append(e.Options, refserver.WithHost(o.Host), refserver.WithStartupDelay(o.StartupDelay), refserver.WithStatusPage())
	server, err := o.start(ctx, e)
	if err != nil {
		return errors.Join(err, closeLogs())
	}
	for _, target := range server.targets {
		err = cmp.Or(err, o.checkReady(ctx, target))
	}
	if err == nil {
		err = o.announceAndWait(ctx, server.targets, server.first.Behaviour())
	}
	if ctx.Err() != nil {
		err = nil // the user has stopped the server
	}
	return exit.Defect(errors.Join(err, server.close(), o.State.write(server.first), closeLogs()))
}

// checkReady sends requests to every port, as clients do. Ports that need TLS or credentials are only connected to.
func (o *Options) checkReady(ctx context.Context, t *fixtures.Target) error {
	if o.TLS.HTTPS {
		return nil // the ports are open, and a request may need a client certificate
	}
	if o.Auth.Mode != "off" {
		return fixtures.NewRemote(t).Alive(ctx)
	}
	if o.TLS.Only || o.StartupDelay > 0 {
		return nil
	}
	_, err := fixtures.Connect(ctx, fixtures.Address{URL: t.HTTP, GRPC: t.GRPC, Line: t.Line})
	return err
}
