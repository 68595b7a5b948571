package kube

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Undo ends the agents of all runs in the namespace, and with them their faults. It finds them in the cluster, so it also works on
// another machine, and without the StatefulSet. It returns what it has done, when that is complete.
func Undo(ctx context.Context, o Options) (done []string, err error) {
	client, err := kubectl.New(ctx, o.Context, o.Namespace())
	if err != nil {
		return nil, err
	}
	if err := requireRights(ctx, client, ToUndo); err != nil {
		return nil, err
	}
	jobs, errJobs := kubectl.List[identity](ctx, client, "jobs", "--selector="+runLabel)
	pods, errPods := kubectl.List[kubectl.Pod](ctx, client, "pods")
	failures := []error{errJobs, errPods}
	step := func(description string, failure error) {
		if failure == nil {
			done = append(done, description)
		} else {
			failures = append(failures, fmt.Errorf("%s: %w", description, failure))
		}
	}
	for _, job := range jobs {
		step("delete the Job "+job.Metadata.Name, deleteJob(ctx, client, job.Metadata.Name))
	}
	for _, pod := range pods {
		for _, container := range agentsIn(pod) {
			step(fmt.Sprintf("end the container %s of the pod %s", container.Name, pod.Metadata.Name), stopAgent(ctx, client, pod, container))
		}
	}
	if err := errors.Join(failures...); err != nil {
		return done, err
	}
	return done, awaitNoAgents(ctx, client)
}

// agentsIn returns the ephemeral containers of runs that have not ended.
func agentsIn(pod kubectl.Pod) (containers []kubectl.Container) {
	for _, c := range pod.Spec.EphemeralContainers {
		if strings.HasPrefix(c.Name, namePrefix) && pod.Container(c.Name).State.Running != nil {
			containers = append(containers, c)
		}
	}
	return containers
}

func stopAgent(ctx context.Context, client *kubectl.Client, pod kubectl.Pod, container kubectl.Container) error {
	stop := []string{"sh", "-c", ": >" + stopFile}
	if len(container.Command) > 0 && container.Command[0] == ownProgram {
		stop = []string{ownProgram, "kube", "agent", "stop"}
	}
	_, err := client.Run(ctx, nil, append([]string{"exec", pod.Metadata.Name, "--container=" + container.Name, "--"}, stop...)...)
	if err == nil {
		return nil
	}
	// The container may have ended meanwhile, also because of this call.
	hasEnded := poll.Until(ctx, closingTime, podPause, func() bool {
		pods, unread := kubectl.List[kubectl.Pod](ctx, client, "pods", "--field-selector=metadata.name="+pod.Metadata.Name)
		return unread == nil && (len(pods) == 0 || pods[0].Container(container.Name).State.Running == nil)
	})
	if hasEnded {
		return nil
	}
	return err
}

func awaitNoAgents(ctx context.Context, client *kubectl.Client) (left error) {
	poll.Until(ctx, cleanUpTime, podPause, func() bool {
		var pods []kubectl.Pod
		pods, left = kubectl.List[kubectl.Pod](ctx, client, "pods")
		for _, pod := range pods {
			if pod.Metadata.Labels[runLabel] != "" || len(agentsIn(pod)) > 0 {
				left = fmt.Errorf("expected the agents to end within %s, one still runs in the pod %s", cleanUpTime, pod.Metadata.Name)
			}
		}
		return left == nil
	})
	return left
}
