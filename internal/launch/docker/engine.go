// Package docker is the one set-up of containers: the engine, the settings of Nacos images, and their ports.
package docker

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"time"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/client"
	"github.com/testcontainers/testcontainers-go"
	"github.com/testcontainers/testcontainers-go/log"

	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// Engine is a Docker engine, for one run.
type Engine struct {
	client.APIClient
	// Host is that of published ports.
	Host string
	// Run is the start of all names, and the value of runLabel.
	Run string

	provider *testcontainers.DockerProvider
	journal  *teardown.Journal
}

const runLabel = "nacos-tck.chaos"

// Find connects to the engine. The caller removes what it makes there.
func Find(ctx context.Context) (*Engine, error) {
	// Without the name of the bridge, the provider would make a network and leave it behind.
	provider, err := testcontainers.NewDockerProvider(testcontainers.WithLogger(log.NewNoopLogger()), testcontainers.WithDefaultBridgeNetwork(testcontainers.Bridge))
	if err == nil {
		err = provider.Health(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("expected a Docker engine, found none: start it, or name its socket in DOCKER_HOST; --dist and package refserver need none (%s)",
			strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	e := &Engine{APIClient: provider.Client(), provider: provider, Run: "nacos-tck-" + strings.ToLower(rand.Text()[:10])}
	e.journal = teardown.New("containers", Actions())
	if e.Host, err = provider.DaemonHost(ctx); err != nil {
		return nil, errors.Join(err, provider.Close())
	}
	if e.Host == "localhost" {
		e.Host = "127.0.0.1"
	}
	return e, nil
}

// Open is Find for an engine whose Close removes all that has its labels. If the run is killed, teardown.Recover does.
func Open(ctx context.Context) (*Engine, error) {
	e, err := Find(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := e.journal.Add(e.removal()); err != nil {
		return nil, errors.Join(err, e.Close())
	}
	return e, nil
}

// Close ends the use of the engine.
func (e *Engine) Close() error { return errors.Join(e.journal.Close(), e.provider.Close()) }

// RunContainer runs a container that has the labels of the run.
func (e *Engine) RunContainer(ctx context.Context, image string, options ...testcontainers.ContainerCustomizer) (*testcontainers.DockerContainer, error) {
	options = append(options, testcontainers.WithLogger(log.NewNoopLogger()), testcontainers.WithLabels(map[string]string{runLabel: e.Run}))
	return testcontainers.Run(ctx, image, options...)
}

// Uninterrupted returns the context for changes. The engine finishes a request that was cancelled, which would make things after
// the run has removed its things.
func Uninterrupted(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
}

// Labels include those by which the reaper of testcontainers removes the things of a killed run.
func (e *Engine) Labels() map[string]string {
	labels := testcontainers.GenericLabels()
	labels[runLabel] = e.Run
	return labels
}

// Pull gets an image unless the engine has it.
func (e *Engine) Pull(ctx context.Context, image string) error {
	_, err := e.ImageInspect(ctx, image)
	if errdefs.IsNotFound(err) {
		err = e.provider.PullImage(ctx, image)
	}
	if err != nil {
		return fmt.Errorf("get the image %s: %w", image, err)
	}
	return nil
}

// Gateway returns the address at which containers reach the machine of the engine, and whether that is this machine.
func (e *Engine) Gateway(ctx context.Context) (address netip.Addr, isLocal bool) {
	for _, name := range []string{testcontainers.Bridge, "podman"} {
		found, _ := e.NetworkInspect(ctx, name, client.NetworkInspectOptions{}) // an engine has one of them
		for _, c := range found.Network.IPAM.Config {
			if c.Subnet.Addr().Is4() {
				address = cmp.Or(address, c.Gateway, c.Subnet.Addr().Next())
			}
		}
	}
	if !address.IsValid() || e.Host != "127.0.0.1" {
		return address, false
	}
	probe, err := net.ListenPacket("udp4", netip.AddrPortFrom(address, 0).String())
	return address, err == nil && probe.Close() == nil
}

const removeAction = "remove-containers"

// Actions lets teardown.Recover remove what a killed run has left in the engine.
func Actions() teardown.Actions { return teardown.Actions{removeAction: removeRun} }

func (e *Engine) removal() teardown.Step {
	return teardown.Step{Description: "remove the containers, networks and volumes " + e.Run + "-*", Action: removeAction, Object: e.Run, Place: e.DaemonHost()}
}

func removeRun(ctx context.Context, s teardown.Step) (problems error) {
	ctx, cancel := Uninterrupted(ctx)
	defer cancel()
	e, err := Find(ctx)
	if err != nil {
		return err
	}
	defer e.provider.Close()
	if e.DaemonHost() != s.Place {
		return fmt.Errorf("expected the Docker engine %s, found %s: set DOCKER_HOST", s.Place, e.DaemonHost())
	}
	note := func(_ any, err error) {
		if !errdefs.IsNotFound(err) { // the reaper was faster
			problems = errors.Join(problems, err)
		}
	}
	ofRun := client.Filters{}.Add("label", runLabel+"="+s.Object)
	containers, noContainers := e.ContainerList(ctx, client.ContainerListOptions{All: true, Filters: ofRun})
	for _, c := range containers.Items {
		note(e.ContainerRemove(ctx, c.ID, client.ContainerRemoveOptions{Force: true, RemoveVolumes: true}))
	}
	networks, noNetworks := e.NetworkList(ctx, client.NetworkListOptions{Filters: ofRun})
	for _, n := range networks.Items {
		note(e.NetworkRemove(ctx, n.ID, client.NetworkRemoveOptions{}))
	}
	volumes, noVolumes := e.VolumeList(ctx, client.VolumeListOptions{Filters: ofRun})
	for _, v := range volumes.Items {
		note(e.VolumeRemove(ctx, v.Name, client.VolumeRemoveOptions{}))
	}
	return errors.Join(problems, noContainers, noNetworks, noVolumes)
}
