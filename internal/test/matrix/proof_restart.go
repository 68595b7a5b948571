package matrix

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// restartAndWrite returns an error unless all nodes restart, and each accepts durable writes that all of them then show.
func restartAndWrite(ctx context.Context, d Deployment) error {
	const electionTime = time.Minute
	if err := d.Restart(ctx); err != nil {
		return err
	}
	nodes := d.Nodes()
	var writers errgroup.Group
	for _, node := range nodes {
		writers.Go(func() error {
			return retry(ctx, electionTime, func() error { return writeAndRead(ctx, node, nodes) })
		})
	}
	return writers.Wait()
}

// writeAndRead writes a configuration and a persistent instance, because Nacos keeps them in different places.
func writeAndRead(ctx context.Context, writer *fixtures.Target, readers []*fixtures.Target) error {
	const content = "written after the restart"
	name := "restarted-" + strings.ToLower(rand.Text()[:8])
	config := api.Config{DataID: name}
	service := api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: name}
	instance := api.Instance{Service: service, IP: "127.62.0.5", Port: 9}.With("ephemeral", "false")
	version := apiOf(writer)
	if err := write(ctx, writer, version.PublishConfig(config, content)); err != nil {
		return err
	}
	if err := write(ctx, writer, version.Register(instance)); err != nil {
		return err
	}
	if err := awaitText(ctx, readers, version.GetConfig(config), content); err != nil {
		return err
	}
	return awaitText(ctx, readers, version.ListInstances(service), instance.IP)
}

// awaitText waits until each node has a text in its answer to a read.
func awaitText(ctx context.Context, nodes []*fixtures.Target, read api.Request, text string) error {
	return retry(ctx, replicationTime, func() error {
		for _, node := range nodes {
			if a := send(ctx, node, read); !strings.Contains(a.Body, text) {
				return fmt.Errorf("%s does not show a new write: it answers %s with %d %.200s%s", node.HTTP, read.Path, a.Status, a.Body, a.Err)
			}
		}
		return nil
	})
}
