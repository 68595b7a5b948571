package containers

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/client"
	"github.com/testcontainers/testcontainers-go"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
)

// node implements startup.Node. As in a StatefulSet, each start is a new container with the same name, addresses and volume.
type node struct {
	cluster *Cluster
	index   int
	port    int      // the published main port
	log     *os.File // may be nil

	mu        sync.Mutex
	container *testcontainers.DockerContainer // nil while the node is down
	closed    bool
	// upgrades counts those that the node has had.
	upgrades atomic.Int32
}

// maxAttempts limits the search for subnets. Only the engine, which may be on another machine, knows which are free.
const maxAttempts = 10

func hostName(node int) string { return fmt.Sprint("nacos-", node) }

// name is that of the container and of the volume.
func (n *node) name() string { return fmt.Sprintf("%s-%d", n.cluster.engine.Run, n.index) }

func (n *node) Address() string { return net.JoinHostPort(n.cluster.engine.Host, strconv.Itoa(n.port)) }

func (n *node) Ended(ctx context.Context) string { return docker.Status(ctx, n.container) }

func (n *node) LastOutput(ctx context.Context) string {
	return docker.Tail(ctx, n.container, n.cluster.options.Secrets)
}

func (n *node) Restart(ctx context.Context) error {
	return n.change(ctx, func(ctx context.Context) error {
		if _, err := n.end(ctx, cluster.Stop); err != nil {
			return err
		}
		return n.start(ctx)
	})
}

// change runs do with the lock, which start and remove need.
func (n *node) change(ctx context.Context, do func(context.Context) error) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		return errors.New("the cluster is closed")
	}
	ctx, cancel := docker.Uninterrupted(ctx)
	defer cancel()
	if err := do(ctx); err != nil {
		return fmt.Errorf("container of node %d: %w", n.index, err)
	}
	return nil
}

func (n *node) startOnFreePorts(ctx context.Context) error {
	return docker.OnFreePorts(func(port int) error {
		n.port = port
		return n.change(ctx, n.start)
	})
}

func (n *node) start(ctx context.Context) (err error) {
	c, nacos := n.cluster, n.cluster.nacos
	nacos.Image = n.image()
	n.container, err = c.engine.RunContainer(ctx, nacos.Image,
		testcontainers.WithNoStart(), testcontainers.WithName(n.name()),
		testcontainers.WithCmd(nacos.Args()...), testcontainers.WithEnv(nacos.Variables()),
		testcontainers.WithExposedPorts(docker.MainPort.String(), docker.GRPCPort.String()),
		testcontainers.WithConfigModifier(func(config *container.Config) { config.Hostname = hostName(n.index) }),
		testcontainers.WithHostConfigModifier(n.configure))
	for _, l := range c.links {
		if err == nil && (n == l.second || n == l.first && l.cuts == 0) {
			err = l.connect(ctx, n)
		}
	}
	if err == nil {
		err = n.container.Start(ctx)
	}
	if err != nil {
		return errors.Join(err, n.remove(ctx))
	}
	return nil
}

// image returns the image that the node runs after its upgrades so far.
func (n *node) image() string {
	images := n.cluster.options.images()
	return images[min(int(n.upgrades.Load()), len(images)-1)]
}

func (n *node) configure(config *container.HostConfig) {
	e := n.cluster.engine
	config.PortBindings = e.Publish(n.port)
	// A node starts without data. Other images may need the owner that their directory has, which only a copy keeps.
	volume := &mount.VolumeOptions{Labels: e.Labels(), NoCopy: docker.BundlesData(n.image())}
	config.Mounts = []mount.Mount{{Type: mount.TypeVolume, Source: n.name(), Target: docker.DataDir, VolumeOptions: volume}}
	self := "127.0.1.1" // or a node might reach itself over a link that is cut
	if n.cluster.options.BindsRaftToName {
		self = "0.0.0.0" // each peer knows the node by another address
	}
	config.ExtraHosts = []string{hostName(n.index) + ":" + self}
	for _, l := range n.cluster.links {
		if peer := l.peerOf(n); peer != nil {
			config.ExtraHosts = append(config.ExtraHosts, fmt.Sprintf("%s:%s", hostName(peer.index), l.addressOf(peer)))
		}
	}
}

// remove keeps the output of the container, and kills and removes it.
func (n *node) remove(ctx context.Context) error {
	if n.container == nil {
		return nil
	}
	if n.log != nil {
		if err := docker.CopyOutput(ctx, n.log, n.container, n.cluster.options.Secrets); err != nil {
			fmt.Fprintln(n.log, "nacos-tck could not read the output:", err)
		}
	}
	// Terminate would also disconnect from the reaper, which removes the volumes when all nodes are down for a while.
	_, err := n.cluster.engine.ContainerRemove(ctx, n.name(), client.ContainerRemoveOptions{Force: true, RemoveVolumes: true})
	if err == nil {
		n.container = nil
	}
	return err
}

func (n *node) close() error {
	if n.log != nil {
		defer n.log.Close()
	}
	return n.change(context.Background(), func(ctx context.Context) error {
		n.closed = true
		return n.remove(ctx)
	})
}
