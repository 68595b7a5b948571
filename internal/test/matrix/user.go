package matrix

import (
	"context"
	_ "embed"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

//go:embed user.yaml
var userSeed []byte

// application is the service of the user that has an ephemeral instance.
var application = api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: "checkout"}

// writeUserData gives the nodes the durable data of a user. Only nodes with an administrator get accounts.
func writeUserData(ctx context.Context, nodes []*fixtures.Target) error {
	data, err := seed.Parse("user.yaml", userSeed, nil)
	if err != nil {
		return err
	}
	if nodes[0].User == "" {
		data.Users = nil
		data.Roles = nil
		data.Permissions = nil
	}
	if nodes[0].Line == "2.2" { // Nacos 2.2.3 acknowledges a switch for all nodes, but does not apply it
		data.Switches = nil
	}
	restoration, err := restore.NewPlan(ctx, snapshot.Snapshot{Seed: data}, nodes, restore.Options{})
	if err != nil {
		return err
	}
	if !restoration.IsComplete() || restoration.Writes() < len(restoration.Steps) {
		return fmt.Errorf("not all of it can be written:\n%s", restoration.Text())
	}
	return restoration.Apply(ctx)
}

// startApplication registers an instance, and sends its heartbeats until stop is called. These do not register the instance
// again, which would hide that a command has removed it.
func startApplication(ctx context.Context, node *fixtures.Target) (stop func(), err error) {
	const beatInterval = 3 * time.Second
	instance := api.Instance{Service: application, IP: "127.62.0.4", Port: 9}
	for !node.Owns(instance.IP, instance.Port) { // over v3, other instances never reach the rest of a cluster
		instance.Port++
	}
	version := apiOf(node)
	if err := write(ctx, node, version.Register(instance)); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var beating sync.WaitGroup
	beating.Go(func() {
		for {
			select {
			case <-time.After(beatInterval):
				send(ctx, node, version.Beat(instance))
			case <-ctx.Done():
				return
			}
		}
	})
	return func() {
		cancel()
		beating.Wait()
	}, nil
}
