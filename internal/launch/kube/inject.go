package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Inject implements cluster.Cluster. It needs no journal: Kubernetes starts a node that has ended at once, however long the fault lasts,
// and agents end their faults when their session ends.
func (c *Cluster) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	if f.Kind.OfClients() || c.HasCommand(f.Kind) {
		return c.Cluster.Inject(ctx, f)
	}
	if err := c.CanInject(f); err != nil {
		return nil, err
	}
	pods, err := c.deployment.readPods(ctx)
	if err != nil {
		return nil, err
	}
	switch {
	case f.Kind == cluster.Remove:
		return c.remove(ctx, f, pods)
	case f.Kind.OfNetwork():
		return c.filter(ctx, f, pods)
	case f.Kind == cluster.Erase || f.Kind == cluster.Stop && c.deletesToStop():
		return faults.OnEach(ctx, f.Nodes, func(node int) (cluster.Undo, error) { return c.deletePod(ctx, pods[node], f.Kind) })
	}
	for _, node := range f.Nodes { // first, so that all get their signal at the same time
		if _, err := c.signalAgent(ctx, pods[node]); err != nil {
			return nil, err
		}
	}
	return faults.OnEach(ctx, f.Nodes, func(node int) (cluster.Undo, error) { return c.signal(ctx, pods[node], f.Kind) })
}

// done returns the Undo of a fault that Kubernetes undoes.
func done(format string, args ...any) cluster.Undo {
	return func(context.Context) (cluster.Effect, error) { return faults.Effectf(format, args...), nil }
}

// deletePod returns when the pod is gone. The server gets SIGTERM, and shuts down.
func (c *Cluster) deletePod(ctx context.Context, pod kubectl.Pod, kind cluster.Kind) (cluster.Undo, error) {
	d := c.deployment
	name := pod.Metadata.Name
	if c.countFilters(0) > 0 {
		return nil, errors.New("a new pod would have another address, and so escape the fault of the network")
	}
	if trouble := d.Trouble(pod); trouble != "" {
		return nil, fmt.Errorf("the pod %s %s", name, trouble)
	}
	deletesClaim := kind == cluster.Erase && c.storage.Place == InClaim
	claimName := c.storage.Volume + "-" + name
	var claim identity
	var err error
	if deletesClaim {
		if claim, err = kubectl.Get[identity](ctx, d.client, "persistentvolumeclaims", claimName); err != nil {
			return nil, err
		}
		// A claim that is being deleted must not stay with its pod, which would lose its data at some later time.
		ctx = context.WithoutCancel(ctx)
		err = d.client.Delete(ctx, "persistentvolumeclaims/"+claimName)
	}
	if err == nil {
		err = d.client.Delete(ctx, "pods/"+name)
	}
	if err == nil {
		err = d.awaitGone(ctx, "pods", pod.Metadata)
	}
	switch {
	case err != nil:
		return nil, err
	case deletesClaim:
		return done("the pod %s and its claim %s were deleted", name, claimName), d.awaitGone(ctx, "persistentvolumeclaims", claim.Metadata)
	case kind == cluster.Erase:
		return done("the pod %s was deleted, and its data with it", name), nil
	}
	return done("the pod %s was deleted, and has kept its volume", name), nil
}

// identity is any object.
type identity struct{ Metadata kubectl.Metadata }

// awaitGone waits until an object is gone, or another has its name.
func (d *Deployment) awaitGone(ctx context.Context, resource string, old kubectl.Metadata) error {
	limit := cmp.Or(d.options.Wait, podStartTime)
	isGone := poll.Until(ctx, limit, podPause/2, func() bool {
		now, err := kubectl.Get[identity](ctx, d.client, resource, old.Name)
		return errors.Is(err, kubectl.ErrNotFound) || err == nil && now.Metadata.UID != old.UID
	})
	if !isGone {
		return cmp.Or(ctx.Err(), fmt.Errorf("expected %s/%s to be gone after %s (--wait), it is still there", resource, old.Name, limit))
	}
	return nil
}

var actions = map[cluster.Kind]agent.Action{cluster.Kill: agent.Kill, cluster.Stop: agent.Terminate, cluster.Pause: agent.Pause}

func (c *Cluster) signal(ctx context.Context, pod kubectl.Pod, kind cluster.Kind) (cluster.Undo, error) {
	d := c.deployment
	name := pod.Metadata.Name
	session, err := c.signalAgent(ctx, pod)
	if err != nil {
		return nil, err
	}
	_, container, _ := strings.Cut(pod.Container(d.Container.Name).ContainerID, "://")
	run := session.Start(agent.Task{Signal: &agent.Signal{Container: container, Action: actions[kind]}}, nil)
	if err := run.AwaitFault(ctx); err != nil {
		run.Stop()
		return nil, fmt.Errorf("pod %s: %w", name, err)
	}
	switch kind {
	case cluster.Kill:
		return done("the container of the pod %s was killed", name), nil
	case cluster.Stop:
		return done("the container of the pod %s shut down", name), nil
	}
	return func(ctx context.Context) (cluster.Effect, error) {
		result, err := run.Undo(ctx)
		if err != nil || !result.Ends {
			return faults.Effectf("the container of the pod %s was paused", name), err
		}
		// The old server may still answer for a moment, and the run would take that for the return of the node.
		return faults.Effectf("the container of the pod %s was paused, and Kubernetes has restarted it", name), d.awaitRestart(ctx, pod)
	}, nil
}

func (d *Deployment) awaitRestart(ctx context.Context, old kubectl.Pod) error {
	poll.Until(ctx, cmp.Or(d.options.Wait, podStartTime), podPause, func() bool {
		now, err := kubectl.Get[kubectl.Pod](ctx, d.client, "pods", old.Metadata.Name)
		isOther := now.Container(d.Container.Name).ContainerID != old.Container(d.Container.Name).ContainerID
		return err == nil && (isOther || d.Trouble(now) != "")
	})
	return ctx.Err()
}

// signalAgent returns the agent on the node of a pod that runs, and starts it if there is none.
func (c *Cluster) signalAgent(ctx context.Context, pod kubectl.Pod) (*Session, error) {
	d := c.deployment
	if trouble := d.Trouble(pod); trouble != "" {
		return nil, fmt.Errorf("the pod %s %s", pod.Metadata.Name, trouble)
	}
	c.starting.Lock()
	defer c.starting.Unlock()
	node := pod.Spec.NodeName
	if c.signalAgents[node] == nil {
		planned, err := d.planSignals(ctx, pod)
		if err != nil {
			return nil, err
		}

		job, err := d.startJob(ctx, fmt.Sprintf("%s%s-signals-%d", namePrefix, d.run, len(c.signalAgents)), 1, planned)
		if err != nil {
			return nil, err
		}
		c.signalAgents[node] = job
	}
	return c.signalAgents[node].Sessions[0], nil
}

// filter drops packets at the nodes of the fault. Port-forwards arrive inside the pod, so it spares the clients.
func (c *Cluster) filter(ctx context.Context, f cluster.Fault, pods []kubectl.Pod) (cluster.Undo, error) {
	rule := agent.Filter{OneWay: f.OneWay, Share: f.Share, Rate: f.Rate}
	if f.Port != "" {
		rule.Port = c.deployment.Port + faults.PortOffsets[f.Port]
	}
	sessions := map[int]*Session{}
	for node, pod := range pods {
		var err error
		switch {
		case len(parseAddresses(pod)) == 0:
			err = fmt.Errorf("the pod %s has no address", pod.Metadata.Name)
		case slices.Contains(f.Nodes, node):
			sessions[node], err = c.filterAgent(ctx, pod)
		}
		if err != nil {
			return nil, err
		}
	}
	return faults.OnEach(ctx, f.Nodes, func(node int) (cluster.Undo, error) {
		rule := rule
		for _, link := range f.Links(len(pods)) {
			if link.From == node {
				rule.Peers = append(rule.Peers, parseAddresses(pods[link.To])...)
			}
		}
		rule.OneWay = f.OneWay || len(f.Nodes) == len(pods) // the peer filters the other direction

		run := sessions[node].Start(agent.Task{Filter: &rule}, nil)
		if err := run.AwaitFault(ctx); err != nil {
			run.Stop()
			return nil, fmt.Errorf("pod %s: %w", sessions[node].Pod, err)
		}
		c.countFilters(+1)
		return func(ctx context.Context) (cluster.Effect, error) {
			defer c.countFilters(-1)
			result, err := run.Undo(ctx)
			if result.Dropped == 0 { // then only the clients can show an effect
				return "", err
			}
			return faults.Effectf("the pod %s dropped %d packets", sessions[node].Pod, result.Dropped), err
		}, nil
	})
}

// countFilters changes the number of faults of the network, and returns it.
func (c *Cluster) countFilters(change int) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.filters += change
	return c.filters
}

// filterAgent returns the agent in a pod, and starts it if there is none.
func (c *Cluster) filterAgent(ctx context.Context, pod kubectl.Pod) (*Session, error) {
	c.starting.Lock()
	defer c.starting.Unlock()
	if c.filterAgents[pod.Metadata.UID] == nil {
		session, err := c.deployment.startFilterAgent(ctx, pod.Metadata.Name)
		if err != nil {
			return nil, err
		}
		c.filterAgents[pod.Metadata.UID] = session
	}
	return c.filterAgents[pod.Metadata.UID], nil
}
