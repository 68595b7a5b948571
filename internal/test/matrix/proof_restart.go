package matrix

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// restartAndWrite returns an error unless all nodes restart, and each accepts durable writes that all of them then show. If they had
// the data of the user before, they must also serve that data.
func restartAndWrite(ctx context.Context, d Deployment, hadUserData bool) error {
	const electionTime = time.Minute
	if err := d.Restart(ctx); err != nil {
		return err
	}
	nodes := d.Nodes()
	if hadUserData {
		if err := retry(ctx, electionTime, func() error { return readUserData(ctx, nodes) }); err != nil {
			return err
		}
	}

	var writers errgroup.Group
	for _, node := range nodes {
		writers.Go(func() error {
			return retry(ctx, electionTime, func() error { return writeAndRead(ctx, node, nodes) })
		})
	}
	return writers.Wait()
}

// readUserData reads as clients do. The lists for administrators come from the database, and would not show that a node has lost the
// files from which it serves configurations.
func readUserData(ctx context.Context, nodes []*fixtures.Target) error {
	data, err := seed.Parse("user.yaml", userSeed, nil)
	if err != nil {
		return err
	}

	version := apiOf(nodes[0])
	for _, c := range data.Configs {
		read := version.GetConfig(api.Config{Namespace: c.Namespace, Group: c.Group, DataID: c.DataID})
		if err := awaitText(ctx, nodes, read, strings.TrimSpace(c.Content)); err != nil {
			return err
		}
	}
	for _, s := range data.Services {
		service := api.Service{Namespace: cmp.Or(s.Namespace, api.DefaultNamespace), Group: cmp.Or(s.Group, api.DefaultGroup), Name: s.Name}
		instance := s.Instances[0]
		read := version.ListInstances(service, cmp.Or(instance.Cluster, api.DefaultCluster))
		if err := awaitText(ctx, nodes, read, instance.IP); err != nil {
			return err
		}
	}
	return nil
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
				return fmt.Errorf("%s does not show %q: it answers %s with %d %.200s%s", node.HTTP, text, read.Path, a.Status, a.Body, a.Err)
			}
		}
		return nil
	})
}
