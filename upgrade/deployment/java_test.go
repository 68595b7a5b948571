package deployment

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// serverWith returns a container with some variables, given as NAME=VALUE.
func serverWith(version string, variables ...string) *Server {
	n := newContainer("a", "nacos/nacos-server")
	for _, variable := range variables {
		name, text, _ := strings.Cut(variable, "=")
		n.Variables[name] = Variable{Text: text}
	}
	return n.At(version)
}

func TestWhichOptionsJavaRefuses(t *testing.T) {
	const options = "JAVA_OPT=-Xss1m -XX:PermSize=1m -XX:+UseG1GC"

	for _, row := range []struct {
		version, variable string
		refused           []string
	}{
		{"2.0.4", options, nil},
		{"2.5.1", options, []string{"-XX:+UseG1GC"}},
		{"3.0.0", options, []string{"-XX:PermSize"}},
		{"3.0.0", options + " -XX:+IgnoreUnrecognizedVMOptions", nil},
	} {
		NewWithT(t).Expect(serverWith(row.version, row.variable).RefusedOptions("JAVA_OPT")).To(Equal(row.refused), "%+v", row)
	}
}

func TestWhichSizesJavaRefuses(t *testing.T) {
	for variables, expected := range map[string]struct {
		refused    string
		isTooLarge bool
	}{
		"":                               {},
		"JVM_XMS=512":                    {refused: "JVM_XMS"},
		"JVM_XMX=512":                    {refused: "JVM_XMX"},
		"JVM_XMN=512":                    {},
		"JVM_XMN=1Gi":                    {refused: "JVM_XMN"},
		"JVM_XMX=1.5g":                   {refused: "JVM_XMX"},
		"JVM_XMX=$SIZE":                  {},
		"JVM_MS=1Gi":                     {refused: "JVM_MS"},
		"JVM_MS=1Gi MODE=standalone":     {},
		"JVM_XMX=1m":                     {isTooLarge: true},
		"JVM_XMS=1g JVM_XMX=1024m":       {},
		"JVM_XMS=1025m JVM_XMX=1048576k": {isTooLarge: true},
	} {
		g := NewWithT(t)
		s := serverWith("2.5.1", strings.Fields(variables)...)

		g.Expect(strings.Join(s.RefusedSizes(), " ")).To(Equal(expected.refused), variables)
		g.Expect(s.HasTooLargeInitialHeap()).To(Equal(expected.isTooLarge), variables)
		g.Expect(s.Node.At("2.0.2").HasTooLargeInitialHeap()).To(BeFalse(), "an image with another default")
	}
}

func TestTheScriptOfNacos3DemandsThreeVariables(t *testing.T) {
	g := NewWithT(t)

	g.Expect(serverWith("3.0.0", "NACOS_AUTH_TOKEN=a", "NACOS_AUTH_IDENTITY_KEY=b").MissingVariables()).To(ConsistOf(HaveField("Name", "NACOS_AUTH_IDENTITY_VALUE")))
	g.Expect(serverWith("2.5.1").MissingVariables()).To(BeEmpty())
	g.Expect(NewNode().At("3.0.0").MissingVariables()).To(BeEmpty())
}

func TestWhatCanStopAContainer(t *testing.T) {
	const secret = "kind: Secret\nmetadata: {name: s}\nstringData: {k: v}"
	from := func(sources ...string) []string {
		return manifest("env: [{name: PLAIN}, {name: A, valueFrom: {"+strings.Join(sources, "}}, {name: B, valueFrom: {")+"}}]", "", secret)
	}

	for _, row := range []struct {
		files       []string
		restriction string
	}{
		{compose(""), ""},
		{compose("user: '0:1', mem_limit: 1g"), ""},
		{compose("user: root, read_only: false"), ""},
		{compose("user: nacos"), "a user other than root"},
		{compose("read_only: true"), "read_only"},
		{compose("mem_limit: 1023m"), "a memory limit below JVM_XMX"},
		{manifest("securityContext: {readOnlyRootFilesystem: true}", ""), "readOnlyRootFilesystem"},
		{manifest("", "securityContext: {runAsNonRoot: true}"), "runAsNonRoot"},
		{from("secretKeyRef: {name: s, key: k}", "secretKeyRef: {name: unread, key: k}"), ""},
		{from("secretKeyRef: {name: s, key: other, optional: true}"), ""},
		{from("fieldRef: {fieldPath: metadata.name}", "secretKeyRef: {name: s, key: other}"), "the key other of the Secret s"},
	} {
		NewWithT(t).Expect(strings.Join(firstNode(t, row.files...).At("2.5.1").Restrictions(), ", ")).To(Equal(row.restriction), "%v", row.files)
	}
}

// TestTheJavaOfThisMachineAgreesWithTheOptions tries an option of each group in the table.
func TestTheJavaOfThisMachineAgreesWithTheOptions(t *testing.T) {
	testenv.Long(t)
	java := testenv.Program(t, "java")
	version, _ := exec.CommandContext(t.Context(), java, "-version").CombinedOutput() // a Java that fails names no version
	if !regexp.MustCompile(`version "(1[7-9]|2\d)`).Match(version) {
		testenv.Missing(t, "Java 17 or later")
	}

	for option := range strings.FieldsSeq(`-XX:+UseParallelOldGC -XX:+CMSScavengeBeforeRemark -XX:+PrintGCCause -XX:+UseGCLogFileRotation
		-XX:MaxPermSize=64m -Djava.ext.dirs=/a -d64 --add-opens=java.base/java.io=ALL-UNNAMED -Xlog:gc -Xss256k -XX:MaxRAMPercentage=75.0
		-XX:MaxTenuringThreshold=15 -XX:-DisableExplicitGC -XX:+PrintGCDetails -noverify`) {
		s := serverWith("3.0.3", "JAVA_OPT="+option)
		starts := exec.CommandContext(t.Context(), java, option, "-version").Run() == nil

		NewWithT(t).Expect(s.unknownOptions()).To(BeEmpty())
		NewWithT(t).Expect(len(s.RefusedOptions("JAVA_OPT")) == 0).To(Equal(starts), option)
	}
}

func TestAllProfilesOfComposeCanBeActive(t *testing.T) {
	const services = "services: {a: {image: nacos-server}, b: {image: nacos-server, profiles: [more]}}"
	dir := t.TempDir()
	g := NewWithT(t)
	g.Expect(os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(services), 0o644)).To(Succeed())
	g.Expect(os.WriteFile(filepath.Join(dir, ".env"), []byte("COMPOSE_PROFILES=*"), 0o644)).To(Succeed())

	g.Expect(Read(dir)).To(HaveLen(2))
}
