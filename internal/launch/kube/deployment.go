package kube

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Deployment is a StatefulSet of Nacos, as it was found at the start of a run.
type Deployment struct {
	Set kubectl.StatefulSet
	// Container is that of Nacos in the template, and Port its main port.
	Container kubectl.Container
	Port      int
	// Pods has a pod for each replica, in order. One that does not exist has only its name.
	Pods []kubectl.Pod
	// RunnerSidecars are the containers that the cluster has added to the pods of StartRunners.
	RunnerSidecars []string

	options Options
	client  *kubectl.Client
	// run is in the labels and names of all that the run creates.
	run string
}

// podPause is the time between two looks at pods. Each starts kubectl.
const podPause = time.Second

// Find checks the rights of the user, and reads the StatefulSet and its pods. further are the rights that the run needs after that.
func Find(ctx context.Context, o Options, further Rights) (*Deployment, error) {
	client, err := kubectl.New(ctx, o.Context, o.Namespace())
	if err != nil {
		return nil, err
	}
	if err := requireRights(ctx, client, o.rights(further)); err != nil {
		return nil, err
	}
	sets, err := kubectl.List[kubectl.StatefulSet](ctx, client, "statefulsets")
	if err != nil {
		return nil, err
	}
	d := &Deployment{options: o, client: client, run: strings.ToLower(rand.Text()[:8])}
	_, name, _ := strings.Cut(o.Name, "/")
	if d.Set, err = choose(sets, name); err != nil {
		return nil, fmt.Errorf("--kube: in %s: %w", client.Place(), err)
	}
	if d.Set.Spec.Replicas == 0 {
		return nil, fmt.Errorf("--kube: expected a replica of %s, found none", d)
	}
	d.Container = nacosIn(d.Set.Spec.Template.Spec.Containers)
	d.Port = portOf(d.Container)
	poll.Until(ctx, o.Wait, podPause, func() bool {
		d.Pods, err = d.readPods(ctx)
		return err != nil || d.RequireRunning() == nil
	})
	return d, err
}

func (d *Deployment) String() string {
	return fmt.Sprintf("the StatefulSet %s (%s)", d.Set.Metadata.Name, d.client.Place())
}

// choose returns the StatefulSet with a name, or else the only one of Nacos.
func choose(sets []kubectl.StatefulSet, name string) (kubectl.StatefulSet, error) {
	fits := func(s kubectl.StatefulSet) bool { return s.Metadata.Name == name }
	if name == "" {
		// Names and labels say less than images: the database of a release of Nacos has them too.
		fits = func(s kubectl.StatefulSet) bool { return slices.ContainsFunc(s.Spec.Template.Spec.Containers, isNacos) }
	}
	var chosen []kubectl.StatefulSet
	for _, s := range sets {
		if fits(s) {
			chosen = append(chosen, s)
		}
	}
	switch {
	case len(chosen) == 1:
		return chosen[0], nil
	case len(sets) == 0:
		return kubectl.StatefulSet{}, errors.New("expected a StatefulSet, found none: name its namespace, or use --target for a Deployment")
	case len(chosen) > 1:
		return kubectl.StatefulSet{}, fmt.Errorf("expected one StatefulSet of Nacos, found %s: name one as NAMESPACE/NAME", namesOf(chosen))
	}
	return kubectl.StatefulSet{}, fmt.Errorf("expected the StatefulSet %s, found only %s: name one as NAMESPACE/NAME",
		cmp.Or(name, "of Nacos"), namesOf(sets))
}

func namesOf(sets []kubectl.StatefulSet) string {
	var names []string
	for _, s := range sets {
		names = append(names, s.Metadata.Name)
	}
	return strings.Join(names, ", ")
}

// isNacos goes by the settings of the official image, or by the name of the image without its registry and organization.
func isNacos(c kubectl.Container) bool {
	if c.Variable("NACOS_APPLICATION_PORT")+c.Variable("NACOS_SERVERS")+c.Variable("PREFER_HOST_MODE") != "" {
		return true
	}
	image, _, _ := strings.Cut(path.Base(c.Image), ":")
	image, _, _ = strings.Cut(image, "@")
	return slices.Contains([]string{"nacos", "nacos-server", "nacos-tck", "rnacos"}, image)
}

// nacosIn returns the container of Nacos. If none looks like it, that is the first, because sidecars are added at the end.
func nacosIn(containers []kubectl.Container) kubectl.Container {
	return containers[max(slices.IndexFunc(containers, isNacos), 0)]
}

const defaultPort = 8848

// portOf does not go by the names of ports, which differ between the chart, the operator and the manifests.
func portOf(c kubectl.Container) int {
	if port, err := strconv.Atoi(c.Variable("NACOS_APPLICATION_PORT")); err == nil {
		return port
	}
	var declared []int
	for _, p := range c.Ports {
		declared = append(declared, p.ContainerPort)
	}
	// The Raft port also has a port 1000 above it, so the highest of such ports is the main one.
	slices.Sort(declared)
	for _, port := range slices.Backward(declared) {
		if !slices.Contains(declared, defaultPort) && slices.Contains(declared, port+wire.GRPCOffset) {
			return port
		}
	}
	return defaultPort
}

// readPods returns the pods as they are now, in the form of Deployment.Pods.
func (d *Deployment) readPods(ctx context.Context) ([]kubectl.Pod, error) {
	found, err := kubectl.List[kubectl.Pod](ctx, d.client, "pods", "--selector="+kubectl.Selector(d.Set.Spec.Selector.MatchLabels))
	if err != nil {
		return nil, err
	}
	pods := make([]kubectl.Pod, d.Set.Spec.Replicas)
	for i := range pods {
		name := fmt.Sprintf("%s-%d", d.Set.Metadata.Name, d.Set.Spec.Ordinals.Start+i)
		pods[i].Metadata.Name = name
		if at := slices.IndexFunc(found, func(p kubectl.Pod) bool { return p.Metadata.Name == name }); at >= 0 {
			pods[i] = found[at]
		}
	}
	return pods, nil
}

// PodNames returns those of Pods.
func (d *Deployment) PodNames() (names []string) {
	for _, pod := range d.Pods {
		names = append(names, pod.Metadata.Name)
	}
	return names
}

// Trouble returns why the container of Nacos does not run in a pod, as the end of a sentence about the pod, or "".
func (d *Deployment) Trouble(pod kubectl.Pod) string { return troubleOf(pod, d.Container.Name) }

func troubleOf(pod kubectl.Pod, container string) string {
	state := pod.Container(container).State
	switch {
	case pod.Metadata.UID == "":
		return "does not exist"
	case pod.Metadata.DeletionTimestamp != "":
		return "is being deleted"
	case state.Running != nil:
		return ""
	case state.Waiting != nil:
		return strings.TrimSpace("waits: " + state.Waiting.Reason + " " + state.Waiting.Message)
	case state.Terminated != nil:
		ended := state.Terminated
		return strings.TrimSpace(fmt.Sprintf("has ended with code %d: %s %s", ended.ExitCode, ended.Reason, ended.Message))
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == "PodScheduled" && c.Status == "False" {
			return "is Pending: " + c.Reason + " " + c.Message
		}
	}
	return "is " + pod.Status.Phase
}

// Running returns the pods in which Nacos runs.
func (d *Deployment) Running() []kubectl.Pod {
	return slices.DeleteFunc(slices.Clone(d.Pods), func(pod kubectl.Pod) bool { return d.Trouble(pod) != "" })
}

// RequireRunning returns an error unless Nacos runs in all pods.
func (d *Deployment) RequireRunning() error {
	for _, pod := range d.Pods {
		if trouble := d.Trouble(pod); trouble != "" {
			return fmt.Errorf("expected all pods of %s to run, %s %s; wait with --wait, or see nacos-tck doctor --kube %s",
				d, pod.Metadata.Name, trouble, d.options.Name)
		}
	}
	return nil
}

// Services returns those that select the pods.
func (d *Deployment) Services(ctx context.Context) ([]kubectl.Service, error) {
	all, err := kubectl.List[kubectl.Service](ctx, d.client, "services")
	return slices.DeleteFunc(all, func(s kubectl.Service) bool {
		for name, value := range s.Spec.Selector {
			if d.Set.Spec.Template.Metadata.Labels[name] != value {
				return true
			}
		}
		return len(s.Spec.Selector) == 0
	}), err
}
