package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/existing"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Cluster implements cluster.Cluster. A command of --fault replaces a built-in fault.
type Cluster struct {
	*existing.Cluster
	deployment   *Deployment
	storage      Storage
	allowsFaults bool
	// Why the rights or the rules of the namespace forbid a way to cause faults, or nil.
	noDeletion, noClaimDeletion, noSignals, noFilters, noRemoval error

	// starting is locked while an agent starts.
	starting sync.Mutex
	// signalAgents are by the name of the node, filterAgents by the UID of the pod.
	signalAgents map[string]*Job
	filterAgents map[string]*Session

	mu sync.Mutex
	// filters counts the faults of the network that are in place.
	filters int
}

// NewCluster returns the nodes as a cluster without faults, which closes them.
func (d *Deployment) NewCluster(nodes *existing.Cluster) *Cluster {
	return &Cluster{Cluster: nodes, deployment: d, storage: d.Storage(), signalAgents: map[string]*Job{}, filterAgents: map[string]*Session{}}
}

// AllowFaults refuses a cluster that is not healthy, finds out which faults it can have, and tells the user. It is called before any
// other method.
func (c *Cluster) AllowFaults(ctx context.Context) error {
	d := c.deployment
	d.options.say("faults will hit the pods %s of %s", strings.Join(d.PodNames(), ", "), d)
	if err := c.awaitHealth(ctx); err != nil {
		return fmt.Errorf("expected a healthy cluster before any fault, but %w; wait with --wait, or see nacos-tck doctor --kube %s",
			err, d.options.Name)
	}
	if err := c.probe(ctx); err != nil {
		return err
	}
	c.allowsFaults = true
	c.announce()
	return nil
}

// formingTime is enough for an election, and for the nodes to notice a member that has just started.
const formingTime = 20 * time.Second

func (c *Cluster) awaitHealth(ctx context.Context) (problem error) {
	poll.Until(ctx, cmp.Or(c.deployment.options.Wait, formingTime), 2*podPause, func() bool {
		problem = c.deployment.checkHealth(ctx, c.Nodes())
		return problem == nil
	})
	return problem
}

func (d *Deployment) checkHealth(ctx context.Context, nodes []*fixtures.Target) error {
	pods, err := d.readPods(ctx)
	if err != nil {
		return err
	}
	for i, pod := range pods {
		name := pod.Metadata.Name
		listed := members.List(ctx, nodes[i].HTTPOptions())
		_, absent := members.ByHealth(listed)
		switch {
		case d.Trouble(pod) != "":
			return fmt.Errorf("%s %s", name, d.Trouble(pod))
		case !pod.Container(d.Container.Name).Ready:
			return fmt.Errorf("%s is not ready", name)
		case len(listed) == 0: // the account may not read them
		case d.CompareMembers(listed) != "":
			return fmt.Errorf("%s %s", name, d.CompareMembers(listed))
		case len(absent) > 0:
			return fmt.Errorf("%s lists %s as not up", name, strings.Join(absent, ", "))
		}
		for group, state := range members.StoppedGroupsIn(listed) {
			return fmt.Errorf("the Raft group %s %s", group, state)
		}
	}
	return nil
}

// probe tries the ways to cause faults in dry runs.
func (c *Cluster) probe(ctx context.Context) error {
	d := c.deployment
	missing, err := d.client.Missing(ctx, d.options.ToCauseFaults())
	if err != nil {
		return err
	}
	noProgram := d.checkProgram(ctx, d.Pods...)
	c.noDeletion = lackOf(toDeletePods, missing)
	c.noClaimDeletion = lackOf(toDeleteClaims, missing)
	if c.noSignals = cmp.Or(noProgram, lackOf(ToRunPods, missing)); c.noSignals == nil {
		if _, err := d.planSignals(ctx, d.Pods[0]); err != nil {
			c.noSignals = fmt.Errorf("it needs a pod with hostPID, which is refused: %w", err)
		}
	}
	if c.noRemoval = lackOf(toExec, missing); c.noRemoval == nil {
		c.noRemoval = d.canReplaceMembers(ctx)
	}
	c.noFilters = cmp.Or(noProgram, lackOf(toFilter, missing))
	switch {
	case c.noFilters != nil:
	case d.Set.Spec.Template.Spec.HostNetwork:
		c.noFilters = errors.New("the pods have hostNetwork, so the fault would hit all traffic between their nodes")
	default:
		if err := d.addFilterContainer(ctx, d.Pods[0].Metadata.Name, true); err != nil {
			c.noFilters = fmt.Errorf("it needs an ephemeral container with NET_ADMIN, which is refused: %w", err)
		}
	}
	return ctx.Err()
}

// Supported are the faults that need no command of the user.
var Supported = faults.Support{
	cluster.Kill, cluster.Stop, cluster.Erase, cluster.Pause, cluster.Partition, cluster.Loss, cluster.Throttle, cluster.Remove,
}

// announce lists the built-in faults that are not possible, with one line for each reason.
func (c *Cluster) announce() {
	var reasons []string
	kinds := map[string][]string{}
	for _, kind := range Supported {
		if err := c.obstacle(kind); err != nil && !c.HasCommand(kind) {
			if kinds[err.Error()] == nil {
				reasons = append(reasons, err.Error())
			}
			kinds[err.Error()] = append(kinds[err.Error()], string(kind))
		}
	}
	for _, reason := range reasons {
		c.deployment.options.say("not possible: %s: %s", strings.Join(kinds[reason], ", "), reason)
	}
	if probe := c.deployment.Container.LivenessProbe; probe != nil && c.noSignals == nil {
		tolerated := time.Duration(probe.FailureThreshold*max(probe.PeriodSeconds, probe.TimeoutSeconds)) * time.Second
		c.deployment.options.say("the liveness probe restarts a node that is paused for about %s", tolerated)
	}
}

// CanInject implements cluster.Cluster.
func (c *Cluster) CanInject(f cluster.Fault) error {
	if f.Kind.OfClients() || c.HasCommand(f.Kind) {
		return c.Cluster.CanInject(f)
	}
	if err := faults.Check(f, len(c.deployment.Pods)); err != nil {
		return err
	}
	if err := c.obstacle(f.Kind); err != nil {
		return fmt.Errorf("the fault %s is not possible: %w", f.Kind, err)
	}
	return nil
}

// obstacle returns why a kind of fault is not possible without a command. No fault is replaced by one that does more or less.
func (c *Cluster) obstacle(kind cluster.Kind) error {
	switch {
	case !c.allowsFaults:
		return errors.New("it interrupts all clients of the deployment and can destroy its data; if that is acceptable, add --disposable")
	case !Supported.Has(kind):
		return fmt.Errorf("on Kubernetes it needs a command: --fault '%s=COMMAND'", kind)
	case kind == cluster.Remove:
		return c.noRemoval
	case kind == cluster.Erase:
		return c.obstacleToErase()
	case (kind == cluster.Kill || kind == cluster.Stop) && c.storage.Place == InContainer:
		return errors.New("a node would also lose its data, because " + DataDirectory + " is on no volume")
	case kind == cluster.Stop && c.deletesToStop():
		return nil
	case kind == cluster.Stop && c.noSignals != nil && c.storage.SurvivesPod():
		return c.noDeletion
	case kind == cluster.Stop && c.noSignals != nil:
		return fmt.Errorf("deleting the pod would erase its data, and a signal is not possible: %w", c.noSignals)
	case kind.OfNetwork():
		return c.noFilters
	}
	return c.noSignals
}

// deletesToStop reports whether the fault cluster.Stop deletes the pod, as a rollout does. Otherwise it restarts only the container.
func (c *Cluster) deletesToStop() bool { return c.storage.SurvivesPod() && c.noDeletion == nil }

func (c *Cluster) obstacleToErase() error {
	switch c.storage.Place {
	case InVolume:
		return fmt.Errorf("the data is on the volume %s, which only a command can empty: --fault 'erase=COMMAND'", c.storage.Volume)
	case InClaim:
		if !c.deployment.options.DeleteClaims {
			return errors.New("it would delete a PersistentVolumeClaim: allow that with --kube-delete-claims")
		}
		return cmp.Or(c.noClaimDeletion, c.noDeletion)
	}
	return c.noDeletion
}

// Close ends the agents and their faults, and then removes the data of the run.
func (c *Cluster) Close() (err error) {
	c.starting.Lock()
	defer c.starting.Unlock()
	for _, s := range c.filterAgents {
		s.close()
	}
	for _, job := range c.signalAgents {
		err = errors.Join(err, job.Close())
	}
	clear(c.filterAgents)
	clear(c.signalAgents)
	return errors.Join(err, c.Cluster.Close())
}
