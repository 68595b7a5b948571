//go:build unix

package dist

import (
	"archive/zip"
	"fmt"
	"io"
	"math/rand/v2"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

const bootManifest = "Main-Class: org.springframework.boot.loader.Properties\r\n Launcher\r\nStart-Class: a.Main\r\n"

func jarWith(class string) string { return zipped(map[string]string{"A.class": class}) }

func serverWith(manifest, class string) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	for _, entry := range [][2]string{
		{manifestFile, manifest}, {"A.class", "top"}, {packedClasses, ""}, {packedClasses + "A.class", class}, {packedLibraries, ""},
		{packedLibraries + "z.jar", jarWith("z")}, {packedLibraries + "a.jar", jarWith("a")},
	} {
		file, _ := w.Create(entry[0])
		io.WriteString(file, entry[1])
	}
	w.Close()
	return b.String()
}

// newBuild returns a distribution that can start fast, with an empty cache.
func newBuild(t *testing.T) *Distribution {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("HOME", t.TempDir())

	d := &Distribution{Version: "2.5.1", dir: t.TempDir()}
	write(t, d.jar(), serverWith(bootManifest, "main"))
	return d
}

func TestAFastStartHasThePresentClassesInTheirOrder(t *testing.T) {
	g, d := NewWithT(t), newBuild(t)
	classes := func() (all []string) {
		b, err := d.openBuild(t.Context(), java{}, Settings{})
		g.Expect(err).To(Succeed())
		for _, file := range b.entry.jars {
			jar, err := zip.OpenReader(file)
			g.Expect(err).To(Succeed())
			class, _ := readEntry(&jar.Reader, "A.class")
			all = append(all, string(class))
			jar.Close()
		}
		return all
	}

	for _, name := range []string{"b", "health/c", "x"} {
		write(t, d.dir+"/plugins/"+name+".jar", jarWith(name))
	}
	g.Expect(classes()).To(HaveExactElements("top", "b", "health/c", "x", "main", "z", "a"))

	write(t, d.dir+"/plugins/x.jar", jarWith("y"))
	g.Expect(classes()).To(ContainElement("y"))

	write(t, d.jar(), serverWith(bootManifest, "next"))
	g.Expect(classes()).To(ContainElement("next"))

	ofOneJava, _ := classPath{server: d.jar()}.key(java{build: "17.0.1"})
	g.Expect(classPath{server: d.jar()}.key(java{build: "17.0.2"})).NotTo(Equal(ofOneJava))
}

func TestWhatKeepsTheOrdinaryStart(t *testing.T) {
	home := javaHome(t, "17")
	for says, test := range map[string]struct {
		file, content string
		settings      Settings
	}{
		"^$":           {settings: Settings{UnderLoad: true}},
		"-javaagent":   {settings: Settings{JVMOptions: []string{"-javaagent:a.jar"}}},
		"-Dloader":     {settings: Settings{Properties: map[string]string{"loader.path": "/a"}}},
		"A.class":      {file: "plugins/A.class"},
		"one level":    {file: "plugins/a/b/c.jar", content: jarWith("")},
		"not a valid":  {file: "plugins/a.jar"},
		"character":    {file: "plugins/a:b.jar", content: jarWith("")},
		"Class-Path":   {file: "plugins/a.jar", content: zipped(map[string]string{manifestFile: "Class-Path: ../b.jar\n"})},
		"own settings": {file: serverJar, content: serverWith(bootManifest+"Loader-Path: lib\r\n", "")},
	} {
		g, d := NewWithT(t), newBuild(t)
		if test.file != "" {
			write(t, filepath.Join(d.dir, test.file), test.content)
		}
		test.settings.Java = home

		program, _, err := d.Program(t.Context(), test.settings)
		g.Expect(err).To(Succeed())
		g.Expect(program.Attempt).To(BeNil(), says)
		g.Expect(program.Notice).To(MatchRegexp(says))
	}
}

func TestAClassPathOfMissingFilesAllowsTheFastStart(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	write(t, filepath.Join(dir, "derby.jar"), zipped(map[string]string{manifestFile: "Class-Path: locale_cs.jar loca\r\n le_de.jar\r\n"}))
	g.Expect(findPlugins(dir)).To(HaveLen(1))

	write(t, filepath.Join(dir, "locale_de.jar"), jarWith(""))
	_, err := findPlugins(dir)
	g.Expect(err).To(MatchError(ContainSubstring(`Class-Path with "locale_de.jar"`)))
}

func TestEachClusterTestsThePackageUntilItHasStarted(t *testing.T) {
	g, d := NewWithT(t), newBuild(t)
	settings := Settings{Java: write(t, t.TempDir()+"/java", `#!/bin/sh
echo 'version "17" Server VM'
for a; do case $a in -XX:SharedArchiveFile=*) echo > "${a#*=}"; esac; done`)}

	newCluster := func() func(int, process.Outcome) []string {
		program, _, err := d.Program(t.Context(), settings)
		g.Expect(err).To(Succeed())

		return func(node int, outcome process.Outcome) []string {
			place := process.Place{Node: node, Address: netip.MustParseAddrPort("127.0.0.1:12345"), Home: t.TempDir()}
			a, err := program.Attempt(place)
			g.Expect(err).To(Succeed())

			write(t, filepath.Join(place.Home, classLog), "")
			a.Finished(outcome)
			return a.Command.Args
		}
	}

	start := newCluster()
	g.Expect(start(1, process.Failed)).To(ContainElement("-jar"))
	g.Expect(start(0, process.Started)).To(ContainElement("-cp"))
	g.Expect(start(1, process.Interrupted)).To(ContainElement("-jar"))
	g.Expect(newCluster()(0, process.Started)).To(ContainElements("-jar", logClasses))

	g.Eventually(newCluster(), time.Minute).WithArguments(0, process.Interrupted).Should(ContainElement(HaveSuffix("classes.jsa")))
	g.Eventually(start, time.Minute).WithArguments(0, process.Failed).Should(ContainElement("-jar"))
}

func TestNoSecondStartHidesACrashAtARestart(t *testing.T) {
	g, d := NewWithT(t), newBuild(t)
	program, _, err := d.Program(t.Context(), Settings{Java: javaHome(t, "17")})
	g.Expect(err).To(Succeed())

	homes := []string{t.TempDir(), t.TempDir(), t.TempDir()}
	for i, step := range []struct {
		node                int
		isFast, canFallBack bool
	}{{0, false, false}, {0, false, false}, {1, true, true}, {1, true, false}, {0, true, false}, {2, true, false}} {
		a, err := program.Attempt(process.Place{Node: step.node, Address: netip.MustParseAddrPort("127.0.0.1:12345"), Home: homes[step.node]})
		g.Expect(a.CanFallBack, err).To(Equal(step.canFallBack), "start %d", i)
		g.Expect(slices.Contains(a.Command.Args, "a.Main")).To(Equal(step.isFast), "start %d", i)
		a.Finished(process.Started)
	}
}

func TestAServerWithTheOrdinaryStartRestartsFastOnceThatHasWorked(t *testing.T) {
	g, d := NewWithT(t), newBuild(t)
	java := javaHome(t, "17")

	newServer := func(ordinaryStart bool) (start func() []string) {
		program, _, err := d.Program(t.Context(), Settings{Java: java, OrdinaryStart: ordinaryStart})
		g.Expect(err).To(Succeed())

		place := process.Place{Address: netip.MustParseAddrPort("127.0.0.1:12345"), Home: t.TempDir()}
		return func() []string {
			a, err := program.Attempt(place)
			g.Expect(err).To(Succeed())

			a.Finished(process.Started)
			return a.Command.Args
		}
	}

	start := newServer(true)
	g.Expect(start()).To(ContainElement("-jar"))
	g.Expect(start()).To(ContainElement("-jar"))

	g.Expect(newServer(false)()).To(ContainElement("-cp"))
	g.Expect(newServer(true)()).To(ContainElement("-jar"))
	g.Expect(start()).To(ContainElement("-cp"))
}

func TestTheClassListHasOnlyClassesFromFiles(t *testing.T) {
	lines := [][2]string{
		{"a.B$%d source: jar:file:/a b.jar!/\n", "a/B$%d\n"}, {"a.C%d source: shared objects file\r\n", "a/C%d\n"},
		{"a.B$$Lambda$%d/0x01 source: a.B\n"}, {"a.$Proxy%d source: __dynamic_proxy__\n"}, {"opened: %d\n"},
	}

	random := rand.New(rand.NewPCG(1, 2))
	var log, expected string
	for i := range 100 {
		line := lines[random.IntN(len(lines))]
		log += fmt.Sprintf(line[0], i)
		expected += strings.ReplaceAll(line[1], "%d", fmt.Sprint(i))
		NewWithT(t).Expect(string(classList(log + "a.Cut sou"))).To(Equal(expected))
	}
}
