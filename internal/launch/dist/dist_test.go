//go:build unix

package dist

import (
	"archive/zip"
	"errors"
	"io"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

func zipped(files map[string]string) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	for name, content := range files {
		file, _ := w.Create(name)
		io.WriteString(file, content)
	}
	w.Close()
	return b.String()
}

func write(t *testing.T, path, content string) string {
	NewWithT(t).Expect(errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o700))).To(Succeed())
	return path
}

// newRelease opens an archive with the files of a server that is in use.
func newRelease(t *testing.T, version string) *Distribution {
	library := zipped(map[string]string{"META-INF/nacos-db.sql": "packed"})
	libraries := map[string]string{"BOOT-INF/lib/nacos-config-plugin-9.9.jar": "", "BOOT-INF/lib/nacos-config-" + version + ".jar": library}
	if strings.HasPrefix(version, "3.2") {
		libraries["BOOT-INF/lib/nacos-datasource-plugin-mysql-"+version+".jar"] = zipped(map[string]string{"META-INF/mysql-schema.sql": "plugin"})
	}
	archive := write(t, t.TempDir()+"/release.zip", zipped(map[string]string{
		"nacos/" + serverJar:      zipped(libraries),
		"nacos/conf/cluster.conf": "production:8848",
		"nacos/conf/application.properties": "\ufeffdb.url.0=jdbc:mysql://production/nacos\r\nnacos.member.list=production\r\n" +
			"nacos.ai.mcp.registry.enabled=true\r\nnacos.ai.skill.registry.enabled=true\r\nnacos.plugin.auth.type=ldap\r\n" +
			"nacos.core.config.plugin.webhook.url=http://production\r\n" +
			"spring.datasource.platform=production\r\nkept=${VALUE:1}\r\nserver.port=8848\r\nserver.address=production\r\nchanged=1",
	}))
	d, err := Open(t.Context(), archive, t.TempDir())
	NewWithT(t).Expect(err).To(Succeed())
	return d
}

// javaHome returns the folder of a runtime that only prints its version.
func javaHome(t *testing.T, version string) string {
	home := t.TempDir()
	write(t, home+"/bin/java", "#!/bin/sh\necho 'openjdk version \""+version+"\"' >&2")
	return home
}

func TestNodesTouchNothingOfAnInstallation(t *testing.T) {
	g, d := NewWithT(t), newRelease(t, "3.0.3")
	settings := Settings{Java: javaHome(t, "17.0.1"), Keys: launch.NewKeys(), Properties: map[string]string{"changed": "名", "a.password": "s3cret"}}
	program, name, err := d.Program(t.Context(), settings)
	g.Expect(name, err).To(Equal("Nacos 3.0.3 on Java 17"))
	place := process.Place{Address: netip.MustParseAddrPort("127.0.0.1:12345"), Members: []string{"127.0.0.1:12345"}, Home: t.TempDir()}
	command, err := program.Command(place)
	g.Expect(strings.Join(command.Args, " "), err).To(And(
		ContainSubstring("-Dnacos.standalone=true"), ContainSubstring("--add-opens=java.base/java.io="), Not(ContainSubstring("s3cret"))))
	g.Expect(os.ReadFile(place.Home + "/conf/application.properties")).To(And(
		ContainSubstring("kept = ${VALUE:1}"), ContainSubstring(`changed = \u540d`), ContainSubstring("nacos.server.main.port = 12345"),
		ContainSubstring("worker-id = 1"), ContainSubstring("s3cret"), Not(MatchRegexp(`production|8848|registry|ldap`))))
	g.Expect(place.Home + "/conf/cluster.conf").NotTo(BeAnExistingFile())

	g.Expect(program.Failure(place)).To(BeEmpty())
	write(t, mainLog(place), "ERROR Startup errors :\nCaused by: outer\n\tat x\nCaused by: No DataSource set\n\tat y\n")
	g.Expect(program.Failure(place)).To(HaveSuffix("No DataSource set"))
}

func TestAPropertyWorksUnderItsOldName(t *testing.T) {
	g, d := NewWithT(t), newRelease(t, "3.3.0")
	for _, r := range upgrade.Renames("", d.Version) {
		if r.OldNameHarms {
			continue
		}
		oldName := Settings{Properties: map[string]string{r.Old: "old"}}
		g.Expect(d.properties(process.Place{}, oldName)).To(HaveKeyWithValue(r.New, "old"))
		bothNames := Settings{Properties: map[string]string{r.Old: "old", r.New: "new"}}
		g.Expect(d.properties(process.Place{}, bothNames)).To(HaveKeyWithValue(r.New, "new"))
	}

	g.Expect(d.properties(process.Place{}, Settings{Keys: launch.Keys{Secret: "own"}})).To(And(
		HaveKeyWithValue("nacos.plugin.auth.nacos.token.secret.key", "own"), HaveKeyWithValue("nacos.plugin.auth.type", "nacos")))
}

func TestEveryNodeListensOnLoopback(t *testing.T) {
	g, d := NewWithT(t), newRelease(t, "1.4.8")
	for address, listens := range map[string]OmegaMatcher{
		"127.0.0.1:12345":   ContainSubstring("server.address = 127.0.0.1"),
		"198.51.100.1:8848": Not(ContainSubstring("server.address")),
	} {
		place := process.Place{Address: netip.MustParseAddrPort(address), Home: t.TempDir()}
		g.Expect(d.writeHome(place, Settings{})).To(Succeed())
		g.Expect(os.ReadFile(place.Home+"/conf/application.properties")).To(listens, address)
	}
}

func TestChoiceOfJava(t *testing.T) {
	g, old, current := NewWithT(t), javaHome(t, "1.8.0_412"), javaHome(t, "21")
	t.Setenv("JAVA_HOME", old)
	t.Setenv("PATH", current+"/bin")
	g.Expect(newRelease(t, "1.4.8").findJava(t.Context(), "")).To(Equal(java{old + "/bin/java", 8, "openjdk version \"1.8.0_412\"\n"}))
	d := newRelease(t, "3.0.3")
	g.Expect(d.findJava(t.Context(), "")).To(Equal(java{current + "/bin/java", 21, "openjdk version \"21\"\n"}))
	g.Expect(d.findJava(t.Context(), old)).Error().To(MatchError(ContainSubstring("expected Java 17 or later for Nacos 3.0.3, found Java 8")))
	g.Expect(d.findJava(t.Context(), "/none")).Error().To(MatchError(ContainSubstring("--java")))
}

func TestDatabaseOfReleases(t *testing.T) {
	g := NewWithT(t)
	for version, needs := range map[string]bool{"1.4.1": false, "1.4.8": true, "2.1.0-SNAPSHOT": false, "2.2.3": true, "2.5.1": false} {
		g.Expect(newRelease(t, version).ClusterNeedsDatabase()).To(Equal(needs), version)
	}
	g.Expect(newRelease(t, "3.2.2").Schema()).To(BeEquivalentTo("plugin"))
	d := newRelease(t, "1.4.8")
	g.Expect(d.Schema()).To(BeEquivalentTo("packed"))
	write(t, d.dir+"/conf/nacos-mysql.sql", "shipped")
	g.Expect(d.Schema()).To(BeEquivalentTo("shipped"))
}

func TestWhatIsNoDistribution(t *testing.T) {
	broken := t.TempDir()
	write(t, broken+"/"+serverJar, zipped(nil))
	for path, says := range map[string]string{
		"/none": "no such file", t.TempDir(): "not the source code", broken: "no library nacos-config",
		write(t, t.TempDir()+"/a.zip", "<html>"): "check the download",
	} {
		NewWithT(t).Expect(Open(t.Context(), path, t.TempDir())).Error().To(MatchError(ContainSubstring(says)))
	}
}

func TestPropertiesKeepEveryCharacter(t *testing.T) {
	text, err := merge([]byte("shipped=\xe9\\u4e2d\n"), map[string]string{"chosen": "é中😀\\"})

	const want = `shipped = \u00e9\u4e2d` + "\n" + `chosen = \u00e9\u4e2d\ud83d\ude00\\` + "\n"
	if err != nil || string(text) != want {
		t.Errorf("expected %q, found %q and %v", want, text, err)
	}
}

func TestTheConsoleStartsUnlessTheUserDecidesAboutIt(t *testing.T) {
	place := process.Place{Address: netip.MustParseAddrPort("127.0.0.1:12345"), Members: []string{"127.0.0.1:12345"}, Home: t.TempDir()}
	ownConsole := ContainElements("-Dnacos.deployment.type=merged", "-Dnacos.console.port=12347")

	for name, test := range map[string]struct {
		version  string
		settings Settings
		args     OmegaMatcher
	}{
		"asked for":       {"3.0.3", Settings{Console: true}, ownConsole},
		"not asked for":   {"3.0.3", Settings{}, ContainElement("-Dnacos.deployment.type=server")},
		"before Nacos 3":  {"2.5.1", Settings{Console: true}, Not(ownConsole)},
		"with a property": {"3.0.3", Settings{Console: true, Properties: map[string]string{consolePort: "8080"}}, Not(ownConsole)},
		"with an option":  {"3.0.3", Settings{Console: true, JVMOptions: []string{"-Dnacos.deployment.type=server"}}, Not(ownConsole)},
	} {
		args := newRelease(t, test.version).args(java{version: 17}, place, test.settings)
		NewWithT(t).Expect(args).To(test.args, name)
	}
}

func TestTheCopilotAsksItsOwnNode(t *testing.T) {
	place := process.Place{Address: netip.MustParseAddrPort("127.0.0.1:20001")}
	chosen := newRelease(t, "3.2.2").properties(place, Settings{})
	NewWithT(t).Expect(chosen).To(HaveKeyWithValue("nacos.copilot.config.serverAddr", "127.0.0.1:20001"))
}

func TestCheckFindsWhatWouldFailAStart(t *testing.T) {
	g := NewWithT(t)
	d := newRelease(t, "3.2.2")
	g.Expect(d.Check(t.Context(), javaHome(t, "17.0.1"))).To(Succeed())
	g.Expect(d.Check(t.Context(), javaHome(t, "11.0.1"))).To(MatchError(ContainSubstring("17")))

	jar, err := os.ReadFile(d.jar())
	g.Expect(err).To(Succeed())

	const beforeChecksum = "PK\x07\x08"
	jar[strings.LastIndex(string(jar), beforeChecksum)+len(beforeChecksum)]++
	write(t, d.jar(), string(jar))
	g.Expect(d.Check(t.Context(), javaHome(t, "17.0.1"))).To(MatchError(ContainSubstring("found a damaged")))
}
