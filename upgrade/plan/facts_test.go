package plan

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func withFiles(t *testing.T, files ...string) Deployment {
	home, err := ReadHome(directory(t, files...))
	NewWithT(t).Expect(err).To(Succeed())
	return Deployment{Home: home}
}

const databaseVariables = "MYSQL_SERVICE_HOST=db, MYSQL_SERVICE_DB_NAME=nacos"

const dataVolume = "volumes: ['data:/home/nacos/data']"

// withServices takes the fields of each service.
func withServices(t *testing.T, services ...string) Deployment {
	text := "services:\n"
	for i, fields := range services {
		text += fmt.Sprintf("  n%d: {image: nacos/nacos-server, %s}\n", i, fields)
	}
	return withFiles(t, "compose.yaml", text, "own.properties", ready)
}

func TestAClusterNeedsItsPlatform(t *testing.T) {
	const without, with = "environment: [" + databaseVariables + "]", "environment: [" + databaseVariables + ", SPRING_DATASOURCE_PLATFORM=mysql]"
	expectPlan(t, withServices(t, without), "2.0.4", "2.2.3", MissingPlatform)
	expectPlan(t, withServices(t, without), "2.0.4", "2.1.2", "")
	expectPlan(t, withServices(t, with), "2.0.4", "2.2.3", "", "!names the platform")
	expectPlan(t, withServices(t, with, without), "2.0.4", "2.2.3", MissingPlatform, "n1: the settings")

	const database = ready + "db.url.0=jdbc:mysql://db/nacos"
	expectPlan(t, withHome(t, database, "conf/cluster.conf", "a"), "2.0.4", "3.0.3", "raft-format "+MissingPlatform, "!settings elsewhere")
	expectPlan(t, withHome(t, database), "2.0.4", "2.2.3", "", "names the platform", "Not resolved: the options of startup.sh")
}

func TestAChangedFactNeedsNoRule(t *testing.T) {
	d := withServices(t, "environment: [MODE=standalone, SPRING_SQL_INIT_PLATFORM=mysql, "+databaseVariables+"], "+dataVolume)
	expectPlan(t, d, "2.1.2", "2.2.3", "deployment-change", "storage: embedded in 2.1.2, and mysql in 2.2.3")
	expectPlan(t, d, "2.2.3", "2.3.0", "", "!another mode")
}

func TestASingleServerIsKnownFromItsVariableOrItsSnapshot(t *testing.T) {
	expectPlan(t, withServices(t, "environment: [MODE=standalone]"), "2.0.3", "2.2.3", "data-volume", "restore it to a new server", "!assumes one", "starts empty")
	expectPlan(t, withServices(t, "environment: [MODE=standalone], volumes: ['data:/home/nacos/data']"), "2.1.2", "2.2.3", "", "!starts empty")

	data := &snapshot.Snapshot{Seed: seed.Seed{Snapshot: &seed.Snapshot{Mode: deployment.Standalone}}}
	expectPlan(t, Deployment{Data: data}, "1.4.8", "2.5.1", "", "!through")
}

func TestTheImageOf3NeedsItsVariables(t *testing.T) {
	const mounted = "volumes: ['./own.properties:/home/nacos/conf/application.properties', 'data:/home/nacos/data']"
	expectPlan(t, withServices(t, mounted+", environment: [EMBEDDED_STORAGE=embedded]"), "2.5.1", "3.0.3", "image-variables", "NACOS_AUTH_TOKEN is not set")
	expectPlan(t, withServices(t, mounted+", env_file: missing"), "2.5.1", "3.0.3", "", "!No problem was found")
	expectPlan(t, withServices(t, mounted+", environment: [EMBEDDED_STORAGE=embedded, NACOS_AUTH_TOKEN, NACOS_AUTH_IDENTITY_KEY=a, NACOS_AUTH_IDENTITY_VALUE=b]"),
		"2.5.1", "3.0.3", "", "!The new image exits")
}

func TestPublishedPorts(t *testing.T) {
	const fine = "!cannot connect"
	for ports, phrase := range map[string]string{
		"": fine, "'80:8848', '1080:9848'": fine, "'8848:8848', '9848-9849:9848-9849'": fine, "'$A:8848', '$B:9848'": fine,
		"'8848:8848'": "and not 9848", "'80:8848', '9848:9848'": "must be 1080",
	} {
		expectPlan(t, withServices(t, "environment: [MODE=standalone], ports: ["+ports+"], "+dataVolume), "1.4.8", "2.0.4", "", phrase)
	}

	const manifest = "kind: Pod\nmetadata: {labels: {a: b}}\nspec: {containers: [{image: nacos-server, env: [{name: EMBEDDED_STORAGE, value: embedded}], " +
		"volumeMounts: [{name: data, mountPath: /home/nacos/data}]}]}\n---\n" +
		"kind: Service\nmetadata: {name: nacos-console}\nspec: {ports: [{port: 8848}], "
	for fields, phrase := range map[string]string{"selector: {a: b}": "and not 9848", "selector: {a: c}": fine, "selector: {a: b}, clusterIP: None": fine} {
		expectPlan(t, withFiles(t, "a.yaml", manifest+fields+"}"), "2.4.3", "2.5.1", "", phrase)
	}

	const second = "selector: {a: b}}\n---\nkind: Service\nmetadata: {name: b}\nspec: {ports: [{port: 8848}, {port: 9848}], selector: {a: b}}"
	expectPlan(t, withFiles(t, "a.yaml", manifest+second), "2.4.3", "2.5.1", "", fine)
	expectPlan(t, withFiles(t, "a.yaml", manifest+"type: LoadBalancer, "+second), "2.4.3", "2.5.1", "", "and not 9848")

	expectPlan(t, withFiles(t, "a.yaml", manifest+"}"), "2.5.1", "3.0.3", "image-variables setting-refused token-secret server-identity",
		"NACOS_CONSOLE_PORT in the Service nacos-console")
}

func TestTheLimitOfMetadata(t *testing.T) {
	g := NewWithT(t)
	const raised = "nacos.naming.service.metadata.length=9000"

	for _, variable := range []string{"NACOS_NAMING_SERVICE_METADATA_LENGTH=9000", "JAVA_OPT=-D" + raised} {
		d := withFiles(t, "a.env", variable)
		g.Expect(MetadataLimit(d, mustParse(t, "2.4.1"))).To(Equal(9000))
		g.Expect(MetadataLimit(d, mustParse(t, "2.4.0"))).To(BeZero())
	}
	g.Expect(MetadataLimit(withHome(t, raised), mustParse(t, "2.5.1"))).To(BeZero())
}

func TestADumpMustBeWhole(t *testing.T) {
	g := NewWithT(t)
	read := func(dump string) (map[string]string, error) { return ReadSchema(directory(t, "d", dump) + "/d") }
	const dump = "-- MySQL dump 10.13\rCREATE TABLE config_info (id int);\r-- next\rCREATE TABLE users (id int);\r-- Dump complete"

	for length := range len(dump) {
		g.Expect(read(dump[:length])).Error().To(HaveOccurred(), dump[:length])
	}

	for _, whole := range []string{
		dump,
		"Table\tCreate Table\nconfig_info\tCREATE TABLE `config_info` (\\n `id` int\\n)\nusers\tCREATE TABLE `users` (\\n `id` int\\n)",
		"Create Table: CREATE TABLE config_info (\nid int)\n1 row in set (0.00 sec)\nCreate Table: CREATE TABLE users (id int)",
	} {
		schema, err := read(whole)
		g.Expect(schema, err).To(HaveLen(2))
		g.Expect(transition{Deployment: Deployment{Schema: schema}}.definition("users.id")).To(Equal("id int"))
	}
}

func TestDataWithoutAVolume(t *testing.T) {
	const single, onMySQL = "environment: [MODE=standalone], ", "environment: [MODE=standalone, SPRING_DATASOURCE_PLATFORM=mysql, " + databaseVariables + "], "
	const ofRaft = "a new container lacks them"
	expect := func(d Deployment, problems string, phrases ...string) {
		t.Helper()
		expectPlan(t, d, "2.4.3", "2.5.1", problems, phrases...)
	}

	expect(withServices(t, single), "data-volume", "a runbook solve these", "!"+ofRaft)
	expect(withServices(t, single+"volumes_from: [n1]", single+dataVolume), "", "!inside the container")
	expect(withServices(t, single+"volumes_from: ['container:a']"), "", "depends on the volumes of container:a")
	expect(withServices(t, single+"volumes: ['data:/home/nacos/data/derby-data']"), "", ofRaft)
	expect(withServices(t, onMySQL), "", ofRaft)
	expect(withServices(t, onMySQL+dataVolume), "", "!"+ofRaft)

	const pod = "kind: Pod\nspec: {containers: [{image: nacos-server, env: [{name: MODE, value: standalone}]}]}"
	expect(withFiles(t, "a.yaml", pod), "data-volume", "Solve the problems before")
}

func TestTheFirstScreenHasWhatMatters(t *testing.T) {
	g := NewWithT(t)
	p := NewPlan(withServices(t, "env_file: missing"), mustParse(t, "1.4.8"), mustParse(t, "3.2.2"))
	p.Findings = nil

	for i := range 30 {
		id := fmt.Sprint("finding-", i)
		p.Unresolved = append(p.Unresolved, "the Secret with a long name, for the storage")
		p.Findings = append(p.Findings, Finding{Finding: finding.Finding{ID: id, Title: id + strings.Repeat(" word", 40)}})

		for j := range p.Findings {
			p.Findings[j].Level = finding.Note
			p.Findings[j].isProven = false
		}
		g.Expect(strings.Count(p.Text(), "\n")).To(BeNumerically("<=", screenLines), p.Text())

		for j := range p.Findings {
			p.Findings[j].Level = finding.Problem
			p.Findings[j].isProven = true
		}
		screen := strings.Join(strings.Fields(p.firstScreen(screenLines)), " ")
		g.Expect(screen).To(MatchRegexp(`the file missing.*Problems: (.*finding-){%d}.*next `, i+1))
	}
}
