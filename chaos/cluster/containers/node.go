package containers

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/network"
	"github.com/moby/moby/client"
	"github.com/testcontainers/testcontainers-go"
	"github.com/testcontainers/testcontainers-go/log"

	"github.com/nacos-tck/nacos-tck/chaos/internal/shell"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
)

// node implements startup.Node. As in a StatefulSet, each start is a new container with the same name, addresses and volume.
type node struct {
	cluster *Cluster
	index   int
	port    int      // the published main port
	log     *os.File // may be nil

	mu               sync.Mutex
	container        *testcontainers.DockerContainer // nil while the node is down
	upgraded, closed bool
}

// maxAttempts limits the search for ports and subnets. Only the engine, which may be on another machine, knows which are free.
const maxAttempts = 10

// name is that of the container and of the volume.
func (n *node) name() string { return fmt.Sprintf("%s-%d", n.cluster.engine.run, n.index) }

func (n *node) Address() string { return net.JoinHostPort(n.cluster.engine.host, strconv.Itoa(n.port)) }

func (n *node) Ended(ctx context.Context) string {
	if state, err := n.container.State(ctx); err == nil && !state.Running {
		return fmt.Sprint("exit status ", state.ExitCode)
	}
	return ""
}

func (n *node) LastOutput(ctx context.Context) string {
	var output strings.Builder
	if err := n.copyOutput(ctx, &output); err != nil {
		return err.Error()
	}
	return shell.LastLines(output.String())
}

func (n *node) Restart(ctx context.Context) error {
	if err := n.change(ctx, n.remove); err != nil {
		return err
	}
	return n.change(ctx, n.start)
}

func (n *node) copyOutput(ctx context.Context, w io.Writer) error {
	output, err := n.container.Logs(ctx)
	if err != nil {
		return err
	}
	defer output.Close()
	_, err = io.Copy(w, output)
	return err
}

// change runs do with the lock, which start and remove need.
func (n *node) change(ctx context.Context, do func(context.Context) error) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		return errors.New("the cluster is closed")
	}
	ctx, cancel := uninterrupted(ctx)
	defer cancel()
	if err := do(ctx); err != nil {
		return fmt.Errorf("container of node %d: %w", n.index, err)
	}
	return nil
}

func (n *node) startOnFreePorts(ctx context.Context) (err error) {
	for range maxAttempts {
		if n.port, err = fixtures.FreePorts(); err != nil {
			break
		}
		err = n.change(ctx, n.start)
		if err == nil || !strings.Contains(err.Error(), "already allocated") && !strings.Contains(err.Error(), "address already in use") {
			break
		}
	}
	return err
}

func (n *node) start(ctx context.Context) (err error) {
	c, image := n.cluster, n.cluster.options.Image
	if n.upgraded {
		image = c.options.Upgrade
	}
	args, env := c.options.settings(image, c.engine.secret)
	n.container, err = testcontainers.Run(ctx, image,
		testcontainers.WithNoStart(), testcontainers.WithLogger(log.NewNoopLogger()),
		testcontainers.WithName(n.name()), testcontainers.WithLabels(map[string]string{runLabel: c.engine.run}),
		testcontainers.WithCmd(args...), testcontainers.WithEnv(env), testcontainers.WithExposedPorts(mainPort.String(), grpcPort.String()),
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

func (n *node) configure(config *container.HostConfig) {
	e := n.cluster.engine
	host, _ := netip.ParseAddr(e.host)
	if !host.IsLoopback() {
		host = netip.Addr{} // all addresses
	}
	config.PortBindings = network.PortMap{
		mainPort: {{HostIP: host, HostPort: strconv.Itoa(n.port)}},
		grpcPort: {{HostIP: host, HostPort: strconv.Itoa(n.port + wire.GRPCOffset)}},
	}
	config.Mounts = []mount.Mount{{Type: mount.TypeVolume, Source: n.name(), Target: dataDir, VolumeOptions: &mount.VolumeOptions{Labels: e.labels()}}}
	config.ExtraHosts = []string{hostName(n.index) + ":127.0.1.1"} // or a node might reach itself over a link that is cut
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
		if err := n.copyOutput(ctx, n.log); err != nil {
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
