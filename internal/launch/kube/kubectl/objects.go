package kubectl

import (
	"maps"
	"slices"
	"strings"
)

// The types in this file have the fields of Kubernetes' objects that nacos-tck reads.

// Object is an object to send, or a part of one.
type Object = map[string]any

// Metadata identifies an object.
type Metadata struct {
	Name, UID         string
	Labels            map[string]string
	DeletionTimestamp string
}

// StatefulSet is an object of apps/v1.
type StatefulSet struct {
	Metadata Metadata
	Spec     struct {
		Replicas    int
		Ordinals    struct{ Start int }
		ServiceName string
		Selector    struct{ MatchLabels map[string]string }
		Template    struct {
			Metadata Metadata
			Spec     PodSpec
		}
		VolumeClaimTemplates []struct{ Metadata Metadata }
	}
}

// Selector returns labels as the value of --selector.
func Selector(labels map[string]string) string {
	var terms []string
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		terms = append(terms, name+"="+labels[name])
	}
	return strings.Join(terms, ",")
}

// Pod is an object of v1.
type Pod struct {
	Metadata Metadata
	Spec     PodSpec
	Status   struct {
		Phase, PodIP               string
		PodIPs                     []struct{ IP string }
		Conditions                 []Condition
		InitContainerStatuses      []ContainerStatus
		ContainerStatuses          []ContainerStatus
		EphemeralContainerStatuses []ContainerStatus
	}
}

// PodSpec describes a pod, or the pods of a template.
type PodSpec struct {
	NodeName            string
	HostNetwork         bool
	InitContainers      []Container
	Containers          []Container
	EphemeralContainers []Container
	Volumes             []Volume
	ImagePullSecrets    []Object
	Tolerations         []Object
	NodeSelector        map[string]string
	Affinity            struct{ NodeAffinity Object }
	SecurityContext     User
}

// LastingContainers returns the containers that run as long as the pod, which include sidecars among the init containers.
func (s PodSpec) LastingContainers() []Container {
	lasting := slices.Clone(s.Containers)
	for _, c := range s.InitContainers {
		if c.RestartPolicy == "Always" {
			lasting = append(lasting, c)
		}
	}
	return lasting
}

// User has the ids of a security context. An id is 0 for root, and if it is not set.
type User struct {
	RunAsUser          int64   `json:"runAsUser,omitempty"`
	RunAsGroup         int64   `json:"runAsGroup,omitempty"`
	FSGroup            int64   `json:"fsGroup,omitempty"`
	SupplementalGroups []int64 `json:"supplementalGroups,omitempty"`
}

// Volume is a volume of a pod.
type Volume struct {
	Name string
	// EmptyDir and Ephemeral are not nil for volumes that end with the pod.
	EmptyDir, Ephemeral Object
}

// Container is a container of a pod.
type Container struct {
	Name, Image string
	Command     []string
	Env         []struct{ Name, Value string }
	Ports       []struct {
		Name          string
		ContainerPort int
	}
	VolumeMounts                                []struct{ Name, MountPath string }
	StartupProbe, ReadinessProbe, LivenessProbe *Probe
	Lifecycle                                   struct {
		PreStop struct{ Exec struct{ Command []string } }
	}
	RestartPolicy   string
	SecurityContext User
	Resources       struct{ Requests, Limits Quantities }
}

// Variable returns the value of an environment variable, "" if it has none or takes it from another object.
func (c Container) Variable(name string) (value string) {
	for _, variable := range c.Env {
		if variable.Name == name {
			value = variable.Value
		}
	}
	return value
}

// Probe is a probe of a container, with the defaults that the server has added.
type Probe struct{ PeriodSeconds, TimeoutSeconds, FailureThreshold int }

// Condition is a condition of a pod.
type Condition struct{ Type, Status, Reason, Message string }

// ContainerStatus is the state of a container.
type ContainerStatus struct {
	Name, ContainerID string
	Ready             bool
	RestartCount      int
	State             struct {
		Running Object
		Waiting *struct{ Reason, Message string }
		// Terminated is nil unless the container has ended.
		Terminated *struct {
			Reason, Message string
			ExitCode        int
		}
	}
}

// Container returns the state of a container of any kind. It is empty if the pod has none yet.
func (p Pod) Container(name string) ContainerStatus {
	for _, status := range slices.Concat(p.Status.ContainerStatuses, p.Status.EphemeralContainerStatuses) {
		if status.Name == name {
			return status
		}
	}
	return ContainerStatus{}
}

// Service is an object of v1.
type Service struct {
	Metadata Metadata
	Spec     struct {
		Type, ClusterIP          string
		Selector                 map[string]string
		PublishNotReadyAddresses bool
		Ports                    []ServicePort
	}
}

// ServicePort is a port of a Service.
type ServicePort struct {
	Port, NodePort int
	// TargetPort is a float64, or the name of a port of the container.
	TargetPort any
}

// Event is an object of v1.
type Event struct{ Type, Reason, Message string }
