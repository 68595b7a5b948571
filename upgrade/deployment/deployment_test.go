package deployment

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// folder writes files, given as pairs of name and content.
func folder(t *testing.T, files ...string) string {
	dir := t.TempDir()
	for pair := range slices.Chunk(files, 2) {
		file := filepath.Join(dir, pair[0])
		NewWithT(t).Expect(errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(pair[1]), 0o644))).To(Succeed())
	}
	return dir
}

func compose(fields string, files ...string) []string {
	return append(files, "compose.yaml", "services:\n  db: {image: 'nacos/nacos-mysql:8'}\n  a: {image: 'nacos/nacos-server:v2.0.4-slim', "+fields+"}")
}

func manifest(container, spec string, objects ...string) []string {
	return []string{"others.yaml", strings.Join(objects, "\n---\n"), "nacos.yaml", "kind: StatefulSet\nmetadata: {name: b, name: a}\n" +
		"spec: {template: {spec: {containers: [{image: 'mirror:5000/nacos-server:2.0.4', " + container + "}], " + spec + "}}}"}
}

// describe writes a fact that is not known as its missing source in brackets.
func describe(facts Facts) string {
	var words []string
	for _, f := range facts.All() {
		if f.DependsOn != "" {
			f.Value = "[" + f.DependsOn + "]"
		}
		words = append(words, f.Value)
	}
	return strings.Join(words, ", ")
}

const (
	single    = "environment: [MODE=standalone], "
	singlePod = "env: [{name: MODE, value: standalone}], "
	login     = "nacos.core.auth.enabled=true"
	onMySQL   = "spring.datasource.platform=mysql"
)

func TestFacts(t *testing.T) {
	const mountsMain = "volumeMounts: [{name: v, mountPath: /home/nacos/conf/application.properties, subPath: p}]"

	for name, c := range map[string]struct {
		files []string
		// old and next are the beginnings of the facts with 2.0.4, and with 2.5.1 if those differ.
		old, next string
	}{
		"single": {
			files: compose(single),
			old:   "standalone, embedded, off, 8848, none",
		},
		"no platform": {compose("env_file: e", "e", "\ufeffMYSQL_SERVICE_HOST=db\rNACOS_SERVERS=b a:1\rOTHER"), "cluster, mysql, off, 8848, a:1 b:8848", "cluster, no platform"},
		"embedded cluster": {
			files: compose("environment: {EMBEDDED_STORAGE: embedded, MYSQL_SERVICE_HOST: db}"),
			old:   "cluster, embedded",
		},
		"host alone": {
			files: compose("environment: [MODE=standalone, MYSQL_SERVICE_HOST=db]"),
			old:   "standalone, embedded",
		},
		"new name": {compose("environment: [MODE=standalone, SPRING_SQL_INIT_PLATFORM=mysql]"), "standalone, embedded", "standalone, mysql"},
		"options": {
			files: compose("environment: [JAVA_OPT=-Dnacos.standalone=true -D" + login + ", JAVA_OPT_EXT=--server.port=1 -D" + onMySQL + "]"),
			old:   "standalone, embedded, on, 1",
		},
		"script wins": {
			files: compose("environment: [MODE=standalone, NACOS_AUTH_ENABLE=false, JAVA_OPT=-D" + login + "]"),
			old:   "standalone, embedded, off",
		},
		"project": {
			files: compose("ports: ['$P:8848'], environment: ['MODE=${M}', 'NACOS_AUTH_ENABLE=${A:-true}', 'NACOS_APPLICATION_PORT=${P:?}']", ".env", "M=standalone"),
			old:   "standalone, embedded, on, [the variable P]",
		},
		"override and extends": {
			files: compose("extends: {file: b.yml, service: b}", "b.yml", "services: {b: {"+single+"}}", "compose.override.yaml", "services: {a: {environment: {NACOS_AUTH_ENABLE: true}}}"),
			old:   "standalone, embedded, on",
		},
		"COMPOSE_FILE": {
			files: compose(single, ".env", "COMPOSE_FILE=compose.yaml;b.yml", "b.yml", "services: {a: {environment: {NACOS_AUTH_ENABLE: true}}}"),
			old:   "standalone, embedded, on",
		},
		"wrong .env": {
			files: compose(single, ".env", "A='b"),
			old:   "standalone, [the file .env]",
		},
		"own location": {
			files: compose("environment: [MODE=standalone, JAVA_OPT=-Dspring.config.location=/etc/a.properties]"),
			old:   "standalone, [the effect of spring.config.location], [the effect",
		},
		"missing variables": {
			files: compose(single + "env_file: e"),
			old:   "standalone, [the file e], [the file e]",
		},
		"mounted profile": {
			files: compose(single+"volumes: ['./c:/home/nacos/conf/']", "c/application.properties", "spring.profiles.active=${P:p}", "c/application-p.yml", "spring.datasource: {platform: mysql}"),
			old:   "standalone, mysql, off",
		},
		"missing mount": {
			files: compose(single + "volumes: ['./p:/home/nacos/conf/application.properties']"),
			old:   "standalone, [the mount of p]",
		},
		"custom": {compose(single+"volumes: ['./p:/home/nacos/init.d/custom.properties']", "p", login+"\n"+onMySQL), "standalone, embedded, on", "standalone, embedded, off"},
		"folder in place of custom": {
			files: compose(single+"volumes: ['./p:/home/nacos/init.d/custom.properties']", "p/other", ""),
			old:   "standalone, embedded, off",
		},
		"first format": {
			files: []string{"a.yml", "a:\n  image: nacos/nacos-server:2.0.4\n  environment: [MODE=standalone]"},
			old:   "standalone, embedded",
		},
		"own image": {
			files: []string{"a.yml", "services: {nacos: {image: 'ours:2.0.4', " + single + "}}"},
			old:   "standalone, [the image of nacos]",
		},
		"another object is wrong": {
			files: []string{"a.yml", manifest(singlePod, "")[3] + "\n---\nkind: Service\nspec: {ports: PORTS}"},
			old:   "standalone, embedded",
		},
		"Dockerfile": {
			files: compose("build: b", "b/Dockerfile", "ARG V=2.0.4\nFROM nacos/nacos-server:v$V\nENV A=1 \\\n MODE=standalone\nCOPY application.properties conf/", "b/application.properties", onMySQL),
			old:   "standalone, mysql, off",
		},
		"entrypoint": {
			files: compose(single + "entrypoint: [sh, -c, 'MODE=$$1 bin/docker-startup.sh']"),
			old:   "[the command of a]",
		},
		"ConfigMap": {
			files: manifest(singlePod+mountsMain, "volumes: [{name: v, configMap: {name: c}}]", "kind: ConfigMap\nmetadata: {name: c}\ndata: {p: "+onMySQL+"}"),
			old:   "standalone, mysql, off",
		},
		"missing ConfigMap": {
			files: manifest(singlePod+mountsMain, "volumes: [{name: v, configMap: {name: c}}]"),
			old:   "standalone, [the ConfigMap c]",
		},
		"Secret": {
			files: manifest(singlePod+"envFrom: [{secretRef: {name: s}}]", "", "kind: List\nitems: [{kind: Secret, metadata: {name: s}, data: {NACOS_AUTH_ENABLE: dHJ1ZQ==}}]"),
			old:   "standalone, embedded, on",
		},
		"missing Secret": {
			files: manifest("env: [{name: MODE, valueFrom: {secretKeyRef: {name: s, key: k}}}]", ""),
			old:   "[the Secret s], [the Secret s], off",
		},
		"Service of MySQL": {manifest("", "", "kind: Service\nmetadata: {name: mysql}\nspec: {ports: [{port: 3306}]}"), "cluster, mysql", "cluster, no platform"},
		"folder": {
			files: []string{MainFile, "nacos.standalone=true"},
			old:   "[the options of startup.sh], [the options of startup.sh], off",
		},
		"edited script": {
			files: []string{MainFile, "", membersFile, "a", startScript, "export MODE=\"standalone\"\nJAVA_OPT=\"${JAVA_OPT} -D" + login + "\""},
			old:   "standalone, embedded, on",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			nodes, err := Read(folder(t, c.files...))
			g.Expect(nodes, err).To(HaveLen(1))

			g.Expect(describe(nodes[0].At("2.0.4").Facts)).To(HavePrefix(c.old))
			g.Expect(describe(nodes[0].At("2.5.1").Facts)).To(HavePrefix(cmp.Or(c.next, c.old)))
			g.Expect(nodes[0].Version() == "2.0.4").To(Equal(nodes[0].IsContainer))
		})
	}
}

func TestWhatIsRefused(t *testing.T) {
	service := compose("")[1]
	for message, files := range map[string][]string{
		"name one of a.yml, b.yml": {"a.yml", service, "b.yml", service},
		"compose.yaml:":            compose("ports: [", "dev/compose.yaml", service),
		"prod.yml:":                {"prod.yml", "services:\n a:\n  image: nacos-server\n  ports: [", "dev.yml", service},
		"COMPOSE_FILE":             compose("", ".env", "COMPOSE_FILE=missing.yml"),
		"helm template":            {"Chart.yaml", ""},
		"docker compose config":    compose("environment: hunter2, ports: ["),
		"expected the file":        {"compose.yaml", "include: [missing.yaml]\n" + service},
		"a Kubernetes manifest":    manifest("env: hunter2", ""),
	} {
		_, err := Read(folder(t, files...))
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(message), Not(ContainSubstring("hunter2")))))
	}
}

func TestADamagedDefinitionShowsNoSecret(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	file := filepath.Join(t.TempDir(), "a.yaml")
	texts := []string{
		compose("environment: {MYSQL_SERVICE_PASSWORD: hunter2}, ports: [1], volumes: ['a:/b'], env_file: [e]")[1],
		manifest("env: [{name: MYSQL_SERVICE_PASSWORD, value: hunter2}], volumeMounts: [{name: v}]", "volumes: [{name: v, secret: {}}]")[3],
	}

	for i := range 600 {
		const signs = "{}[]:,'\"$*&\n -"
		text := []byte(texts[i%2])
		text[random.IntN(len(text))] = signs[random.IntN(len(signs))]
		os.WriteFile(file, text, 0o644)

		nodes, err := Read(file)
		output := fmt.Sprint(err)
		if err == nil {
			output = describe(nodes[0].At("2.5.1").Facts)
		}
		NewWithT(t).Expect(output).NotTo(ContainSubstring("nter2"), string(text))
	}
}

func TestAnAssignmentKeepsItsValue(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }

	for range 500 {
		text := "a" + pick("", "=", "#", " b", "/+", "&c=d") + pick("", "==", "é")
		quote := pick("", `"`, "'")
		line := pick("", "BARE\n") + pick("", "export ") + "NAME=" + quote + text + quote + pick("", " # a 'comment'")

		NewWithT(t).Expect(parseVariables(line, nil)).To(HaveKeyWithValue("NAME", text), line)
	}
}

func TestAPasswordWithADollarSignIsNotNamed(t *testing.T) {
	for _, password := range []string{"a$HUNTER2", "$HUNTER2", "a$hunter2!"} {
		line := "NACOS_AUTH_TOKEN=" + password
		for _, files := range [][]string{compose("environment: ['" + line + "']"), {"a.env", line}} {
			g := NewWithT(t)
			nodes, err := Read(folder(t, files...))
			g.Expect(err).To(Succeed())
			g.Expect(nodes[0].At("2.5.1").Variable("NACOS_AUTH_TOKEN").Doubt).To(Equal("a variable of your shell"))
		}
	}
}

func TestFilesThatNoContainerGetsAreListed(t *testing.T) {
	g := NewWithT(t)
	nodes, err := Read(folder(t, compose("env_file: a.env, volumes: ['./a.properties:/home/nacos/conf/application.properties']",
		MainFile, login, "a.properties", login, "a.env", "MODE=standalone", "b.env", "MODE=cluster")...))

	g.Expect(err).To(Succeed())
	g.Expect(nodes[0].At("2.5.1").UnusedFiles()).To(ConsistOf("./b.env", "./"+MainFile))
}

func TestALooseFileMayHaveLiteralLines(t *testing.T) {
	g := NewWithT(t)
	dir := folder(t, "a.env", "# comment\n\nMYSQL_SERVICE_PASSWORD=\"ab\nMODE=standalone")

	for _, path := range []string{dir, filepath.Join(dir, "a.env")} {
		nodes, err := Read(path)
		g.Expect(err).To(Succeed())
		g.Expect(nodes[0].Variables["MYSQL_SERVICE_PASSWORD"].Text).To(Equal(`"ab`))
		g.Expect(nodes[0].At("2.5.1").Facts.Mode.Value).To(Equal(Standalone))
	}
}

func TestOnlyAVariableOfImagesMakesAFolderAContainer(t *testing.T) {
	for line, isContainer := range map[string]bool{
		"JAVA_OPT=-Xmx2g": false, "SPRING_DATASOURCE_PLATFORM=mysql": false, "MYSQL_SERVICE_USER=a": false, "MODE=standalone": true,
	} {
		node, err := ReadFolder(folder(t, MainFile, "db.user=${MYSQL_SERVICE_USER}", "a.env", line))
		NewWithT(t).Expect(node, err).To(HaveField("IsContainer", isContainer), line)
	}
}
