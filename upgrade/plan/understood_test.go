package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// These are single servers that start on 2.5.1 and 3.2.2. Each %s takes further parts.
const (
	serviceDefinition = `services:
  a:
    image: %s
    environment: {MODE: standalone, NACOS_AUTH_IDENTITY_KEY: a, NACOS_AUTH_IDENTITY_VALUE: b, NACOS_AUTH_TOKEN: ` + key + `, %s}
    volumes: ["data:/home/nacos/data", %s]
    %s
`
	podDefinition = `kind: StatefulSet
spec:
  template:
    spec:
      %s
      containers:
        - image: %s
          env: [{name: MODE, value: standalone}, {name: NACOS_AUTH_IDENTITY_KEY, value: a}, {name: NACOS_AUTH_IDENTITY_VALUE, value: b},
            {name: NACOS_AUTH_TOKEN, value: ` + key + `}, %s]
          volumeMounts: [{name: data, mountPath: /home/nacos/data}, %s]
          %s
`
)

// part is something that a definition has besides what it needs.
type part struct {
	image, variable, value, mount string
	// The keys are of a service, of a container, and of its pod.
	serviceKey, containerKey, podKey string
}

func (p part) definitions() (all []string) {
	image := "nacos/nacos-server:v2.4.3"
	if p.image != "" {
		image = p.image
	}

	var ofService, ofPod [2]string
	if p.variable != "" {
		ofService[0] = fmt.Sprintf("%s: %q", p.variable, p.value)
		ofPod[0] = fmt.Sprintf("{name: %s, value: %q}", p.variable, p.value)
	}
	if p.mount != "" {
		ofService[1] = `"more:` + p.mount + `"`
		ofPod[1] = "{name: more, mountPath: " + p.mount + "}"
	}

	if p.containerKey+p.podKey == "" {
		all = append(all, fmt.Sprintf(serviceDefinition, image, ofService[0], ofService[1], p.serviceKey))
	}
	if p.serviceKey == "" {
		all = append(all, fmt.Sprintf(podDefinition, p.podKey, image, ofPod[0], ofPod[1], p.containerKey))
	}
	return all
}

func eachPlan(t *testing.T, parts []part, examine func(p Plan, description string)) {
	t.Helper()
	for _, part := range parts {
		for _, definition := range part.definitions() {
			for _, to := range []string{"2.5.1", "3.2.2"} {
				d := withFiles(t, "compose.yaml", definition)
				d.Data = &snapshot.Snapshot{}

				p := NewPlan(d, mustParse(t, "2.4.3"), mustParse(t, to))
				examine(p, fmt.Sprintf("%+v to %s: %s", part, to, p.verdict()))
			}
		}
	}
}

func TestOneUnknownPartEndsThePromiseOfAStart(t *testing.T) {
	parts := []part{
		{image: "shop/nacos:2.4.3"}, {image: "shop/nacos-server-pg:v2.4.3"}, {image: "nacos/nacos-server:v2.4.3-oracle"},
		{mount: "/usr/lib/jvm"}, {mount: "/opt/java/openjdk"}, {mount: "/tmp"}, {mount: "/home/nacos/plugins"}, {mount: "/home/nacos/plugins/a.jar"},
		{serviceKey: "entrypoint: [/start.sh]"}, {serviceKey: "entrypoint: [bash, /scripts/docker-startup.sh]"}, {serviceKey: "working_dir: /"},
		{serviceKey: "post_start: [{command: check}]"}, {serviceKey: "cap_drop: [ALL]"}, {serviceKey: "pids_limit: 10"},
		{serviceKey: "tmpfs: [/tmp]"}, {serviceKey: "a_key_of_the_future: 1"},
		{serviceKey: `build: {dockerfile_inline: "FROM nacos/nacos-server:v2.4.3\nRUN apk add curl"}`},
		{containerKey: "command: [/start.sh]"}, {containerKey: "workingDir: /"}, {containerKey: "lifecycle: {postStart: {exec: {command: [check]}}}"},
		{containerKey: "securityContext: {capabilities: {drop: [ALL]}}"}, {containerKey: "aKeyOfTheFuture: 1"},
		{containerKey: "name: a\n        - {name: proxy, image: nginx}"},
		{serviceKey: "volumes_from: ['container:other']"}, {serviceKey: "deploy: {resources: {limits: {pids: 5}}}"}, {serviceKey: "platform: linux/s390x"},
		{mount: "/home/nacos/data/derby-data:ro", serviceKey: "restart: always"},
		{variable: "JVM_XMX", value: "abc"}, {variable: "JVM_XMN", value: "512m -XX:+UseParallelOldGC"}, {variable: "JVM_XMN", value: "0m"},
		{podKey: "initContainers: [{name: a, image: nacos/nacos-peer-finder-plugin, command: ['false']}]"},
		{podKey: "initContainers: [{name: wait, image: busybox}]"}, {podKey: "runtimeClassName: gvisor"}, {podKey: "readinessGates: [{conditionType: a}]"},
	}
	for name := range strings.FieldsSeq("JAVA JAVA_HOME PATH BASE_DIR LD_PRELOAD LOADER_MAIN SERVER_SSL_ENABLED SPRING_MAIN_SOURCES LOGGING_CONFIG") {
		parts = append(parts, part{variable: name, value: "/a"})
	}
	for option := range strings.FieldsSeq("-javaagent:/a.jar -XX:+AnOptionOfTheFuture -Xss1k -XX:MaxMetaspaceSize=8m -Djava.security.manager=a " +
		"-Dserver.ssl.enabled=true -Xloggc:/absent/gc.log @options -Xmx100m -Xmx0g --server.port=8848 -XX:+UseCGroupMemoryLimitForHeap") {
		for _, name := range []string{"JAVA_OPT", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS"} {
			parts = append(parts, part{variable: name, value: "-Xss1m " + option})
		}
	}

	eachPlan(t, parts, func(p Plan, description string) {
		NewWithT(t).Expect(p.Starts()).To(Equal(startsUnknown), description)
		NewWithT(t).Expect(p.IsDecided()).To(BeFalse(), description)
	})
}

func TestUsualPartsKeepThePromiseOfAStart(t *testing.T) {
	parts := []part{
		{}, {image: "mirror.example:5000/library/nacos-server:2.4.3-slim"}, {mount: "/etc/localtime"}, {mount: "/home/nacos/logs"},
		{variable: "TZ", value: "UTC"}, {variable: "LOGGING_LEVEL_ROOT", value: "warn"},
		{variable: "JAVA_OPT", value: "-Xss512k -XX:MaxRAMPercentage=75.0 -Duser.timezone=UTC -XX:+ExitOnOutOfMemoryError"},
		{variable: "JVM_XMX", value: "2g"}, {variable: "JVM_XMN", value: "64m"}, {serviceKey: "platform: linux/amd64"},
		{serviceKey: "restart: always"}, {serviceKey: "x-owner: shop"}, {serviceKey: "entrypoint: [bash, bin/docker-startup.sh]"},
		{containerKey: "lifecycle: {preStop: {exec: {command: [sleep, '5']}}}"}, {containerKey: "workingDir: /home/nacos/"},
		{podKey: "nodeSelector: {zone: a}"}, {podKey: "runtimeClassName:"},
	}

	eachPlan(t, parts, func(p Plan, description string) { NewWithT(t).Expect(p.Starts()).To(Equal(startsYes), description) })
}

func TestWhatOnlyTheImagesOfNacos3Refuse(t *testing.T) {
	parts := []part{{serviceKey: "entrypoint: [sh, bin/docker-startup.sh]"}, {containerKey: "command: [/bin/sh, /home/nacos/bin/docker-startup.sh]"}}
	for _, option := range []string{"-XX:+PrintGCApplicationStoppedTime", "-XX:+UseFastAccessorMethods", "-XX:+AggressiveOpts", "-Djava.ext.dirs=/opt/ext"} {
		parts = append(parts, part{variable: "JAVA_OPT", value: option})
	}

	eachPlan(t, parts, func(p Plan, description string) {
		expected := map[string]string{"2.5.1": startsYes, "3.2.2": startsNo}[p.Steps[0].To.String()]
		NewWithT(t).Expect(p.Starts()).To(Equal(expected), description)
	})
}

func TestHowMembersFindEachOther(t *testing.T) {
	const members = "NACOS_SERVERS: '10.0.0.1:8848 10.0.0.2:8848', "

	for fields, unknown := range map[[2]string]string{
		{members, "ports: ['8848:8848', '7848:7848']"}:                     "",
		{members, "ports: ['8848:8848']"}:                                  "port 7848 of Raft, which is not published for the other members",
		{"JAVA_OPT: -Dnacos.core.member.lookup.type=address-server, ", ""}: "the address server, whose domain is not set",
	} {
		definition := "services: {a: {image: 'nacos-server:v2.3.2', environment: {EMBEDDED_STORAGE: embedded, " + fields[0] + "}, " + fields[1] + "}}"
		p := NewPlan(withFiles(t, "compose.yaml", definition), mustParse(t, "2.3.2"), mustParse(t, "2.4.3"))

		NewWithT(t).Expect(strings.Join(p.StartDependsOn, ", ")).To(Equal(unknown))
	}
}

func TestTheStorageOfAnOwnImageIsNotCertain(t *testing.T) {
	definition := "services: {nacos: {image: shop/registry, environment: [MODE=cluster, SPRING_DATASOURCE_PLATFORM=mysql]}}"

	p := NewPlan(withFiles(t, "compose.yaml", definition), mustParse(t, "2.0.4"), mustParse(t, "2.5.1"))

	NewWithT(t).Expect(p.heading()).To(ContainSubstring("storage: probably mysql"))
	NewWithT(t).Expect(p.MayHaveToMove()).To(BeTrue())
}

func TestAUnitOfSystemdNamesTheFolderAndItsJava(t *testing.T) {
	const java17 = "Environment=\"JAVA_HOME=/usr/lib/jvm/temurin-17-jre\"\n"

	for lines, expected := range map[string]string{
		java17: startsYes, java17 + "User=nacos": startsYes, "Environment=JAVA_HOME=/opt/java": startsUnknown,
		"Environment=JAVA_HOME=/usr/lib/jvm/java-1.8.0-openjdk": startsNo, "Environment=JAVA_HOME=/opt/jdk8u372-b07": startsNo,
		java17 + "ExecStart=/opt/jdk1.8.0_301/bin/java -jar nacos-server.jar": startsNo,
		java17 + "MemoryMax=32M": startsUnknown, java17 + "Type=simple": startsUnknown,
	} {
		g := NewWithT(t)
		dir := t.TempDir()
		unit := "[Service]\nType=forking\nExecStart=/bin/bash " + dir + "/bin/startup.sh -m standalone\n" + lines
		g.Expect(os.MkdirAll(filepath.Join(dir, "conf"), 0o755)).To(Succeed())
		g.Expect(os.WriteFile(filepath.Join(dir, "conf/application.properties"), []byte(ready), 0o644)).To(Succeed())
		g.Expect(os.WriteFile(filepath.Join(dir, "nacos.service"), []byte(unit), 0o644)).To(Succeed())

		for _, paths := range [][]string{{dir}, {filepath.Join(dir, "nacos.service")}, {filepath.Join(dir, "nacos.service"), dir}} {
			read, err := ReadHomes(paths)
			g.Expect(err).To(Succeed())

			p := NewPlan(Deployment{Home: read, Data: &snapshot.Snapshot{}}, mustParse(t, "2.5.1"), mustParse(t, "3.1.1"))
			g.Expect(p.Starts()).To(Equal(expected), "%s in %v: %s", lines, paths, p.verdict())
		}
	}
}

func TestWhatANewContainerDoesToTheDataOfRaft(t *testing.T) {
	const moved, together = "cannot use the Raft data", "replaced together"

	for fields, expected := range map[string]string{
		"environment: [MODE=standalone], " + dataVolume:                                          moved,
		"environment: [MODE=standalone, PREFER_HOST_MODE=hostname], " + dataVolume:               moved,
		"environment: [MODE=standalone, PREFER_HOST_MODE=hostname], hostname: a, " + dataVolume:  "!" + moved,
		"environment: [MODE=standalone, NACOS_SERVER_IP=10.0.0.1], " + dataVolume:                "!" + moved,
		"environment: [MODE=standalone], networks: {n: {ipv4_address: 10.0.0.1}}, " + dataVolume: "!" + moved,
		"environment: [EMBEDDED_STORAGE=embedded, NACOS_SERVERS=a],":                             together,
		"environment: [EMBEDDED_STORAGE=embedded, NACOS_SERVERS=a], " + dataVolume:               "!" + together,
	} {
		problem := map[string]string{together: "data-volume"}[expected]
		expectPlan(t, withServices(t, fields), "2.3.2", "2.4.3", problem, expected)
	}
}

func TestReleasesWithoutMetricsAndWithAnotherDerby(t *testing.T) {
	const exposed, lacking = "management.endpoints.web.exposure.include=*", "lacks /actuator/prometheus"

	expectPlan(t, withHome(t, ready+exposed), "3.2.0", "3.2.1", "", lacking)
	expectPlan(t, withHome(t, ready+exposed), "3.2.0", "3.2.2", "", "!"+lacking)
	expectPlan(t, withHome(t, ready), "3.2.0", "3.2.1", "", "!"+lacking)
	expectPlan(t, withHome(t, ready), "3.2.2", "3.3.0", "", "Derby 10.16")
}
