package deployment

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func firstNode(t *testing.T, files ...string) *Node {
	nodes, err := Read(folder(t, files...))
	NewWithT(t).Expect(err).To(Succeed())
	return nodes[0]
}

func TestSeveralFilesAreMerged(t *testing.T) {
	g := NewWithT(t)
	dir := folder(t, compose(single,
		"compose.override.yaml", "services: {a: {environment: [MODE=cluster]}}",
		"prod.yml", "services: {a: {environment: {NACOS_AUTH_ENABLE: 'true'}}}",
		"pod.yml", "kind: Pod\nspec: {containers: [{image: nacos-server, envFrom: [{configMapRef: {name: c}}]}]}",
		"more/map.yml", "kind: ConfigMap\nmetadata: {name: c}\ndata: {MODE: standalone}")...)

	nodes, err := ReadAll([]string{dir + "/compose.yaml", dir + "/prod.yml"})
	g.Expect(err).To(Succeed())
	g.Expect(describe(nodes[0].At("2.5.1").Facts)).To(HavePrefix("standalone, embedded, on"))
	g.Expect(nodes[0].Definition.Files).To(HaveExactElements("compose.yaml", "prod.yml"))
	g.Expect(nodes[0].Definition.Overrides).To(HaveExactElements("compose.override.yaml"))

	nodes, err = ReadAll([]string{dir + "/pod.yml", dir + "/more/map.yml"})
	g.Expect(err).To(Succeed())
	g.Expect(describe(nodes[0].At("2.5.1").Facts)).To(HavePrefix("standalone"))

	for _, other := range []string{dir, dir + "/pod.yml"} {
		g.Expect(ReadAll([]string{dir + "/compose.yaml", other})).Error().To(MatchError(ContainSubstring("to merge")))
	}
	g.Expect(firstNode(t, compose("extends: {file: base.yml, service: a}", "base.yml", "services: {a: {user: b}}")...).OtherFiles).To(BeEmpty())
}

func TestWhichVolumesLast(t *testing.T) {
	const set = "kind: StatefulSet\nspec: {volumeClaimTemplates: [{metadata: {name: %s}}], template: {spec: {volumes: [{name: data, %s: {}}], " +
		"containers: [{image: nacos-server, volumeMounts: [{name: data, mountPath: /home/nacos/data}]}]}}}"

	for c, isLost := range map[[2]string]bool{{"data", "emptyDir"}: false, {"logs", "emptyDir"}: true, {"logs", "ephemeral"}: true, {"logs", "nfs"}: false} {
		NewWithT(t).Expect(firstNode(t, "a.yaml", fmt.Sprintf(set, c[0], c[1])).LosesData).To(Equal(isLost), "%v", c)
	}
}

func TestACommandCountsOnlyWithAnotherEntrypoint(t *testing.T) {
	for fields, isOwn := range map[string]bool{
		"command: other": false, "entrypoint: '', command: other": true, "entrypoint: [], command: [other]": true,
		"entrypoint: '', command: bin/docker-startup.sh": false, "entrypoint: bin/docker-startup.sh, command: other": false,
	} {
		NewWithT(t).Expect(firstNode(t, compose(fields)...).HasOwnStart).To(Equal(isOwn), fields)
	}
}

func TestARawFileKeepsItsQuotes(t *testing.T) {
	n := firstNode(t, compose("env_file: [{path: a.env, format: raw}]", "a.env", "A='$b #c\nNACOS_AUTH_ENABLE=true\nB=d'")...)
	NewWithT(t).Expect(n.Variables["A"].Text).To(Equal("'$b #c"))
	NewWithT(t).Expect(n.At("2.5.1").Facts.Authentication).To(Equal(Fact{Value: On}))
}

func TestDerbyStaysBehindAfterAMoveToADatabase(t *testing.T) {
	g := NewWithT(t)
	files := []string{"data/derby-data/a", "", membersFile, "a", MainFile}
	const database = "db.url.0=jdbc:mysql://db/nacos"

	g.Expect(firstNode(t, append(files, "")...).Storage).To(Equal(Embedded))
	g.Expect(firstNode(t, append(files, database)...).Storage).To(BeEmpty())
	g.Expect(firstNode(t, append(files, database, "data/protocol/raft/nacos_config/a", "")...).Storage).To(Equal(Embedded))
	g.Expect(firstNode(t, "data/derby-data/a", "", MainFile, database).Storage).To(Equal(Embedded))
}

func TestTheDatabaseHasNoSecret(t *testing.T) {
	n := firstNode(t, manifest("env: [{name: MYSQL_SERVICE_HOST, value: db}, {name: MYSQL_SERVICE_DB_NAME, value: shop}, "+
		"{name: MYSQL_SERVICE_USER, valueFrom: {secretKeyRef: {name: s, key: k}}}]", "", "kind: Secret\nmetadata: {name: s}\nstringData: {k: hidden}")...)
	NewWithT(t).Expect(n.At("2.5.1").Database()).To(Equal(Database{Host: "db", Port: "3306", Name: "shop"}))

	n = firstNode(t, MainFile, "db.url.0=jdbc:mysql://me:hidden@db/shop")
	NewWithT(t).Expect(n.At("2.5.1").Database()).To(BeZero())
}

func TestAllocationsGrowWithTheManifest(t *testing.T) {
	const application = "\n---\nkind: Deployment\nspec: {template: {spec: {containers: [{image: shop}]}}}\n---\n" +
		"kind: Service\nmetadata: {name: shop-%d}\nspec: {selector: {a: b}, ports: [{port: 80}]}"

	for _, image := range []string{"nacos-server", "our-nacos"} {
		allocations := func(count int) float64 {
			text := []byte("kind: Pod\nspec: {containers: [{" + singlePod + "image: " + image + "}]}")
			for i := range count {
				text = fmt.Appendf(text, application, i)
			}
			return testing.AllocsPerRun(1, func() { firstNode(t, "a.yaml", string(text)) })
		}
		NewWithT(t).Expect(allocations(200)).To(BeNumerically("<", 5*allocations(50)))
	}
}

func TestAProbeHasNoSecretOfItsCommand(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	options := []string{"-s", "-u me:hidden", "-H 'Token: hidden'", "-m 5", "-o /dev/null", "-u me:1234"}
	urls := []string{"localhost:8848/a", "'http://me:hidden@127.0.0.1:8848/a'", `"http://localhost:${PORT:-8848}/a?token=hidden"`}

	for range 200 {
		words := append([]string{"-f", urls[random.IntN(len(urls))]}, options[:random.IntN(len(options)+1)]...)
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })

		command := "curl " + strings.Join(words, " ")
		NewWithT(t).Expect(NewNode().parseProbe(command)).To(Equal(Probe{Program: "curl", Scheme: "http", Port: 8848, Path: "/a"}), command)
	}
}
