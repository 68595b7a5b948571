package kube

import (
	"cmp"
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// asRoot returns the security context of an agent that causes faults, with the one capability that it needs.
func asRoot(capability string) kubectl.Object {
	return kubectl.Object{
		"runAsUser": 0, "runAsNonRoot": false, "allowPrivilegeEscalation": false,
		"capabilities": kubectl.Object{"drop": []string{"ALL"}, "add": []string{capability}},
	}
}

// addFilterContainer adds an ephemeral container with an agent to a pod. Kubernetes keeps its entry until the pod is replaced.
func (d *Deployment) addFilterContainer(ctx context.Context, name string, isDryRun bool) error {
	pod, err := kubectl.Get[kubectl.Object](ctx, d.client, "pods", name)
	if err != nil {
		return err
	}
	spec, hasSpec := pod["spec"].(kubectl.Object)
	metadata, hasMetadata := pod["metadata"].(kubectl.Object)
	if !hasSpec || !hasMetadata {
		return fmt.Errorf("kubectl get: expected the pod %s, found another object", name)
	}
	earlier, _ := spec["ephemeralContainers"].([]any)
	spec["ephemeralContainers"] = append(earlier, d.agentContainer(namePrefix+d.run, asRoot("NET_ADMIN")))
	delete(metadata, "resourceVersion") // a change of the status is no conflict, and the server takes only the ephemeral containers
	path := fmt.Sprintf("/api/v1/namespaces/%s/pods/%s/ephemeralcontainers", d.client.Namespace, name)
	if isDryRun {
		path += "?dryRun=All"
	}
	_, err = d.client.Run(ctx, pod, "replace", "--raw="+path, "--filename=-")
	return err
}

// startFilterAgent starts an agent in the network of a pod.
func (d *Deployment) startFilterAgent(ctx context.Context, name string) (*Session, error) {
	if err := d.addFilterContainer(ctx, name, false); err != nil {
		return nil, err
	}
	container := namePrefix + d.run
	limit := cmp.Or(d.options.Wait, podStartTime)
	var pod kubectl.Pod
	var err error
	isDone := poll.Until(ctx, limit, podPause/2, func() bool {
		if pod, err = kubectl.Get[kubectl.Pod](ctx, d.client, "pods", name); err == nil {
			err = d.obstacleOf(pod, container)
		}
		return err != nil || troubleOf(pod, container) == ""
	})
	if !isDone {
		err = cmp.Or(ctx.Err(), fmt.Errorf("expected the container %s of the pod %s to run within %s (--wait)", container, name, limit))
	}
	if err != nil {
		return nil, err
	}
	return d.openSession(ctx, name, container)
}
