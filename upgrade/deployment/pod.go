package deployment

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

type podSpec struct {
	Containers         []podContainer
	InitContainers     []podContainer `yaml:"initContainers"`
	EnableServiceLinks *bool          `yaml:"enableServiceLinks"`
	HostNetwork        bool           `yaml:"hostNetwork"`
	Hostname           string
	Volumes            []podVolume
	Security           securityContext `yaml:"securityContext"`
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
	Ephemeral yaml.Node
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
		Name       string
		Path       string `yaml:"mountPath"`
		SubPath    string `yaml:"subPath"`
		IsReadOnly string `yaml:"readOnly"`
	} `yaml:"volumeMounts"`
	Ports []struct {
		Name          string
		ContainerPort string `yaml:"containerPort"`
		HostPort      string `yaml:"hostPort"`
	}

	Security  securityContext `yaml:"securityContext"`
	Resources struct{ Limits struct{ Memory string } }

	Startup   *podProbe `yaml:"startupProbe"`
	Liveness  *podProbe `yaml:"livenessProbe"`
	Readiness *podProbe `yaml:"readinessProbe"`

	source *yaml.Node
}

// UnmarshalYAML keeps the tree of the container, which has its lines.
func (c *podContainer) UnmarshalYAML(source *yaml.Node) error {
	type fields podContainer
	c.source = source
	return source.Decode((*fields)(c))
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

// looksLikeServer reports whether a container without an official image seems to run Nacos. A search of all Services is slow in a
// large manifest, so it is made only if the container has other signs of a server.
func (p pod) looksLikeServer(c podContainer) bool {
	n := newContainer(p.workload.Metadata.Name, c.Image)
	p.addVariables(n, c)
	if !n.hasSignsOfServer(true) {
		return false
	}

	n.Exposures = p.exposures(c)
	return n.looksLikeServer()
}

func (p pod) container(c podContainer) *Node {
	n := newContainer(p.workload.Metadata.Name, c.Image)
	n.Exposures = p.exposures(c)
	n.SharesNetwork = p.spec.HostNetwork || len(p.spec.Containers) > 1
	n.Definition = Definition{
		Kind: p.workload.Kind, Namespace: p.workload.Metadata.Namespace, Container: c.Name, Replicas: numberOf(p.workload.Spec.Replicas),
		Image: c.Image, parts: []part{{p.workload.file, cmp.Or(c.source, &yaml.Node{})}},
	}

	if p.spec.EnableServiceLinks == nil || *p.spec.EnableServiceLinks {
		p.addServiceLinks(n)
	}
	p.addVariables(n, c)
	if len(c.Command) > 0 {
		n.runCommand(strings.Join(slices.Concat(c.Command, c.Args), " "))
	}

	var volumes []volume
	for _, m := range c.Mounts {
		v := p.volume(m.Name, m.Path, m.SubPath)
		v.isReadOnly = m.IsReadOnly == "true" || v.files != nil
		volumes = append(volumes, v)
	}
	n.mount(volumes)
	n.Probes = c.probes(n)
	p.addRestrictions(n, c)
	p.addUnknownParts(n, c)
	n.keepsName = p.workload.Kind == "StatefulSet" || p.workload.Kind == "Pod" || p.spec.Hostname != ""
	if p.running == nil { // otherwise the files of the running pod, which come later, can name any variable
		n.dropUnusedLinks()
	}

	n.hasPeerFinder = slices.ContainsFunc(p.spec.InitContainers, isPeerFinder)
	if slices.ContainsFunc(p.objects, func(o *object) bool { return len(o.Patches)+len(o.StrategicPatches) > 0 }) {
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

var placeholderName = regexp.MustCompile(`\$\{([\w.-]+)`)

// dropUnusedLinks keeps only the variables of Services that are settings of Nacos, or that a placeholder names.
func (n *Node) dropUnusedLinks() {
	isUsed := map[string]bool{}
	toVariable := strings.NewReplacer(".", "_", "-", "_")
	use := func(names ...string) {
		for _, name := range names {
			isUsed[strings.ToUpper(toVariable.Replace(name))] = true
		}
	}
	usePlaceholders := func(content string) {
		for _, found := range placeholderName.FindAllStringSubmatch(content, -1) {
			use(found[1])
		}
	}

	for _, row := range upgradefacts.Settings() {
		use(row.Name)
		use(row.Variables...)
	}
	for _, file := range n.userFiles {
		usePlaceholders(file.content)
	}
	for _, v := range n.Variables {
		usePlaceholders(v.Text)
	}

	kept := map[string]Variable{} // a map keeps its size after deletions
	for name, v := range n.Variables {
		if !v.IsImplicit || isUsed[name] {
			kept[name] = v
		}
	}
	n.Variables = kept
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
			n.Variables[from.Prefix+key] = Variable{Text: text, File: found.source, isSecret: found.isSecret}
		}
	}

	for _, each := range c.Env {
		text := variableReference.ReplaceAllStringFunc(each.Value, n.expand)
		isSet := true
		isSecret := slices.ContainsFunc(variableReference.FindAllString(each.Value, -1), func(reference string) bool {
			return n.Variables[strings.Trim(reference, "$()")].isSecret
		})
		if each.From != nil {
			text, isSet = p.valueFrom(*each.From)
			isSecret = each.From.Secret != nil
		}

		if isSet {
			n.Variables[each.Name] = Variable{Text: text, File: p.workload.file, isSecret: isSecret}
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

// volume knows the files of ConfigMaps and Secrets. A claim of a StatefulSet replaces a volume with the same name.
func (p pod) volume(name, target, subPath string) volume {
	v := volume{source: "the volume " + name, target: target, isLasting: true}
	at := slices.IndexFunc(p.spec.Volumes, func(each podVolume) bool { return each.Name == name })
	isClaim := slices.ContainsFunc(p.workload.Spec.Claims, func(claim struct{ Metadata metadata }) bool { return claim.Metadata.Name == name })
	if at < 0 || isClaim {
		return v
	}

	defined := p.spec.Volumes[at]
	v.isLasting = defined.EmptyDir.IsZero() && defined.Ephemeral.IsZero()

	files := map[string]string{}
	for _, each := range append([]projection{defined.Object}, defined.Projected.Sources...) {
		if each == (projection{}) {
			continue
		}

		found := p.objects.find(each.ConfigMap, each.Secret)
		v.source = found.source
		v.isSecret = v.isSecret || found.isSecret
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
