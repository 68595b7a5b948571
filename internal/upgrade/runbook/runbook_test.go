package runbook_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

func TestTheWayFrom1xTo3HasItsInstructionsInOrder(t *testing.T) {
	g := NewWithT(t)
	book := runbook.Runbook{
		Deployment: runbook.Deployment{Addresses: []string{"a:8848", "b:8848"}, ContextPath: "/nacos", IsCluster: true, HasDatabase: true, NeedsLogin: true},
		Hops: []runbook.Hop{
			{From: "1.4.8", To: "2.0.4"},
			{From: "2.0.4", To: "2.5.1", Schema: []string{"ALTER TABLE a ADD COLUMN b int"}, Findings: []plan.Finding{
				{Finding: finding.Finding{Level: finding.Problem, Title: "A name is refused."}},
			}},
			{From: "2.5.1", To: "3.0.3", WentBack: true},
		},
	}
	rest := book.Markdown("passed")
	g.Expect(strings.Count(rest, "doubleWriteEnabled")).To(Equal(1))
	g.Expect(strings.Count(rest, "DELETE p FROM config_info p")).To(Equal(1))
	for _, text := range []string{
		"NODES=a:8848,b:8848", "## Step 1", "Stop all writes of persistent instances", `--out before-1.yaml --user "$ADMIN"`, "mysqldump", "+ 1001",
		"cluster.conf", "server.identity.key=", "warmup=false", "upgraded = true", "snapshot diff before-1.yaml", "doubleWriteEnabled",
		"The way back from step 1", "only while double write is on",
		"## Step 2", "A name is refused.", "/^-- Step 2:/", "plugin.nacos.token.secret.key=\\1",
		"## Step 3", "nacos.server.main.port", "/v3/admin/core/state/readiness", "/v3/auth/user/login", "The rehearsal includes this way",
		"DELETE p FROM config_info p", "'nacos_namespace_migrate' IN (p.src_user, d.src_user)",
		"From the backups", `"$OLD/data.failed"`, "mysql $DB < before-3.sql", "startup.sh", "an empty `$NEW`",
	} {
		var found bool
		_, rest, found = strings.Cut(rest, text)
		g.Expect(found).To(BeTrue(), "expected %q next", text)
	}
	g.Expect(book.SQL()).To(ContainSubstring("-- Step 2: 2.0.4 to 2.5.1\nALTER TABLE a ADD COLUMN b int;\n-- End of step 2\n"))
}

func TestASingleServerGetsNoInstructionsForClusters(t *testing.T) {
	text := runbook.Runbook{Hops: []runbook.Hop{{From: "1.4.8", To: "2.0.4"}}}.Markdown("passed")
	NewWithT(t).Expect(text).To(And(ContainSubstring("-m standalone"), Not(MatchRegexp(`cluster\.conf|[dD]ouble write|1001|--user|\$DB`))))
}

func TestTheTextOfUsersStaysText(t *testing.T) {
	g := NewWithT(t)
	const name = "<img src=x>\n```\n$(reboot)"
	text := runbook.Runbook{
		Deployment:  runbook.Deployment{Addresses: []string{name}},
		Differences: []string{name},
		Hops:        []runbook.Hop{{Findings: []plan.Finding{{Finding: finding.Finding{Evidence: name}}}}},
	}.Markdown(name)
	g.Expect(text).To(ContainSubstring("NODES='<img src=x>\\n```\\n$(reboot)'"))
	g.Expect(strings.Count(text, `\<img`)).To(Equal(3))
	g.Expect(text).NotTo(ContainSubstring("\n$(reboot)"))
}
