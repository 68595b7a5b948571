package deployment

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

type podSpec struct {
	Containers         []podContainer
	InitContainers     []podContainer `yaml:"initContainers"`
	EnableServiceLinks *bool          `yaml:"enableServiceLinks"`
	HostNetwork        bool           `yaml:"hostNetwork"`
	Volumes            []podVolume
}

type projection struct {
	ConfigMap *reference `yaml:"configMap"`
	Secret    *reference
}

type podVolume struct {
	Name      string
	Object    projection `yaml:",inline"`
	Projected struct{ Sources []projection }
	EmptyDir  yaml.Node `yaml:"emptyDir"`
}

type podContainer struct {
	Name, Image   string
	Command, Args []string
	Env           []struct {
		Name, Value string
		From        *valueSource `yaml:"valueFrom"`
	}
	EnvFrom []struct {
		Prefix    string
		ConfigMap *reference `yaml:"configMapRef"`
		Secret    *reference `yaml:"secretRef"`
	} `yaml:"envFrom"`
	Mounts []struct {
		Name    string
		Path    string `yaml:"mountPath"`
		SubPath string `yaml:"subPath"`
	} `yaml:"volumeMounts"`
	Ports []struct {
		Name          string
		ContainerPort string `yaml:"containerPort"`
		HostPort      string `yaml:"hostPort"`
	}
}

type valueSource struct {
	ConfigMap *reference `yaml:"configMapKeyRef"`
	Secret    *reference `yaml:"secretKeyRef"`
	Field     struct {
		Path string `yaml:"fieldPath"`
	} `yaml:"fieldRef"`
}

// pod is the template of a workload, with the objects of its namespace.
type pod struct {
	spec     podSpec
	labels   map[string]string
	workload object
	objects  objects
	// running has the variables of a running pod, if a runbook has read them.
	running map[string]Variable
}

func (p pod) container(c podContainer) *Node {
	n := newContainer(p.workload.Metadata.Name, c.Image)
	n.Exposures = p.exposures(c)

	if p.spec.EnableServiceLinks == nil || *p.spec.EnableServiceLinks {
		p.addServiceLinks(n)
	}
	p.addVariables(n, c)
	if len(c.Command) > 0 {
		n.runCommand(strings.Join(slices.Concat(c.Command, c.Args), " "))
	}

	var volumes []volume
	for _, m := range c.Mounts {
		volumes = append(volumes, p.volume(m.Name, m.Path, m.SubPath))
	}
	n.mount(volumes)

	n.hasPeerFinder = slices.ContainsFunc(p.spec.InitContainers, func(each podContainer) bool { return strings.Contains(each.Image, "peer-finder") })
	if slices.ContainsFunc(p.objects, func(o object) bool { return len(o.Patches)+len(o.StrategicPatches) > 0 }) {
		n.moreVariables = append(n.moreVariables, "the patches of Kustomize")
	}
	return n
}

// addServiceLinks follows FromServices of the kubelet. The name of a Service stands in for its address.
func (p pod) addServiceLinks(n *Node) {
	maps.Copy(n.Variables, serviceLinksIn(p.running))

	for _, o := range p.objects {
		if !o.hasAddress() {
			continue
		}

		name := o.Metadata.Name
		port := o.Spec.Ports[0].Port
		prefix := strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
		for ending, text := range map[string]string{"_SERVICE_HOST": name, "_SERVICE_PORT": port, "_PORT": "tcp://" + name + ":" + port} {
			n.Variables[prefix+ending] = Variable{Text: text, File: "the Service " + name, IsImplicit: true}
		}
	}
}

var linkValue = regexp.MustCompile(`^(tcp|udp|sctp)://`)

// serviceLinksIn recognizes a Service by its variable NAME_PORT with a URL.
func serviceLinksIn(variables map[string]Variable) map[string]Variable {
	links := map[string]Variable{}
	for name, v := range variables {
		prefix, isPort := strings.CutSuffix(name, "_PORT")
		if !isPort || !linkValue.MatchString(v.Text) {
			continue
		}

		for _, link := range []string{name, prefix + "_SERVICE_HOST", prefix + "_SERVICE_PORT"} {
			if seen, isSet := variables[link]; isSet {
				links[link] = Variable{Text: seen.Text, File: "a Service", IsImplicit: true}
			}
		}
	}
	return links
}

var variableReference = regexp.MustCompile(`\$\$|\$\([\w.-]+\)`)

func (p pod) addVariables(n *Node, c podContainer) {
	for _, from := range c.EnvFrom {
		found := p.objects.find(from.ConfigMap, from.Secret)
		if found.data == nil {
			n.moreVariables = append(n.moreVariables, found.source)
			n.hasUnreadEnvironment = true
			addMissing(n.Variables, p.running)
		}

		for key, text := range found.data {
			n.Variables[from.Prefix+key] = Variable{Text: text, File: found.source}
		}
	}

	for _, each := range c.Env {
		text := variableReference.ReplaceAllStringFunc(each.Value, n.expand)
		isSet := true
		if each.From != nil {
			text, isSet = p.valueFrom(*each.From)
		}

		if isSet {
			n.Variables[each.Name] = Variable{Text: text, File: p.workload.file}
		}
	}
}

func (p pod) valueFrom(from valueSource) (text string, isSet bool) {
	if namespace := p.workload.Metadata.Namespace; from.Field.Path == "metadata.namespace" && namespace != "" {
		return namespace, true
	}
	if from.ConfigMap == nil && from.Secret == nil {
		return unknown("the pod's " + cmp.Or(from.Field.Path, "resources")), true
	}

	found := p.objects.find(from.ConfigMap, from.Secret)
	text, isSet = found.data[found.Key]

	switch {
	case found.data == nil:
		return unknown(found.source), true
	case !isSet && !found.Optional:
		return unknown("the key " + found.Key + " of " + found.source), true
	}
	return text, isSet
}

// maxExpansion keeps references to references from growing without a limit.
const maxExpansion = 4096

// expand replaces $(NAME) and $$ as Kubernetes does.
func (n *Node) expand(reference string) string {
	name := strings.Trim(reference, "$()")
	v, isSet := n.Variables[name]

	switch {
	case name == "":
		return "$"
	case isSet && len(v.Text) <= maxExpansion:
		return v.Text
	}
	return unknown(cmp.Or(n.variablesDoubt(), "the variable "+name))
}

// volume knows the files of ConfigMaps and Secrets. A volume that the pod does not define is a claim of its StatefulSet.
func (p pod) volume(name, target, subPath string) volume {
	v := volume{source: "the volume " + name, target: target, isLasting: true}
	at := slices.IndexFunc(p.spec.Volumes, func(each podVolume) bool { return each.Name == name })
	if at < 0 {
		return v
	}

	defined := p.spec.Volumes[at]
	v.isLasting = defined.EmptyDir.IsZero()

	files := map[string]string{}
	for _, each := range append([]projection{defined.Object}, defined.Projected.Sources...) {
		if each == (projection{}) {
			continue
		}

		found := p.objects.find(each.ConfigMap, each.Secret)
		v.source = found.source
		if found.data == nil {
			v.files = nil
			return v
		}

		v.files = files
		for file, content := range found.files() {
			if rest, isInside := strings.CutPrefix(path.Join("root", file)+"/", path.Join("root", subPath)+"/"); isInside {
				files[strings.TrimSuffix(rest, "/")] = content
			}
		}
	}
	return v
}

// files returns the contents of a mounted object by their paths.
func (r referenced) files() map[string]string {
	if len(r.Items) == 0 {
		return r.data
	}

	files := map[string]string{}
	for _, item := range r.Items {
		if content, isSet := r.data[item.Key]; isSet {
			files[item.Path] = content
		}
	}
	return files
}
