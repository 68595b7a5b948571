package plan

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

func TestWhatRemainsBeforeANodeIsReplaced(t *testing.T) {
	const mysql = "environment: [MODE=standalone, SPRING_DATASOURCE_PLATFORM=mysql, " + databaseVariables + "]"
	version := mustParse(t, "2.5.1")

	for _, c := range []struct{ running, next, evidence string }{
		{mysql, mysql, "^$"},
		{mysql, "environment: [MODE=standalone]", "storage: mysql in 2.5.1, and embedded in 2.5.1.*the address of the database is lost"},
		{strings.Replace(mysql, "[", "[MYSQL_SERVICE_PASSWORD=a, ", 1), mysql, "^only the running node has MYSQL_SERVICE_PASSWORD$"},
		{"environment: [MODE=standalone]", "env_file: missing", "mode: standalone in 2.5.1, and cluster in 2.5.1.*; not examined: the file missing"},
	} {
		running := NodesOf(withServices(t, c.running).Home)[0]
		next := NodesOf(withServices(t, c.next).Home)[0]

		var evidence []string
		for _, f := range RecheckSettings(running, next, version, version) {
			evidence = append(evidence, f.Evidence)
		}

		NewWithT(t).Expect(strings.Join(evidence, " | ")).To(MatchRegexp(c.evidence))
	}
}

func TestARollbackHasOnlyItsOwnFindings(t *testing.T) {
	for _, c := range []struct{ from, to, ids string }{
		{"1.4.8", "2.0.4", "downgrade"},
		{"2.4.3", "2.5.1", ""},
		{"3.2.3", "3.2.4", "raft-identity"},
	} {
		var ids []string
		for _, f := range RollbackFindings(Deployment{}, mustParse(t, c.from), mustParse(t, c.to)) {
			ids = append(ids, f.ID)
		}

		NewWithT(t).Expect(strings.Join(ids, " ")).To(Equal(c.ids))
	}
}

func TestAClusterOfContainersGetsTheOptionsToLeave1x(t *testing.T) {
	options := strings.Join(strings.Fields(upgradefacts.OptionsToLeave1x), " ")

	for _, c := range []struct{ variables, from, to, line string }{
		{"MODE=cluster", "1.4.8", "2.0.4", "JAVA_OPT=" + options},
		{"MODE=cluster, JAVA_OPT=-Da=b", "1.4.8", "2.0.4", "JAVA_OPT=<its value> " + options},
		{"MODE=cluster, JAVA_OPT=" + options, "1.4.8", "2.0.4", ""},
		{"MODE=cluster", "1.4.3", "1.4.8", ""},
		{"MODE=cluster", "2.0.3", "2.0.4", ""},
		{"MODE=standalone", "1.4.8", "2.0.4", ""},
	} {
		d := withServices(t, "environment: ["+c.variables+"]")

		edits := d.firstSteps(mustParse(t, c.from), mustParse(t, c.to))[0].editOptions()

		if c.line == "" {
			NewWithT(t).Expect(edits).To(BeEmpty(), "%+v", c)
		} else {
			NewWithT(t).Expect(edits).To(ConsistOf(HaveField("Text", ContainSubstring(c.line))), "%+v", c)
		}
	}
}
