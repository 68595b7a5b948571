package kube

import (
	"cmp"
	"maps"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/agent"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

// template is a pod of the run, as its Job gets it.
type template struct {
	Metadata struct {
		Name        string            `json:"name,omitempty"`
		Labels      map[string]string `json:"labels"`
		Annotations map[string]string `json:"annotations"`
	} `json:"metadata"`
	Spec kubectl.Object `json:"spec"`
}

// labelled returns the template with the labels by which a run finds its pods. They replace overrides.
func (t template) labelled(own map[string]string) template {
	labels := map[string]string{}
	maps.Copy(labels, t.Metadata.Labels)
	maps.Copy(labels, own)
	t.Metadata.Labels = labels
	return t
}

func (t template) asPod(name string) kubectl.Object {
	t.Metadata.Name = name
	return kubectl.Object{"apiVersion": "v1", "kind": "Pod", "metadata": t.Metadata, "spec": t.Spec}
}

// basePod returns what all pods of a run have in common. They have no token, and so no rights.
//
// The settings come from a pod of Nacos. Its StatefulSet lacks what admission adds, such as the pull secrets of a service account.
func (d *Deployment) basePod(nacos kubectl.Pod, security, resources kubectl.Object) (t template) {
	maps.Copy(security, kubectl.Object{"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true})
	container := d.agentContainer(agentName, security)
	container["volumeMounts"] = []kubectl.Object{{"name": "tmp", "mountPath": agent.Dir}}
	container["resources"] = resources

	// The sidecar of a mesh would add its latency, and keep the Job running after the agent has ended.
	t.Metadata.Labels = map[string]string{"sidecar.istio.io/inject": "false", "kuma.io/sidecar-injection": "disabled"}
	t.Metadata.Annotations = map[string]string{"linkerd.io/inject": "disabled", "consul.hashicorp.com/connect-inject": "false"}

	t.Spec = kubectl.Object{
		"restartPolicy":                 "Never",
		"automountServiceAccountToken":  false,
		"enableServiceLinks":            false,
		"terminationGracePeriodSeconds": int(cleanUpTime.Seconds()),
		"imagePullSecrets":              nacos.Spec.ImagePullSecrets,
		"tolerations":                   nacos.Spec.Tolerations,
		"containers":                    []kubectl.Object{container},
		"volumes":                       []kubectl.Object{{"name": "tmp", "emptyDir": kubectl.Object{}}},
	}
	return t
}

// runnerPod returns a pod for commands, which meets the Pod Security Standard "restricted" once it has a user. It may run on the
// nodes on which Nacos may, and prefers nodes without Nacos and without other pods of the run. An empty processor allows any.
func (d *Deployment) runnerPod(nacos kubectl.Pod, processor string, resources kubectl.Object) template {
	t := d.basePod(nacos, kubectl.Object{
		"runAsNonRoot":   true,
		"capabilities":   kubectl.Object{"drop": []string{"ALL"}},
		"seccompProfile": kubectl.Object{"type": "RuntimeDefault"},
	}, resources)

	nodes := map[string]string{"kubernetes.io/os": "linux"}
	maps.Copy(nodes, nacos.Spec.NodeSelector)
	if processor != "" {
		nodes["kubernetes.io/arch"] = processor
	}
	t.Spec["nodeSelector"] = nodes

	avoid := func(labels map[string]string, weight int) kubectl.Object {
		term := kubectl.Object{"topologyKey": "kubernetes.io/hostname", "labelSelector": kubectl.Object{"matchLabels": labels}}
		return kubectl.Object{"weight": weight, "podAffinityTerm": term}
	}
	avoided := []kubectl.Object{avoid(d.Set.Spec.Selector.MatchLabels, 100), avoid(map[string]string{runLabel: d.run}, 30)}
	t.Spec["affinity"] = kubectl.Object{
		"nodeAffinity":    nacos.Spec.Affinity.NodeAffinity,
		"podAntiAffinity": kubectl.Object{"preferredDuringSchedulingIgnoredDuringExecution": avoided},
	}
	return t
}

// signalPod returns a pod that sees and signals the processes on the node of a pod of Nacos. It is not privileged.
func (d *Deployment) signalPod(nacos kubectl.Pod, resources kubectl.Object) template {
	t := d.basePod(nacos, asRoot("KILL"), resources)
	t.Spec["nodeName"] = nacos.Spec.NodeName
	t.Spec["hostPID"] = true
	return t
}

// userOf returns the ids with which a container of a pod runs.
func userOf(pod kubectl.Pod, container string) kubectl.User {
	user := pod.Spec.SecurityContext
	for _, c := range pod.Spec.Containers {
		if c.Name == container {
			user.RunAsUser = cmp.Or(c.SecurityContext.RunAsUser, user.RunAsUser)
			user.RunAsGroup = cmp.Or(c.SecurityContext.RunAsGroup, user.RunAsGroup)
		}
	}
	return user
}
