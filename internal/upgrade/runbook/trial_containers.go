package runbook

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

const imageHome = "/home/nacos"

// readDefinition adds the variables and the mounted files of the next container to the sources of the new image.
func (n *nextNode) readDefinition(records map[string][]string, version string) (err error) {
	name := strings.Join(records["@name"], "")
	switch {
	case records["@compose"] != nil:
		err = n.readCompose(records["@compose"][0], name)
	case records["@statefulset"] != nil:
		err = n.readStatefulSet(records["@statefulset"][0], name, parseObjects(records["@object"]))
	default:
		return nil
	}

	if _, isMounted := n.files[upgrade.CustomProperties]; isMounted && !upgrade.ImagesWithCustomProperties.Contain(version) {
		delete(n.files, upgrade.CustomProperties)
		n.unreadFiles = append(n.unreadFiles, "custom.properties")
	}

	n.arguments = n.words("JAVA_OPT")
	for variable, property := range upgrade.ScriptVariables {
		n.isUsed[variable] = true
		if value := n.variables[variable]; value != "" {
			n.arguments = append(n.arguments, "-D"+property+"="+value)
		}
	}
	n.arguments = slices.Concat(n.arguments, []string{"-jar"}, n.words("JAVA_OPT_EXT"))

	return err
}

// mount replaces the files at or below a target. read gets a path below the source of the mount.
func (n *nextNode) mount(target string, read func(below string) (string, bool)) {
	for _, file := range slices.Concat(slices.Collect(maps.Keys(n.files)), slices.Collect(maps.Keys(n.running.files))) {
		below, isMounted := strings.CutPrefix(path.Join(imageHome, file)+"/", path.Clean(target)+"/")
		if !isMounted {
			continue
		}

		text, isRead := read(strings.TrimSuffix(below, "/"))
		if !isRead {
			text = n.running.files[file]
			n.usesRunning = true
		}
		n.files[file] = text
	}
}

// readCompose reads the output of "compose config".
func (n *nextNode) readCompose(config, name string) error {
	var project struct {
		Services map[string]struct {
			Environment               map[string]*string
			Volumes, Configs, Secrets []any
		}
	}
	err := yaml.Unmarshal([]byte(config), &project)
	service, isDefined := project.Services[name]
	if err != nil || !isDefined {
		return fmt.Errorf("expected the service %q in the output of compose config, found none: check NAMES and COMPOSE", name)
	}

	for variable, value := range service.Environment {
		if value != nil {
			n.variables[variable] = strings.ReplaceAll(*value, "$$", "$")
		}
	}

	for _, volume := range slices.Concat(service.Volumes, service.Configs, service.Secrets) {
		source, target := sourceAndTarget(volume)
		n.mount(target, func(below string) (string, bool) {
			if !filepath.IsAbs(source) { // a named volume
				return "", false
			}

			text, err := spring.ReadText(filepath.Join(source, below))
			return text, err == nil
		})
	}

	return nil
}

// sourceAndTarget reads the long and the short syntax of a mount.
func sourceAndTarget(volume any) (source, target string) {
	if fields, isLong := volume.(map[string]any); isLong {
		return fmt.Sprint(fields["source"]), fmt.Sprint(fields["target"])
	}

	source, target, _ = strings.Cut(fmt.Sprint(volume), ":")
	target, _, _ = strings.Cut(target, ":")

	return source, target
}

// objectReference names a ConfigMap or a Secret, or some of its keys.
type objectReference struct {
	Name, SecretName, Key string
	Items                 []struct{ Key, Path string }
}

type podContainer struct {
	Name string
	Env  []struct {
		Name, Value string
		ValueFrom   *struct{ ConfigMapKeyRef, SecretKeyRef *objectReference }
	}
	EnvFrom []struct {
		Prefix                  string
		ConfigMapRef, SecretRef *objectReference
	}
	VolumeMounts []struct{ Name, MountPath, SubPath string }
	Ports        []struct {
		Name          string
		ContainerPort int
	}
	StartupProbe, LivenessProbe, ReadinessProbe *podProbe
}

type podSpec struct {
	Containers []podContainer
	Volumes    []struct {
		Name              string
		ConfigMap, Secret *objectReference
	}
}

// objects has the data of each ConfigMap and Secret under KIND/NAME.
type objects map[string]map[string]string

// parseObjects leaves out what the operator may not read.
func parseObjects(texts []string) objects {
	all := objects{}
	for _, text := range texts {
		var object struct {
			Kind     string
			Metadata struct{ Name string }
			Data     map[string]string
		}
		if err := json.Unmarshal([]byte(text), &object); err != nil {
			continue
		}

		data := map[string]string{}
		for key, value := range object.Data {
			if object.Kind == "Secret" {
				decoded, _ := base64.StdEncoding.DecodeString(value) // Kubernetes has encoded the value
				value = string(decoded)
			}
			data[key] = value
		}
		all[object.Kind+"/"+object.Metadata.Name] = data
	}

	return all
}

// find returns the reference that is set, and the data of its object or nil.
func (o objects) find(configMap, secret *objectReference) (objectReference, map[string]string) {
	switch {
	case configMap != nil:
		return *configMap, o["ConfigMap/"+configMap.Name]
	case secret != nil:
		return *secret, o["Secret/"+secret.Name+secret.SecretName]
	}

	return objectReference{}, nil
}

func (n *nextNode) readStatefulSet(definition, name string, o objects) error {
	var pod podSpec
	err := json.Unmarshal([]byte(definition), &pod)
	at := slices.IndexFunc(pod.Containers, func(c podContainer) bool { return c.Name == name })
	if err != nil || at < 0 {
		return fmt.Errorf("expected the container %q in the StatefulSet, found none: check CONTAINER", name)
	}

	n.container = pod.Containers[at]
	n.readPodVariables(o)

	for _, mount := range n.container.VolumeMounts {
		n.mount(mount.MountPath, func(below string) (string, bool) { return pod.file(mount.Name, path.Join(mount.SubPath, below), o) })
	}

	return nil
}

// file returns a file in a volume, if that volume has a ConfigMap or a Secret that was read.
func (p podSpec) file(volume, name string, o objects) (string, bool) {
	for _, v := range p.Volumes {
		if v.Name != volume {
			continue
		}

		reference, data := o.find(v.ConfigMap, v.Secret)
		for _, item := range reference.Items {
			if item.Path == name {
				return data[item.Key], data != nil
			}
		}

		return data[name], data != nil
	}

	return "", false
}

var variableReference = regexp.MustCompile(`\$\$|\$\([\w.-]+\)`)

func (n *nextNode) readPodVariables(o objects) {
	for _, from := range n.container.EnvFrom {
		_, data := o.find(from.ConfigMapRef, from.SecretRef)
		if data == nil {
			maps.Copy(n.variables, n.running.variables)
			n.usesRunning = true
		}
		for key, value := range data {
			n.variables[from.Prefix+key] = value
		}
	}

	for _, v := range n.container.Env {
		if v.ValueFrom == nil {
			n.variables[v.Name] = variableReference.ReplaceAllStringFunc(v.Value, n.expand)
			continue
		}

		reference, data := o.find(v.ValueFrom.ConfigMapKeyRef, v.ValueFrom.SecretKeyRef)
		value, isSet := data[reference.Key]
		if data == nil {
			value, isSet = n.running.variables[v.Name]
			n.usesRunning = n.usesRunning || reference.Name != ""
		}
		if isSet {
			n.variables[v.Name] = value
		}
	}
}

// expand replaces $(NAME) and $$ as Kubernetes does.
func (n *nextNode) expand(reference string) string {
	if reference == "$$" {
		return "$"
	}
	if value, isSet := n.variables[strings.Trim(reference, "$()")]; isSet {
		return value
	}

	return reference
}
