package deployment

import (
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhichPortsOthersCanReach(t *testing.T) {
	type ports = map[int][]int

	behind := func(container, spec string, services ...string) []string {
		text := "kind: Pod\nmetadata: {namespace: own, labels: {app: nacos}}\nspec: {containers: [{name: c, image: nacos-server, " + container + "}], " + spec + "}"
		for _, service := range services {
			text += "\n---\nkind: Service\n" + service
		}
		return []string{"a.yaml", text}
	}
	service := func(spec string) string {
		return "metadata: {name: s}\nspec: {ports: [{port: 80, targetPort: 8848, nodePort: 30080}, {port: 9848}], " + spec + "}"
	}

	const selector = "selector: {app: nacos}"
	inner := Exposure{Name: "the Service s", Kind: "ClusterIP", Ports: ports{8848: {80}, 9848: {9848}}}

	for name, row := range map[string]struct {
		files     []string
		exposures []Exposure
		isShared  bool
	}{
		"published ports": {compose("ports: ['80:8848', '53:53/udp'], network_mode: bridge"), []Exposure{{Name: "the service a", Ports: ports{8848: {80}}}}, false},
		"one interface":   {compose("ports: ['127.0.0.1:80:8848']"), []Exposure{{Name: "the service a", Ports: ports{8848: {80}}, Interface: "127.0.0.1:"}}, false},
		"the host":        {compose("network_mode: host"), nil, true},

		"a Service":               {behind("", "", service(selector)), []Exposure{inner}, false},
		"a headless Service":      {behind("", "", service(selector+", clusterIP: None")), nil, false},
		"an external name":        {behind("", "", service(selector+", type: ExternalName")), nil, false},
		"a Service without ports": {behind("", "", "spec: {"+selector+"}"), nil, false},
		"other pods":              {behind("", "", service("selector: {app: shop}"), service("")), nil, false},
		"the own namespace":       {behind("", "", strings.Replace(service(selector), "{", "{namespace: own, ", 1)), []Exposure{inner}, false},
		"another namespace":       {behind("", "", strings.Replace(service(selector), "{", "{namespace: other, ", 1)), nil, false},
		"a NodePort": {
			behind("", "", service(selector+", type: NodePort")),
			[]Exposure{{Name: inner.Name, Kind: "NodePort", Ports: inner.Ports}, {Name: "the NodePort of s", Kind: "host", Ports: ports{8848: {30080}}}}, false,
		},
		"a hostPort": {
			behind("ports: [{containerPort: 8848, hostPort: 80}, {containerPort: 9848}]", ""),
			[]Exposure{{Name: "the hostPort of c", Kind: "host", Ports: ports{8848: {80}}}}, false,
		},
		"the network of the host": {behind("ports: [{containerPort: 8848, hostPort: 80}]", "hostNetwork: true"), nil, true},
		"a second container":      {[]string{"a.yaml", "kind: Pod\nspec: {containers: [{image: proxy}, {image: nacos-server}]}"}, nil, true},
	} {
		g := NewWithT(t)
		n := firstNode(t, row.files...)

		g.Expect(n.Exposures).To(Equal(row.exposures), name)
		g.Expect(n.SharesNetwork).To(Equal(row.isShared), name)
	}
}

func TestWhichContainersAreServers(t *testing.T) {
	services := func(text string, files ...string) []string {
		return append(files, "compose.yaml", "services: {"+text+"}")
	}
	workload := func(kind, name, members string) string {
		return "\n---\nkind: " + kind + "\nmetadata: {name: " + name + ", ownerReferences: [{}]}\n" +
			"spec: {containers: [{image: nacos-server}], template: {spec: {containers: [{image: nacos-server, env: [{name: NACOS_SERVERS, value: '" + members + "'}]}]}}}"
	}

	const profiles = "a: {image: nacos-server, profiles: [x]}, b: {image: nacos-server, profiles: [y]}, c: {image: nacos-server}"

	for name, row := range map[string]struct {
		files []string
		names string
	}{
		"an application first":     {services("a: {image: shop}, b: {image: nacos-server}"), "b"},
		"an unknown registry":      {services("a: {image: '${REGISTRY}nacos-server'}"), "a"},
		"a name and the port":      {services("nacos: {image: ours, ports: [8848]}, nacos-proxy: {image: ours, ports: [80]}"), "nacos"},
		"a job with the image":     {services("a: {image: nacos-server, entrypoint: other}, b: {image: nacos-server}"), "b a"},
		"no chosen profile":        {services(profiles), "c"},
		"a chosen profile":         {services(profiles, ".env", "COMPOSE_PROFILES=y"), "b c"},
		"the pod of a StatefulSet": {[]string{"a.yaml", workload("Pod", "a-0", "") + workload("StatefulSet", "a", "")}, "a"},
		"the parts of a Deployment": {
			[]string{"a.yaml", workload("ReplicaSet", "a-1", "") + workload("Deployment", "a", "")}, "a",
		},
		"a pod without its owner": {[]string{"a.yaml", workload("Pod", "a-0", "")}, "a-0"},
		"one cluster in two files": {
			[]string{"0.properties", "", "a.yaml", workload("Deployment", "a", "a b"), "b.yaml", workload("Deployment", "b", "a b")}, "a b",
		},
		"two clusters":       {[]string{"a.yaml", workload("Deployment", "a", "a"), "b.yaml", workload("Deployment", "b", "b")}, ""},
		"no members":         {[]string{"a.yaml", workload("Deployment", "a", ""), "b.yaml", workload("Deployment", "b", "")}, ""},
		"one workload twice": {[]string{"a.yaml", workload("Deployment", "a", "a"), "b.yaml", workload("Deployment", "a", "a")}, ""},
	} {
		nodes, err := Read(folder(t, row.files...))

		var names []string
		for _, n := range nodes {
			names = append(names, n.Name)
		}
		NewWithT(t).Expect(strings.Join(names, " ")).To(Equal(row.names), "%s: %v", name, err)
	}
}

func TestAManifestTakesTheObjectsBesideIt(t *testing.T) {
	g := NewWithT(t)
	own := manifest("envFrom: [{configMapRef: {name: c}}]", "")[3]
	dir := folder(t, "a.txt", "kind: Pod", "b.yaml", "b: c", "broken.yaml", "kind: Pod\nspec: [", "nacos.yaml", own, "other.yaml", own,
		"settings.yaml", "kind: ConfigMap\nmetadata: {name: b}\n---\nkind: ConfigMap\nmetadata: {name: c}\ndata: {MODE: standalone}")

	nodes, err := Read(filepath.Join(dir, "nacos.yaml"))
	g.Expect(nodes, err).To(HaveLen(1))
	g.Expect(nodes[0].Variables["MODE"].Text).To(Equal(Standalone))
	g.Expect(nodes[0].OtherFiles).To(ConsistOf("broken.yaml", "other.yaml"))
}

func TestAFileWithoutAServerIsRefused(t *testing.T) {
	dir := folder(t, "a.yaml", "services: {a: {image: shop}}", "b.properties", "MODE=standalone", "c.txt", "OTHER=1")

	for name, message := range map[string]string{"a.yaml": "found none", "b.properties": "found the file", "c.txt": "found the file"} {
		NewWithT(t).Expect(Read(filepath.Join(dir, name))).Error().To(MatchError(ContainSubstring(message)), name)
	}

	path := filepath.Join(dir, "a.yaml")
	NewWithT(t).Expect(ReadAll([]string{path, path})).Error().To(MatchError(ContainSubstring("found none")))
}

func TestWhichComposeFilesTheUserMustName(t *testing.T) {
	g := NewWithT(t)
	const server = "services: {a: {image: nacos-server}}"
	dir := folder(t, "a.yml", "a: b", "compose.yaml", server, "compose.prod.yaml", server, "other.yml", server,
		"part.yml", "services: {a: {user: b}}", "shop.yml", "services: {shop: {user: b}}")

	nodes, err := Read(dir)
	g.Expect(err).To(Succeed())
	g.Expect(nodes[0].Definition.Files).To(BeEmpty())
	g.Expect(nodes[0].Definition.Overrides).To(ConsistOf("compose.prod.yaml", "part.yml"))

	nodes, err = Read(filepath.Join(dir, "other.yml"))
	g.Expect(err).To(Succeed())
	g.Expect(nodes[0].Definition.Files).To(ConsistOf("other.yml"))
}

func TestTheVariablesOfAPod(t *testing.T) {
	const namespace = "valueFrom: {fieldRef: {fieldPath: metadata.namespace}}"

	for source, expected := range map[string]string{
		"value: $(FIRST)-$$": "a-$",
		"value: $(OTHER)":    "<the variable OTHER>",
		namespace:            "own",
		"valueFrom: {fieldRef: {fieldPath: metadata.name}}":                  "<the pod's metadata.name>",
		"valueFrom: {configMapKeyRef: {name: c, key: k}}":                    "v",
		"valueFrom: {configMapKeyRef: {name: c, key: lost}}":                 "<the key lost of the ConfigMap c>",
		"valueFrom: {configMapKeyRef: {name: c, key: lost, optional: true}}": "",
	} {
		n := firstNode(t, "a.yaml", "kind: ConfigMap\nmetadata: {name: c}\ndata: {k: v}\n---\nkind: Pod\nmetadata: {namespace: own}\n"+
			"spec: {containers: [{image: nacos-server, env: [{name: FIRST, value: a}, {name: A, "+source+"}]}]}")

		NewWithT(t).Expect(printable(n.Variables["A"].Text)).To(Equal(expected), source)
	}
}

func TestWhatAMountHidesOfTheImage(t *testing.T) {
	conf := func(files ...string) []string { return compose("volumes: ['./c:/home/nacos/conf']", files...) }
	built := func(copied string, files ...string) []string {
		return compose("build: .", append(files, "Dockerfile", "FROM nacos/nacos-server:v2.0.4\nCOPY "+copied)...)
	}
	configMap := func(key string) []string {
		return manifest("volumeMounts: [{name: v, mountPath: /home/nacos/conf}]", "volumes: [{name: v, configMap: {name: c}}]",
			"kind: ConfigMap\nmetadata: {name: c}\ndata: {"+key+": text}")
	}
	is := func(presence Presence, content string) OmegaMatcher {
		return HaveKeyWithValue(LoggingFile, And(HaveField("Presence", presence), HaveField("Content", content)))
	}

	for name, row := range map[string]struct {
		files  []string
		hidden OmegaMatcher
	}{
		"the file":            {conf("c/nacos-logback.xml", "text"), is(Present, "text")},
		"other files":         {conf("c/other", ""), is(Absent, "")},
		"only a hidden file":  {conf("c/.keep", ""), is(MayBePresent, "")},
		"a named volume":      {compose("volumes: ['conf:/home/nacos/conf']"), is(MayBePresent, "")},
		"a key":               {configMap("nacos-logback.xml"), is(Present, "text")},
		"another key":         {configMap("other"), is(Absent, "")},
		"a copy of the file":  {built("nacos-logback.xml conf/", "nacos-logback.xml", "text"), is(Present, "text")},
		"a copy of a pattern": {built("c/*.xml conf/", "c/nacos-logback.xml", "text"), is(Present, "text")},
		"a copy of a folder":  {built("c conf", "c/nacos-logback.xml", "text"), is(Present, "text")},
		"a copy of others":    {built("c conf", "c/other", ""), BeEmpty()},
		"a jar": {
			compose("volumes: ['./t:/home/nacos/target']", "t/nacos-server.jar", "text"),
			Equal(map[string]Mount{ServerJar: {Source: "the mount of t", Presence: Present}}),
		},
	} {
		NewWithT(t).Expect(firstNode(t, row.files...).Hidden).To(row.hidden, name)
	}
}

func TestTheMountsOfAService(t *testing.T) {
	g := NewWithT(t)
	volumes := func(list string, files ...string) *Node {
		return firstNode(t, compose("volumes: ["+list+"]", files...)...)
	}

	inner := volumes("'./p:/home/nacos/conf/application.properties', './c:/home/nacos/conf'", "p", login, "c/application.properties", "")
	g.Expect(inner.At("2.5.1").Facts.Authentication).To(Equal(Fact{Value: On}), "the inner mount wins")

	g.Expect(volumes("'./d:/home/nacos/data', 'logs:/home/nacos/logs'").Folders).To(And(HaveLen(1), HaveKeyWithValue("data", HaveSuffix("/d"))))
	g.Expect(volumes("'data:/home/nacos/data'").LosesData).To(BeFalse())
	g.Expect(volumes("{type: tmpfs, target: /home/nacos/data}").LosesData).To(BeTrue())

	g.Expect(volumes("'/missing/a/b/p:/home/nacos/init.d/custom.properties'").UnreadCustom).NotTo(BeEmpty())
	g.Expect(volumes("'./p:/home/nacos/init.d/custom.properties'").UnreadCustom).To(BeEmpty(), "a mount from the official examples")
}

func TestOnlyTheUserInASecretIsHidden(t *testing.T) {
	for kind, user := range map[string]string{"configs": "me", "secrets": ""} {
		override := "services: {a: {" + kind + ": [{source: s, target: /home/nacos/conf/application.properties}]}}\n" + kind + ": {s: {file: p}}"
		n := firstNode(t, compose("", "compose.override.yaml", override, "p", login+"\ndb.user=me")...)

		g := NewWithT(t)
		g.Expect(n.At("2.5.1").Facts.Authentication).To(Equal(Fact{Value: On}), kind)
		g.Expect(n.At("2.5.1").Database().User).To(Equal(user), kind)
	}
}

func TestTheRunningContainerShowsWhatTheDefinitionLacks(t *testing.T) {
	const profile = "conf/application-p.properties"

	for name, row := range map[string]struct {
		files       []string
		usesRunning bool
		mode, user  string
	}{
		"a complete definition":     {compose("environment: [MODE=cluster]"), false, "cluster", ""},
		"an unknown setting":        {compose("environment: [MODE]"), true, "standalone", ""},
		"another unknown variable":  {compose("environment: [OTHER]"), false, "", ""},
		"an unread file":            {compose("env_file: e"), true, "standalone", ""},
		"an unread file, overruled": {compose("env_file: e, environment: [MODE=cluster]"), true, "cluster", ""},
		"known properties":          {compose("volumes: ['./p:/home/nacos/"+MainFile+"']", "p", "db.user=own"), false, "", "own"},
		"unread properties":         {compose("volumes: ['./p:/home/nacos/" + MainFile + "']"), true, "", "running"},
		"an unread profile":         {compose("volumes: ['./p:/home/nacos/" + profile + "']"), true, "", ""},
	} {
		g := NewWithT(t)
		running := serverWith("2.0.4", "MODE=standalone", "OTHER=1").Node
		g.Expect(running.AddFile(MainFile, "db.user=running")).To(Succeed())

		n := firstNode(t, row.files...)
		g.Expect(n.Complete(NewNode(), running)).To(Equal(row.usesRunning), name)
		g.Expect(n.Variables["MODE"].Text).To(Equal(row.mode), name)
		g.Expect(n.At("2.5.1").FileProperties()["db.user"]).To(Equal(row.user), name)
	}
}

func TestARunbookReadsOneContainer(t *testing.T) {
	g := NewWithT(t)
	const config = "services: {a: {image: first}}"
	const spec = "containers: [{name: a, image: first}, {name: b, image: second}]"
	running := serverWith("2.0.4", "DB_PORT=tcp://10.0.0.1:3306", "DB_SERVICE_HOST=10.0.0.1", "OWN_PORT=80").Node

	g.Expect(ReadService(config, "a")).To(HaveField("Image", "first"))
	g.Expect(ReadService(config, "b")).Error().To(HaveOccurred())

	g.Expect(ReadPod(spec, "a", nil, running)).To(And(HaveField("Image", "first"), HaveField("Variables", And(HaveLen(2), HaveKey("DB_SERVICE_HOST")))))
	g.Expect(ReadPod(spec, "c", nil, running)).Error().To(HaveOccurred())
}
