package springboot_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

type texts = map[string]string

// load writes the files to a folder and loads the path in it.
func load(t *testing.T, files texts, path string, variables texts, profiles ...string) (*springboot.Application, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		file := filepath.Join(dir, name)
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(file), 0o755)).To(Succeed())
		NewWithT(t).Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
	}
	return springboot.Load(filepath.Join(dir, path), springboot.Options{Profiles: profiles, Variables: func(name string) (string, bool) {
		value, found := variables[name]
		return value, found
	}})
}

func TestEarlierEnvironments(t *testing.T) {
	g := NewWithT(t)
	const base = "spring.profiles.active: x\na: 1\nb: 1\n---\nspring.config.activate.on-profile: x\nb: 2"
	a, err := load(t, texts{"application.yml": base, "application-x.yml": "a: 3"}, "", texts{"C": "4"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(a.Main.Get("a")).To(Equal("3"))
	g.Expect(a.Main.BeforeProfileFiles.Get("a")).To(Equal("1"))
	g.Expect(a.Main.BeforeProfileFiles.Get("b")).To(Equal("2"))
	g.Expect(a.HasBootstrap).To(BeFalse())
	g.Expect(a.Bootstrap.Get("a")).To(BeEmpty())
	g.Expect(a.Bootstrap.Get("c")).To(Equal("4"))
}

func TestWhichValueWins(t *testing.T) {
	const onKubernetes = "a-b: 1\n---\nspring.config.activate.on-cloud-platform: kubernetes\na-b: 2"
	const documents = "a-b: base\nspring.profiles.active: %s\n---\nspring.config.activate.on-profile: %s\na-b: conditional\n"
	for name, c := range map[string]struct {
		files, variables texts
		path, want       string
		profiles         []string
	}{
		"properties over YAML":       {files: texts{"application.yml": "a-b: 1", "application.properties": "a-b=2"}, want: "2"},
		"application over bootstrap": {files: texts{"application.yml": "aB: 1", "bootstrap.yml": "a-b: 2"}, want: "1"},
		"the folder config":          {files: texts{"application.yml": "a-b: 1", "config/application.yml": "a_b: 2"}, want: "2"},
		"a project":                  {files: texts{"src/main/resources/bootstrap.yaml": "a-b: 1"}, want: "1"},
		"a variable":                 {files: texts{"application.yml": "a-b: 1"}, variables: texts{"A_B": "2"}, want: "2"},
		"placeholders":               {files: texts{"application.yml": "a-b: ${c}:${PORT:${d:1}}\nc: ${H}"}, variables: texts{"H": "h"}, want: "h:1"},
		"the last profile": {
			files: texts{"bootstrap.yml": "spring.profiles.active: x, y", "application-x.yml": "a-b: 1", "application-y.yml": "a-b: 2"}, want: "2",
		},
		"a group of profiles": {
			files: texts{"application.yml": "spring.profiles: {active: x, group: {x: [y]}}", "application-y.yml": "a-b: 2"}, want: "2",
		},
		"a profile of Maven": {
			files: texts{"application.yml": "spring.profiles.active: @env@", "application-y.yml": "a-b: 2"}, profiles: []string{"y"}, want: "2",
		},
		"the file of a profile": {files: texts{"application.yml": "a-b: ${c}", "application-y.yml": "c: 2"}, path: "application-y.yml", want: "2"},
		"the default profile":   {files: texts{"application.yml": "a-b: 1", "application-default.yml": "a-b: 2"}, want: "2"},
		"an active document":    {files: texts{"application.yml": fmt.Sprintf(documents, "x", `"x & !(y | z)"`)}, want: "conditional"},
		"another document":      {files: texts{"application.yml": fmt.Sprintf(documents, "x,z", `"x & !(y | z)"`)}, want: "base"},
		"a former condition":    {files: texts{"application.yml": "a-b: 1\n---\nspring:\n  profiles: x\na-b: 2"}, want: "1"},
		"documents of properties": {
			files: texts{"application.properties": "a-b=1\r\n#---\r\nspring.config.activate.on-profile=x\r\na-b=2\r\n"}, want: "1",
		},
		"an import": {
			files: texts{"application.yml": "a-b: 1\nspring.config.import: optional:classpath:more.yml", "more.yml": "a-b: 2\nspring.config.import: more.yml"},
			want:  "2",
		},
		"the profile on the command line": {
			files:     texts{"application.yml": "spring.profiles.active: x\na-b: ${spring.profiles.active}"},
			variables: texts{"SPRING_PROFILES_ACTIVE": "z"}, profiles: []string{"y"}, want: "y",
		},
		"the variant of an import": {
			files:    texts{"application.yml": "spring.config.import: classpath:n.yml", "n.yml": "a-b: 1", "n-x.yml": "a-b: 2"},
			profiles: []string{"x"}, want: "2",
		},
		"an import of another profile": {
			files: texts{"application.yml": "a-b: 1\n---\nspring.config: {activate.on-profile: x, import: n.yml}", "n.yml": "a-b: ["}, want: "1",
		},
		"another platform": {files: texts{"application.yml": onKubernetes}, want: "1"},
		"this platform":    {files: texts{"application.yml": onKubernetes}, variables: texts{"KUBERNETES_SERVICE_HOST": "h"}, want: "2"},
		"a pasted hyphen":  {files: texts{"application.yml": "a\u2010b: 1"}, want: "1"},
		"GBK":              {files: texts{"application.yml": "# \xb5\xd8\x85\x40\na-b: 1"}, want: "1"},
		"a comment in GBK": {files: texts{"application.properties": "# \xb5\xd8\x85\x5c\r\na-b=1\r\n"}, want: "1"},
		"ISO 8859-1":       {files: texts{"application.properties": "a-b=caf\xe9"}, want: "café"},
		"a file alone":     {files: texts{"application.yml": "a-b: 1", "orders.yml": "\ufeffa-b: 2"}, path: "orders.yml", want: "2"},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := load(t, c.files, c.path, c.variables, c.profiles...)
			g := NewWithT(t)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(a.Main.Get("a-b")).To(Equal(c.want))
		})
	}
}

func TestYAMLAsSpringReadsIt(t *testing.T) {
	NewWithT(t).Expect(spring.ParseYAML("a.yml", `
base: &base {host: h, port: 1}
server:
  <<: *base
  port: 2
values: [007, "007", 089, 1.10, 1.2.3, off, ~, !!str 010]
list:
  - dataId: a
    group: g
---
# nothing
---
text: |
  a
`)).To(Equal([]spring.Properties{{
		"base.host": "h", "base.port": "1", "server.host": "h", "server.port": "2",
		"values[0]": "7", "values[1]": "007", "values[2]": "089", "values[3]": "1.1", "values[4]": "1.2.3", "values[5]": "false",
		"values[6]": "", "values[7]": "010", "list[0].dataId": "a", "list[0].group": "g",
	}, {"text": "a\n"}}))
}

func TestLists(t *testing.T) {
	g := NewWithT(t)
	a, err := load(t, texts{
		"bootstrap.yml":   "objects: [{data-id: a}, {data-id: b}, {data-id: c}]\nlist: [a, b]",
		"application.yml": "objects:\n- dataId: ${list}\n  group: g\n- e\nobjects[1].group: h\nlist: d\nshort: f, g",
	}, "", nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(a.Main.Objects("objects", "data-id", "group")).To(Equal([]springboot.Object{
		{Name: "objects[0]", Fields: texts{"data-id": "d", "group": "g"}},
		{Name: "objects[1]", Fields: texts{"data-id": "e"}, Ignored: []string{"group"}},
	}))
	g.Expect(a.Main.Objects("short", "data-id")).To(Equal([]springboot.Object{
		{Name: "short", Fields: texts{"data-id": "f"}}, {Name: "short", Fields: texts{"data-id": "g"}},
	}))
	g.Expect(a.Main.List("list")).To(Equal([]string{"d"}))
	g.Expect(a.Main.ListOfAll("list")).To(Equal([]string{"a", "b", "d"}))
	g.Expect(a.Bootstrap.List("list")).To(Equal([]string{"a", "b"}))
}

func TestPlaceholdersWithoutValueStay(t *testing.T) {
	g := NewWithT(t)
	a, err := load(t, texts{"application.yml": "a: ${x}:${y:@port@}/${z:1}\nb: ${b}\nc: user@host@"}, "", nil)
	g.Expect(err).NotTo(HaveOccurred())
	for name, want := range map[string][]string{"a": {"x", "@port@"}, "b": {"b"}, "c": nil} {
		value, err := a.Main.Get(name)
		g.Expect(springboot.Placeholders(value)).To(Equal(want))
		g.Expect(err != nil).To(Equal(want != nil))
	}
}

func TestMistakes(t *testing.T) {
	aliases := "a0: &a0 [x, x, x, x, x, x, x, x]\n"
	for i := 1; i < 12; i++ {
		aliases += fmt.Sprintf("a%d: &a%d [%s]\n", i, i, strings.Repeat(fmt.Sprintf("*a%d, ", i-1), 7)+"x")
	}
	for text, want := range (texts{
		"a:\n\tpassword: secret":                    "application.yml:2: expected YAML",
		"password: secret\n b: 1":                   "expected YAML",
		"a: secret\nb: 1\na: 2":                     "application.yml:3: expected the key \"a\" once",
		"a: &a [secret, *a]":                        "application.yml:1: expected an anchor before the alias",
		"password: *secret":                         "application.yml:1: expected an anchor",
		"spring.profiles.active: ${stage}":          "set the environment variable STAGE",
		"a: " + strings.Repeat("[", 20_000):         "levels of nesting",
		strings.Repeat("# x\n", 64*inputfile.KiB+1): "of YAML",
		strings.Repeat("a: 1\n---\n", 501):          "at most 500 documents",
		aliases:                                     "with those of aliases",
	}) {
		_, err := load(t, texts{"application.yml": text}, "", nil)
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(want), Not(ContainSubstring("secret")))))
	}
	_, err := load(t, texts{"pom.xml": ""}, "", nil)
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("found none")))
}

// TestRandomFiles: the same properties read alike from nested YAML and from a file of properties, and damage causes no panic.
func TestRandomFiles(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	const signs = "ab1 :#-[]{}&*!|>'\"%@,\n\t?"
	for range 300 {
		want, yaml := spring.Properties{}, ""
		for key := range 1 + random.IntN(3) {
			name, depth := "", random.IntN(4)
			for level := range depth + 1 {
				yaml += fmt.Sprintf("\n%sk%d:", strings.Repeat("  ", level), key)
				name += fmt.Sprintf(".k%d", key)
			}
			value := string([]byte{signs[random.IntN(len(signs))], 'x', signs[random.IntN(len(signs))]})
			yaml, want[name[1:]] = yaml+" "+strconv.Quote(value), value
		}
		NewWithT(t).Expect(spring.ParseYAML("a.yml", yaml)).To(Equal([]spring.Properties{want}), yaml)
		damaged := []byte(yaml)
		for range 3 {
			damaged[random.IntN(len(damaged))] = signs[random.IntN(len(signs))]
			if _, err := spring.ParseYAML("a.yml", string(damaged)); err != nil && !strings.HasPrefix(err.Error(), "a.yml:") {
				t.Errorf("%q: expected an error with a place, found %v", damaged, err)
			}
		}
	}
}
