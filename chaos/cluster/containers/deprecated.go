// Package containers is a cluster in containers of an official Nacos image, or of that of nacos-tck. It needs a Docker engine.
//
// Deprecated: use target.Open of package fixtures/target, with an Image.
package containers

import (
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/containers"
	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// Options describe a cluster.
type Options struct {
	Image string
	// Upgrade, if set, is the image of a node after the fault cluster.Upgrade.
	Upgrade string
	Nodes   int
	// Env adds to the environment variables of the containers, or overrides them.
	Env map[string]string
	// Address has the context path, the login and the release line.
	Address fixtures.Address
	// Unsupported names the features that the servers are known to lack.
	Unsupported []string
	// Wait is the time limit for the start of a node, by default five minutes.
	Wait time.Duration
	// LogDir, if set, keeps the output of the nodes: node-0.log and so on.
	LogDir string
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

func (o Options) complete() containers.Options {
	return containers.Options{
		Options: launch.Options{
			Nodes: o.Nodes, Address: o.Address, Unsupported: o.Unsupported, Wait: o.Wait, LogDir: o.LogDir, Notify: o.Notify, ForFaults: true,
		},
		Image: o.Image, Upgrade: o.Upgrade, Env: o.Env,
	}
}

// Check returns an error for wrong usage. It starts nothing.
func (o Options) Check() error { return o.complete().Check() }

// Cluster implements cluster.Cluster. Its nodes have the published ports, and know each other as nacos-0:8848 and so on.
type Cluster struct{ cluster.Cluster }

// Start runs the nodes and waits until they answer. After an error only their output and the images are left.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	started, err := containers.Start(ctx, o.complete())
	if err != nil {
		return nil, err
	}
	return &Cluster{started}, nil
}

// Actions lets journal.Recover remove what a killed run has left in the engine.
func Actions() teardown.Actions { return docker.Actions() }
