package kube

import (
	"path"
	"slices"
	"strings"
)

// Place is where the data directory of Nacos is. It decides what the directory survives.
type Place int

const (
	InContainer Place = iota // no volume: the data ends with the container
	InPod                    // emptyDir: the data survives a restart of the container, but not a new pod
	InClaim                  // a claim of the StatefulSet
	InVolume                 // another volume that outlasts the pod, such as hostPath
)

// Storage is where a node keeps its data.
type Storage struct {
	Place Place
	// Volume is the name of the volume, unless the place is InContainer.
	Volume string
	// HasDatabase is true if configurations and accounts are in a database. Raft keeps persistent instances in the directory even then.
	HasDatabase bool
	// HookErases is true if the container deletes the data of Raft when Kubernetes stops it, as those of the operator do.
	HookErases bool
}

// DataDirectory is that of the official image.
const DataDirectory = "/home/nacos/data"

// SurvivesPod reports whether a node has its data again after its pod was deleted.
func (s Storage) SurvivesPod() bool { return s.Place >= InClaim && !s.HookErases }

// Storage returns that of the template.
func (d *Deployment) Storage() Storage {
	hook := strings.Join(d.Container.Lifecycle.PreStop.Exec.Command, " ")
	s := Storage{Volume: d.dataVolume(), HookErases: strings.Contains(hook, "rm ") && strings.Contains(hook, "/data/protocol")}
	for _, variable := range d.Container.Env {
		isPlatform := variable.Name == "SPRING_DATASOURCE_PLATFORM" && !slices.Contains([]string{"", "derby", "embedded"}, variable.Value)
		s.HasDatabase = s.HasDatabase || isPlatform || variable.Name == "MYSQL_SERVICE_HOST"
	}
	for _, volume := range d.Set.Spec.Template.Spec.Volumes {
		switch {
		case volume.Name != s.Volume:
		case volume.EmptyDir != nil || volume.Ephemeral != nil:
			s.Place = InPod
		default:
			s.Place = InVolume
		}
	}
	for _, claim := range d.Set.Spec.VolumeClaimTemplates { // a claim replaces a volume with its name
		if claim.Metadata.Name == s.Volume {
			s.Place = InClaim
		}
	}
	return s
}

// dataVolume returns the volume that has DataDirectory. For other images it takes one at a directory named data.
func (d *Deployment) dataVolume() string {
	for _, directory := range []string{DataDirectory, "/home/nacos", "/home"} {
		for _, mount := range d.Container.VolumeMounts {
			if path.Clean(mount.MountPath) == directory {
				return mount.Name
			}
		}
	}
	for _, mount := range d.Container.VolumeMounts {
		if path.Base(mount.MountPath) == "data" {
			return mount.Name
		}
	}
	return ""
}
