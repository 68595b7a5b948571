package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// The labels of all that a run creates.
const (
	runLabel     = "nacos-tck/run"
	jobLabel     = "nacos-tck/job"
	managerLabel = "app.kubernetes.io/managed-by"
)

// namePrefix begins the names of Jobs and of ephemeral containers.
const namePrefix = "nacos-tck-"

const (
	// podStartTime is the default time limit for the start of a pod of the run, which may have to pull its image.
	podStartTime = 5 * time.Minute
	// jobDeadline ends a Job whatever its pods do, and timeToLive removes one that has ended.
	jobDeadline = 7 * 24 * time.Hour
	timeToLive  = 30 * time.Second
	// cleanUpTime is how long a pod that is deleted may take to remove its data from Nacos.
	cleanUpTime = 2 * time.Minute
)

const agentName = "agent"

// Job is an Indexed Job with an agent in each pod.
type Job struct {
	// Sessions has one for each pod.
	Sessions []*Session

	deployment *Deployment
	name       string
}

func (d *Deployment) labels(job string) map[string]string {
	return map[string]string{managerLabel: "nacos-tck", runLabel: d.run, jobLabel: job}
}

// StartRunners starts pods for commands. Nacos must run in at least one pod. The caller closes the Job.
func (d *Deployment) StartRunners(ctx context.Context, count int) (*Job, error) {
	pod, err := d.planRunners(ctx, count)
	if err != nil {
		return nil, err
	}

	d.options.say("starting the Job %s%s in %s; pods: %d", namePrefix, d.run, d.client.Place(), count)
	return d.startJob(ctx, namePrefix+d.run, count, pod)
}

// startJob returns when the agents of all pods answer. After an error nothing is left.
func (d *Deployment) startJob(ctx context.Context, name string, count int, pod template) (*Job, error) {
	j := &Job{deployment: d, name: name}
	_, err := d.client.Create(ctx, kubectl.Object{
		"apiVersion": "batch/v1", "kind": "Job", "metadata": kubectl.Object{"name": name, "labels": d.labels(name)},
		"spec": kubectl.Object{
			"completionMode": "Indexed", "completions": count, "parallelism": count, "backoffLimit": 0,
			"activeDeadlineSeconds": int(jobDeadline.Seconds()), "ttlSecondsAfterFinished": int(timeToLive.Seconds()),
			"template": pod.labelled(d.labels(name)),
		},
	})
	if err == nil {
		err = j.connect(ctx, count)
	}
	if err != nil {
		return nil, errors.Join(err, j.Close()) // an interrupted kubectl may have created it
	}
	return j, nil
}

// connect opens the session of each pod as soon as it runs, so that no agent gives up while another pod starts.
func (j *Job) connect(ctx context.Context, count int) error {
	d := j.deployment
	limit := cmp.Or(d.options.Wait, podStartTime)
	group, ctx := errgroup.WithContext(ctx)
	var mu sync.Mutex
	started := map[string]bool{}
	group.Go(func() (obstacle error) {
		waiting := "has not been created"
		isDone := poll.Until(ctx, limit, podPause/2, func() bool {
			var pods []kubectl.Pod
			if pods, obstacle = j.pods(ctx); obstacle == nil && len(pods) < count {
				obstacle = j.failedCreation(ctx)
			}
			for _, pod := range pods {
				name := pod.Metadata.Name
				if trouble := troubleOf(pod, agentName); trouble != "" {
					waiting = name + " " + trouble
					obstacle = cmp.Or(obstacle, d.obstacleOf(pod, agentName))
				} else if !started[name] {
					started[name] = true
					group.Go(func() error {
						s, err := d.openSession(ctx, name, agentName)
						mu.Lock()
						defer mu.Unlock()
						if err == nil {
							j.Sessions = append(j.Sessions, s)
						}
						return err
					})
				}
			}
			return obstacle != nil || len(started) >= count
		})
		if !isDone {
			return cmp.Or(ctx.Err(), fmt.Errorf("expected the pods of the Job %s to run within %s (--wait), one %s", j.name, limit, waiting))
		}
		return obstacle
	})
	err := group.Wait()
	slices.SortFunc(j.Sessions, func(a, b *Session) int { return cmp.Compare(j.indexOf(a.Pod), j.indexOf(b.Pod)) })
	return err
}

// indexOf reads the name of a pod, which is that of the Job, the index and a random text.
func (j *Job) indexOf(pod string) (index int) {
	_, _ = fmt.Sscanf(pod, j.name+"-%d", &index) // any order will do
	return index
}

func (j *Job) pods(ctx context.Context) ([]kubectl.Pod, error) {
	return kubectl.List[kubectl.Pod](ctx, j.deployment.client, "pods", "--selector="+jobLabel+"="+j.name)
}

// failedCreation returns the event of a Job that cannot create a pod, as beyond a quota.
func (j *Job) failedCreation(ctx context.Context) error {
	selector := "--field-selector=reason=FailedCreate,involvedObject.name=" + j.name
	events, err := kubectl.List[kubectl.Event](ctx, j.deployment.client, "events", selector)
	if len(events) > 0 {
		return fmt.Errorf("expected the Job %s to create its pods: %s", j.name, events[0].Message)
	}
	return err
}

// obstacleOf returns an error for a container that will not start by itself. With --wait, an autoscaler has time to add a node.
func (d *Deployment) obstacleOf(pod kubectl.Pod, container string) error {
	state := pod.Container(container).State
	isUnschedulable := slices.ContainsFunc(pod.Status.Conditions, func(c kubectl.Condition) bool { return c.Reason == "Unschedulable" })
	isStuck := state.Waiting != nil && !slices.Contains([]string{"", "ContainerCreating", "PodInitializing"}, state.Waiting.Reason)
	if isStuck || state.Terminated != nil || pod.Status.Phase == "Failed" || isUnschedulable && d.options.Wait == 0 {
		return fmt.Errorf("expected nacos-tck to run in the pod %s, which %s", pod.Metadata.Name, troubleOf(pod, container))
	}
	return nil
}

// Explain adds what Kubernetes knows about the pod of a session to an error of that session.
func (j *Job) Explain(ctx context.Context, s *Session, failure error) error {
	const reportTime = 3 * time.Second // until the kubelet reports the end of a container
	ctx = context.WithoutCancel(ctx)
	trouble := ""
	poll.Until(ctx, reportTime, podPause, func() bool {
		pod, err := kubectl.Get[kubectl.Pod](ctx, j.deployment.client, "pods", s.Pod)
		if err == nil || errors.Is(err, kubectl.ErrNotFound) {
			trouble = troubleOf(pod, agentName)
		}
		return trouble != ""
	})
	if trouble == "" {
		return fmt.Errorf("pod %s: %w", s.Pod, failure)
	}
	return fmt.Errorf("the pod %s %s: %w", s.Pod, trouble, failure)
}

// Close ends the agents and deletes the Job with its pods.
func (j *Job) Close() error {
	var closing sync.WaitGroup
	for _, s := range j.Sessions {
		closing.Go(s.close)
	}
	closing.Wait()
	ctx := context.Background()
	if err := deleteJob(ctx, j.deployment.client, j.name); err != nil {
		return fmt.Errorf("delete the Job %s, which nacos-tck chaos undo --kube %s also does: %w", j.name, j.deployment.options.Name, err)
	}
	poll.Until(ctx, closingTime, podPause/2, func() bool { // Kubernetes goes on by itself after that
		pods, err := j.pods(ctx)
		return err != nil || len(pods) == 0
	})
	return nil
}

// deleteJob returns when reads show that the Job is gone, and that its pods are gone or shut down.
func deleteJob(ctx context.Context, client *kubectl.Client, name string) error {
	if err := client.Delete(ctx, "job/"+name); err != nil {
		return err
	}

	var deletionErr error
	poll.Until(ctx, closingTime, podPause/2, func() bool {
		deletionErr = confirmDeletion(ctx, client, name)
		return deletionErr == nil
	})
	return deletionErr
}

func confirmDeletion(ctx context.Context, client *kubectl.Client, job string) error {
	selector := "--selector=" + jobLabel + "=" + job
	jobs, err := kubectl.List[identity](ctx, client, "jobs", selector)
	// Without the right to list Jobs, the pods are the only evidence.
	if err != nil && !strings.Contains(err.Error(), "(Forbidden)") {
		return err
	}
	if len(jobs) > 0 {
		return errors.New("kubectl has reported no error, but the Job is still there: look at its finalizers")
	}

	pods, err := kubectl.List[identity](ctx, client, "pods", selector)
	for _, pod := range pods {
		if pod.Metadata.DeletionTimestamp == "" {
			return fmt.Errorf("kubectl has reported no error, but the pod %s is still there", pod.Metadata.Name)
		}
	}
	return err
}
