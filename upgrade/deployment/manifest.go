package deployment

import (
	"cmp"
	"encoding/base64"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

type metadata struct {
	Name, Namespace string
	Labels          map[string]string
	Owners          []struct{} `yaml:"ownerReferences"`
}

// object has the fields of all kinds that concern Nacos.
type object struct {
	Kind       string
	Metadata   metadata
	Data       map[string]string
	StringData map[string]string `yaml:"stringData"`
	BinaryData map[string]string `yaml:"binaryData"`
	Spec       struct {
		Pod      podSpec `yaml:",inline"`
		Template struct {
			Metadata metadata
			Spec     podSpec
		}

		Replicas any
		Claims   []struct{ Metadata metadata } `yaml:"volumeClaimTemplates"`

		Type      string
		ClusterIP string `yaml:"clusterIP"`
		Selector  map[string]any
		Ports     []servicePort
	}

	// Patches and StrategicPatches are the changes of a Kustomization.
	Patches          []any
	StrategicPatches []any `yaml:"patchesStrategicMerge"`

	file string
	// source is the tree of the object, with all its keys.
	source *yaml.Node
}

type servicePort struct {
	Port, Protocol string
	TargetPort     string `yaml:"targetPort"`
	NodePort       string `yaml:"nodePort"`
}

type objects []*object

// with adds further objects, which replace the objects with their kind and name.
func (all objects) with(more objects) objects {
	key := func(o *object) [3]string { return [3]string{o.Kind, o.Metadata.Namespace, o.Metadata.Name} }

	isReplaced := map[[3]string]bool{}
	for _, o := range more {
		isReplaced[key(o)] = true
	}
	return append(slices.DeleteFunc(all, func(o *object) bool { return isReplaced[key(o)] }), more...)
}

var (
	workloadKinds = []string{"StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController", "DeploymentConfig", "Pod"}
	otherKinds    = []string{"ConfigMap", "Secret", "Service", "Kustomization"}
)

// readManifest returns the servers of a manifest. Their ConfigMaps, Secrets and Services are often in other files, so it also reads
// the manifests in the same folder. It leaves out each file that has another deployment of Nacos.
func readManifest(path, text string) ([]*Node, error) {
	all, err := parseObjects(path, text)
	if err != nil {
		return nil, err
	}

	var unread []string
	entries, _ := os.ReadDir(filepath.Dir(path)) // what is missing then is named in the plan
	for _, entry := range entries {
		if !yamlName.MatchString(entry.Name()) || entry.Name() == filepath.Base(path) {
			continue
		}

		other, _ := readText(filepath.Join(filepath.Dir(path), entry.Name()), maxDefinition)
		if !manifestText.MatchString(other) {
			continue
		}
		if more, err := parseObjects(entry.Name(), other); err == nil && len(more.nodes()) == 0 {
			all = append(all, more...)
		} else {
			unread = append(unread, entry.Name())
		}
	}

	nodes := all.nodes()
	for _, n := range nodes {
		n.OtherFiles = append(n.OtherFiles, unread...)
	}
	return nodes, nil
}

func parseObjects(path, text string) (all objects, err error) {
	documents, err := yamlfile.Documents(path, text)

	for i := 0; i < len(documents) && err == nil; i++ {
		document := documents[i]
		dropRepeatedKeys(document)

		kind := field(document, "kind").Value
		if strings.HasSuffix(kind, "List") {
			documents = append(documents, field(document, "items").Content...)
		}
		if !slices.Contains(workloadKinds, kind) && !slices.Contains(otherKinds, kind) {
			continue
		}

		o := &object{file: filepath.Base(path), source: document}
		if decodeErr := document.Decode(o); decodeErr == nil {
			all = append(all, o)
		} else if len(objects{o}.nodes()) > 0 { // any other object counts as missing
			err = decodeErr
		}
	}

	if err != nil {
		return nil, syntaxError(path, "a Kubernetes manifest", "correct it, or render a template first, as with helm template", err)
	}
	return all, nil
}

// field returns an empty node if a mapping lacks the key.
func field(mapping *yaml.Node, key string) *yaml.Node {
	mapping = cmp.Or(mapping.Alias, mapping)
	for pair := range slices.Chunk(mapping.Content, 2) {
		if mapping.Kind == yaml.MappingNode && pair[0].Value == key {
			return pair[1]
		}
	}
	return &yaml.Node{}
}

// dropRepeatedKeys keeps the last value of each key, as kubectl and Helm do.
func dropRepeatedKeys(n *yaml.Node) {
	for _, child := range n.Content {
		dropRepeatedKeys(child)
	}
	if n.Kind != yaml.MappingNode {
		return
	}

	last := map[string][]*yaml.Node{}
	for pair := range slices.Chunk(n.Content, 2) {
		last[pair[0].Value] = pair
	}

	n.Content = nil
	for _, key := range slices.Sorted(maps.Keys(last)) {
		n.Content = append(n.Content, last[key]...)
	}
}

// nodes returns a node for each workload of Nacos.
func (all objects) nodes() []*Node {
	hasController := all.hasController()
	hasOfficialImage := slices.ContainsFunc(all, func(o *object) bool {
		containers := slices.Concat(o.Spec.Pod.Containers, o.Spec.Template.Spec.Containers)
		return slices.ContainsFunc(containers, func(c podContainer) bool { return isOfficial(c.Image) })
	})

	var containers []*Node
	for _, o := range all {
		isReplica := len(o.Metadata.Owners) > 0 && (o.Kind == "Pod" || o.Kind == "ReplicaSet")
		if !slices.Contains(workloadKinds, o.Kind) || (isReplica && hasController) {
			continue
		}

		p := pod{spec: o.Spec.Template.Spec, labels: o.Spec.Template.Metadata.Labels, workload: *o}
		if o.Kind == "Pod" {
			p.spec = o.Spec.Pod
			p.labels = o.Metadata.Labels
		}

		// Kubernetes gives each container variables for all Services. With thousands of applications in a manifest, a node for each
		// container would need memory that grows with the square of their number. So only the likely servers become nodes.
		for _, c := range p.spec.Containers {
			if hasOfficialImage && !isOfficial(c.Image) {
				continue
			}

			p.objects = all.in(o.Metadata.Namespace)
			if hasOfficialImage || p.looksLikeServer(c) {
				containers = append(containers, p.container(c))
			}
		}
	}
	return serversAmong(containers)
}

func (all objects) hasController() bool {
	return slices.ContainsFunc(all, func(o *object) bool { return o.Kind == "StatefulSet" || o.Kind == "Deployment" })
}

// in returns the objects that can be in a namespace. An object without a namespace can be in any, because kubectl chooses its
// namespace.
func (all objects) in(namespace string) objects {
	return slices.DeleteFunc(slices.Clone(all), func(o *object) bool {
		return namespace != "" && o.Metadata.Namespace != "" && o.Metadata.Namespace != namespace
	})
}

// reference names a ConfigMap or a Secret, or some of its keys.
type reference struct {
	Name, Key  string
	SecretName string `yaml:"secretName"`
	Optional   bool
	Items      []struct{ Key, Path string }
}

// referenced is an object that a pod names.
type referenced struct {
	reference
	source string
	// data is nil if the object is missing.
	data     map[string]string
	isSecret bool
}

// find follows the reference that is set.
func (all objects) find(configMap, secret *reference) referenced {
	kind := "ConfigMap"
	if configMap == nil {
		kind = "Secret"
	}

	r := referenced{reference: *cmp.Or(configMap, secret, &reference{}), isSecret: configMap == nil}
	name := r.Name + r.SecretName
	r.source = "the " + kind + " " + name

	at := slices.IndexFunc(all, func(o *object) bool { return o.Kind == kind && o.Metadata.Name == name })
	if at < 0 {
		return r
	}

	plain, encoded := all[at].Data, all[at].BinaryData
	if kind == "Secret" {
		plain, encoded = all[at].StringData, all[at].Data
	}

	r.data = map[string]string{}
	for key, text := range encoded {
		r.data[key] = unknown(r.source)
		if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
			r.data[key] = string(decoded)
		}
	}
	maps.Copy(r.data, plain)
	return r
}

// hasAddress reports whether an object is a Service that forwards ports. The name of a headless Service leads to all ports of a pod.
func (o *object) hasAddress() bool {
	return o.Kind == "Service" && o.Spec.ClusterIP != "None" && o.Spec.Type != "ExternalName" && len(o.Spec.Ports) > 0
}

// exposures returns the ports of the Services that select the pod, and the ports on its host.
func (p pod) exposures(c podContainer) (all []Exposure) {
	add := func(kind, name string, inner, outer int) {
		if len(all) == 0 || all[len(all)-1].Name != name {
			all = append(all, Exposure{Name: name, Kind: kind, Ports: map[int][]int{}})
		}
		ports := all[len(all)-1].Ports
		ports[inner] = append(ports[inner], outer)
	}

	for _, o := range p.objects {
		isOther := func(label string) bool { return p.labels[label] != textOf(o.Spec.Selector[label]) }
		if !o.hasAddress() || len(o.Spec.Selector) == 0 || slices.ContainsFunc(slices.Collect(maps.Keys(o.Spec.Selector)), isOther) {
			continue
		}

		for _, port := range o.Spec.Ports {
			add(cmp.Or(o.Spec.Type, "ClusterIP"), "the Service "+o.Metadata.Name, c.portNumber(cmp.Or(port.TargetPort, port.Port)), numberOf(port.Port))
		}
		for _, port := range o.Spec.Ports {
			if o.Spec.Type == "NodePort" && port.NodePort != "" {
				add("host", "the NodePort of "+o.Metadata.Name, c.portNumber(cmp.Or(port.TargetPort, port.Port)), numberOf(port.NodePort))
			}
		}
	}

	for _, port := range c.Ports {
		if port.HostPort != "" && !p.spec.HostNetwork {
			add("host", "the hostPort of "+c.Name, numberOf(port.ContainerPort), numberOf(port.HostPort))
		}
	}
	return all
}

func (c podContainer) portNumber(nameOrNumber string) int {
	for _, port := range c.Ports {
		if port.Name == nameOrNumber {
			return numberOf(port.ContainerPort)
		}
	}
	return numberOf(nameOrNumber)
}

// ReadPod reads a container in the spec of a pod, with the ConfigMaps and Secrets that could be read. The running container shows the
// variables that Kubernetes sets for Services.
func ReadPod(spec, name string, definitions []string, running *Node) (*Node, error) {
	var p pod
	for _, text := range definitions {
		more, _ := parseObjects("", text) // the operator may not read each object
		p.objects = append(p.objects, more...)
	}

	documents, err := yamlfile.Documents("", spec)
	if err == nil && len(documents) > 0 {
		err = documents[0].Decode(&p.spec)
	}

	at := slices.IndexFunc(p.spec.Containers, func(c podContainer) bool { return c.Name == name })
	if err != nil || at < 0 {
		return nil, errors.New("expected the container " + strconv.Quote(name) + " in the StatefulSet, found none")
	}

	p.workload.Kind = "StatefulSet"
	p.workload.Metadata.Name = name
	p.running = running.Variables
	return p.container(p.spec.Containers[at]), nil
}
