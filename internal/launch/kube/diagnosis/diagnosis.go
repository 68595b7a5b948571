// Package diagnosis finds the causes of trouble in the Kubernetes objects of a deployment. It sends nothing.
package diagnosis

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Facts are what has been read.
type Facts struct {
	*kube.Deployment
	// Services select the pods. They count only if KnowsServices.
	Services      []kubectl.Service
	KnowsServices bool
	// Members has the list of each pod that shows one, by the name of the pod.
	Members map[string][]api.Member
	// HasGRPC is true for a release whose clients need the gRPC port.
	HasGRPC bool
}

// Findings returns the problems and the notes.
func (f Facts) Findings() []finding.Finding {
	return slices.Concat(f.pods(), f.members(), f.grpcPorts(), f.memberNames(), f.storage(), f.readiness())
}

func (f Facts) pods() (all []finding.Finding) {
	for _, pod := range f.Pods {
		name := pod.Metadata.Name
		trouble := f.Trouble(pod)
		if trouble == "" && !pod.Container(f.Container.Name).Ready {
			trouble = "runs, but its startup or readiness probe has not succeeded"
		}
		if trouble != "" {
			all = append(all, finding.Finding{
				ID: "kube-pod", Level: finding.Problem, Title: "The pod " + name + " serves no clients.",
				Evidence: "It " + strings.TrimSuffix(trouble, ".") + ".",
				Next:     fmt.Sprintf("Unless it has just been started, read kubectl describe pod %[1]s and kubectl logs %[1]s --previous.", name),
			})
		}
	}
	return all
}

func (f Facts) members() []finding.Finding {
	var differences []string
	for _, pod := range slices.Sorted(maps.Keys(f.Members)) {
		if difference := f.CompareMembers(f.Members[pod]); difference != "" {
			differences = append(differences, pod+" "+difference+".")
		}
	}
	if len(differences) == 0 {
		return nil
	}
	return []finding.Finding{{
		ID: "kube-members", Level: finding.Problem, Title: "The members of the cluster differ from the pods of the StatefulSet.",
		Evidence: strings.Join(differences, " "),
		Next: "Give NACOS_SERVERS one name for each replica, or let the peer-finder reach the headless Service. Members need names and not " +
			"addresses (PREFER_HOST_MODE=hostname), and more than one replica needs MODE=cluster.",
	}}
}

func (f Facts) storage() []finding.Finding {
	s := f.Storage()
	lost := "configurations, accounts and persistent instances"
	if s.HasDatabase {
		lost = "persistent instances and the metadata set in the console"
	}
	note := finding.Finding{
		ID: "kube-storage", Level: finding.Note, Title: "If all pods are replaced at once, the " + lost + " are lost.",
		Next: "Mount a volumeClaimTemplate at " + kube.DataDirectory + ": persistence.enabled in the Helm chart, volume.enabled for the operator.",
	}
	switch {
	case s.SurvivesPod():
		return nil
	case s.Place == kube.InContainer:
		note.Evidence = "No volume is mounted at " + kube.DataDirectory + ", so a node loses its data also when its container restarts."
	case s.Place == kube.InPod:
		note.Evidence = fmt.Sprintf("The data is on the volume %s, which ends with its pod, as an emptyDir does.", s.Volume)
	default:
		note.Title = "A node deletes its Raft data each time that its pod is stopped."
		note.Evidence = "The preStop hook runs: " + strings.Join(f.Container.Lifecycle.PreStop.Exec.Command, " ")
		note.Next = "Replace one pod at a time, and wait until it has joined again. Take a snapshot before."
	}
	return []finding.Finding{note}
}

func (f Facts) readiness() []finding.Finding {
	if f.Container.ReadinessProbe != nil {
		return nil
	}
	note := finding.Finding{
		ID: "kube-readiness", Level: finding.Note, Title: "Services send clients to nodes that are starting, and a rollout does not wait for them.",
		Evidence: "The container " + f.Container.Name + " has no readiness probe and no startup probe.",
		Next:     "Add a readiness probe: /nacos/v1/console/health/readiness before Nacos 3, then /v3/console/health/readiness at the console port.",
	}
	if f.Container.StartupProbe != nil {
		note.Title = "Services go on sending clients to a node that is no longer ready."
		note.Evidence = "The container " + f.Container.Name + " has a startup probe, but no readiness probe."
	}
	return []finding.Finding{note}
}
