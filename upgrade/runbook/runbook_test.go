package runbook_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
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
	inOrder := func(rest string, texts ...string) {
		for _, text := range texts {
			var found bool
			_, rest, found = strings.Cut(rest, text)
			g.Expect(found).To(BeTrue(), "expected %q next", text)
		}
	}

	inOrder(book.Markdown("passed"),
		"## Step 1", "+ 1001", "Stop all writes of persistent instances", "back_up_1", "watch_1", "server.identity.key", "upgrade_node_1",
		"compare_1", "closes double write", "restart_node_1", "finish_1", "Rollback of step 1", "only while double write is on",
		"## Step 2", "A name is refused.", "plugin.nacos.token.secret.key",
		"## Step 3", "The rehearsal includes this way", "delete_copies_3", "from the backups", "an empty `$NEW`")

	steps, _, _ := strings.Cut(book.Functions(), "fail() {")
	g.Expect(strings.Count(steps, "close_double_write")).To(Equal(1))
	g.Expect(strings.Count(steps, "delete_copies config_info ")).To(Equal(1))
	inOrder(steps,
		"save_snapshot before-1.yaml", "dump_database", "try_start 2.0.4", "prepare_cluster", `stop_node "$OLD"`, "warmup=false",
		"has_left_1x", "compare_with before-1.yaml", "close_double_write", "repair_node", "compare_with before-1.yaml",
		"apply_schema 2 1", "double_write_is_closed", "repair_node", "nacos.server.main.port", "has_programs 17", "load_dump before-3.sql")
	g.Expect(book.SQL()).To(ContainSubstring("-- Step 2: 2.0.4 to 2.5.1\nALTER TABLE a ADD COLUMN b int;\n-- End of step 2\n"))
}

func TestASingleServerGetsNoInstructionsForClusters(t *testing.T) {
	book := runbook.Runbook{Hops: []runbook.Hop{{From: "1.4.8", To: "2.0.4"}}}
	text := book.Markdown("passed") + book.Functions()
	NewWithT(t).Expect(text).To(And(ContainSubstring("-m standalone"), Not(MatchRegexp(`cluster\.conf|[dD]ouble write|\+ 1001 |ADMIN=nacos|\$DB`))))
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

func TestOnlyARehearsalWithoutMySQLSaysThatItHadNone(t *testing.T) {
	g, book := NewWithT(t), runbook.Runbook{Hops: []runbook.Hop{{From: "1.4.8", To: "2.0.4"}}}
	g.Expect(book.SQL()).To(ContainSubstring("Only a rehearsal with --mysql"))
	book.RanOnMySQL = true
	g.Expect(book.SQL()).To(And(ContainSubstring("needs no new table"), Not(ContainSubstring("--mysql"))))
}

func TestTheCommandsExpectTheVersionsOfTheOperator(t *testing.T) {
	book := runbook.Runbook{Deployment: runbook.Deployment{Version: "1.4.6"}, Hops: []runbook.Hop{{From: "1.4.8"}}}
	NewWithT(t).Expect(book.Markdown("passed") + book.Functions()).To(And(ContainSubstring(`check_folders 1.4.6 "$VERSION_1"`), ContainSubstring("\nVERSION_1=")))
}
