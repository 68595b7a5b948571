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
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// A plan may promise a start only if it has understood each part that can stop the server. So this file lists what is understood: the
// parts that the model reads, and those that cannot stop a server. Any other part is named, and makes the start unknown.

var (
	serviceKeys = strings.Fields(`image build profiles environment env_file entrypoint command healthcheck depends_on extends
		container_name hostname domainname network_mode networks ports expose links external_links extra_hosts dns dns_search
		volumes configs secrets user read_only mem_limit mem_reservation memswap_limit cpus cpu_shares cpuset deploy
		restart logging labels annotations stop_grace_period stop_signal pre_stop tty stdin_open privileged cap_add pull_policy init`)
	podKeys = strings.Fields(`containers initContainers volumes enableServiceLinks hostNetwork securityContext affinity tolerations
		nodeSelector nodeName topologySpreadConstraints schedulerName priority priorityClassName preemptionPolicy serviceAccount
		serviceAccountName automountServiceAccountToken imagePullSecrets restartPolicy terminationGracePeriodSeconds
		dnsPolicy dnsConfig hostAliases hostname subdomain`)
	containerKeys = strings.Fields(`name image imagePullPolicy command args env envFrom ports volumeMounts resources securityContext
		startupProbe livenessProbe readinessProbe lifecycle workingDir terminationMessagePath terminationMessagePolicy stdin tty`)
	securityKeys = strings.Fields(`readOnlyRootFilesystem runAsNonRoot runAsUser runAsGroup fsGroup fsGroupChangePolicy privileged
		allowPrivilegeEscalation`)
	lifecycleKeys = []string{"preStop"}
	instructions  = strings.Fields("FROM ARG ENV WORKDIR COPY ADD ENTRYPOINT CMD LABEL MAINTAINER EXPOSE VOLUME STOPSIGNAL")
)

var (
	// plainImage matches the official image under its own name, in any registry.
	plainImage = regexp.MustCompile(`(^|/)nacos-server(:(latest|v?\d+(\.\d+){1,3})(-slim)?)?(@.*)?$`)
	// usualPlatform matches the platforms for which the official image is built.
	usualPlatform = regexp.MustCompile(`^(linux/(amd64|x86_64|arm64(/v8)?))?$`)
	// systemPath matches what the shell, Java and its libraries need, and harmlessPath the exceptions in those folders.
	systemPath   = regexp.MustCompile(`^/(opt/)?$|^/(bin|sbin|lib\w*|usr|etc|proc|sys|dev|tmp|opt/java)/`)
	harmlessPath = regexp.MustCompile(`^/(etc/(localtime|timezone|hosts)|usr/share/(zoneinfo|fonts)|dev/shm)/`)
	// variableOfStart matches the variables that the shell, the start script, Java or the loader of the jar read, apart from the options.
	variableOfStart = regexp.MustCompile(`^(JAVA|JAVA_HOME|JAVA_OPT_EXT_FIX|CLASSPATH|PATH|BASE_DIR|CLUSTER_CONF|BASH_ENV|SHELLOPTS|` +
		`NACOS_EXT_PLUGIN_DIRS|LD_\w+|LOADER_\w+)$`)
	// settingOfSpring matches the properties and variables that Spring Boot reads, and harmlessSetting those that need no row in the table.
	settingOfSpring = regexp.MustCompile(`(?i)^(spring|server|logging|management)[._]`)
	harmlessSetting = regexp.MustCompile(`(?i)^(spring.(profiles|config|application)|logging.level|server.tomcat.accesslog)[._]`)
)

// NotUnderstood names the parts of a deployment that can stop the server, and whose effect the model does not know.
func (s *Server) NotUnderstood() []string {
	parts := slices.Concat(s.Node.unknownParts, s.unknownOptions(), s.unknownSizes(), s.unknownSettings(), s.unknownLookup())

	if image := s.Node.Image; image != "" && !s.Node.HasOwnStart && !plainImage.MatchString(marker.ReplaceAllString(image, "/")) {
		if name, _, _ := strings.Cut(path.Base(image), ":"); name != "nacos-server" || s.Node.Version() != "" {
			parts = append(parts, "the image "+image)
		}
	}

	for i, part := range parts {
		parts[i] = plaintext.Cut(printable(part), 80)
	}
	return parts
}

// HasWrongShell reports whether the container runs the official script with the sh of Debian or Ubuntu, which cannot parse it.
func (s *Server) HasWrongShell() bool {
	return s.Node.runsScriptWithSh && (imagesOnUbuntu.Contain(s.Version) || strings.Contains(s.Node.Image, "-slim"))
}

func (s *Server) unknownSettings() (parts []string) {
	isKnown := map[string]bool{}
	for _, row := range upgradefacts.Settings() {
		isKnown[s.variableOf(row.Name)] = true
	}

	isOfSpring := func(name string) bool { return settingOfSpring.MatchString(name) && !harmlessSetting.MatchString(name) }
	for _, name := range slices.Sorted(maps.Keys(s.Node.Variables)) {
		_, hasRow := upgradefacts.FindSetting(name)
		isOfStart := variableOfStart.MatchString(name) && (s.Node.IsContainer || s.Java() == 0 || !namesJava(name))
		if isOfStart || (isOfSpring(name) && !hasRow && !isKnown[name] && !s.Node.Variables[name].IsImplicit) {
			parts = append(parts, "the variable "+name)
		}
	}

	for _, name := range s.OwnNames() {
		if _, hasRow := upgradefacts.FindProperty(name); isOfSpring(name) && !hasRow {
			parts = append(parts, "the property "+name)
		}
	}
	return parts
}

// unknownLookup names a way to find the members that depends on another system.
func (s *Server) unknownLookup() []string {
	const property = "nacos.core.member.lookup.type"

	switch lookup := s.Value(property).Text; {
	case s.Facts.Mode.Is(Standalone) || lookup == "" || lookup == "file":
		return nil
	case lookup != "address-server":
		return []string{"the value of " + property}
	case !s.Value("address.server.domain").IsSet():
		return []string{"the address server, whose domain is not set"}
	}
	return []string{"the address server"}
}

func (n *Node) doubtIf(holds bool, part string) {
	if holds && !slices.Contains(n.unknownParts, part) {
		n.unknownParts = append(n.unknownParts, part)
	}
}

// doubtOtherKeys takes the keys that are understood. A key for extensions begins with "x-".
func (n *Node) doubtOtherKeys(keys, understood []string) {
	for _, key := range keys {
		n.doubtIf(!slices.Contains(understood, key) && !strings.HasPrefix(key, "x-"), "the key "+key)
	}
}

// keysOf leaves out the keys without a value, as charts render them.
func keysOf(mapping *yaml.Node) (keys []string) {
	var values map[string]any
	_ = mapping.Decode(&values) // the workload has been decoded, so anything but a mapping is absent
	return keysWithValues(values)
}

func keysWithValues(values map[string]any) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(values)), func(key string) bool {
		return slices.Contains([]string{"", "map[]"}, textOf(values[key]))
	})
}

func (n *Node) doubtFolder(folder string) {
	n.doubtIf(folder != "" && path.Clean(folder) != imageHome, "the working directory")
}

func (p pod) addUnknownParts(n *Node, c podContainer) {
	spec := field(cmp.Or(p.workload.source, &yaml.Node{}), "spec")
	if p.workload.Kind != "Pod" {
		spec = field(field(spec, "template"), "spec")
	}
	container := n.Definition.parts[0].mapping

	n.doubtOtherKeys(keysOf(spec), podKeys)
	n.doubtOtherKeys(keysOf(container), containerKeys)
	n.doubtOtherKeys(keysOf(field(container, "lifecycle")), lifecycleKeys)
	n.doubtOtherKeys(slices.Concat(keysOf(field(spec, "securityContext")), keysOf(field(container, "securityContext"))), securityKeys)
	n.doubtFolder(field(container, "workingDir").Value)

	// Another container can change a shared volume, take a port, or wait for a route that the new version lacks.
	for _, other := range p.spec.Containers {
		n.doubtIf(other.source != c.source, "the container "+other.Name)
	}
	for _, other := range p.spec.InitContainers {
		n.doubtIf(!isPeerFinder(other), "the init container "+other.Name)
	}
}

func isPeerFinder(c podContainer) bool {
	return strings.Contains(c.Image, "peer-finder") && len(c.Command)+len(c.Args) == 0
}

// addUnknownKeys takes a service of Compose with all its keys.
func (n *Node) addUnknownKeys(service map[string]any) {
	n.doubtFolder(textOf(service["working_dir"]))
	n.doubtIf(!usualPlatform.MatchString(textOf(service["platform"])), "the platform")
	n.doubtIf(strings.Contains(textOf(service["deploy"]), "pids:"), "the limit of processes")
	n.doubtOtherKeys(keysWithValues(service), append([]string{"working_dir", "platform"}, serviceKeys...))
}

// doubtVolume names a volume that covers programs, that adds plugins, or that keeps the server from writing.
func (n *Node) doubtVolume(v volume) {
	const plugins = imageHome + "/plugins/"
	target := strings.TrimSuffix(path.Clean(v.target), "/") + "/"

	isWritten := func(folder string) bool {
		_, covers := v.below(folder)
		return covers || strings.HasPrefix(target, path.Join(imageHome, folder)+"/")
	}
	coversSystem := systemPath.MatchString(target) && !harmlessPath.MatchString(target)
	addsPlugin := strings.HasPrefix(target, plugins) && target != plugins+"peer-finder/"

	n.doubtIf(coversSystem || addsPlugin || isUnknown(target), v.source+" at "+v.target)
	n.doubtIf(v.isReadOnly && (isWritten("data") || isWritten("logs")), v.source+", which is read-only")
}
