package containers

import (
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

	"github.com/nacos-tck/nacos-tck/chaos/journal"
)

// engine is a Docker engine, for one run.
type engine struct {
	client.APIClient
	provider *testcontainers.DockerProvider
	host     string // of published ports
	run      string // the value of runLabel, and the start of all names
	secret   string
}

const runLabel = "nacos-tck.chaos"

func findEngine(ctx context.Context) (*engine, error) {
	// Without the name of the bridge, the provider would make a network and leave it behind.
	provider, err := testcontainers.NewDockerProvider(testcontainers.WithLogger(log.NewNoopLogger()), testcontainers.WithDefaultBridgeNetwork(testcontainers.Bridge))
	if err == nil {
		err = provider.Health(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("expected a Docker engine, found none: start it, or name its socket in DOCKER_HOST; --process needs no engine (%s)",
			strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	e := &engine{APIClient: provider.Client(), provider: provider, run: "nacos-tck-" + strings.ToLower(rand.Text()[:10]), secret: rand.Text() + rand.Text()}
	if e.host, err = provider.DaemonHost(ctx); err != nil {
		return nil, errors.Join(err, provider.Close())
	}
	if e.host == "localhost" {
		e.host = "127.0.0.1"
	}
	return e, nil
}

// uninterrupted returns the context for changes. The engine finishes a request that was cancelled, which would make things after
// the run has removed its things.
func uninterrupted(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
}

// labels include those by which the reaper of testcontainers removes the things of a killed run.
func (e *engine) labels() map[string]string {
	labels := testcontainers.GenericLabels()
	labels[runLabel] = e.run
	return labels
}

func (e *engine) pull(ctx context.Context, image string) error {
	_, err := e.ImageInspect(ctx, image)
	if errdefs.IsNotFound(err) {
		err = e.provider.PullImage(ctx, image)
	}
	if err != nil {
		return fmt.Errorf("get the image %s: %w", image, err)
	}
	return nil
}

// gateway returns the address at which a container reaches the machine of the engine, and whether that is this machine.
func (e *engine) gateway(ctx context.Context, container string) (address netip.Addr, isLocal bool) {
	found, err := e.ContainerInspect(ctx, container, client.ContainerInspectOptions{})
	if err != nil || e.host != "127.0.0.1" {
		return address, false
	}
	for name, endpoint := range found.Container.NetworkSettings.Networks {
		if !strings.HasPrefix(name, e.run) {
			address = endpoint.Gateway
		}
	}
	probe, err := net.ListenPacket("udp4", netip.AddrPortFrom(address, 0).String())
	return address, err == nil && probe.Close() == nil
}

const removeAction = "remove-containers"

// Actions lets journal.Recover remove what a killed run has left in the engine.
func Actions() journal.Actions { return journal.Actions{removeAction: removeRun} }

func (e *engine) removal() journal.Step {
	return journal.Step{Description: "remove the containers, networks and volumes " + e.run + "-*", Action: removeAction, Object: e.run, Place: e.DaemonHost()}
}

func removeRun(ctx context.Context, s journal.Step) (problems error) {
	ctx, cancel := uninterrupted(ctx)
	defer cancel()
	e, err := findEngine(ctx)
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
